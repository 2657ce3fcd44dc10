"""Resumable job that renders one film.

Each part is stored before the next begins. The parts are then joined, and the film is
encrypted and its provenance signed.
"""

import asyncio
import hashlib
import shutil
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import structlog

from server.aside import aside, at_leisure
from server.blobs import BlobMissing, local_faults
from server.core import CoreServices
from server.films import render
from server.films.footage import Footage, file_of, footage_of
from server.http.errors import Conflict, Refused, Unavailable
from server.portal.copies import RESERVE
from server.session.log.times import to_text
from server.store import films as store
from server.store.database import RowMapping
from server.vault import derived
from voting.signing import canonical_bytes, to_base64url

log = structlog.get_logger()


class Making:
    def __init__(self, services: CoreServices, row: RowMapping, folder: Path) -> None:
        self.services, self.row, self.folder = services, row, folder
        self.session, self.kind = row["session_id"], row["kind"]
        self.left_out = set[str]()

    async def run(self) -> None:
        """Render the film. A failure stops it with a message and blocks no other film."""
        failed = {"state": "stopped", "why": Conflict("film_failed").message}
        try:
            with local_faults():
                await self._make()
        except Refused as refusal:
            await self._note(failed | {"why": refusal.message})
        except BlobMissing:  # a part that was kept
            await self._note({**failed, **store.ANEW})
        except Exception:
            log.exception("film_failed", session=self.session)
            await self._note(failed)

    async def _make(self) -> None:
        await asyncio.to_thread(self.folder.mkdir, 0o700, parents=True)
        footage, done = await footage_of(self.services, self.session), 0
        source, parts = footage.manifest_line["hash"], footage.script.parts
        if source == self.row["source"]:
            done, self.left_out = self.row["parts_done"], set(self.row["left_out"])
        for number in range(done, parts):
            await self._part(footage, number)
            far = {"parts": parts, "parts_done": number + 1, "left_out": sorted(self.left_out)}
            if not await self._note({"source": source, **far}):
                return
        film = await self._joined(footage)
        await derived.put_file(self.services, self.session, file_of(self.kind), film)
        parentage = await at_leisure(self._parentage, footage, film)
        if await self._note({"state": "done", "parentage": parentage}):
            for number in range(parts):
                await derived.delete(self.services, self.session, file_of(self.kind, number))

    async def _part(self, footage: Footage, number: int) -> None:
        self._require_room(0)
        part = await aside(footage.script.part, number)
        if self.kind == "audio":
            part = replace(part, shots=())
        wanted = {one.file for one in (*part.voices, *(s.picture for s in part.shots)) if one}
        scale = 2 if footage.script.screens else 1  # so that a shared page can be read
        data, used = await render.part(part, await footage.files(wanted), scale, self.folder)
        self.left_out |= wanted - used
        await derived.put(self.services, self.session, file_of(self.kind, number), data)

    async def _joined(self, footage: Footage) -> Path:
        size = 0
        for number in range(footage.script.parts):
            data = await derived.get(self.services, self.session, file_of(self.kind, number))
            size += await asyncio.to_thread((self.folder / f"{number}.mkv").write_bytes, data)
            self._require_room(2 * size)  # for the film, and the same sealed
        return await render.join(footage.script, self.kind == "video", self.folder)

    def _parentage(self, footage: Footage, film: Path) -> str:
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
            "asked_by": self.row["asked_by"],
            "made_at": to_text(self.services.clock()),
        }
        seal = self.services.keys.seal
        signed = {"spki": to_base64url(seal.public.spki), "signature": seal.sign(record)}
        return canonical_bytes({"record": record, **signed}).decode()

    def _require_room(self, more: int) -> None:
        """Stop if disk space is short: sessions' recordings and reports need it more."""
        rooms = shutil.disk_usage(self.folder).free, self.services.blobs.room()
        if any(room is not None and room < RESERVE + more for room in rooms):
            raise Unavailable("film_no_room")

    async def _note(self, values: Mapping[str, object]) -> bool:
        return await self.services.database.write(store.change, self.row, values)
