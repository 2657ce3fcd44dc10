"""Queries for officers' assignments and the access log."""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, delete, insert, select
from sqlalchemy.exc import IntegrityError

from server.accounts.access.tables import AccessLineRow, access_head, access_line, held_access_head
from server.store import comparisons
from server.store.rows import fetch_all, fetch_first, insert_if_absent
from server.store.tables.accounts import account
from server.store.tables.oversight import inbox


class AccessEntryConflict(Exception):
    """Another process wrote the same entry concurrently."""


def last_entry(conn: Connection, session_id: str) -> AccessLineRow | None:
    query = select(access_line).where(access_line.c.session_id == session_id)
    return fetch_first(conn, AccessLineRow, query.order_by(access_line.c.seq.desc()).limit(1))


def put(conn: Connection, row: AccessLineRow) -> None:
    """Appends an access log entry. Raises AccessEntryConflict if its position is taken."""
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
    """Returns the ids of the sessions whose reports came from this paired installation."""
    return set(conn.execute(select(inbox.c.session_id).where(inbox.c.peer_id == peer_id)).scalars())


def name_of(conn: Connection, account_id: str) -> str:
    return str(
        conn.execute(select(account.c.name).where(account.c.id == account_id)).scalar() or ""
    )


def has_access_entry(conn: Connection, session_id: str, seq: int, digest: str) -> bool:
    query = select(access_line.c.seq).filter_by(session_id=session_id, seq=seq, hash=digest)
    return conn.execute(query).first() is not None


def reaches_access_head(conn: Connection, session_id: str) -> bool:
    """Returns whether the access log still has the entry that was last written to it."""
    head = conn.execute(select(access_head).filter_by(session_id=session_id)).first()
    return head is None or has_access_entry(conn, session_id, head.seq, head.head)


def advance_access_head(conn: Connection, line: AccessLineRow) -> None:
    """Stores the entry as the access log's latest, but only if it directly follows the previous
    latest, so that deleted entries stay detectable.
    """
    this = {"session_id": line.session_id}
    values: dict[str, Any] = {"seq": line.seq, "head": line.hash}
    head_update = access_head.update().filter_by(**this, head=line.prev).values(**values)
    if not conn.execute(head_update).rowcount:
        insert_if_absent(conn, access_head, {**this, **values})


# At the cell.


def held_heads(conn: Connection, session_ids: list[str]) -> dict[str, str]:
    query = select(held_access_head).where(held_access_head.c.session_id.in_(session_ids))
    return {row.session_id: row.body for row in conn.execute(query)}


def hold_heads(conn: Connection, bodies: dict[str, str]) -> None:
    for session_id, body in bodies.items():
        conn.execute(delete(held_access_head).filter_by(session_id=session_id))
        conn.execute(insert(held_access_head).values(session_id=session_id, body=body))
