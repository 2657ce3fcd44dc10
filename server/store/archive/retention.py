"""Queries for recording retention: key escrow, uploads, holds and destruction."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import (
    Connection,
    Select,
    Subquery,
    and_,
    case,
    exists,
    func,
    literal,
    or_,
    select,
    update,
)

from server.store import comparisons
from server.store.accounts.people import CURRENT
from server.store.federation import verdicts
from server.store.rows import Values, fetch_all, fetch_first, fetch_one, insert_if_absent
from server.store.tables.meeting import agenda_item, event, event_payload, session
from server.store.tables.oversight import followed, inbox
from server.store.tables.people import cell, member
from server.store.tables.recordings import KeptRecordingRow, received_file, recording
from server.store.tables.recordings import kept_recording as kept
from voting.kinds import REHEARSAL


def get_row(conn: Connection, session_id: str) -> KeptRecordingRow | None:
    return fetch_first(conn, KeptRecordingRow, select(kept).where(kept.c.session_id == session_id))


def lock_row(conn: Connection, session_id: str) -> KeptRecordingRow:
    """Locks and returns a recording's retention row, creating it if needed."""
    if get_row(conn, session_id) is None:
        insert_if_absent(conn, kept, {"session_id": session_id})
    query = select(kept).where(kept.c.session_id == session_id).with_for_update()
    return fetch_one(conn, KeptRecordingRow, query)


def change(conn: Connection, session_id: str, values: Values) -> None:
    lock_row(conn, session_id)
    conn.execute(update(kept).where(kept.c.session_id == session_id).values(**values))
    if "certificate" in values:
        comparisons.mark_session(conn, session_id)
    verdicts.mark_session_stale(conn, session_id)  # it reads the key and the certificates


def destroyed(conn: Connection, session_id: str) -> bool:
    query = select(kept.c.certificate).where(kept.c.session_id == session_id)
    return bool(conn.execute(query).scalar())


def certificates(conn: Connection, session_id: str) -> list[Any]:
    """Returns a recording's certificates of destruction, the cell's first."""
    row = get_row(conn, session_id)
    texts = (row.cells_certificate, row.certificate) if row else ()
    return [json.loads(text) for text in texts if text]


def set_wait_reason(conn: Connection, session_id: str, reason: str) -> None:
    this = update(kept).where(kept.c.session_id == session_id, kept.c.approved.is_not(None))
    conn.execute(this.values(waits=reason))


def to_destroy(conn: Connection) -> Sequence[KeptRecordingRow]:
    query = select(kept).where(kept.c.approved.is_not(None), kept.c.wiped_at.is_(None))
    return fetch_all(conn, KeptRecordingRow, query)


def wiped(conn: Connection) -> Sequence[str]:
    """Returns the sessions whose recording's files were deleted."""
    return conn.scalars(select(kept.c.session_id).where(kept.c.wiped_at.is_not(None))).all()


def pending(conn: Connection) -> Sequence[str]:
    """Returns the sessions whose recording has a destruction request, then those on hold."""
    has_request_or_hold = or_(kept.c.asked.is_not(None), kept.c.hold.is_not(None))
    # After a restore, a hold can be back before its session.
    is_known_session = kept.c.session_id.in_(select(session.c.id).union(select(inbox.c.session_id)))
    query = select(kept.c.session_id).where(
        has_request_or_hold, is_known_session, kept.c.wiped_at.is_(None)
    )
    return conn.execute(query.order_by(kept.c.asked.is_(None), kept.c.session_id)).scalars().all()


@dataclass(frozen=True, slots=True)
class RetentionSubject:
    """A session under a retention period: local (empty `peer_id`) or reported by a peer."""

    id: str
    title: str
    cell_id: str
    cell_name: str
    since: datetime | None  # the start of the term. None: no recording is known to have ended
    peer_id: str
    review: str  # the state of its report at a committee


@dataclass(frozen=True, slots=True)
class RetainedSession(RetentionSubject):
    """A session with its recording's retention state, whose fields are None if it has none."""

    hold: dict[str, Any] | None
    asked: dict[str, Any] | None
    approved: dict[str, Any] | None
    waits: str | None
    certificate: str | None
    wiped_at: datetime | None
    cells_certificate: str | None


def subject(conn: Connection, session_id: str) -> RetainedSession | None:
    """Returns a local or reported session with its recording's retention state, if any."""
    subjects = _subjects()
    decision_columns = kept.c[
        "hold", "asked", "approved", "waits", "certificate", "wiped_at", "cells_certificate"
    ]
    query = select(subjects, *decision_columns).outerjoin_from(
        subjects, kept, kept.c.session_id == subjects.c.id
    )
    return fetch_first(
        conn, RetainedSession, query.where(subjects.c.id == session_id).order_by(subjects.c.since)
    )


def oldest(conn: Connection, most: int) -> Sequence[RetentionSubject]:
    """Returns the oldest finished recordings that have no hold or destruction request."""
    known = _subjects()
    query = (
        select(known)
        .outerjoin_from(known, kept, kept.c.session_id == known.c.id)
        .where(known.c.since.is_not(None), kept.c.asked.is_(None), kept.c.hold.is_(None))
    )
    return fetch_all(conn, RetentionSubject, query.order_by(known.c.since).limit(most))


def _subjects() -> Subquery:
    """Returns a subquery of local and reported sessions with the start of their retention.

    `since` is the recording's end or, at a committee, the report's arrival; null if none has ended.
    """
    local_sessions = (
        select(
            session.c.id,
            session.c.title,
            session.c.cell_id,
            cell.c.name.label("cell_name"),
            recording.c.finished_at.label("since"),
            literal("").label("peer_id"),
            literal("").label("review"),
        )
        .join_from(session, cell, cell.c.id == session.c.cell_id)
        .outerjoin(recording, recording.c.session_id == session.c.id)
        .where(session.c.stage != REHEARSAL)
    )
    is_same_session = and_(
        followed.c.peer_id == inbox.c.peer_id, followed.c.session_id == inbox.c.session_id
    )
    columns = (func.coalesce(followed.c[name], "") for name in ("title", "cell_id", "cell_name"))
    has_recording = or_(
        followed.c.status[("recorded", "head")].as_string().is_not(None),
        exists().where(
            received_file.c.peer_id == inbox.c.peer_id,
            received_file.c.session_id == inbox.c.session_id,
        ),
    )
    since = case((has_recording, inbox.c.received_at))
    reported_sessions = select(inbox.c.session_id, *columns, since, inbox.c.peer_id, inbox.c.state)
    return local_sessions.union_all(
        reported_sessions.outerjoin_from(inbox, followed, is_same_session)
    ).subquery()


def all_sessions(conn: Connection) -> Sequence[str]:
    return conn.execute(select(_subjects().c.id)).scalars().all()


def logged_payloads(conn: Connection, session_id: str, kind: str) -> list[Any]:
    """Returns the payloads of the entries of that type in the log of a session of ours."""
    same = and_(
        event.c.session_id == event_payload.c.session_id, event.c.seq == event_payload.c.seq
    )
    query = select(event_payload.c.body).where(
        same, event.c.session_id == session_id, event.c.type == kind
    )
    return [json.loads(body)["data"] for body in conn.execute(query).scalars() if body]


@dataclass(frozen=True, slots=True)
class UnmovedRecording:
    session_id: str
    finished_at: datetime | None
    uploaded: int | None  # lines of the manifest


def unmoved(conn: Connection) -> Sequence[UnmovedRecording]:
    return fetch_all(conn, UnmovedRecording, _recordings().where(kept.c.moved_at.is_(None)))


def finished(conn: Connection) -> Sequence[str]:
    """Returns the sessions whose recording has ended and is not destroyed, newest first."""
    return conn.scalars(_recordings().where(recording.c.finished_at.is_not(None))).all()


def _recordings() -> Select[Any]:
    """Returns a query for the undestroyed recordings: running ones first, then the newest."""
    return (
        select(recording.c.session_id, recording.c.finished_at, kept.c.uploaded)
        .outerjoin_from(recording, kept, kept.c.session_id == recording.c.session_id)
        .where(func.coalesce(kept.c.certificate, "") == "")
        .order_by(recording.c.finished_at.desc().nulls_first())
    )


@dataclass(frozen=True, slots=True)
class PlannedSession:
    id: str
    starts_at: datetime
    people: int
    minutes: int | None  # None without an agenda


def upcoming_sessions(conn: Connection, since: datetime, also: str) -> Sequence[PlannedSession]:
    """Returns the size and planned minutes of upcoming recorded sessions, and of draft `also`."""
    people = select(func.count()).where(member.c.cell_id == session.c.cell_id, CURRENT)
    minutes = select(func.sum(agenda_item.c.minutes)).where(
        agenda_item.c.session_id == session.c.id
    )
    is_recorded = session.c.mode != "in_room"
    is_upcoming = and_(session.c.stage.in_(("convened", "waiting")), session.c.starts_at >= since)
    query = select(
        session.c.id,
        session.c.starts_at,
        people.scalar_subquery().label("people"),
        minutes.scalar_subquery().label("minutes"),
    )
    return fetch_all(
        conn, PlannedSession, query.where(is_recorded, or_(is_upcoming, session.c.id == also))
    )
