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
            removed_member = state.members[person]
            members = {**state.members, person: _readmit(state, removed_member, now)}
            step = CorrectedStep(event, now, removed_member.since, removed_member.reason)
            return _record_correction(replace(state, members=members), step)
        case events.ItemReopened(item):
            return _record_correction(_reopen_item(state, item, now), CorrectedStep(event, now))
        case events.ItemAdded():
            return _record_correction(_with_item(state, event), CorrectedStep(event, now))
        case events.HandLowered(person) if person not in state.guests and state.can_speak(person):
            return _record_correction(leave_queue(state, person), CorrectedStep(event, now))
        case events.HandLowered(person):
            return leave_queue(state, person)
        case _:
            return None


def _record_correction(state: State, step: CorrectedStep) -> State:
    return replace(state, corrected_steps=(*state.corrected_steps, step), minutes_stale=True)


def _readmit(state: State, member: Member, now: datetime) -> Member:
    before_removal = member.before_removal
    if before_removal is None:
        raise ValueError("no removal to end")
    readmitted_member = replace(
        member, before_removal=None, reason=before_removal.reason, since=now
    )
    if before_removal.checked_in and before_removal.place is Place.IN_ROOM:
        return start_presence(replace(readmitted_member, attendance=Attendance.PRESENT), now)
    if before_removal.checked_in:  # present once a device connects
        return replace(readmitted_member, attendance=Attendance.DROPPED)
    if before_removal.attendance is Attendance.EXPECTED and state.roll is not None:
        return replace(readmitted_member, attendance=Attendance.ABSENT)
    return replace(
        readmitted_member, attendance=before_removal.attendance, since=before_removal.since
    )


def _reopen_item(state: State, item: str, now: datetime) -> State:
    if state.current is not None:
        state = leave_item(state, state.current, now, stage=ItemStage.WAITING)
    if state.stage is not Stage.ITEMS:
        stage = checked_transition(state.stage, Stage.ITEMS)
        state = replace(state, stage=stage, minutes_text="", minutes_hash="", minutes_agreed=False)
    if state.items[item].stage is ItemStage.DONE:
        # The keys of its unused ballot boxes were erased when it was finished.
        unopened_motions = (m for m in state.motions_on(item) if m.stage is MotionStage.PROPOSED)
        motions_without_box = {motion.id: replace(motion, box=None) for motion in unopened_motions}
        state = replace(state, motions={**state.motions, **motions_without_box})
    return enter_item(state, item, now)


def _with_item(state: State, event: events.ItemAdded) -> State:
    """Adds an agenda item.

    From law 4 on, an item inserted after item 2 is labelled "2a", so that the later items keep
    their labels.
    """
    line = events.AgendaLine(
        id=event.item,
        number=event.number,
        kind="discussion",
        title=event.title,
        minutes=event.minutes,
        contents=event.contents or (),
    )
    items = list(state.items.items())
    place = len(items) if event.before is None else list(state.items).index(event.before)
    old_items = list(state.items.values())
    label = ""  # the item is shown under its number
    # From law 4 on, an inserted item gets a label such as "2a", so later items keep their numbers.
    if event.before is not None and state.convened.under_law(4):
        number = str(old_items[place - 1].label).rstrip(ascii_lowercase) if place else "0"
        used_labels = {item.label for item in state.items.values()}
        label = min({number + letter for letter in ascii_lowercase} - used_labels)
    elif any(item.inserted_as for item in state.items.values()):
        label = str(int(old_items[-1].label) + 1)
    items.insert(place, (line.id, Item(line, inserted_as=label)))
    return replace(state, items=dict(items))
