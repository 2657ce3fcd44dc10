"""Blob inventory: a wrapper of the blob store that lists each file with its hash.

Every process uses the store through it. The fixity check reads the files on this list,
so a new kind of file needs no check of its own. A name is removed before its file
changes and added afterwards, so a crash causes no false alarm.

Whatever is deleted through it also loses its old versions in a bucket.
"""

import asyncio
import hashlib

from server.base.errors import Unavailable
from server.store.archive import remains
from server.store.archive import stored_files as store
from server.store.core import Blobs, BlobStream, CoreServices
from server.store.database import Database

# A committee's copies of recordings have a list of their own, by which they are fetched again.
LISTED_ELSEWHERE = "recording/"


class InventoriedBlobs:
    def __init__(self, files: Blobs, database: Database) -> None:
        self.files = files
        self.database = database

    async def put(self, name: str, data: bytes) -> None:
        if name.startswith(LISTED_ELSEWHERE):
            return await self.files.put(name, data)
        await self._forget(name)
        await self.files.put(name, data)
        digest = await asyncio.to_thread(hashlib.sha256, data)
        return await self.database.write(store.put, name, digest.hexdigest())

    async def put_if_absent(self, name: str, data: bytes) -> None:
        await self.files.put_if_absent(name, data)
        stored = await stream_sha256(await self.files.read(name))
        matches = stored == hashlib.sha256(data).hexdigest()
        await self.database.write(store.put if matches else store.add, name, stored)

    async def delete(self, name: str) -> None:
        await self._forget(name)
        await self.files.delete(name)
        await self._forget(name)  # a scan may have listed it meanwhile
        await remains.purge(self.database, self.files, "blobs", name)

    async def clear(self, folder: str) -> None:
        await self.database.write(store.forget_folder, folder)
        await self.files.clear(folder)
        await self.database.write(store.forget_folder, folder)
        await remains.purge(self.database, self.files, "blobs", folder)

    async def purge(self, name: str) -> bool:
        return await self.files.purge(name)

    async def get(self, name: str) -> bytes:
        return await self.files.get(name)

    async def read(self, name: str, first: int = 0, last: int | None = None) -> BlobStream:
        return await self.files.read(name, first, last)

    async def list_folder(self, folder: str) -> list[str]:
        return await self.files.list_folder(folder)

    async def check(self) -> None:
        await self.files.check()

    def free_bytes(self) -> int | None:
        return self.files.free_bytes()

    async def _forget(self, name: str) -> None:
        if await self.database.read(store.known, [name]):
            await self.database.write(store.forget, name)


async def repair(services: CoreServices, name: str, data: bytes) -> bool:
    """Rewrites a file found damaged or lost, if `data` has its hash. Returns whether it did."""
    expected = await services.database.read(store.hash_if_faulty, name)
    if expected and expected == (await asyncio.to_thread(hashlib.sha256, data)).hexdigest():
        try:
            await services.blobs.put(name, data)
        except Unavailable:  # `put` has taken it off the list
            await services.database.write(store.add, name, expected)
            await services.database.write(store.mark_lost, name)
            raise
        await services.database.write(store.note_repair, services.clock())
        return True
    return False


async def stream_sha256(stream: BlobStream) -> str:
    digest = hashlib.sha256()
    async for chunk in stream.chunks:
        digest.update(chunk)
    return digest.hexdigest()
