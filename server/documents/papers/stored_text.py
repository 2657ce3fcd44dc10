"""Stores and loads the extracted text of an attachment, which is deleted along with it.

A text that still waits for character recognition is kept under a name of its own. One that an
earlier release read from the PDF is read again.
"""

import asyncio
from contextlib import suppress
from weakref import WeakValueDictionary

from server.base.errors import NotFound
from server.base.threads import in_thread_pool
from server.documents.papers import queries
from server.documents.papers.extraction import read_pdf
from server.documents.papers.ocr import find_tesseract
from server.documents.papers.search_passages import passages_of
from server.documents.papers.text import PaperText
from server.store.attachment_blobs import (
    file_blob,
    partial_text_blob,
    text_blob,
    unchecked_text_blobs,
)
from server.store.blobs import BlobMissing
from server.store.core import CoreServices

_extraction_locks: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()


async def store_text(services: CoreServices, document_id: str, text: PaperText) -> None:
    """Stores the extracted text of a new upload, before the attachment is listed."""
    await _write_text(services, document_id, _as_first_read(text))


async def paper_text(services: CoreServices, document_id: str) -> PaperText:
    """Returns the text to show, which is an earlier release's until the job has replaced it."""
    legacy_text = await _load_first(services, unchecked_text_blobs(document_id)[0])
    return legacy_text or await current_text(services, document_id)


async def current_text(services: CoreServices, document_id: str) -> PaperText:
    """Returns an attachment's text, extracting it if needed. Raises NotFound."""
    async with _extraction_locks.setdefault(document_id, asyncio.Lock()):
        text = await _load_first(services, text_blob(document_id), partial_text_blob(document_id))
        if text is None:
            text = await _load_first(services, unchecked_text_blobs(document_id)[0])
            if text is None or text.source != "document":  # the Office file is not kept
                text = _as_first_read(await read_pdf(await paper_file(services, document_id)))
            await keep_text(services, document_id, text)
    return text.model_copy(update={"pending": text.pending and find_tesseract() is not None})


async def paper_file(services: CoreServices, document_id: str) -> bytes:
    try:
        return await services.blobs.get(file_blob(document_id))
    except BlobMissing:
        raise NotFound from None


async def keep_text(services: CoreServices, document_id: str, text: PaperText) -> None:
    """Stores an attachment's text. Raises NotFound if it was withdrawn in the meantime."""
    legacy_text = await _load_first(services, unchecked_text_blobs(document_id)[0])
    if legacy_text and legacy_text.blocks and not text.blocks and not text.pending:
        text = legacy_text
    await _write_text(services, document_id, text)
    interim_text = (
        legacy_text if legacy_text and legacy_text.source == "ocr" and text.pending else None
    )
    if not interim_text:
        for name in unchecked_text_blobs(document_id):
            await services.blobs.delete(name)
    is_listed = await index_text(services, document_id, interim_text or text)
    if not text.pending or not is_listed:
        await services.blobs.delete(partial_text_blob(document_id))
    if not is_listed:
        await services.blobs.delete(text_blob(document_id))
        raise NotFound


async def index_text(services: CoreServices, document_id: str, text: PaperText) -> bool:
    """Makes a paper's text searchable. Returns False if the paper is no longer listed."""
    passages = await in_thread_pool(passages_of, document_id, text)
    return await services.database.write(queries.put_passages, document_id, passages)


def _as_first_read(text: PaperText) -> PaperText:
    return text.model_copy(update={"pending": bool(text.unread) and text.source != "document"})


async def _write_text(services: CoreServices, document_id: str, text: PaperText) -> None:
    name = (partial_text_blob if text.pending else text_blob)(document_id)
    await services.blobs.put(name, text.model_dump_json(exclude_defaults=True).encode())


async def _load_first(services: CoreServices, *names: str) -> PaperText | None:
    for name in names:
        with suppress(BlobMissing, ValueError):  # a damaged text is extracted again
            data = await services.blobs.get(name)
            return await in_thread_pool(PaperText.model_validate_json, data)
    return None
