"""Builds the API listing of document versions, at the cell and the committee. Pure."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Any

from server.documents.issuing.corrections import Correction
from server.documents.issuing.drafting import later_texts, sets_apart
from server.documents.issuing.kinds import (
    REQUIRED_DOCUMENTS,
    SessionHistory,
    decisions,
    kind_of,
    title_of,
)
from server.documents.issuing.later_text import label_of
from server.documents.issuing.log_check import declared_corrections
from server.documents.issuing.models import (
    ChangedWords,
    IssuedCorrection,
    IssuedDocument,
    IssuedDocuments,
    IssuedFinding,
    IssuedVersion,
    LaterText,
)
from server.documents.issuing.record import Record
from server.documents.issuing.session_documents import DocumentVersion, due_at
from server.documents.issuing.stored_findings import stored_finding
from server.session.log.resolution_difference import word_runs
from server.session.minutes.numbers import SYMBOLS, format_document_number
from server.verify.catalogue import row_of
from server.verify.malformed import DATA_ERRORS


def document_listing(
    history: SessionHistory,
    name: str,
    versions: Sequence[DocumentVersion],
    base: str,
    reader: str = "",
) -> IssuedDocument:
    kind = kind_of(name)
    last = versions[-1].record if versions else None
    number = last.number if last else dict(history.state.numbers).get(name)
    vote = decisions(history).get(name)
    return IssuedDocument(
        name=name,
        title=title_of(name),
        about=vote.text.raw if vote else "",
        number=format_document_number(kind, [(kind, number)]) if number and kind in SYMBOLS else "",
        owed=name in REQUIRED_DOCUMENTS,
        outdated=last is not None and last.seq < history.summoned_seq,
        versions=[
            _version(history, version, base, reader if version.record is last else "")
            for version in reversed(versions)
        ],
    )


def listing_without_log(
    name: str, versions: Sequence[DocumentVersion], base: str
) -> IssuedDocument:
    """Lists a received document's versions where the session's log cannot be read."""
    return IssuedDocument(
        name=name,
        title=title_of(name),
        number="",
        owed=name in REQUIRED_DOCUMENTS,
        versions=[_version_as_signed(version, base, "") for version in reversed(versions)],
    )


def _version(
    history: SessionHistory, version: DocumentVersion, base: str, reader: str
) -> IssuedVersion:
    later_changes = _after_the_session(history, version.record)
    return _version_as_signed(version, base, reader).model_copy(update=later_changes)


def _version_as_signed(version: DocumentVersion, base: str, reader: str) -> IssuedVersion:
    record = version.record
    row = version.row
    signer = version.record.next_signer
    is_mine = signer is not None and signer.person == reader
    return IssuedVersion(
        version=record.version,
        issued_at=record.issued_at,
        reason=record.reason,
        sha256=record.sha256,
        url=f"{base}/issued/{record.name}/{record.version}",
        waits_for=signer.name if signer else "",
        signatures=record.signed,
        signed_by=[one.name for one in record.named_signers[: record.signed]],
        mine=is_mine,
        mine_later=not is_mine and any(later.person == reader for later in record.unsigned[1:]),
        findings=list(map(_finding, row.findings)) if row else [],
        received_at=row.received_at if row else None,
        error=version.error,
    )


def _finding(stored: Mapping[str, Any]) -> IssuedFinding:
    """Converts a stored verification result for the API, inferring if it is about a certificate."""
    level = stored["level"]
    words = stored_finding(stored["sentence"])
    begins, _, rest = row_of("issuing.valid").vi.partition("{name}")
    valid = level in ("ok", "note") and words.startswith(begins) and rest.split("{")[0] in words
    return IssuedFinding(level=level, sentence=words, about="certificate" if valid else "other")


def _after_the_session(history: SessionHistory, record: Record) -> dict[str, object]:
    """Returns a version's corrections and later additions; empty if the log is unusable."""
    with suppress(*DATA_ERRORS):
        later = later_texts(history, record.name, record.texts)
        return {
            "corrections": list(map(_correction, declared_corrections(record, history))),
            "later": [LaterText(label=label_of(key), text=words) for key, words in later.items()],
            "set_apart": sets_apart(history, record) or not later,
        }
    return {}


def _correction(correction: Correction) -> IssuedCorrection:
    difference = word_runs(correction.passage.words, correction.words)
    runs = [ChangedWords(kind=run.kind, text=run.text) for run in difference]
    return IssuedCorrection(name=correction.passage.title, runs=runs, weighty=correction.weighty)


def session_listing(
    history: SessionHistory, documents: list[IssuedDocument], now: datetime
) -> IssuedDocuments:
    """Builds a session's document list, with the deadline if a required one is unsigned."""
    owed = [
        document
        for document in documents
        if document.owed and all(v.waits_for for v in document.versions)
    ]
    due = due_at(history) if owed else None
    title = history.state.convened.title
    return IssuedDocuments(
        title=title, due_at=due, overdue=bool(due and due < now), documents=documents
    )
