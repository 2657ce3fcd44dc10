"""Queries for the tree of Party bodies and their staff."""

from collections.abc import Collection
from dataclasses import asdict, dataclass
from datetime import date, datetime
from typing import Literal

from sqlalchemy import ColumnElement, Connection, and_, delete, func, insert, select, update

from server.base.names import names_a_committee
from server.base.tree import ALWAYS, Cell
from server.store.accounts import assignments
from server.store.bodies.administration import BODY_ADMINISTRATOR
from server.store.bodies.tree import OWN_BODY, on_day, placements_on
from server.store.rows import fetch_all
from server.store.tables.accounts import account
from server.store.tables.bodies import body, body_parent, cell_body, tree_change
from server.store.tables.people import cell, role

ChangeKind = Literal["created", "renamed", "moved", "merged", "split", "ended", "cell_moved"]


@dataclass(frozen=True, slots=True)
class PlacedCell:
    name: str
    body_id: str


def placed_cells(conn: Connection, day: date) -> dict[Cell, PlacedCell]:
    own_cell_names = {("", row.id): row.name for row in conn.execute(select(*cell.c["id", "name"]))}
    placements = placements_on(conn, day)
    names = assignments.cells(conn) | own_cell_names
    return {key: PlacedCell(name, placements.body_of(key)) for key, name in names.items()}


def own_cell_named(conn: Connection, body_id: str, name: str, day: date) -> set[str]:
    """Returns the local cells with this name in the given body."""
    placement_condition = and_(
        cell_body.c.peer_id == "",
        cell_body.c.cell_id == cell.c.id,
        on_day(cell_body, day),
    )
    query = (
        select(cell.c.id)
        .outerjoin(cell_body, placement_condition)
        .where(cell.c.name == name, func.coalesce(cell_body.c.body_id, OWN_BODY) == body_id)
    )
    return set(conn.scalars(query))


def cells_without_committee(conn: Connection) -> list[str]:
    """Returns the local cells that have no committee's name to print on their documents."""
    rows = conn.execute(select(*cell.c["id", "committee"]))
    return [row.id for row in rows if not names_a_committee(row.committee)]


def set_committee(conn: Connection, cells: Collection[Cell], name: str) -> None:
    """Sets the committee name that these local cells print on their documents."""
    own_cell_ids = [cell_id for peer_id, cell_id in cells if not peer_id]
    conn.execute(update(cell).where(cell.c.id.in_(own_cell_ids)).values(committee=name))


def forget_cell(conn: Connection, cell_id: str) -> None:
    """Deletes a local cell's placements and moves in the tree of bodies."""
    for table in (cell_body, tree_change):
        conn.execute(delete(table).filter_by(peer_id="", cell_id=cell_id))


def leaders_and_administrators(conn: Connection, bodies: Collection[str], day: date) -> list[str]:
    """Returns the accounts that lead these Party bodies' cells, administer these bodies, or
    administer the whole installation.
    """
    body_of_role_cell = select(cell_body.c.body_id).filter_by(peer_id="", cell_id=role.c.cell_id)
    body_id = func.coalesce(
        body_of_role_cell.where(on_day(cell_body, day)).scalar_subquery(), OWN_BODY
    )
    role_condition = (
        (role.c.role.in_(("secretary", "deputy")) & body_id.in_(bodies))
        | ((role.c.role == BODY_ADMINISTRATOR) & role.c.body_id.in_(bodies))
        | (role.c.role == "administrator")
    )
    query = select(role.c.account_id).where(role_condition, role.c.ended_at.is_(None)).distinct()
    return list(conn.scalars(query.order_by(role.c.account_id)))


@dataclass(frozen=True, slots=True)
class TreeChange:
    kind: ChangeKind
    day: date
    document: str
    body_id: str
    subject: str
    entered_by: str | None
    entered_at: datetime
    other_id: str = ""
    peer_id: str = ""
    cell_id: str = ""
    former_name: str = ""


def record(conn: Connection, change: TreeChange) -> None:
    conn.execute(insert(tree_change).values(**asdict(change)))


def changes_of_body(conn: Connection, body_id: str) -> list[TreeChange]:
    """Returns a body's history, including moves of cells in and out, newest first."""
    return _changes(conn, _concerns_body(body_id))


def cell_moves(conn: Connection) -> dict[Cell, list[TreeChange]]:
    """Returns the moves of each cell that has any, the newest first."""
    moves: dict[Cell, list[TreeChange]] = {}
    for move in _changes(conn, tree_change.c.kind == "cell_moved"):
        moves.setdefault((move.peer_id, move.cell_id), []).append(move)
    return moves


def authors(conn: Connection) -> dict[str | None, str]:
    """Returns the names, by account id, of everybody who has changed the tree."""
    query = select(*account.c["id", "name"]).where(
        account.c.id.in_(select(tree_change.c.entered_by))
    )
    return {row.id: row.name for row in conn.execute(query)}


def _concerns_body(body_id: str) -> ColumnElement[bool]:
    return (tree_change.c.body_id == body_id) | (tree_change.c.other_id == body_id)


def _changes(conn: Connection, which: ColumnElement[bool]) -> list[TreeChange]:
    columns = tree_change.c[tuple(TreeChange.__slots__)]
    query = select(*columns).where(which).order_by(tree_change.c.day.desc(), tree_change.c.n.desc())
    return fetch_all(conn, TreeChange, query)


def names_on(conn: Connection, day: date) -> dict[str, str]:
    names = {row.id: row.name for row in conn.execute(select(*body.c["id", "name"]))}
    return names | {row.body_id: row.former_name for row in renamings(conn) if row.day > day}


def renamings(conn: Connection) -> list[TreeChange]:
    """Returns all recorded renamings of bodies, newest first."""
    return _changes(conn, tree_change.c.former_name != "")


def last_change_of_body(conn: Connection, body_id: str) -> date:
    """Returns the last day on which a body changed, or a cell or body joined or left it."""
    links = (body_parent.c.body_id == body_id) | (body_parent.c.parent_id == body_id)
    queries = (
        select(func.max(tree_change.c.day)).where(_concerns_body(body_id)),
        select(func.max(body_parent.c.since)).where(links),
        select(func.max(body_parent.c.until)).where(links),
        select(func.max(cell_body.c.since)).where(cell_body.c.body_id == body_id),
    )
    return max(conn.scalar(query) or ALWAYS for query in queries)


def last_move_of_cell(conn: Connection, cell: Cell) -> date:
    query = select(func.max(cell_body.c.since)).filter_by(peer_id=cell[0], cell_id=cell[1])
    return conn.scalar(query) or ALWAYS
