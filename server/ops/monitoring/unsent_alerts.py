"""Records which alert receivers could not be reached, so that an alarm can report it."""

from collections.abc import Mapping
from datetime import datetime

from server.store import key_values
from server.store.database import Connection


def record_failed_receivers(
    conn: Connection, unsent: Mapping[str, datetime], now: datetime
) -> None:
    stored_times = {receiver: since.isoformat() for receiver, since in unsent.items()}
    key_values.put(conn, "unsent", stored_times, now)


def failed_receivers(conn: Connection) -> dict[str, datetime]:
    stored = key_values.get(conn, "unsent")
    stored_times = stored[0] if stored else {}
    return {receiver: datetime.fromisoformat(since) for receiver, since in stored_times.items()}
