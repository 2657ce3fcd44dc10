"""Writes, loads and indexes the blobs that hold an attachment's text."""

from contextlib import suppress

from server.base.threads import in_thread_pool
from server.documents.papers import queries
from server.documents.papers.search_passages import passages_of
from server.documents.papers.text import PaperText
from server.store.attachment_blobs import partial_text_blob, text_blob
from server.store.blobs import BlobMissing
from server.store.core import CoreServices


async def index_text(services: CoreServices, document_id: str, text: PaperText) -> bool:
    """Makes a paper's text searchable. Returns False if the paper is no longer listed."""
    passages = await in_thread_pool(passages_of, document_id, text)
    return await services.database.write(queries.put_passages, document_id, passages)


async def write_text(services: CoreServices, document_id: str, text: PaperText) -> None:
    name = (partial_text_blob if text.pending else text_blob)(document_id)
    await services.blobs.put(name, text.model_dump_json(exclude_defaults=True).encode())


async def load_first(services: CoreServices, *names: str) -> PaperText | None:
    for name in names:
        with suppress(BlobMissing, ValueError):  # a damaged text is extracted again
            data = await services.blobs.get(name)
            return await in_thread_pool(PaperText.model_validate_json, data)
    return None
