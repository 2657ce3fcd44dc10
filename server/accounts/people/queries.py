"""Queries for roster changes, party groups, and the cell leaders reported to the committee."""

from dataclasses import asdict

from sqlalchemy import Connection, delete, insert, select, update

from server.accounts.people.tables import (
    PartyGroupRow,
    RegisteredOfficesRow,
    RosterChangeRow,
    party_group,
    registered_offices,
    roster_change,
)
from server.store.rows import fetch_all


def changes(conn: Connection, cell_id: str) -> list[RosterChangeRow]:
    """Returns a cell's recorded roster changes, oldest first."""
    query = select(roster_change).filter_by(cell_id=cell_id)
    return fetch_all(conn, RosterChangeRow, query.order_by(roster_change.c.entered_at))


def add_change(conn: Connection, row: RosterChangeRow) -> None:
    conn.execute(insert(roster_change).values(**asdict(row)))


def groups(conn: Connection, cell_id: str) -> list[PartyGroupRow]:
    return fetch_all(conn, PartyGroupRow, select(party_group).filter_by(cell_id=cell_id))


def put_group(conn: Connection, row: PartyGroupRow) -> None:
    if conn.execute(update(party_group).filter_by(id=row.id).values(**asdict(row))).rowcount == 0:
        conn.execute(insert(party_group).values(**asdict(row)))


def delete_group(conn: Connection, cell_id: str, group_id: str) -> None:
    conn.execute(delete(party_group).filter_by(cell_id=cell_id, id=group_id))


def reported_offices(conn: Connection, /, **having: str) -> list[RegisteredOfficesRow]:
    """Returns the reported lists of cell leaders with these column values, oldest first."""
    query = select(registered_offices).filter_by(**having).order_by(registered_offices.c.n)
    return fetch_all(conn, RegisteredOfficesRow, query)


def add_reported_offices(conn: Connection, row: RegisteredOfficesRow) -> None:
    conn.execute(insert(registered_offices).values(**asdict(row)))
