"""Checks a received session's stored figures and search passages against its signed records.

What differs is indexed again, and recorded as a fault of this installation's database.
"""

import hashlib
from collections import OrderedDict
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass
from typing import Any

from server.base.errors import Unavailable
from server.base.threads import in_thread_pool
from server.base.times import to_text
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.documents.issuing.search_passages import document_passages
from server.documents.reports.bundle import PackageUnusable, unpack_report, verify_report_package
from server.documents.search import queries as search_index
from server.federation.committee.decisions import record_fault
from server.federation.queries import own_records
from server.oversight.desk.indexing import (
    INDEX_VERSION,
    IndexEntry,
    index_report,
    store_index_entry,
)
from server.oversight.desk.queries import UnsummarisedSession
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peer_keys, peers
from server.store.tables.oversight import InboxRow
from voting.signing import PublicKey

MAX_CACHED = 500  # sessions, each with eight bytes for a passage
_Sources = tuple[str, ...]  # the report's SHA-256, and the signed record of each document


@dataclass(frozen=True, slots=True)
class _Expected:
    figures: Any
    logged: frozenset[int]  # digests of the log's passages
    issued: frozenset[int]  # and of the documents'


_cache: OrderedDict[bytes, _Expected] = OrderedDict()


async def check_index(services: CoreServices, session_id: str) -> list[own_records.Part]:
    """Checks and repairs a session's figures and search index; returns the repaired parts.

    Checks nothing if the report is missing or invalid, which the verdict shows.
    """
    database = services.database
    row = await database.read(peers.received, session_id)
    if row is None:
        return []
    sources = await database.read(_sources, row)
    key = hashlib.sha256(repr(sources).encode()).digest()
    expected = _cache.pop(key, None)
    if expected is None:
        if (entry := await _index_signed_report(services, row)) is None:
            return []
        expected = await in_thread_pool(_expect, entry, sources)
    _cache[key] = expected
    if len(_cache) > MAX_CACHED:
        _cache.popitem(last=False)
    if not await database.read(_differences, row, sources, expected):
        return []
    entry = await _index_signed_report(services, row)

    def repair(conn: Connection) -> list[own_records.Part]:
        peers.inbox_row(conn, row.peer_id, session_id, lock=True)
        parts = _differences(conn, row, sources, expected)
        stored = own_records.summary_of(conn, session_id)
        if entry is None or stored is None or not parts:
            return []
        kwargs = {name: getattr(stored, name) for name in UnsummarisedSession.__dataclass_fields__}
        kwargs["version"] = row.number
        store_index_entry(conn, UnsummarisedSession(**kwargs), entry)
        if (stored.version, stored.reckoning) != (row.number, INDEX_VERSION):
            return []  # the worker was about to replace it
        for part in parts:
            record_fault(conn, row, part, services.clock())
        return parts

    return await database.write(repair)


def _sources(conn: Connection, row: InboxRow) -> _Sources:
    newest = peers.inbox_row(conn, row.peer_id, row.session_id) or row
    documents = issuing.versions(conn, row.peer_id, row.session_id)
    return newest.sha256, *(document.sealed for document in documents)


async def _index_signed_report(services: CoreServices, row: InboxRow) -> IndexEntry | None:
    keys = await services.database.read(peer_keys.keys_of, row.peer_id)
    try:
        package = await in_thread_pool(unpack_report, await services.blobs.get(row.blob))
        await in_thread_pool(verify_report_package, package, map(PublicKey.from_text, keys))
    except BlobMissing, PackageUnusable, Unavailable:
        return None
    if package.sha256 != row.sha256:
        return None
    return await in_thread_pool(index_report, row.session_id, package)


def _expect(entry: IndexEntry, sources: _Sources) -> _Expected:
    records = [Record.from_signed_json(sealed) for sealed in sources[1:]]
    # A document that came while the report was unreadable was indexed without the log.
    issued = (*document_passages(records, entry.history), *document_passages(records, None))
    logged = map(search_index.row_of, entry.passages)
    issued_rows = map(search_index.row_of, issued)
    return _Expected(entry.figures, _digests(logged), _digests(issued_rows))


def _digests(rows: Iterable[Mapping[str, Any]]) -> frozenset[int]:
    """Hashes search rows for comparison in this process, where `hash` has a secret seed."""
    return frozenset(
        hash((row["kind"], row["name"], row["text"], row["words"], to_text(row["at"])))
        for row in rows
    )


def _differences(
    conn: Connection, row: InboxRow, sources: _Sources, expected: _Expected
) -> list[own_records.Part]:
    """Lists which of a session's stored figures and search text differ from its signed records.

    Empty if the session is not yet indexed, or the records changed meanwhile.
    """
    stored = own_records.summary_of(conn, row.session_id)
    passages = own_records.passages_of(conn, row.session_id)
    if stored is None or sources != _sources(conn, row) or sources[0] != row.sha256:
        return []
    logged = _digests(asdict(passage) for passage in passages if passage.kind != "document")
    issued = _digests(asdict(passage) for passage in passages if passage.kind == "document")
    same: dict[own_records.Part, bool] = {
        "figures": stored.figures == expected.figures,
        "passages": logged == expected.logged and issued <= expected.issued,
    }
    return [part for part, equal in same.items() if not equal]
