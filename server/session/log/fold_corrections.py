"""Applies the chair's corrections, and keeps each for the minutes."""

from datetime import datetime
from string import ascii_lowercase

from server.session.log import events
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.fold_items import enter_item, leave_item, leave_queue
from server.session.log.fold_people import start_presence
from server.session.log.stages import Stage, checked_transition
from server.session.log.state import (
    Attendance,
    CorrectedStep,
    Item,
    ItemStage,
    Member,
    MotionStage,
    Place,
    State,
)


def apply_correction_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a correction to the state; returns None for any other event."""
    now = logged.time
    match event := logged.event:
        case events.Readmitted(person):
            removed = state.members[person]
            members = {**state.members, person: _readmitted(state, removed, now)}
            step = CorrectedStep(event, now, removed.since, removed.reason)
            return _noted(replace(state, members=members), step)
        case events.ItemReopened(item):
            return _noted(_reopened(state, item, now), CorrectedStep(event, now))
        case events.ItemAdded():
            return _noted(_with_item(state, event), CorrectedStep(event, now))
        case events.HandLowered(person) if person not in state.guests and state.can_speak(person):
            return _noted(leave_queue(state, person), CorrectedStep(event, now))
        case events.HandLowered(person):
            return leave_queue(state, person)
        case _:
            return None


def _noted(state: State, step: CorrectedStep) -> State:
    return replace(state, corrected_steps=(*state.corrected_steps, step), minutes_stale=True)


def _readmitted(state: State, member: Member, now: datetime) -> Member:
    before = member.before_removal
    if before is None:
        raise ValueError("no removal to end")
    back = replace(member, before_removal=None, reason=before.reason, since=now)
    if before.checked_in and before.place is Place.IN_ROOM:
        return start_presence(replace(back, attendance=Attendance.PRESENT), now)
    if before.checked_in:  # present once a device connects
        return replace(back, attendance=Attendance.DROPPED)
    if before.attendance is Attendance.EXPECTED and state.roll is not None:
        return replace(back, attendance=Attendance.ABSENT)
    return replace(back, attendance=before.attendance, since=before.since)


def _reopened(state: State, item: str, now: datetime) -> State:
    if state.current is not None:
        state = leave_item(state, state.current, now, stage=ItemStage.WAITING)
    if state.stage is not Stage.ITEMS:
        stage = checked_transition(state.stage, Stage.ITEMS)
        state = replace(state, stage=stage, minutes_text="", minutes_hash="", minutes_agreed=False)
    if state.items[item].stage is ItemStage.DONE:
        # The keys of its unused ballot boxes were erased when it was finished.
        unused = (m for m in state.motions_on(item) if m.stage is MotionStage.PROPOSED)
        keyless = {motion.id: replace(motion, box=None) for motion in unused}
        state = replace(state, motions={**state.motions, **keyless})
    return enter_item(state, item, now)


def _with_item(state: State, added: events.ItemAdded) -> State:
    line = events.AgendaLine(
        id=added.item,
        number=added.number,
        kind="discussion",
        title=added.title,
        minutes=added.minutes,
        contents=added.contents or (),
    )
    items = list(state.items.items())
    place = len(items) if added.before is None else list(state.items).index(added.before)
    label = ""
    if added.before is not None and state.convened.under_law(4):
        number = str(items[place - 1][1].label).rstrip(ascii_lowercase) if place else "0"
        taken = {item.label for item in state.items.values()}
        label = min({number + letter for letter in ascii_lowercase} - taken)
    elif any(item.inserted_as for item in state.items.values()):
        label = str(int(items[-1][1].label) + 1)
    items.insert(place, (line.id, Item(line, inserted_as=label)))
    return replace(state, items=dict(items))
