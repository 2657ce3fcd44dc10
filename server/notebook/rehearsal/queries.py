"""Queries for members' latest device tests."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import Connection, select, update

from server.notebook.rehearsal.tables import MediaCheckRow, media_check
from server.store.rows import Values, fetch_all, insert_if_absent
from server.store.tables.people import member


def device_tests(conn: Connection, cell_id: str) -> dict[str, MediaCheckRow]:
    """Returns what is known of a cell's device tests, by member id."""
    of_cell = select(member.c.id).filter_by(cell_id=cell_id)
    query = select(media_check).where(media_check.c.member_id.in_(of_cell))
    return {row.member_id: row for row in fetch_all(conn, MediaCheckRow, query)}


def keep_outcome(conn: Connection, member_id: str, outcome: str) -> None:
    _put(conn, [member_id], {"outcome": outcome})


def mark_reminded(conn: Connection, member_ids: Collection[str], now: datetime) -> None:
    _put(conn, member_ids, {"reminded_at": now})


def _put(conn: Connection, member_ids: Collection[str], values: Values) -> None:
    insert_if_absent(conn, media_check, *({"member_id": one} for one in sorted(member_ids)))
    conn.execute(update(media_check).where(media_check.c.member_id.in_(member_ids)).values(values))
