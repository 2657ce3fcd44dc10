"""Previews: an upload, converted and read, that only its uploader sees until they confirm it.

A preview is a folder of blobs under its uploader's account. An account has at most one. It is
destroyed when it is confirmed, discarded or replaced, or when its time is over.
"""

import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta

from starlette.responses import Response

from server.base.errors import BadInput, NotFound, Unavailable
from server.base.model import Done, Model
from server.base.threads import in_thread_pool
from server.documents.papers import office
from server.documents.papers.extraction import locate_blocks, read_pdf
from server.documents.papers.limits import MAX_PAGES
from server.documents.papers.office_formats import is_office, may_be_docx
from server.documents.papers.omissions import Omission
from server.documents.papers.page_images import render_attachment
from server.documents.papers.plain_pdf import plain_pdf
from server.documents.papers.text import PaperText, UnreadableText
from server.documents.papers.visible import visible_part
from server.http.call import Call
from server.store.blobs import BlobMissing
from server.store.core import CoreServices

LIFETIME = timedelta(hours=1)
_ROOT = "preview"
_ID = re.compile(r"([0-9]{1,12})-[A-Za-z0-9_-]{1,40}")  # begins with the expiry time
_PRIVATE = {"Cache-Control": "private, no-store", "X-Content-Type-Options": "nosniff"}


class Preview(Model):
    id: str
    name: str
    pages: int
    omitted: list[Omission]  # kinds of content removed from the file before publication
    text_only: bool  # the server could not convert it: the pages have no pictures or layout
    doubts: int = 0  # places where the text may differ from the original


@dataclass(frozen=True, slots=True)
class Paper:
    name: str
    pdf: bytes
    pages: list[bytes]  # as WebP
    text: PaperText | None = None  # if it is already read


async def create_preview(call: Call, name: str, files: list[bytes]) -> Preview:
    """Converts an upload to page images, stored as the caller's only preview. Raises Refused."""
    paper, omissions, text_only = await _convert(call.services, name, files)
    assert paper.text is not None
    preview = Preview(
        id=f"{int((call.now + LIFETIME).timestamp())}-{call.services.new_id()}",
        name=name,
        pages=len(paper.pages),
        omitted=omissions,
        text_only=text_only,
        doubts=sum(len(block.doubts) for block in paper.text.blocks),
    )
    parts = {f"{number}.webp": page for number, page in enumerate(paper.pages, 1)}
    parts["file.pdf"] = paper.pdf
    parts["text.json"] = (await in_thread_pool(paper.text.model_dump_json)).encode()
    parts["preview.json"] = preview.model_dump_json().encode()
    await call.services.blobs.clear(f"{_ROOT}/{call.principal.account_id}")
    for part, data in parts.items():
        await call.services.blobs.put(f"{_folder(call, preview.id)}/{part}", data)
    return preview


async def _convert(
    services: CoreServices, name: str, files: list[bytes]
) -> tuple[Paper, list[Omission], bool]:
    if not any(map(is_office, files)):
        pdf, pages = await render_attachment(files)
        visible = await visible_part(pdf)
        if visible.omitted:
            pdf, pages = await render_attachment([visible.pdf])
        return Paper(name, pdf, pages, await read_pdf(pdf)), visible.omitted, False
    if len(files) > 1:
        raise BadInput("papers_mixed")
    try:
        output = await office.convert(files[0], services.config.data_dir, MAX_PAGES + 1)
    except office.CannotConvert:
        if not may_be_docx(files[0]):
            raise
        return *await _text_only(name, files[0]), True
    return Paper(name, output.pdf, await _pages(output.pdf), output.text), output.omitted, False


async def _text_only(name: str, docx: bytes) -> tuple[Paper, list[Omission]]:
    try:
        text, omitted = await office.read_without_pages(docx)
    except UnreadableText:
        raise BadInput("office_broken") from None
    if text.cut or not text.blocks:
        raise BadInput("office_too_large" if text.cut else "office_empty")
    pdf = await plain_pdf(text)
    text = await locate_blocks(pdf, text, original=False)
    return Paper(name, pdf, await _pages(pdf), text), omitted


async def _pages(pdf: bytes) -> list[bytes]:
    """Renders a converted PDF's pages, reporting errors as those of the Office file."""
    try:
        return (await render_attachment([pdf]))[1]
    except BadInput as refusal:
        too_long = refusal.code == "pdf_too_long"
        raise BadInput("office_too_large" if too_long else "office_broken") from None


async def load_preview(call: Call, preview_id: str) -> Paper:
    """Loads the caller's converted, unconfirmed upload. Raises NotFound if missing or expired."""
    preview = Preview.model_validate_json(await _part(call, preview_id, "preview.json"))
    pages = [await _part(call, preview_id, f"{n}.webp") for n in range(1, preview.pages + 1)]
    pdf = await _part(call, preview_id, "file.pdf")
    return Paper(preview.name, pdf, pages, await _text(call, preview_id))


async def destroy_confirmed(call: Call, preview_id: str) -> None:
    with suppress(Unavailable):  # the paper is published; the job destroys the preview later
        await call.services.blobs.clear(_folder(call, preview_id))


async def show_page(call: Call) -> Response:
    if not re.fullmatch(r"[0-9]{1,3}", page := call.path["page"]):
        raise NotFound()
    data = await _part(call, call.path["preview_id"], f"{page}.webp")
    return Response(data, headers=_PRIVATE, media_type="image/webp")


async def show_text(call: Call) -> PaperText:
    return await _text(call, call.path["preview_id"])


async def discard(call: Call) -> Done:
    await call.services.blobs.clear(_folder(call, call.path["preview_id"]))
    return Done()


async def drop_stale_previews(services: CoreServices) -> None:
    """Background job: deletes upload previews that their uploader did not confirm in time."""
    for folder in {name.rpartition("/")[0] for name in await services.blobs.list_folder(_ROOT)}:
        if _is_over(folder.rpartition("/")[2], services.clock()):
            await services.blobs.clear(folder)


def _is_over(preview_id: str, now: datetime) -> bool:
    match = _ID.fullmatch(preview_id)
    return match is None or int(match[1]) <= now.timestamp()


def _folder(call: Call, preview_id: str) -> str:
    if not _ID.fullmatch(preview_id):
        raise NotFound("preview_gone")
    return f"{_ROOT}/{call.principal.account_id}/{preview_id}"


async def _part(call: Call, preview_id: str, part: str) -> bytes:
    if _is_over(preview_id, call.now):
        raise NotFound("preview_gone")
    try:
        return await call.services.blobs.get(f"{_folder(call, preview_id)}/{part}")
    except BlobMissing:
        raise NotFound("preview_gone") from None


async def _text(call: Call, preview_id: str) -> PaperText:
    data = await _part(call, preview_id, "text.json")
    return await in_thread_pool(PaperText.model_validate_json, data)
