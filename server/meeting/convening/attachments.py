"""A session's attachments: upload, rendering, download, and storage outside the web root."""

import asyncio
import hashlib
import re
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import quote

from pydantic import ValidationError
from starlette.datastructures import FormData, UploadFile
from starlette.exceptions import HTTPException
from starlette.formparsers import MultiPartException
from starlette.requests import Request
from starlette.responses import Response

from server.base.errors import BadInput, Conflict, NotFound
from server.base.threads import in_thread_pool
from server.base.user_text import distinct_name, one_line
from server.documents.papers.limits import MAX_PHOTOS
from server.documents.papers.office_formats import is_office
from server.documents.papers.page_images import render_attachment
from server.documents.papers.stored_pdf import published_blob
from server.documents.papers.stored_text import store_text
from server.documents.papers.visible import visible_part
from server.http.call import Call
from server.http.files import blob_response
from server.http.services import Services
from server.meeting.convening import previews
from server.meeting.convening.first_entry import document_line
from server.meeting.convening.models import DocumentOptions
from server.meeting.convening.notifications import SessionNotice, notify_summoned
from server.meeting.convening.preparation import vietnamese_day
from server.meeting.convening.queries import item_texts
from server.session.law.context import Events
from server.session.law.convened import add_document, needs_late_reason
from server.session.law.kinds import content_bars
from server.session.log.events import DocumentLine
from server.session.log.events_convened import Declared
from server.session.log.state import State
from server.store.accounts import paper_access
from server.store.accounts.rulings import rules_of_cell
from server.store.archive import disposals
from server.store.attachment_blobs import attachment_folder, file_blob, page_blob, visible_blob
from server.store.blobs import BlobMissing, translate_os_errors
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import CellSession, DocumentRow
from voting.decision import Content

MAX_DOCUMENTS = 60  # of one session
MAX_NAME = 120  # characters
MIN_REASON_LENGTH = 3
MAX_REASON_LENGTH = 500
# Drawing takes a whole core, which the meetings need, and the file some fifty megabytes of memory.
_one_at_a_time = asyncio.Semaphore(1)
_one_preview_at_a_time = asyncio.Semaphore(1)  # its own, so that a PDF never waits for LibreOffice
WEBP = "image/webp"
_SUFFIX = re.compile(
    r"\.(pdf|jpe?g|png|webp|avif|hei[cf]|tiff?|bmp|gif|(doc|xls|pp[st])[xm]?|od[tsp]|rtf)$",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class Upload:
    """The validated files and fields of an upload form."""

    name: str  # whole; it is shortened when it is listed
    files: list[UploadFile]  # on disk, beyond a megabyte
    preview: str | None  # its id, instead of files
    item_id: str | None
    late_reason: str | None
    replaces: str | None  # an attachment of the convened session
    reason: str  # why it is replaced
    contents: list[Declared]  # as declared


@asynccontextmanager
async def parse_upload(request: Request) -> AsyncIterator[Upload]:
    """Parses and validates the multipart form of one attachment. Raises BadInput."""
    try:
        with translate_os_errors():
            form = await request.form(max_files=MAX_PHOTOS, max_fields=6)
    except MultiPartException, HTTPException:
        raise BadInput("bad_upload") from None
    try:
        yield _validate_form(form)
    finally:
        await form.close()


def _validate_form(form: FormData) -> Upload:
    files = [file for file in form.getlist("file") if isinstance(file, UploadFile)]
    fields = {name: value for name, value in form.items() if name != "file" and value}
    if not files and "preview" not in fields:
        raise BadInput("file_missing")
    options = _parse_options(fields)
    if files and options.preview:
        raise BadInput("bad_upload")
    if options.content == "state_secret":
        raise Conflict("secret_paper")
    late_reason = one_line(options.late_reason or "")
    if late_reason and not is_valid_reason(late_reason):
        raise BadInput("bad_late_reason")
    reason = one_line(options.reason or "")
    if options.replaces and not is_valid_reason(reason):
        raise BadInput("bad_reason")
    filename = files[0].filename if files else None
    return Upload(
        name=_document_name(filename or ""),
        files=files,
        preview=options.preview,
        item_id=options.item_id,
        late_reason=late_reason or None,
        replaces=options.replaces,
        reason=reason,
        contents=[options.content] if options.content else [],
    )


def _parse_options(fields: Mapping[str, object]) -> DocumentOptions:
    try:
        return DocumentOptions.model_validate(fields)
    except ValidationError:
        raise BadInput("bad_upload") from None


def is_valid_reason(reason: str) -> bool:
    return MIN_REASON_LENGTH <= len(reason) <= MAX_REASON_LENGTH


def _document_name(filename: str) -> str:
    """Returns an uploaded file's name without its folders and its suffix."""
    base_name = filename.replace("\\", "/").rpartition("/")[2]
    stem = _SUFFIX.sub("", one_line(base_name))
    return stem.strip(" .") or "Tài liệu"


async def preview_upload(call: Call, upload: Upload) -> previews.Preview:
    if upload.preview:
        raise BadInput("file_missing")
    converts = is_office(await upload.files[0].read(8))
    await upload.files[0].seek(0)
    async with _one_preview_at_a_time if converts else _one_at_a_time:
        files = [await file.read() for file in upload.files]
        return await previews.create_preview(call, upload.name, files)


async def preview_attachment(call: Call) -> previews.Preview:
    """Converts an upload into a preview, after checking that the session would accept it."""
    assert isinstance(call.request, Request)
    async with parse_upload(call.request) as upload:
        await call.services.database.read(_check_upload, call.path["session_id"], upload, call)
        return await preview_upload(call, upload)


async def read_paper(call: Call, upload: Upload) -> previews.Paper:
    """Returns an upload as PDF and page images, rendered now or taken from its stored preview."""
    if upload.preview:
        return await previews.load_preview(call, upload.preview)
    files = [await file.read() for file in upload.files]
    pdf, pages = await render_attachment(files)
    if (await visible_part(pdf)).omitted:  # the uploader must first see what is left out
        raise BadInput("paper_unseen")
    return previews.Paper(upload.name, pdf, pages)


async def store_attachment(call: Call, upload: Upload) -> str:
    """Validates, renders and stores an attachment, then inserts its row. Returns its id."""
    services = call.services
    session_id = call.path["session_id"]
    database = services.database
    await database.read(_check_upload, session_id, upload, call)
    document_id = services.new_id()
    name, stored_upload = await store_upload(call, upload, document_id)
    upload = replace(upload, name=name)
    row = DocumentRow(
        id=document_id,
        session_id=session_id,
        item_id=upload.item_id,
        name=upload.name,
        **stored_upload,
        uploaded_at=call.now,
        uploaded_by=call.account_id,
        late_reason=upload.late_reason,
        contents=upload.contents,
        stays=False,
    )

    def add(conn: Connection, name: str) -> None:
        session = _check_upload(conn, session_id, upload, call)
        for other in store.documents(conn, session_id, None):
            if (other.sha256, other.item_id) == (row.sha256, row.item_id):
                raise Conflict("document_twice", name=other.name)
        store.create_document(conn, replace(row, name=name))
        call.actor.audit(conn, "document.create", session.title)

    def add_to_draft(conn: Connection) -> bool:
        """Adds the attachment to a draft session. Returns False if it is already convened."""
        if store.lock_session(conn, session_id) != "draft":
            return False
        if upload.replaces:
            raise Conflict("not_convened")
        taken_names = [other.name for other in store.documents(conn, session_id, None)]
        add(conn, distinct_name(upload.name, taken_names, MAX_NAME))
        return True

    try:
        if not await database.write(add_to_draft):
            await _add_to_convened(call, upload, document_line(row), add)
    except Exception:
        await delete_blobs(services, document_id)
        raise
    if upload.preview:
        await previews.destroy_confirmed(call, upload.preview)
    return document_id


async def store_upload(call: Call, upload: Upload, document_id: str) -> tuple[str, dict[str, Any]]:
    """Renders and stores an upload. Returns its name and the result of `store_files`."""
    async with _one_at_a_time:
        paper = await read_paper(call, upload)
        await call.services.blobs.put(visible_blob(document_id), b"")  # it is checked
        return paper.name, await store_files(call.services, document_id, paper)


async def store_files(
    services: CoreServices, document_id: str, paper: previews.Paper
) -> dict[str, Any]:
    """Stores an attachment's PDF, page images and text; returns page count, size and hash."""
    for number, picture in enumerate(paper.pages, 1):
        await services.blobs.put(page_blob(document_id, number), picture)
    await services.blobs.put(file_blob(document_id), paper.pdf)
    if paper.text is not None:
        await store_text(services, document_id, paper.text)
    digest = await in_thread_pool(hashlib.sha256, paper.pdf)
    return {"pages": len(paper.pages), "size": len(paper.pdf), "sha256": digest.hexdigest()}


async def _add_to_convened(
    call: Call, upload: Upload, line: DocumentLine, add: Callable[[Connection, str], None]
) -> None:
    """Adds or replaces an attachment of a convened session, together with its log entry."""
    session_id = call.path["session_id"]
    replaced_document = None
    if upload.replaces:
        replaced_document = await call.services.database.read(
            store.document_by_id, session_id, upload.replaces
        )
        if replaced_document is None:
            raise NotFound()

    def decided(state: State, actor: str) -> Events:
        nonlocal line
        taken_names = [
            doc.name for doc in state.documents if doc.id not in (line.id, upload.replaces)
        ]
        line = replace(line, name=distinct_name(upload.name, taken_names, MAX_NAME))
        return add_document(state, actor, line, upload.replaces, upload.reason)

    def beside(conn: Connection, state: State) -> None:
        if replaced_document is not None:
            store.withdraw_document(conn, replaced_document, call.now)
            words = {
                "title": state.convened.title,
                "name": replaced_document.name,
                "reason": upload.reason,
            }
            notice = SessionNotice("document_replaced", words)
            notify_summoned(conn, call.actor, session_id, notice)
        add(conn, line.name)

    member_id = call.principal.member_id
    await call.services.session.change_convened(session_id, member_id, call.now, decided, beside)
    if replaced_document is not None:
        await delete_blobs(call.services, replaced_document.id)


async def delete_attachment(call: Call) -> DocumentRow:
    session_id = call.path["session_id"]
    document_id = call.path["document_id"]

    def drop(conn: Connection) -> DocumentRow:
        require_draft(store.lock_session(conn, session_id))
        document = store.document_by_id(conn, session_id, document_id)
        if document is None:
            raise NotFound()
        store.withdraw_document(conn, document, call.now)
        session = store.session_by_id(conn, session_id)
        call.actor.audit(conn, "document.delete", session.title if session else "")
        return document

    deleted_document = await call.services.database.write(drop)
    await delete_blobs(call.services, document_id)
    return deleted_document


async def page_response(call: Call) -> Response:
    document = await find_paper(call)
    page = call.path["page"]
    if not page.isdecimal() or not 1 <= int(page) <= document.pages:
        raise NotFound()
    data = await _blob(call.services, page_blob(document.id, int(page)))
    # Readable offline, but not by the computer's next user, who has another cookie.
    headers = {"Cache-Control": "private, max-age=3600, immutable", "Vary": "Cookie"}
    return Response(data, headers=headers | _INERT, media_type=WEBP)


async def file_response(call: Call) -> Response:
    """Returns an attachment's PDF as a download, so that it never opens in our origin."""
    assert isinstance(call.request, Request)
    document = await find_paper(call)
    blob = await published_blob(call.services, document.id)
    headers = download_headers(document.name)
    try:
        return await blob_response(
            call.request, call.services.blobs, blob, "application/pdf", headers
        )
    except BlobMissing:
        raise NotFound() from None


def download_headers(name: str) -> dict[str, str]:
    """Headers that make the browser download an untrusted PDF instead of opening it."""
    name = quote(f"{name}.pdf", safe="")
    return _INERT | {
        "Content-Disposition": f"attachment; filename=\"tai-lieu.pdf\"; filename*=UTF-8''{name}",
        "Cache-Control": "private, no-store",
    }


_INERT = {"X-Content-Type-Options": "nosniff"}


async def find_paper(call: Call) -> DocumentRow | paper_access.ReadablePaper:
    """Returns the paper that the path names, in the library or under its session."""
    return await (find_readable(call) if "paper_id" in call.path else find_attachment(call))


async def find_readable(call: Call) -> paper_access.ReadablePaper:
    lookup = call.account_id, call.path["paper_id"]
    if papers := await call.services.database.read(paper_access.readable, *lookup):
        return papers[0]
    raise NotFound("paper_gone")


async def find_attachment(call: Call) -> DocumentRow:
    session_id = call.path["session_id"]
    document_id = call.path["document_id"]
    document = await call.services.database.read(store.document_by_id, session_id, document_id)
    if document is None:
        destruction = await call.services.database.read(disposals.destroyed, session_id, "papers")
        raise NotFound("disposal_done" if destruction else "not_found")
    return document


def require_draft(stage: str | None) -> None:
    """Raises Conflict if the session is already convened, NotFound if it does not exist."""
    if stage is None:
        raise NotFound()
    if stage != "draft":
        raise Conflict("already_convened")


def require_none_secret(conn: Connection, session_id: str, items: list[dict[str, Any]]) -> None:
    """Raises Conflict if an agenda item marked as a state secret has an attachment or a text."""
    secret = {i["id"]: i["number"] for i in items if Content.STATE_SECRET in i["contents"]}
    for attachment in store.documents(conn, session_id, None):
        if number := secret.get(attachment.item_id):
            raise Conflict("secret_item_has_paper", number=number, name=attachment.name)
    for item_id in item_texts.texts(conn, session_id):
        if number := secret.get(item_id):
            raise Conflict("secret_item_has_text", number=number)


def _require_gathering(conn: Connection, session_id: str) -> None:
    session = store.session_by_id(conn, session_id)
    if session is None:
        raise NotFound()
    if session.stage not in ("draft", "convened", "waiting"):
        raise Conflict("too_late_to_upload")


def _check_upload(conn: Connection, session_id: str, upload: Upload, call: Call) -> CellSession:
    """Returns the session, or raises Refused if it cannot accept this upload now."""
    _require_gathering(conn, session_id)
    session = store.session_by_id(conn, session_id)
    assert session is not None
    if len(store.documents(conn, session_id, None)) >= MAX_DOCUMENTS + bool(upload.replaces):
        raise Conflict("too_many_documents", most=MAX_DOCUMENTS)
    declared_contents = {item.id: item.contents for item in store.agenda(conn, session_id)}
    if Content.STATE_SECRET in declared_contents.get(upload.item_id or "", ()):
        raise Conflict("secret_paper")
    if upload.item_id and upload.item_id not in declared_contents:
        raise BadInput("item_unknown", number=0)
    rules = rules_of_cell(conn, session.cell_id, vietnamese_day(session.starts_at))
    if bars := content_bars(session.mode, upload.contents, rules):
        raise Conflict("paper_barred", why=bars[0].text_vi)
    if needs_late_reason(rules, session.starts_at, call.now) and not upload.late_reason:
        raise Conflict("late_reason_needed", days=rules.number("materials.lead_days"))
    return session


async def _blob(services: Services, name: str) -> bytes:
    try:
        return await services.blobs.get(name)
    except BlobMissing:
        raise NotFound() from None


async def copy_blobs(services: Services, old_id: str, new_id: str, pages: int) -> None:
    """Copies an attachment's blobs to a new id. Raises NotFound if its file or a page is gone."""
    old_folder = attachment_folder(old_id)
    new_folder = attachment_folder(new_id)
    needed_blobs = {file_blob(old_id), *(page_blob(old_id, page) for page in range(1, pages + 1))}
    for name in sorted(needed_blobs.union(await services.blobs.list_folder(old_folder))):
        try:
            await services.blobs.put(
                new_folder + name.removeprefix(old_folder), await services.blobs.get(name)
            )
        except BlobMissing:
            if name in needed_blobs:
                raise NotFound() from None


async def delete_blobs(services: CoreServices, document_id: str) -> None:
    """Deletes an attachment's file and all blobs derived from it."""
    await services.blobs.clear(attachment_folder(document_id))
    await services.database.clear_journal()  # it still has the text of the deleted passages
