"""Applies the events of guests, and sends an online guest out of a part that is closed to them."""

from datetime import datetime

from server.session.log import events
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.guest_access import bar_of
from server.session.log.stages import RUNNING
from server.session.log.state import Guest, GuestStage, Interval, State

# An admission is identified by this many characters of its log entry's hash.
ADMISSION_ID_LENGTH = 8


def apply_guest_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a guest event to the state; returns None for any other event."""
    now = logged.time
    match logged.event:
        case events.GuestInvited(key, name, organisation) as invitation:
            guest = Guest(name, organisation, invitation)
        case events.GuestUninvited(key):
            guest = replace(_end_stay(state.guests[key], "out", now), withdrawn=True)
        case events.GuestAsked(key, name, committee):
            old_guest = state.guests.get(key, Guest(name, committee))
            guest = replace(old_guest, stage="asking", asked=old_guest.asked + 1, asked_at=now)
        case events.GuestAnswered(key, True):
            admission = logged.hash[:ADMISSION_ID_LENGTH]
            guest = replace(state.guests[key], stage="in", admission=admission)
            # Before law 5, an online guest's stay began with the admission too.
            if guest.in_room or not state.convened.under_law(5):
                return _begin_stay(state, key, guest, now)
        case events.GuestEntered(key):
            return _begin_stay(state, key, state.guests[key], now)
        case events.GuestAnswered(key) | events.GuestLeft(key):
            guest = _end_stay(state.guests[key], "out", now)
        case _:
            return None
    return _with_guest(state, key, guest, now)


def update_guests(state: State, now: datetime) -> State:
    """Moves online guests to the waiting room as the state requires, and notes who hears the item.

    Only the chair can tell when a guest has left the meeting room.
    """
    for key, guest in state.guests.items():
        if guest.stage != "in" or state.stage not in RUNNING:
            continue
        if not guest.in_room and (bar := bar_of(state, guest)):
            bars = (*guest.barred, (len(guest.stays) - 1, bar)) if guest.is_inside else guest.barred
            barred_guest = replace(_end_stay(guest, "asking", now), barred=bars)
            state = _with_guest(state, key, barred_guest, now)
        elif guest.is_inside and state.current and state.current not in guest.attended:
            attended_items = (*guest.attended, state.current)
            state = _with_guest(state, key, replace(guest, attended=attended_items), now)
    return state


def _begin_stay(state: State, key: str, guest: Guest, now: datetime) -> State:
    state = replace(state, minutes_stale=state.minutes_stale or guest.came_at is None)
    return _with_guest(state, key, replace(guest, stays=(*guest.stays, Interval(now, None))), now)


def _end_stay(guest: Guest, stage: GuestStage, now: datetime) -> Guest:
    stays = tuple(Interval(stay.start, stay.end or now) for stay in guest.stays)
    return replace(guest, stage=stage, stays=stays)


def _with_wait_noted(guest: Guest, now: datetime) -> Guest:
    was_waiting = bool(guest.waits) and guest.waits[-1].end is None
    if was_waiting == (guest.stage != "out" and not guest.is_inside):
        return guest
    if was_waiting:
        return replace(guest, waits=(*guest.waits[:-1], Interval(guest.waits[-1].start, now)))
    return replace(guest, waits=(*guest.waits, Interval(now, None)))


def _with_guest(state: State, key: str, guest: Guest, now: datetime) -> State:
    """Stores the guest. A guest who is not in the session loses their place in the queue."""
    guest = _with_wait_noted(guest, now)
    queue = tuple(person for person in state.queue if person != key or guest.stage == "in")
    return replace(state, guests={**state.guests, key: guest}, queue=queue)
