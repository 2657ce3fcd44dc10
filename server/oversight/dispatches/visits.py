"""What an online guest's page calls. A guest has a key instead of an account at the cell.

The key is that of an invitation, or the committee announces an officer in a dispatch with the
key's hash. It gives no access until the chair admits the guest, and then only to the browser
that asked.
"""

from base64 import b64encode
from functools import partial
from typing import Literal

from pydantic import Field

from server.base.errors import Conflict, Forbidden, NotFound
from server.base.model import Model
from server.documents.papers.stored_text import paper_text
from server.documents.papers.text import PaperText
from server.http.call import Call
from server.http.rate_limits import RateLimit
from server.http.security_events import log_failure
from server.meeting.live.context import last_recorder_facts
from server.meeting.live.guest_invitations import (
    accept_key,
    append,
    link_is_valid,
    log_subject,
    require_officers_allowed,
    send_out,
)
from server.meeting.live.guest_signalling import media_ticket
from server.meeting.live.recess import running_recess
from server.meeting.live.service import session_service
from server.oversight.dispatches import sending
from server.oversight.dispatches.content import Content
from server.oversight.dispatches.sender import Sender
from server.session.law import guests
from server.session.law.recording import unlogged_outage_reason
from server.session.log import events
from server.session.log.guest_access import readable_paper
from server.session.log.stages import RUNNING
from server.session.log.state import RecorderStage, State
from server.session.view.guest_screen import GuestScreen, KeyFault, guest_screen
from server.store import waiting_guests
from server.store.accounts import assignments
from server.store.attachment_blobs import page_blob
from server.store.blobs import BlobMissing
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, peers
from server.store.federation import dispatches as store
from server.store.meeting import guest_links

# Each raised hand is a log entry.
HAND_RATE = RateLimit("guest_hand", burst=10, per_second=0.1)


class VisitBody(Model):
    session_id: str


class VisitLink(Model):
    url: str


class GuestCredentials(Model):
    key: str = Field(max_length=100)
    browser: str = Field(default="", max_length=100)  # a secret that the browser made


class GuestBody(GuestCredentials):
    # The first `look` at a running or overdue session asks for admission. `preview` never does.
    wish: Literal["preview", "look", "ask", "leave", "raise", "lower"] = "look"


class GuestPaperBody(GuestCredentials):
    document: str = Field(max_length=64)
    page: int = Field(default=1, ge=1, le=1000)


class GuestPage(Model):
    url: str  # a data URL, because an address would have to carry the guest's key


def _guest(key: str) -> str:
    return dispatch_envelopes.digest([key])[:32]


async def announce_visit(call: Call[VisitBody]) -> VisitLink:
    session_id = call.body.session_id
    key = call.services.keys.mac("guest", f"{call.principal.account_id} {session_id}".encode())

    def write(conn: Connection) -> VisitLink:
        require_officers_allowed(conn, call, session_id)
        cell = assignments.cell_of(conn, session_id)
        if cell is None or cell not in Sender(conn, call, cell).followed([cell]):
            raise Forbidden("dispatch_cell")
        session = peers.followed_row(conn, cell[0], session_id)
        peer = peers.peer_by_id(conn, cell[0])
        if not session or not peer or session.stage not in RUNNING:
            raise Conflict("visit_not_running")
        if not store.reported_cells(conn, cell[0]):
            raise Conflict("visit_older_version")
        content = Content(
            kind="visit", title=session.title, session_id=session_id, about=_guest(key)
        )
        sending.queue_dispatch(conn, call, cell, content)
        call.actor.audit(conn, "guest.visit", assignments.cell_name(conn, cell) or "")
        return VisitLink(url=f"{peer.url}/du-hop#{key}")

    return await call.services.database.write(write)


async def find_visit(call: Call, key: str) -> tuple[State, events.GuestAsked] | KeyFault:
    """Returns the key's session and its holder's request, or else the stage that says why not."""
    read = call.services.database.read
    state_of = call.services.session.state
    link = await read(guest_links.by_hash, dispatch_envelopes.digest([key]))
    if visits := await read(store.find, kind="visit", about=_guest(key)):
        visit = dispatch_envelopes.parse_dispatch(visits[0])
        await read(require_officers_allowed, call, visit.session_id)
        officer = guests.guest_id(await state_of(visit.session_id), _guest(key))
        if link is None:  # the first use, or the first since a restore
            await accept_key(call, visit.session_id, officer, key)
        request = events.GuestAsked(officer, visit.by, visit.issuer, visit.id)
        return await state_of(visit.session_id), request
    if link is None:
        return "unknown"
    state = await state_of(link.session_id)
    if not link_is_valid(state, link, call.now):
        return "expired"
    guest = state.guests[link.guest]
    if not guest.is_speaker:
        await read(require_officers_allowed, call, state.session)
    return state, events.GuestAsked(link.guest, guest.name, guest.committee, "")


def _asked_from(state: State, guest: str, caller: GuestCredentials) -> str:
    return dispatch_envelopes.digest([f"{state.guests[guest].asked} {caller.browser}"])


async def _is_elsewhere(call: Call, state: State, guest: str, caller: GuestCredentials) -> bool:
    """Whether the guest is waiting or admitted on the request of another browser."""
    if guests.stage_of(state, guest) == "out":
        return False
    key_hash = dispatch_envelopes.digest([caller.key])
    link = await call.services.database.read(guest_links.by_hash, key_hash)
    return link is None or link.asked_from != _asked_from(state, guest, caller)


async def attend(call: Call[GuestBody]) -> GuestScreen:
    """Does what the guest wishes and returns their screen.

    A guest who was turned away must ask again explicitly.
    """
    visit = await find_visit(call, call.body.key)
    if isinstance(visit, str):
        await log_failure(call.services, "failed.guest", call.actor.address)
        return GuestScreen(stage=visit)
    state, request = visit
    if state.stage in RUNNING or guests.may_wait_for_opening(state, call.now):
        state = await _act(call, state, request)
    if await _is_elsewhere(call, state, request.guest, call.body):
        return GuestScreen(stage="elsewhere")
    if guests.enter(state, request.guest):
        entering = partial(guests.enter, guest=request.guest)
        state = await append(call, state.session, events.SYSTEM, entering)
    screen = guest_screen(state, request.guest, request.name)
    if guests.stage_of(state, request.guest) != "out":
        write = call.services.database.write_batched
        await write(waiting_guests.renew, request.guest, guests.WAITING_TIMEOUT)
    media = media_ticket(call.services, state, request.guest)
    down = session_service(call.services).media.down
    screen = screen.model_copy(update={"media": media, "media_down": down, "now": call.now})
    if screen.stage != "in":
        return screen
    recess = await running_recess(call.services.database, state)
    is_recorded = await _is_recorded(call, state)
    return screen.model_copy(update={"recess": recess, "recorded": is_recorded})


async def _is_recorded(call: Call[GuestBody], state: State) -> bool:
    if state.recorder.stage is not RecorderStage.RECORDING:
        return False
    status = await call.services.database.read(last_recorder_facts, state.session)
    return not unlogged_outage_reason(state, status, call.now)


async def _act(call: Call[GuestBody], state: State, request: events.GuestAsked) -> State:
    guest = request.guest
    wish = call.body.wish
    session_id = state.session
    has_asked = guest in state.guests and state.guests[guest].asked
    # Before the opening nobody has been turned away, so a page that was suspended asks again.
    is_back_early = state.stage not in RUNNING and guests.stage_of(state, guest) == "out"
    if wish == "ask" or (wish == "look" and (is_back_early or not has_asked)):
        return await _ask(call, session_id, request)
    if wish in ("preview", "look") or await _is_elsewhere(call, state, guest, call.body):
        return state
    if wish == "raise":
        call.services.rate_limiter.require(guest, HAND_RATE)
        return await append(call, session_id, guest, lambda now: guests.raise_hand(now, guest))
    state = await append(call, session_id, guest, lambda now: guests.lower_hand(now, guest))
    return await send_out(call, session_id, guest) if wish == "leave" else state


async def _ask(call: Call[GuestBody], session_id: str, request: events.GuestAsked) -> State:
    """Logs the request and stores its browser, unless the guest is already waiting or admitted."""

    def store_browser(conn: Connection, state: State) -> None:
        key_hash = dispatch_envelopes.digest([call.body.key])
        guest_links.set_asked_from(conn, key_hash, _asked_from(state, request.guest, call.body))
        call.acting_as(None).audit(conn, "sign_in.guest", log_subject(state, request.guest))

    done = await session_service(call.services).log.append(
        session_id,
        events.SYSTEM,
        None,
        call.now,
        lambda state, now: guests.arrival_events(state, request, now),
        store_browser,
    )
    return done.state


async def show_text(call: Call[GuestPaperBody]) -> PaperText:
    await _require_shown(call)
    return await paper_text(call.services, call.body.document)


async def show_page(call: Call[GuestPaperBody]) -> GuestPage:
    await _require_shown(call)
    try:
        picture = await call.services.blobs.get(page_blob(call.body.document, call.body.page))
    except BlobMissing:
        raise NotFound from None
    return GuestPage(url=f"data:image/webp;base64,{b64encode(picture).decode()}")


async def _require_shown(call: Call[GuestPaperBody]) -> None:
    visit = await find_visit(call, call.body.key)
    if isinstance(visit, str):
        raise NotFound
    state, request = visit
    if await _is_elsewhere(call, state, request.guest, call.body):
        raise NotFound
    guest = state.guests.get(request.guest)
    paper = readable_paper(state, guest) if guest else None
    if paper is None or paper.id != call.body.document:
        raise NotFound
