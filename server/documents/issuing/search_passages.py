"""Adds the printed text of a session's issued documents to the full-text search index."""

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress

from server.base.search_terms import Passage
from server.base.texts import in_wording
from server.documents.issuing.drafting import document_of, sealed_document
from server.documents.issuing.kinds import (
    FOR_MEMBERS,
    IN_SEALED_REPORT,
    SessionHistory,
    issuable_names,
    kind_of,
    title_of,
)
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.documents.search import queries as search_index
from server.session.minutes.document import Aside, Document, Heading, Paragraph, Table, plain
from server.session.minutes.numbers import SYMBOLS, format_document_number
from server.store.database import Connection
from server.verify.malformed import DATA_ERRORS


def index_issued(
    conn: Connection,
    peer_id: str,
    session_id: str,
    history: SessionHistory | None,
    changed: str | None = None,
) -> Collection[Passage]:
    """Re-indexes a session's documents for search: all, or those of the `changed` one's kind.

    It takes the newest version of each and the newest signed one, which members may read.
    """
    rows = issuing.versions(conn, peer_id, session_id)
    records = [Record.from_signed_json(row.sealed) for row in rows]
    title = title_of(changed) if changed else None
    unique_passages = {
        (passage.name, passage.text): passage
        for passage in document_passages(records, history, title)
    }
    search_index.put_documents(conn, session_id, unique_passages.values(), title)
    return unique_passages.values()


def drop_from_index(conn: Connection, session_id: str, names: Collection[str]) -> None:
    for name in names:
        search_index.put_documents(conn, session_id, (), title_of(name))
    search_index.erase_deleted_words(conn)


def document_passages(
    records: list[Record], history: SessionHistory | None, title: str | None = None
) -> Iterator[Passage]:
    """Yields the passages of all a session's documents, or only of those with this `title`."""
    for record in _versions_to_index(records):
        if title in (None, title_of(record.name)):
            for_members = record.name in FOR_MEMBERS and record.next_signer is None
            for line in filter(None, _lines(record, history)):
                yield Passage(
                    "document", line, record.issued_at, title_of(record.name), for_members
                )
    if history:
        yield from _sealed_passages(history, {record.name for record in records}, title)


def _versions_to_index(records: list[Record]) -> list[Record]:
    """The newest version of each document, and its newest fully signed version."""
    newest_versions = {record.name: record for record in records}
    signed_versions = {record.name: record for record in records if record.next_signer is None}
    unsigned_versions = [
        record for record in newest_versions.values() if record.next_signer is not None
    ]
    return [*unsigned_versions, *signed_versions.values()]


def _sealed_passages(
    history: SessionHistory, issued_names: set[str], title: str | None
) -> Iterator[Passage]:
    """Yields the passages of the sealed report's documents that have no issued version."""
    if not history.facts:
        return
    for name in issuable_names(history):
        is_only_sealed = name in IN_SEALED_REPORT and name not in issued_names
        if is_only_sealed and title in (None, title_of(name)):
            for line in filter(None, _sealed_lines(name, history)):
                yield Passage("document", line, history.facts.ended_at, title_of(name), False)


def _sealed_lines(name: str, history: SessionHistory) -> list[str]:
    with suppress(*DATA_ERRORS), in_wording(history.state.convened.wording):
        return list(lines_of(sealed_document(name, history)))
    return []


def _lines(record: Record, history: SessionHistory | None) -> list[str]:
    """Returns a document's lines to index, from its record alone if the log is unusable."""
    if history:
        with suppress(*DATA_ERRORS), in_wording(history.state.convened.wording):
            return list(lines_of(document_of(record, history)))
    kind = kind_of(record.name)
    number = record.number
    number_line = (
        format_document_number(kind, [(kind, number)]) if number and kind in SYMBOLS else ""
    )
    return [number_line, *"\n".join(record.texts.values()).splitlines()]


def lines_of(document: Document) -> Iterator[str]:
    """Yields a document's searchable lines: heading, paragraphs, table rows and signers."""
    doc = document
    yield _join_with_dots(
        (doc.title, doc.number, doc.subject, doc.place_date, doc.issuer, doc.superior)
    )
    yield doc.addressee
    for block in (*doc.blocks, *doc.annex):
        match block:
            case Heading() | Paragraph():
                yield plain(block)
            case Aside():
                yield from (f"{block.heading}: {plain(line)}" for line in block.paragraphs)
            case Table():
                yield from map(_join_with_dots, (block.head, *block.rows))
    signers = (" ".join((*signer.lines, signer.name)) for signer in (doc.left, doc.right) if signer)
    yield _join_with_dots((*signers, *doc.recipients))
    yield doc.footer


def _join_with_dots(parts: Iterable[str]) -> str:
    """Joins the parts with a dot, so that adjacent numbers are not read as one."""
    return " · ".join(filter(None, parts))
