"""Receiving side of recording transfer: requests files and stores those that verify.

The cell opens the connection, because few cells are reachable from outside.
"""

import zlib
from datetime import datetime, timedelta

from recording.manifest import NAME as MANIFEST
from server.base.errors import BadInput, Conflict
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM
from server.federation.protocol.client import PeerClient
from server.federation.protocol.models import RecordingCopy, RecordingsWanted, WantedFiles
from server.http.services import Services
from server.recordings.committee.assessment import segment_basename
from server.recordings.committee.evidence import (
    last_head,
    refresh_manifest,
    store_file_hashes,
    store_manifest,
)
from server.recordings.committee.received import RecordingIndex, load_recording_index
from server.recordings.committee.selection import RULE
from server.recordings.storage import committee_copies
from server.recordings.storage.committee_copies import MAX_FILE_BYTES
from server.store.accounts.rulings import rules_of_session
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation.rows import ReceivedReport
from server.store.recordings import received_files as store
from server.store.recordings import retention
from server.store.recordings.received_files import File

BATCH_SIZE = 50  # names in one answer
RETRY_DELAY = timedelta(days=1)  # a file that did not match is requested again: a disk may be back


async def requested_recordings(services: Services, peer_id: str, now: datetime) -> RecordingsWanted:
    found = await services.database.read(store.sessions, peer_id, now - RETRY_DELAY)
    return RecordingsWanted(sessions=list(found))


async def next_files_to_transfer(
    services: Services, peer_id: str, session_id: str, now: datetime
) -> WantedFiles:
    """What we want next of a recording that the cell has finished. Raises Conflict."""
    row, key = await require_reported(services, peer_id, session_id), (peer_id, session_id)
    if await services.database.read(retention.certificates, session_id):
        return WantedFiles(files=[], files_left=0, bytes_left=0)
    end, _ = await last_head(services, row)
    manifest = await services.database.read(store.get_file, *key, MANIFEST)
    if manifest is None or manifest.sha256 != end:
        ours = await load_recording_index(services, row)
        if ours and ours.whole:
            await _want(services, row, ours, now)
        else:
            await services.database.write(store.mark_wanted, *key, [_manifest(end)])
    return await services.database.read(_next, *key, now - RETRY_DELAY)


def _next(conn: Connection, peer_id: str, session_id: str, before: datetime) -> WantedFiles:
    names = store.next_names(conn, peer_id, session_id, before, BATCH_SIZE)
    left = store.count_remaining(conn, peer_id, session_id, before)
    return WantedFiles(files=list(names), files_left=left.files, bytes_left=left.bytes)


async def accept_recording_file(
    services: Services, peer_id: str, session_id: str, name: str, data: bytes, now: datetime
) -> None:
    """Accept a requested file; empty `data` means the cell no longer has it. Idempotent.

    Raises Conflict if the file differs from the recorded one; the verdict then reports it.
    """
    row, key = await require_reported(services, peer_id, session_id), (peer_id, session_id, name)
    known = await services.database.read(store.get_file, *key)
    if known is None:
        raise Conflict("recording_file_unasked")
    if known.kept_at is not None:
        return
    if name == MANIFEST:
        await _receive_manifest(services, row, data, now)
        return
    digest = await in_thread_pool(committee_copies.digest_of, data) if data else ""
    if (digest, len(data)) == (known.sha256, known.bytes):
        file = File(name, digest, len(data), known.turn)
        await committee_copies.store_replica(services, row, file, data)
        return
    await services.database.write(store.mark_rejected, *key, now)
    ours = await load_recording_index(services, row)
    records = ours.records.values() if ours else ()
    full = next((str(one["file"]) for one in records if segment_basename(one) == name), name)
    await store_file_hashes(services, row, [(full, digest)])
    if data:
        raise Conflict("recording_file_altered")


async def _receive_manifest(
    services: Services, row: ReceivedReport, data: bytes, now: datetime
) -> None:
    """The manifest arrives gzipped. The wanted files follow from the copy that we trust."""
    ours = None
    if data and await store_manifest(services, row, await in_thread_pool(_decompress, data)):
        ours = await load_recording_index(services, row)
    if ours is not None:
        await _want(services, row, ours, now)
        return
    await services.database.write(store.mark_rejected, row.peer_id, row.session_id, MANIFEST, now)
    if data:
        raise BadInput("recording_manifest_unusable")


def _decompress(data: bytes) -> bytes:
    try:
        unpacking = zlib.decompressobj(wbits=31)
        found = unpacking.decompress(data, MAX_FILE_BYTES)
    except zlib.error:
        return b""
    return found if unpacking.eof else b""


async def _want(
    services: Services, row: ReceivedReport, ours: RecordingIndex, now: datetime
) -> None:
    """What the rules of today choose. A manifest without the reported end is asked for again
    in time."""
    key = row.peer_id, row.session_id
    end, _ = await last_head(services, row)

    def write(conn: Connection) -> None:
        today = now.astimezone(VIETNAM).date()
        everything = rules_of_session(conn, row.session_id, today, row.peer_id).flag(RULE)
        store.mark_wanted(conn, *key, [_manifest(end), *files_to_transfer(ours, everything)])
        if ours.whole:
            store.mark_stored(conn, *key, _manifest(end), now)
        else:
            store.mark_rejected(conn, *key, MANIFEST, now)

    await services.database.write(write)


def files_to_transfer(ours: RecordingIndex, everything: bool) -> list[File]:
    named = {segment_basename(one): one for one in ours.segments_to_transfer(everything)}
    return [
        File(name, one["sha256"], one["bytes"], turn)
        for turn, (name, one) in enumerate(named.items())
        if 0 < one["bytes"] <= MAX_FILE_BYTES
    ]


def _manifest(end: str) -> File:
    return File(MANIFEST, end, 0, -1)


async def require_reported(services: Services, peer_id: str, session_id: str) -> ReceivedReport:
    """The report of that session, by which we know whom its recording shows. Raises Conflict."""
    row = await services.database.read(peers.received, session_id)
    if row is None or row.peer_id != peer_id:
        raise Conflict("recording_before_report")
    return row


async def request_all_files(services: Services, row: ReceivedReport) -> None:
    """An officer wants what the rules leave at the cell; it comes when the cell asks next."""
    if await services.database.read(retention.certificates, row.session_id):
        raise Conflict("recording_destroyed")
    key, ours = (row.peer_id, row.session_id), await load_recording_index(services, row)
    if ours is None:  # of a recording that was finished before cells handed them over
        async with PeerClient(services.keys, services.clock) as client:
            await refresh_manifest(services, client, row)
        ours = await load_recording_index(services, row)
    files = files_to_transfer(ours, everything=True) if ours else [_manifest("")]
    await services.database.write(store.mark_wanted, *key, files)


async def replica_status(services: Services, row: ReceivedReport, now: datetime) -> RecordingCopy:
    """How much of it is here, as the officer reads it."""
    key, ours = (row.peer_id, row.session_id), await load_recording_index(services, row)
    files = files_to_transfer(ours, everything=True) if ours else []
    rows = await services.database.read(store.list_files, *key)
    here = {one.name: one.kept_at for one in rows if one.kept_at}
    stored = [file for file in files if file.name in here]
    left = await services.database.read(store.count_remaining, *key, now - RETRY_DELAY)
    return RecordingCopy(
        files=len(files),
        files_here=len(stored),
        bytes=sum(file.bytes for file in files),
        bytes_here=sum(file.bytes for file in stored),
        coming=left.files,
        destroyed=bool(await services.database.read(retention.certificates, row.session_id)),
        last_at=max((here[file.name] for file in stored), default=None),
    )
