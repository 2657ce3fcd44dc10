"""Verifies a signed document against the session log: its signers and its text."""

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from pathlib import Path

from server.base.texts import in_wording, say
from server.documents.issuing import decided_check, offline_check
from server.documents.issuing.drafting import document_of, sealed_document, sets_apart
from server.documents.issuing.kinds import (
    IN_SEALED_REPORT,
    OFFICES,
    UNUSABLE_LOG_ERRORS,
    SessionHistory,
    fold_history,
    issuable_names,
    kind_of,
    signers_of,
    title_of,
)
from server.documents.issuing.record import Record
from server.documents.issuing.text_check import first_difference, lacks_words
from server.documents.signatures import isolation
from server.documents.signatures.messages import SignatureFault, VisibleText
from server.session.log.chain import Entry
from server.session.log.events import Convened
from server.verify.files.documents import quoted
from server.verify.findings import Finding, Level


def parse_log_entries(log: bytes) -> list[Entry]:
    return [Entry(**json.loads(raw)) for raw in log.split(b"\n")[:-1]]


def convened_of(log: bytes) -> Convened:
    """Parses the log's first entry, Convened. Raises ValueError, KeyError or TypeError."""
    event = Entry(**json.loads(log.partition(b"\n")[0])).logged().event
    if not isinstance(event, Convened):
        raise ValueError(event.TYPE)
    return event


def verify_dossier_document(
    sealed: bytes, file: bytes, log: bytes, now: datetime, trust_dir: Path | None = None
) -> list[Finding]:
    """Verifies a document's signatures and, unless `log` is empty (destroyed), its text.

    The caller must check that minutes, report and addendum are the sealed ones.
    """
    findings = offline_check.verify_signed_document(sealed, file, now, trust_dir)
    if not log or any(finding.level == "broken" for finding in findings):
        return findings
    record = Record.from_signed_json(sealed)
    finding = compare_with_log(record, file, log)
    of = {"title": record.title, "version": record.version}
    return [
        *findings,
        Finding(finding.level, say("issuing.found.of", **of, sentence=finding.sentence)),
    ]


def compare_with_log(record: Record, file: bytes, log: bytes, as_sealed: str = "") -> Finding:
    """Checks that the text and the signers of a document are those that the log gives.

    `as_sealed` is its hash in a report whose text is checked separately. Blocks on the
    subprocess that reads the PDF.
    """
    try:
        finding = _compare(record, file, parse_log_entries(log), as_sealed)
        with in_wording(convened_of(log).wording):
            mislabelled = finding.level == "ok" and record.title != title_of(record.name)
    except SignatureFault as fault:
        return Finding("unchecked", fault.sentence)
    except UNUSABLE_LOG_ERRORS:
        return _finding("unchecked", "not_drafted")
    return _finding("unchecked", "not_drafted") if mislabelled else finding


def _compare(record: Record, file: bytes, entries: Sequence[Entry], as_sealed: str) -> Finding:
    name = record.name
    if record.seq > len(entries) or entries[record.seq - 1].hash != record.head:
        return _finding("broken", "other_log")
    if name in ("summons", "addendum"):
        entries = entries[: record.seq]
    course = fold_history(entries)
    numbered = dict(course.state.numbers).get(name, record.number)
    if name not in issuable_names(course) or numbered != record.number:
        return _finding("broken", "other_log")
    printed = record.printed_signers
    named_rightly = printed == signers_of(course, name, [signer.person for signer in printed])
    if not named_rightly or not _passed_lawfully(record, course):
        return _finding("broken", "other_signers")
    finding = _check_text(record, file, entries, course, as_sealed)
    return Finding(finding.level, " ".join((finding.sentence, *_substitute_notes(record, course))))


def _passed_lawfully(record: Record, course: SessionHistory) -> bool:
    """Whether signatures were validly reassigned: the writer's waived, or to an official member."""
    sides = {passed.signer.left for passed in record.passed}
    expected = [signer for signer in record.printed_signers if signer.left not in sides]
    if False in sides:
        person, state = record.signers[-1].person, course.state
        if person not in state.members or not state.members[person].line.official:
            return False
        expected.append(replace(record.printed_signers[-1], person=person, name=state.name(person)))
    return list(record.signers) == expected


def _substitute_notes(record: Record, course: SessionHistory) -> list[str]:
    last = record.signers[-1]
    if (
        last == record.printed_signers[-1]
        or course.state.members[last.person].line.title in OFFICES
    ):
        return []
    return [say("signers.new_leader", name=last.name)]


def _check_text(
    record: Record, file: bytes, entries: Sequence[Entry], course: SessionHistory, as_sealed: str
) -> Finding:
    if record.name in IN_SEALED_REPORT and as_sealed:
        same = as_sealed == record.unsigned_sha256
        return _finding("ok", "sealed") if same else _finding("broken", "not_sealed")
    return _check_wording(record, entries, course, isolation.read_visible_text(file))


def pdf_matches_log(name: str, file: bytes, log: bytes) -> bool:
    """Whether an unsigned PDF of a sealed report matches the log. Blocks on a subprocess."""
    try:
        entries, printed = parse_log_entries(log), isolation.read_visible_text(file, bare=True)
    except SignatureFault:
        return False
    for version in convened_of(log).accepted_wordings:
        with in_wording(version):
            if first_difference(sealed_document(name, fold_history(entries)), printed) is None:
                return True
    return False


def _check_wording(
    record: Record, entries: Sequence[Entry], course: SessionHistory, printed: VisibleText
) -> Finding:
    own, *others = course.state.convened.accepted_wordings
    with in_wording(own):
        document = document_of(record, course)
        passage = first_difference(document, printed)
    if excess := decided_check.excess_correction(record, course):
        return excess
    if passage is None or any(_has_wording(other, record, entries, printed) for other in others):
        if record.name in IN_SEALED_REPORT:
            return _finding("ok", "worded")
        return decided_check.declared_changes(record, course)
    if sets_apart(course, record) and (
        altered := decided_check.alteration(course, record, document, printed, passage)
    ):
        return altered
    # Another version may word the rest otherwise; what was voted, every version quotes.
    corrected = decided_check.declared_corrections(record, course)
    quotes_votes = kind_of(record.name) in ("resolution", "decision") and not corrected
    for vote in course.ended.votes if quotes_votes else ():
        with in_wording(own):
            lacking = lacks_words(document, printed, vote.text)
        if lacking:
            return Finding("broken", say("issuing.found.not_voted", words=quoted(vote.text)))
    return _finding("unchecked", "not_drafted", say("issuing.found.from", words=quoted(passage)))


def _has_wording(
    version: int, record: Record, entries: Sequence[Entry], printed: VisibleText
) -> bool:
    with in_wording(version):
        return first_difference(document_of(record, fold_history(entries)), printed) is None


def _finding(level: Level, key: str, *more: str) -> Finding:
    return Finding(level, " ".join((say(f"issuing.found.{key}"), *more)))
