"""Cell side of dispatch synchronisation, run by the worker.

The cell polls, because few cells are reachable from outside.
"""

import hashlib
from collections.abc import Sequence
from datetime import date, datetime, timedelta
from typing import Any, get_args

from server.base.keys import Keyring
from server.base.model import Done
from server.base.texts import say
from server.base.times import VIETNAM, vietnam_day
from server.federation.cell.member_notices import apply_to_members
from server.federation.outbox import Kind, Message, Peer, RetryLater, address, poll
from server.federation.peers.dispatch_digest import dispatch_digest
from server.federation.protocol.client import PeerAddress, PeerClient
from server.store.accounts import accounts, people
from server.store.accounts.rows import AuthorisationRow
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, peer_keys, routing
from server.store.federation import dispatches as store
from server.store.federation.dispatch_envelopes import REPLIES, InvalidDispatch
from server.store.federation.dispatch_models import (
    Dispatch,
    DispatchesHere,
    DispatchesThere,
    Envelope,
    OnDossier,
)
from server.store.meeting import convening

PATH = "/api/peer/dispatches"
POLL_INTERVAL = timedelta(seconds=10)
OTHERS_CELL_DELAY = timedelta(hours=1)


class OthersCell(InvalidDispatch):
    """The dispatch is for a cell or a session that does not report to its sender."""


class DispatchSync:
    """Downloads the dispatches that we lack, then uploads the replies the committee lacks."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services, self.client = services, client
        # By committee, as of the last poll: what it has sent, and the replies that it has.
        # Both are missing while it has the same as we have.
        self._sent: dict[str, list[str]] = {}
        self._replies: dict[str, set[str]] = {}

    def kinds(self) -> list[Kind[Any]]:
        return [
            poll("dispatch_list", self._compare, POLL_INTERVAL),
            Kind("dispatch", self._to_download, self._download, longest_delay=OTHERS_CELL_DELAY),
            Kind("reply", self._to_upload, self._upload_reply),
        ]

    async def _compare(self, to: Peer) -> None:
        cells = await self.services.database.read(self._cells, to)
        here = DispatchesHere(cells=cells, digest=await dispatch_digest(self.services, to.id))
        there = await self.client.post_model(address(to), PATH, here, DispatchesThere)
        if there.same:
            self._sent.pop(to.id, None)
            self._replies.pop(to.id, None)
        else:
            self._sent[to.id], self._replies[to.id] = list(there.sent), set(there.replies)

    def _cells(self, conn: Connection, to: Peer) -> dict[str, str]:
        return routing.cell_names(conn, to.id, vietnam_day(self.services.clock()))

    def _reply_path(self, reply: Dispatch) -> str:
        return "/api/peer/replies"

    def _to_download(self, conn: Connection, to: Peer) -> Sequence[Message[str]]:
        sent = self._sent.get(to.id, ())
        here = store.kinds(conn, to.id) if sent else {}
        return [Message(name, name) for name in sent if name not in here]

    def _to_upload(self, conn: Connection, to: Peer) -> Sequence[Message[str]]:
        if (there := self._replies.get(to.id)) is None:
            return []
        ours = [name for name, kind in store.kinds(conn, to.id).items() if kind in REPLIES]
        return [Message(name, name) for name in ours if name not in there]

    async def _upload_reply(self, to: Peer, name: str) -> None:
        (envelope,) = await self.services.database.read(store.find, id=name)
        path = self._reply_path(dispatch_envelopes.parse_dispatch(envelope))
        await self.client.post_model(address(to), path, envelope, Done)
        self._replies[to.id].add(name)

    async def _download(self, to: Peer, name: str) -> None:
        try:
            await self._fetch(address(to), name)
        except OthersCell as error:
            raise RetryLater(say("outbox.error.other_cell"), OTHERS_CELL_DELAY) from error
        except InvalidDispatch as error:
            raise RetryLater(say("outbox.error.invalid")) from error

    async def _fetch(self, to: PeerAddress, name: str) -> None:
        services = self.services
        envelope = await self.client.get(to, f"{PATH}/{name}.json", Envelope)
        keys = await services.database.read(peer_keys.keys_of, to.installation)
        one = dispatch_envelopes.verify_dispatch(
            envelope, to.installation, keys, services.keys.installation_id
        )
        if one.id != name or one.kind in REPLIES:
            raise InvalidDispatch("another")
        if one.file:
            data = await self.client.fetch(to, f"{PATH}/{name}.pdf")
            if hashlib.sha256(data).hexdigest() != one.file:
                raise InvalidDispatch("enclosure")
            await services.blobs.put(dispatch_envelopes.enclosure_blob(one.file), data)
        await services.database.write(self._store_dispatch, envelope, one)

    def _store_dispatch(self, conn: Connection, envelope: Envelope, one: Dispatch) -> None:
        """In one transaction, store a dispatch, sign its receipt, apply it and notify leaders."""
        now = self.services.clock()
        if not _may_address(conn, one, vietnam_day(now)):
            raise OthersCell("cell")
        is_new = accept_dispatch(conn, self.services.keys, envelope, now)
        # The chair learns of a visit during the session; leaders get a notice as members.
        if is_new and one.kind != "visit" and not one.is_for_members():
            self._notify_leaders(conn, one, now)

    def _notify_leaders(self, conn: Connection, one: Dispatch, now: datetime) -> None:
        params = {"title": one.title, "link": f"/chi-bo/{one.cell_id}?phan=above"}
        notice = {"code": f"dispatch_{one.kind}", "params": params, "created_at": now}
        leaders, new_id = accounts.leaders_of(conn, one.cell_id), self.services.new_id
        accounts.notify(conn, [{"id": new_id(), "account_id": who, **notice} for who in leaders])


def _may_address(conn: Connection, one: Dispatch, today: date) -> bool:
    """A committee addresses its own cells, and a former cell only about a session that it has."""
    about_session = one.session_id and one.kind in (*get_args(OnDossier), "visit")
    session = convening.session_by_id(conn, one.session_id) if about_session else None
    if session and session.cell_id != one.cell_id:
        return False
    if session and session.committee_id:
        return session.committee_id == one.sender
    return routing.is_cell_of(conn, one.sender, one.cell_id, today)


def accept_dispatch(conn: Connection, keys: Keyring, envelope: Envelope, now: datetime) -> bool:
    """Stores a verified dispatch, signs its receipt and applies it. False if it was here before."""
    one = dispatch_envelopes.parse_dispatch(envelope)
    if (cell := people.cell_by_id(conn, one.cell_id)) is None:
        raise InvalidDispatch("cell")
    if not store.put(conn, one.sender, envelope, now):
        return False
    receipt = dispatch_envelopes.sign_reply(
        keys, now, envelope, kind="receipt", issuer=cell.name, by=""
    )
    store.put(conn, one.sender, receipt, now)
    if one.kind == "permit" and one.until:
        day = one.at.astimezone(VIETNAM).date()
        permit = AuthorisationRow(one.id, one.cell_id, one.issuer, one.number, day, one.until, now)
        people.create_authorisation(conn, permit)
    if one.is_for_members():
        apply_to_members(conn, one, now)
    return True
