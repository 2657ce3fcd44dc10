"""Queries for the outbox to peers, and for the backoff of each peer.

A report, a schedule or a difference is a row from the moment it is queued. Any other message has
a row only while it fails: the row then holds its attempts, its next try, the reason, and in
`sha256` its key.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, Connection, delete, func, insert, select, update

from server.store import comparisons
from server.store.conditions import one_of
from server.store.federation.rows import OutboxRow, PeerBackoffRow, TitledMessage
from server.store.federation.subjects import REPORTED_SESSIONS
from server.store.inserting import insert_if_absent
from server.store.rows import Values, fetch_all, fetch_first
from server.store.tables.federation import outbox, peer_backoff
from server.store.tables.main import session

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
    about = {"id": message_id, "peer_id": peer_id, "kind": kind, "session_id": session_id}
    times = {"created_at": now, "next_try_at": now}
    conn.execute(insert(outbox).values(**about, **content, **times, state="waiting"))


def queue_differences(
    conn: Connection,
    peer_id: str,
    kind: str,
    compared: Collection[str],
    rows: Sequence[Values],
    now: datetime,
) -> None:
    """Replaces the differences of the compared subjects. One that stays keeps its backoff."""
    stale = (
        one_of(outbox.c.subject, compared),
        ~one_of(outbox.c.id, [str(row["id"]) for row in rows]),
    )
    conn.execute(delete(outbox).filter_by(peer_id=peer_id, kind=kind).where(*stale))
    same = {"peer_id": peer_id, "kind": kind, "state": "waiting", "next_try_at": now}
    in_order = (
        {**same, **row, "created_at": now + timedelta(microseconds=index)}
        for index, row in enumerate(rows)
    )
    insert_if_absent(conn, outbox, *in_order)


def get(conn: Connection, message_id: str) -> OutboxRow | None:
    return fetch_first(conn, OutboxRow, select(outbox).filter_by(id=message_id))


def waiting(conn: Connection, peer_id: str, kind: str) -> list[OutboxRow]:
    """The oldest first."""
    query = select(outbox).where(_WAITING).filter_by(peer_id=peer_id, kind=kind)
    return fetch_all(conn, OutboxRow, query.order_by(outbox.c.created_at))


def failing(conn: Connection) -> list[TitledMessage]:
    """Messages whose last attempt failed, the oldest first, each with its session's title."""
    query = (
        select(outbox, session.c.title)
        .outerjoin(session, session.c.id == outbox.c.session_id)
        .where(_WAITING, outbox.c.error != "")
        .order_by(outbox.c.created_at)
    )
    return fetch_all(conn, TitledMessage, query)


def is_reported(peer_id: str, session_id: ColumnElement[str]) -> ColumnElement[bool]:
    """Whether that peer has the session's report. It reads no other session's rows."""
    return REPORTED_SESSIONS.below(peer_id).where(outbox.c.session_id == session_id).exists()


def errors(conn: Connection, kind: str, session_id: str | None = None) -> dict[str, str]:
    """Why messages of that kind wait, by their key: those of one session, or all."""
    query = select(outbox.c.sha256, outbox.c.error).where(_WAITING).filter_by(kind=kind)
    if session_id:
        query = query.filter_by(session_id=session_id)
    return {row.sha256: row.error for row in conn.execute(query)}


def waiting_since(conn: Connection) -> datetime | None:
    """When the oldest report or schedule that has not been delivered was queued."""
    query = select(func.min(outbox.c.created_at)).where(_WAITING, outbox.c.kind.in_(QUEUED_KINDS))
    return conn.execute(query).scalar()


def count_faults(conn: Connection) -> int:
    """How many messages cannot be sent because of a fault on this side."""
    return conn.execute(select(func.count()).where(_WAITING, outbox.c.fault)).scalar_one()


def record_failure(
    conn: Connection, message_id: str, next_try_at: datetime, error: str, fault: bool
) -> None:
    values = {"next_try_at": next_try_at, "error": error, "fault": fault}
    changed = update(outbox).filter_by(id=message_id)
    conn.execute(changed.values(**values, attempts=outbox.c.attempts + 1))


def explain(conn: Connection, message_id: str, reason: str) -> None:
    """Says why a message waits, without counting an attempt."""
    conn.execute(update(outbox).filter_by(id=message_id).values(error=reason))


def forget_failures(conn: Connection, message_ids: Collection[str]) -> None:
    """Deletes the rows of messages, except those of reports and schedules."""
    unqueued = outbox.c.kind.not_in(QUEUED_KINDS)
    conn.execute(delete(outbox).where(outbox.c.id.in_(message_ids), unqueued))


def acknowledge(conn: Connection, message_id: str, receipt: str | None = None) -> None:
    """The peer has it. With a receipt it is `received` until `finish` is called."""
    state = "received" if receipt else "acknowledged"
    values: Mapping[str, object] = {"state": state, "error": "", "fault": False, "receipt": receipt}
    changed = update(outbox).filter_by(id=message_id)
    conn.execute(changed.values(**values, attempts=outbox.c.attempts + 1))
    _compare_session(conn, message_id)


def finish(conn: Connection, message_id: str) -> None:
    """The receipt is in the session's log."""
    conn.execute(update(outbox).filter_by(id=message_id).values(state="acknowledged"))
    _compare_session(conn, message_id)


def _compare_session(conn: Connection, message_id: str) -> None:
    """All else of a session follows its report."""
    if (row := get(conn, message_id)) and row.kind == "report" and row.session_id:
        comparisons.mark_changed(conn, row.peer_id, row.session_id)


def backoff(conn: Connection, peer_id: str) -> PeerBackoffRow | None:
    """None while the peer is reachable."""
    return fetch_first(conn, PeerBackoffRow, select(peer_backoff).filter_by(peer_id=peer_id))


def set_backoff(conn: Connection, state: PeerBackoffRow) -> None:
    values = {"failures": state.failures, "since": state.since, "retry_at": state.retry_at}
    changed = update(peer_backoff).filter_by(peer_id=state.peer_id).values(**values)
    if conn.execute(changed).rowcount == 0:
        conn.execute(insert(peer_backoff).values(peer_id=state.peer_id, **values))


def end_backoff(conn: Connection, peer_id: str, now: datetime) -> None:
    """The peer is reachable again, or has a new address: all that waits for it is due."""
    conn.execute(delete(peer_backoff).filter_by(peer_id=peer_id))
    postponed = update(outbox).where(_WAITING, outbox.c.next_try_at > now)
    conn.execute(postponed.filter_by(peer_id=peer_id).values(next_try_at=now))
