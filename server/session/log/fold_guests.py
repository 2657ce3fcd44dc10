"""The fold of events about guests from the upper committee."""

from dataclasses import replace

from server.session.log import events as e
from server.session.log.events import LoggedEvent
from server.session.log.state import Guest, State


def apply_guest_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a guest event to the state; returns None for any other event."""
    match logged.event:
        case e.GuestAsked(guest, name, committee):
            old = state.guests.get(guest, Guest(name, committee))
            new = replace(old, stage="asking", asked=old.asked + 1, asked_at=logged.time)
        case e.GuestAnswered(guest, True):
            old = state.guests[guest]
            new = replace(old, stage="in", came_at=old.came_at or logged.time)
            state = replace(state, minutes_stale=state.minutes_stale or old.came_at is None)
        case e.GuestAnswered(guest) | e.GuestLeft(guest):
            new = replace(state.guests[guest], stage="out")
        case _:
            return None
    return replace(state, guests={**state.guests, guest: new})
