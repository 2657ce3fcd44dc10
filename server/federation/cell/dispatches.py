"""Cell side of dispatch synchronisation, run by the worker.

The cell polls, because few cells are reachable from outside.
"""

import hashlib
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from server.base.keys import Keyring
from server.base.model import Done
from server.base.texts import say
from server.base.times import VIETNAM
from server.federation.cell.member_notices import apply_to_members
from server.federation.outbox import Kind, Message, Peer, RetryLater, address, poll
from server.federation.protocol.client import PeerAddress, PeerClient
from server.store.accounts import accounts, people
from server.store.accounts.rows import AuthorisationRow
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, peer_keys
from server.store.federation import dispatches as store
from server.store.federation.dispatch_envelopes import REPLIES, InvalidDispatch
from server.store.federation.dispatch_models import (
    Dispatch,
    DispatchesHere,
    DispatchesThere,
    Envelope,
)

PATH = "/api/peer/dispatches"
POLL_INTERVAL = timedelta(seconds=10)


class DispatchSync:
    """Downloads the dispatches that we lack, then uploads the replies the committee lacks."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services, self.client = services, client
        self._sent: list[str] = []  # by the committee, as of the last poll
        self._replies: set[str] | None = None  # that it has; None: both sides have the same

    def kinds(self) -> list[Kind[Any]]:
        return [
            poll("dispatch_list", self._compare, POLL_INTERVAL),
            Kind("dispatch", self._to_download, self._download),
            Kind("reply", self._to_upload, self._upload_reply),
        ]

    async def _compare(self, to: Peer) -> None:
        read = self.services.database.read
        digest = dispatch_envelopes.digest(await read(store.kinds, to.id))
        here = DispatchesHere(cells=await read(self._cells, to), digest=digest)
        there = await self.client.post_model(address(to), PATH, here, DispatchesThere)
        self._sent, self._replies = list(there.sent), None if there.same else set(there.replies)

    def _cells(self, conn: Connection, to: Peer) -> dict[str, str]:
        return {row.id: row.name for row in people.cells(conn)}

    def _reply_path(self, reply: Dispatch) -> str:
        return "/api/peer/replies"

    def _to_download(self, conn: Connection, to: Peer) -> Sequence[Message[str]]:
        here = store.kinds(conn, to.id) if self._sent else {}
        return [Message(name, name) for name in self._sent if name not in here]

    def _to_upload(self, conn: Connection, to: Peer) -> Sequence[Message[str]]:
        if self._replies is None:
            return []
        ours = [name for name, kind in store.kinds(conn, to.id).items() if kind in REPLIES]
        return [Message(name, name) for name in ours if name not in self._replies]

    async def _upload_reply(self, to: Peer, name: str) -> None:
        (envelope,) = await self.services.database.read(store.find, id=name)
        path = self._reply_path(dispatch_envelopes.parse_dispatch(envelope))
        await self.client.post_model(address(to), path, envelope, Done)
        if self._replies is not None:
            self._replies.add(name)

    async def _download(self, to: Peer, name: str) -> None:
        try:
            await self._fetch(address(to), name)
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
        is_new = accept_dispatch(conn, self.services.keys, envelope, now)
        # The chair learns of a visit during the session; leaders get a notice as members.
        if is_new and one.kind != "visit" and not one.is_for_members():
            self._notify_leaders(conn, one, now)

    def _notify_leaders(self, conn: Connection, one: Dispatch, now: datetime) -> None:
        params = {"title": one.title, "link": f"/chi-bo/{one.cell_id}?phan=above"}
        notice = {"code": f"dispatch_{one.kind}", "params": params, "created_at": now}
        leaders, new_id = accounts.leaders_of(conn, one.cell_id), self.services.new_id
        accounts.notify(conn, [{"id": new_id(), "account_id": who, **notice} for who in leaders])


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
