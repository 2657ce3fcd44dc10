"""Builds the view of tasks, petitions and the score."""

from dataclasses import replace
from datetime import datetime, timedelta
from itertools import takewhile
from typing import Literal

from pydantic import Field

from server.base.interface_text import Interface
from server.base.model import Model
from server.session.law.scoring import (
    duration_counted_from,
    minutes_without_quorum,
    score_revision,
    score_sheet,
)
from server.session.law.tasks import review_revision
from server.session.log.events import (
    AnswerLine,
    ScoreClaimed,
    Step,
    TaskOutcome,
    TaskReviewed,
    TaskShown,
)
from server.session.log.stages import Stage
from server.session.log.state import State
from server.session.minutes import course_facts
from server.session.view.closing_items import (
    is_time_to_review,
    is_time_to_score,
    minutes_item,
    tasks_to_review,
)
from voting.kinds import least_minutes
from voting.rules_english import rule_words
from voting.score import ScoreLine


class TaskFacts(Model):
    id: str
    name: str
    text: str
    due: str
    item: int | None


class ReviewFacts(Model):
    id: str
    name: str
    text: str
    due: str
    given_on: str
    outcome: TaskOutcome | Literal[""]
    result: str
    new_due: str | None


class PetitionFacts(Model):
    id: str
    name: str
    text: str


class TaskUnderReview(Model):
    id: str
    person: str | None  # None: no longer on the roster


class WorkShown(Model):
    step: Step  # of the item at hand
    reviewed: list[ReviewFacts]
    review_revisions: dict[str, str]  # by task id
    under_review: list[TaskUnderReview] = Field(default_factory=list)
    orphaned: list[str]  # ids of those whose member is no longer on the roster
    answers: list[AnswerLine]
    tasks: list[TaskFacts]
    petitions: list[PetitionFacts]
    score: Interface[course_facts.ScoreFacts] | None
    score_revision: str
    sheet: Interface[list[ScoreLine]]  # to be filled in, once it is time to score
    minutes_item: str | None = None  # the agenda item under which the minutes are read
    least_minutes: int  # that the session should last; 0: any length
    counted_from: datetime  # its length, which leaves out recesses
    secretary_unelected: bool  # by a congress


def work_view(state: State) -> WorkShown:
    facts = course_facts.course_facts(state)
    kind = state.convened.kind
    reading = minutes_item(state)
    return WorkShown(
        step=state.work.step_of(state.current),
        reviewed=[ReviewFacts.from_row(row, result=row.result.raw) for row in facts.reviewed],
        review_revisions={task.id: review_revision(state, task.id) for task in facts.reviewed},
        under_review=_under_review(state),
        orphaned=_orphaned(state),
        answers=list(facts.answers),
        tasks=[TaskFacts.from_row(row, text=row.text.raw) for row in facts.tasks],
        petitions=[PetitionFacts.from_row(row, text=row.text.raw) for row in facts.petitions],
        score=_translatable(facts.score) if facts.score else None,
        score_revision=score_revision(state),
        sheet=list(score_sheet(state, state.time, {})) if is_time_to_score(state) else [],
        minutes_item=reading.id if reading else None,
        least_minutes=least_minutes(kind, state.rules),
        counted_from=_counted_from(state),
        secretary_unelected=facts.secretary_unelected,
    )


def _counted_from(state: State) -> datetime:
    counted_from = duration_counted_from(state, state.time)
    # Only the closing review shows the length, and the time without a quorum is slow to find.
    if state.stage in (Stage.CONCLUDING, Stage.MINUTES):
        counted_from += timedelta(minutes=minutes_without_quorum(state, state.time))
    return counted_from


def _translatable(score: course_facts.ScoreFacts) -> course_facts.ScoreFacts:
    lines = tuple(replace(line, label=rule_words(line.label)) for line in score.lines)
    return replace(score, lines=lines)


def _under_review(state: State) -> list[TaskUnderReview]:
    """Returns the task that the chair opened; else the next one, and the last one reviewed."""
    if state.stage not in (Stage.ITEMS, Stage.CONCLUDING):
        return []
    here = takewhile(lambda step: step.item == state.current, reversed(state.history.steps))
    kinds = TaskShown, TaskReviewed, ScoreClaimed
    last = next((step.event for step in here if isinstance(step.event, kinds)), None)
    tasks = [task for task in state.convened.tasks if task.id == getattr(last, "task", None)]
    if not isinstance(last, TaskShown):
        tasks = tasks_to_review(state)[:1] + tasks if is_time_to_review(state) else []
    people = {member.line.member_id: person for person, member in state.members.items()}
    return [TaskUnderReview(id=task.id, person=people.get(task.member_id)) for task in tasks]


def _orphaned(state: State) -> list[str]:
    roster = {member.line.member_id for member in state.members.values()}
    return [task.id for task in state.convened.tasks if task.member_id not in roster]
