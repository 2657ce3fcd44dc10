"""Guests at a session: an officer asks to attend, and the chair admits or refuses them.

Guests are officers of the upper committee and are not included in any count.
"""

from collections.abc import Collection
from datetime import datetime, timedelta

from server.session.law.case import CommandContext, Events
from server.session.law.refusal import Unlawful
from server.session.law.requests import AnswerGuest
from server.session.log.events import GuestAnswered, GuestAsked, GuestLeft
from server.session.log.stages import RUNNING
from server.session.log.state import State

GUEST = "guest"  # prefix of guests' identities in the media room
MAX_ADMISSION_REQUESTS = 20  # in one session: each one interrupts its chair
WAITING_TIMEOUT = timedelta(minutes=2)  # a hidden browser tab may poll only once a minute


def stage_of(state: State, guest: str) -> str:
    return state.guests[guest].stage if guest in state.guests and state.stage in RUNNING else "out"


def request_admission(state: State, request: GuestAsked) -> Events:
    if stage_of(state, request.guest) != "out":
        return []
    if state.convened.one_room:
        raise Unlawful("guest_one_room")
    count = sum(guest.asked for guest in state.guests.values())
    if state.stage not in RUNNING or state.minutes_agreed or count >= MAX_ADMISSION_REQUESTS:
        raise Unlawful("guests_no_more")
    return [request]


def leave(state: State, guest: str) -> Events:
    return [] if stage_of(state, guest) == "out" else [GuestLeft(guest)]


def timeout_events(state: State, polling: Collection[str], now: datetime) -> Events:
    """Ends the requests of waiting guests whose page is no longer open."""
    return [
        GuestLeft(guest)
        for guest, visit in state.guests.items()
        if stage_of(state, guest) == "asking"
        and guest not in polling
        and now - (visit.asked_at or now) >= WAITING_TIMEOUT
    ]


def any_guest_there(case: CommandContext) -> bool:
    return any(guest.stage != "out" for guest in case.state.guests.values())


def answer_guest(case: CommandContext) -> Events:
    body: AnswerGuest = case.body
    stage = stage_of(case.state, body.guest)
    if stage == "out":
        raise Unlawful("guest_gone")
    if body.admitted and stage == "in":
        return []
    if body.admitted and case.state.minutes_agreed:  # the minutes would not name the guest
        raise Unlawful("guests_no_more")
    return [GuestAnswered(body.guest, body.admitted)]
