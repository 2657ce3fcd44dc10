"""Reads issued documents' files: one for download, or all for a session's archive."""

from contextlib import suppress

from starlette.responses import Response

from server.base.errors import Conflict, NotFound, Unavailable
from server.base.texts import in_wording
from server.base.threads import in_thread_pool
from server.documents.issuing.kinds import SessionHistory
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.documents.issuing.session_documents import DocumentVersion
from server.documents.render.html import render_html
from server.documents.reports.addendum import addendum_document, correction_facts
from server.http.files import Signatures, download_name
from server.session.minutes.minutes import minutes_document, report_document
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.federation import peers

TYPES = {
    "pdf": "application/pdf",
    "html": "text/html; charset=utf-8",
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
}


async def read_issued_blob(services: CoreServices, blob: str) -> bytes:
    try:
        return await services.blobs.get(blob)
    except BlobMissing:
        raise Unavailable("issued_missing") from None


async def read_version_file(
    services: CoreServices, history: SessionHistory, version: DocumentVersion, form: str
) -> bytes:
    """Returns a version as PDF, HTML or DOCX. Raises NotFound, Conflict, Unavailable."""
    if form not in TYPES:
        raise NotFound
    if form != "docx":
        return await read_issued_blob(services, version.blobs[form])
    with suppress(BlobMissing):
        return await services.blobs.get(version.record.blob_name(form))
    page = await read_issued_blob(services, version.blobs["html"])
    return await in_thread_pool(_sealed_as_docx, history, version.record, page)


def _sealed_as_docx(history: SessionHistory, record: Record, page: bytes) -> bytes:
    """Renders the minutes, report or addendum as DOCX, with the same text as the HTML `page`.

    Raises Conflict if no accepted version of the text templates reproduces that HTML.
    """
    from server.documents.render.docx import render_docx

    corrections = correction_facts(history.state)[: record.version - 1]
    for version in history.state.convened.accepted_wordings:
        with in_wording(version):
            if record.name == "addendum":
                document = addendum_document(history.ended, corrections)
            elif record.name == "minutes":
                document = minutes_document(history.ended, history.read)
            else:
                document = report_document(history.ended)
            if render_html(document) == page:
                return render_docx(document, record.issued_at)
    raise Conflict("issue_other_words")


def issued_file_response(name: str, data: bytes) -> Response:
    form = name.rpartition(".")[2]
    disposition = f'inline; filename="{name}"'
    return Response(
        data, 200, {"Content-Disposition": disposition, "Cache-Control": "no-store"}, TYPES[form]
    )


def version_file_name(record: Record, form: str) -> str:
    """Returns a readable download name, such as bien-ban-5-v1-chua-ky.pdf."""
    title = f"{record.title} {record.number or ''} v{record.version}"
    return download_name(title, form, signatures_of(record))


def signatures_of(record: Record) -> Signatures:
    if record.next_signer is None:
        return "all"
    return "some" if record.signed else "none"


async def issued_files(services: CoreServices, session_id: str) -> dict[str, bytes]:
    """Returns all stored versions' signed records and files by name, skipping lost files."""
    sent = await services.database.read(peers.received, session_id)
    sender = sent.peer_id if sent else issuing.OURS
    files = {}
    for row in await services.database.read(issuing.versions, sender, session_id):
        record = Record.from_signed_json(row.sealed)
        files[record.file_name("json")] = row.sealed.encode()
        forms = ("pdf",) if sent else ("pdf", "docx")
        for form in forms:
            with suppress(BlobMissing):
                files[record.file_name(form)] = await services.blobs.get(record.blob_name(form))
    return files
