"""Packs in an S3 bucket, with the layout and precedence of `recording/packs.py`.

A segment is read as a byte range of its pack. All requests may raise Unavailable.
"""

import asyncio
import io
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

import structlog

from recording import packs
from recording.packs import Member
from server.base.errors import Unavailable
from server.store.blob_inventory import InventoriedBlobs
from server.store.blobs import BlobMissing, S3Blobs
from server.store.core import Blobs

PACK_BYTES = 32 * 1024**2  # a pack is built in memory, and delays a running session's uploads
MAX_MEMBERS = 500
DIRECTORY_BYTES = 64 * 1024  # at the end of a pack; enough for MAX_MEMBERS
CONCURRENT_READS = 8
LISTING_LIFETIME = 60.0  # seconds
log = structlog.get_logger()


class BucketFolder:
    """One recording's folder of segments. It remembers each pack's directory."""

    def __init__(self, store: S3Blobs, folder: str) -> None:
        self.store = store
        self.folder = folder
        self._packs: dict[tuple[str, str], dict[str, Member]] = {}  # by name and ETag
        self._members: dict[str, Member] = {}
        self._listed_at = float("-inf")
        self._listing = asyncio.Lock()

    async def read_packed(self, name: str) -> bytes:
        """Returns a packed segment's bytes, unverified. Raises BlobMissing."""
        await self._list(LISTING_LIFETIME if name in self._members else 0)
        if member := self._members.get(name):
            return await self.store.get_range(str(member.pack), member.offset, member.size)
        raise BlobMissing(name)

    async def single_names(self) -> set[str]:
        paths = map(Path, await self.store.list_folder(self.folder))
        return {path.name for path in paths if path.parent == Path(self.folder)}

    async def pack(self, files: Mapping[str, bytes], singles: set[str]) -> None:
        """Stores verified segments in a pack, then deletes those of them that are `singles`.

        It can be repeated after a failure, and packs nothing twice.
        """
        await self._list(0)
        if new := {name: data for name, data in files.items() if not await self._has(name, data)}:
            name = packs.next_name(Path(pack).name for pack, _ in self._packs)
            name = f"{self.folder}/{packs.FOLDER}/{name}"
            data = await asyncio.to_thread(packs.to_bytes, new)
            stored = b""
            await self.store.put(name, data)
            with suppress(BlobMissing):
                stored = await self.store.get(name)
            if stored != data:
                log.error("upload_lost", file=name)
                await self.store.delete(name)
                raise Unavailable("storage_away")
            await self._list(0)
        await self.store.delete_many([f"{self.folder}/{name}" for name in files.keys() & singles])

    async def _has(self, name: str, data: bytes) -> bool:
        with suppress(BlobMissing):
            return name in self._members and await self.read_packed(name) == data
        return False

    async def _list(self, max_age: float) -> None:
        oldest = time.monotonic() - max_age
        async with self._listing:
            if self._listed_at > oldest:
                return
            began = time.monotonic()
            objects = await self.store.list_objects(f"{self.folder}/{packs.FOLDER}")
            sizes = {(row["path"], row["e_tag"] or ""): row["size"] for row in objects}
            new = [key for key in sizes if key not in self._packs]
            for start in range(0, len(new), CONCURRENT_READS):
                some = new[start : start + CONCURRENT_READS]
                read = await asyncio.gather(*(self._directory(key[0], sizes[key]) for key in some))
                self._packs.update(zip(some, read, strict=True))
            self._packs = {key: self._packs[key] for key in sorted(sizes)}
            self._members = {name: at for pack in self._packs.values() for name, at in pack.items()}
            self._listed_at = began

    async def _directory(self, name: str, size: int) -> dict[str, Member]:
        """Lists a pack by its end. It is read whole if the directory there is damaged or longer."""
        skipped = max(0, size - DIRECTORY_BYTES)
        try:
            end = io.BytesIO(await self.store.get_range(name, skipped, size - skipped))
            if listed := await asyncio.to_thread(packs.read_directory, Path(name), end, skipped):
                return listed
            whole = io.BytesIO(await self.store.get(name))
        except BlobMissing:
            return {}
        return await asyncio.to_thread(lambda: dict(packs.scan(Path(name), whole)))


_cached_folder = lru_cache(maxsize=8)(BucketFolder)


def bucket_folder(store: Blobs, folder: str) -> BucketFolder | None:
    """Returns None for a store on disk, which reads its packs by itself."""
    files = store.files if isinstance(store, InventoriedBlobs) else store
    return _cached_folder(files, folder) if isinstance(files, S3Blobs) else None


async def read_segment(store: Blobs, name: str) -> bytes:
    """Reads a segment from any store, packed or not. Raises BlobMissing."""
    try:
        return await store.get(name)
    except BlobMissing:
        folder, _, segment = name.rpartition("/")
        if bucket := bucket_folder(store, folder):
            return await bucket.read_packed(segment)
        raise


def batches(sizes: Mapping[str, int]) -> Iterator[list[str]]:
    """Groups segments' names into packs."""
    batch = []
    total = 0
    for name, size in sizes.items():
        batch.append(name)
        total += size
        if total >= PACK_BYTES or len(batch) == MAX_MEMBERS:
            yield batch
            batch = []
            total = 0
    if batch:
        yield batch
