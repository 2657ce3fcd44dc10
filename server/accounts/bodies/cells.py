"""Creates cells in bodies and moves them. Each function validates, writes and audits."""

from collections.abc import Collection, Mapping

from server.accounts.bodies import queries, rules
from server.accounts.bodies.queries import PlacedCell
from server.accounts.bodies.rules import Decision
from server.accounts.identity.access_grants import notify_accounts
from server.base.errors import BadInput, Conflict, NotFound
from server.base.names import title_order
from server.base.texts import say
from server.base.tree import ALWAYS, Body, Cell, Tree
from server.base.user_text import one_line, shorten
from server.store.accounts import accounts, people
from server.store.bodies.administration import STAFF, Managed, staff_of
from server.store.bodies.tree import place_cell
from server.store.caller import Actor
from server.store.database import Connection


def create_cell(
    conn: Connection,
    actor: Actor,
    body_id: str,
    name: str,
    code: str = "",
    committee: str = "",
    managed: Managed | None = None,
) -> str:
    """Creates a cell on this installation and returns its id.

    `committee`, the parent committee's name, is used only for cells of the root Party body.

    A caller that creates many passes `managed`, from `rules.locked_tree`.
    """
    managed = managed or rules.locked_tree(conn, actor)
    rules.require_existing(managed, body_id)
    cell_id = actor.new_id()
    values = cell_values(conn, actor, managed.tree, body_id, cell_id, name, code, committee)
    people.create_cell(conn, {"id": cell_id, "created_at": actor.now, **values})
    if body_id != managed.tree.root:
        place_cell(conn, ("", cell_id), body_id, ALWAYS)
    actor.audit(conn, "cell.create", values["name"])
    return cell_id


def cell_values(
    conn: Connection,
    actor: Actor,
    tree: Tree,
    body_id: str,
    cell_id: str,
    name: str,
    code: str,
    committee: str,
) -> dict[str, str]:
    """Validates and normalises a cell's name, committee and code. Raises Refused."""
    name = one_line(name)
    code = one_line(code)
    committee = one_line(committee) if body_id == tree.root else tree.bodies[body_id].name
    if not (2 <= len(name) <= 120 and 2 <= len(committee) <= 120) or len(code) > 40:
        raise BadInput("bad_cell")
    if queries.own_cell_named(conn, body_id, name, actor.today) - {cell_id}:
        raise Conflict("cell_exists", name=name)
    return {"name": name, "committee": committee, "code": code}


def cells_to_move(
    conn: Connection, actor: Actor, managed: Managed, cells: Collection[Cell], body_id: str
) -> dict[Cell, PlacedCell]:
    """Returns the given cells that are not yet under the target Party body.

    Raises NotFound for a cell that the actor does not administer.
    """
    placements = queries.placed_cells(conn, actor.today)
    if any(key not in placements or placements[key].body_id not in managed for key in cells):
        raise NotFound("tree_cell_not_found")
    return {key: placements[key] for key in cells if placements[key].body_id != body_id}


def transfer_cells(
    conn: Connection,
    actor: Actor,
    tree: Tree,
    cells: Mapping[Cell, PlacedCell],
    target: Body,
    decision: Decision,
) -> None:
    """Moves cells to the target body and notifies their leaders and both bodies' staff.

    The caller has settled whether it needs a second person: see `reorganising.request_change`.
    """
    rules.require_not_before(decision, target.since, target.name)
    actor_name = accounts.name_of(conn, actor.account_id)
    left: dict[str, list[str]] = {}
    for key, cell in sorted(cells.items(), key=lambda pair: title_order(pair[1].name)):
        source = tree.bodies[cell.body_id]
        last_move = queries.last_move_of_cell(conn, key)
        rules.require_not_before(decision, max(last_move, source.since), cell.name)
        if last_move == ALWAYS:  # pin the former body, which a new pairing could change
            place_cell(conn, key, source.id, ALWAYS)
        if not key[0] and queries.own_cell_named(conn, target.id, cell.name, actor.today):
            raise Conflict("tree_cell_name_taken", name=cell.name, body=target.name)
        place_cell(conn, key, target.id, decision.day)
        subject = say("tree.cell_moved", cells=cell.name, source=source.name, target=target.name)
        ids = {"other_id": source.id, "peer_id": key[0], "cell_id": key[1]}
        rules.record(conn, actor, "cell_moved", decision, target.id, subject, **ids)
        if not key[0]:
            words = {"by": actor_name, "subject": rules.with_decision(subject, decision)}
            notify_accounts(
                conn, "tree_changed", accounts.leaders_of(conn, key[1]), words, actor.now
            )
        left.setdefault(source.id, []).append(cell.name)
    queries.set_committee(conn, cells, target.name)
    for source_id, names in left.items():
        name_list = shorten(", ".join(names), 300)
        source = tree.bodies[source_id]
        subject = say("tree.cell_moved", cells=name_list, source=source.name, target=target.name)
        tell_staff(conn, actor, (source_id, target.id), rules.with_decision(subject, decision))


def tell_staff(conn: Connection, actor: Actor, bodies: Collection[str], subject: str) -> None:
    """Notifies the officers and administrators of these bodies and of the installation."""
    recipients = {*staff_of(conn, STAFF, bodies), *accounts.administrator_ids(conn)} - {
        actor.account_id
    }
    words = {"by": accounts.name_of(conn, actor.account_id), "subject": subject}
    notify_accounts(conn, "tree_changed", recipients, words, actor.now)
