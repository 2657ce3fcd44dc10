"""Handlers with which an administrator manages the tree of bodies and their staff."""

from collections import Counter
from collections.abc import Iterator
from typing import Literal

from server.accounts.bodies import editing, models, queries, reorganising, rules, staff
from server.accounts.bodies.queries import placed_cells
from server.accounts.identity import recovery
from server.accounts.identity.models import Invitation, ResetBody
from server.accounts.identity.queries import control
from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.base.names import name_order, title_order
from server.base.tree import ALWAYS, Cell, Tree
from server.http.call import Call
from server.store.accounts import accounts
from server.store.bodies import administration
from server.store.bodies.tree import placements_on
from server.store.caller import Actor
from server.store.database import Connection


async def list_bodies(call: Call) -> models.ManagedBodies:
    return await call.services.database.read(_bodies, call.actor)


def _bodies(conn: Connection, actor: Actor) -> models.ManagedBodies:
    managed_tree = administration.managed_by(conn, actor.account_id, actor.today)
    tree = managed_tree.tree
    parents = administration.last_parents(conn) | dict(tree.parents)
    counts = Counter(cell.body_id for cell in placed_cells(conn, actor.today).values())
    renamings = queries.renamings(conn)
    ended_ids = sorted(
        managed_tree.ended, key=lambda body_id: title_order(tree.bodies[body_id].name)
    )
    body_views = [
        models.ManagedBody.from_row(
            body,
            parent_id=parent if (parent := parents.get(body.id, "")) in managed_tree else "",
            former_names=[change.former_name for change in renamings if change.body_id == body.id],
            since=None if body.since == ALWAYS else body.since,
            cells=counts[body.id],
            revision=editing.body_revision(body),
        )
        for body in map(tree.bodies.__getitem__, [*_in_order(tree, managed_tree.tops), *ended_ids])
    ]
    return models.ManagedBodies(root=tree.root, bodies=body_views)


def _in_order(tree: Tree, bodies: list[str]) -> Iterator[str]:
    for body_id in sorted(bodies, key=lambda body_id: title_order(tree.bodies[body_id].name)):
        yield body_id
        yield from _in_order(tree, tree.children(body_id))


async def show_body(call: Call) -> models.BodyDetail:
    return await call.services.database.read(_detail, call.actor, call.path["body_id"])


def _detail(conn: Connection, actor: Actor, body_id: str) -> models.BodyDetail:
    placements = placed_cells(conn, actor.today)
    cell_keys = sorted(
        (key for key, cell in placements.items() if cell.body_id == body_id),
        key=lambda key: title_order(placements[key].name),
    )
    changes = queries.changes_of_body(conn, body_id)
    moves = queries.cell_moves(conn)
    names = queries.authors(conn)

    def shown(change: queries.TreeChange) -> models.TreeChangeShown:
        day = change.day if change.document else None
        return models.TreeChangeShown.from_row(
            change, day=day, entered_by=names.get(change.entered_by, "")
        )

    def cell(key: Cell) -> models.CellOfBody:
        cell_moves = [shown(move) for move in moves.get(key, ())]
        return models.CellOfBody(
            peer_id=key[0], cell_id=key[1], name=placements[key].name, history=cell_moves
        )

    return models.BodyDetail(
        cells=[cell(key) for key in cell_keys], history=[shown(entry) for entry in changes]
    )


async def create_body(call: Call[models.NewBodyBody]) -> models.BodyCreated:
    body_request = call.body
    values = (
        call.path["body_id"],
        body_request.level,
        body_request.name,
        body_request.code,
        _decision(call),
    )
    body_id = await call.services.database.write(editing.create_body, call.actor, *values)
    return models.BodyCreated(id=body_id)


async def rename_body(call: Call[models.RenameBodyBody]) -> Done:
    new = call.body
    values = call.path["body_id"], new.level, new.name, new.code, _decision(call), new.revision
    await call.services.database.write(editing.rename_body, call.actor, *values)
    return Done()


def _decision(call: Call[models.NewBodyBody]) -> rules.Decision:
    if call.body.day is not None:
        return rules.valid_decision(call.body.day, call.body.document, call.actor.today)
    if call.body.document.strip():
        raise BadInput("tree_day_unfit")
    return rules.NO_DECISION


async def delete_body(call: Call) -> Done:
    await call.services.database.write(editing.delete_body, call.actor, call.path["body_id"])
    return Done()


async def reorganise(call: Call[reorganising.Change]) -> models.TreeChanged:
    write = call.services.database.write
    waits = await write(reorganising.request_change, call.actor, call.path["body_id"], call.body)
    return models.TreeChanged(awaits_approval=waits)


async def list_staff(call: Call) -> models.Staff:
    return await call.services.database.read(_staff, call.actor)


def _staff(conn: Connection, actor: Actor) -> models.Staff:
    managed_tree = administration.managed_by(conn, actor.account_id, actor.today)
    placements = placements_on(conn, actor.today)
    by_account: dict[str, list[administration.StaffRoleHeld]] = {}
    for role in administration.staff_in(conn, managed_tree.bodies | managed_tree.ended):
        by_account.setdefault(role.account_id, []).append(role)

    def person(roles: list[administration.StaffRoleHeld]) -> models.StaffPerson:
        first = roles[0]
        bodies = managed_tree.tree.bodies
        in_roster = first.cell_id and placements.body_of(("", first.cell_id)) in managed_tree
        return models.StaffPerson.from_row(
            first,
            roles=[
                models.StaffRoleShown.from_row(r, body_name=bodies[r.body_id].name) for r in roles
            ],
            state=_account_state(first),
            cell_id=first.cell_id if in_roster else None,
            managed=control.administers(conn, managed_tree, first.account_id, actor.today),
            dormant=staff.is_dormant(first, actor.now),
            revision=staff.person_revision(first.name, first.phone),
        )

    return models.Staff(
        people=sorted(map(person, by_account.values()), key=lambda entry: name_order(entry.name))
    )


async def add_staff(call: Call[models.NewStaffBody]) -> models.StaffAdded:
    values = call.path["body_id"], call.body.role, call.body.name, call.body.phone
    account_id, waits = await call.services.database.write(staff.add_staff, call.actor, *values)
    return models.StaffAdded(account_id=account_id, awaits_approval=waits)


async def change_person(call: Call[models.StaffPersonBody]) -> Done:
    values = call.path["account_id"], call.body.name, call.body.phone, call.body.revision
    await call.services.database.write(staff.change_person, call.actor, *values)
    return Done()


async def end_role(call: Call) -> Done:
    ids = call.path["account_id"], call.path["role_id"]
    await call.services.database.write(staff.end_staff_role, call.actor, *ids)
    return Done()


async def end_sign_ins(call: Call) -> Done:
    await call.services.database.write(staff.end_sign_ins, call.actor, call.path["account_id"])
    return Done()


async def invite(call: Call) -> Invitation:
    account = await call.services.database.read(accounts.by_id, call.path["account_id"])
    if account is None:
        raise NotFound
    return await recovery.invite_account(call, account)


async def request_reset(call: Call[ResetBody]) -> Done:
    values = call.path["account_id"], call.body.reason
    await call.services.database.write(staff.request_reset, call.actor, *values)
    return Done()


def _account_state(role: administration.StaffRoleHeld) -> Literal["active", "reset", "new"]:
    if role.has_password:
        return "active"
    return "reset" if role.was_reset else "new"
