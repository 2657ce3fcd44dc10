"""Queries that tell which cells' rosters or offices have changed, without loading their members.

A stamp is a hash of the rows that the message is built from. It is only compared with an earlier
stamp of the same database.
"""

import hashlib
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, Text, and_, cast, func, select

from server.accounts.people.tables import roster_change
from server.store.federation.routing import reports_to
from server.store.tables.people import cell, member, role

_MEMBERS = and_(member.c.cell_id == cell.c.id, member.c.left_at.is_(None))


def of_rosters(conn: Connection, peer_id: str, day: date) -> dict[str, bytes]:
    """Returns a hash of the members of each cell under this committee, to detect changes."""
    standing = member.c["kind", "exempt", "suspended", "detained", "temporary"]
    rows = _joined(*member.c["id", "name", "email", "phone"], *standing)
    query = select(cell.c.id, cell.c.name, rows).outerjoin_from(cell, member, _MEMBERS)
    return _stamps(conn, query, peer_id, day)


def of_offices(conn: Connection, peer_id: str, day: date) -> dict[str, bytes]:
    """Returns a hash of the leaders of each cell under this committee, to detect changes."""
    held = and_(role.c.cell_id == cell.c.id, role.c.ended_at.is_(None))
    approval = and_(
        roster_change.c.cell_id == cell.c.id, roster_change.c.entered_at == role.c.granted_at
    )
    rows = _joined(role.c.id, role.c.role, member.c.id, member.c.name, roster_change.c.id)
    query = (
        select(cell.c.id, rows)
        .outerjoin_from(cell, role, held)
        .outerjoin(member, _MEMBERS & (member.c.account_id == role.c.account_id))
        .outerjoin(roster_change, approval)
    )
    return _stamps(conn, query, peer_id, day)


def _joined(*columns: ColumnElement[Any]) -> ColumnElement[str]:
    """Returns an SQL aggregate that concatenates these columns of all rows into one text."""
    row, *rest = (func.coalesce(cast(column, Text), "") for column in columns)
    line: ColumnElement[str] = row
    for column in rest:
        line = line + "\t" + column
    return func.aggregate_strings(line, "\n")


def _stamps(
    conn: Connection, query: Select[*tuple[Any, ...]], peer_id: str, day: date
) -> dict[str, bytes]:
    rows = conn.execute(query.where(reports_to(conn, peer_id, day)).group_by(cell.c.id))
    return {row.id: hashlib.sha256(repr(tuple(row)).encode()).digest() for row in rows}
