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
        await self._refresh_listing(LISTING_LIFETIME if name in self._members else 0)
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
        await self._refresh_listing(0)
        if unpacked_files := {
            name: data for name, data in files.items() if not await self._is_packed(name, data)
        }:
            name = packs.next_name(Path(pack).name for pack, _ in self._packs)
            name = f"{self.folder}/{packs.FOLDER}/{name}"
            data = await asyncio.to_thread(packs.to_bytes, unpacked_files)
            stored_data = b""
            await self.store.put(name, data)
            with suppress(BlobMissing):
                stored_data = await self.store.get(name)
            if stored_data != data:
                log.error("upload_lost", file=name)
                await self.store.delete(name)
                raise Unavailable("storage_away")
            await self._refresh_listing(0)
        await self.store.delete_many([f"{self.folder}/{name}" for name in files.keys() & singles])

    async def _is_packed(self, name: str, data: bytes) -> bool:
        with suppress(BlobMissing):
            return name in self._members and await self.read_packed(name) == data
        return False

    async def _refresh_listing(self, max_age: float) -> None:
        stale_before = time.monotonic() - max_age
        async with self._listing:
            if self._listed_at > stale_before:
                return
            started_at = time.monotonic()
            objects = await self.store.list_objects(f"{self.folder}/{packs.FOLDER}")
            sizes = {(row["path"], row["e_tag"] or ""): row["size"] for row in objects}
            new_packs = [key for key in sizes if key not in self._packs]
            for start in range(0, len(new_packs), CONCURRENT_READS):
                batch = new_packs[start : start + CONCURRENT_READS]
                directories = await asyncio.gather(
                    *(self._read_directory(key[0], sizes[key]) for key in batch)
                )
                self._packs.update(zip(batch, directories, strict=True))
            self._packs = {key: self._packs[key] for key in sorted(sizes)}
            self._members = {
                name: member for pack in self._packs.values() for name, member in pack.items()
            }
            self._listed_at = started_at

    async def _read_directory(self, name: str, size: int) -> dict[str, Member]:
        """Reads the directory at a pack's end. Scans the whole pack if that is not enough."""
        tail_offset = max(0, size - DIRECTORY_BYTES)
        try:
            tail = io.BytesIO(await self.store.get_range(name, tail_offset, size - tail_offset))
            if members := await asyncio.to_thread(
                packs.read_directory, Path(name), tail, tail_offset
            ):
                return members
            whole_pack = io.BytesIO(await self.store.get(name))
        except BlobMissing:
            return {}
        return await asyncio.to_thread(lambda: dict(packs.scan(Path(name), whole_pack)))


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
