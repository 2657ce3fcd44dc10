"""Stores why a session's report is not made or queued. The outbox explains the later failures."""

from datetime import datetime

from sqlalchemy import Connection

from server.store import key_values

_KEY_PREFIX = "report_obstacle/"


def get(conn: Connection, session_id: str) -> str:
    stored = key_values.get(conn, _KEY_PREFIX + session_id)
    return str(stored[0]) if stored else ""


def put(conn: Connection, session_id: str, sentence: str, now: datetime) -> None:
    """Stores the sentence for the chair; an empty one says that the obstacle is gone."""
    if sentence:
        key_values.put(conn, _KEY_PREFIX + session_id, sentence, now)
    else:
        key_values.forget(conn, _KEY_PREFIX + session_id)
