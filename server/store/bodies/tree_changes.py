"""Queries for the history of bodies and of the cells' places in them."""

from dataclasses import asdict, dataclass
from datetime import date, datetime
from typing import Literal

from sqlalchemy import ColumnElement, Connection, func, insert, select

from server.base.tree import ALWAYS, Cell
from server.store.rows import fetch_all
from server.store.tables.accounts import account
from server.store.tables.bodies import body, body_parent, cell_body, tree_change

ChangeKind = Literal["created", "renamed", "moved", "merged", "split", "ended", "cell_moved"]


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
    return _changes(conn, _about(body_id))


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


def _about(body_id: str) -> ColumnElement[bool]:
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
        select(func.max(tree_change.c.day)).where(_about(body_id)),
        select(func.max(body_parent.c.since)).where(links),
        select(func.max(body_parent.c.until)).where(links),
        select(func.max(cell_body.c.since)).where(cell_body.c.body_id == body_id),
    )
    return max(conn.scalar(query) or ALWAYS for query in queries)


def last_move_of_cell(conn: Connection, cell: Cell) -> date:
    query = select(func.max(cell_body.c.since)).filter_by(peer_id=cell[0], cell_id=cell[1])
    return conn.scalar(query) or ALWAYS
