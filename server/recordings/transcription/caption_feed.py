"""Polls a session's latest captions once for all WebSockets of this process."""

import asyncio
import time
from datetime import timedelta

from server.base.errors import Conflict
from server.http.services import Services
from server.recordings.keys.session_keys import SessionKey
from server.recordings.queries import transcripts as store
from server.recordings.transcription import consent
from server.recordings.transcription import health as transcription_health
from server.recordings.transcription.models import CaptionLine, CaptionLines

POLL_INTERVAL = 0.1  # seconds
STATUS_INTERVAL = 2.0  # seconds between checks of the rules and the recogniser
DEMAND_TTL = timedelta(seconds=60)  # captioning continues this long, in case a reader returns
STALE = timedelta(seconds=30)


class CaptionFeed:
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
        await asyncio.sleep(
            self._looked + POLL_INTERVAL - time.monotonic()
        )  # all readers wake together
        async with self._turn:
            if time.monotonic() - self._checked >= STATUS_INTERVAL:
                await self._check()
                self._checked = time.monotonic()
            if time.monotonic() - self._looked >= POLL_INTERVAL:
                await self._poll()
                self._looked = time.monotonic()
        return self._lines

    async def _check(self) -> None:
        services, now = self._services, self._services.clock()
        state = await services.session.state(self._key.session_id)
        if not await consent.transcription_allowed(services, state, now):
            raise Conflict("no_words")
        heartbeat = await services.database.read(transcription_health.last_heartbeat)
        self.stopped = heartbeat.is_overdue(now) or heartbeat.starved or bool(heartbeat.captions)

    async def _poll(self) -> None:
        database, now, session = (
            self._services.database,
            self._services.clock(),
            self._key.session_id,
        )
        row = await database.read(store.captions_of, session)
        if row is None:
            return
        if (row.wanted_until or now) < now + DEMAND_TTL / 2:
            await database.write(store.set_captions, session, {"wanted_until": now + DEMAND_TTL})
        if row.sealed is None or row.heard_at is None or now - row.heard_at > STALE:
            self._lines = []
        elif row.sealed != self._sealed:
            self._sealed = row.sealed
            self._lines = CaptionLines.model_validate_json(self._key.decrypt(row.sealed)).lines
