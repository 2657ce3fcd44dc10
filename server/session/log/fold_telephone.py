"""Applies the events of telephone calls, and keeps callers' presence in line with the hold."""

from datetime import datetime
from typing import Any

from server.session.log import events
from server.session.log.call_state import CallStep, CallStepKind, TelephoneCall
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.fold_people import start_presence, stop_presence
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
            return _change(state, person, now, admitted=True)
        case events.CallVouched(person, _, identified):
            vouchers = (*_call(state, person).vouched_by, logged.actor)
            state = _change(state, person, now, vouched_by=vouchers, identified=identified)
            return _noted(state, "identified", person, now) if identified else state
        case events.CallInterrupted(person, _, interrupted):
            return _change(state, person, now, interrupted=interrupted)
        case events.CallEnded(person):
            if logged.actor != events.SYSTEM:
                state = _noted(state, "ended_by_chair", person, now)
            return _ended(state, person, now)
        case events.TelephonesHeld(held):
            return replace(state, telephones_held=held)
        case events.TelephoneBallot(person, _, motion_id, choice):
            motion = state.motions[motion_id]
            changed = motion.cast_of(person) is not None
            cast = CastChoice(
                choice=Choice(choice),
                at=now,
                seq=logged.seq,
                ballot_hash=None,
                changed=changed,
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
    held = bool(hold_of(state))
    now = logged.time
    for person, call in state.calls.items():
        if state.stage in ENDED or state.members[person].is_excluded or _leaves(logged, person):
            state = _ended(state, person, now)
        elif call.held != held:
            state = _change(state, person, now, held=held)
            if call.identified:
                state = _noted(state, "held" if held else "resumed", person, now)
    return state


def _leaves(logged: LoggedEvent, person: str) -> bool:
    match logged.event:
        case events.Left(who) | events.CheckedIn(who, "in_room"):
            return who == person
        case _:
            return False


def _call(state: State, person: str) -> TelephoneCall:
    call = state.members[person].call
    if call is None:
        raise KeyError(f"{person} has no call")
    return call


def _change(state: State, person: str, now: datetime, **change: Any) -> State:
    before = _call(state, person)
    call = replace(before, **change)
    if call.in_room and not before.in_room:
        call = replace(call, entered_at=now)
    return _with_call(state, person, call, now)


def _ended(state: State, person: str, now: datetime) -> State:
    call = _call(state, person)
    if call.admitted and not call.identified:
        state = _noted(state, "unidentified", person, now)
    return _with_call(state, person, None, now)


def _noted(state: State, kind: CallStepKind, person: str, now: datetime) -> State:
    return replace(state, call_steps=(*state.call_steps, CallStep(kind, person, now)))


def _with_call(state: State, person: str, call: TelephoneCall | None, now: datetime) -> State:
    before = state.members[person]
    member = replace(before, call=call)
    if member.on_telephone and member.attendance is Attendance.DROPPED:
        member = start_presence(replace(member, attendance=Attendance.PRESENT, since=now), now)
    elif before.only_on_telephone and not member.on_telephone and state.stage not in ENDED:
        member = replace(stop_presence(member, now), attendance=Attendance.DROPPED, since=now)
    return replace(state, members={**state.members, person: member})
