"""Keeps the committee's copy of each cell's member list and leaders up to date.

Nothing is queued. A poll tells what the committee holds, so either side may have been restored.
"""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from server.accounts.people import queries as roster_queries
from server.accounts.people.offices import cited
from server.base.model import Done
from server.base.times import vietnam_day
from server.federation.cell.tree import claim_first, sync_tree
from server.federation.outbox import Kind, Message, Peer, address, poll
from server.federation.protocol.client import PeerClient
from server.federation.protocol.register import (
    CellOffices,
    CellRoster,
    OfficeHolder,
    OfficesHeld,
    RosterBody,
    RosterHeld,
    RosterMember,
    RostersHeld,
    RosterStanding,
)
from server.federation.queries import roster_stamps
from server.store import key_values
from server.store.accounts import accounts, people
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import restore_waits
from server.store.federation.routing import is_cell_of
from server.store.tables.people import MemberRow

ROSTERS_PATH = "/api/peer/register"
OFFICES_PATH = "/api/peer/offices"
POLL_INTERVAL = timedelta(minutes=15)


def register_kinds(services: CoreServices, client: PeerClient) -> list[Kind[Any]]:
    """Returns the outbox tasks that send the committee cells' member lists, then their leaders.

    The committee accepts leaders only for a cell whose members it has.
    """
    return [
        *_Rosters(services, client).kinds("roster_list", "roster"),
        *_Offices(services, client).kinds("office_list", "offices"),
    ]


class _RecordSender[Record: (CellRoster, CellOffices)](ABC):
    """Base class that sends a cell's members or leaders when the committee's copy differs."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services = services
        self.client = client
        self._held: dict[str, dict[str, str]] = {}  # digests, by committee and cell
        # By cell: its stamp, and the digest and emptiness of the record that was built for it.
        self._built: dict[str, tuple[bytes, str, bool]] = {}

    @abstractmethod
    def stamps(self, conn: Connection, peer_id: str, day: date) -> dict[str, bytes]:
        """Returns, by cell id, a hash that changes whenever the data to send for that cell does."""

    @abstractmethod
    def build(self, conn: Connection, cell_id: str) -> Record: ...

    @abstractmethod
    async def digests(self, to: Peer) -> dict[str, str]:
        """Fetches the digest of the committee's record for each cell."""

    @abstractmethod
    async def post(self, to: Peer, record: Record) -> None: ...

    def kinds(self, poll_name: str, name: str) -> list[Kind[Any]]:
        return [poll(poll_name, self._poll, POLL_INTERVAL), Kind(name, self._differing, self._send)]

    async def _poll(self, to: Peer) -> None:
        self._held[to.id] = await self.digests(to)

    def _differing(self, conn: Connection, to: Peer) -> Sequence[Message[str]]:
        if (remote := self._held.get(to.id)) is None or restore_waits.rosters_wait(conn, to.id):
            return []
        messages = []
        for cell_id, stamp in self.stamps(conn, to.id, vietnam_day(self.services.clock())).items():
            built = self._built.get(cell_id)
            if built is None or built[0] != stamp:
                record = self.build(conn, cell_id)
                built = self._built[cell_id] = stamp, record.digest, record.is_empty
            _, digest, is_empty = built
            if remote[cell_id] != digest if cell_id in remote else not is_empty:
                messages.append(Message(cell_id, cell_id))
        return messages

    async def _send(self, to: Peer, cell_id: str) -> None:
        database = self.services.database
        today = vietnam_day(self.services.clock())
        # Thousands of messages take minutes, in which the cell may have moved.
        if await database.read(is_cell_of, to.id, cell_id, today):
            await claim_first(self.services, self.client, to, cell_id)
            record = await database.read(self.build, cell_id)
            await self.post(to, record)
            self._held[to.id][cell_id] = record.digest
            if (built := self._built.get(cell_id)) and built[1] != record.digest:
                del self._built[cell_id]


class _Rosters(_RecordSender[CellRoster]):
    def stamps(self, conn: Connection, peer_id: str, day: date) -> dict[str, bytes]:
        return roster_stamps.of_rosters(conn, peer_id, day)

    def build(self, conn: Connection, cell_id: str) -> CellRoster:
        return build_roster(conn, cell_id)

    async def digests(self, to: Peer) -> dict[str, str]:
        remote = await self.client.get(address(to), ROSTERS_PATH, RostersHeld)
        # A committee that has lost rosters in a restore may have lost their placements too.
        await sync_tree(self.services, self.client, to)
        return {cell_id: entry.digest for cell_id, entry in remote.cells.items()}

    async def post(self, to: Peer, record: CellRoster) -> None:
        database = self.services.database
        key = f"register/{record.cell_id}"
        last = await database.read(last_entries, to.id, record.cell_id)
        body = RosterBody(roster=record, after=last.get(to.id, 0))
        stored = await self.client.post_model(address(to), ROSTERS_PATH, body, RosterHeld)
        last[to.id] = stored.entries
        await database.write(key_values.put, key, last, self.services.clock())


def last_entries(conn: Connection, peer_id: str, cell_id: str) -> dict[str, int]:
    """Returns, by committee, the last known version number of its copy of the cell's roster."""
    stored = key_values.get(conn, f"register/{cell_id}")
    last = stored[0] if stored else {}
    return {peer_id: last} if isinstance(last, int) else last  # from the time of a single committee


def build_roster(conn: Connection, cell_id: str) -> CellRoster:
    members = [_roster_member(row) for row in people.current_members(conn, cell_id)]
    name = accounts.cell_name(conn, cell_id) or ""
    return CellRoster(cell_id=cell_id, name=name, members=members)


def _roster_member(row: MemberRow) -> RosterMember:
    standing = RosterStanding.from_row(
        row, official=row.kind == "official", prosecuted=row.detained
    )
    return RosterMember.from_row(row, standing=standing)


class _Offices(_RecordSender[CellOffices]):
    def stamps(self, conn: Connection, peer_id: str, day: date) -> dict[str, bytes]:
        return roster_stamps.of_offices(conn, peer_id, day)

    def build(self, conn: Connection, cell_id: str) -> CellOffices:
        members = {row.account_id: row for row in people.current_members(conn, cell_id)}
        # A document belongs to the role that was granted with it, and not to a later one.
        documents: dict[tuple[object, ...], str] = {
            (change.member_id, change.kind, change.entered_at): cited(change)
            for change in roster_queries.changes(conn, cell_id)
            if change.date
        }
        holders = [
            OfficeHolder.from_row(
                holder := members[role.account_id],
                role=role.role,
                document=documents.get((holder.id, role.role, role.granted_at), ""),
            )
            for role in people.roles_of(conn, filter(None, members))
            if role.cell_id == cell_id
        ]
        holders.sort(key=lambda leader: (leader.role != "secretary", leader.id))
        return CellOffices(cell_id=cell_id, holders=holders)

    async def digests(self, to: Peer) -> dict[str, str]:
        return dict((await self.client.get(address(to), OFFICES_PATH, OfficesHeld)).cells)

    async def post(self, to: Peer, record: CellOffices) -> None:
        await self.client.post_model(address(to), OFFICES_PATH, record, Done)
