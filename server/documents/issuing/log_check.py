"""Verifies a signed document against the session log: its signers and its text.

The document is drafted again from the log and compared with what the PDF shows. Suppose that a
session voted "Each member gives two days of labour", and the signed resolution prints:

    those words, and the rest as drafted       ok          issuing.verbatim
    a respelling that the record declares      note        issuing.corrected
    "three days", declared as a correction     broken      issuing.not_form
    "three days", not declared                 broken      issuing.altered
    those words, and further unmarked words    broken      issuing.inserted
    those words, among reworded sentences      unchecked   issuing.not_drafted

A difference counts as broken only if no other release could have produced it.
"""

from collections.abc import Sequence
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
    Cells,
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

MAX_QUOTED = 200  # maximum characters quoted from an addition or a correction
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

    If the document belongs to a sealed report, whose text is checked separately, `as_sealed` is
    the SHA-256 of the unsigned PDF in that report. The call blocks while a subprocess reads
    the PDF.
    """
    try:
        check = _compare(record, file, parse_log_entries(log), as_sealed)
        with in_wording(convened_of(log).wording):
            has_wrong_title = check.level == "ok" and record.title != title_of(record.name)
    except SignatureFault as fault:
        return finding("issuing.unchecked", sentence=fault.sentence)
    except DATA_ERRORS:
        return finding("issuing.unreadable_source")
    return finding("issuing.not_drafted") if has_wrong_title else check


def _compare(record: Record, file: bytes, entries: Sequence[Entry], as_sealed: str) -> Finding:
    """Checks, in this order, that the log has such a document, its signers, and its text."""
    if not _was_drafted_from(record, entries):
        return finding("issuing.other_log")
    if record.name in ("summons", "addendum"):  # later entries would change these
        entries = entries[: record.seq]
    history = fold_history(entries)
    if not _is_issuable(record, history):
        return finding("issuing.other_log")
    if not (
        _prints_required_signers(record, history) and _signer_changes_are_allowed(record, history)
    ):
        return finding("issuing.other_signers")
    check = _check_text(record, file, entries, history, as_sealed)
    return _append_sentences(check, *_substitute_notes(record, history))


def _was_drafted_from(record: Record, entries: Sequence[Entry]) -> bool:
    """Whether the log has the entry that the record cites as the last one it was drafted from."""
    return record.seq <= len(entries) and entries[record.seq - 1].hash == record.head


def _is_issuable(record: Record, history: SessionHistory) -> bool:
    """Whether the session gives rise to this document, under the logged number if there is one."""
    number = dict(history.state.numbers).get(record.name, record.number)
    return record.name in issuable_names(history) and number == record.number


def _prints_required_signers(record: Record, history: SessionHistory) -> bool:
    """Whether the signers printed on the document are those that the log requires."""
    people = [signer.person for signer in record.printed_signers]
    return record.printed_signers == signers_of(history, record.name, people)


def _signer_changes_are_allowed(record: Record, history: SessionHistory) -> bool:
    """Whether every change of a document's signers was allowed.

    The minute-taker's signature, on the left, may only be waived. The one on the right may only
    pass to a full member.
    """
    passed_sides = {change.signer.left for change in record.passed}
    expected_signers = [
        signer for signer in record.printed_signers if signer.left not in passed_sides
    ]
    if any(not change.signer.left for change in record.passed):
        substitute = record.signers[-1].person
        member = history.state.members.get(substitute)
        if member is None or not member.line.official:
            return False
        name = history.state.name(substitute)
        expected_signers.append(replace(record.printed_signers[-1], person=substitute, name=name))
    return list(record.signers) == expected_signers


def _substitute_notes(record: Record, history: SessionHistory) -> list[str]:
    """Returns a note if a substitute signed whom the log does not list as a cell leader."""
    signer = record.signers[-1]
    if signer == record.printed_signers[-1]:
        return []
    if history.state.members[signer.person].line.title in OFFICES:
        return []
    return [phrase("issuing.new_leader", name=signer.name)]


def _check_text(
    record: Record, file: bytes, entries: Sequence[Entry], history: SessionHistory, as_sealed: str
) -> Finding:
    if record.name in IN_SEALED_REPORT and as_sealed:
        is_sealed_file = as_sealed == record.unsigned_sha256
        return finding("issuing.sealed") if is_sealed_file else finding("issuing.not_sealed")
    return _check_wording(record, entries, history, isolation.read_visible_text(file))


def pdf_matches_log(name: str, file: bytes, log: bytes) -> bool:
    """Whether an unsigned PDF of a sealed report matches the log. Blocks on a subprocess.

    Raises SignatureFault if the machine could not read it.
    """
    try:
        entries = parse_log_entries(log)
        pdf_text = isolation.read_visible_text(file, bare=True)
    except SignatureFault as fault:
        if "machine" in fault.params:
            raise
        return False
    for version in convened_of(log).accepted_wordings:
        with in_wording(version):
            if first_difference(sealed_document(name, fold_history(entries)), pdf_text) is None:
                return True
    return False


def _check_wording(
    record: Record, entries: Sequence[Entry], history: SessionHistory, pdf_text: VisibleText
) -> Finding:
    """Compares the PDF's text with the document that the log gives."""
    own_wording, *other_wordings = history.state.convened.accepted_wordings
    with in_wording(own_wording):
        document = document_of(record, history)
        difference = first_difference(document, pdf_text)
    if excess := excess_correction(record, history):
        return excess
    if difference is not None:
        matches_other_wording = any(
            _has_wording(wording, record, entries, pdf_text) for wording in other_wordings
        )
        if not matches_other_wording:
            return _judge_difference(record, history, document, pdf_text, difference)
    if record.name in IN_SEALED_REPORT:
        return finding("issuing.worded")
    return declared_changes(record, history)


def _judge_difference(
    record: Record,
    history: SessionHistory,
    document: Document,
    pdf_text: VisibleText,
    difference: str,
) -> Finding:
    """Returns "broken" if the PDF certainly misstates the session, and otherwise "unchecked"."""
    if sets_apart(history, record):
        alteration_finding = alteration(history, record, document, pdf_text, difference)
        if alteration_finding:
            return alteration_finding
    if vote_finding := _misquoted_vote(history, record, document, pdf_text):
        return vote_finding
    location = phrase("issuing.from", words=quoted(difference))
    return _append_sentences(finding("issuing.not_drafted"), location)


def _misquoted_vote(
    history: SessionHistory, record: Record, document: Document, pdf_text: VisibleText
) -> Finding | None:
    """Returns a finding if the PDF lacks a voted text, which every release quotes alike."""
    is_corrected = bool(declared_corrections(record, history))
    if is_corrected or kind_of(record.name) not in ("resolution", "decision"):
        return None
    for vote in history.ended.votes:
        with in_wording(history.state.convened.wording):
            is_missing = lacks_words(document, pdf_text, vote.text.raw)
        if is_missing:
            return finding("issuing.not_voted", words=quoted(vote.text.raw))
    return None


def _has_wording(
    version: int, record: Record, entries: Sequence[Entry], pdf_text: VisibleText
) -> bool:
    with in_wording(version):
        return first_difference(document_of(record, fold_history(entries)), pdf_text) is None


def _append_sentences(check: Finding, *sentences: str) -> Finding:
    """Returns a finding of the same level with further sentences appended."""
    if not sentences:
        return check
    return finding(f"issuing.{check.level}", sentence=join((check.sentence, *sentences)))


def declared_corrections(record: Record, history: SessionHistory) -> list[Correction]:
    """Returns the changes of decided text that the record itself declares."""
    if not (record.corrects and sets_apart(history, record)):
        return []
    return list(corrections_of(decided_passages(history, record.name), record.texts))


def excess_correction(record: Record, history: SessionHistory) -> Finding | None:
    """Returns a finding if the record has a correction that the server should have refused."""
    for correction in declared_corrections(record, history):
        is_explained = record.version > 1 and bool(record.reason)
        excess: str | None = correction.excess
        if not excess and not is_explained:
            excess = "no_reason"
        if excess:
            explanation = phrase(f"issuing.excess_{excess}")
            return finding("issuing.not_form", why=explanation, **_correction_params(correction))
    return None


def declared_changes(record: Record, history: SessionHistory) -> Finding:
    """Returns a valid document's verification result, listing its corrections and additions."""
    corrections = declared_corrections(record, history)
    additions = _addition_sentences(record, history)
    if not corrections:
        return _append_sentences(finding(f"issuing.{_agreement_key(record, history)}"), *additions)
    correction_sentences = map(_correction_sentence, corrections)
    return _append_sentences(
        finding("issuing.corrected", reason=record.reason), *correction_sentences, *additions
    )


def _correction_sentence(correction: Correction) -> str:
    key = "issuing.weighty" if correction.weighty else "issuing.respelled"
    return phrase(key, **_correction_params(correction))


def _agreement_key(record: Record, history: SessionHistory) -> str:
    """Returns the key of the sentence that says how much of a matching document the log proves."""
    if not sets_apart(history, record):
        return "drafted"
    if later_texts(history, record.name, record.texts):
        return "set_apart"
    return "verbatim" if decided_passages(history, record.name) else "worded"


@in_session_wording
def alteration(
    history: SessionHistory, record: Record, document: Document, pdf_text: VisibleText, row: str
) -> Finding | None:
    """Returns a finding if the PDF alters decided text; `row` is the first differing line."""
    passages = decided_passages(history, record.name)
    for passage in passages:
        if any(lacks_words(document, pdf_text, line) for line in _passage_lines(passage, record)):
            return _altered_passage_finding(passage)
    if not _wording_is_certain(history.state.convened):
        return None
    if cells := altered_table_row(document, pdf_text, row):
        return _altered_row_finding(cells, passages, record)
    missing_letters, extra_letters = letter_balance(document, pdf_text)
    differing_passage = _passage_printed_as(row, passages, record)
    if differing_passage and missing_letters:
        return _altered_passage_finding(differing_passage)
    if extra_letters and not missing_letters:
        place = differing_passage.name if differing_passage else f"“{quoted(row)}”"
        return finding("issuing.inserted", place=place)
    return None


def _wording_is_certain(convened: events.Convened) -> bool:
    """Whether this release knows exactly which sentences surround the decided text."""
    return len(convened.accepted_wordings) == 1 and convened.wording <= events.WORDING


def _altered_row_finding(cells: Cells, passages: Sequence[Passage], record: Record) -> Finding:
    """Reports a table's row, by the name of the task in it if there is one."""
    names = (
        passage.name
        for passage in passages
        if cells[:2] == (passage.label, passage.marked(record.texts))
    )
    name = next(names, phrase("issuing.table"))
    words = quoted(" | ".join(filter(None, cells)))
    return finding("issuing.altered", name=name, words=words)


def _passage_lines(passage: Passage, record: Record) -> list[str]:
    return list(filter(None, passage.marked(record.texts).splitlines()))


def _passage_printed_as(row: str, passages: Sequence[Passage], record: Record) -> Passage | None:
    """Returns the first passage of which `row` is the whole or a line, with or without label."""
    for passage in passages:
        words = passage.marked(record.texts)
        forms = (words, *_passage_lines(passage, record))
        if any(row in (form, f"{passage.label} {form}") for form in forms):
            return passage
    return None


def _altered_passage_finding(passage: Passage) -> Finding:
    return finding("issuing.altered", name=passage.name, words=quoted(passage.words))


def _correction_params(correction: Correction) -> dict[str, str]:
    changes = shorten(changes_in_words(correction), MAX_QUOTED)
    return {"name": correction.passage.name, "changes": changes}


def _addition_sentences(record: Record, history: SessionHistory) -> list[str]:
    """Returns a sentence quoting each field that the secretary changed from its default.

    The recipients are quoted at greater length, as the page does not mark them as added.
    """
    sentences: list[str] = []
    for field in editable_texts(history, record.name):
        field_text = record.texts.get(field.key, field.proposed)
        words = " ".join(field_text.split())
        if words and field_text != field.proposed:
            max_length = MAX_RECIPIENTS if field.key == "recipients" else MAX_QUOTED
            sentences.append(phrase("issuing.added", words=shorten(words, max_length)))
    return sentences
