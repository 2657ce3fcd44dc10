"""Finds the agenda items for reviewing earlier tasks, scoring the session and reading the minutes.

They are recognised by their free-text titles, which affects only the order of the chair's steps.
"""

import re
from itertools import takewhile

from server.base.texts import say
from server.session.law.matters import next_to_put
from server.session.law.secrets import secret_item_of
from server.session.log.events import AgendaLine, TaskLine
from server.session.log.stages import Stage
from server.session.log.state import ItemStage, State
from voting.kinds import MONTHLY


def _after_the_votes(state: State) -> list[AgendaLine]:
    """Returns the agenda items after the last voting item, in reverse order."""
    lines = (item.line for item in reversed(list(state.items.values())))
    return list(takewhile(lambda line: line.kind != "vote", lines))


def _names(title: str, step: str) -> bool:
    return re.search(say(f"session.closing_title.{step}"), title.casefold()) is not None


def minutes_item(state: State) -> AgendaLine | None:
    return next(
        (line for line in _after_the_votes(state)[:1] if _names(line.title, "minutes")), None
    )


def is_only_minutes(line: AgendaLine) -> bool:
    """Whether the agenda item's title says that it is only for reading the minutes."""
    return _names(line.title, "only_minutes")


def score_item(state: State) -> AgendaLine | None:
    named = (line for line in _after_the_votes(state) if _names(line.title, "score"))
    return next(named, None) or minutes_item(state)


def names_review(title: str) -> bool:
    """Whether an item's title says that it reviews earlier tasks."""
    return _names(title, "review")


def is_time_to_review(state: State) -> bool:
    """Whether earlier tasks are due: under their own item, and again before the score uses them."""
    if state.work.score is not None or secret_item_of(state, None):
        return False
    named = state.current is not None and names_review(state.items[state.current].line.title)
    return named or is_time_to_score(state)


def tasks_to_review(state: State) -> list[TaskLine]:
    waiting = [task for task in state.convened.tasks if task.id not in state.work.reviews]
    return waiting if is_time_to_review(state) else []


def is_time_to_score(state: State) -> bool:
    """Whether a monthly session has reached its scoring item or its conclusion."""
    if state.convened.kind not in MONTHLY:
        return False
    if state.stage is not Stage.ITEMS:
        return state.stage in (Stage.CONCLUDING, Stage.MINUTES)
    line = score_item(state)
    if line is None or not state.convened.under_law(2):
        return False
    scoring = state.items[line.id]
    added = (
        state.current is not None and state.items[state.current].line not in state.convened.items
    )
    reached = scoring.started_at is not None and scoring.stage is not ItemStage.WAITING
    return reached and not added and next_to_put(state) is None
