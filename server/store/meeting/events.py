"""The event store: each session's append-only log and its head."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, Row, bindparam, insert, select, update
from sqlalchemy.exc import IntegrityError, OperationalError

from server.session.log.chain import GENESIS, Entry
from server.store import notifications
from server.store.rows import KEYS, fetch_grouped
from server.store.tables.meeting import event, event_payload, session

_HEAD = select(session.c.head_seq, session.c.head_hash).where(session.c.id == bindparam("session"))
_HEADS = select(*session.c["id", "head_seq", "head_hash"]).where(session.c.id.in_(KEYS))
_ADD_HEADERS = insert(event)
_ADD_PAYLOADS = insert(event_payload)
_MOVE_HEAD = update(session).where(session.c.id == bindparam("session"))


class HeadMoved(Exception):
    """Another writer appended first. Read the new entries and decide again."""


def head(conn: Connection, session_id: str) -> tuple[int, str] | None:
    """Returns the seq and hash of a session's last log entry, or None for an unknown session."""
    row = conn.execute(_HEAD, {"session": session_id}).first()
    return None if row is None else (row.head_seq, row.head_hash)


def heads(conn: Connection, session_ids: Sequence[str]) -> list[tuple[int, str] | None]:
    """Returns the last seq and hash of each session's log, or None for an unknown session."""
    rows = fetch_grouped(conn, _HEADS, session_ids)
    return [next(iter(rows[session_id]), None) for session_id in session_ids]


def entries_after(conn: Connection, session_id: str, seq: int) -> list[Entry]:
    """Returns the log entries after `seq`, in order. Destroyed payloads are empty."""
    return [_entry(row) for row in conn.execute(_entries_query(session_id, seq))]


def entries_of_types(conn: Connection, session_id: str, types: Sequence[str]) -> list[Entry]:
    query = _entries_query(session_id, 0).where(event.c.type.in_(types))
    return [_entry(row) for row in conn.execute(query)]


def _entries_query(session_id: str, seq: int) -> Any:
    joined = event.outerjoin(
        event_payload,
        (event.c.session_id == event_payload.c.session_id) & (event.c.seq == event_payload.c.seq),
    )
    return (
        select(event, event_payload.c.salt, event_payload.c.body)
        .select_from(joined)
        .where(event.c.session_id == session_id, event.c.seq > seq)
        .order_by(event.c.seq)
    )


def _entry(row: Row[Any]) -> Entry:
    return Entry(
        session=row.session_id,
        seq=row.seq,
        prev=row.prev,
        type=row.type,
        time=row.time,
        actor=row.actor,
        payload_hash=row.payload_hash,
        hash=row.hash,
        salt=row.salt or "",
        body=row.body or "",
    )


def append(
    conn: Connection,
    session_id: str,
    entries: Sequence[Entry],
    stage: str,
    opened_at: datetime | None,
    closed_at: datetime | None,
    appointed: Mapping[str, Any] | None = None,
) -> None:
    """Appends entries to a session's log. Raises HeadMoved if another writer was first.

    `appointed` are further columns of the session's row that repeat the fold: time and place.

    Two writers who read the same head both reach the insert; the unique (session, seq) lets one
    through and the other starts over.
    """
    before = (entries[0].seq - 1, "" if entries[0].prev == GENESIS else entries[0].prev)
    if head(conn, session_id) != before:
        raise HeadMoved
    try:
        conn.execute(_ADD_HEADERS, [_header_row(entry) for entry in entries])
        conn.execute(_ADD_PAYLOADS, [_payload_row(entry) for entry in entries])
        columns = {
            "head_seq": entries[-1].seq,
            "head_hash": entries[-1].hash,
            "stage": stage,
            "opened_at": opened_at,
            "closed_at": closed_at,
            **(appointed or {}),
        }
        conn.execute(_MOVE_HEAD, {"session": session_id, **columns})
        notifications.notify_appended(conn, session_id, entries[-1].seq)
    except IntegrityError:
        raise HeadMoved from None
    except OperationalError as error:
        if "deadlock" in str(error.orig):
            raise HeadMoved from None
        raise


def _header_row(entry: Entry) -> dict[str, Any]:
    return {**_header_columns(entry), "session_id": entry.session, "hash": entry.hash}


def _header_columns(entry: Entry) -> dict[str, Any]:
    return {name: value for name, value in entry.header().items() if name != "session"}


def _payload_row(entry: Entry) -> dict[str, Any]:
    return {"session_id": entry.session, "seq": entry.seq, "salt": entry.salt, "body": entry.body}


def set_countersigned(conn: Connection, session_id: str, seq: int) -> None:
    conn.execute(update(session).where(session.c.id == session_id).values(witnessed_seq=seq))
