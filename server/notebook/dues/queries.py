"""Queries for the record of Party dues. A month is written `2026-12`."""

from collections.abc import Sequence
from dataclasses import asdict

from sqlalchemy import Connection, delete, insert, select

from server.notebook.dues.tables import DuesMarkRow, Mark, dues_mark
from server.store.rows import fetch_all
from server.store.tables.people import member


def marks_of_cell(conn: Connection, cell_id: str, first: str, last: str) -> Sequence[DuesMarkRow]:
    """Returns a cell's dues records from month `first` to `last` inclusive, oldest first."""
    query = (
        select(dues_mark)
        .join(member, member.c.id == dues_mark.c.member_id)
        .where(member.c.cell_id == cell_id, dues_mark.c.month.between(first, last))
    )
    return fetch_all(conn, DuesMarkRow, query.order_by(dues_mark.c.month))


def paid_months(conn: Connection, member_id: str) -> dict[str, Mark]:
    """Returns the months whose dues the member has paid or is exempt from, oldest first."""
    query = select(dues_mark).filter_by(member_id=member_id).order_by(dues_mark.c.month)
    return {row.month: row.mark for row in fetch_all(conn, DuesMarkRow, query)}


def clear_mark(conn: Connection, member_id: str, month: str) -> None:
    conn.execute(delete(dues_mark).filter_by(member_id=member_id, month=month))


def put_mark(conn: Connection, row: DuesMarkRow) -> None:
    clear_mark(conn, row.member_id, row.month)
    conn.execute(insert(dues_mark).values(asdict(row)))
