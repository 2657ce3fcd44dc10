"""Applies events about the agenda, the floor, shown attachments, tasks and the score."""

from datetime import datetime
from typing import Any

from server.session.log import events
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.fold_people import remove_from_floor
from server.session.log.stages import ENDED, Stage
from server.session.log.state import Interval, ItemStage, Showing, State, Turn
from server.session.log.work import StepTaken


def apply_item_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies an agenda, floor or mute event to the state; returns None for any other."""
    now = logged.time
    match logged.event:
        case events.ItemStarted(item):
            return enter_item(state, item, now)
        case events.ItemFinished(item, conclusion):
            return leave_item(
                state, item, now, stage=ItemStage.DONE, ended_at=now, conclusion=conclusion
            )
        case events.ItemPostponed(item, reason):
            return leave_item(state, item, now, stage=ItemStage.POSTPONED, postponed_why=reason)
        case events.FloorAsked(person):
            return replace(
                _set_floor_request_time(state, person, now), queue=(*state.queue, person)
            )
        case events.FloorWithdrawn(person):
            return leave_queue(state, person)
        case events.FloorGiven(person):
            turn = Turn(person, state.current, now, None)
            return replace(leave_queue(state, person), floor=turn, turns=(*state.turns, turn))
        case events.FloorEnded(person):
            return remove_from_floor(state, person, now)
        case events.AllMuted() as order:
            return replace(state, all_muted=(logged.seq, order))
        case events.Muted(person, source):
            if source == "microphone":
                state = replace(state, microphone_mutes=(*state.microphone_mutes, (person, now)))
            return replace(state, muted={**state.muted, (person, source): logged.seq})
        case _:
            return None


def _update_item(state: State, item: str, **change: Any) -> State:
    items = {**state.items, item: replace(state.items[item], **change)}
    return replace(state, items=items)


def enter_item(state: State, item: str, now: datetime) -> State:
    old_item = state.items[item]
    new_state = replace(state, current=item)
    started_at = old_item.started_at or now
    spans = (*old_item.spans, Interval(now, None))
    return _update_item(
        new_state, item, stage=ItemStage.CURRENT, started_at=started_at, ended_at=None, spans=spans
    )


def leave_item(state: State, item: str, now: datetime, **change: Any) -> State:
    new_state = replace(state, current=None if state.current == item else state.current)
    spans = tuple(replace(span, end=span.end or now) for span in state.items[item].spans)
    return _update_item(new_state, item, spans=spans, **change)


def leave_queue(state: State, person: str) -> State:
    queue = tuple(speaker for speaker in state.queue if speaker != person)
    return replace(_set_floor_request_time(state, person, None), queue=queue)


def _set_floor_request_time(state: State, person: str, at: datetime | None) -> State:
    if person in state.guests:
        return state
    member = replace(state.members[person], asked_at=at)
    return replace(state, members={**state.members, person: member})


def apply_showing_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies an event that shows or hides an attachment; returns None for any other."""
    match logged.event:
        case events.PaperShown() as place:
            past_showings = _put_away(state, logged.time).showings
            return replace(state, showings=(*past_showings, Showing(place, logged.time, None)))
        case events.PaperPutAway():
            return _put_away(state, logged.time)
        case _:
            return None


def put_away_if_over(old_state: State, new_state: State, now: datetime) -> State:
    """Stops showing an attachment when the item or stage changes, except for a recess."""
    has_changed_stage = new_state.stage is not old_state.stage and Stage.RECESS not in (
        old_state.stage,
        new_state.stage,
    )
    is_over = (
        has_changed_stage or new_state.stage in ENDED or new_state.current != old_state.current
    )
    return _put_away(new_state, now) if is_over else new_state


def _put_away(state: State, now: datetime) -> State:
    if state.shown is None:
        return state
    return replace(state, showings=(*state.showings[:-1], replace(state.showings[-1], end=now)))


def apply_work_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a task, petition, score, step or note correction; returns None for other events."""
    work = state.work
    match logged.event:
        case events.TaskGiven() as task:
            tasks = {**work.tasks, task.id: task}
            return _with_work(state, tasks=tasks, tasks_given=work.tasks_given + 1)
        case events.TaskWithdrawn(withdrawn_id):
            return _with_work(
                state, tasks={k: v for k, v in work.tasks.items() if k != withdrawn_id}
            )
        case events.TaskShown():
            return state
        case events.TaskReviewed() as review:
            return _with_work(state, reviews={**work.reviews, review.task: review})
        case events.PetitionMade() as petition:
            petitions = {**work.petitions, petition.id: petition}
            return _with_work(state, petitions=petitions, petitions_made=work.petitions_made + 1)
        case events.PetitionWithdrawn(withdrawn_id):
            return _with_work(
                state, petitions={k: v for k, v in work.petitions.items() if k != withdrawn_id}
            )
        case events.ScoreClaimed() as score:
            return _with_work(state, score=score, score_agreed=False)
        case events.ScoreAgreed():
            return _with_work(state, score_agreed=True)
        case events.StepBegun(item, step):
            step_taken = StepTaken(item, step, logged.time, len(state.turns))
            return _with_work(state, steps=(*work.steps, step_taken))
        case events.NoteCorrected(note, ""):  # an empty text strikes the note
            notes = tuple(old_note for old_note in state.notes if old_note.id != note)
            return _with_work(replace(state, notes=notes), notes_struck=work.notes_struck + 1)
        case events.NoteCorrected(note, text):
            notes = tuple(
                replace(old_note, text=text) if old_note.id == note else old_note
                for old_note in state.notes
            )
            return _with_work(replace(state, notes=notes))
        case _:
            return None


def _with_work(state: State, **change: Any) -> State:
    """Updates the session's tasks, petitions or score, and marks the minutes as stale."""
    return replace(state, work=replace(state.work, **change), minutes_stale=True)
