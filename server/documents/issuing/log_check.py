"""Verifies a signed document against the session log: its signers and its text."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from pathlib import Path

from server.base.texts import in_wording
from server.base.user_text import shorten
from server.documents.issuing import offline_check
from server.documents.issuing.corrections import Correction, corrections_of
from server.documents.issuing.decided import Passage
from server.documents.issuing.drafting import (
    decided_passages,
    document_of,
    editable_texts,
    later_texts,
    sealed_document,
    sets_apart,
)
from server.documents.issuing.kinds import (
    IN_SEALED_REPORT,
    OFFICES,
    SessionHistory,
    fold_history,
    in_session_wording,
    issuable_names,
    kind_of,
    signers_of,
    title_of,
)
from server.documents.issuing.later_text import changes_in_words
from server.documents.issuing.record import Record, of_document
from server.documents.issuing.text_check import (
    altered_table_row,
    first_difference,
    lacks_words,
    letter_balance,
)
from server.documents.signatures import isolation
from server.documents.signatures.messages import SignatureFault, VisibleText
from server.session.log import events
from server.session.log.chain import Entry
from server.session.log.received import convened_of, parse_log_entries
from server.session.minutes.document import Document
from server.verify.catalogue import phrase
from server.verify.files.documents import quoted
from server.verify.findings import Finding, finding
from server.verify.malformed import DATA_ERRORS
from voting.translatable import join

MAX_QUOTED = 200  # characters of each passage that was added
MAX_RECIPIENTS = 600  # maximum characters in a document's list of recipients


def verify_dossier_document(
    sealed: bytes, file: bytes, log: bytes, now: datetime, trust_dir: Path | None = None
) -> list[Finding]:
    """Verifies an archived document's signatures, and its text unless the log was destroyed.

    The caller must check that minutes, report and addendum are those in the signed report package.
    """
    findings = offline_check.verify_signed_document(sealed, file, now, trust_dir)
    if not log or any(check.level == "broken" for check in findings):
        return findings
    record = Record.from_signed_json(sealed)
    check = compare_with_log(record, file, log)
    return [*findings, of_document(record.title, record.version, check)]


def compare_with_log(record: Record, file: bytes, log: bytes, as_sealed: str = "") -> Finding:
    """Checks that the text and the signers of a document are those that the log gives.

    `as_sealed` is its hash in a report whose text is checked separately. Blocks on the
    subprocess that reads the PDF.
    """
    try:
        check = _compare(record, file, parse_log_entries(log), as_sealed)
        with in_wording(convened_of(log).wording):
            mislabelled = check.level == "ok" and record.title != title_of(record.name)
    except SignatureFault as fault:
        return finding("issuing.unchecked", sentence=fault.sentence)
    except DATA_ERRORS:
        return finding("issuing.unreadable_source")
    return finding("issuing.not_drafted") if mislabelled else check


def _compare(record: Record, file: bytes, entries: Sequence[Entry], as_sealed: str) -> Finding:
    name = record.name
    if record.seq > len(entries) or entries[record.seq - 1].hash != record.head:
        return finding("issuing.other_log")
    if name in ("summons", "addendum"):
        entries = entries[: record.seq]
    history = fold_history(entries)
    numbered = dict(history.state.numbers).get(name, record.number)
    if name not in issuable_names(history) or numbered != record.number:
        return finding("issuing.other_log")
    printed = record.printed_signers
    named_rightly = printed == signers_of(history, name, [signer.person for signer in printed])
    if not named_rightly or not _passed_lawfully(record, history):
        return finding("issuing.other_signers")
    check = _check_text(record, file, entries, history, as_sealed)
    return _extended(check, *_substitute_notes(record, history))


def _passed_lawfully(record: Record, history: SessionHistory) -> bool:
    """Whether every change of a document's signers was allowed.

    The minute-taker's signature may only be waived; the other may only pass to a full member.
    """
    sides = {passed.signer.left for passed in record.passed}
    expected = [signer for signer in record.printed_signers if signer.left not in sides]
    if False in sides:
        person = record.signers[-1].person
        state = history.state
        if person not in state.members or not state.members[person].line.official:
            return False
        expected.append(replace(record.printed_signers[-1], person=person, name=state.name(person)))
    return list(record.signers) == expected


def _substitute_notes(record: Record, history: SessionHistory) -> list[str]:
    last = record.signers[-1]
    if (
        last == record.printed_signers[-1]
        or history.state.members[last.person].line.title in OFFICES
    ):
        return []
    return [phrase("issuing.new_leader", name=last.name)]


def _check_text(
    record: Record, file: bytes, entries: Sequence[Entry], history: SessionHistory, as_sealed: str
) -> Finding:
    if record.name in IN_SEALED_REPORT and as_sealed:
        same = as_sealed == record.unsigned_sha256
        return finding("issuing.sealed") if same else finding("issuing.not_sealed")
    return _check_wording(record, entries, history, isolation.read_visible_text(file))


def pdf_matches_log(name: str, file: bytes, log: bytes) -> bool:
    """Whether an unsigned PDF of a sealed report matches the log. Blocks on a subprocess.

    Raises SignatureFault if the machine could not read it.
    """
    try:
        entries = parse_log_entries(log)
        printed = isolation.read_visible_text(file, bare=True)
    except SignatureFault as fault:
        if "machine" in fault.params:
            raise
        return False
    for version in convened_of(log).accepted_wordings:
        with in_wording(version):
            if first_difference(sealed_document(name, fold_history(entries)), printed) is None:
                return True
    return False


def _check_wording(
    record: Record, entries: Sequence[Entry], history: SessionHistory, printed: VisibleText
) -> Finding:
    own, *others = history.state.convened.accepted_wordings
    with in_wording(own):
        document = document_of(record, history)
        passage = first_difference(document, printed)
    if excess := excess_correction(record, history):
        return excess
    if passage is None or any(_has_wording(other, record, entries, printed) for other in others):
        if record.name in IN_SEALED_REPORT:
            return finding("issuing.worded")
        return declared_changes(record, history)
    if sets_apart(history, record) and (
        altered := alteration(history, record, document, printed, passage)
    ):
        return altered
    # Another version may word the rest otherwise; what was voted, every version quotes.
    corrected = declared_corrections(record, history)
    quotes_votes = kind_of(record.name) in ("resolution", "decision") and not corrected
    for vote in history.ended.votes if quotes_votes else ():
        with in_wording(own):
            lacking = lacks_words(document, printed, vote.text.raw)
        if lacking:
            return finding("issuing.not_voted", words=quoted(vote.text.raw))
    return _extended(finding("issuing.not_drafted"), phrase("issuing.from", words=quoted(passage)))


def _has_wording(
    version: int, record: Record, entries: Sequence[Entry], printed: VisibleText
) -> bool:
    with in_wording(version):
        return first_difference(document_of(record, fold_history(entries)), printed) is None


def _extended(check: Finding, *more: str) -> Finding:
    sentence = join((check.sentence, *more))
    return finding(f"issuing.{check.level}", sentence=sentence) if more else check


def declared_corrections(record: Record, history: SessionHistory) -> list[Correction]:
    if not (record.corrects and sets_apart(history, record)):
        return []
    return list(corrections_of(decided_passages(history, record.name), record.texts))


def excess_correction(record: Record, history: SessionHistory) -> Finding | None:
    """Returns a finding if the record has a correction that the server should have refused."""
    for correction in declared_corrections(record, history):
        excess = correction.excess or (
            None if record.version > 1 and record.reason else "no_reason"
        )
        if excess:
            why = phrase(f"issuing.excess_{excess}")
            return finding("issuing.not_form", why=why, **_described(correction))
    return None


def declared_changes(record: Record, history: SessionHistory) -> Finding:
    """Returns a valid document's verification result, listing its corrections and additions."""
    corrections = declared_corrections(record, history)
    added = _added(record, history)
    if not corrections:
        return _extended(finding(f"issuing.{_agreement(record, history)}"), *added)
    listed = (
        phrase(
            "issuing.weighty" if correction.weighty else "issuing.respelled",
            **_described(correction),
        )
        for correction in corrections
    )
    return _extended(finding("issuing.corrected", reason=record.reason), *listed, *added)


def _agreement(record: Record, history: SessionHistory) -> str:
    if not sets_apart(history, record):
        return "drafted"
    if later_texts(history, record.name, record.texts):
        return "set_apart"
    return "verbatim" if decided_passages(history, record.name) else "worded"


@in_session_wording
def alteration(
    history: SessionHistory, record: Record, document: Document, printed: VisibleText, row: str
) -> Finding | None:
    """Returns a finding if the PDF alters decided text; `row` is the first differing line."""
    passages = decided_passages(history, record.name)
    convened = history.state.convened
    for passage in passages:
        if any(lacks_words(document, printed, line) for line in _lines(passage, record)):
            return _altered(passage)
    if len(convened.accepted_wordings) > 1 or convened.wording > events.WORDING:
        return None  # the sentences around them are not known for certain
    if cells := altered_table_row(document, printed, row):
        task = (
            passage
            for passage in passages
            if cells[:2] == (passage.label, passage.marked(record.texts))
        )
        name = next((passage.name for passage in task), phrase("issuing.table"))
        words = quoted(" | ".join(filter(None, cells)))
        return finding("issuing.altered", name=name, words=words)
    lacking, surplus = letter_balance(document, printed)
    at = next(_printed_in(row, passages, record), None)
    if at and lacking:
        return _altered(at)
    if surplus and not lacking:
        return finding("issuing.inserted", place=at.name if at else f"“{quoted(row)}”")
    return None


def _lines(passage: Passage, record: Record) -> list[str]:
    return list(filter(None, passage.marked(record.texts).splitlines()))


def _printed_in(row: str, passages: Sequence[Passage], record: Record) -> Iterator[Passage]:
    for passage in passages:
        words = passage.marked(record.texts)
        forms = (words, *_lines(passage, record))
        if any(row in (form, f"{passage.label} {form}") for form in forms):
            yield passage


def _altered(passage: Passage) -> Finding:
    return finding("issuing.altered", name=passage.name, words=quoted(passage.words))


def _described(correction: Correction) -> dict[str, str]:
    changes = shorten(changes_in_words(correction), MAX_QUOTED)
    return {"name": correction.passage.name, "changes": changes}


def _added(record: Record, history: SessionHistory) -> list[str]:
    """Returns a sentence quoting each field that the secretary changed from its default.

    The recipients are quoted at greater length, as the page does not mark them as added.
    """
    written = (
        (field.key, " ".join(record.texts[field.key].split()))
        for field in editable_texts(history, record.name)
        if record.texts.get(field.key, field.proposed) != field.proposed
    )
    return [
        phrase(
            "issuing.added",
            words=shorten(words, MAX_RECIPIENTS if key == "recipients" else MAX_QUOTED),
        )
        for key, words in written
        if words
    ]
