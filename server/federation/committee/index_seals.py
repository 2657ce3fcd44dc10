"""Seals the figures and search text that were derived from a report, with a keyed hash.

While the stored rows match their seal, nobody has changed them, so a verdict need not derive them
from the report again.
"""

import json
from collections.abc import Iterable, Mapping
from dataclasses import asdict
from typing import Any

from server.base.keys import Keyring
from server.base.release import VERSION
from server.base.search_terms import Passage
from server.base.times import to_text
from server.documents.issuing.queries import issuing
from server.documents.reports.bundle import PackageUnusable, ReportPackage, verify_report_package
from server.documents.search import queries as search_index
from server.federation.queries import own_records
from server.store.database import Connection
from server.store.federation import index_seals, peer_keys
from server.store.tables.oversight import InboxRow
from voting.signing import PublicKey


def seal_index(
    conn: Connection,
    keys: Keyring,
    peer_id: str,
    package: ReportPackage,
    figures: Any,
    passages: Iterable[Passage],
) -> None:
    """Seals the values as computed, not as read back. A forged report gets no seal."""
    try:
        verify_report_package(package, map(PublicKey.from_text, peer_keys.keys_of(conn, peer_id)))
    except PackageUnusable:
        return
    session_id = package.manifest["session"]
    sources = _sources(conn, peer_id, session_id, package.sha256)
    seal = _seal(keys, sources, figures, map(search_index.row_of, passages))
    index_seals.put(conn, session_id, seal)


def has_unsealed_index(conn: Connection, keys: Keyring, report: InboxRow) -> bool:
    """Returns whether stored rows may differ from what this release derives from the records."""
    summary = own_records.summary_of(conn, report.session_id)
    if summary is None:  # not yet indexed
        return False
    sources = _sources(conn, report.peer_id, report.session_id, report.sha256)
    rows = map(asdict, own_records.passages_of(conn, report.session_id))
    return index_seals.get(conn, report.session_id) != _seal(keys, sources, summary.figures, rows)


def _sources(conn: Connection, peer_id: str, session_id: str, sha256: str) -> list[str]:
    documents = issuing.versions(conn, peer_id, session_id)
    return [session_id, sha256, *(document.sealed for document in documents)]


def _seal(
    keys: Keyring, sources: list[str], figures: Any, rows: Iterable[Mapping[str, Any]]
) -> str:
    passages = {
        (row["kind"], row["name"], row["text"], row["words"], to_text(row["at"])) for row in rows
    }
    text = json.dumps([VERSION, sources, figures, sorted(passages)], sort_keys=True)
    return keys.mac("index-seal", text.encode())
