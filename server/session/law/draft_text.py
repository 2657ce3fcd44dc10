"""Checks of a draft resolution's text: its limits, its tasks and its wording."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime
from functools import lru_cache
from itertools import zip_longest
from typing import NamedTuple

from server.base.texts import say
from server.base.user_text import shorten
from server.session.law.opening import require_may_attend
from server.session.law.refusal import Unlawful
from server.session.law.tasks import MAX_ENTERED, deadline_fits
from server.session.log import resolution
from server.session.log.resolution import DraftTask, ResolutionText
from server.session.log.state import State
from voting.matter import ON_PAPER
from voting.wording import Reading, read

QUOTED_CHARACTERS = 60  # characters of a row that an error message quotes


def require_fit_text(text: ResolutionText) -> None:
    """Raises Unlawful for the first limit that a draft resolution's text violates."""
    require_fit_size(text)
    ancestor_ids: list[str | None] = [None]
    for part in text.parts:
        words = shorten(part.text, QUOTED_CHARACTERS)
        if part.rows and _overlaps(part.rows):
            raise Unlawful("draft_cells_overlap", words=words)
        if part.parent not in ancestor_ids:
            raise Unlawful("draft_part_misplaced", words=words)
        ancestor_ids[ancestor_ids.index(part.parent) + 1 :] = [part.id]
        if len(ancestor_ids) > resolution.MAX_DEPTH + 1:
            raise Unlawful("draft_too_deep", words=words, most=resolution.MAX_DEPTH)


def _overlaps(rows: resolution.Rows) -> bool:
    """Whether a merged cell of a table covers a position that a cell above it already covers."""
    first_free_row = [0] * resolution.MAX_COLUMNS
    for row, column, cell in resolution.placed_cells(rows):
        if max(first_free_row[column : column + cell.columns]) > row:
            return True
        first_free_row[column : column + cell.columns] = [row + cell.rows] * cell.columns
    return False


def require_fit_size(text: ResolutionText) -> None:
    """Raises Unlawful for a violated limit on size. The text need not be nested yet."""
    if not text.title or not text.parts:
        raise Unlawful("draft_empty")
    require_fit_counts(text)
    _require_fit_tables(text)
    _require_fit_rows(text)
    _require_distinct_ids(text)


def require_fit_counts(text: ResolutionText) -> None:
    """Raises Unlawful if a text has too many parts, tasks or characters to be read."""
    for count, limit, code in (
        (len(text.parts), resolution.MAX_PARTS, "draft_parts_too_many"),
        (len(text.tasks), resolution.MAX_TASKS, "draft_tasks_too_many"),
        (text.characters, resolution.MAX_CHARACTERS, "draft_too_long"),
    ):
        if count > limit:
            raise Unlawful(code, found=count, most=limit)


def _require_fit_tables(text: ResolutionText) -> None:
    cells = [placed for part in text.parts for placed in resolution.placed_cells(part.rows or ())]
    rows = sum(len(part.rows or ()) for part in text.parts)
    width = max((column + cell.columns for _, column, cell in cells), default=0)
    if max(rows, len(cells)) > resolution.MAX_CELLS or width > resolution.MAX_COLUMNS:
        limits = {"columns": resolution.MAX_COLUMNS, "cells": resolution.MAX_CELLS}
        raise Unlawful("draft_table_too_large", **limits)


def _require_fit_rows(text: ResolutionText) -> None:
    """Checks the length of each filled table cell, the title, each other part and each task."""
    for part in text.parts:
        for _, _, cell in resolution.placed_cells(part.rows or ()):
            if cell.text:
                _require_fit_length(cell.text, resolution.MAX_PART)
    _require_fit_length(text.title, resolution.MAX_TITLE)
    for part in text.parts:
        if not part.rows:
            _require_fit_length(part.text or part.label, resolution.MAX_PART)
    for task in text.tasks:
        if task.part is None:
            _require_fit_length(task.text, resolution.MAX_TASK)


def _require_fit_length(words: str | None, limit: int) -> None:
    if not words:
        raise Unlawful("draft_row_empty")
    if len(words) > limit:
        raise Unlawful("draft_row_too_long", words=shorten(words, QUOTED_CHARACTERS), most=limit)


def _require_distinct_ids(text: ResolutionText) -> None:
    for ids in ([part.id for part in text.parts], [task.id for task in text.tasks]):
        if len(set(ids)) < len(ids):
            raise Unlawful("draft_ids_repeated")


class CellTask(NamedTuple):
    person: str
    text: str
    due: str  # an ISO date


def cell_tasks(text: ResolutionText) -> list[CellTask]:
    """Returns the draft's tasks that have both an assignee and a deadline."""
    return [
        CellTask(task.person, text.words_of(task), task.due)
        for task in text.tasks
        if task.person and task.due
    ]


def require_summoned(state: State, text: ResolutionText, known: Sequence[DraftTask] = ()) -> None:
    """Raises Unlawful if a task that is not `known` names somebody who is not summoned."""
    for task in text.tasks:
        if task.person is not None and task.person not in state.members and task not in known:
            raise Unlawful("draft_task_stranger", words=_quoted(text, task))


def _quoted(text: ResolutionText, task: DraftTask) -> str:
    return shorten(text.words_of(task), QUOTED_CHARACTERS)


def require_givable_tasks(state: State, text: ResolutionText, now: datetime) -> None:
    """Raises Unlawful unless the draft's tasks are settled, with valid assignees and deadlines."""
    for task in text.tasks:
        if task.unsettled:
            raise Unlawful("draft_task_unsettled", words=_quoted(text, task))
    require_summoned(state, text)
    tasks = cell_tasks(text)
    if state.work.tasks_given + len(tasks) > MAX_ENTERED:
        raise Unlawful("too_many_entered", most=MAX_ENTERED)
    for person, words, due in tasks:
        require_may_attend(state.members[person])
        if not deadline_fits(day := date.fromisoformat(due), now):
            raise Unlawful(
                "draft_task_deadline",
                words=shorten(words, QUOTED_CHARACTERS),
                day=f"{day:%d/%m/%Y}",
            )


def wording_warning(state: State, text: ResolutionText) -> Unlawful | None:
    """Warns if a draft sanctions, elects or admits somebody, which needs its own kind of vote.

    A resolution may also plan or report such things, so a passage counts only if it has the
    keywords and either names a person or begins with them.
    """
    if not state.rules.flag("vote.wording_checked"):
        return None
    match = _gravest_reading(text, tuple(member.line.name for member in state.members.values()))
    if match is None:
        return None
    code = "wording_sanctions" if match.kind in ON_PAPER and match.person else "wording_other_kind"
    kind = say(f"ballots.kind.{match.kind}")
    return Unlawful(code, words=match.words, person=match.person, kind=kind)


@lru_cache(maxsize=64)  # the chair's next step calls this after every entry of the log
def _gravest_reading(text: ResolutionText, names: tuple[str, ...]) -> Reading | None:
    readings = ((line, read(line, names)) for line in _passages(text) if read(line).kind)
    matches = [
        reading for line, reading in readings if reading.person or line.startswith(reading.words)
    ]
    return max(
        matches, key=lambda reading: (reading.kind in ON_PAPER, bool(reading.person)), default=None
    )


def _passages(text: ResolutionText) -> Iterator[str]:
    """Yields the draft's passages, joining a heading or list introduction to the next part."""
    yield text.title
    for part, following in zip_longest(text.parts, text.parts[1:]):
        introduces = following and (part.kind == "section" or part.text.endswith(":"))
        yield f"{part.text} {following.text}" if introduces else part.text
    yield from (task.text for task in text.tasks)
