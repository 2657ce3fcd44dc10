"""Guests at a session: invitation, admission and their own acts. No count includes them."""

from collections.abc import Collection
from datetime import datetime, timedelta

from server.base.texts import say
from server.session.law.context import CommandContext, Events, item_of
from server.session.law.opening import is_opening_overdue
from server.session.law.refusal import Unlawful
from server.session.law.requests import AnswerGuest
from server.session.log import events
from server.session.log.events import GuestAnswered, GuestAsked, GuestLeft
from server.session.log.guest_access import bar_of
from server.session.log.personal_matters import is_personal_item
from server.session.log.stages import ENDED, GATHERING, SPEAKING, Stage
from server.session.log.state import Guest, State

GUEST = "guest"  # before law 4, the prefix of guests' identities in the media room
MAX_INVITATIONS = 20
MAX_ADMISSION_REQUESTS = 20  # in one session: each one interrupts its chair
WAITING_TIMEOUT = timedelta(minutes=2)  # a hidden browser tab may poll only once a minute


def stage_of(state: State, guest: str) -> str:
    is_known = guest in state.guests and state.stage not in ENDED
    return state.guests[guest].stage if is_known else "out"


def guest_id(state: State, digest: str) -> str:
    """Makes a guest's pseudonym from a hex digest. No member's begins with "g"."""
    # From law 4 on, a guest's pseudonym begins with "g".
    return f"g{digest[:11]}" if state.convened.under_law(4) else digest[:32]


def media_identity(state: State, guest: str) -> str | None:
    """Returns the identity of a guest who may be in the media room. Each admission has its own."""
    if stage_of(state, guest) != "in" or state.guests[guest].in_room:
        return None
    # Before law 4, a guest had one identity for all admissions.
    if state.convened.under_law(4):
        return f"{guest}.{state.guests[guest].admission}"
    return f"{GUEST}.{guest}"


def has_voice(state: State, person: str) -> bool:
    """Whether this is a guest who has come, under a law that lets guests speak."""
    guest = state.guests.get(person)
    return guest is not None and guest.came_at is not None and state.convened.under_law(4)


def is_unheard(state: State, guest: str) -> bool:
    """Whether this guest attends, and has either asked for the floor or never had it."""
    if not (has_voice(state, guest) and state.can_speak(guest)):
        return False
    return guest in state.queue or all(turn.person != guest for turn in state.turns)


def invite(state: State, invitation: events.GuestInvited) -> Events:
    invited_guests = [guest for guest in state.guests.values() if guest.invitation]
    # Invitations of guests exist from law 4 on.
    if not state.convened.under_law(4):
        raise Unlawful("guest_earlier_law")
    if state.stage in ENDED or state.minutes_agreed or len(invited_guests) >= MAX_INVITATIONS:
        raise Unlawful("guest_invitations_over", most=MAX_INVITATIONS)
    if not (invitation.name and invitation.organisation):
        raise Unlawful("guest_unnamed")
    is_id_taken = invitation.guest in state.guests or invitation.guest in state.members
    if is_id_taken or any(
        guest.name == invitation.name and not guest.withdrawn for guest in invited_guests
    ):
        raise Unlawful("guest_invited_already", name=invitation.name)
    is_remote = invitation.place == "remote"
    is_place_available = not state.convened.one_room if is_remote else state.convened.has_room
    if not is_place_available:
        raise Unlawful("guest_place")
    for key in invitation.items:
        label = item_of(state, key).label
        if invitation.kind == "speaker" and is_personal_item(state, key):
            raise Unlawful("guest_personal_item", number=label)
    return [invitation]


def uninvite(state: State, guest: str) -> Events:
    known_guest = state.guests.get(guest)
    if known_guest is None or known_guest.invitation is None:
        raise Unlawful("guest_not_invited")
    return [] if known_guest.withdrawn or state.stage in ENDED else [events.GuestUninvited(guest)]


def may_wait_for_opening(state: State, now: datetime) -> bool:
    # Before law 5, a guest could ask only once the session had opened.
    return state.convened.under_law(5) and is_opening_overdue(state, now)


def arrival_events(state: State, request: GuestAsked, now: datetime) -> Events:
    """Logs a guest's request. Like a caller, one who is first to come opens the waiting room."""
    if state.stage in GATHERING and not may_wait_for_opening(state, now):
        return []
    asked = request_admission(state, request)
    return [events.WaitingOpened(), *asked] if state.stage is Stage.CONVENED else asked


def request_admission(state: State, request: GuestAsked) -> Events:
    if stage_of(state, request.guest) != "out":
        return []
    if state.convened.one_room:
        raise Unlawful("guest_one_room")
    known_guest = state.guests.get(request.guest)
    if known_guest and (known_guest.withdrawn or known_guest.in_room):
        raise Unlawful("guest_not_invited")
    uninvited_requests = sum(guest.asked for guest in state.guests.values() if not guest.invitation)
    request_count = (
        known_guest.asked if known_guest and known_guest.invitation else uninvited_requests
    )
    if state.stage in ENDED or state.minutes_agreed or request_count >= MAX_ADMISSION_REQUESTS:
        raise Unlawful("guests_no_more")
    return [request]


def enter(state: State, guest: str) -> Events:
    """Begins the stay of an admitted guest, whose page has just learnt of the admission."""
    is_due = stage_of(state, guest) == "in" and not state.guests[guest].is_inside
    return [events.GuestEntered(guest)] if is_due else []


def leave(state: State, guest: str) -> Events:
    return [] if stage_of(state, guest) == "out" else [GuestLeft(guest)]


def raise_hand(state: State, guest: str) -> Events:
    if not (has_voice(state, guest) and state.can_speak(guest) and state.stage in SPEAKING):
        raise Unlawful("guest_no_floor")
    return [] if lower_hand(state, guest) else [events.FloorAsked(guest)]


def lower_hand(state: State, guest: str) -> Events:
    """Withdraws the guest's request for the floor, or ends their turn."""
    return [events.FloorWithdrawn(guest)] if guest in state.queue else _end_turn(state, guest)


def _end_turn(state: State, guest: str) -> Events:
    return [events.FloorEnded(guest)] if state.floor and state.floor.person == guest else []


def turn_ending_events(state: State) -> Events:
    """Ends the turn of a guest who is no longer in the session, whichever way they went."""
    speaker = state.floor.person if state.floor else ""
    has_gone = speaker in state.guests and not state.can_speak(speaker)
    # Before law 5, such a guest kept the floor until the chair ended the turn.
    return [events.FloorEnded(speaker)] if has_gone and state.convened.under_law(5) else []


def events_due(state: State, entry: events.LoggedEvent) -> Events | None:
    """Recomputes an invitation or a guest's own entry; None for others. Raises Unlawful."""
    if entry.actor in state.guests:
        act = raise_hand if isinstance(entry.event, events.FloorAsked) else lower_hand
        return act(state, entry.actor)
    if isinstance(entry.event, events.GuestInvited):
        return invite(state, entry.event)
    if isinstance(entry.event, events.GuestUninvited):
        return uninvite(state, entry.event.guest)
    if isinstance(entry.event, events.GuestEntered):
        return enter(state, entry.event.guest)
    return None


def timeout_events(state: State, polling: Collection[str], now: datetime) -> Events:
    """Ends the requests, and from law 4 on the visits, of guests whose page is no longer open."""
    stages = ("asking", "in") if state.convened.under_law(4) else ("asking",)
    return [
        GuestLeft(guest)
        for guest, visit in state.guests.items()
        if stage_of(state, guest) in stages
        and guest not in polling
        and visit.asked_at is not None  # a guest in the meeting room has no page
        and now - visit.asked_at >= WAITING_TIMEOUT
    ]


def is_there(guest: Guest) -> bool:
    """Whether the chair can admit or dismiss the guest. One in the meeting room does not ask."""
    return guest.stage != "out" or (guest.in_room and not guest.withdrawn)


def is_any_guest_there(context: CommandContext) -> bool:
    return any(map(is_there, context.state.guests.values()))


def answer_guest(context: CommandContext[AnswerGuest]) -> Events:
    body = context.body
    state = context.state
    guest = context.state.guests.get(body.guest)
    if guest is None or not is_there(guest):
        raise Unlawful("guest_gone")
    if guest.stage == ("in" if body.admitted else "out"):
        return []
    if not body.admitted:
        return [*_end_turn(state, body.guest), GuestAnswered(body.guest, False)]
    if state.minutes_agreed:  # the minutes would not name the guest
        raise Unlawful("guests_no_more")
    if not guest.in_room and (bar := bar_of(state, guest)):
        raise Unlawful("guest_barred", name=guest.name, why=say(f"guests.bar.{bar}"))
    return [GuestAnswered(body.guest, True)]
