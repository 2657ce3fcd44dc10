"""Builds a ZIP of a session's documents for manual filing in the Party's other systems.

Those systems have no public interface.
"""

import hashlib
import io
import zipfile
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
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
SHEET_COLUMN_WIDTHS = (44, 80)  # of the labels and of the values
NOTE_SEPARATOR = "\n       "  # puts a note on an indented line below a step of the checklist


@dataclass(frozen=True, slots=True)
class _FiledDocument:
    """The version of a document that goes into the package."""

    record: Record
    latest_version: int  # above the record's version if a newer one is not yet fully signed


async def build_filing_package(services: Services, session_id: str, now: datetime) -> bytes:
    """Zips one version of each document with a data sheet and a checklist. Raises Refused."""
    folder = await load_session_documents(services, session_id)
    if folder.history.facts is None or folder.awaits_sealed_report:
        raise NotFound("report_not_ready")
    metadata = await (await load_dossier_source(services, session_id, None, now)).metadata()
    files = dict[str, bytes]()
    documents = dict[str, _FiledDocument]()  # by the name of the PDF file
    for number, versions in enumerate(filter(None, folder.versions.values()), 1):
        version = _version_to_file(versions)
        title = f"{number:02} {version.record.title}"
        pdf_name = download_name(title, "pdf", signatures_of(version.record))
        documents[pdf_name] = _FiledDocument(version.record, versions[-1].record.version)
        files[pdf_name] = await read_version_file(services, folder.history, version, "pdf")
        # The DOCX is left out if the document was sealed in a wording that this release lacks.
        with suppress(Conflict):
            files[download_name(title, "docx")] = await read_version_file(
                services, folder.history, version, "docx"
            )
    rows = _sheet_rows(metadata, SessionRecord(folder.history.state), documents, files)
    files[SHEET] = await in_thread_pool(as_xlsx, rows, SHEET_COLUMN_WIDTHS)
    missing_titles = [
        title_of(name)
        for name in issuable_names(folder.history)
        if name in REQUIRED_DOCUMENTS and not folder.versions.get(name)
    ]
    checklist = _checklist(documents, missing_titles)
    files[CHECKLIST] = checklist.replace("\n", "\r\n").encode("utf-8-sig")
    return _zip_files(files)


def _zip_files(files: Mapping[str, bytes]) -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for name, data in files.items():
            archive.writestr(name, data)
    return buffer.getvalue()


def _version_to_file(versions: Sequence[DocumentVersion]) -> DocumentVersion:
    """Returns the newest fully signed version, or the newest of all if there is none."""
    signed_versions = [version for version in versions if not version.record.next_signer]
    return (signed_versions or versions)[-1]


def _labelled_rows(**values: Value) -> Rows:
    """Returns a row of label and value for each keyword. The keyword selects the label's text."""
    return [[say(f"archive.field.{name}"), value] for name, value in values.items()]


def _sheet_rows(
    metadata: Mapping[str, Any],
    session: SessionRecord,
    documents: Mapping[str, _FiledDocument],
    files: Mapping[str, bytes],
) -> Rows:
    """Returns the data sheet: a block about the session, then a block for each document."""
    rows = list(_session_rows(metadata, session))
    for pdf_name, document in documents.items():
        rows.append([])
        rows.extend(_document_rows(pdf_name, document.record, files[pdf_name]))
    return rows


def _session_rows(metadata: Mapping[str, Any], session: SessionRecord) -> Rows:
    start_time = stamp_vi(session.opened_at)
    end_time = stamp_vi(session.ended_at)
    attendee_count = sum(person.attended for person in session.people.values())
    field_names = ("identifier", "title", "creator", "audience", "temporal", "accessRights")
    metadata_fields = {name: metadata[name] for name in field_names}
    return [
        *_labelled_rows(head=say("archive.field.value"), **metadata_fields),
        *_labelled_rows(began=start_time, ended=end_time),
        *_labelled_rows(members=len(session.people), attended=attendee_count),
        *([say("archive.field.kept", **term), term["words"]] for term in metadata["retention"]),
    ]


def _document_rows(pdf_name: str, record: Record, pdf: bytes) -> Rows:
    kind = record.name.partition("-")[0]
    signer_names = ", ".join(signer.name for signer in record.signers[: record.signed])
    return _labelled_rows(
        document=record.title,
        number=format_document_number(kind, [(kind, record.number)]) if record.number else None,
        version=record.version,
        issued=record.issued_at.astimezone(VIETNAM).date(),
        signed=signer_names or say("archive.unsigned"),
        file=pdf_name,
        sha256=hashlib.sha256(pdf).hexdigest(),
    )


def _checklist(documents: Mapping[str, _FiledDocument], missing_titles: Sequence[str]) -> str:
    """Returns the text that says what remains to be signed and which files to upload."""
    signing_step = _signing_step(documents, missing_titles)
    signed_files = [name for name, document in documents.items() if not document.record.next_signer]
    if signed_files:
        upload_step = say("archive.upload", names=", ".join(signed_files))
    else:
        upload_step = say("archive.nothing_to_upload")
    return say("archive.checklist", first=signing_step, sheet=SHEET, upload=upload_step)


def _signing_step(documents: Mapping[str, _FiledDocument], missing_titles: Sequence[str]) -> str:
    """Returns the checklist's first step, with a note on each outdated or missing document."""
    unsigned_files = [name for name, document in documents.items() if document.record.next_signer]
    if unsigned_files:
        step = say("archive.sign_first", names=", ".join(unsigned_files))
    else:
        step = say("archive.all_signed")
    for name, document in documents.items():
        filed_version = document.record.version
        if filed_version < document.latest_version:
            note = say(
                "archive.newer_unsigned",
                name=name,
                signed=filed_version,
                latest=document.latest_version,
            )
            step += f"{NOTE_SEPARATOR}{note}"
    for title in missing_titles:
        note = say("archive.not_yet_made", title=title)
        step += f"{NOTE_SEPARATOR}{note}"
    return step
