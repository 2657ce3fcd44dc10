"""Finds the tasks that contradict their draft in a session before law 6.

There a task is a copy of its point's words, and stays as it is when the point changes.
"""

from collections.abc import Iterator, Sequence
from functools import lru_cache

from server.base.texts import say
from server.base.user_text import shorten
from server.session.law.assignments import Reader
from server.session.law.draft_tasks import contradictions, reader_of, repeated_point
from server.session.law.draft_text import QUOTED_CHARACTERS
from server.session.log.drafts import Draft
from server.session.log.resolution import DraftTask, ResolutionText
from server.session.log.state import State
from server.session.minutes.phrases import place_of


def copy_warnings(state: State, draft: Draft) -> tuple[tuple[str, str], ...]:
    """Returns the id and a sentence for each task that contradicts the draft's current text."""
    if state.convened.under_law(6):
        return ()
    return _warnings(draft, reader_of(state))


@lru_cache(maxsize=64)
def _warnings(draft: Draft, reader: Reader) -> tuple[tuple[str, str], ...]:
    texts = [version.text for version in draft.versions]
    return tuple((task.id, sentence) for task, sentence in contradicting_tasks(texts, reader))


def contradicting_tasks(
    versions: Sequence[ResolutionText], reader: Reader
) -> Iterator[tuple[DraftTask, str]]:
    """Yields each task of the last version that contradicts it, with a sentence that says how."""
    text = versions[-1]
    contradicted = {task: point for task, point, *_ in contradictions(text, reader)}
    for task in text.tasks:
        point = contradicted.get(task.id) or _outdated_point(task, versions, reader)
        words = shorten(task.text, QUOTED_CHARACTERS)
        if point and text.part(point):
            yield task, say("drafts.warning.task_differs", words=words, place=place_of(text, point))
        elif point:
            yield task, say("drafts.warning.task_deleted", words=words)


def _outdated_point(
    task: DraftTask, versions: Sequence[ResolutionText], reader: Reader
) -> str | None:
    """Returns the id of the task's point if that was deleted, or no longer has the task's terms."""
    points = (
        repeated_point(task, text.parts, reader) for text in versions[::-1] if task in text.tasks
    )
    old_points = [point for point in points if point]
    if not old_points:
        return None
    old_point = old_points[-1]
    point = versions[-1].part(old_point.id)
    if point is None:
        return None if repeated_point(task, versions[-1].parts, reader) else old_point.id
    terms = zip(
        reader.terms(old_point.text), reader.terms(point.text), (task.person, task.due), strict=True
    )
    return point.id if any(own and new not in (old, own) for old, new, own in terms) else None
