"""Queries for the device keys that cells reported, which are append-only."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Connection, insert, or_, select

from server.federation.tables import KeyDirectoryRow, key_directory
from server.store.rows import fetch_all


def put_keys(conn: Connection, rows: Sequence[Mapping[str, Any]]) -> int | None:
    """Adds the new keys. If one conflicts with a stored key, adds none and returns its seq."""
    if not rows:
        return None
    known = {k.seq: k for k in keys_of(conn, rows[0]["peer_id"], rows[0]["session_id"])}
    for row in rows:
        old = known.get(row["seq"])
        if old and any(
            getattr(old, name) != row[name] for name in ("type", "person", "key_id", "spki")
        ):
            return int(row["seq"])
    new = [dict(row) for row in rows if row["seq"] not in known]
    if new:
        conn.execute(insert(key_directory), new)
    return None


def keys_of(conn: Connection, peer_id: str, session_id: str) -> Sequence[KeyDirectoryRow]:
    query = select(key_directory).where(
        key_directory.c.peer_id == peer_id, key_directory.c.session_id == session_id
    )
    return fetch_all(conn, KeyDirectoryRow, query.order_by(key_directory.c.seq))


def reused_key_ids(conn: Connection, peer_id: str, session_id: str) -> frozenset[str]:
    """Returns the session's device key ids that were also reported for another session."""
    here = select(key_directory.c.key_id).where(
        key_directory.c.peer_id == peer_id, key_directory.c.session_id == session_id
    )
    query = select(key_directory.c.key_id).where(
        key_directory.c.key_id.in_(here),
        or_(key_directory.c.peer_id != peer_id, key_directory.c.session_id != session_id),
    )
    return frozenset(conn.execute(query).scalars())
