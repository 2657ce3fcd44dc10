"""The figures of a month: a row for each session and cell, and their sums. Pure.

These models are part of a signed summary. They hold no title, no text and nobody's name.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from datetime import date, datetime, time, timedelta
from functools import partial
from typing import Annotated, Literal

from pydantic import Field

from server.base.model import Model
from server.base.times import VIETNAM
from server.oversight.desk.queries import MAX_FIGURE
from server.oversight.monthly_summaries.topics import TOPICS, Topic
from voting.kinds import PARTIAL, REGULAR

MAX_NAME = 300
MAX_CELLS = 20_000
MAX_BODIES = 2000
# The kind of a group's session once its round is complete. Earlier releases take any kind that
# they do not know for a meeting of the whole cell, and so arrive at the same sums.
ROUND = "round"
MONTH_PATTERN = r"^20[0-9]{2}-(0[1-9]|1[0-2])$"
Month = Annotated[str, Field(pattern=MONTH_PATTERN)]
Name = Annotated[str, Field(max_length=MAX_NAME)]
Ident = Annotated[str, Field(max_length=40)]
Figure = Annotated[int, Field(ge=0, le=MAX_FIGURE)]
Total = Annotated[int, Field(ge=0, le=10**12)]
Progress = Literal["convened", "unreported", "broken_off", "reported"]
Judged = Literal["sound", "unchecked", "doubtful", "bad"]
CellProgress = Literal["met", "unread", "unreported", "partial", "convened", "silent", "moved"]


class CountedSession(Model):
    """None is unknown. With attendance known, a session may still have no score and no tasks."""

    session_id: Ident
    day: date
    progress: Progress
    kind: str = Field(max_length=20)  # empty: unknown
    expected: Figure | None
    attended: Figure | None
    score: Figure | None  # recalculated from the log
    tasks_due: Figure | None
    tasks_done: Figure | None
    verdict: Judged  # the worst of the three answers
    disputes: Figure  # members who disputed it
    disputes_open: Figure
    petitions: list[Topic] = Field(max_length=MAX_FIGURE)
    petitions_open: Figure

    @property
    def is_reported(self) -> bool:
        return self.progress in ("reported", "broken_off")

    @property
    def is_meeting(self) -> bool:
        """Whether this is a reported, completed session of the whole cell."""
        return self.progress == "reported" and self.kind not in PARTIAL

    @property
    def is_regular(self) -> bool:
        """Whether this is a reported regular monthly session. Other kinds do not meet that duty."""
        return self.progress == "reported" and self.kind in (*REGULAR, ROUND)


class MonthCell(Model):
    """A cell's reporting status and sessions in one month.

    `met`: its regular session is reported. `unread`: a report's kind is not known yet. `partial`:
    only other or broken-off sessions. `moved`: it met in this Party body, but counts in another.
    """

    peer_id: Ident
    cell_id: Ident
    name: Name
    body_name: Name
    progress: CellProgress
    sessions: list[CountedSession] = Field(max_length=MAX_FIGURE)


class MonthCounts(Model):
    """Sums, which can be added again. The verdicts add up to `sessions`, the reported ones."""

    cells: Total = 0
    met: Total = 0
    bodies_missing: Total = 0  # on other installations, without a summary: not in any sum
    sessions: Total = 0
    unreported: Total = 0
    unmeasured: Total = 0  # reported sessions whose figures are unknown
    expected: Total = 0  # at meetings of whole cells, like `attended`
    attended: Total = 0
    scored: Total = 0
    score_sum: Total = 0
    sound: Total = 0
    unchecked: Total = 0
    doubtful: Total = 0
    bad: Total = 0
    disputes: Total = 0
    disputes_open: Total = 0
    tasks_due: Total = 0
    tasks_done: Total = 0
    petitions: dict[Topic, Total] = Field(default={})
    petitions_open: Total = 0


class MonthTrend(Model):
    """What months are compared by."""

    month: Month
    cells: Total
    met: Total
    bodies_missing: Total
    expected: Total
    attended: Total
    scored: Total
    score_sum: Total


class LowerBody(Model):
    name: Name
    counts: MonthCounts
    summary_number: Name  # empty: its signed summary has not come


class MonthFigures(Model):
    """A month's statistics for a Party body and everything below it."""

    counts: MonthCounts
    earlier: list[MonthTrend] = Field(max_length=12)  # the latest first
    bodies: list[LowerBody] = Field(max_length=MAX_BODIES)  # directly below
    own_cells: list[MonthCell] = Field(max_length=MAX_CELLS)
    lower_cells: list[MonthCell] = Field(max_length=MAX_CELLS)

    @property
    def cells(self) -> list[MonthCell]:
        return [*self.own_cells, *self.lower_cells]


def progress_of(sessions: Sequence[CountedSession]) -> CellProgress:
    """Returns a cell's reporting status for the month, given its sessions."""
    if any(session.is_regular for session in sessions):
        return "met"
    if any(session.progress == "reported" and not session.kind for session in sessions):
        return "unread"
    statuses = {session.progress for session in sessions}
    if "unreported" in statuses:
        return "unreported"
    return "convened" if "convened" in statuses else "partial" if statuses else "silent"


def count(cells: Iterable[MonthCell], bodies_missing: int = 0) -> MonthCounts:
    sums = Counter(bodies_missing=bodies_missing)
    topics = Counter[Topic]()
    for cell in cells:
        sums["cells"] += cell.progress != "moved"
        sums["met"] += cell.progress == "met"
        for session in cell.sessions:
            sums["unreported"] += session.progress == "unreported"
            if session.is_reported:
                _count_session(sums, session)
                for topic in session.petitions:
                    topics[topic] += 1
    return _counts(sums, topics)


def _count_session(sums: Counter[str], session: CountedSession) -> None:
    sums["sessions"] += 1
    sums[session.verdict] += 1
    sums["unmeasured"] += session.expected is None
    if session.is_meeting:
        sums["expected"] += session.expected or 0
        sums["attended"] += session.attended or 0
        sums["scored"] += session.score is not None
        sums["score_sum"] += session.score or 0
    sums["tasks_due"] += session.tasks_due or 0
    sums["tasks_done"] += session.tasks_done or 0
    sums["disputes"] += session.disputes
    sums["disputes_open"] += session.disputes_open
    sums["petitions_open"] += session.petitions_open


def total(parts: Iterable[MonthCounts]) -> MonthCounts:
    sums = Counter[str]()
    topics = Counter[Topic]()
    for part in parts:
        sums.update(part.model_dump(exclude={"petitions"}))
        topics.update(part.petitions)
    return _counts(sums, topics)


def _counts(sums: Counter[str], topics: Counter[Topic]) -> MonthCounts:
    petitions = {topic: topics[topic] for topic in TOPICS if topics[topic]}
    return MonthCounts.model_validate({**sums, "petitions": petitions})


def urgency(counts: MonthCounts, summary_late: bool) -> tuple[object, ...]:
    """Returns a sort key that puts Party bodies with faults or disputes first, then late ones."""
    return (
        not (counts.bad or counts.disputes_open),
        not summary_late,
        not counts.bodies_missing,
        not counts.doubtful,
        counts.met / counts.cells if counts.cells else 1,
    )


def _asks_about(topic: Topic, session: CountedSession) -> bool:
    return topic in session.petitions


_SESSIONS_BEHIND: dict[str, Callable[[CountedSession], object]] = {
    "attendance": lambda session: session.is_meeting and session.expected is not None,
    "score": lambda session: session.is_meeting and session.score is not None,
    "unmeasured": lambda session: session.expected is None,
    "sound": lambda session: session.verdict == "sound",
    "unchecked": lambda session: session.verdict == "unchecked",
    "doubtful": lambda session: session.verdict == "doubtful",
    "bad": lambda session: session.verdict == "bad",
    "disputes": lambda session: session.disputes,
    "tasks": lambda session: (session.tasks_done or 0) < (session.tasks_due or 0),
    "petitions": lambda session: session.petitions,
    **{topic: partial(_asks_about, topic) for topic in TOPICS},
}
_CELLS_BEHIND: dict[str, Callable[[MonthCell], bool]] = {
    "cells": lambda _: True,
    "met": lambda cell: cell.progress == "met",
    "not_met": lambda cell: cell.progress not in ("met", "moved"),
}
FIGURES = frozenset({*_CELLS_BEHIND, *_SESSIONS_BEHIND})


def behind[C: MonthCell](figure: str, cells: Iterable[C]) -> list[C]:
    """Filters cells and their sessions to those that contribute to the named statistic."""
    if figure in _CELLS_BEHIND:
        return list(filter(_CELLS_BEHIND[figure], cells))
    counts_in = _SESSIONS_BEHIND[figure]
    chosen = (
        (cell, [row for row in cell.sessions if row.is_reported and counts_in(row)])
        for cell in cells
    )
    return [cell.model_copy(update={"sessions": rows}) for cell, rows in chosen if rows]


def is_month(text: str) -> bool:
    """Checks for a `YYYY-MM` month from 2001 on, so that the preceding months are valid too."""
    return re.fullmatch(MONTH_PATTERN, text) is not None and text >= "2001"


def first_day(month: str) -> date:
    return date(int(month[:4]), int(month[5:]), 1)


def last_day(month: str) -> date:
    return first_day(shifted(month, 1)) - timedelta(days=1)


def shifted(month: str, by: int) -> str:
    year, index = divmod(int(month[:4]) * 12 + int(month[5:]) - 1 + by, 12)
    return f"{year}-{index + 1:02d}"


def midnight(day: date) -> datetime:
    return datetime.combine(day, time(), VIETNAM)


def month_span(month: str) -> tuple[datetime, datetime]:
    return midnight(first_day(month)), midnight(first_day(shifted(month, 1)))
