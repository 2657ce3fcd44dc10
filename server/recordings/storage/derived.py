"""Encrypted storage for files derived from a recording, such as films.

They are encrypted with the session's key and destroyed with the recording. A file is
stored in chunks, so a byte range can be decrypted on its own. Its index is written
last, which makes the write atomic. Reads and writes raise Conflict once the recording
is destroyed, BlobMissing for a missing file, and Unavailable.
"""

import asyncio
import io
import json
import secrets
from collections.abc import AsyncIterator, Callable
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO

from server.base.errors import Conflict
from server.recordings.keys.session_keys import require_not_destroyed, session_key
from server.recordings.queries import films, samples, transcripts
from server.store.blobs import BlobMissing, clamp_range
from server.store.core import BlobStream, CoreServices
from server.store.database import Connection

CHUNK_BYTES = 4 * 1024 * 1024
# Callbacks that delete a session's speech-derived rows when its recording is destroyed.
ROW_DELETERS: tuple[Callable[[Connection, str], object], ...] = (
    films.forget,
    transcripts.forget,
    samples.forget,
)


async def put(services: CoreServices, session_id: str, name: str, data: bytes) -> None:
    await _put_chunks(services, session_id, name, io.BytesIO(data))


async def put_file(services: CoreServices, session_id: str, name: str, path: Path) -> None:
    with await asyncio.to_thread(path.open, "rb") as file:
        await _put_chunks(services, session_id, name, file)


async def get(services: CoreServices, session_id: str, name: str) -> bytes:
    piece = await read(services, session_id, name)
    return b"".join([chunk async for chunk in piece.chunks])


async def read(
    services: CoreServices, session_id: str, name: str, first: int = 0, last: int | None = None
) -> BlobStream:
    """Streams a derived file's decrypted bytes from `first` to `last`, inclusive."""
    await require_not_destroyed(services, session_id)
    base = f"{folder(session_id)}/{name}"
    listing = json.loads(await services.blobs.get(f"{base}/list"))
    key = await session_key(services, session_id)
    step = listing["part"]
    start, end = clamp_range(listing["bytes"], first, last)

    async def chunks() -> AsyncIterator[bytes]:
        for at in range(start - start % step, end, step):
            ciphertext = await services.blobs.get(f"{base}/{listing['edition']}/{at}.age")
            yield (await asyncio.to_thread(key.decrypt, ciphertext))[max(start - at, 0) : end - at]

    return BlobStream(listing["bytes"], chunks())


async def delete(services: CoreServices, session_id: str, name: str) -> None:
    await services.blobs.delete(f"{folder(session_id)}/{name}/list")
    await services.blobs.clear(f"{folder(session_id)}/{name}")


def folder(session_id: str) -> str:
    return f"derived/{session_id}"


async def _put_chunks(services: CoreServices, session_id: str, name: str, file: BinaryIO) -> None:
    key = await session_key(services, session_id)
    blobs = services.blobs
    base = f"{folder(session_id)}/{name}"
    edition = secrets.token_hex(8)
    size = 0
    old_edition = ""
    while part := await asyncio.to_thread(file.read, CHUNK_BYTES):
        await blobs.put(f"{base}/{edition}/{size}.age", await asyncio.to_thread(key.encrypt, part))
        size += len(part)
    with suppress(BlobMissing):
        old_edition = json.loads(await blobs.get(f"{base}/list"))["edition"]
    listing = {"edition": edition, "bytes": size, "part": CHUNK_BYTES}
    await blobs.put(f"{base}/list", json.dumps(listing).encode())
    if old_edition:
        await blobs.clear(f"{base}/{old_edition}")
    try:
        await require_not_destroyed(services, session_id)
    except Conflict:  # destroyed while this was written
        await blobs.clear(base)
        raise
