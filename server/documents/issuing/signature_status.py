"""Finds a session's missing, overdue or faulty signed documents for the committee."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from server.base.times import stamp_vi
from server.documents.issuing.kinds import (
    REQUIRED_DOCUMENTS,
    SessionHistory,
    issuable_names,
    title_of,
)
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record, of_document, passing_findings
from server.documents.issuing.session_documents import due_at
from server.documents.issuing.stored_findings import stored_finding
from server.store.database import Connection
from server.store.federation import verdicts
from server.store.tables.documents import IssuedDocumentRow
from server.verify.findings import Finding, finding
from voting.translatable import join, transform

SERVER_KEY = "signature.server_key"
Rows = Sequence[IssuedDocumentRow]  # the oldest version first


@dataclass(frozen=True, slots=True)
class RequiredDocuments:
    versions: Mapping[str, int]  # the minimum version of each document, by name
    due: datetime


def required_documents(history: SessionHistory) -> RequiredDocuments | None:
    """Returns the documents that a session must sign and their deadline, or None without one.

    A session convened under a release without digital signatures requires none.
    """
    due = due_at(history)
    state = history.state
    if due is None:
        return None
    signs = any(rule["key"] == SERVER_KEY for rule in state.convened.rules["rules"])
    versions = {name: 1 for name in issuable_names(history) if signs and name in REQUIRED_DOCUMENTS}
    if "addendum" in versions:
        versions["addendum"] = state.corrections[-1].version
    return RequiredDocuments(versions, due)


def missing_documents(owed: RequiredDocuments, rows: Rows) -> list[str]:
    """Returns the required documents that have not arrived, or have not been checked yet."""
    here = {row.name: row.version for row in rows if row.findings}
    return [name for name, version in owed.versions.items() if here.get(name, 0) < version]


def _titles(names: Iterable[str]) -> str:
    return transform(join(map(title_of, names), ", "), str.lower)


def overdue_findings(owed: RequiredDocuments | None, rows: Rows, now: datetime) -> list[Finding]:
    """Returns a note, not a fault, if required documents are missing after the deadline."""
    if owed is None or now <= owed.due or not (names := missing_documents(owed, rows)):
        return []
    return [finding("issuing.unsigned", titles=_titles(names), due=stamp_vi(owed.due))]


def awaited_notes(owed: RequiredDocuments | None, rows: Rows) -> Iterator[Finding]:
    """Yields a note while required documents are missing, whatever their deadline."""
    if owed and (names := missing_documents(owed, rows)):
        yield finding("issuing.awaited", titles=_titles(names))


def _from_stored(row: IssuedDocumentRow, stored: Mapping[str, str]) -> Finding:
    check = finding(f"issuing.{stored['level']}", sentence=stored_finding(stored["sentence"]))
    return of_document(title_of(row.name), row.version, check)


def document_faults(rows: Rows) -> Iterator[Finding]:
    """Yields the failed or inconclusive checks of each document's newest version."""
    for row in {row.name: row for row in rows}.values():
        for stored in row.findings:
            if stored["level"] in ("broken", "unchecked"):
                yield _from_stored(row, stored)


def correction_notes(rows: Rows) -> Iterator[Finding]:
    """Yields a note on the spelling corrections in each document's newest version."""
    for row in {row.name: row for row in rows}.values():
        if Record.from_signed_json(row.sealed).corrects:
            for stored in row.findings:
                if stored.get("about") == "text" and stored["level"] == "note":
                    yield _from_stored(row, stored)


def passed_signatures(rows: Rows) -> Iterator[Finding]:
    """Yields a finding for each reassigned signature of each document's newest version."""
    for row in {row.name: row for row in rows}.values():
        for note in passing_findings(Record.from_signed_json(row.sealed)):
            yield of_document(title_of(row.name), row.version, note)


def update_signature_summary(conn: Connection, peer_id: str, session_id: str) -> None:
    """Caches whether a session's signed documents are broken, unchecked or missing.

    The committee's dashboard is read too often to compute this each time.
    """
    verdicts.mark_stale(conn, peer_id, session_id)
    if stored := issuing.owed(conn, session_id):
        rows = issuing.versions(conn, peer_id, session_id)
        levels = {fault.level for fault in document_faults(rows)}
        lacking = missing_documents(RequiredDocuments(stored.owed, stored.sign_by), rows)
        worst = (level for level in ("broken", "unchecked") if level in levels)
        issuing.set_signature_status(conn, session_id, next(worst, "missing" if lacking else ""))
