"""Heartbeat of the transcription service, to tell alarms and users when it has stopped."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from server.recordings.transcription.protocol import ScribeTroubles
from server.store import key_values
from server.store.database import Connection, Database

NAME = "scribe"
WRITE_INTERVAL = timedelta(seconds=5)  # the service polls every second, or every four if idle
NEVER = datetime.min.replace(tzinfo=UTC)
HEARTBEAT_TIMEOUT = timedelta(seconds=15)


@dataclass(frozen=True, slots=True)
class TranscriberHeartbeat:
    """When the service last polled for work, and any failures of transcripts or captions."""

    at: datetime = NEVER
    text: str = ""
    captions: str = ""
    starved: bool = False

    def is_overdue(self, now: datetime) -> bool:
        return now - self.at > HEARTBEAT_TIMEOUT


def last_heartbeat(conn: Connection) -> TranscriberHeartbeat:
    stored = key_values.get(conn, NAME)
    return TranscriberHeartbeat(stored[1], **stored[0]) if stored else TranscriberHeartbeat()


async def record_heartbeat(database: Database, troubles: ScribeTroubles, now: datetime) -> None:
    known = await database.read(last_heartbeat)
    if abs(now - known.at) > WRITE_INTERVAL or known != TranscriberHeartbeat(
        known.at, **dict(troubles)
    ):
        await database.write(key_values.put, NAME, dict(troubles), now)
