"""Writes a session's documents in the wording that it was convened with."""

import hashlib
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from functools import lru_cache

from server.base.texts import in_wording, wording_before
from server.session.log.attendance import headcount
from server.session.log.state import State
from server.session.minutes.current import annex, minutes, report, votes, work
from server.session.minutes.document import Block, Document
from server.session.minutes.earlier import course as earlier_course
from server.session.minutes.earlier import issued as earlier_issued
from server.session.minutes.earlier import minutes as earlier_minutes
from server.session.minutes.earlier import report as earlier_report
from server.session.minutes.facts import SessionFacts

Passage = Callable[[SessionFacts], Iterable[Block]]


@dataclass(frozen=True, slots=True)
class Passages:
    """What the other issued documents take from minutes and report."""

    session: Passage
    introduction: Passage  # for all members to read, so without personal reasons
    attendance: Passage
    results: Passage
    each_vote: Passage
    reviews: Passage
    tasks: Passage
    score: Passage


_CURRENT = Passages(
    session=report.session_blocks,
    introduction=report.introduction,
    attendance=annex.attendance_list,
    results=votes.result_blocks,
    each_vote=votes.each_vote,
    reviews=work.review_table,
    tasks=work.task_blocks,
    score=work.score_blocks,
)
_EARLIER = Passages(
    session=earlier_report.session_blocks,
    introduction=earlier_issued.introduction,
    attendance=earlier_issued.attendance_list,
    results=earlier_report.vote_blocks,
    each_vote=earlier_issued.each_vote,
    reviews=earlier_course.review_table,
    tasks=earlier_issued.task_blocks,
    score=earlier_course.score_blocks,
)


def worded() -> Passages:
    # Wording 4 rewrote the minutes and the report. The package `earlier` writes wordings 0 to 3.
    return _EARLIER if wording_before(4) else _CURRENT


def text_hash(words: str) -> str:
    """SHA-256 of the text's UTF-8 bytes, hex."""
    return hashlib.sha256(words.encode()).hexdigest()


def minutes_to_read_out(state: State) -> str:
    """Returns the text of the minutes so far, for reading aloud; "" before the opening.

    It depends only on the log, so anybody who has the log can reproduce it.
    """
    if state.opened_at is None:
        return ""
    with in_wording(state.convened.wording):
        # Wordings 0 to 3 have their own layout, which the package `earlier` writes.
        return earlier_minutes.read_out(state) if wording_before(4) else minutes.read_out(state)


def must_read_again(state: State) -> bool:
    """Whether the minutes were read to too few, or changed in a way that the cell must approve."""
    with in_wording(state.convened.wording):
        # Before wording 4, a flag in the state decides this, not a comparison with the reading.
        if wording_before(4):
            return state.minutes_stale
        if state.at_reading is None or not state.minutes_text:
            return False
        heard, quorate = (headcount(at, at.time).quorate for at in (state.at_reading, state))
        if quorate and not heard:
            return True
        if state.minutes_agreed and not quorate:
            return False  # nobody could approve the change, so it is appended
        read, now = (_substance(_Keyed(at.head, at)) for at in (state.at_reading, state))
        return read != now


@dataclass(frozen=True, slots=True)
class _Keyed:
    head: str  # the log's hash identifies its state
    state: State = field(compare=False)


@lru_cache(maxsize=32)  # each view of a console asks several times
def _substance(key: _Keyed) -> list[Block]:
    return minutes.substance(key.state)


def minutes_document(facts: SessionFacts, read: SessionFacts | None = None) -> Document:
    """Builds the minutes. Earlier wordings need `read`, the facts as of the approved reading."""
    with in_wording(facts.record.state.convened.wording):
        if wording_before(4):
            return earlier_minutes.minutes_document(facts, read)
        return minutes.minutes_document(facts)


def report_document(facts: SessionFacts) -> Document:
    with in_wording(facts.record.state.convened.wording):
        # Wordings 0 to 3 have their own layout, which the package `earlier` writes.
        if wording_before(4):
            return earlier_report.report_document(facts)
        return report.report_document(facts)
