"""Queries for the transfer of the cell's recordings to the upper committee."""

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import Connection, RowMapping, insert, select, update

from server.store.tables.federation import handover, outbox, peer
from server.store.tables.main import recording

TAKEN = ("received", "acknowledged")  # states of a report that the committee has


def begin(conn: Connection, session_id: str, now: datetime) -> None:
    """The recording is finished, or asked for: it is to go. One that is on its way stays so."""
    row = get_handover(conn, session_id)
    if row is None:
        values = {"session_id": session_id, "state": "waiting"}
        conn.execute(insert(handover).values(**values, next_try_at=now, changed_at=now))
    elif row["state"] == "done":
        _change(conn, session_id, state="waiting", next_try_at=now, changed_at=now)


def mark_requested(conn: Connection, session_ids: Collection[str], now: datetime) -> None:
    """Of what the committee names, the recordings that were finished here."""
    finished = recording.c.finished_at.is_not(None)
    query = select(recording.c.session_id).where(recording.c.session_id.in_(session_ids), finished)
    for session_id in conn.execute(query).scalars().all():
        begin(conn, session_id, now)


def due(conn: Connection, now: datetime) -> RowMapping | None:
    """The newest that may go now, with the address of the committee that has its report."""
    query = (
        select(handover, outbox.c.peer_id, peer.c.url)
        .join(outbox, outbox.c.session_id == handover.c.session_id)
        .join(peer, peer.c.id == outbox.c.peer_id)
        .join(recording, recording.c.session_id == handover.c.session_id)
        .where(
            handover.c.state == "waiting",
            handover.c.next_try_at <= now,
            outbox.c.kind == "report",
            outbox.c.state.in_(TAKEN),
            peer.c.confirmed_at.is_not(None),
        )
        .order_by(recording.c.finished_at.desc(), outbox.c.created_at.desc())
    )
    return conn.execute(query.limit(1)).mappings().first()


def record_offer(conn: Connection, session_id: str, files: int, size: int, now: datetime) -> None:
    """Records the files and bytes that remain. With none left, the transfer is done."""
    left = {"files_left": files, "bytes_left": size, "changed_at": now}
    _change(
        conn, session_id, **left, **({} if files else {"state": "done", "attempts": 0, "error": ""})
    )


def record_progress(conn: Connection, session_id: str) -> None:
    """Records that a file was accepted, which clears the last error."""
    _change(conn, session_id, attempts=0, error="")


def schedule_retry(conn: Connection, session_id: str, next_try_at: datetime, error: str) -> None:
    attempts = handover.c.attempts + 1
    _change(conn, session_id, attempts=attempts, next_try_at=next_try_at, error=error)


def get_handover(conn: Connection, session_id: str) -> RowMapping | None:
    query = select(handover).where(handover.c.session_id == session_id)
    return conn.execute(query).mappings().first()


def waiting(conn: Connection) -> Sequence[RowMapping]:
    """Those that are not done, the one tried last first."""
    query = select(handover).where(handover.c.state == "waiting")
    return conn.execute(query.order_by(handover.c.next_try_at.desc())).mappings().all()


def _change(conn: Connection, session_id: str, **values: object) -> None:
    conn.execute(update(handover).where(handover.c.session_id == session_id).values(**values))
