"""Reads the files of issued documents: one for download, or all for a dossier."""

from contextlib import nullcontext, suppress

from starlette.responses import Response

from server.aside import aside
from server.blobs import BlobMissing
from server.core import CoreServices
from server.http.errors import Conflict, NotFound, Unavailable
from server.issuing.folder import Version
from server.issuing.kinds import Course
from server.issuing.record import Record
from server.minutes.minutes import minutes
from server.people.names import plain
from server.reports.addendum import addendum, corrections
from server.reports.html import html
from server.reports.report import report
from server.store import issuing as store
from server.store import submission
from server.texts import formerly

TYPES = {
    "pdf": "application/pdf",
    "html": "text/html; charset=utf-8",
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
}


async def stored(services: CoreServices, blob: str) -> bytes:
    try:
        return await services.blobs.get(blob)
    except BlobMissing:
        raise Unavailable("issued_missing") from None


async def file_of(services: CoreServices, course: Course, version: Version, form: str) -> bytes:
    """Raises NotFound, Conflict, Unavailable."""
    if form not in TYPES:
        raise NotFound
    if form != "docx":
        return await stored(services, version.blobs[form])
    with suppress(BlobMissing):
        return await services.blobs.get(version.record.blob(form))
    page = await stored(services, version.blobs["html"])
    return await aside(_sealed_in_word, course, version.record, page)


def _sealed_in_word(course: Course, record: Record, page: bytes) -> bytes:
    """In the words in which it was sealed, which may be those of the release before."""
    from server.reports.docx import docx

    made = corrections(course.state)[: record.version - 1]
    for words in (nullcontext(), formerly()):
        with words:
            if record.name == "addendum":
                document = addendum(course.ended, made)
            elif record.name == "minutes":
                document = minutes(course.ended, course.read)
            else:
                document = report(course.ended)
            if html(document) == page:
                return docx(document, record.issued_at)
    raise Conflict("issue_other_words")


def response(title: str, form: str, data: bytes) -> Response:
    """Under a name that people find again in their downloads: bien-ban-05-ban-1.pdf."""
    name = "-".join(plain(title).encode("ascii", "ignore").decode().split())
    shown = f'inline; filename="{name}.{form}"'
    return Response(
        data, 200, {"Content-Disposition": shown, "Cache-Control": "no-store"}, TYPES[form]
    )


def named(record: Record) -> str:
    return f"{record.title} {record.number or ''} v{record.version}"


async def files_of(services: CoreServices, session_id: str) -> dict[str, bytes]:
    """Every version that lies here, at the cell or at the committee, with its sealed record.

    A file that is lost is left out; its record still names it.
    """
    sent = await services.database.read(submission.received, session_id)
    sender, files = sent["peer_id"] if sent else store.OURS, {}
    for row in await services.database.read(store.versions, sender, session_id):
        record = Record.of(row)
        files[record.file_name("json")] = row["sealed"].encode()
        for form in ("pdf",) if sent else ("pdf", "docx"):
            with suppress(BlobMissing):
                files[record.file_name(form)] = await services.blobs.get(record.blob(form))
    return files
