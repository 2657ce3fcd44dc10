"""Chooses the rows of a resolution's task table, so that no task is printed twice."""

import re
from collections.abc import Iterator
from datetime import date

from server.session.log.resolution import DraftTask, ResolutionText
from server.session.log.state import State
from server.session.minutes.current.sentences import text
from server.session.minutes.phrases import place_of


def task_rows(resolution: ResolutionText, state: State) -> Iterator[tuple[DraftTask, str]]:
    """Yields each task that needs a row, with the reference to print instead of its words, or "".

    A point's task needs a row only for an assignee or a deadline that the point lacks.
    """
    # A heading at the end of the text is the table's, and must not be left without rows.
    has_own_heading = any(part.kind == "section" for part in resolution.parts[-1:])
    for task in resolution.tasks:
        words = _comparable(task.text)
        points = (part for part in resolution.parts if _comparable(part.text) == words)
        if (point := resolution.part(task.part) or next(points, None)) is None:
            yield task, ""
        elif has_own_heading or not _states_who_and_when(point.text, task, state):
            yield task, text("as_point", place=place_of(resolution, point.id))


def _comparable(words: str) -> str:
    return " ".join(words.casefold().split()).rstrip(".;")


def _states_who_and_when(words: str, task: DraftTask, state: State) -> bool:
    has_assignee = _comparable(state.name(task.person)) in _comparable(words)
    if task.due is None:
        return has_assignee
    due = date.fromisoformat(task.due)
    due_pattern = rf"\b0?{due.day}(/| tháng )0?{due.month}(/| năm ){due.year}\b"
    return has_assignee and re.search(due_pattern, words) is not None
