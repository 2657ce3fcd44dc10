"""Queries for the outbox to peers, and for the backoff of each peer.

Reports, schedules and sync updates get a row when queued. Any other message has a row only while it
fails, holding its attempts, next retry, error and (in `sha256`) its key.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, Connection, bindparam, delete, func, insert, select, update

from server.store import comparisons
from server.store.federation.subjects import REPORTED_SESSIONS
from server.store.rows import Values, fetch_all, fetch_first, insert_if_absent, one_of
from server.store.tables.federation import OutboxRow, PeerBackoffRow, outbox, peer_backoff
from server.store.tables.meeting import session

QUEUED_KINDS = ("report", "schedule")
_WAITING = outbox.c.state == "waiting"


def queue(
    conn: Connection,
    message_id: str,
    peer_id: str,
    kind: str,
    session_id: str | None,
    now: datetime,
    *,
    sha256: str = "",
    blob: str | None = None,
    body: str | None = None,
) -> None:
    """Adds a waiting message that is due at once."""
    content = {"sha256": sha256, "blob": blob, "body": body}
    identity = {"id": message_id, "peer_id": peer_id, "kind": kind, "session_id": session_id}
    times = {"created_at": now, "next_try_at": now}
    conn.execute(insert(outbox).values(**identity, **content, **times, state="waiting"))


def queue_differences(
    conn: Connection,
    peer_id: str,
    kind: str,
    compared: Collection[str],
    rows: Sequence[Values],
    now: datetime,
) -> None:
    """Replaces the queued sync messages for the `compared` records, keeping existing backoffs."""
    stale_conditions = (
        one_of(outbox.c.subject, compared),
        ~one_of(outbox.c.id, [str(row["id"]) for row in rows]),
    )
    conn.execute(delete(outbox).filter_by(peer_id=peer_id, kind=kind).where(*stale_conditions))
    common_values = {"peer_id": peer_id, "kind": kind, "state": "waiting", "next_try_at": now}
    ordered_rows = (
        {**common_values, **row, "created_at": now + timedelta(microseconds=index)}
        for index, row in enumerate(rows)
    )
    insert_if_absent(conn, outbox, *ordered_rows)


def get(conn: Connection, message_id: str) -> OutboxRow | None:
    return fetch_first(conn, OutboxRow, select(outbox).filter_by(id=message_id))


_WAITING_OF_KIND = (
    select(outbox)
    .where(_WAITING)
    .filter_by(peer_id=bindparam("peer"), kind=bindparam("kind"))
    .order_by(outbox.c.created_at)
)


def waiting(conn: Connection, peer_id: str, kind: str) -> list[OutboxRow]:
    """Returns the messages of one kind that wait to be sent to a peer, oldest first."""
    return fetch_all(conn, OutboxRow, _WAITING_OF_KIND, {"peer": peer_id, "kind": kind})


@dataclass(frozen=True, slots=True)
class TitledMessage(OutboxRow):
    title: str | None  # of its session


def failing(conn: Connection) -> list[TitledMessage]:
    """Returns the messages whose last attempt failed, oldest first, with session titles."""
    query = (
        select(outbox, session.c.title)
        .outerjoin(session, session.c.id == outbox.c.session_id)
        .where(_WAITING, outbox.c.error != "")
        .order_by(outbox.c.created_at)
    )
    return fetch_all(conn, TitledMessage, query)


def is_reported(peer_id: str, session_id: ColumnElement[str]) -> ColumnElement[bool]:
    """Returns an SQL condition that the peer has received the session's report."""
    return REPORTED_SESSIONS.below(peer_id).where(outbox.c.session_id == session_id).exists()


def errors(conn: Connection, kind: str, session_id: str | None = None) -> dict[str, str]:
    """Returns the last error of each waiting message of a kind, by key, optionally per session."""
    query = select(outbox.c.sha256, outbox.c.error).where(_WAITING).filter_by(kind=kind)
    if session_id:
        query = query.filter_by(session_id=session_id)
    return {row.sha256: row.error for row in conn.execute(query)}


def waiting_since(conn: Connection) -> datetime | None:
    """Returns when the oldest report or schedule that has not been delivered was queued."""
    query = select(func.min(outbox.c.created_at)).where(_WAITING, outbox.c.kind.in_(QUEUED_KINDS))
    return conn.execute(query).scalar()


def count_faults(conn: Connection) -> int:
    """Returns how many messages cannot be sent because of a fault on this side."""
    return conn.execute(select(func.count()).where(_WAITING, outbox.c.fault)).scalar_one()


def record_failure(
    conn: Connection, message_id: str, next_try_at: datetime, error: str, fault: bool
) -> None:
    values = {"next_try_at": next_try_at, "error": error, "fault": fault}
    statement = update(outbox).filter_by(id=message_id)
    conn.execute(statement.values(**values, attempts=outbox.c.attempts + 1))


def explain(conn: Connection, message_id: str, reason: str) -> None:
    """Stores the reason why a message waits, without counting an attempt."""
    conn.execute(update(outbox).filter_by(id=message_id).values(error=reason))


def forget_failures(conn: Connection, message_ids: Collection[str]) -> None:
    """Deletes these messages' retry rows from the outbox, except for reports and schedules."""
    is_retry_row = outbox.c.kind.not_in(QUEUED_KINDS)
    conn.execute(delete(outbox).where(outbox.c.id.in_(message_ids), is_retry_row))


def acknowledge(conn: Connection, message_id: str, receipt: str | None = None) -> None:
    """Marks a message as delivered. With a receipt it stays `received` until `finish`."""
    state = "received" if receipt else "acknowledged"
    values: Mapping[str, object] = {"state": state, "error": "", "fault": False, "receipt": receipt}
    changed = update(outbox).filter_by(id=message_id)
    conn.execute(changed.values(**values, attempts=outbox.c.attempts + 1))
    _compare_session(conn, message_id)


def finish(conn: Connection, message_id: str) -> None:
    """Marks a report as acknowledged, once its receipt is in the session's log."""
    conn.execute(update(outbox).filter_by(id=message_id).values(state="acknowledged"))
    _compare_session(conn, message_id)


def _compare_session(conn: Connection, message_id: str) -> None:
    """Marks a delivered report's session for syncing, so that its other data is sent too."""
    if (row := get(conn, message_id)) and row.kind == "report" and row.session_id:
        comparisons.mark_changed(conn, row.peer_id, row.session_id)


_BACKOFF = select(peer_backoff).filter_by(peer_id=bindparam("peer"))


def backoff(conn: Connection, peer_id: str) -> PeerBackoffRow | None:
    """Returns a peer's backoff state, or None while it is reachable."""
    return fetch_first(conn, PeerBackoffRow, _BACKOFF, {"peer": peer_id})


def set_backoff(conn: Connection, state: PeerBackoffRow) -> None:
    values = {"failures": state.failures, "since": state.since, "retry_at": state.retry_at}
    changed = update(peer_backoff).filter_by(peer_id=state.peer_id).values(**values)
    if conn.execute(changed).rowcount == 0:
        conn.execute(insert(peer_backoff).values(peer_id=state.peer_id, **values))


def end_backoff(conn: Connection, peer_id: str, now: datetime) -> None:
    """Clears a peer's backoff and makes all its waiting messages due now."""
    conn.execute(delete(peer_backoff).filter_by(peer_id=peer_id))
    statement = update(outbox).where(_WAITING, outbox.c.next_try_at > now)
    conn.execute(statement.filter_by(peer_id=peer_id).values(next_try_at=now))
