"""Queries for a recording's state: begun at the first checkpoint, finished once."""

from datetime import datetime

from sqlalchemy import Connection, select, update

from server.store import comparisons
from server.store.federation import handovers
from server.store.rows import Values, fetch_first, insert_if_absent
from server.store.tables.recordings import RecordingRow, recording


def begin(conn: Connection, session_id: str, now: datetime) -> None:
    """Records the start of a session's recording, unless it has already started."""
    known = select(recording.c.session_id).where(recording.c.session_id == session_id)
    if conn.execute(known.with_for_update()).first() is None:
        insert_if_absent(conn, recording, {"session_id": session_id, "started_at": now})


def finish(conn: Connection, session_id: str, values: Values, now: datetime) -> bool:
    """Marks a recording finished and queues its transfer. Returns False for a repeat.

    `values` has `head`, `segments`, `duration_ms` and `bytes`.
    """
    begin(conn, session_id, now)
    before = by_session(conn, session_id)
    assert before is not None
    if before.finished_at is not None and all(getattr(before, n) == v for n, v in values.items()):
        return False
    conn.execute(
        update(recording)
        .where(recording.c.session_id == session_id)
        .values(**values, finished_at=now)
    )
    handovers.begin(conn, session_id, now)
    comparisons.mark_session(conn, session_id)
    return True


def by_session(conn: Connection, session_id: str) -> RecordingRow | None:
    query = select(recording).where(recording.c.session_id == session_id)
    return fetch_first(conn, RecordingRow, query)
