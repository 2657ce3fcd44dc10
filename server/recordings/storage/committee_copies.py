"""The committee's replicas of cells' recording files, stored by content hash."""

import asyncio
import hashlib

import structlog

from server.base.errors import Unavailable
from server.recordings.queries import received_files
from server.recordings.queries.received_files import File
from server.recordings.storage.bucket_packs import read_segment
from server.store.archive import retention
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.tables.oversight import InboxRow

MAX_FILE_BYTES = 64 * 1024 * 1024  # bytes of a segment, of ten seconds or so, and of a manifest
DISK_RESERVE = 1024**3  # bytes that recordings leave free: reports need little, and must come in
log = structlog.get_logger()


async def require_disk_space(services: CoreServices, data: bytes) -> None:
    room = await asyncio.to_thread(services.blobs.free_bytes)
    if room is not None and room < DISK_RESERVE + len(data):
        raise Unavailable("committee_full")


async def store_replica(services: CoreServices, row: InboxRow, file: File, data: bytes) -> None:
    """Stores the committee's copy of a verified recording file. Raises Unavailable if full."""
    await require_disk_space(services, data)
    await services.blobs.put(_blob(row.session_id, file.sha256), data)
    now = services.clock()
    await services.database.write(
        received_files.mark_stored, row.peer_id, row.session_id, file, now
    )
    if await services.database.read(retention.destroyed, row.session_id):
        # The recording was destroyed while this file was on its way.
        await services.blobs.delete(_blob(row.session_id, file.sha256))
        await services.database.write(received_files.forget, row.session_id, kept_too=True)


async def read_replica(
    services: CoreServices, row: InboxRow, name: str, sha256: str
) -> bytes | None:
    """Returns our verified copy of a recording file, or None.

    Marks a damaged copy as lost, so it is requested again. Raises Unavailable if the store is down.
    """
    file_row = await services.database.read(
        received_files.get_file, row.peer_id, row.session_id, name
    )
    if file_row is None:
        return None
    was_stored = file_row.kept_at is not None or file_row.damaged_at is not None
    if not was_stored or file_row.sha256 != sha256:
        return None
    try:
        data = await read_segment(services.blobs, _blob(row.session_id, sha256))
    except BlobMissing:
        data = b""
    if await asyncio.to_thread(digest_of, data) == sha256:
        if file_row.damaged_at:  # it was put back from a backup
            file = File(name, sha256, len(data))
            now = services.clock()
            await services.database.write(
                received_files.mark_stored, row.peer_id, row.session_id, file, now
            )
        return data
    if file_row.kept_at:
        log.error("copy_damaged", session=row.session_id, file=name)
        await services.database.write(
            received_files.mark_lost, row.peer_id, row.session_id, name, services.clock()
        )
    return None


def digest_of(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def folder(session_id: str) -> str:
    return f"recording/{session_id}"


def _blob(session_id: str, sha256: str) -> str:
    return f"{folder(session_id)}/{sha256}"
