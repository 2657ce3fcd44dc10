"""Stores and loads the extracted text of an attachment, which is deleted along with it.

A text that still waits for character recognition is kept under a name of its own. One that an
earlier release read from the PDF is read again.
"""

import asyncio
from weakref import WeakValueDictionary

from server.base.errors import NotFound
from server.documents.papers.extraction import read_pdf
from server.documents.papers.ocr import find_tesseract
from server.documents.papers.stored_pdf import published_pdf
from server.documents.papers.text import PaperText
from server.documents.papers.text_blobs import index_text, load_first, write_text
from server.store.attachment_blobs import partial_text_blob, text_blob, unchecked_text_blobs
from server.store.core import CoreServices

_extraction_locks: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()


async def store_text(services: CoreServices, document_id: str, text: PaperText) -> None:
    """Stores the extracted text of a new upload, before the attachment is listed."""
    await write_text(services, document_id, _as_first_read(text))


async def paper_text(services: CoreServices, document_id: str) -> PaperText:
    """Returns the text to show, which is an earlier release's until the job has replaced it."""
    legacy_text = await load_first(services, unchecked_text_blobs(document_id)[0])
    return legacy_text or await current_text(services, document_id)


async def current_text(services: CoreServices, document_id: str) -> PaperText:
    """Returns an attachment's text, extracting it if needed. Raises NotFound."""
    async with _extraction_locks.setdefault(document_id, asyncio.Lock()):
        text = await load_first(services, text_blob(document_id), partial_text_blob(document_id))
        if text is None:
            text = await load_first(services, unchecked_text_blobs(document_id)[0])
            if text is None or text.source != "document":  # the Office file is not kept
                text = _as_first_read(await read_pdf(await published_pdf(services, document_id)))
            await keep_text(services, document_id, text)
    return text.model_copy(update={"pending": text.pending and find_tesseract() is not None})


async def keep_text(services: CoreServices, document_id: str, text: PaperText) -> None:
    """Stores an attachment's text. Raises NotFound if it was withdrawn in the meantime."""
    legacy_text = await load_first(services, unchecked_text_blobs(document_id)[0])
    if legacy_text and legacy_text.blocks and not text.blocks and not text.pending:
        text = legacy_text
    await write_text(services, document_id, text)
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


def _as_first_read(text: PaperText) -> PaperText:
    return text.model_copy(update={"pending": bool(text.unread) and text.source != "document"})
