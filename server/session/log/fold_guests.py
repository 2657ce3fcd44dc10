"""Applies the events of guests, and sends an online guest out of a part that is closed to them."""

from datetime import datetime

from server.session.log import events
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.guest_access import bar_of
from server.session.log.stages import RUNNING
from server.session.log.state import Guest, GuestStage, Interval, State


def apply_guest_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a guest event to the state; returns None for any other event."""
    now = logged.time
    match logged.event:
        case events.GuestInvited(key, name, organisation) as invitation:
            new = Guest(name, organisation, invitation)
        case events.GuestUninvited(key):
            new = replace(_outside(state.guests[key], "out", now), withdrawn=True)
        case events.GuestAsked(key, name, committee):
            old = state.guests.get(key, Guest(name, committee))
            new = replace(old, stage="asking", asked=old.asked + 1, asked_at=now)
        case events.GuestAnswered(key, True):
            old = state.guests[key]
            stays = (*old.stays, Interval(now, None))
            new = replace(old, stage="in", stays=stays, admission=logged.hash[:8])
            state = replace(state, minutes_stale=state.minutes_stale or old.came_at is None)
        case events.GuestAnswered(key) | events.GuestLeft(key):
            new = _outside(state.guests[key], "out", now)
        case _:
            return None
    return _with(state, key, new)


def update_guests(state: State, now: datetime) -> State:
    """Moves online guests to the waiting room as the state requires, and notes who hears the item.

    Only the chair can tell when a guest has left the meeting room.
    """
    for key, guest in state.guests.items():
        if guest.stage != "in" or state.stage not in RUNNING:
            continue
        if not guest.in_room and (bar := bar_of(state, guest)):
            barred = (*guest.barred, (len(guest.stays) - 1, bar))
            state = _with(state, key, replace(_outside(guest, "asking", now), barred=barred))
        elif state.current and state.current not in guest.attended:
            state = _with(state, key, replace(guest, attended=(*guest.attended, state.current)))
    return state


def _outside(guest: Guest, stage: GuestStage, now: datetime) -> Guest:
    stays = tuple(Interval(stay.start, stay.end or now) for stay in guest.stays)
    return replace(guest, stage=stage, stays=stays)


def _with(state: State, key: str, guest: Guest) -> State:
    queue = tuple(person for person in state.queue if person != key or guest.stage == "in")
    return replace(state, guests={**state.guests, key: guest}, queue=queue)
