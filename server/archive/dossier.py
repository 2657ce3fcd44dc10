"""Writes a session's archival dossier as a signed BagIt ZIP file, listing any missing parts."""

import asyncio
import json
import zipfile
from collections.abc import AsyncIterator, Sequence
from datetime import datetime
from typing import Any, BinaryIO

from server.archive.bagit import Bag
from server.archive.metadata import metadata_of, session_times
from server.base.errors import Unavailable
from server.base.scratch import scratch_file
from server.base.threads import in_thread_pool, to_thread_uninterrupted
from server.base.times import VIETNAM, to_text, vietnam_day
from server.documents.issuing.files import issued_files
from server.federation.cell.reports import package_blob
from server.federation.committee.inbox import report_status
from server.federation.protocol import statements
from server.federation.protocol.models import ReportReceipt
from server.federation.queries import attachments
from server.http.services import Services
from server.oversight.exports import cell as cell_exports
from server.oversight.exports import committee as committee_exports
from server.recordings.playback.export import recording_files
from server.secret_ballots.queries import ballots
from server.store.accounts.rulings import rules_of_session
from server.store.archive import disposals
from server.store.attachment_blobs import file_blob
from server.store.blobs import BlobMissing, translate_os_errors
from server.store.database import Connection
from server.store.federation import peer_keys, peers, routing
from server.store.federation.peers import ReceivedReport
from server.store.meeting import convening
from server.verify.chain import VerifiedEntry, valid_entries
from server.verify.files import enclosed as parts
from server.verify.files.dossier import BALLOTS, FORMAT
from server.verify.files.export import KEYS
from server.verify.files.reports import PACKAGE
from server.verify.recording.manifest import FOLDER
from server.verify.source import DAMAGE, LOG
from voting.signing import canonical_bytes

Content = bytes | dict[str, str]  # a part's bytes, or the sealed reason for its absence
Part = tuple[str, Content]
LOST = {"reason": "lost"}


class DossierSource:
    """Reads the files for a session's archival dossier.

    `row` is the report that the committee received, or None on the cell's own installation.
    """

    def __init__(
        self,
        services: Services,
        row: ReceivedReport | None,
        export: dict[str, bytes],
        now: datetime,
    ) -> None:
        self.services = services
        self.row = row
        self.export = export
        self.now = now
        self.log: Sequence[VerifiedEntry] = valid_entries(export[LOG].split(b"\n")[:-1])
        if not self.log:
            raise Unavailable("archive_log_damaged")
        self.session = self.log[0].session

    async def metadata(self) -> dict[str, Any]:
        read = self.services.database.read
        _, session_time, *_ = session_times(parts.metadata_from_log(self.log))
        peer_id = self.row.peer_id if self.row else ""
        rules_then = await read(rules_of_session, self.session, vietnam_day(session_time), peer_id)
        rules_now = await read(rules_of_session, self.session, vietnam_day(self.now), peer_id)
        return metadata_of(self.log, self.services.config.name, rules_then, rules_now)

    async def parts(self, with_recording: bool) -> AsyncIterator[Part]:
        """Yields each file's name with its bytes, or with the reason why it is absent."""
        keys = await self.services.database.read(self._keys)
        for name, data in (self.export | {KEYS: keys}).items():
            yield parts.EVIDENCE + name, data
        for destruction in await self.services.database.read(ballots.destructions, self.session):
            cause = "expired" if destruction.automatic else "approved"
            yield BALLOTS, {"reason": "destroyed", "cause": cause, "at": to_text(destruction.at)}
        for part in await self._reports():
            yield part
        async for part in self._documents():
            yield part
        for name, attachment in parts.attachments_of(self.log).items():
            yield name, await self._attachment(attachment)
        if self.row:
            yield parts.RECEIPTS, canonical_bytes(await self._receipts(self.row))
        async for name, data in recording_files(self.services, self.session, with_recording):
            yield parts.EVIDENCE + name, data

    async def _documents(self) -> AsyncIterator[Part]:
        """Yields the record and the PDF of each issued document, then the destroyed documents."""
        files = await issued_files(self.services, self.session)
        stems = [name.removesuffix(".json") for name in files if name.endswith(".json")]
        for stem in stems:
            for name in (f"{stem}.json", f"{stem}.pdf"):
                yield parts.DOCUMENTS + name, files.get(name, LOST)
        decision = await self.services.database.read(disposals.destroyed, self.session, "documents")
        if decision:
            for name in decision["documents"]:
                yield parts.DOCUMENTS + name, _destruction_reason(decision)

    def _keys(self, conn: Connection) -> bytes:
        """Returns the dossier's public key file, adding the paired installation's key rotations."""
        keys = json.loads(self.export[KEYS])
        if self.row:
            rotations = keys["installation"]["rotations"]
            peer_rotations = map(json.loads, peer_keys.rotations(conn, self.row.peer_id))
            rotations += [rotation for rotation in peer_rotations if rotation not in rotations]
        elif committee := routing.bound_committee(conn, self.session):
            keys["committee_rotations"] = [
                *map(json.loads, peer_keys.rotations(conn, committee.id))
            ]
        return canonical_bytes(keys)

    async def _reports(self) -> list[Part]:
        """Returns the report's readable copies and earlier versions, or none if it is damaged."""
        try:
            report = parts.unzipped(self.export.get(PACKAGE, b""))
            files: list[Part] = [
                (name, report.read(path)) for name, path in parts.readable_copies(report)
            ]
        except DAMAGE:
            return []
        blobs_by_hash = {}
        if self.row:
            rows = await self.services.database.read(
                peers.returned_reports, self.row.peer_id, self.session
            )
            blobs_by_hash = {row.sha256: row.blob for row in rows}
        for correction in parts.payloads_of(self.log, "report-corrected"):
            version = correction["version"] - 1
            blob = blobs_by_hash.get(correction["corrects"], package_blob(self.session, version))
            files.append((parts.former_report(version), await self._read_blob(blob)))
        return files

    async def _attachment(self, paper: dict[str, Any]) -> Content:
        blob = file_blob(paper["id"])
        if self.row:
            blobs_by_hash = await self.services.database.read(
                attachments.received, self.row.peer_id, self.session
            )
            if paper["sha256"] not in blobs_by_hash:
                return {"reason": "at-the-cell"}
            blob = blobs_by_hash[paper["sha256"]]
        if decision := await self.services.database.read(
            disposals.destroyed, self.session, "papers"
        ):
            return _destruction_reason(decision)
        if (content := await self._read_blob(blob)) != LOST:
            return content
        withdrawn_ids = await self.services.database.read(
            convening.withdrawn_documents, self.session, [paper["id"]]
        )
        # Verifiers of earlier releases reject an unknown reason, so the withdrawal is a "cause".
        return LOST | {"cause": "withdrawn"} if withdrawn_ids else LOST

    async def _read_blob(self, blob: str) -> Content:
        try:
            return await self.services.blobs.get(blob)
        except BlobMissing:
            return LOST

    async def _receipts(self, row: ReceivedReport) -> list[dict[str, Any]]:
        ack = ReportReceipt.model_validate_json(row.receipt)
        key = (self.session, row.sha256)
        receipt = statements.receipt(*key, ack.number, ack.committee, ack.received_at)
        signed_records: list[dict[str, Any]] = [{"record": receipt, "signature": ack.signature}]
        status = await report_status(self.services, row.peer_id, self.session)
        if status.signature and status.reviewed_at and status.sha256 == row.sha256:
            review = statements.review(*key, status.state, status.note, status.reviewed_at)
            signed_records.append({"record": review, "signature": status.signature})
        return signed_records


def _destruction_reason(decision: dict[str, Any]) -> dict[str, str]:
    return {"reason": "destroyed"} | {
        key: decision[key] for key in ("rule", "until") if key in decision
    }


async def load_dossier_source(
    services: Services, session_id: str, row: ReceivedReport | None, now: datetime
) -> DossierSource:
    """Exports a session's evidence to build its dossier. Raises NotFound or Unavailable."""
    if row is None:
        export = await cell_exports.write_export(services, session_id, now, with_recording=False)
    else:
        export = await committee_exports.export(services, row, with_recording=False)
    return await in_thread_pool(
        lambda: DossierSource(services, row, _read_export_files(export), now)
    )


def _read_export_files(export: BinaryIO) -> dict[str, bytes]:
    with export, zipfile.ZipFile(export) as file:
        return {name: file.read(name) for name in file.namelist() if not name.startswith(FOLDER)}


async def write_dossier(source: DossierSource, with_recording: bool) -> BinaryIO:
    """Writes the dossier to a temporary ZIP file that the caller closes. Raises Unavailable."""
    with (
        translate_os_errors(),
        scratch_file(source.services.config.data_dir) as file,
        zipfile.ZipFile(file, "w") as archive,
    ):
        await _fill_bag(Bag(archive, f"ho-so-{source.session}"), source, with_recording)
        # Closing writes the ZIP's directory, which can list thousands of files.
        await to_thread_uninterrupted(archive.close)
    return file


async def _fill_bag(bag: Bag, source: DossierSource, with_recording: bool) -> None:
    metadata = await source.metadata()
    keys = source.services.keys
    absent_parts = []
    bag.add(parts.METADATA, canonical_bytes(metadata))
    async for name, content in source.parts(with_recording):
        if with_recording:
            cell_exports.require_room(source.services)
        if isinstance(content, dict):
            absent_parts.append({"part": name, **content})
        else:
            await asyncio.to_thread(bag.add, name, content)
    info = {
        "Source-Organization": metadata["publisher"],
        "External-Identifier": source.session,
        "External-Description": f"{metadata['creator']}: {metadata['title']}",
        "Bagging-Date": source.now.astimezone(VIETNAM).date().isoformat(),
    }
    record = {
        "purpose": "dossier",
        "format": FORMAT,
        "session": source.session,
        "keeper": "committee" if source.row else "cell",
        "installation": keys.installation_id,
        "made_at": to_text(source.now),
        "absent": absent_parts,
    }
    await to_thread_uninterrupted(bag.sign_and_finish, info, record, keys.seal, keys.rotations)
