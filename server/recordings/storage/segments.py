"""Reads a cell's segments from the recorder's folder or the store they were moved to."""

import asyncio
import hashlib
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any

from recording import packs
from recording.manifest import NAME as MANIFEST
from server.base.errors import NotFound, Unavailable
from server.recordings.keys.session_keys import require_not_destroyed
from server.recordings.storage.bucket_packs import read_segment
from server.recordings.storage.disk import (
    recording_directory,
    resolve_recording_file,
    supplement_bytes,
)
from server.store.blobs import NAME, BlobMissing, open_blobs, translate_os_errors
from server.store.core import Blobs, CoreServices
from server.store.federation import restores

CONCURRENT_READS = 8  # from the store
BATCH = 32  # segments from the disk; a switch of threads costs more than reading one
Record = Mapping[str, Any]
Batch = list[tuple[Record, bytes | None]]  # None: the segment is missing
_cached_blob_store = lru_cache(maxsize=4)(open_blobs)


def recording_store(services: CoreServices) -> Blobs | None:
    """Returns the blob store that recordings are moved to, or None if they stay on disk."""
    url = services.config.recording_url
    with translate_os_errors():
        return _cached_blob_store(url) if url else None


async def read_raw(services: CoreServices, session_id: str, name: str) -> bytes:
    """Reads the manifest, or a segment by its base name, without decrypting it.

    Raises NotFound if the file is nowhere, Conflict if it was destroyed, and Unavailable
    while the disk or the store is down, which does not mean that it is lost.
    """
    if name != MANIFEST:
        await require_not_destroyed(services, session_id)
    elif await services.database.read(restores.is_recording_lost, session_id):
        raise NotFound("no_recording")
    elif await services.database.read(restores.in_doubt, [session_id]):
        raise Unavailable("recording_after_restore")
    path = await asyncio.to_thread(
        resolve_recording_file, recording_directory(services, session_id), name
    )
    return await _read_local_or_remote(services, session_id, path)


async def read_supplement_list(services: CoreServices, session_id: str) -> bytes:
    """Reads the list of speech uploaded late, or b"" if there is none. Raises Unavailable."""
    with translate_os_errors():
        return await asyncio.to_thread(supplement_bytes, recording_directory(services, session_id))


async def read_raw_by_path(services: CoreServices, session_id: str, file: str) -> bytes:
    """Reads a segment by its path in the manifest, without parsing a growing manifest."""
    await require_not_destroyed(services, session_id)
    path = recording_directory(services, session_id) / "segments" / Path(file).name
    return await _read_local_or_remote(services, session_id, path)


async def _read_local_or_remote(services: CoreServices, session_id: str, path: Path) -> bytes:
    failure: Exception = NotFound("recording_damaged")
    try:
        with suppress(BlobMissing), translate_os_errors():
            return await asyncio.to_thread(packs.read_file, path)
    except Unavailable as error:  # the store may have the file too
        failure = error
    store = recording_store(services)
    there = f"{session_id}/segments/{path.name}"
    if store is not None and NAME.fullmatch(there):
        with suppress(BlobMissing):
            return await read_segment(store, there)
    raise failure


async def read_batches(
    services: CoreServices, session_id: str, records: Sequence[Record]
) -> AsyncIterator[Batch]:
    """Reads many segments in order, without decrypting them. Raises Conflict or Unavailable."""
    directory = recording_directory(services, session_id)

    async def elsewhere(record: Record) -> bytes | None:
        with suppress(NotFound):
            return await read_raw(services, session_id, record["file"].rpartition("/")[2])
        return None

    step = CONCURRENT_READS if services.config.recording_url else BATCH
    for at in range(0, len(records), step):
        await require_not_destroyed(services, session_id)
        batch = await asyncio.to_thread(_read_local, directory, records[at : at + step])
        rest = iter(await asyncio.gather(*(elsewhere(row) for row, data in batch if data is None)))
        yield [(record, next(rest) if data is None else data) for record, data in batch]


def _read_local(directory: Path, records: Sequence[Record]) -> Batch:
    def read(file: str) -> bytes | None:
        with suppress(OSError, NotFound):  # `read_raw` then tells a disk error from a loss
            return packs.read_file(resolve_recording_file(directory, file.rpartition("/")[2]))
        return None

    return [(record, read(record["file"])) for record in records]


async def hash_stored_segments(
    services: CoreServices, session_id: str, records: Sequence[Record]
) -> dict[str, str]:
    """Returns the SHA-256 of each segment found on disk or in the store. Raises Unavailable."""
    digests: dict[str, str] = {}
    async for batch in read_batches(services, session_id, records):
        digests |= await asyncio.to_thread(_digests, batch)
    return digests


def _digests(batch: Batch) -> dict[str, str]:
    return {
        row["file"]: hashlib.sha256(data).hexdigest() for row, data in batch if data is not None
    }
