"""Cell side of dispatch synchronisation, run by the worker.

The cell polls, because few cells are reachable from outside.
"""

import hashlib
from collections.abc import Awaitable, Callable
from datetime import datetime, timedelta

import structlog

from server.base.model import Done
from server.base.times import VIETNAM
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.store.accounts import accounts, people
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, peer_keys, peers
from server.store.federation import dispatches as store
from server.store.federation.dispatch_envelopes import REPLIES, InvalidDispatch
from server.store.federation.dispatch_models import (
    Dispatch,
    DispatchesHere,
    DispatchesThere,
    Envelope,
)

PATH = "/api/peer/dispatches"
RETRY_DELAY = timedelta(
    minutes=5
)  # until one that failed is tried again; the others pass it meanwhile
log = structlog.get_logger()


class DispatchSync:
    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services, self.client = services, client
        self._failed: dict[str, datetime] = {}

    async def exchange(self) -> None:
        """Download the dispatches that we lack, then upload the replies the committee lacks."""
        read = self.services.database.read
        if (committee := await read(peers.committee)) is None:
            return
        to = PeerAddress(committee["id"], committee["url"])
        here = await read(store.kinds, to.installation)
        cells = {row["id"]: row["name"] for row in await read(people.cells)}
        try:
            told = DispatchesHere(cells=cells, digest=dispatch_envelopes.digest(here))
            there = await self.client.post_model(to, PATH, told, DispatchesThere)
        except (PeerUnavailable, PeerRefused):  # also a version that sends none
            return
        if there.same:
            return
        await self._each(self._fetch, to, [one for one in there.sent if one not in here])
        here, taken = await read(store.kinds, to.installation), set(there.replies)
        ours = [one for one in here if here[one] in REPLIES and one not in taken]
        await self._each(self._upload_reply, to, ours)

    async def _each(
        self, do: Callable[[PeerAddress, str], Awaitable[None]], to: PeerAddress, ids: list[str]
    ) -> None:
        now = self.services.clock()
        self._failed = {one: at for one, at in self._failed.items() if now - at < RETRY_DELAY}
        for one in ids:
            try:
                if one not in self._failed:
                    await do(to, one)
            except (PeerUnavailable, PeerRefused, InvalidDispatch) as error:
                log.warning("dispatch_not_passed", dispatch=one, reason=str(error))
                self._failed[one] = self.services.clock()

    async def _upload_reply(self, to: PeerAddress, name: str) -> None:
        (envelope,) = await self.services.database.read(store.find, id=name)
        await self.client.post_model(to, "/api/peer/replies", envelope, Done)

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
        now, keys = self.services.clock(), self.services.keys
        if (cell := people.cell_by_id(conn, one.cell_id)) is None:
            raise InvalidDispatch("cell")
        if not store.put(conn, one.sender, envelope, now):
            return
        receipt = dispatch_envelopes.sign_reply(
            keys, now, envelope, kind="receipt", issuer=cell["name"], by=""
        )
        store.put(conn, one.sender, receipt, now)
        if one.kind == "permit" and one.until:
            permit = one.model_dump(include={"id", "cell_id", "issuer", "number"})
            days = {"date": one.at.astimezone(VIETNAM).date(), "valid_until": one.until}
            people.create_authorisation(conn, {**permit, **days, "created_at": now})
        if one.kind != "visit":  # of which the chair is told in the session
            self._notify_leaders(conn, one, now)

    def _notify_leaders(self, conn: Connection, one: Dispatch, now: datetime) -> None:
        params = {"title": one.title, "link": f"/chi-bo/{one.cell_id}?phan=above"}
        notice = {"code": f"dispatch_{one.kind}", "params": params, "created_at": now}
        leaders, new_id = accounts.leaders_of(conn, one.cell_id), self.services.new_id
        accounts.notify(conn, [{"id": new_id(), "account_id": who, **notice} for who in leaders])
