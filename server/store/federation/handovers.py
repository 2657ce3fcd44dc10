"""Queries for the transfer of the cell's recordings to the upper committee."""

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import Connection, func, insert, select, update

from server.store.federation.outbox import is_reported
from server.store.rows import fetch_first
from server.store.tables.meeting import session
from server.store.tables.recordings import HandoverRow, handover, recording

KIND = "recording"


def begin(conn: Connection, session_id: str, now: datetime) -> None:
    """Queues a recording for transfer to the committee, unless it is already queued."""
    row = get_handover(conn, session_id)
    if row is None:
        values = {"session_id": session_id, "state": "waiting"}
        conn.execute(insert(handover).values(**values, changed_at=now))
    elif row.state == "done":
        _change(conn, session_id, state="waiting", changed_at=now)


def mark_requested(
    conn: Connection, peer_id: str, session_ids: Collection[str], now: datetime
) -> None:
    """Queues the requested recordings that are finished and were reported to this committee."""
    was_reported = is_reported(peer_id, recording.c.session_id)
    is_ready = recording.c.finished_at.is_not(None) & was_reported
    query = select(recording.c.session_id).where(recording.c.session_id.in_(session_ids), is_ready)
    for session_id in conn.execute(query).scalars().all():
        begin(conn, session_id, now)


def to_send(conn: Connection, peer_id: str) -> Sequence[str]:
    """Returns the reported sessions whose recording awaits transfer to the peer, newest first."""
    query = (
        select(handover.c.session_id)
        .join(recording, recording.c.session_id == handover.c.session_id)
        .where(handover.c.state == "waiting", is_reported(peer_id, handover.c.session_id))
    )
    return conn.execute(query.order_by(recording.c.finished_at.desc())).scalars().all()


def record_offer(conn: Connection, session_id: str, files: int, size: int, now: datetime) -> None:
    """Records how many files and bytes of a recording remain to upload; none marks it done."""
    remainder = {"files_left": files, "bytes_left": size, "changed_at": now}
    _change(conn, session_id, **remainder, **({} if files else {"state": "done"}))


def get_handover(conn: Connection, session_id: str) -> HandoverRow | None:
    query = select(handover).where(handover.c.session_id == session_id)
    return fetch_first(conn, HandoverRow, query)


def count_waiting(conn: Connection) -> dict[str, int]:
    """Counts the recordings that await transfer, by committee."""
    query = select(session.c.committee_id, func.count()).join_from(handover, session)
    waiting = query.where(handover.c.state == "waiting").group_by(session.c.committee_id)
    return {row[0]: row[1] for row in conn.execute(waiting)}


def _change(conn: Connection, session_id: str, **values: object) -> None:
    conn.execute(update(handover).where(handover.c.session_id == session_id).values(**values))
