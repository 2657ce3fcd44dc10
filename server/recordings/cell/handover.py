"""Resumable transfer of a cell's recordings to the upper committee, file by file.

A transfer starts once the session is reported. The committee lists the files it wants
and lacks, so an interrupted transfer resumes at the next offer and nothing is sent
twice. Nothing is sent while a session runs, which leaves it the bandwidth.
"""

import asyncio
import gzip
import time
from collections.abc import Callable
from datetime import timedelta
from urllib.parse import quote

import structlog

from recording.manifest import NAME as MANIFEST
from server.base.errors import Conflict, NotFound
from server.base.texts import say
from server.federation.cell.reports import backoff_delay
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.models import RecordingsWanted, WantedFiles
from server.recordings.storage.segments import read_raw
from server.store.core import CoreServices
from server.store.database import RowMapping
from server.store.federation import peers
from server.store.meeting import sessions
from server.store.recordings import handovers as store

PATH = "/api/peer/recordings"
POLL_INTERVAL = 60.0  # seconds between two questions whether an officer wants more
UNSUPPORTED_RETRY_DELAY = timedelta(
    days=1
)  # a committee that does not know these routes is asked again
UNSUPPORTED_STATUSES = (404, 405)  # how it answers
log = structlog.get_logger()


class RecordingSender:
    """Offers recordings to the committee and uploads the files that it requests.

    There is one per worker, and only the leading worker uses it. `random` returns numbers
    from 0 to 1.
    """

    def __init__(
        self, services: CoreServices, client: PeerClient, random: Callable[[], float]
    ) -> None:
        self.services, self.client, self.random = services, client, random
        self._ask_at = 0.0  # of the steady clock

    async def step(self) -> None:
        """Upload the next batch of files, unless a session is running."""
        if await self._in_session():
            return
        await self._poll_requests()
        row = await self.services.database.read(store.due, self.services.clock())
        if row is None:
            return
        try:
            await self._offer(row)
        except (PeerUnavailable, PeerRefused) as error:
            await self._schedule_retry(row, error)

    async def _in_session(self) -> bool:
        return bool(await self.services.database.read(sessions.running))

    async def _poll_requests(self) -> None:
        """Whether the committee wants more of what was handed over, or of older recordings."""
        if time.monotonic() < self._ask_at:
            return
        self._ask_at = time.monotonic() + POLL_INTERVAL
        committee = await self.services.database.read(peers.committee)
        if committee is None:
            return
        try:
            to = PeerAddress(committee["id"], committee["url"])
            wanted = await self.client.get(to, PATH, RecordingsWanted)
        except PeerUnavailable:
            return
        except PeerRefused:
            self._ask_at = time.monotonic() + UNSUPPORTED_RETRY_DELAY.total_seconds()
            return
        now = self.services.clock()
        await self.services.database.write(store.mark_requested, wanted.sessions, now)

    async def _offer(self, row: RowMapping) -> None:
        """Asks what is wanted next, and sends it. Raises PeerUnavailable or PeerRefused."""
        to, session_id = PeerAddress(row["peer_id"], row["url"]), row["session_id"]
        path = f"{PATH}/{session_id}"
        wanted = await self.client.post(to, path, b"", "application/json", WantedFiles)
        left = wanted.files_left, wanted.bytes_left
        await self.services.database.write(
            store.record_offer, session_id, *left, self.services.clock()
        )
        for turn, name in enumerate(wanted.files):
            if await self._in_session():
                return
            data = await _read(self.services, session_id, name)
            try:
                await self.client.push(to, f"{path}/{quote(name, safe='')}", data)
            except PeerRefused as refusal:
                if refusal.code != "recording_file_altered":
                    raise
                log.error("recording_file_altered", session=session_id, file=name)
            if turn == 0:
                await self.services.database.write(store.record_progress, session_id)
        if not wanted.files:
            log.info("recording_handed_over", session=session_id)

    async def _schedule_retry(self, row: RowMapping, error: PeerUnavailable | PeerRefused) -> None:
        known = await self.services.database.read(store.get_handover, row["session_id"]) or row
        pause = timedelta(seconds=backoff_delay(known["attempts"], self.random()))
        if isinstance(error, PeerRefused) and error.status in UNSUPPORTED_STATUSES:
            pause = UNSUPPORTED_RETRY_DELAY
        again = self.services.clock() + pause
        await self.services.database.write(
            store.schedule_retry, row["session_id"], again, reason_vi(error)
        )
        log.info("handover_waits", session=row["session_id"], reason=str(error), again_at=again)


async def _read(services: CoreServices, session_id: str, name: str) -> bytes:
    """Read a file as recorded, with the manifest gzipped; empty if the file is gone."""
    try:
        data = await read_raw(services, session_id, name)
    except (NotFound, Conflict):
        return b""
    return await asyncio.to_thread(gzip.compress, data, 6, mtime=0) if name == MANIFEST else data


def reason_vi(error: PeerUnavailable | PeerRefused) -> str:
    """Why a recording waits, as leaders and administrator read it."""
    match error:
        case PeerUnavailable(code="committee_full" | "disk_full"):
            return say("submission.handover.full")
        case PeerUnavailable():
            return say("submission.handover.away")
        case PeerRefused(status=404 | 405):
            return say("submission.handover.old")
        case _:
            return say("submission.handover.refused")
