"""A session's newest captions, read once for all sockets of this process."""

import asyncio
import time
from datetime import timedelta

from server.core import CoreServices
from server.store import transcripts as store
from server.vault.keys import SessionKey
from server.words.models import CaptionLine, CaptionLines

LOOK = 0.1  # seconds
WANTED = timedelta(seconds=20)  # recorder and scribe go on this long after the last reader
STALE = timedelta(seconds=30)


class Feed:
    def __init__(self, services: CoreServices, key: SessionKey) -> None:
        self._services, self._key = services, key
        self._turn, self._looked = asyncio.Lock(), 0.0
        self._sealed: bytes | None = None
        self._lines: list[CaptionLine] = []

    async def lines(self) -> list[CaptionLine]:
        """Asking for them is what keeps them coming."""
        async with self._turn:
            if time.monotonic() - self._looked >= LOOK:
                await self._look()
                self._looked = time.monotonic()
        return self._lines

    async def _look(self) -> None:
        database, now, session = (
            self._services.database,
            self._services.clock(),
            self._key.session_id,
        )
        row = await database.read(store.captions_of, session)
        if row is None:
            return
        if (row["wanted_until"] or now) < now + WANTED / 2:
            await database.write(store.set_captions, session, {"wanted_until": now + WANTED})
        if row["sealed"] is None or now - row["heard_at"] > STALE:
            self._lines = []
        elif row["sealed"] != self._sealed:
            self._sealed = row["sealed"]
            self._lines = CaptionLines.model_validate_json(self._key.open(row["sealed"])).lines
