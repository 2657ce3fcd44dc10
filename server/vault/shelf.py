"""Reads a cell's segments from the recorder's folder or the store they were moved to."""

import asyncio
import hashlib
from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

from recording.manifest import NAME as MANIFEST
from recording.manifest import Record
from server.blobs import NAME, BlobMissing, local_faults, open_blobs
from server.core import Blobs, CoreServices
from server.http.errors import NotFound
from server.recordings.disk import directory_of, file_in
from server.vault.keys import require_kept

AT_ONCE = 8  # files being read
_opened = lru_cache(maxsize=4)(open_blobs)


def store_of(services: CoreServices) -> Blobs | None:
    """None: recordings stay in the recorder's folder."""
    url = services.config.recording_url
    with local_faults():
        return _opened(url) if url else None


async def as_recorded(services: CoreServices, session_id: str, name: str) -> bytes:
    """Read the manifest, or a segment by its base name, without decrypting it.

    Raises NotFound if the file is nowhere, Conflict if it was destroyed, and Unavailable
    while the store is down, which does not mean that it is lost.
    """
    if name != MANIFEST:
        await require_kept(services, session_id)
    path = await asyncio.to_thread(file_in, directory_of(services, session_id), name)
    return await _wherever(services, session_id, path)


async def by_file(services: CoreServices, session_id: str, file: str) -> bytes:
    """Read a segment by its path in the manifest, without parsing a growing manifest."""
    await require_kept(services, session_id)
    path = directory_of(services, session_id) / "segments" / Path(file).name
    return await _wherever(services, session_id, path)


async def _wherever(services: CoreServices, session_id: str, path: Path) -> bytes:
    with suppress(OSError):
        return await asyncio.to_thread(path.read_bytes)
    store, there = store_of(services), f"{session_id}/segments/{path.name}"
    if store is not None and NAME.fullmatch(there):
        with suppress(BlobMissing):
            return await store.get(there)
    raise NotFound("recording_damaged")


async def digests(
    services: CoreServices, session_id: str, records: Sequence[Record]
) -> dict[str, str]:
    """The SHA-256 of each of those files that is anywhere, by its name. Raises Unavailable."""
    found: dict[str, str] = {}

    async def read(file: str) -> None:
        with suppress(NotFound):
            data = await as_recorded(services, session_id, file.rpartition("/")[2])
            found[file] = (await asyncio.to_thread(hashlib.sha256, data)).hexdigest()

    for at in range(0, len(records), AT_ONCE):
        await asyncio.gather(*(read(one["file"]) for one in records[at : at + AT_ONCE]))
    return found
