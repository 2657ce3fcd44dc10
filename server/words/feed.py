"""Polls a session's latest captions once for all WebSockets of this process."""

import asyncio
import time
from datetime import timedelta

from server.http.errors import Conflict
from server.services import Services
from server.store import transcripts as store
from server.vault.keys import SessionKey
from server.words import consent, pulse
from server.words.models import CaptionLine, CaptionLines

LOOK = 0.1  # seconds
CHECK = 2.0  # seconds between looks at rules and scribe
WANTED = timedelta(seconds=60)  # recorder and scribe go on so long: the last reader may be back
STALE = timedelta(seconds=30)


class Feed:
    def __init__(self, services: Services, key: SessionKey) -> None:
        self._services, self._key = services, key
        self._turn, self._looked, self._checked = asyncio.Lock(), 0.0, 0.0
        self.stopped = False
        self._sealed: bytes | None = None
        self._lines: list[CaptionLine] = []

    async def lines(self) -> list[CaptionLine]:
        """Return the latest captions. Calling this signals the demand that keeps them coming.

        Raises Conflict once a ruling forbids transcription.
        """
        await asyncio.sleep(self._looked + LOOK - time.monotonic())  # all readers wake together
        async with self._turn:
            if time.monotonic() - self._checked >= CHECK:
                await self._check()
                self._checked = time.monotonic()
            if time.monotonic() - self._looked >= LOOK:
                await self._look()
                self._looked = time.monotonic()
        return self._lines

    async def _check(self) -> None:
        services, now = self._services, self._services.clock()
        state = await services.session.state(self._key.session_id)
        if not await consent.recognised(services, state, now):
            raise Conflict("no_words")
        scribe = await services.database.read(pulse.last)
        self.stopped = scribe.silent(now) or scribe.starved or bool(scribe.captions)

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
