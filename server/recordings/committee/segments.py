"""Loads one verified segment at the committee, from its replica or from the cell."""

from urllib.parse import quote

import structlog

from server.base.errors import Conflict, NotFound, Unavailable
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.recordings.committee.assessment import Record, segment_basename
from server.recordings.committee.evidence import evidence_path, store_file_hashes
from server.recordings.queries.received_files import File
from server.recordings.storage import committee_copies
from server.recordings.storage.committee_copies import MAX_FILE_BYTES
from server.recordings.timeline import segment_name
from server.store.archive import retention
from server.store.core import CoreServices
from server.store.federation.peers import ReceivedReport

log = structlog.get_logger()


async def load_verified_segment(
    services: CoreServices, row: ReceivedReport, record: Record
) -> bytes:
    """Returns a verified segment from our replica, or else fetches and stores the cell's.

    Raises Unavailable, NotFound or Conflict.
    """
    file = File(segment_basename(record), record["sha256"], record["bytes"])
    data = await committee_copies.read_replica(services, row, file.name, file.sha256)
    if data is None:
        data = await _fetch_segment(services, row, record)
        try:
            await committee_copies.store_replica(services, row, file, data)
        except Unavailable as refusal:  # it can be played all the same
            log.warning("copy_not_kept", session=row.session_id, reason=refusal.code)
    return data


async def _fetch_segment(services: CoreServices, row: ReceivedReport, record: Record) -> bytes:
    data = await _request_from_cell(
        services, row, record, evidence_path(row.session_id, segment_basename(record))
    )
    digest = committee_copies.digest_of(data)
    await store_file_hashes(services, row, [(record["file"], digest)])
    if digest != record["sha256"]:
        raise Conflict("recording_file_altered")
    return data


async def fetch_decrypted_segment(
    services: CoreServices, row: ReceivedReport, record: Record
) -> bytes:
    """Fetch an encrypted segment's plaintext from the cell, while we lack its key.

    Raises Unavailable, NotFound or Conflict.
    """
    name = quote(segment_name(record["track"], record["index"]), safe="")
    path = f"/api/peer/sessions/{row.session_id}/recording/{name}"
    data = await _request_from_cell(services, row, record, path)
    if committee_copies.digest_of(data) != record["clear_sha256"]:
        raise Conflict("recording_file_altered")
    return data


async def _request_from_cell(
    services: CoreServices, row: ReceivedReport, record: Record, path: str
) -> bytes:
    if await services.database.read(retention.certificates, row.session_id):
        raise Conflict("recording_destroyed")
    if record["bytes"] > MAX_FILE_BYTES:
        raise Conflict("recording_file_altered")
    async with PeerClient(services.keys, services.clock) as client:
        try:
            return await client.fetch(PeerAddress(row.peer_id, row.url), path)
        except PeerUnavailable:
            raise Unavailable("recording_file_elsewhere") from None
        except PeerRefused as refusal:
            if refusal.status == 404:
                await store_file_hashes(services, row, [(record["file"], "")])
            raise NotFound("recording_damaged") from None
