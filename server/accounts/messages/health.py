"""Remembers repeated failures of mail server, SMS gateway and push services, for the alarms."""

from datetime import datetime, timedelta

from server.accounts.messages.failures import NotSent
from server.accounts.messages.queue import CHANNELS
from server.store import key_values
from server.store.accounts.app_devices import PUSH
from server.store.database import Connection

FAILURES_FOR_ALARM = 3  # in a row; fewer may be a restart, or one wrong number
REMEMBERED = timedelta(days=1)  # after the last attempt, if nothing is sent any more


def note_failure(conn: Connection, way: str, error: NotSent, now: datetime) -> None:
    stored = key_values.get(conn, _key(way))
    before = stored[0]["failures"] if stored and now - stored[1] < REMEMBERED else 0
    key_values.put(conn, _key(way), {"failures": before + 1, "problem": error.with_remedy()}, now)


def note_success(conn: Connection, way: str) -> None:
    key_values.forget(conn, _key(way))


def failing_channels(conn: Connection, now: datetime) -> dict[str, str]:
    """Returns the last error and its remedy for each channel that keeps failing."""
    problems = {}
    for way in (*CHANNELS, PUSH):
        stored = key_values.get(conn, _key(way))
        if stored and stored[0]["failures"] >= FAILURES_FOR_ALARM and now - stored[1] < REMEMBERED:
            problems[way] = stored[0]["problem"]
    return problems


def _key(way: str) -> str:
    return f"failing/{way}"
