"""Findings on a signed document's decided text: altered, corrected or added to. Pure."""

from collections.abc import Iterator, Sequence

from server.base.shortening import shorten
from server.base.texts import say
from server.documents.issuing.corrections import Correction, corrections_of
from server.documents.issuing.decided import Passage
from server.documents.issuing.drafting import (
    decided_passages,
    editable_texts,
    later_texts,
    sets_apart,
)
from server.documents.issuing.kinds import SessionHistory, in_session_wording
from server.documents.issuing.later_text import changes_in_words
from server.documents.issuing.record import Record
from server.documents.issuing.text_check import altered_table_row, lacks_words, letter_balance
from server.documents.signatures.messages import VisibleText
from server.session.log import events
from server.session.minutes.document import Document
from server.verify.files.documents import quoted
from server.verify.findings import Finding

MAX_QUOTED = 200  # characters of each passage that was added
MAX_RECIPIENTS = 600  # characters that a cell may type there


def declared_corrections(record: Record, course: SessionHistory) -> list[Correction]:
    if not (record.corrects and sets_apart(course, record)):
        return []
    return list(corrections_of(decided_passages(course, record.name), record.texts))


def excess_correction(record: Record, course: SessionHistory) -> Finding | None:
    """Returns a finding if the record has a correction that the server should have refused."""
    for correction in declared_corrections(record, course):
        excess = correction.excess or (
            None if record.version > 1 and record.reason else "no_reason"
        )
        if excess:
            why = say(f"issuing.found.excess.{excess}")
            return Finding("broken", _say("not_form", why=why, **_described(correction)))
    return None


def declared_changes(record: Record, course: SessionHistory) -> Finding:
    """Returns a finding that lists the corrections and additions of a matching document."""
    corrections, added = declared_corrections(record, course), _added(record, course)
    if not corrections:
        return Finding("ok", " ".join((_say(_agreement(record, course)), *added)))
    listed = (
        _say("weighty" if correction.weighty else "respelled", **_described(correction))
        for correction in corrections
    )
    return Finding("note", " ".join((_say("corrected", reason=record.reason), *listed, *added)))


def _agreement(record: Record, course: SessionHistory) -> str:
    if not sets_apart(course, record):
        return "drafted"
    if later_texts(course, record.name, record.texts):
        return "set_apart"
    return "verbatim" if decided_passages(course, record.name) else "worded"


@in_session_wording
def alteration(
    course: SessionHistory, record: Record, document: Document, printed: VisibleText, row: str
) -> Finding | None:
    """Returns a finding if the PDF alters decided text; `row` is the first differing line."""
    passages, convened = decided_passages(course, record.name), course.state.convened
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
        name = next((passage.name for passage in task), _say("table"))
        words = quoted(" | ".join(filter(None, cells)))
        return Finding("broken", _say("altered", name=name, words=words))
    lacking, surplus = letter_balance(document, printed)
    at = next(_printed_in(row, passages, record), None)
    if at and lacking:
        return _altered(at)
    if surplus and not lacking:
        return Finding("broken", _say("inserted", place=at.name if at else f"“{quoted(row)}”"))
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
    return Finding("broken", _say("altered", name=passage.name, words=quoted(passage.words)))


def _described(correction: Correction) -> dict[str, str]:
    changes = shorten(changes_in_words(correction), MAX_QUOTED)
    return {"name": correction.passage.name, "changes": changes}


def _added(record: Record, course: SessionHistory) -> list[str]:
    """Quotes each text that the secretary added; recipients in full, as they are not framed."""
    written = (
        (field.key, " ".join(record.texts[field.key].split()))
        for field in editable_texts(course, record.name)
        if record.texts.get(field.key, field.proposed) != field.proposed
    )
    return [
        _say("added", words=shorten(words, MAX_RECIPIENTS if key == "recipients" else MAX_QUOTED))
        for key, words in written
        if words
    ]


def _say(key: str, /, **params: object) -> str:
    return say(f"issuing.found.{key}", **params)
