"""Queries for extracting and indexing the text of papers, based on the blob inventory."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import asdict

from sqlalchemy import (
    ColumnElement,
    Connection,
    Exists,
    delete,
    exists,
    insert,
    literal,
    select,
    union_all,
)

from server.store.archive.stored_files import is_intact
from server.store.attachment_blobs import partial_text_blob, text_blob, visible_blob
from server.store.tables.meeting import document
from server.store.tables.ops import stored_file
from server.store.tables.papers import PaperPassageRow, notice_file, paper_passage

_LISTED = (
    select(document.c.id, document.c.uploaded_at, document.c.pages, document.c.sha256),
    select(
        notice_file.c.id, notice_file.c.uploaded_at, notice_file.c.pages, notice_file.c.sha256
    ).where(notice_file.c.pages > 0),
)
_PAPERS = union_all(*_LISTED).subquery()
_NEWEST = select(_PAPERS.c.id).order_by(_PAPERS.c.uploaded_at.desc())


def put_passages(conn: Connection, paper_id: str, passages: Sequence[PaperPassageRow]) -> bool:
    """Replaces a paper's passages. Returns False if the paper is no longer listed."""
    if not any(conn.scalar(rows.filter_by(id=paper_id).with_for_update()) for rows in _LISTED):
        return False
    conn.execute(delete(paper_passage).filter_by(paper_id=paper_id))
    conn.execute(insert(paper_passage), [asdict(row) for row in passages])
    return True


def pages_and_hash(conn: Connection, paper_id: str) -> tuple[int, str] | None:
    """Returns a paper's number of pages and its file's hash, or None if it is not listed."""
    row = conn.execute(select(_PAPERS).where(_PAPERS.c.id == paper_id)).first()
    return (row.pages, row.sha256) if row else None


def next_unchecked(conn: Connection, skipped_ids: Collection[str]) -> str | None:
    """Returns the id of the newest paper that is not yet checked for unseen content."""
    is_checked = _has(visible_blob) & is_intact(_name(visible_blob))
    waiting = _NEWEST.where(~is_checked, _PAPERS.c.id.not_in(skipped_ids))
    paper_id: str | None = conn.scalar(waiting.limit(1))
    return paper_id


def without_text(conn: Connection, partial_too: bool) -> list[str]:
    """Returns the ids of the papers whose text is not extracted yet, newest first."""
    query = _NEWEST.where(~_has(text_blob))
    return list(conn.scalars(query if partial_too else query.where(~_has(partial_text_blob))))


def without_passages(conn: Connection) -> list[str]:
    """Returns the ids of the papers whose stored text is not indexed yet, newest first."""
    indexed = exists().where(paper_passage.c.paper_id == _PAPERS.c.id, paper_passage.c.number == 0)
    return list(conn.scalars(_NEWEST.where(~indexed, _has(text_blob) | _has(partial_text_blob))))


def _has(blob: Callable[[str], str]) -> Exists:
    return exists().where(stored_file.c.name == _name(blob))


def _name(blob: Callable[[str], str]) -> ColumnElement[str]:
    before, after = blob("*").split("*")
    return literal(before) + _PAPERS.c.id + after
