"""Sends each cell's secretary and deputies to the committee's register, as it does the roster."""

from collections.abc import Sequence
from typing import Any

from server.accounts.people.offices import cited
from server.base.model import Done
from server.federation.cell.formats import exchange_formats
from server.federation.cell.register import POLL_INTERVAL
from server.federation.outbox import Kind, Message, Peer, address, poll
from server.federation.protocol.client import PeerClient
from server.federation.protocol.formats import OFFICES
from server.federation.protocol.offices import CellOffices, OfficeHolder, OfficesHeld
from server.store.accounts import people
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.notebook import roster

PATH = "/api/peer/offices"


class OfficesSender:
    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services, self.client = services, client
        self._held: dict[str, dict[str, str]] = {}  # by committee, if it registers offices

    def kinds(self) -> list[Kind[Any]]:
        return [
            poll("office_list", self._compare, POLL_INTERVAL),
            Kind("offices", self._differing, self._send),
        ]

    async def _compare(self, to: Peer) -> None:
        if (await exchange_formats(self.services, self.client, to)).lacks(OFFICES):
            self._held.pop(to.id, None)
        else:
            self._held[to.id] = dict((await self.client.get(address(to), PATH, OfficesHeld)).cells)

    def _differing(self, conn: Connection, to: Peer) -> Sequence[Message[CellOffices]]:
        if (held := self._held.get(to.id)) is None:
            return []
        return [
            Message(one.cell_id, one)
            for one in (_offices(conn, cell.id) for cell in people.cells(conn))
            if (held[one.cell_id] != one.digest if one.cell_id in held else one.holders)
        ]

    async def _send(self, to: Peer, offices: CellOffices) -> None:
        await self.client.post_model(address(to), PATH, offices, Done)
        self._held[to.id][offices.cell_id] = offices.digest


def _offices(conn: Connection, cell_id: str) -> CellOffices:
    members = {one.account_id: one for one in people.current_members(conn, cell_id)}
    # A document belongs to the role that was granted with it, and not to a later one.
    documents: dict[tuple[object, ...], str] = {
        (one.member_id, one.kind, one.entered_at): cited(one)
        for one in roster.changes(conn, cell_id)
        if one.date
    }
    holders = [
        OfficeHolder.from_row(
            members[held.account_id],
            role=held.role,
            document=documents.get((members[held.account_id].id, held.role, held.granted_at), ""),
        )
        for held in people.roles_of(conn, filter(None, members))
        if held.cell_id == cell_id
    ]
    holders.sort(key=lambda one: (one.role != "secretary", one.id))
    return CellOffices(cell_id=cell_id, holders=holders)
