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
from typing import NamedTuple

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
from signaling.shared.files import exists, is_file

CONCURRENT_UPLOADS = 4
# Seconds of uploading for one recording, and for all finished recordings together. The limit
# prevents them from delaying the recordings that are still running.
TIME_SLICE = 20.0
UPLOAD_TIMEOUT = 120.0  # seconds to upload a file and read it back, per TIMEOUT_UNIT of its size
TIMEOUT_UNIT = 512 * 1024  # bytes
MANIFEST_UPLOAD_INTERVAL = 60.0  # seconds between two uploads of a manifest that grows
log = structlog.get_logger()


class _LocalSegment(NamedTuple):
    path: Path
    record: Record


class SegmentUploader:
    """Uploads segments; its progress is in the database and the folder. One per worker."""

    def __init__(self, services: CoreServices) -> None:
        self.services = services
        self._manifest_uploaded_at: dict[str, float] = {}  # by session
        # By session, the segments whose local copy is no longer needed. A local pack is deleted
        # only when all of its segments are listed here.
        self._moved_names: dict[str, set[str]] = {}

    async def step(self) -> bool:
        """Uploads for one time slice. Returns whether any recording was not yet in the store."""
        database = self.services.database
        deadline = time.monotonic() + TIME_SLICE
        has_backlog = False
        try:
            if store := segments.recording_store(self.services):
                for row in await database.read(retention.unmoved):
                    has_backlog = True
                    if row.finished_at and time.monotonic() > deadline:
                        break
                    await self._upload_recording(store, row)
        except Unavailable as refusal:
            log.warning("upload_waits", reason=refusal.code)
            await database.write(self._note_trouble)
            return True
        if await database.read(key_values.get, "upload_waits"):
            await database.write(key_values.forget, "upload_waits")
        return has_backlog

    def _note_trouble(self, conn: Connection) -> None:
        if key_values.get(conn, "upload_waits") is None:
            key_values.put(conn, "upload_waits", {}, self.services.clock())

    async def _upload_recording(self, store: Blobs, row: UnmovedRecording) -> None:
        """Uploads one recording's files for one time slice."""
        session_id = row.session_id
        folder = recording_directory(self.services, session_id)
        has_ended = row.finished_at is not None
        supplement_before = await segments.read_supplement_list(self.services, session_id)
        moved_names = self._moved_names.setdefault(session_id, set())
        first_line = None if has_ended else row.uploaded or 0
        try:
            backlog = await asyncio.to_thread(_local_segments, folder, first_line, moved_names)
        except NotFound:  # nothing is recorded yet, or the verdict will report on the manifest
            return
        if has_ended or self._is_manifest_due(session_id):
            for name in (session_keys.OWN_KEY_FILE, MANIFEST, supplement.NAME):
                await _upload(store, f"{session_id}/{name}", folder / name)
            self._manifest_uploaded_at[session_id] = time.monotonic()
        deadline = time.monotonic() + TIME_SLICE
        bucket = bucket_packs.bucket_folder(store, f"{session_id}/segments")
        if has_ended and bucket and len(backlog) >= packing.MIN_FILES:
            if not await _upload_packs(bucket, backlog, moved_names, deadline):
                return
            backlog = [segment for segment in backlog if segment.path.name not in moved_names]
        is_in_time = await self._upload_singly(store, row, backlog, deadline)
        if is_in_time and has_ended:
            await self._mark_moved(session_id, folder)
            # If a speaker uploaded late audio meanwhile, the recording needs another pass.
            if supplement_before != await segments.read_supplement_list(self.services, session_id):
                await self.services.database.write(retention.change, session_id, {"moved_at": None})

    def _is_manifest_due(self, session_id: str) -> bool:
        uploaded_at = self._manifest_uploaded_at.get(session_id, -MANIFEST_UPLOAD_INTERVAL)
        return time.monotonic() - uploaded_at >= MANIFEST_UPLOAD_INTERVAL

    async def _upload_singly(
        self, store: Blobs, row: UnmovedRecording, backlog: list[_LocalSegment], deadline: float
    ) -> bool:
        """Uploads segments as separate files, a few at a time. Returns False if time ran out."""
        session_id = row.session_id
        has_ended = row.finished_at is not None
        moved_names = self._moved_names[session_id]
        for start in range(0, len(backlog), CONCURRENT_UPLOADS):
            batch = backlog[start : start + CONCURRENT_UPLOADS]
            uploads = (_upload_segment(store, session_id, segment, has_ended) for segment in batch)
            outcomes = await asyncio.gather(*uploads, return_exceptions=True)
            for segment, outcome in zip(batch, outcomes, strict=True):
                if isinstance(outcome, BaseException):
                    raise outcome
                if outcome:
                    moved_names.add(segment.path.name)
            if not has_ended:
                progress = {"uploaded": batch[-1].record["seq"] + 1}
                await self.services.database.write(retention.change, session_id, progress)
            if time.monotonic() > deadline:
                return False
        return True

    async def _mark_moved(self, session_id: str, folder: Path) -> None:
        """Deletes the local packs, and records that the recording is in the store."""
        self._manifest_uploaded_at.pop(session_id)
        moved_names = self._moved_names.pop(session_id)
        await asyncio.to_thread(_delete_packs, folder / "segments", moved_names)
        change = {"moved_at": self.services.clock()}
        await self.services.database.write(retention.change, session_id, change)


def _local_segments(folder: Path, since: int | None, moved_names: set[str]) -> list[_LocalSegment]:
    """Lists the local segments that are not yet moved, from manifest line `since` on.

    If `since` is None, lists all of them, including late speech.
    """
    records = load_manifest_index(folder).files
    packed_names = packs.members(folder / "segments")
    local_segments = []
    for name, record in records.items():
        if name in moved_names:
            continue
        if since is not None and (record["seq"] < since or supplement.is_late(record)):
            continue
        path = resolve_recording_file(folder, name)
        if path.name in packed_names or is_file(path):
            local_segments.append(_LocalSegment(path, record))
    return local_segments


async def _upload_packs(
    bucket: bucket_packs.BucketFolder,
    backlog: list[_LocalSegment],
    moved_names: set[str],
    deadline: float,
) -> bool:
    """Packs the intact segments and adds them to `moved_names`. Returns False if time ran out."""
    folder = backlog[0].path.parent
    records = {path.name: record for path, record in backlog}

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

    single_names = await bucket.single_names()
    for batch in bucket_packs.batches({name: row["bytes"] for name, row in records.items()}):
        if files := await asyncio.to_thread(read_intact, batch):
            await bucket.pack(files, single_names)
            await asyncio.to_thread(delete, list(files))
            moved_names.update(files)
            if time.monotonic() > deadline:
                return False
    return True


async def _upload_segment(
    store: Blobs, session_id: str, segment: _LocalSegment, has_ended: bool
) -> bool:
    """Uploads a segment. Returns whether the local copy is no longer needed."""
    name = f"{session_id}/segments/{segment.path.name}"
    is_stored = await _upload(store, name, segment.path, segment.record["sha256"])
    if not is_stored or not has_ended:
        return False
    return await asyncio.to_thread(_delete_local, store, name, segment.path)


def _delete_local(store: Blobs, name: str, path: Path) -> bool:
    """Deletes the local file, unless the store is the same folder under another name."""
    if isinstance(store, LocalBlobs):
        store_path = store.folder / name
        for local_file, store_file in (
            (path, store_path),
            (path.with_name(packs.FOLDER), store_path.with_name(packs.FOLDER)),
        ):
            if exists(local_file) and exists(store_file) and local_file.samefile(store_file):
                return False
    path.unlink(missing_ok=True)
    return True


def _delete_packs(folder: Path, moved_names: set[str]) -> None:
    """Deletes the packs whose segments are all in the store."""
    members = packs.members(folder)
    needed_packs = {member.pack for name, member in members.items() if name not in moved_names}
    for pack in {member.pack for member in members.values()} - needed_packs:
        pack.unlink()


async def _upload(store: Blobs, name: str, path: Path, sha256: str | None = None) -> bool:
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
            stored_data = await _read_back(store, name)
            if stored_data is not None and hashlib.sha256(stored_data).hexdigest() == (
                sha256 or digest
            ):
                return True
            if sha256 and digest != sha256:
                log.error("recording_file_altered", file=name)
                return False
            if (
                stored_data
                and path.name in (MANIFEST, supplement.NAME)
                and not data.startswith(stored_data)
            ):
                # After restoring an older backup, the store may have the only full list.
                await store.put(
                    f"{name}.{hashlib.sha256(stored_data).hexdigest()[:16]}", stored_data
                )
            await store.put(name, data)
            if await _read_back(store, name) == data:
                return True
    except TimeoutError:
        raise Unavailable("storage_away") from None
    log.error("upload_lost", file=name)
    raise Unavailable("storage_away")


async def _read_back(store: Blobs, name: str) -> bytes | None:
    try:
        return await store.get(name)
    except BlobMissing:
        return None
