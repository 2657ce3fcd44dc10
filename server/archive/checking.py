"""Fixity check of one session: compares everything stored with its hashes."""

import json
from collections.abc import Awaitable, Callable
from functools import partial

import structlog

from server.aside import at_leisure
from server.blobs import BlobMissing
from server.convening.files import file_blob
from server.core import CoreServices, Piece
from server.films.footage import file_of
from server.http.errors import Conflict, NotFound, Unavailable
from server.issuing.record import Record, Sealed, sha256_of
from server.ledger import digest_of
from server.portal import copies
from server.portal.recorded import Record as Segment
from server.portal.recorded import short_name
from server.recordings.accesses import shown
from server.reports.bundle import PackageUnusable, log_lines, unpacked
from server.session.log import events as e
from server.store import (
    accesses,
    disposals,
    events,
    films,
    handed_files,
    issuing,
    papers,
    peer_keys,
    sessions,
    submission,
    transcripts,
    vault,
)
from server.store import archive as store
from server.store.database import RowMapping
from server.submission.delivery import package_blob
from server.submission.links import check_links
from server.texts import say
from server.vault import derived
from server.vault.reading import Reader, in_the_clear, open_recording
from server.verify.chain import Line, read_log
from server.verify.destruction import fault_of
from server.verify.enclosed import papers_of, said, sealed_reports
from server.verify.findings import Findings
from server.words import keeping as words
from voting.signing import PublicKey

log = structlog.get_logger()


class Check:
    def __init__(self, services: CoreServices, session_id: str) -> None:
        self.services, self.session, self.read = services, session_id, services.database.read
        self.files, self.faults = 0, list[str]()
        self._received: RowMapping | None = None  # at a committee
        self._log: list[Line] = []  # at a cell

    async def run(self) -> None:
        """Raises Unavailable while a store does not answer."""
        self._received = await self.read(submission.received, self.session)
        await self._step("log", self._chain)
        await self._step("report", self._reports)
        await self._step("documents", self._documents)
        for table, step in ROWS.items():
            await self._step(table, partial(step, self))
        if not await self.read(vault.destroyed, self.session):
            await self._step("recording", self._recording)
            await self._step("film", self._films)

    @property
    def _sender(self) -> str:
        return self._received["peer_id"] if self._received else issuing.OURS

    async def _step(self, what: str, step: Callable[[], Awaitable[None]]) -> None:
        """Run one part of the check. An error counts as damage and does not stop the rest."""
        try:
            await step()
        except Exception as error:
            if isinstance(error, Unavailable) and error.code != "report_damaged":
                raise
            log.warning("unreadable", session=self.session, reason=type(error).__name__)
            self._found(False, say(f"archive.part.{what}"))

    def _found(self, sound: bool, name: str) -> None:
        self.files += 1
        if not sound:
            self.faults.append(say("archive.fault.damaged", name=name))

    async def _hashed(self, reading: Awaitable[Piece], sha256: str, name: str) -> None:
        try:
            digest = await digest_of(await reading)
        except BlobMissing:
            self.faults.append(say("archive.fault.lost", name=name))
        else:
            self._found(digest == sha256, name)

    async def _chain(self) -> None:
        """A committee's copy of the log is in the report."""
        if self._received:
            return
        head = await self.read(events.head, self.session)
        entries = await self.read(events.entries_after, self.session, 0)
        lines = (await at_leisure(log_lines, entries)).split(b"\n")[:-1]
        self._log = await at_leisure(read_log, lines, Findings())
        whole = head in {(line.seq, line.hash) for line in self._log}
        self._found(whole and all(one.body for one in entries), say("archive.part.log"))

    async def _reports(self) -> None:
        sealed = sealed_reports(self._log).items()
        wanted = {package_blob(self.session, version): sha256 for version, sha256 in sealed}
        if row := self._received:
            former = await self.read(submission.former, row["peer_id"], self.session)
            wanted = {one["blob"]: one["sha256"] for one in (row, *former)}
        for blob, sha256 in wanted.items():
            try:
                package = await at_leisure(unpacked, await self.services.blobs.get(blob))
                self._found(package.sha256 == sha256, blob)
            except (BlobMissing, PackageUnusable):
                self._found(False, blob)

    async def _documents(self) -> None:
        wanted = await self.read(store.report_files, self.session)
        if not await self.read(disposals.destroyed, self.session, "papers"):
            here = await self.read(papers.received, self._sender, self.session)
            wanted |= {blob: sha256 for sha256, blob in here.items()}
            wanted |= {file_blob(one["id"]): one["sha256"] for one in papers_of(self._log).values()}
        for record in map(Record.of, await self.read(issuing.versions, self._sender, self.session)):
            wanted[record.blob()] = record.sha256
        for blob, sha256 in wanted.items():
            await self._hashed(self.services.blobs.read(blob), sha256, blob)

    async def accesses(self) -> None:
        lines = await self.read(accesses.lines, self.session)
        self._found(shown(lines).intact, say("archive.part.access_line"))

    async def statements(self) -> None:
        """Those of the recorder that the log names."""
        if named := {one["hash"] for one in said(self._log, e.Checkpointed.TYPE)}:
            rows = await self.read(sessions.checkpoints, self.session)
            there = {sha256_of(row["body"].encode()) for row in rows}
            self._found(named <= there, say("archive.part.checkpoint"))

    async def headers(self) -> None:
        if rows := await self.read(store.witnessed, self._sender, self.session):
            headers = [json.loads(row["header"]) for row in rows]
            await at_leisure(check_links, self.session, headers)
            same = [one["hash"] for one in headers] == [row["hash"] for row in rows]
            self._found(same, say("archive.part.followed_header"))

    async def records(self) -> None:
        """Verify issued documents' signatures, skipping those whose key is no longer known."""
        theirs = map(PublicKey.from_text, await self.read(peer_keys.keys_of, self._sender))
        keys = {key.key_id: key for key in (*theirs, *self.services.keys.seals)}
        for row in await self.read(issuing.versions, self._sender, self.session):
            told = Sealed.model_validate_json(row["sealed"])
            if key := keys.get(told.key_id):
                self._found(
                    key.verify(told.record, told.signature), say("archive.part.issued_document")
                )

    async def certificates(self) -> None:
        for certificate in await self.read(vault.certificates, self.session):
            self._found(not fault_of(certificate), say("archive.part.kept_recording"))

    async def transcript(self) -> None:
        """Decrypt the transcript, which fails if it was altered."""
        if row := await self.read(transcripts.of_session, self.session):
            await words.opened(self.services, row)
            self.files += 1

    async def _recording(self) -> None:
        """Each file is opened too: a sealed recording whose key is damaged is lost."""
        if self._received:
            return await self._copies(self._received)
        if not (ends := [one for one in said(self._log, "recording-finished") if one["segments"]]):
            return None
        reader = await open_recording(self.services, self.session)
        self._found(len(reader.records) == ends[-1]["segments"], f"{self.session}/manifest.jsonl")
        for record in reader.records.values():
            try:
                sound = await _opens(record, await reader.as_recorded(record), reader)
            except NotFound:
                sound = False
            self._found(sound, f"{self.session}/{record['file']}")
        return None

    async def _copies(self, row: RowMapping) -> None:
        """One that is damaged is forgotten, and so asked of the cell again."""
        handed = await self.read(handed_files.rows, row["peer_id"], self.session)
        if not (kept := {one["name"] for one in handed if one["kept_at"]} - {"manifest.jsonl"}):
            return
        reader = await open_recording(self.services, self.session)
        for record in reader.records.values():
            if short_name(record) in kept:
                data = await copies.kept(self.services, row, short_name(record), record["sha256"])
                sound = data is not None and await _opens(record, data, reader)
                self._found(sound, f"recording/{self.session}/{record['sha256']}")

    async def _films(self) -> None:
        for kind, row in (await self.read(films.of_session, self.session)).items():
            if row["state"] == "done":
                reading = derived.read(self.services, self.session, file_of(kind))
                name = f"{derived.folder(self.session)}/{file_of(kind)}"
                await self._hashed(reading, json.loads(row["parentage"])["record"]["sha256"], name)


# Tables beside the log whose rows are sealed, signed or chained, each with its check. A test holds
# this against the schema.
ROWS: dict[str, Callable[[Check], Awaitable[None]]] = {
    "access_line": Check.accesses,
    "checkpoint": Check.statements,
    "followed_header": Check.headers,
    "issued_document": Check.records,
    "kept_recording": Check.certificates,
    "transcript": Check.transcript,
}


async def _opens(record: Segment, data: bytes, reader: Reader) -> bool:
    """Return whether a segment matches its hashes and decrypts.

    Segments from before per-session keys are only hashed, as their key may legitimately be
    kept elsewhere.
    """
    if "clear_sha256" not in record:
        return bool(copies.digest_of(data) == record["sha256"])
    try:
        await at_leisure(in_the_clear, record, data, reader.identities)
    except (Conflict, NotFound):
        return False
    return True
