"""Heartbeat of the transcription service, used by alarms, captions and the draft."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from server.store import upkeep
from server.store.database import Connection, Database
from server.words.wire import ScribeTroubles

NAME = "scribe"
WRITTEN_EVERY = timedelta(seconds=5)  # it asks every second, and every four without a session
NEVER = datetime.min.replace(tzinfo=UTC)
SILENCE = timedelta(seconds=15)


@dataclass(frozen=True, slots=True)
class Pulse:
    """When the service last polled for work, and any failures of transcripts or captions."""

    at: datetime = NEVER
    text: str = ""
    captions: str = ""
    starved: bool = False

    def silent(self, now: datetime) -> bool:
        return now - self.at > SILENCE


def last(conn: Connection) -> Pulse:
    kept = upkeep.get(conn, NAME)
    return Pulse(kept[1], **kept[0]) if kept else Pulse()


async def take(database: Database, told: ScribeTroubles, now: datetime) -> None:
    known = await database.read(last)
    if abs(now - known.at) > WRITTEN_EVERY or known != Pulse(known.at, **dict(told)):
        await database.write(upkeep.put, NAME, dict(told), now)
