"""The fold of tasks, petitions, the score, item steps and corrected notes."""

from dataclasses import replace
from typing import Any

from server.session.log import events as e
from server.session.log.events import LoggedEvent
from server.session.log.state import State
from server.session.log.work import StepTaken


def apply_work_event(state: State, logged: LoggedEvent) -> State | None:
    """The next state, or None when the event is about something else."""
    work = state.work
    match logged.event:
        case e.TaskGiven() as task:
            tasks = {**work.tasks, task.id: task}
            return _with(state, tasks=tasks, tasks_given=work.tasks_given + 1)
        case e.TaskWithdrawn(gone):
            return _with(state, tasks={k: v for k, v in work.tasks.items() if k != gone})
        case e.TaskReviewed() as review:
            return _with(state, reviews={**work.reviews, review.task: review})
        case e.PetitionMade() as petition:
            petitions = {**work.petitions, petition.id: petition}
            return _with(state, petitions=petitions, petitions_made=work.petitions_made + 1)
        case e.PetitionWithdrawn(gone):
            return _with(state, petitions={k: v for k, v in work.petitions.items() if k != gone})
        case e.ScoreClaimed() as score:
            return _with(state, score=score, score_agreed=False)
        case e.ScoreAgreed():
            return _with(state, score_agreed=True)
        case e.StepBegun(item, step):
            taken = StepTaken(item, step, logged.time, len(state.turns))
            return _with(state, steps=(*work.steps, taken))
        case e.NoteCorrected(note, ""):
            notes = tuple(one for one in state.notes if one.id != note)
            return _with(replace(state, notes=notes), notes_struck=work.notes_struck + 1)
        case e.NoteCorrected(note, text):
            notes = tuple(replace(one, text=text) if one.id == note else one for one in state.notes)
            return _with(replace(state, notes=notes))
        case _:
            return None


def _with(state: State, **change: Any) -> State:
    """All of it belongs in the minutes."""
    return replace(state, work=replace(state.work, **change), minutes_stale=True)
