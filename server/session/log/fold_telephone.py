"""Applies the events of telephone calls, and keeps callers' presence in line with the hold."""

from datetime import datetime
from typing import Any

from server.session.log import events
from server.session.log.call_state import CallStep, CallStepKind, TelephoneCall
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.fold_people import start_presence, stop_presence
from server.session.log.fold_sites import back_at_seat
from server.session.log.stages import ENDED
from server.session.log.state import Attendance, CastChoice, State
from server.session.log.telephone_hold import hold_of
from voting.ballot import Choice


def apply_telephone_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a telephone event to the state; returns None for any other event."""
    now = logged.time
    match logged.event:
        case events.CallArrived(person, call):
            state = replace(state, call_ids=state.call_ids | {call})
            return _with_call(state, person, TelephoneCall(call), now)
        case events.CallAdmitted(person):
            return _update_call(state, person, now, admitted=True)
        case events.CallVouched(person, _, identified):
            vouchers = (*_call_of(state, person).vouched_by, logged.actor)
            state = _update_call(state, person, now, vouched_by=vouchers, identified=identified)
            return _note_call_step(state, "identified", person, now) if identified else state
        case events.CallInterrupted(person, _, interrupted):
            return _update_call(state, person, now, interrupted=interrupted)
        case events.CallEnded(person):
            if logged.actor != events.SYSTEM:
                state = _note_call_step(state, "ended_by_chair", person, now)
            return _end_call(back_at_seat(state, person, logged), person, now)
        case events.TelephonesHeld(held):
            return replace(state, telephones_held=held)
        case events.TelephoneBallot(person, _, motion_id, choice):
            motion = state.motions[motion_id]
            has_voted_before = motion.cast_of(person) is not None
            cast = CastChoice(
                choice=Choice(choice),
                at=now,
                seq=logged.seq,
                ballot_hash=None,
                changed=has_voted_before,
                by_telephone=True,
            )
            motion = replace(motion, ballots={**motion.ballots, person: cast})
            return replace(state, motions={**state.motions, motion_id: motion})
        case _:
            return None


def update_calls(state: State, logged: LoggedEvent) -> State:
    """Ends, holds or resumes the calls as the state after any event requires."""
    if not state.call_ids:
        return state
    is_on_hold = bool(hold_of(state))
    now = logged.time
    for person, call in state.calls.items():
        if (
            state.stage in ENDED
            or state.members[person].is_excluded
            or _event_ends_call(logged, person)
        ):
            state = _end_call(state, person, now)
        elif call.held != is_on_hold:
            state = _update_call(state, person, now, held=is_on_hold)
            if call.identified:
                state = _note_call_step(state, "held" if is_on_hold else "resumed", person, now)
    return state


def _event_ends_call(logged: LoggedEvent, person: str) -> bool:
    """Whether the event says that the caller left the session or came to the meeting room."""
    match logged.event:
        case events.Left(subject) | events.CheckedIn(subject, "in_room"):
            return subject == person
        case _:
            return False


def _call_of(state: State, person: str) -> TelephoneCall:
    call = state.members[person].call
    if call is None:
        raise KeyError(f"{person} has no call")
    return call


def _update_call(state: State, person: str, now: datetime, **change: Any) -> State:
    old_call = _call_of(state, person)
    call = replace(old_call, **change)
    if call.in_room and not old_call.in_room:
        call = replace(call, entered_at=now)
    return _with_call(state, person, call, now)


def _end_call(state: State, person: str, now: datetime) -> State:
    call = _call_of(state, person)
    if call.admitted and not call.identified:
        state = _note_call_step(state, "unidentified", person, now)
    return _with_call(state, person, None, now)


def _note_call_step(state: State, kind: CallStepKind, person: str, now: datetime) -> State:
    return replace(state, call_steps=(*state.call_steps, CallStep(kind, person, now)))


def _with_call(state: State, person: str, call: TelephoneCall | None, now: datetime) -> State:
    """Stores a member's call, and starts or stops their presence if it depends on the call."""
    old_member = state.members[person]
    member = replace(old_member, call=call)
    if member.on_telephone and member.attendance is Attendance.DROPPED:
        member = start_presence(replace(member, attendance=Attendance.PRESENT, since=now), now)
    elif old_member.only_on_telephone and not member.on_telephone and state.stage not in ENDED:
        member = replace(stop_presence(member, now), attendance=Attendance.DROPPED, since=now)
    return replace(state, members={**state.members, person: member})
