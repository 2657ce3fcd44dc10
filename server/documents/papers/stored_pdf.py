"""The PDF that readers get of a stored attachment.

An upload is checked for unseen content before it is stored. A file that an earlier release stored
or another installation sent is checked afterwards. A log or a dispatch has its hash, so it keeps
its bytes, and readers get a copy.
"""

import asyncio
import hashlib
from contextlib import suppress
from weakref import WeakValueDictionary

import structlog

from server.base.errors import BadInput, NotFound, TooLarge
from server.base.threads import in_thread_pool
from server.documents.papers import queries
from server.documents.papers.page_images import join_pages, render_attachment
from server.documents.papers.text import PaperText
from server.documents.papers.text_blobs import index_text, load_first, write_text
from server.documents.papers.visible import visible_part
from server.store.attachment_blobs import (
    attachment_folder,
    file_blob,
    page_blob,
    partial_text_blob,
    text_blob,
    unchecked_text_blobs,
    visible_blob,
)
from server.store.blobs import BlobMissing
from server.store.core import CoreServices

_locks: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()
log = structlog.get_logger()


async def published_blob(services: CoreServices, paper_id: str) -> str:
    """Returns the name of the readers' PDF, and checks the file if needed. Raises NotFound."""
    copy = await _readers_copy(services, paper_id)
    return visible_blob(paper_id) if copy else file_blob(paper_id)


async def published_pdf(services: CoreServices, paper_id: str) -> bytes:
    return await _readers_copy(services, paper_id) or await _get(services, file_blob(paper_id))


async def _readers_copy(services: CoreServices, paper_id: str) -> bytes:
    async with _locks.setdefault(paper_id, asyncio.Lock()):
        try:
            return await services.blobs.get(visible_blob(paper_id))
        except BlobMissing:
            return await check_file(services, paper_id)


async def check_file(services: CoreServices, paper_id: str) -> bytes:
    """Removes a stored file's unseen content from all that readers get. Raises NotFound.

    Returns the readers' copy, which is empty if nothing is left out.
    """
    listed = await services.database.read(queries.pages_and_hash, paper_id)
    if listed is None:
        raise NotFound
    page_count, sha256 = listed
    pdf = await _get(services, file_blob(paper_id))
    if (await in_thread_pool(hashlib.sha256, pdf)).hexdigest() != sha256:
        raise NotFound  # the fixity check reports it
    copy = b""
    try:
        visible = await visible_part(pdf, await _office_text(services, paper_id))
        if visible.omitted:
            copy = visible.pdf
            await _replace_pages(services, paper_id, copy, page_count)
        text = visible.text
    except BadInput, TooLarge:
        log.warning("paper_not_checkable", paper=paper_id)
        numbers = range(1, page_count + 1)
        pages = [await _get(services, page_blob(paper_id, number)) for number in numbers]
        copy = await join_pages(pages)
        text = None
    if copy:
        await _replace_text(services, paper_id, text)
    await services.blobs.put(visible_blob(paper_id), copy)  # last, so that a crash repeats it all
    if await services.database.read(queries.pages_and_hash, paper_id) is None:  # withdrawn since
        await services.blobs.clear(attachment_folder(paper_id))
        raise NotFound
    return copy


async def _office_text(services: CoreServices, paper_id: str) -> PaperText | None:
    """Returns the stored text if it came from an Office file, which is not kept."""
    text = await load_first(services, unchecked_text_blobs(paper_id)[0], text_blob(paper_id))
    return text if text and text.source == "document" else None


async def _replace_pages(services: CoreServices, paper_id: str, pdf: bytes, count: int) -> None:
    _, pages = await render_attachment([pdf])
    if len(pages) != count:  # a tall page is now cut elsewhere, and the log has the old count
        _, pages = await render_attachment([pdf], count)
    for number, page in enumerate(pages, 1):
        await services.blobs.put(page_blob(paper_id, number), page)


async def _replace_text(services: CoreServices, paper_id: str, text: PaperText | None) -> None:
    """Replaces every stored text. Without a new one, the copy is read when its text is needed."""
    if text is None:
        await services.blobs.delete(text_blob(paper_id))
    else:
        await write_text(services, paper_id, text)
    for name in (partial_text_blob(paper_id), *unchecked_text_blobs(paper_id)):
        await services.blobs.delete(name)
    await index_text(services, paper_id, text or PaperText(source="none"))


async def _get(services: CoreServices, name: str) -> bytes:
    with suppress(BlobMissing):
        return await services.blobs.get(name)
    raise NotFound
