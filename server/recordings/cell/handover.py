"""Resumable transfer of a cell's recordings to the upper committee, file by file.

A transfer starts once the session is reported. The committee lists the files it wants
and lacks, so an interrupted transfer resumes at the next offer and nothing is sent
twice. While a session runs, the outbox limits the bandwidth.
"""

import asyncio
import gzip
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Any
from urllib.parse import quote

import structlog

from recording.manifest import NAME as MANIFEST
from server.base.errors import Conflict, NotFound
from server.base.texts import say
from server.federation.outbox import (
    BULK_TIME_SLICE,
    Kind,
    Message,
    Peer,
    PeerError,
    RetryLater,
    address,
    poll,
    row_id,
)
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.models import RecordingsWanted, WantedFiles
from server.federation.queries import holdings
from server.federation.replication import (
    LONGEST_RETRY_DELAY,
    Link,
    Replica,
    query,
)
from server.recordings.storage.segments import read_raw, read_supplement_list
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import handovers as store
from server.store.federation import outbox
from server.store.federation.handovers import KIND

PATH = "/api/peer/recordings"
SUPPLEMENT_PATH = "/api/peer/supplements"
POLL_INTERVAL = timedelta(minutes=1)  # between polls for recordings that officers requested
SUPPLEMENT_RETRY_DELAY = timedelta(hours=1)
log = structlog.get_logger()


class RecordingSender:
    """Offers recordings to the committee and uploads the files that it requests."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services = services
        self.client = client

    def kinds(self) -> list[Kind[Any]]:
        kinds: list[Kind[Any]] = [
            poll("recording_requests", self._poll_requests, POLL_INTERVAL, bulk=True),
            Kind(KIND, _pending_messages, self._send_batch, _explain, bulk=True),
        ]
        return [replace(kind, longest_delay=LONGEST_RETRY_DELAY) for kind in kinds]

    async def _poll_requests(self, committee: Peer) -> None:
        """Asks whether the committee wants more of a recording, or an older one."""
        request = await self.client.get(address(committee), PATH, RecordingsWanted)
        if request.sessions:
            now = self.services.clock()
            await self.services.database.write(
                store.mark_requested, committee.id, request.sessions, now
            )

    async def _send_batch(self, committee: Peer, session_id: str) -> None:
        """Asks the committee which recording files it wants next, and uploads them."""
        database = self.services.database
        path = f"{PATH}/{session_id}"
        supplement = await read_supplement_list(self.services, session_id)
        supplement_refusal = await self._offer_supplement(committee, session_id, supplement)
        request = await self.client.post(
            address(committee), path, b"", "application/json", WantedFiles
        )
        # A refused supplement is reported only after the recording's own files have been sent.
        if supplement_refusal and not request.files:
            raise supplement_refusal
        remainder = request.files_left, request.bytes_left
        await database.write(store.record_offer, session_id, *remainder, self.services.clock())
        slice_end = self.services.clock() + BULK_TIME_SLICE
        for index, name in enumerate(request.files):
            if self.services.clock() > slice_end:
                return
            data = await _read_for_upload(self.services, session_id, name)
            try:
                await self.client.push(address(committee), f"{path}/{quote(name, safe='')}", data)
            except PeerRefused as refusal:
                if refusal.code != "recording_file_altered":
                    raise
                log.error("recording_file_altered", session=session_id, file=name)
            if index == 0:  # progress starts the backoff again from one second
                await database.write(outbox.forget_failures, [row_id(committee, KIND, session_id)])
        if supplement != await read_supplement_list(self.services, session_id):
            await database.write(store.begin, session_id, self.services.clock())
        elif not request.files:
            log.info("recording_handed_over", session=session_id)

    async def _offer_supplement(
        self, committee: Peer, session_id: str, lines: bytes
    ) -> RetryLater | None:
        """Sends the committee the list of audio uploaded after dropouts. Returns any refusal."""
        try:
            if lines:
                await self.client.push(address(committee), f"{SUPPLEMENT_PATH}/{session_id}", lines)
        except PeerRefused as refusal:
            log.warning("supplement_refused", session=session_id, reason=refusal.code)
            return RetryLater(say("submission.handover.late_refused"), SUPPLEMENT_RETRY_DELAY)
        return None


def _pending_messages(conn: Connection, committee: Peer) -> Sequence[Message[str]]:
    return [Message(id_, id_, id_) for id_ in store.to_send(conn, committee.id)]


async def _read_for_upload(services: CoreServices, session_id: str, name: str) -> bytes:
    """Reads a file as recorded, with the manifest gzipped; empty if the file is gone."""
    try:
        data = await read_raw(services, session_id, name)
    except NotFound, Conflict:
        return b""
    return await asyncio.to_thread(gzip.compress, data, 6, mtime=0) if name == MANIFEST else data


def _explain(error: PeerError) -> str:
    """Describes a failed recording transfer for the leaders and the administrator."""
    match error:
        case PeerUnavailable(code="committee_full" | "disk_full"):
            return say("submission.handover.full")
        case PeerUnavailable():
            return say("submission.handover.away")
        case _:
            return say("submission.handover.refused")


async def _offer(link: Link, session_id: str, _item: str) -> None:
    await link.services.database.write(store.begin, session_id, link.services.clock())


RECORDING_OFFERS = Replica(
    "recording_offer",
    "recordings",
    query(holdings.finished_recordings),
    query(holdings.received_recordings),
    send=_offer,
)
