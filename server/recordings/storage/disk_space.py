"""Estimates the disk space that the recorder needs for upcoming sessions."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from server.session.law.recording import MIN_DISK_FREE
from server.store.archive import retention
from server.store.archive.retention import PlannedSession
from server.store.database import Connection

PER_PERSON_MINUTE = 3_750_000  # bytes of a camera and a microphone: docs/operating/recordings.md
MIN_MINUTES = 90  # an agenda's minutes leave out the gathering, the roll call and the close
FORECAST_PERIOD = timedelta(days=7)  # time enough to buy a disk
OVERDUE_CUTOFF = timedelta(hours=12)  # a session this overdue is unlikely to be held


def bytes_needed(conn: Connection, moved: bool, now: datetime, session_id: str = "") -> int:
    """Estimates disk space for recordings up to that session, or else for the coming week."""
    rows = retention.upcoming_sessions(conn, now - OVERDUE_CUTOFF, session_id)
    if session_id and all(row.id != session_id for row in rows):
        return 0  # held in one room, and not recorded
    until = next((row.starts_at for row in rows if row.id == session_id), now + FORECAST_PERIOD)
    return estimate_bytes((row for row in rows if row.starts_at <= until), moved)


def estimate_bytes(rows: Iterable[PlannedSession], moved: bool) -> int:
    """Estimates recordings' disk use with all cameras on.

    If they are `moved` to another store, only the busiest day counts.
    """
    by_day: dict[object, int] = {}
    for row in rows:
        size = row.people * max(row.minutes or 0, MIN_MINUTES) * PER_PERSON_MINUTE
        day = row.starts_at.date() if moved else None
        by_day[day] = by_day.get(day, 0) + size
    return max(by_day.values()) + MIN_DISK_FREE if by_day else 0
