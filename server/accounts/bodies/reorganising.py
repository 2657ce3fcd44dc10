"""Changes of the tree that alter who sees what: moves, mergers, splits and endings.

Each needs a step-up. One that opens dossiers to an officer whom the administrator may control
waits for a second person, and is checked again when it is approved.
"""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date
from typing import Annotated, Any, Literal

from pydantic import Field, TypeAdapter

from server.accounts.bodies import cells, editing, queries, rules, staff
from server.accounts.bodies.queries import PlacedCell
from server.accounts.bodies.rules import Decision
from server.accounts.identity import access_grants, second_person
from server.accounts.identity.queries import approvals
from server.base.errors import BadInput, Conflict
from server.base.model import Model
from server.base.texts import say
from server.base.tree import Body, Cell, Tree
from server.base.user_text import shorten
from server.store.accounts import people
from server.store.bodies import administration
from server.store.bodies import tree as store
from server.store.bodies.administration import Managed
from server.store.caller import Actor
from server.store.database import Connection

MAX_CELLS = 1000  # in one change
MAX_BYTES = 256 * 1024


class CellKey(Model):
    peer_id: str = ""  # empty: a cell of this installation
    cell_id: str


class Decided(Model):
    day: date
    document: str  # "Quyết định 12-QĐ/TU của Tỉnh ủy"


class MoveCells(Decided):
    """The body takes these cells."""

    kind: Literal["move_cells"] = "move_cells"
    cells: list[CellKey] = Field(min_length=1, max_length=MAX_CELLS)


class MoveBody(Decided):
    kind: Literal["move"] = "move"
    parent_id: str


class MergeBody(Decided):
    """The body ends. Its successor takes its cells, lower bodies, staff and records."""

    kind: Literal["merge"] = "merge"
    successor_id: str


class SplitBody(Decided):
    """A new body beside this one takes these cells and lower bodies. This one keeps the rest."""

    kind: Literal["split"] = "split"
    name: str
    code: str = ""
    cells: list[CellKey] = Field(default=[], max_length=MAX_CELLS)
    bodies: list[str] = Field(default=[], max_length=MAX_CELLS)


class EndBody(Decided):
    """A body without cells and lower bodies ends, and so do the roles in it."""

    kind: Literal["end"] = "end"


Change = MoveCells | MoveBody | MergeBody | SplitBody | EndBody
_CHANGE: TypeAdapter[Change] = TypeAdapter(Annotated[Change, Field(discriminator="kind")])


@dataclass(frozen=True, slots=True)
class _Effect:
    subject: str
    gaining: Collection[str] = ()  # the officers who can read more dossiers
    losing: Collection[str] = ()  # the bodies whose dossiers these are


def request_change(conn: Connection, actor: Actor, body_id: str, change: Change) -> bool:
    """Reorganises Party bodies or cells, or files the change for a second person's approval and
    returns True.

    Raises Refused.
    """
    access_grants.require_recent_factor(conn, actor)
    tree = rules.locked_tree(conn, actor).tree
    attempt = conn.begin_nested()  # a change that must wait is validated by trying it
    effect = _apply(conn, actor, body_id, change)
    if own := _own_gaining_account(conn, actor, effect.gaining):
        upper = _common_ancestor(tree, effect.losing)
        if second_person.deciders(conn, "", actor.account_id, own, body_id=upper):
            attempt.rollback()
            request = {"body_id": body_id, "change": change.model_dump(mode="json")}
            second_person.ask(conn, actor, "tree", own, "", request, effect.subject, upper)
            return True
    attempt.commit()
    return False


def _own_gaining_account(conn: Connection, actor: Actor, gaining: Collection[str]) -> str:
    """Returns an account that gains access to dossiers and that the actor may control.

    Returns "" if there is none, or if no dossiers exist.
    """
    if not approvals.has_reports(conn):
        return ""
    people_behind_actor = second_person.people_behind(conn, actor.required_account_id)
    sorted_ids = sorted(gaining, key=lambda id_: (id_ != actor.account_id, id_))
    return next(
        (id_ for id_ in sorted_ids if people_behind_actor & second_person.people_behind(conn, id_)),
        "",
    )


def apply_approved(conn: Connection, actor: Actor, request: dict[str, Any]) -> None:
    _apply(conn, actor, request["body_id"], _CHANGE.validate_python(request["change"]))


def _common_ancestor(tree: Tree, bodies: Collection[str]) -> str:
    chain = tree.chain(min(bodies))
    return next(upper for upper in chain if all(tree.within(body, upper) for body in bodies))


def _apply(conn: Connection, actor: Actor, body_id: str, change: Change) -> _Effect:
    managed_tree = rules.locked_tree(conn, actor)
    body = rules.existing_body(managed_tree, body_id)
    decision = rules.valid_decision(change.day, change.document, actor.today)
    if isinstance(change, MoveCells):
        return _move_cells(conn, actor, managed_tree, body, _keys(change.cells), decision)
    rules.require_parent_managed(managed_tree, body)
    rules.require_latest(conn, decision, body)
    match change:
        case MoveBody():
            parent = rules.existing_body(managed_tree, change.parent_id)
            return _move_body(conn, actor, body, parent, decision)
        case MergeBody():
            successor = rules.existing_body(managed_tree, change.successor_id)
            return _merge(conn, actor, managed_tree.tree, body, successor, decision)
        case SplitBody():
            return _split(conn, actor, managed_tree.tree, body, change, decision)
        case EndBody():
            return _end(conn, actor, managed_tree.tree, body, decision)


def _keys(listed: list[CellKey]) -> set[Cell]:
    return {(cell.peer_id, cell.cell_id) for cell in listed}


def _move_cells(
    conn: Connection,
    actor: Actor,
    managed: Managed,
    target: Body,
    keys: set[Cell],
    decision: Decision,
) -> _Effect:
    moving = cells.cells_to_move(conn, actor, managed, keys, target.id)
    if not moving:
        raise Conflict("tree_cells_there", name=target.name)
    cells.transfer_cells(conn, actor, managed.tree, moving, target, decision)
    sources = {cell.body_id for cell in moving.values()}
    words = {
        "cells": shorten(", ".join(sorted(cell.name for cell in moving.values())), 600),
        "source": ", ".join(sorted(managed.tree.bodies[source].name for source in sources)),
    }
    subject = rules.with_decision(say("tree.cell_moved", target=target.name, **words), decision)
    return _Effect(subject, _officers(conn, managed.tree, target.id), sources)


def _move_body(
    conn: Connection, actor: Actor, body: Body, parent: Body, decision: Decision
) -> _Effect:
    tree = store.tree_on(conn, actor.today)
    former = tree.bodies[tree.parents[body.id]]
    if former.id == parent.id:
        raise Conflict("body_already_below", name=body.name, parent=parent.name)
    rules.require_below(body.name, body.level, parent.name, parent.level)
    rules.require_not_before(decision, parent.since, parent.name)
    rules.valid_name(tree, body.id, parent.id, body.name, body.code)
    store.set_parent(conn, body.id, parent.id, decision.day)
    subject = say("tree.moved", name=body.name, source=former.name, target=parent.name)
    rules.record(conn, actor, "moved", decision, body.id, subject, other_id=parent.id)
    affected_ids = body.id, former.id, parent.id
    cells.tell_staff(conn, actor, affected_ids, rules.with_decision(subject, decision))
    return _Effect(subject)


def _merge(
    conn: Connection, actor: Actor, tree: Tree, body: Body, successor: Body, decision: Decision
) -> _Effect:
    if tree.within(successor.id, body.id) or successor.level != body.level:
        raise Conflict("body_merge_unfit", name=body.name)
    rules.require_not_before(decision, successor.since, successor.name)
    affected_ids = body.id, successor.id
    officers = [_officers(conn, tree, body_id) for body_id in affected_ids]
    subject = say("tree.merged", name=body.name, target=successor.name)
    for child in tree.children(body.id):
        _move_body(conn, actor, tree.bodies[child], successor, decision)
    cells.transfer_cells(conn, actor, tree, _cells_in(conn, actor, body), successor, decision)
    cells.tell_staff(conn, actor, affected_ids, rules.with_decision(subject, decision))
    for role in people.roles_in_body(conn, body.id):
        if (role.role, successor.id) in administration.staff_roles(conn, role.account_id):
            people.end_role(conn, role.id, actor.now)
        else:
            people.move_role(conn, role.id, successor.id)
    administration.pass_peers_on(conn, body.id, successor.id)
    store.change_body(conn, body.id, {"until": decision.day, "successor_id": successor.id})
    rules.record(conn, actor, "merged", decision, body.id, subject, other_id=successor.id)
    return _Effect(rules.with_decision(subject, decision), officers[0] ^ officers[1], affected_ids)


def _split(
    conn: Connection, actor: Actor, tree: Tree, body: Body, change: SplitBody, decision: Decision
) -> _Effect:
    own_cells = _cells_in(conn, actor, body)
    keys = _keys(change.cells)
    if not (keys or change.bodies):
        raise BadInput("body_split_empty")
    if keys - own_cells.keys() or set(change.bodies) - set(tree.children(body.id)):
        raise Conflict("body_split_foreign", name=body.name)
    parent_id = tree.parents[body.id]
    new_id = editing.create_body(
        conn, actor, parent_id, body.level, change.name, change.code, decision
    )
    if administration.is_committee_above(conn, body.peer_id):  # the cells go on reporting there
        store.change_body(conn, new_id, {"peer_id": body.peer_id})
    new_body = store.tree_on(conn, actor.today).bodies[new_id]
    subject = say("tree.split", name=new_body.name, source=body.name)
    rules.record(conn, actor, "split", decision, body.id, subject, other_id=new_id)
    for child in sorted(set(change.bodies)):
        _move_body(conn, actor, tree.bodies[child], new_body, decision)
    cells.transfer_cells(
        conn, actor, tree, {key: own_cells[key] for key in keys}, new_body, decision
    )
    return _Effect(subject)


def _end(conn: Connection, actor: Actor, tree: Tree, body: Body, decision: Decision) -> _Effect:
    if tree.children(body.id) or _cells_in(conn, actor, body):
        raise Conflict("body_not_empty", name=body.name)
    administration.pass_peers_on(conn, body.id, tree.parents[body.id])
    for role in people.roles_in_body(conn, body.id):
        staff.end_role(conn, actor, role, body)
    store.change_body(conn, body.id, {"until": decision.day})
    subject = say("tree.ended", name=body.name)
    rules.record(conn, actor, "ended", decision, body.id, subject)
    return _Effect(subject)


def _officers(conn: Connection, tree: Tree, body_id: str) -> set[str]:
    """Returns a body's officers, including those of bodies reported as merged into it."""
    predecessors = [former for former in tree.bodies if tree.heir(former) == body_id]
    return administration.staff_of(conn, ["officer"], predecessors)


def _cells_in(conn: Connection, actor: Actor, body: Body) -> dict[Cell, PlacedCell]:
    placements = queries.placed_cells(conn, actor.today)
    return {key: cell for key, cell in placements.items() if cell.body_id == body.id}
