"""A session's kind, tasks, petitions and score as data for documents and views. ISO dates."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from itertools import zip_longest
from typing import Literal

from server.session.log import events
from server.session.log.decided import elected
from server.session.log.state import State
from server.session.log.work import Work
from server.session.minutes.origins import Origin, TypedText, noted
from voting.matter import Purpose
from voting.score import Grade, ScoreLine


@dataclass(frozen=True, slots=True)
class TaskFacts:
    id: str
    name: str
    text: TypedText
    due: str
    item: int | None  # the number of the item whose decision gave it


@dataclass(frozen=True, slots=True)
class ReviewFacts:
    """An earlier task that was brought back; no `outcome` when nothing was said of it."""

    id: str
    name: str
    text: str
    due: str
    given_on: str
    outcome: events.TaskOutcome | Literal[""]
    result: TypedText
    new_due: str | None


@dataclass(frozen=True, slots=True)
class PetitionFacts:
    id: str
    name: str  # empty: of the whole session
    text: TypedText


@dataclass(frozen=True, slots=True)
class ScoreFacts:
    lines: tuple[ScoreLine, ...]
    total: int
    grade: Grade
    agreed: bool


@dataclass(frozen=True, slots=True)
class StepFacts:
    item: int
    step: events.Step
    at: datetime
    speakers: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class CourseFacts:
    kind: str
    quorum: str  # the share of the summoned who must attend this kind of session
    cell_members: int  # the size of the whole cell, if only a committee or group meets
    secret_items: tuple[int, ...]  # their numbers
    steps: tuple[StepFacts, ...]
    reviewed: tuple[ReviewFacts, ...]
    answers: tuple[events.AnswerLine, ...]
    tasks: tuple[TaskFacts, ...]
    petitions: tuple[PetitionFacts, ...]
    score: ScoreFacts | None
    secretary_unelected: bool  # by a congress


def course_facts(state: State) -> CourseFacts:
    convened = state.convened
    work = state.work
    return CourseFacts(
        kind=convened.kind,
        quorum=str(state.rules.share("quorum.of_summoned") or ""),
        cell_members=convened.cell_members,
        secret_items=tuple(item.number for item in convened.items if item.secret),
        steps=tuple(_steps(state)),
        reviewed=tuple(_review(state, line) for line in convened.tasks),
        answers=convened.answers,
        tasks=tuple(_task(state, task) for task in work.tasks.values()),
        petitions=tuple(_petition(state, petition) for petition in work.petitions.values()),
        score=_score(work),
        secretary_unelected=convened.kind == "congress" and not elected(state, Purpose.SECRETARY),
    )


def cell_counted_at(state: State) -> datetime:
    """Returns when `cell_members` was counted: at the summons, or at its last amendment."""
    return state.amendments[-1].at if state.amendments else state.convened_at


def _score(work: Work) -> ScoreFacts | None:
    claim = work.score
    return ScoreFacts(claim.lines, claim.total, claim.grade, work.score_agreed) if claim else None


def _task(state: State, task: events.TaskGiven) -> TaskFacts:
    motion = state.motions[task.motion] if task.motion else None
    item = state.items[motion.item].line.number if motion else None
    adopted = motion is not None and motion.draft is not None
    words = (
        TypedText(task.text, Origin.VOTED) if adopted else noted(state, "task", task.id, task.text)
    )
    return TaskFacts(id=task.id, name=state.name(task.person), text=words, due=task.due, item=item)


def _petition(state: State, petition: events.PetitionMade) -> PetitionFacts:
    words = noted(state, "petition", petition.id, petition.text)
    return PetitionFacts(petition.id, state.name(petition.person), words)


def _review(state: State, line: events.TaskLine) -> ReviewFacts:
    task = (line.id, line.name, line.text, line.due, line.given_on)
    if (review := state.work.reviews.get(line.id)) is None:
        return ReviewFacts(*task, "", TypedText("", Origin.SYSTEM), None)
    return ReviewFacts(
        *task, review.outcome, noted(state, "review", line.id, review.result), review.due
    )


def _steps(state: State) -> Iterator[StepFacts]:
    for name, item in state.items.items():
        steps = [step for step in state.work.steps if step.item == name]
        for step, after in zip_longest(steps, steps[1:]):
            turns = state.turns[step.turns_before : after.turns_before if after else None]
            speakers = dict.fromkeys(state.name(t.person) for t in turns if t.item == name)
            yield StepFacts(item.line.number, step.step, step.at, tuple(speakers))
