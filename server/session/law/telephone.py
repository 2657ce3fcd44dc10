"""What a caller may do. The application logs these events, as no device of the member can.

`call_id` is the gateway's name for a call. The log holds only its hash.
"""

import hashlib
from datetime import datetime, timedelta

from server.base.texts import say
from server.base.times import clock_vi, date_vi
from server.session.law.context import Events, motion_of
from server.session.law.opening import waiting_opens_at
from server.session.law.refusal import Unlawful
from server.session.log import events
from server.session.log.call_state import TelephoneCall
from server.session.log.stages import ENDED, Stage
from server.session.log.state import MotionStage, State

IDENTIFY_WITHIN = timedelta(minutes=3)


def allowed(state: State) -> bool:
    convened = state.convened
    rules = state.rules
    # Law 3 added attendance by telephone.
    if convened.one_room or not convened.under_law(3) or not rules.flag("telephone.allowed"):
        return False
    return convened.kind not in rules.names("telephone.barred_contents")  # a congress


def require_may_call(state: State, person: str) -> None:
    if not allowed(state):
        raise Unlawful("telephone_not_allowed")
    if state.stage in ENDED:
        raise Unlawful("ended", stage=say(f"session.stage.{state.stage}"))
    member = state.member(person)
    if member is None or member.is_excluded:
        raise Unlawful("not_participant")


def hash_call_id(call_id: str) -> str:
    return hashlib.sha256(call_id.encode()).hexdigest()[:16]


def call_of(state: State, person: str, call_id: str) -> TelephoneCall | None:
    """Returns this call of the member, or None once it is over."""
    member = state.member(person)
    call = member.call if member else None
    return call if call and call.id == hash_call_id(call_id) else None


def require_call(state: State, person: str, logged_id: str) -> TelephoneCall:
    member = state.member(person)
    if member is None or member.call is None or member.call.id != logged_id:
        raise Unlawful("call_over")
    return member.call


def arrival_events(state: State, person: str, call_id: str, now: datetime) -> Events:
    """Puts a caller who keyed in this member's code into the waiting room."""
    if call_of(state, person, call_id):
        return []
    arrived = events.CallArrived(person, hash_call_id(call_id))
    _require_arrival(state, arrived, now)
    return [events.WaitingOpened(), arrived] if state.stage is Stage.CONVENED else [arrived]


def _require_arrival(state: State, arrived: events.CallArrived, now: datetime) -> None:
    require_may_call(state, arrived.person)
    if state.stage is Stage.CONVENED and now < (opens := waiting_opens_at(state)):
        raise Unlawful("call_too_early", time=clock_vi(opens), date=date_vi(opens))
    if arrived.call in state.call_ids:
        raise Unlawful("call_over")
    if state.members[arrived.person].call:  # a leaked code must not cut the member off
        raise Unlawful("call_in_progress", name=state.name(arrived.person))


def ending_events(state: State, person: str, call_id: str) -> Events:
    call = call_of(state, person, call_id)
    return [events.CallEnded(person, call.id)] if call else []


def overdue_events(state: State, person: str, call_id: str, now: datetime) -> Events:
    """Ends a call that has heard the session for too long without both vouches."""
    call = call_of(state, person, call_id)
    if call is None or call.identified or not call.in_room or call.entered_at is None:
        return []
    return [events.CallEnded(person, call.id)] if now - call.entered_at >= IDENTIFY_WITHIN else []


def hearing_events(state: State, person: str, call_id: str, hearing: bool) -> Events:
    call = call_of(state, person, call_id)
    if call is None or not call.in_room or call.interrupted != hearing:
        return []
    return [events.CallInterrupted(person, call.id, not hearing)]


def _require_counted(state: State, person: str, logged_id: str) -> None:
    if not require_call(state, person, logged_id).counts:
        raise Unlawful("call_not_counted", name=state.name(person))


def hand_command(state: State, person: str, call_id: str) -> str:
    """Returns the command with which the caller raises the hand, lowers it or ends their turn."""
    _require_counted(state, person, hash_call_id(call_id))
    if state.floor and state.floor.person == person:
        return "leave-floor"
    return "withdraw-floor" if person in state.queue else "ask-floor"


def _require_votable(state: State, person: str, logged_id: str, motion_id: str) -> None:
    motion = motion_of(state, motion_id)
    if motion.slip is not None:
        raise Unlawful("telephone_secret_ballot")
    _require_counted(state, person, logged_id)
    if motion.stage is not MotionStage.OPEN or motion.base is None:
        raise Unlawful("vote_not_open")
    if person not in motion.base:
        raise Unlawful("ballot_not_in_base")


def ballot_events(
    state: State, person: str, call_id: str, motion_id: str, choice: events.Choice
) -> Events:
    """Casts a ballot. Repeating one's choice logs nothing, so a signed ballot stays signed."""
    _require_votable(state, person, hash_call_id(call_id), motion_id)
    last = state.motions[motion_id].ballots.get(person)
    if last and last.choice == choice:
        return []
    return [events.TelephoneBallot(person, hash_call_id(call_id), motion_id, choice)]


def require_lawful_entry(state: State, entry: events.LoggedEvent) -> None:
    """Raises Unlawful for a caller's entry that the functions above would have refused."""
    match entry.event:
        case events.CallArrived() as arrived:
            _require_arrival(state, arrived, entry.time)
        case events.TelephoneBallot(person, call, motion):
            _require_votable(state, person, call, motion)
        case events.CallEnded(person, call) | events.CallInterrupted(person, call):
            require_call(state, person, call)
        case _:
            pass
