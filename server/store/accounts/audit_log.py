"""Queries for the access log, which is append-only."""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime

from sqlalchemy import Connection, insert, select
from sqlalchemy.exc import IntegrityError

from server.store import comparisons
from server.store.accounts.access_heads import advance_access_head
from server.store.rows import fetch_all, fetch_first
from server.store.tables.access import AccessLineRow, access_line
from server.store.tables.accounts import account
from server.store.tables.oversight import inbox


class AccessEntryConflict(Exception):
    """Another process wrote the same entry concurrently."""


def last_entry(conn: Connection, session_id: str) -> AccessLineRow | None:
    query = select(access_line).where(access_line.c.session_id == session_id)
    return fetch_first(conn, AccessLineRow, query.order_by(access_line.c.seq.desc()).limit(1))


def put(conn: Connection, row: AccessLineRow) -> None:
    """Raises AccessEntryConflict."""
    try:
        conn.execute(insert(access_line).values(**asdict(row)))
    except IntegrityError:
        raise AccessEntryConflict from None
    advance_access_head(conn, row)
    if sender := conn.scalar(select(inbox.c.peer_id).filter_by(session_id=row.session_id)):
        comparisons.mark_changed(conn, sender, row.session_id)


def list_entries(conn: Connection, session_id: str) -> Sequence[AccessLineRow]:
    query = select(access_line).where(access_line.c.session_id == session_id)
    return fetch_all(conn, AccessLineRow, query.order_by(access_line.c.seq))


def entries_since(conn: Connection, when: datetime) -> Sequence[AccessLineRow]:
    """Returns all sessions' access log entries since `when`, except old ones without a time."""
    return fetch_all(conn, AccessLineRow, select(access_line).where(access_line.c.at >= when))


def reported_by(conn: Connection, peer_id: str) -> set[str]:
    """Returns the sessions of which that installation sent a report."""
    return set(conn.execute(select(inbox.c.session_id).where(inbox.c.peer_id == peer_id)).scalars())


def name_of(conn: Connection, account_id: str) -> str:
    return str(
        conn.execute(select(account.c.name).where(account.c.id == account_id)).scalar() or ""
    )
