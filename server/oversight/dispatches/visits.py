"""Guest access for an officer to a running session, without an account at the cell.

The committee sends a dispatch with the visitor's name and the hash of a key, and the
officer's browser presents that key to the cell's server. The key gives no access until
the chair admits the guest.
"""

from base64 import b64encode
from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.errors import Conflict, Forbidden, NotFound
from server.base.model import Model
from server.documents.papers.stored_text import paper_text
from server.documents.papers.text import PaperText
from server.http.call import Call
from server.meeting.live.media import guest_token
from server.meeting.live.service import session_service
from server.oversight.dispatches import sending
from server.oversight.dispatches.sender import Sender
from server.session.law import guests
from server.session.law.case import Events
from server.session.law.showing import is_general
from server.session.log import events
from server.session.log.stages import RUNNING
from server.session.log.state import State
from server.session.view.agenda_models import ShownPlace
from server.session.view.models import MediaToken
from server.store import waiting_guests
from server.store.accounts import assignments
from server.store.accounts.rulings import rules_of_session
from server.store.attachment_blobs import page_blob
from server.store.blobs import BlobMissing
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, peers
from server.store.federation import dispatches as store


class VisitBody(Model):
    session_id: str


class VisitLink(Model):
    url: str


class GuestBody(Model):
    key: str = Field(max_length=100)
    wish: Literal["look", "ask", "leave"] = "look"


class GuestPaper(Model):
    name: str
    pages: int
    place: ShownPlace


class GuestPaperBody(Model):
    key: str = Field(max_length=100)
    document: str = Field(max_length=64)
    page: int = Field(default=1, ge=1, le=1000)


class GuestPage(Model):
    url: str  # a data URL, because an address would have to carry the guest's key


class GuestScreen(Model):
    stage: str  # unknown: the committee's answer has not arrived; then asking, in, out, ended
    cell_name: str = ""
    title: str = ""
    item: str = ""
    names: dict[str, str] = Field(default={})
    media: MediaToken | None = None
    paper: GuestPaper | None = None


def _guest(key: str) -> str:
    return dispatch_envelopes.digest([key])[:32]


def _require_allowed(conn: Connection, call: Call, session_id: str) -> None:
    """Raises Forbidden unless this installation's rules let officers attend as guests."""
    if not rules_of_session(conn, session_id, call.actor.today).flag("guest.officer_allowed"):
        raise Forbidden("guests_not_allowed")


async def announce_visit(call: Call[VisitBody]) -> VisitLink:
    session_id = call.body.session_id
    key = call.services.keys.mac("guest", f"{call.principal.account_id} {session_id}".encode())

    def write(conn: Connection) -> VisitLink:
        _require_allowed(conn, call, session_id)
        cell = assignments.cell_of(conn, session_id)
        if cell is None or cell not in Sender(conn, call, cell).followed([cell]):
            raise Forbidden("dispatch_cell")
        session = peers.followed_row(conn, cell[0], session_id)
        peer = peers.peer_by_id(conn, cell[0])
        if not session or not peer or session.stage not in RUNNING:
            raise Conflict("visit_not_running")
        if not store.reported_cells(conn, cell[0]):
            raise Conflict("visit_older_version")
        fields = {"session_id": session_id, "title": session.title, "about": _guest(key)}
        sending.queue_dispatch(conn, call, cell, kind="visit", **fields)
        return VisitLink(url=f"{peer.url}/du-hop#{key}")

    return await call.services.database.write(write)


async def attend(call: Call[GuestBody]) -> GuestScreen:
    """Returns the guest's screen. The first poll asks the chair for admission.

    A guest who was turned away must ask again explicitly.
    """
    services, guest, wish = call.services, _guest(call.body.key), call.body.wish
    visits = await services.database.read(store.find, kind="visit", about=guest)
    if not visits:
        return GuestScreen(stage="unknown")
    visit = dispatch_envelopes.parse_dispatch(visits[0])
    await services.database.read(_require_allowed, call, visit.session_id)

    def decided(state: State, _: datetime) -> Events:
        if wish == "leave":
            return guests.leave(state, guest)
        return guests.request_admission(
            state, events.GuestAsked(guest, visit.by, visit.issuer, visit.id)
        )

    if wish != "look" or guest not in (await services.session.state(visit.session_id)).guests:
        await session_service(services).log.append(
            visit.session_id, events.SYSTEM, None, call.now, decided
        )
    screen = _screen(call, await services.session.state(visit.session_id), guest)
    if screen.stage == "asking":
        await services.database.write(waiting_guests.renew, guest, guests.WAITING_TIMEOUT)
    return screen


def _screen(call: Call, state: State, guest: str) -> GuestScreen:
    stage = guests.stage_of(state, guest) if state.stage in RUNNING else "ended"
    shown = GuestScreen(stage=stage, cell_name=state.convened.cell_name, title=state.convened.title)
    if stage != "in":
        return shown
    config, item = call.services.config, state.items.get(state.current or "")
    token = guest_token(config, state.session, guest)
    inside = {
        "item": f"{item.label}. {item.line.title}" if item else "",
        "names": {person: member.line.name for person, member in state.members.items()},
        "paper": _shown_paper(state),
        "media": MediaToken(url=config.livekit_url, token=token, ice_servers=[]),
    }
    return shown.model_copy(update=inside)


def _shown_paper(state: State) -> GuestPaper | None:
    """Returns the attachment being presented, for a guest, unless it is about individuals."""
    paper = state.document(state.shown.document) if state.shown else None
    if paper is None or not is_general(state, paper):
        return None
    return GuestPaper.from_row(paper, place=ShownPlace.from_row(state.shown))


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
    guest, read = _guest(call.body.key), call.services.database.read
    if not (visits := await read(store.find, kind="visit", about=guest)):
        raise NotFound
    visit = dispatch_envelopes.parse_dispatch(visits[0])
    await read(_require_allowed, call, visit.session_id)
    state = await call.services.session.state(visit.session_id)
    paper = _shown_paper(state) if guests.stage_of(state, guest) == "in" else None
    if paper is None or paper.place.document != call.body.document:
        raise NotFound
