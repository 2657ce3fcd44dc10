"""Committee handlers that receive a session's attachments and serve them to officers."""

from typing import Literal

from starlette.responses import Response

from server.accounts.access import audit_log
from server.base.errors import BadInput, Conflict, NotFound, Unavailable
from server.base.model import Done, Model
from server.base.threads import in_thread_pool
from server.base.user_text import one_line, shorten_name
from server.documents.papers.extraction import page_for_screen, read_pdf
from server.documents.papers.text import PaperText
from server.documents.papers.visible import visible_part
from server.federation.committee import dossiers
from server.federation.committee.chunks import read_upload
from server.federation.committee.inbox import load_received_package
from server.federation.queries import attachments, chunks
from server.http.call import Call
from server.meeting.convening.attachments import MAX_DOCUMENTS, download_headers
from server.recordings.storage import committee_copies
from server.store.archive import disposals
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.federation import peers
from server.store.tables.oversight import InboxRow
from server.verify.chain import valid_entries
from server.verify.files.enclosed import attachments_of
from server.verify.malformed import DATA_ERRORS
from server.verify.source import LOG, lines_of


class ReportedPaper(Model):
    name: str
    pages: int
    sha256: str
    state: Literal["here", "at_the_cell", "destroyed"] = "at_the_cell"


class ReportedPapers(Model):
    papers: list[ReportedPaper]
    is_complete: bool = True  # false if the log cannot be read to its end


async def receive_attachment(call: Call) -> Done:
    """Stores an attachment whose hash is in the reported log. It is never parsed here."""
    services = call.services
    key = (call.peer_id, call.path["session_id"])
    report = await services.database.read(peers.inbox_row, *key)
    if report is None:
        raise Conflict("issued_before_report")
    data = await read_upload(call)
    sha256 = await in_thread_pool(committee_copies.digest_of, data)
    logged = await _logged_attachments(services, report)
    if all(paper.sha256 != sha256 for paper in logged.papers):
        raise BadInput("paper_unknown")
    blob = f"paper/{report.session_id}/{sha256}.pdf"
    if not await _are_destroyed(call):  # else it is only noted, so that it is not sent again
        await committee_copies.require_disk_space(services, data)
        await services.blobs.put(blob, data)
    await services.database.write(attachments.add, *key, sha256, blob)
    await services.database.write(chunks.drop, report.peer_id, sha256)
    return Done()


async def list_reported_attachments(call: Call) -> ReportedPapers:
    report = await dossiers.access_dossier(call)
    read = call.services.database.read
    here = await read(attachments.received, report.peer_id, report.session_id)
    state_update = {"state": "destroyed" if await _are_destroyed(call) else "here"}
    logged = await _logged_attachments(call.services, report)
    papers = [
        row.model_copy(update=state_update) if row.sha256 in here else row for row in logged.papers
    ]
    return ReportedPapers(papers=papers, is_complete=logged.is_complete)


async def read_reported_attachment(call: Call) -> Response:
    attachment, data = await _open_attachment(call)
    return Response(data, 200, download_headers(attachment.name), "application/pdf")


async def show_reported_text(call: Call) -> PaperText:
    """Returns a reported attachment's text, extracted each time so that only the PDF is kept."""
    _, data = await _open_attachment(call)
    return await read_pdf((await visible_part(data)).pdf)


async def show_reported_page(call: Call) -> Response:
    attachment, data = await _open_attachment(call)
    page = call.path["page"]
    known = page.isdecimal() and len(page) < 5 and 1 <= int(page) <= attachment.pages
    if not known or not (picture := await page_for_screen(data, int(page))):
        raise NotFound
    headers = {"Cache-Control": "private, no-store", "X-Content-Type-Options": "nosniff"}
    return Response(picture, 200, headers, "image/webp")


async def _open_attachment(call: Call) -> tuple[ReportedPaper, bytes]:
    """Returns an attachment after checking its hash against the log, and logs the access."""
    report = await dossiers.access_dossier(call)
    services = call.services
    sha256 = call.path["name"]
    here = await services.database.read(attachments.received, report.peer_id, report.session_id)
    logged = await _logged_attachments(services, report)
    attachment = next((row for row in logged.papers if row.sha256 == sha256), None)
    if attachment is None or sha256 not in here:
        raise NotFound
    if await _are_destroyed(call):
        raise NotFound("disposal_done")
    try:
        data = await services.blobs.get(here[sha256])
    except BlobMissing:
        data = b""
    if await in_thread_pool(committee_copies.digest_of, data) != sha256:
        raise Unavailable("paper_damaged")
    await audit_log.log_access_once(call, "read", about=f"“{attachment.name}”")
    return attachment, data


async def _are_destroyed(call: Call) -> bool:
    return bool(
        await call.services.database.read(disposals.destroyed, call.path["session_id"], "papers")
    )


async def _logged_attachments(services: CoreServices, report: InboxRow) -> ReportedPapers:
    """Lists the attachments named in the readable part of a report's log."""
    log = (await load_received_package(services, report.blob)).files.get(LOG, b"")
    try:
        lines = lines_of(log)
        entries = await in_thread_pool(valid_entries, lines)
        papers = [
            ReportedPaper(
                name=shorten_name(one_line(paper["name"]), 120),
                pages=paper["pages"],
                sha256=paper["sha256"],
            )
            for paper in list(attachments_of(entries).values())[:MAX_DOCUMENTS]
        ]
    except DATA_ERRORS:
        return ReportedPapers(papers=[], is_complete=False)
    return ReportedPapers(papers=papers, is_complete=bool(entries) and len(entries) == len(lines))
