"""Resumable job that renders a session's recording as one MP4 file, a film.

Each part is stored before the next begins. The parts are then joined, and the film is
encrypted and its provenance signed.
"""

import hashlib
import shutil
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import structlog

from server.base.errors import Conflict, Refused, Unavailable
from server.base.scratch import scratch_folder
from server.base.threads import in_long_task_pool, in_thread_pool, to_thread_uninterrupted
from server.base.times import to_text
from server.recordings.films import render
from server.recordings.films.sources import Footage, film_file_name, load_footage
from server.recordings.queries import films
from server.recordings.storage import derived
from server.recordings.storage.committee_copies import DISK_RESERVE
from server.recordings.tables import FilmRow
from server.store.blobs import BlobMissing, translate_os_errors
from server.store.core import CoreServices
from voting.signing import canonical_bytes, to_base64url

log = structlog.get_logger()


class FilmRenderJob:
    folder: Path  # holds the only plaintext copy of an encrypted recording, during `run`

    def __init__(self, services: CoreServices, row: FilmRow) -> None:
        self.services = services
        self.row = row
        self.session = row.session_id
        self.kind = row.kind
        self.left_out = set[str]()

    async def run(self) -> None:
        """Renders a recording as MP4. A failure is stored as a message and blocks no other job."""
        failure_values = {"state": "stopped", "why": Conflict("film_failed").message}
        try:
            with translate_os_errors(), scratch_folder(self.services.config.data_dir) as folder:
                self.folder = folder
                await self._render_film()
        except Refused as refusal:
            await self._update_row(failure_values | {"why": refusal.message})
        except BlobMissing:  # a stored part has gone, so the film must start again
            await self._update_row({**failure_values, **films.ANEW})
        except Exception:
            log.exception("film_failed", session=self.session)
            await self._update_row(failure_values)

    async def _render_film(self) -> None:
        footage = await load_footage(self.services, self.session)
        finished_count = 0
        parts = footage.script.parts
        # Parts that were stored from another manifest, or by another decoder, are made again.
        source = f"{footage.manifest_line['hash']} {films.AUDIO_DECODER}"
        if source == self.row.source:
            finished_count = self.row.parts_done
            self.left_out = set(self.row.left_out)
        for number in range(finished_count, parts):
            await self._render_part(footage, number)
            state = {"parts": parts, "parts_done": number + 1, "left_out": sorted(self.left_out)}
            if not await self._update_row({"source": source, **state}):
                return
        film = await self._join_parts(footage)
        await derived.put_file(self.services, self.session, film_file_name(self.kind), film)
        parentage = await in_long_task_pool(self._provenance, footage, film)
        if await self._update_row({"state": "done", "parentage": parentage}):
            for number in range(parts):
                await derived.delete(self.services, self.session, film_file_name(self.kind, number))

    async def _render_part(self, footage: Footage, number: int) -> None:
        self._require_disk_space(0)
        part = await in_thread_pool(footage.script.part, number)
        if self.kind == "audio":
            part = replace(part, shots=())
        pictures = (clip for shot in part.shots for clip in shot.clips)
        needed_files = {clip.file for clip in (*part.voices, *pictures)}
        scale = 2 if footage.script.screens else 1  # so that a shared page can be read
        data, used_files = await render.render_part(
            part, await footage.files(needed_files), scale, self.folder
        )
        self.left_out |= needed_files - used_files
        await derived.put(self.services, self.session, film_file_name(self.kind, number), data)

    async def _join_parts(self, footage: Footage) -> Path:
        size = 0
        for number in range(footage.script.parts):
            data = await derived.get(self.services, self.session, film_file_name(self.kind, number))
            size += await to_thread_uninterrupted((self.folder / f"{number}.mkv").write_bytes, data)
            self._require_disk_space(2 * size)  # for the film, and its encrypted copy
        return await render.join_parts(footage.script, self.kind == "video", self.folder)

    def _provenance(self, footage: Footage, film: Path) -> str:
        with film.open("rb") as file:
            digest = hashlib.file_digest(file, "sha256").hexdigest()
        record = {
            "purpose": "film",
            "session": self.session,
            "kind": self.kind,
            "sha256": digest,
            "bytes": film.stat().st_size,
            "log": {"seq": footage.state.seq, "hash": footage.state.head},
            "manifest": footage.manifest_line,
            "left_out": sorted(self.left_out),
            "audio_decoder": films.AUDIO_DECODER,
            "asked_by": self.row.asked_by,
            "made_at": to_text(self.services.clock()),
        }
        signing_key = self.services.keys.seal
        signature_fields = {
            "spki": to_base64url(signing_key.public.spki),
            "signature": signing_key.sign(record),
        }
        return canonical_bytes({"record": record, **signature_fields}).decode()

    def _require_disk_space(self, extra_bytes: int) -> None:
        """Stops if disk space is short: sessions' recordings and reports need it more."""
        free_sizes = shutil.disk_usage(self.folder).free, self.services.blobs.free_bytes()
        if any(
            free_size is not None and free_size < DISK_RESERVE + extra_bytes
            for free_size in free_sizes
        ):
            raise Unavailable("film_no_room")

    async def _update_row(self, values: Mapping[str, object]) -> bool:
        return await self.services.database.write(films.change, self.row, values)
