"""Syncs the committee's signed messages to cells (dispatches) and the cells' replies.

Also has the HTTP handlers with which a cell's leaders read and answer them.
"""

import hashlib
from collections.abc import Callable, Sequence
from datetime import date, datetime, timedelta
from functools import partial
from typing import get_args

from server.accounts.access import queries as access_log
from server.accounts.messages import member_notices
from server.accounts.messages.queries import notices
from server.base.errors import BadInput, NotFound
from server.base.keys import Keyring
from server.base.model import Done
from server.base.texts import say
from server.base.times import VIETNAM, vietnam_day
from server.federation.outbox import Kind, Message, Peer, RetryLater, address
from server.federation.peers.reply_quota import require_reply_quota
from server.federation.protocol.client import PeerClient
from server.federation.queries import holdings
from server.federation.replication import Link, Replica, query
from server.http.call import Call
from server.store import comparisons
from server.store.accounts import accounts, people
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, peer_keys, peers, routing, subjects
from server.store.federation import dispatches as store
from server.store.federation.dispatch_envelopes import REPLIES, InvalidDispatch
from server.store.federation.dispatch_models import (
    Dispatch,
    DispatchAnswerBody,
    DispatchesHere,
    DispatchesThere,
    Envelope,
    OnDossier,
    OnNotice,
    Threads,
)
from server.store.meeting import convening
from server.store.tables.messages import CellNoticeRow
from server.store.tables.people import AuthorisationRow

PATH = "/api/peer/dispatches"
NAMES_INTERVAL = timedelta(minutes=15)
OTHERS_CELL_DELAY = timedelta(hours=1)

Accept = Callable[[Connection, CoreServices, Envelope], None]  # stores and applies a dispatch


class OthersCell(InvalidDispatch):
    """Raised when a committee's message concerns a cell or session that does not report to it."""


def dispatch_replica(
    name: str, accept: Accept, receivers: Callable[[Connection], Sequence[Peer]]
) -> Replica:
    return Replica(
        name,
        "polls",
        query(holdings.dispatches),
        query(holdings.dispatches),
        send=_send,
        fetch=partial(_fetch, accept),
        subjects=subjects.DISPATCHES,
        prerequisite=True,
        receivers=receivers,
    )


def cell_names_kind(services: CoreServices, client: PeerClient) -> Kind[dict[str, str]]:
    """Returns the outbox task that sends our cells' names to the committee after each change."""

    def pending(conn: Connection, to: Peer) -> Sequence[Message[dict[str, str]]]:
        cells = routing.cell_names(conn, to.id, vietnam_day(services.clock()))
        state = sorted(cells.items()), comparisons.last_restart(conn, to.id)
        return [Message(hashlib.sha256(repr(state).encode()).hexdigest(), cells)]

    async def send(to: Peer, cells: dict[str, str]) -> None:
        request = DispatchesHere(cells=cells, digest="")
        await client.post_model(address(to), f"{PATH}?list=0", request, DispatchesThere)

    return Kind("cell_names", pending, send, every=NAMES_INTERVAL)


async def _send(link: Link, dispatch_id: str, _item: str) -> None:
    """Sends the committee a cell's reply, or a message of its own that it lost in a restore."""
    (envelope,) = await link.services.database.read(store.find, id=dispatch_id)
    dispatch = dispatch_envelopes.parse_dispatch(envelope)
    if dispatch.kind in REPLIES:
        path = "/api/peer/petitions" if dispatch.kind == "petition" else "/api/peer/replies"
        await link.post(path, envelope, Done)
        return
    data = envelope.model_dump_json().encode() + b"\n"
    if dispatch.file:
        data += await link.services.blobs.get(dispatch_envelopes.enclosure_blob(dispatch.file))
    await link.upload("/api/peer/lost-dispatches", data, Done)


async def _fetch(accept: Accept, link: Link, dispatch_id: str, _item: str) -> None:
    try:
        envelope, dispatch = await _download(link, dispatch_id)
        database = link.services.database
        services = link.services
        follows_notice = dispatch.kind in get_args(OnNotice)
        if follows_notice and not await database.read(store.find, id=dispatch.about):
            raise RetryLater(say("outbox.error.after_notice"))
        if dispatch.kind in REPLIES:  # our own, which a restore has lost
            await database.write(store.put, link.peer.id, envelope, dispatch.at)
        else:
            await database.write(accept, services, envelope)
        if not await database.read(store.find, id=dispatch_id, peer_id=link.peer.id):
            raise InvalidDispatch("the id is another peer's")
    except OthersCell as error:
        raise RetryLater(say("outbox.error.other_cell"), OTHERS_CELL_DELAY) from error
    except InvalidDispatch as error:
        raise RetryLater(say("outbox.error.invalid")) from error


async def _download(link: Link, dispatch_id: str) -> tuple[Envelope, Dispatch]:
    """Downloads and verifies a signed message, and stores its PDF. Raises InvalidDispatch."""
    services = link.services
    peer_id = link.peer.id
    envelope = await link.get(f"{PATH}/{dispatch_id}.json", Envelope)
    keys = await services.database.read(peer_keys.keys_of, peer_id)
    if is_theirs := envelope.spki in keys:
        own_id = services.keys.installation_id
        dispatch = dispatch_envelopes.verify_dispatch(envelope, peer_id, keys, own_id)
    else:
        dispatch = dispatch_envelopes.verify_own(envelope, services.keys, peer_id)
    if dispatch.id != dispatch_id or (dispatch.kind in REPLIES) == is_theirs:
        raise InvalidDispatch("another")
    if dispatch.file:
        data = await link.download(f"{PATH}/{dispatch_id}.pdf")
        if hashlib.sha256(data).hexdigest() != dispatch.file:
            raise InvalidDispatch("enclosure")
        await services.blobs.put(dispatch_envelopes.enclosure_blob(dispatch.file), data)
    return envelope, dispatch


def _accept_and_notify(conn: Connection, services: CoreServices, envelope: Envelope) -> None:
    dispatch = dispatch_envelopes.parse_dispatch(envelope)
    now = services.clock()
    if not _may_address(conn, dispatch, vietnam_day(now)):
        raise OthersCell("cell")
    is_new = accept_dispatch(conn, services.keys, envelope, now)
    # The chair learns of a visit during the session; leaders get a notice as members.
    if is_new and dispatch.kind != "visit" and not dispatch.is_for_members():
        params = {"title": dispatch.title, "link": f"/thong-bao/cap-tren?chi-bo={dispatch.cell_id}"}
        notice = {"code": f"dispatch_{dispatch.kind}", "params": params, "created_at": now}
        leaders = accounts.leaders_of(conn, dispatch.cell_id)
        new_id = services.new_id
        accounts.notify(conn, [{"id": new_id(), "account_id": who, **notice} for who in leaders])


def _may_address(conn: Connection, dispatch: Dispatch, today: date) -> bool:
    """Whether a signed message comes from the committee that its session or cell reports to."""
    about_session = dispatch.session_id and dispatch.kind in (*get_args(OnDossier), "visit")
    session = convening.session_by_id(conn, dispatch.session_id) if about_session else None
    if session and session.cell_id != dispatch.cell_id:
        return False
    if session and session.committee_id:
        return session.committee_id == dispatch.sender
    return routing.is_cell_of(conn, dispatch.sender, dispatch.cell_id, today)


def accept_dispatch(conn: Connection, keys: Keyring, envelope: Envelope, now: datetime) -> bool:
    """Stores and applies a committee's verified message, and signs a receipt. False if a repeat."""
    message = dispatch_envelopes.parse_dispatch(envelope)
    if (cell := people.cell_by_id(conn, message.cell_id)) is None:
        raise InvalidDispatch("cell")
    # Stored under the time of signing, because dispatches may arrive in any order.
    if not store.put(conn, message.sender, envelope, min(message.at, now)):
        return False
    receipt = dispatch_envelopes.sign_reply(
        keys, now, envelope, kind="receipt", issuer=cell.name, by=""
    )
    store.put(conn, message.sender, receipt, now)
    if message.kind == "permit" and message.until:
        day = message.signed_on or message.at.astimezone(VIETNAM).date()
        permit = AuthorisationRow(
            id=message.id,
            cell_id=message.cell_id,
            issuer=message.issuer,
            number=message.number,
            date=day,
            valid_until=message.until,
            created_at=now,
        )
        people.create_authorisation(conn, permit)
    if message.is_for_members():
        apply_to_members(conn, message, now)
    return True


def apply_to_members(conn: Connection, dispatch: Dispatch, now: datetime) -> None:
    """Publishes, withdraws or repeats a notice to members, as the committee's message says."""
    if dispatch.kind == "notice":
        row = CellNoticeRow(
            dispatch.id,
            dispatch.cell_id,
            dispatch.sender,
            dispatch.issuer,
            dispatch.by,
            dispatch.title,
            dispatch.text,
            dispatch.at,
        )
        members = [member.id for member in people.current_members(conn, dispatch.cell_id)]
        member_notices.publish(conn, row, members, now)
        if dispatch.file:
            member_notices.enclose_received(conn, row, dispatch.file)
        return
    notice = notices.get(conn, dispatch.about)
    if notice is None or notice.peer_id != dispatch.sender or notice.withdrawn_at:
        return
    if dispatch.kind == "notice_withdrawal":
        member_notices.withdraw(conn, notice, now)
    else:
        member_notices.remind(conn, notice, dispatch.at, now)


DISPATCHES = dispatch_replica("dispatch", _accept_and_notify, peers.committees)


async def list_dispatches(call: Call) -> Threads:
    return await call.services.database.read(_threads, call.path["cell_id"])


def _threads(conn: Connection, cell_id: str) -> Threads:
    return Threads(threads=dispatch_envelopes.build_threads(store.find(conn, cell_id=cell_id)))


async def answer_finding(call: Call[DispatchAnswerBody]) -> Threads:
    """Signs and queues a cell's reply to a finding that its committee raised."""
    cell_id = call.path["cell_id"]
    about = call.path["dispatch_id"]
    if not call.body.text:
        raise BadInput("dispatch_empty")

    def write(conn: Connection) -> Threads:
        rows = store.find(conn, id=about, cell_id=cell_id, kind="finding")
        cell = people.cell_by_id(conn, cell_id)
        if not rows or cell is None:
            raise NotFound
        require_reply_quota(conn, about, "answer")
        by = access_log.name_of(conn, call.account_id)
        reply = dispatch_envelopes.sign_reply(
            call.services.keys,
            call.now,
            rows[0],
            kind="answer",
            text=call.body.text,
            issuer=cell.name,
            by=by,
        )
        store.put(conn, dispatch_envelopes.parse_dispatch(reply).receiver, reply, call.now)
        return _threads(conn, cell_id)

    return await call.services.database.write(write)
