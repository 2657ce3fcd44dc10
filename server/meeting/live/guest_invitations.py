"""A leader invites guests to a convened session, and gives each online guest a personal link."""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Literal

from pydantic import Field

from server.base.errors import Forbidden
from server.base.model import Done, Model
from server.base.user_text import OneLine
from server.http.call import Call
from server.meeting.live.service import session_service
from server.session.law import guests
from server.session.law.context import Events
from server.session.law.refusal import Unlawful
from server.session.log.events import SYSTEM, GuestInvited, GuestKind, SessionMode
from server.session.log.personal_matters import is_personal_item
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.store.accounts.rulings import rules_of_session
from server.store.database import Connection
from server.store.federation.dispatch_envelopes import digest
from server.store.meeting import guest_links
from server.store.tables.meeting import GuestLinkRow

LINK_HOURS = 12  # after the opening, or else after the summoned time


class InviteGuestBody(Model):
    name: OneLine = Field(max_length=80)
    organisation: OneLine = Field(max_length=120)
    kind: GuestKind
    place: Literal["remote", "in_room"]
    items: tuple[str, ...] = Field(default=(), max_length=100)  # none: the whole session


class InvitedGuest(Model):
    id: str
    name: str
    organisation: str
    kind: GuestKind
    place: Literal["remote", "in_room"]
    items: list[str]  # their labels
    has_link: bool


class ItemForGuests(Model):
    id: str
    title: str
    personal: bool  # closed to a speaker


class GuestInvitations(Model):
    guests: list[InvitedGuest]
    items: list[ItemForGuests]
    mode: SessionMode
    may_invite: bool


class GuestLink(Model):
    guest: str
    link: str  # shown only once; empty for a guest in the meeting room


def link_is_valid(state: State, link: GuestLinkRow, now: datetime) -> bool:
    """An invitation's link ends when it is withdrawn, when the time is changed, and by age."""
    guest = state.guests.get(link.guest)
    if guest is None or guest.withdrawn or link.moves != _moves(state):
        return False
    return not _is_overdue(state, now)


def _moves(state: State) -> int:
    return sum(move.time_changed for move in state.moves)


def _is_overdue(state: State, now: datetime) -> bool:
    return now >= (state.opened_at or state.starts_at) + timedelta(hours=LINK_HOURS)


def require_officers_allowed(conn: Connection, call: Call, session_id: str) -> None:
    """Raises Forbidden unless this installation's rules let officers attend online."""
    if not rules_of_session(conn, session_id, call.actor.today).flag("guest.officer_allowed"):
        raise Forbidden("guests_not_allowed")


async def list_invitations(call: Call) -> GuestInvitations:
    state = await call.services.session.state(call.path["session_id"])
    links = await call.services.database.read(guest_links.of_sessions, [state.session])
    guests_with_link = {link.guest for link in links if link_is_valid(state, link, call.now)}
    # Invitations of guests exist from law 4 on.
    return GuestInvitations(
        guests=[
            InvitedGuest.from_row(
                guest.invitation,
                id=key,
                items=[str(state.items[item].label) for item in guest.invitation.items],
                has_link=key in guests_with_link,
            )
            for key, guest in state.guests.items()
            if guest.invitation and not guest.withdrawn
        ],
        items=[
            ItemForGuests(
                id=key,
                title=f"{item.label}. {item.line.title}",
                personal=is_personal_item(state, key),
            )
            for key, item in state.items.items()
        ],
        mode=state.convened.mode,
        may_invite=state.convened.under_law(4) and state.stage not in ENDED,
    )


async def invite(call: Call[InviteGuestBody]) -> GuestLink:
    body = call.body
    state = await call.services.session.state(call.path["session_id"])
    guest = guests.guest_id(state, digest([call.services.new_id()]))
    names = (body.name.strip(), body.organisation.strip())
    items = tuple(dict.fromkeys(body.items))
    invitation = GuestInvited(guest, *names, body.kind, body.place, items)
    if body.place == "remote":
        await _require_linkable(call, state, invitation)
    await _as_leader(call, "guest.invite", guest, lambda fresh: guests.invite(fresh, invitation))
    return GuestLink(guest=guest, link=await _link(call, guest) if body.place == "remote" else "")


async def renew_link(call: Call) -> GuestLink:
    state = await call.services.session.state(call.path["session_id"])
    key = call.path["guest"]
    guest = state.guests.get(key)
    if not (guest and guest.invitation) or guest.withdrawn or guest.in_room or state.stage in ENDED:
        raise Unlawful("guest_not_invited")
    await _require_linkable(call, state, guest.invitation)
    link = await _link(call, key)
    await call.services.database.write(call.actor.audit, "guest.link", log_subject(state, key))
    return GuestLink(guest=key, link=link)


async def withdraw(call: Call) -> Done:
    guest = call.path["guest"]
    await _as_leader(call, "guest.withdraw", guest, lambda state: guests.uninvite(state, guest))
    return Done()


async def _require_linkable(call: Call, state: State, invitation: GuestInvited) -> None:
    if _is_overdue(state, call.now):
        raise Unlawful("guest_link_overdue", hours=LINK_HOURS)
    if invitation.kind == "officer":
        await call.services.database.read(require_officers_allowed, call, state.session)


def log_subject(state: State, guest: str) -> str:
    return f"{state.guests[guest].name} ({state.convened.cell_name})"


async def _as_leader(
    call: Call, action: str, guest: str, decide: Callable[[State], Events]
) -> None:
    await session_service(call.services).change_convened(
        call.path["session_id"],
        call.principal.member_id,
        call.now,
        lambda state, _: decide(state),
        lambda conn, state: call.actor.audit(conn, action, log_subject(state, guest)),
    )


async def _link(call: Call, guest: str) -> str:
    key = call.services.keys.token()
    await accept_key(call, call.path["session_id"], guest, key)
    return f"{call.services.config.public_url}/du-hop#{key}"


async def accept_key(call: Call, session_id: str, guest: str, key: str) -> None:
    """Makes this the guest's only key. An earlier admission does not pass to its holder."""
    state = await send_out(call, session_id, guest)
    link = GuestLinkRow(session_id, guest, digest([key]), _moves(state))
    await call.services.database.write(guest_links.put, link)


async def send_out(call: Call, session_id: str, guest: str) -> State:
    return await append(call, session_id, SYSTEM, lambda state: guests.leave(state, guest))


async def append(
    call: Call, session_id: str, actor: str, decide: Callable[[State], Events]
) -> State:
    """Logs an act of or about a guest, and applies it to the media room."""
    service = session_service(call.services)
    append_result = await service.log.append(
        session_id, actor, None, call.now, lambda at, _: decide(at)
    )
    service.media.apply_entries(session_id, append_result.entries)
    return append_result.state
