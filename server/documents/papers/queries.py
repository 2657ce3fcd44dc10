"""Queries for the job that extracts attachments' text, based on the blob inventory."""

from collections.abc import Callable

from sqlalchemy import Connection, Exists, exists, literal, select

from server.store.attachment_blobs import partial_text_blob, text_blob
from server.store.tables.meeting import document
from server.store.tables.ops import stored_file


def is_listed(conn: Connection, document_id: str) -> bool:
    return bool(conn.scalar(select(exists().where(document.c.id == document_id))))


def without_text(conn: Connection, partial_too: bool) -> list[str]:
    """Returns the ids of the attachments whose text is not extracted yet, newest first."""
    query = select(document.c.id).where(~_has(text_blob))
    if not partial_too:
        query = query.where(~_has(partial_text_blob))
    return list(conn.scalars(query.order_by(document.c.uploaded_at.desc())))


def _has(blob: Callable[[str], str]) -> Exists:
    before, after = blob("*").split("*")
    return exists().where(stored_file.c.name == literal(before) + document.c.id + after)
