"""Worker job that moves finished recordings' segments into packs, at a cell and a committee.

A session has some 20,000 segments, and every backup has to look at every file.
"""

import asyncio
import os
import shutil
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from pathlib import Path

from recording import packs
from server.base.errors import NotFound, Unavailable
from server.base.threads import in_long_task_pool
from server.recordings.keys.session_keys import is_cell
from server.recordings.queries import received_files
from server.recordings.storage import bucket_packs, committee_copies
from server.recordings.storage.disk import load_manifest_index
from server.store.archive import retention
from server.store.blobs import BlobMissing, local_folder, translate_os_errors
from server.store.core import CoreServices
from server.store.meeting import sessions
from signaling.shared.files import children, is_dir

PACK_BYTES = 256 * 1024**2
MIN_FILES = 50  # fewer are not worth a pack
# A recording is packed after this long without a new file. Late speech arrives for 15 minutes.
QUIET_PERIOD = timedelta(minutes=20)
BACKED_UP_AFTER = timedelta(days=1)  # an older folder is assumed to be in a backup already
# A worker that starts looks this far back for recordings that arrived in a bucket.
LOOK_BACK = timedelta(days=7)


class SegmentPacker:
    """Packs segments. Its progress is the folders themselves. One per worker."""

    def __init__(self, services: CoreServices) -> None:
        self.services = services
        # Each folder's modification time when it was last packed.
        self._packed_mtimes: dict[Path, float] = {}
        self._bucket_packed_until: datetime | None = None  # earlier arrivals are packed

    async def run(self) -> None:
        """Packs what is due. Raises Unavailable if a folder failed, after trying the others."""
        if not is_cell(self.services) and not local_folder(self.services.config.blob_url):
            await self._pack_bucket()
        with translate_os_errors():
            failure = None
            folders = await self._folders()
            for folder, modified_at in await in_long_task_pool(self._due_folders, folders):
                try:
                    with suppress(FileNotFoundError, NotFound):  # destroyed, or no manifest
                        if not await self._pack(folder):
                            return
                    self._packed_mtimes[folder] = modified_at
                except (OSError, Unavailable) as error:
                    failure = error
            if failure:
                raise failure

    async def _pack_bucket(self) -> None:
        """Packs a committee's copies in S3. A cell's uploader packs its own."""
        quiet_since = self.services.clock() - QUIET_PERIOD
        since = self._bucket_packed_until or quiet_since - LOOK_BACK
        arrivals = await self.services.database.read(received_files.last_arrivals, since)
        for session, last_arrival in arrivals.items():
            if last_arrival <= quiet_since:
                await self._pack_copies(*session)
        self._bucket_packed_until = quiet_since

    async def _pack_copies(self, peer_id: str, session_id: str) -> None:
        read = self.services.database.read
        folder = committee_copies.folder(session_id)
        bucket = bucket_packs.bucket_folder(self.services.blobs, folder)
        if bucket is None or len(single_names := await bucket.single_names()) < MIN_FILES:
            return
        rows = await read(received_files.list_files, peer_id, session_id)
        sizes = {row.sha256: row.bytes for row in rows if row.sha256 in single_names}
        for batch in bucket_packs.batches(sizes):
            files = await _read_intact_copies(bucket, folder, batch)
            if await read(retention.destroyed, session_id):
                return
            try:
                await bucket.pack(files, single_names)
            finally:
                # If the recording was destroyed meanwhile, the new pack must be wiped as well.
                if await read(retention.destroyed, session_id):
                    change = {"wiped_at": None}
                    await self.services.database.write(retention.change, session_id, change)

    async def _folders(self) -> list[Path]:
        config = self.services.config
        if not is_cell(self.services):
            root = local_folder(config.blob_url)
            copies = committee_copies.folder("")
            return await asyncio.to_thread(children, root / copies) if root else []
        if config.recording_url:
            return []
        finished_sessions = await self.services.database.read(retention.finished)
        return [config.recording_dir / session_id / "segments" for session_id in finished_sessions]

    def _due_folders(self, folders: list[Path]) -> list[tuple[Path, float]]:
        """Returns each folder that is ready to be packed, with its modification time."""
        now = self.services.clock().timestamp()
        due_folders = []
        for folder in filter(is_dir, folders):
            with suppress(FileNotFoundError):
                modified_at = folder.stat().st_mtime
                age = timedelta(seconds=now - modified_at)
                if modified_at == self._packed_mtimes.get(folder) or age < QUIET_PERIOD:
                    continue
                if age < BACKED_UP_AFTER or self._backups_can_double():
                    due_folders.append((folder, modified_at))
        return due_folders

    def _backups_can_double(self) -> bool:
        """Whether the backup disk has room for twice its current content.

        Packing an old recording doubles its size there: the earlier backups keep its single
        files, and the next backup adds its packs.
        """
        folder = self.services.config.upkeep.backup_dir
        if folder is None:
            return True
        usage = shutil.disk_usage(folder)
        return usage.free > usage.used

    async def _pack(self, folder: Path) -> bool:
        """Packs one recording. Returns False if a session or a full disk makes it wait."""
        batches = await in_long_task_pool(
            lambda: [*_batches(folder, self._unpacked_digests(folder))]
        )
        for batch in batches:
            free_bytes = (await asyncio.to_thread(shutil.disk_usage, folder)).free
            running_sessions = await self.services.database.read(sessions.running)
            if running_sessions or free_bytes < committee_copies.DISK_RESERVE + PACK_BYTES:
                return False
            await in_long_task_pool(packs.pack, folder, batch)
        return True

    def _unpacked_digests(self, folder: Path) -> dict[str, str]:
        """Returns the SHA-256 that each single segment should have, by its name."""
        with os.scandir(folder) as entries:
            names = {entry.name for entry in entries if entry.is_file(follow_symlinks=False)}
        if len(names) < MIN_FILES:
            return {}
        if not is_cell(self.services):
            return {name: name for name in names if not name.startswith(".")}
        records = load_manifest_index(folder.parent).files
        return {name: record["sha256"] for name, record in records.items() if name in names}


async def _read_intact_copies(
    bucket: bucket_packs.BucketFolder, folder: str, names: list[str]
) -> dict[str, bytes]:
    """Reads a committee's copies, which are named by their hash. Skips missing or damaged ones."""
    files = {}
    for name in names:
        with suppress(BlobMissing):
            data = await bucket.store.get(f"{folder}/{name}")
            if await asyncio.to_thread(committee_copies.digest_of, data) == name:
                files[name] = data
    return files


def _batches(folder: Path, digests: Mapping[str, str]) -> Iterator[dict[str, str]]:
    batch = {}
    size = 0
    for name, digest in digests.items():
        batch[name] = digest
        size += (folder / name).stat().st_size
        if size >= PACK_BYTES:
            yield batch
            batch = {}
            size = 0
    if batch:
        yield batch
