"""Fixity check of one session: compares everything stored with its hashes."""

import json
from collections.abc import Awaitable, Callable
from functools import partial

import structlog

from server.archive import queries
from server.base.errors import Conflict, NotFound, Unavailable
from server.base.texts import say
from server.base.threads import in_long_task_pool
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record, Sealed, sha256_of
from server.documents.reports.bundle import PackageUnusable, log_as_jsonl, unpack_report
from server.federation.cell.reports import package_blob
from server.federation.committee.access_heads import load_access_log
from server.federation.committee.chain_check import check_hash_chain
from server.federation.queries import attachments
from server.oversight.verdict.own_records import check_own_records
from server.recordings.committee.evidence_types import Record as Segment
from server.recordings.committee.evidence_types import segment_basename
from server.recordings.films.sources import film_file_name
from server.recordings.playback.reader import RecordingReader, open_recording, verify_and_decrypt
from server.recordings.queries import films, received_files, transcripts
from server.recordings.storage import committee_copies, derived
from server.recordings.storage.disk import load_manifest_index, recording_directory
from server.recordings.storage.segments import read_batches, read_supplement_list
from server.recordings.transcription import storage
from server.session.log.events import Checkpointed
from server.store.archive import disposals, retention
from server.store.attachment_blobs import file_blob
from server.store.blob_inventory import stream_sha256
from server.store.blobs import BlobMissing
from server.store.core import BlobStream, CoreServices
from server.store.federation import peer_keys, peers, restores
from server.store.federation.peers import ReceivedReport
from server.store.meeting import convening, events, sessions
from server.verify.chain import VerifiedEntry, valid_entries
from server.verify.files.enclosed import attachments_of, payloads_of, sealed_reports
from server.verify.recording import supplement
from server.verify.recording.destruction import certificate_fault
from server.verify.recording.manifest import read_supplement
from voting.signing import PublicKey

log = structlog.get_logger()


class SessionFixityCheck:
    """Checks one session, at its cell or at a committee that received its report.

    After `run`, `files` counts the items that were read and `faults` has a message for each
    damaged or missing one.
    """

    def __init__(self, services: CoreServices, session_id: str) -> None:
        self.services = services
        self.session = session_id
        self.read = services.database.read
        self.files = 0
        self.faults = list[str]()
        self._received_report: ReceivedReport | None = None  # set only at a committee
        self._log: list[VerifiedEntry] = []  # filled only at a cell

    async def run(self) -> None:
        """Checks all of the session's stored data. Raises Unavailable if a store is down."""
        self._received_report = await self.read(peers.received, self.session)
        await self._run_step("log", self._check_log)
        await self._run_step("report", self._check_reports)
        await self._run_step("documents", self._check_documents)
        for table, step in TABLE_CHECKS.items():
            await self._run_step(table, partial(step, self))
        is_recording_lost = await self.read(restores.is_recording_lost, self.session)
        if not is_recording_lost and not await self.read(retention.destroyed, self.session):
            await self._run_step("recording", self._check_recording)
            await self._run_step("film", self._check_films)

    @property
    def _sender(self) -> str:
        return self._received_report.peer_id if self._received_report else issuing.OURS

    async def _run_step(self, part: str, step: Callable[[], Awaitable[None]]) -> None:
        """Runs one part of the check. An error counts as damage and does not stop the rest."""
        try:
            await step()
        except Exception as error:
            if isinstance(error, Unavailable) and error.code != "report_damaged":
                raise
            log.warning("unreadable", session=self.session, reason=type(error).__name__)
            self._tally(False, say(f"archive.part.{part}"))

    def _tally(self, intact: bool, name: str) -> None:
        self.files += 1
        if not intact:
            self.faults.append(say("archive.fault.damaged", name=name))

    async def _check_hash(self, reading: Awaitable[BlobStream], sha256: str, name: str) -> None:
        try:
            digest = await stream_sha256(await reading)
        except BlobMissing:
            self.faults.append(say("archive.fault.lost", name=name))
        else:
            self._tally(digest == sha256, name)

    async def _check_log(self) -> None:
        """Checks the session log's hash chain; skipped for a report received from a cell."""
        if self._received_report:
            return
        head = await self.read(events.head, self.session)
        entries = await self.read(events.entries_after, self.session, 0)
        lines = (await in_long_task_pool(log_as_jsonl, entries)).split(b"\n")[:-1]
        self._log = await in_long_task_pool(valid_entries, lines)
        has_head = head in {(entry.seq, entry.hash) for entry in self._log}
        self._tally(has_head and all(entry.body for entry in entries), say("archive.part.log"))

    async def _check_reports(self) -> None:
        report_hashes = sealed_reports(self._log).items()
        hashes_by_blob = {
            package_blob(self.session, version): sha256 for version, sha256 in report_hashes
        }
        if row := self._received_report:
            returned_reports = await self.read(peers.returned_reports, row.peer_id, self.session)
            hashes_by_blob = {row.blob: row.sha256} | {
                old.blob: old.sha256 for old in returned_reports
            }
        for blob, sha256 in hashes_by_blob.items():
            try:
                package = await in_long_task_pool(
                    unpack_report, await self.services.blobs.get(blob)
                )
                self._tally(package.sha256 == sha256, blob)
            except BlobMissing, PackageUnusable:
                self._tally(False, blob)

    async def _check_documents(self) -> None:
        hashes_by_blob = await self.read(queries.report_files, self.session)
        if not await self.read(disposals.destroyed, self.session, "papers"):
            received_blobs = await self.read(attachments.received, self._sender, self.session)
            hashes_by_blob |= {blob: sha256 for sha256, blob in received_blobs.items()}
            logged_hashes = await self._logged_attachment_hashes()
            hashes_by_blob |= {file_blob(id_): sha256 for id_, sha256 in logged_hashes.items()}
        for version in await self.read(issuing.versions, self._sender, self.session):
            record = Record.from_signed_json(version.sealed)
            hashes_by_blob[record.blob_name()] = record.sha256
        for blob, sha256 in hashes_by_blob.items():
            await self._check_hash(self.services.blobs.read(blob), sha256, blob)

    async def _logged_attachment_hashes(self) -> dict[str, str]:
        """Returns the hashes of the log's attachments that should still be stored, by id."""
        hashes = {doc["id"]: doc["sha256"] for doc in attachments_of(self._log).values()}
        for withdrawn_id in await self.read(convening.withdrawn_documents, self.session, hashes):
            del hashes[withdrawn_id]
        if await self.read(restores.is_recovered, self.session):
            # A session that was recovered after a restore may have lost some attachments.
            documents = await self.read(sessions.documents, [self.session])
            return {doc.id: hashes[doc.id] for doc in documents if doc.id in hashes}
        return hashes

    async def accesses(self) -> None:
        record = await self.read(load_access_log, self.session)
        self._tally(record.intact, say("archive.part.access_line"))

    async def shown_values(self) -> None:
        """Checks and repairs a received report's stored review, statistics and search index."""
        if self._received_report and not await check_own_records(
            self.services, self._received_report
        ):
            self._tally(False, say("archive.part.signed_decision"))

    async def statements(self) -> None:
        """Checks that every recorder checkpoint named in the log is stored intact."""
        if await self.read(restores.is_recording_lost, self.session):
            return
        if logged_hashes := {event["hash"] for event in payloads_of(self._log, Checkpointed.TYPE)}:
            rows = await self.read(sessions.checkpoints, self.session)
            stored_hashes = {sha256_of(row.body.encode()) for row in rows}
            self._tally(logged_hashes <= stored_hashes, say("archive.part.checkpoint"))

    async def headers(self) -> None:
        if rows := await self.read(queries.countersigned_headers, self._sender, self.session):
            headers = [json.loads(row.header) for row in rows]
            await in_long_task_pool(check_hash_chain, self.session, headers)
            hashes_match = [header["hash"] for header in headers] == [row.hash for row in rows]
            self._tally(hashes_match, say("archive.part.followed_header"))

    async def records(self) -> None:
        """Verifies issued documents' signatures, skipping those whose key is no longer known."""
        peer_public_keys = map(
            PublicKey.from_text, await self.read(peer_keys.keys_of, self._sender)
        )
        keys = {key.key_id: key for key in (*peer_public_keys, *self.services.keys.public_keys)}
        for row in await self.read(issuing.versions, self._sender, self.session):
            signed_record = Sealed.model_validate_json(row.sealed)
            if key := keys.get(signed_record.key_id):
                self._tally(
                    key.verify(signed_record.record, signed_record.signature),
                    say("archive.part.issued_document"),
                )

    async def certificates(self) -> None:
        for certificate in await self.read(retention.certificates, self.session):
            self._tally(not certificate_fault(certificate), say("archive.part.kept_recording"))

    async def transcript(self) -> None:
        """Decrypts the transcript, which fails if it was altered."""
        if row := await self.read(transcripts.get_transcript, self.session):
            await storage.decrypt_transcript(self.services, row)
            self.files += 1

    async def _check_recording(self) -> None:
        """Checks the recording's manifest and files, decrypting each to detect a damaged key."""
        if self._received_report:
            return await self._check_recording_copy(self._received_report)
        finish_events = payloads_of(self._log, "recording-finished")
        segment_counts = [event["segments"] for event in finish_events if event["segments"]]
        if not segment_counts:
            return None
        reader = await open_recording(self.services, self.session)
        folder = recording_directory(self.services, self.session)
        # The manifest also lists the segments that a restore lost.
        manifest = await in_long_task_pool(load_manifest_index, folder)
        live_count = sum(not supplement.is_late(segment) for segment in manifest.records.values())
        self._tally(live_count == segment_counts[-1], f"{self.session}/manifest.jsonl")
        if supplement_data := await read_supplement_list(self.services, self.session):
            supplement_list = await in_long_task_pool(read_supplement, supplement_data)
            self._tally(not supplement_list.broken_line, f"{self.session}/{supplement.NAME}")
        async for batch in read_batches(self.services, self.session, [*reader.records.values()]):
            checks = (
                (record["file"], _is_segment_intact(record, data, reader)) for record, data in batch
            )
            for file, is_intact in await in_long_task_pool(list[tuple[str, bool]], checks):
                self._tally(is_intact, f"{self.session}/{file}")
        return None

    async def _check_recording_copy(self, row: ReceivedReport) -> None:
        """Checks the committee's copy of the recording. Damaged files are requested again."""
        files = await self.read(received_files.list_files, row.peer_id, self.session)
        stored_names = {file.name for file in files if file.kept_at} - {"manifest.jsonl"}
        if not stored_names:
            return
        reader = await open_recording(self.services, self.session)
        for record in reader.records.values():
            if segment_basename(record) in stored_names:
                data = await committee_copies.read_replica(
                    self.services, row, segment_basename(record), record["sha256"]
                )
                is_intact = await in_long_task_pool(_is_segment_intact, record, data, reader)
                self._tally(is_intact, f"recording/{self.session}/{record['sha256']}")

    async def _check_films(self) -> None:
        for kind, row in (await self.read(films.films_by_kind, self.session)).items():
            if row.state == "done":
                reading = derived.read(self.services, self.session, film_file_name(kind))
                name = f"{derived.folder(self.session)}/{film_file_name(kind)}"
                await self._check_hash(reading, json.loads(row.parentage)["record"]["sha256"], name)


# Tables beside the log whose rows are signed or chained, each with its check. A test compares
# this list with the schema.
TABLE_CHECKS: dict[str, Callable[[SessionFixityCheck], Awaitable[None]]] = {
    "access_line": SessionFixityCheck.accesses,
    "checkpoint": SessionFixityCheck.statements,
    "followed_header": SessionFixityCheck.headers,
    "issued_document": SessionFixityCheck.records,
    "kept_recording": SessionFixityCheck.certificates,
    "signed_decision": SessionFixityCheck.shown_values,
    "transcript": SessionFixityCheck.transcript,
}


def _is_segment_intact(record: Segment, data: bytes | None, reader: RecordingReader) -> bool:
    """Returns whether a segment matches its hashes and decrypts.

    Segments from before per-session keys are only hashed, as their key may legitimately be
    kept elsewhere.
    """
    if data is None:
        return False
    if "clear_sha256" not in record:
        return bool(committee_copies.digest_of(data) == record["sha256"])
    try:
        verify_and_decrypt(record, data, reader.identities)
    except Conflict, NotFound:
        return False
    return True
