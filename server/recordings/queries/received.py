"""Queries for the recording files that this committee received (append-only)."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import Connection, select, update

from server.recordings.queries import file_checks
from server.store.federation import verdicts
from server.store.rows import fetch_all, insert_if_absent
from server.store.tables.oversight import FollowedRow, followed
from server.store.tables.recordings import ReceivedFileRow, received_file


def put_file(
    conn: Connection,
    peer_id: str,
    session_id: str,
    name: str,
    sha256: str,
    now: datetime,
    expected: bool = False,
) -> None:
    """Records a received recording file, or updates its time. No `sha256` means it is missing.

    `expected`: it matches the manifest, so the stored verdict can be renewed later.
    """
    key = {"peer_id": peer_id, "session_id": session_id, "name": name, "sha256": sha256}
    if not conn.execute(update(received_file).filter_by(**key).values(received_at=now)).rowcount:
        insert_if_absent(conn, received_file, {**key, "received_at": now})
    file_checks.finish(conn, peer_id, session_id, name.rpartition("/")[2])
    if expected:
        verdicts.recheck_by(conn, peer_id, session_id, now + verdicts.FILES_DELAY)
    else:
        verdicts.mark_stale(conn, peer_id, session_id)


def files(
    conn: Connection, peer_id: str, session_id: str, name: str = ""
) -> Sequence[ReceivedFileRow]:
    """Returns a session's received recording files, optionally of one name, oldest first."""
    query = select(received_file).where(
        received_file.c.peer_id == peer_id, received_file.c.session_id == session_id
    )
    if name:
        query = query.where(received_file.c.name == name)
    return fetch_all(conn, ReceivedFileRow, query.order_by(received_file.c.received_at))


def sessions_heard(conn: Connection, peer_id: str, since: datetime) -> Sequence[FollowedRow]:
    """Returns the sessions of which that installation has sent something since then."""
    query = select(followed).where(followed.c.peer_id == peer_id, followed.c.heard_at >= since)
    return fetch_all(conn, FollowedRow, query)
