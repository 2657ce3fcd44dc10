"""Uploads segments to the `CHIBO_RECORDING_URL` store while recording goes on.

The recorder still writes to its local folder, so no session waits for the store. Each
upload is read back. After the recording ends it is read back again, and only then is
the local file deleted. In a bucket, packs then replace the single segments.
"""

import asyncio
import hashlib
import time
from contextlib import suppress
from pathlib import Path

import structlog

from recording import packs
from recording.manifest import NAME as MANIFEST
from recording.manifest import Record
from server.base.errors import NotFound, Unavailable
from server.recordings.keys import session_keys
from server.recordings.storage import bucket_packs, packing, segments
from server.recordings.storage.disk import (
    load_manifest_index,
    recording_directory,
    resolve_recording_file,
)
from server.store import key_values
from server.store.archive import retention
from server.store.archive.retention import UnmovedRecording
from server.store.blobs import BlobMissing, LocalBlobs
from server.store.core import Blobs, CoreServices
from server.store.database import Connection
from server.verify.recording import supplement

CONCURRENT_UPLOADS = 4
TIME_SLICE = (
    20.0  # seconds for one recording, and for all that have ended: running ones must not wait
)
UPLOAD_TIMEOUT = 120.0  # seconds for one file, there and back, for each TIMEOUT_UNIT of its size
TIMEOUT_UNIT = 512 * 1024  # bytes
MANIFEST_UPLOAD_INTERVAL = 60.0  # seconds between two uploads of a manifest that grows
log = structlog.get_logger()


class SegmentUploader:
    """Uploads segments; its progress is in the database and the folder. One per worker."""

    def __init__(self, services: CoreServices) -> None:
        self.services = services
        self._listed_at: dict[str, float] = {}
        self._moved: dict[str, set[str]] = {}  # by session; a pack stays until all of it is moved

    async def step(self) -> bool:
        """Uploads for one time slice. Returns whether any recording was not yet in the store."""
        database = self.services.database
        until = time.monotonic() + TIME_SLICE
        pending = False
        try:
            if store := segments.recording_store(self.services):
                for row in await database.read(retention.unmoved):
                    pending = True
                    if row.finished_at and time.monotonic() > until:
                        break
                    await self._turn(store, row)
        except Unavailable as refusal:
            log.warning("upload_waits", reason=refusal.code)
            await database.write(self._note_trouble)
            return True
        if await database.read(key_values.get, "upload_waits"):
            await database.write(key_values.forget, "upload_waits")
        return pending

    def _note_trouble(self, conn: Connection) -> None:
        if key_values.get(conn, "upload_waits") is None:
            key_values.put(conn, "upload_waits", {}, self.services.clock())

    async def _turn(self, store: Blobs, row: UnmovedRecording) -> None:
        session_id = row.session_id
        write = self.services.database.write
        folder = recording_directory(self.services, session_id)
        ended = row.finished_at is not None
        late = await segments.read_supplement_list(self.services, session_id)
        moved = self._moved.setdefault(session_id, set())
        try:
            left = await asyncio.to_thread(
                _local_segments, folder, None if ended else row.uploaded or 0, moved
            )
        except NotFound:  # nothing yet, or a manifest that the verdict will report on
            return
        if (
            ended
            or time.monotonic() - self._listed_at.get(session_id, -MANIFEST_UPLOAD_INTERVAL)
            >= MANIFEST_UPLOAD_INTERVAL
        ):
            for name in (session_keys.OWN_KEY_FILE, MANIFEST, supplement.NAME):
                await _upload(store, f"{session_id}/{name}", folder / name)
            self._listed_at[session_id] = time.monotonic()
        until = time.monotonic() + TIME_SLICE
        bucket = bucket_packs.bucket_folder(store, f"{session_id}/segments")
        if ended and bucket and len(left) >= packing.MIN_FILES:
            if not await _upload_packs(bucket, left, moved, until):
                return
            left = [(path, record) for path, record in left if path.name not in moved]
        for at in range(0, len(left), CONCURRENT_UPLOADS):
            batch = left[at : at + CONCURRENT_UPLOADS]
            uploads = (_segment(store, session_id, *pair, ended) for pair in batch)
            outcomes = await asyncio.gather(*uploads, return_exceptions=True)
            for (path, _), outcome in zip(batch, outcomes, strict=True):
                if isinstance(outcome, BaseException):
                    raise outcome
                if outcome:
                    moved.add(path.name)
            if not ended:
                await write(retention.change, session_id, {"uploaded": batch[-1][1]["seq"] + 1})
            if time.monotonic() > until:
                return
        if ended:
            self._listed_at.pop(session_id)
            await asyncio.to_thread(_delete_packs, folder / "segments", self._moved.pop(session_id))
            await write(retention.change, session_id, {"moved_at": self.services.clock()})
            if late != await segments.read_supplement_list(self.services, session_id):
                await write(retention.change, session_id, {"moved_at": None})


def _local_segments(folder: Path, since: int | None, moved: set[str]) -> list[tuple[Path, Record]]:
    """Lists the segments still on local disk and not `moved`, from manifest line `since` on.

    If `since` is None, lists all of them, including late speech.
    """
    listed = load_manifest_index(folder).files
    paths = (
        (resolve_recording_file(folder, name), entry)
        for name, entry in listed.items()
        if name not in moved
        if since is None or (entry["seq"] >= since and not supplement.is_late(entry))
    )
    packed = packs.members(folder / "segments")
    return [(path, record) for path, record in paths if path.name in packed or path.is_file()]


async def _upload_packs(
    bucket: bucket_packs.BucketFolder,
    left: list[tuple[Path, Record]],
    moved: set[str],
    until: float,
) -> bool:
    """Moves the intact segments into packs and adds them to `moved`. False if time ran out."""
    folder = left[0][0].parent
    records = {path.name: record for path, record in left}

    def read_intact(names: list[str]) -> dict[str, bytes]:
        files = {}
        for name in names:
            with suppress(FileNotFoundError):
                data = packs.read_file(folder / name)
                if hashlib.sha256(data).hexdigest() == records[name]["sha256"]:
                    files[name] = data
        return files

    def delete(names: list[str]) -> None:
        for name in names:
            (folder / name).unlink(missing_ok=True)

    singles = await bucket.single_names()
    for batch in bucket_packs.batches({name: row["bytes"] for name, row in records.items()}):
        if files := await asyncio.to_thread(read_intact, batch):
            await bucket.pack(files, singles)
            await asyncio.to_thread(delete, list(files))
            moved.update(files)
            if time.monotonic() > until:
                return False
    return True


async def _segment(store: Blobs, session_id: str, path: Path, record: Record, ended: bool) -> bool:
    """Uploads a segment. Returns whether the local copy is no longer needed."""
    name = f"{session_id}/segments/{path.name}"
    stored = await _upload(store, name, path, record["sha256"])
    return stored and ended and await asyncio.to_thread(_delete_local, store, name, path)


def _delete_local(store: Blobs, name: str, path: Path) -> bool:
    """Deletes the local file, unless the store is the same folder under another name."""
    if isinstance(store, LocalBlobs):
        there = store.folder / name
        for ours, theirs in (
            (path, there),
            (path.with_name(packs.FOLDER), there.with_name(packs.FOLDER)),
        ):
            if ours.exists() and theirs.exists() and ours.samefile(theirs):
                return False
    path.unlink(missing_ok=True)
    return True


def _delete_packs(folder: Path, moved: set[str]) -> None:
    """Deletes the packs whose segments are all in the store."""
    members = packs.members(folder)
    needed = {member.pack for name, member in members.items() if name not in moved}
    for pack in {member.pack for member in members.values()} - needed:
        pack.unlink()


async def _upload(store: Blobs, name: str, path: Path, sha256: str = "") -> bool:
    """Uploads a file, reads it back and returns whether the store has it. Raises Unavailable.

    A file whose hash is wrong is not uploaded, so it cannot replace a good copy.
    """
    try:
        data = await asyncio.to_thread(packs.read_file, path)
    except FileNotFoundError:
        return False
    digest = hashlib.sha256(data).hexdigest()
    try:
        async with asyncio.timeout(UPLOAD_TIMEOUT * max(1, len(data) / TIMEOUT_UNIT)):
            stored = await _stored(store, name)
            if stored is not None and hashlib.sha256(stored).hexdigest() == (sha256 or digest):
                return True
            if sha256 and digest != sha256:
                log.error("recording_file_altered", file=name)
                return False
            if stored and path.name in (MANIFEST, supplement.NAME) and not data.startswith(stored):
                # After restoring an older backup, the store may have the only full list.
                await store.put(f"{name}.{hashlib.sha256(stored).hexdigest()[:16]}", stored)
            await store.put(name, data)
            if await _stored(store, name) == data:
                return True
    except TimeoutError:
        raise Unavailable("storage_away") from None
    log.error("upload_lost", file=name)
    raise Unavailable("storage_away")


async def _stored(store: Blobs, name: str) -> bytes | None:
    try:
        return await store.get(name)
    except BlobMissing:
        return None
