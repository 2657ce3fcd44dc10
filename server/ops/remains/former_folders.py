"""Lets destruction reach `blobs` and `recordings` in the data folder after the files have moved.

Only what the database records as destroyed or withdrawn goes. Any other file may be the only copy,
for example if the new store's setting is mistyped.
"""

import asyncio
from dataclasses import replace
from pathlib import Path

from server.archive.jobs import delete_disposed_files
from server.documents.papers.queries import pages_and_hash
from server.recordings.retention.destruction import delete_files
from server.store import revocations
from server.store.archive import disposals, retention, stored_files
from server.store.attachment_blobs import attachment_folder
from server.store.blobs import LocalBlobs, local_folder
from server.store.core import CoreServices
from signaling.shared.files import is_dir


class FormerFolders:
    """This host's folders. Nothing is added to them, so a process repeats each destruction once."""

    def __init__(self, services: CoreServices) -> None:
        self.services = services
        self._repeated: set[tuple[str, str]] = set()  # by kind and id

    async def delete_destroyed(self) -> None:
        config = self.services.config
        blobs = config.data_dir / "blobs"
        recordings = config.data_dir / "recordings"
        former = self.services
        if await _is_former(blobs, local_folder(config.blob_url)):
            former = replace(former, blobs=LocalBlobs(blobs))
            await self._delete_disposed(former)
            await self._delete_withdrawn(former)
        if await _is_former(recordings, config.recording_dir):
            former_config = replace(config, recording_dir=recordings, recording_url="")
            former = replace(former, config=former_config)
        if former is not self.services:
            await self._delete_recordings(former)

    async def _delete_disposed(self, former: CoreServices) -> None:
        read = former.database.read
        for row in await read(disposals.wiped):
            if row.destroyed and (row.kind, row.session_id) not in self._repeated:
                names = set(row.destroyed["blobs"])
                stored_again = await read(stored_files.known, names)
                decision = row.destroyed | {"blobs": names - stored_again}
                await delete_disposed_files(former, row.session_id, decision)
                self._repeated.add((row.kind, row.session_id))

    async def _delete_withdrawn(self, former: CoreServices) -> None:
        read = former.database.read
        for document_id in await read(revocations.subjects, "paper"):
            key = ("withdrawn", document_id)
            if key not in self._repeated and await read(pages_and_hash, document_id) is None:
                await former.blobs.clear(attachment_folder(document_id))
                self._repeated.add(key)

    async def _delete_recordings(self, former: CoreServices) -> None:
        for session_id in await former.database.read(retention.wiped):
            if ("recording", session_id) not in self._repeated:
                await delete_files(former, session_id)
                self._repeated.add(("recording", session_id))


async def _is_former(folder: Path, current: Path | None) -> bool:
    return folder != current and await asyncio.to_thread(is_dir, folder)
