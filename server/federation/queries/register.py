"""Queries for the committee's register of its cells and their members."""

from collections.abc import Collection, Sequence
from dataclasses import asdict

from sqlalchemy import Connection, func, insert, select, update

from server.base.names import name_order
from server.base.tree import Cell
from server.federation.tables import RegisteredCell as RegisteredCell
from server.federation.tables import RegisteredMember as RegisteredMember
from server.federation.tables import (
    RegisterEntryRow,
    register_entry,
    registered_cell,
    registered_member,
)
from server.store.accounts.scopes import among_cells
from server.store.rows import fetch_all, fetch_first


def cell(conn: Connection, peer_id: str, cell_id: str) -> RegisteredCell | None:
    query = select(registered_cell).filter_by(peer_id=peer_id, cell_id=cell_id)
    return fetch_first(conn, RegisteredCell, query)


def cells(conn: Connection, /, **having: str) -> Sequence[RegisteredCell]:
    return fetch_all(conn, RegisteredCell, select(registered_cell).filter_by(**having))


def cells_among(conn: Connection, these: Collection[Cell]) -> Sequence[RegisteredCell]:
    query = select(registered_cell).where(among_cells(registered_cell, these))
    return fetch_all(conn, RegisteredCell, query)


def count_cells(conn: Connection, peer_id: str) -> int:
    query = select(func.count()).where(registered_cell.c.peer_id == peer_id)
    return conn.execute(query).scalar_one()


def put_cell(conn: Connection, row: RegisteredCell) -> None:
    same = update(registered_cell).filter_by(peer_id=row.peer_id, cell_id=row.cell_id)
    if conn.execute(same.values(**asdict(row))).rowcount == 0:
        conn.execute(insert(registered_cell).values(**asdict(row)))


def members_of(
    conn: Connection, peer_id: str, cell_id: str, former: bool = False
) -> Sequence[RegisteredMember]:
    """Returns a cell's registered members by name; with `former`, also those who left."""
    query = select(registered_member).filter_by(peer_id=peer_id, cell_id=cell_id)
    rows = fetch_all(conn, RegisteredMember, query if former else query.filter_by(left_at=None))
    return sorted(rows, key=lambda row: (name_order(row.name), row.person_id))


def member(conn: Connection, member_id: str) -> RegisteredMember | None:
    return fetch_first(conn, RegisteredMember, select(registered_member).filter_by(id=member_id))


def find_member(
    conn: Connection, peer_id: str, cell_id: str, person_id: str
) -> RegisteredMember | None:
    """Returns a registered member, current or former, by the id that their cell uses."""
    query = select(registered_member).filter_by(
        peer_id=peer_id, cell_id=cell_id, person_id=person_id
    )
    return fetch_first(conn, RegisteredMember, query)


def put_member(conn: Connection, row: RegisteredMember) -> None:
    same = update(registered_member).filter_by(id=row.id)
    if conn.execute(same.values(**asdict(row))).rowcount == 0:
        conn.execute(insert(registered_member).values(**asdict(row)))


def entries(conn: Connection, peer_id: str, cell_id: str) -> Sequence[RegisterEntryRow]:
    """Returns a cell's signed register entries, oldest first."""
    query = select(register_entry).filter_by(peer_id=peer_id, cell_id=cell_id)
    return fetch_all(conn, RegisterEntryRow, query.order_by(register_entry.c.n))


def append_entry(conn: Connection, row: RegisterEntryRow) -> None:
    conn.execute(insert(register_entry).values(**asdict(row)))
