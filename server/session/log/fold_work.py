"""The fold of tasks, petitions, the score, item steps and corrected notes."""

from dataclasses import replace
from typing import Any

from server.session.log import events as e
from server.session.log.events import LoggedEvent
from server.session.log.state import State
from server.session.log.work import StepTaken


def apply_work_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a task, petition, score, step or note correction; returns None for other events."""
    work = state.work
    match logged.event:
        case e.TaskGiven() as task:
            tasks = {**work.tasks, task.id: task}
            return _with_work(state, tasks=tasks, tasks_given=work.tasks_given + 1)
        case e.TaskWithdrawn(gone):
            return _with_work(state, tasks={k: v for k, v in work.tasks.items() if k != gone})
        case e.TaskReviewed() as review:
            return _with_work(state, reviews={**work.reviews, review.task: review})
        case e.PetitionMade() as petition:
            petitions = {**work.petitions, petition.id: petition}
            return _with_work(state, petitions=petitions, petitions_made=work.petitions_made + 1)
        case e.PetitionWithdrawn(gone):
            return _with_work(
                state, petitions={k: v for k, v in work.petitions.items() if k != gone}
            )
        case e.ScoreClaimed() as score:
            return _with_work(state, score=score, score_agreed=False)
        case e.ScoreAgreed():
            return _with_work(state, score_agreed=True)
        case e.StepBegun(item, step):
            taken = StepTaken(item, step, logged.time, len(state.turns))
            return _with_work(state, steps=(*work.steps, taken))
        case e.NoteCorrected(note, ""):
            notes = tuple(old for old in state.notes if old.id != note)
            return _with_work(replace(state, notes=notes), notes_struck=work.notes_struck + 1)
        case e.NoteCorrected(note, text):
            notes = tuple(replace(old, text=text) if old.id == note else old for old in state.notes)
            return _with_work(replace(state, notes=notes))
        case _:
            return None


def _with_work(state: State, **change: Any) -> State:
    """Updates the session's tasks, petitions or score, and marks the minutes as stale."""
    return replace(state, work=replace(state.work, **change), minutes_stale=True)
