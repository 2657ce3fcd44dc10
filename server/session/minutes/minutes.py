"""Writes a session's documents in the wording that it was convened with.

`worded` is the one switch between the current code and the frozen code of earlier wordings.
"""

import hashlib
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import datetime
from functools import lru_cache

from server.base.texts import in_wording, wording_before
from server.session.log.attendance import headcount
from server.session.log.resolution import DraftTask, ResolutionText
from server.session.log.state import State
from server.session.minutes.current import annex, minutes, report, resolution, votes, work
from server.session.minutes.document import Block, Document
from server.session.minutes.earlier import course as earlier_course
from server.session.minutes.earlier import issued as earlier_issued
from server.session.minutes.earlier import minutes as earlier_minutes
from server.session.minutes.earlier import report as earlier_report
from server.session.minutes.earlier.wording4 import annex as annex_4
from server.session.minutes.earlier.wording4 import minutes as minutes_4
from server.session.minutes.earlier.wording4 import report as report_4
from server.session.minutes.earlier.wording4 import votes as votes_4
from server.session.minutes.earlier.wording4 import work as work_4
from server.session.minutes.facts import SessionFacts

Passage = Callable[[SessionFacts], Iterable[Block]]


@dataclass(frozen=True, slots=True)
class Wording:
    """The functions that write one wording's documents."""

    read_out: Callable[[State], str]
    # The part of the minutes that only the cell can approve. If None, a flag in the state says
    # whether it has changed.
    substance: Callable[[State], list[Block]] | None
    # Takes the facts at the end, and those at the approved reading.
    minutes: Callable[[SessionFacts, SessionFacts | None], Document]
    report: Callable[[SessionFacts], Document]
    # What the other issued documents take from minutes and report:
    session: Passage
    introduction: Passage  # for all members to read, so without personal reasons
    attendance: Passage
    results: Passage
    each_vote: Passage
    reviews: Passage
    tasks: Passage
    score: Passage
    # The tasks that a resolution's table lists, each with a reference in place of its words, or "".
    task_rows: Callable[[ResolutionText, State], Iterable[tuple[DraftTask, str]]]


_CURRENT = Wording(
    read_out=minutes.read_out,
    substance=minutes.substance,
    minutes=lambda facts, _: minutes.minutes_document(facts),
    report=report.report_document,
    session=report.session_blocks,
    introduction=report.introduction,
    attendance=annex.attendance_list,
    results=votes.result_blocks,
    each_vote=votes.each_vote,
    reviews=work.review_table,
    tasks=work.task_blocks,
    score=work.score_blocks,
    task_rows=resolution.task_rows,
)
_WORDING_4 = Wording(
    read_out=minutes_4.read_out,
    substance=minutes_4.substance,
    minutes=lambda facts, _: minutes_4.minutes_document(facts),
    report=report_4.report_document,
    session=report_4.session_blocks,
    introduction=report_4.introduction,
    attendance=annex_4.attendance_list,
    results=votes_4.result_blocks,
    each_vote=votes_4.each_vote,
    reviews=work_4.review_table,
    tasks=work_4.task_blocks,
    score=work_4.score_blocks,
    task_rows=earlier_issued.task_rows,
)
_WORDINGS_0_TO_3 = Wording(
    read_out=earlier_minutes.read_out,
    substance=None,
    minutes=earlier_minutes.minutes_document,
    report=earlier_report.report_document,
    session=earlier_report.session_blocks,
    introduction=earlier_issued.introduction,
    attendance=earlier_issued.attendance_list,
    results=earlier_report.vote_blocks,
    each_vote=earlier_issued.each_vote,
    reviews=earlier_course.review_table,
    tasks=earlier_issued.task_blocks,
    score=earlier_course.score_blocks,
    task_rows=earlier_issued.task_rows,
)


def worded() -> Wording:
    """Returns the functions of the wording that `in_wording` has selected."""
    if wording_before(4):
        return _WORDINGS_0_TO_3
    return _WORDING_4 if wording_before(5) else _CURRENT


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
        return worded().read_out(state)


def must_read_again(state: State) -> bool:
    """Whether the minutes were read to too few, or changed in a way that the cell must approve."""
    with in_wording(state.convened.wording):
        substance = worded().substance
        if substance is None:
            return state.minutes_stale
        if state.at_reading is None or not state.minutes_text:
            return False
        heard, quorate = (headcount(at, at.time).quorate for at in (state.at_reading, state))
        if quorate and not heard:
            return True
        if state.minutes_agreed and not quorate:
            return False  # nobody could approve the change, so it is appended
        read, now = (_cached(substance, _keyed(at)) for at in (state.at_reading, state))
        return read != now


@dataclass(frozen=True, slots=True)
class _Keyed:
    head: str  # the log's hash identifies its state
    time: datetime
    state: State = field(compare=False)


def _keyed(state: State) -> _Keyed:
    return _Keyed(state.head, state.time, state)


@lru_cache(maxsize=32)  # each view of a console asks several times
def _cached(substance: Callable[[State], list[Block]], key: _Keyed) -> list[Block]:
    return substance(key.state)


def minutes_document(facts: SessionFacts, read: SessionFacts | None = None) -> Document:
    """Builds the minutes. Earlier wordings need `read`, the facts as of the approved reading."""
    with in_wording(facts.record.state.convened.wording):
        return worded().minutes(facts, read)


def report_document(facts: SessionFacts) -> Document:
    with in_wording(facts.record.state.convened.wording):
        return worded().report(facts)
