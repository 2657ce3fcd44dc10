"""Builds a ZIP of a session's documents for manual filing in the Party's other systems.

Those systems have no public interface.
"""

import hashlib
import io
import zipfile
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Any

from server.archive.dossier import load_dossier_source
from server.base.errors import Conflict, NotFound
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM, stamp_vi
from server.documents.issuing.files import read_version_file, signatures_of
from server.documents.issuing.kinds import REQUIRED_DOCUMENTS, issuable_names, title_of
from server.documents.issuing.record import Record
from server.documents.issuing.session_documents import DocumentVersion, load_session_documents
from server.http.files import download_name
from server.http.services import Services
from server.oversight.desk.sheets import Rows, Value, as_xlsx
from server.session.minutes.numbers import format_document_number
from server.session.record.record import SessionRecord

SHEET = "phieu-thong-tin.xlsx"
CHECKLIST = "viec-can-lam.txt"


async def build_filing_package(services: Services, session_id: str, now: datetime) -> bytes:
    """Zips one version of each document with a data sheet and a checklist. Raises Refused."""
    folder = await load_session_documents(services, session_id)
    if folder.history.facts is None or folder.awaits_sealed_report:
        raise NotFound("report_not_ready")
    metadata = await (await load_dossier_source(services, session_id, None, now)).metadata()
    files = dict[str, bytes]()
    records = dict[str, Record]()
    latest_versions: dict[str, int] = {}
    for number, versions in enumerate(filter(None, folder.versions.values()), 1):
        version = _version_to_file(versions)
        title = f"{number:02} {version.record.title}"
        pdf_name = download_name(title, "pdf", signatures_of(version.record))
        records[pdf_name] = version.record
        latest_versions[pdf_name] = versions[-1].record.version
        files[pdf_name] = await read_version_file(services, folder.history, version, "pdf")
        with suppress(Conflict):  # sealed in a wording that this release no longer has
            files[download_name(title, "docx")] = await read_version_file(
                services, folder.history, version, "docx"
            )
    rows = [*_session_rows(metadata, SessionRecord(folder.history.state))]
    for name, record in records.items():
        rows += [[], *_document_rows(name, record, files[name])]
    files[SHEET] = await in_thread_pool(as_xlsx, rows, (44, 80))
    unwritten = [
        title_of(name)
        for name in issuable_names(folder.history)
        if name in REQUIRED_DOCUMENTS and not folder.versions.get(name)
    ]
    checklist = _checklist(records, latest_versions, unwritten)
    files[CHECKLIST] = checklist.replace("\n", "\r\n").encode("utf-8-sig")
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, data in files.items():
            archive.writestr(name, data)
    return packed.getvalue()


def _version_to_file(versions: Sequence[DocumentVersion]) -> DocumentVersion:
    """Returns the newest fully signed version, or the newest of all if there is none."""
    signed = [version for version in versions if not version.record.next_signer]
    return (signed or versions)[-1]


def _labelled(**values: Value) -> Rows:
    return [[say(f"archive.field.{name}"), value] for name, value in values.items()]


def _session_rows(metadata: Mapping[str, Any], record: SessionRecord) -> Rows:
    began = stamp_vi(record.opened_at)
    ended = stamp_vi(record.ended_at)
    attended = sum(person.attended for person in record.people.values())
    field_names = ("identifier", "title", "creator", "audience", "temporal", "accessRights")
    return [
        *_labelled(
            head=say("archive.field.value"), **{name: metadata[name] for name in field_names}
        ),
        *_labelled(began=began, ended=ended, members=len(record.people), attended=attended),
        *([say("archive.field.kept", **term), term["words"]] for term in metadata["retention"]),
    ]


def _document_rows(name: str, record: Record, pdf: bytes) -> Rows:
    kind = record.name.partition("-")[0]
    signed = ", ".join(signer.name for signer in record.signers[: record.signed])
    return _labelled(
        document=record.title,
        number=format_document_number(kind, [(kind, record.number)]) if record.number else None,
        version=record.version,
        issued=record.issued_at.astimezone(VIETNAM).date(),
        signed=signed or say("archive.unsigned"),
        file=name,
        sha256=hashlib.sha256(pdf).hexdigest(),
    )


def _checklist(
    records: Mapping[str, Record], latest_versions: Mapping[str, int], unwritten: Sequence[str]
) -> str:
    waiting = ", ".join(name for name, record in records.items() if record.next_signer)
    first = say("archive.sign_first", names=waiting) if waiting else say("archive.all_signed")
    for name, record in records.items():
        latest = latest_versions[name]
        if record.version < latest:
            note = say("archive.newer_unsigned", name=name, signed=record.version, latest=latest)
            first += f"\n       {note}"
    for title in unwritten:
        note = say("archive.not_yet_made", title=title)
        first += f"\n       {note}"
    signed = ", ".join(name for name, record in records.items() if not record.next_signer)
    upload = say("archive.upload", names=signed) if signed else say("archive.nothing_to_upload")
    return say("archive.checklist", first=first, sheet=SHEET, upload=upload)
