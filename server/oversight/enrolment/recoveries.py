"""Tells the committee of each recovery at once, so that it holds the phone that may be lost.

A report states only the recoveries between a summons and the close, and arrives after the session.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from server.accounts.identity.queries import recoveries
from server.base.model import Done
from server.base.times import vietnam_day
from server.federation.outbox import Kind, Message, Peer, address
from server.federation.protocol.client import PeerClient
from server.federation.protocol.register import CellRecoveries
from server.federation.queries import register
from server.http.call import Call
from server.oversight.enrolment.devices import hold_after_recovery
from server.store import comparisons, key_values
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import routing

PATH = "/api/peer/recoveries"
TOLD = "recoveries_told/"  # key prefix; the committee's id follows


@dataclass(frozen=True, slots=True)
class _Untold:
    recoveries: CellRecoveries
    stamp: str  # changes with each recovery in the cell, and when the committee was restored


def recoveries_kind(services: CoreServices, client: PeerClient) -> Kind[_Untold]:
    def pending(conn: Connection, committee: Peer) -> Sequence[Message[_Untold]]:
        return _pending(conn, committee.id, services.clock())

    async def send(committee: Peer, untold: _Untold) -> None:
        await client.post_model(address(committee), PATH, untold.recoveries, Done)
        await services.database.write(_record_told, committee.id, untold, services.clock())

    return Kind("recoveries", pending, send)


def _pending(conn: Connection, peer_id: str, now: datetime) -> Sequence[Message[_Untold]]:
    latest = recoveries.latest_by_cell(conn)
    if not latest:
        return []
    told = _told(conn, peer_id)
    restart = comparisons.last_restart(conn, peer_id)
    messages = []
    for cell_id in sorted(
        latest.keys() & routing.cells_of_committee(conn, peer_id, vietnam_day(now))
    ):
        stamp = f"{restart}/{latest[cell_id].isoformat()}"
        if told.get(cell_id) != stamp:
            members = recoveries.latest_by_member(conn, cell_id)
            body = CellRecoveries(cell_id=cell_id, members=members)
            messages.append(Message(cell_id, _Untold(body, stamp)))
    return messages


def _told(conn: Connection, peer_id: str) -> dict[str, str]:
    """Returns, by cell, the stamp of what the committee has acknowledged."""
    stored = key_values.get(conn, TOLD + peer_id)
    return dict(stored[0]) if stored else {}


def _record_told(conn: Connection, peer_id: str, untold: _Untold, now: datetime) -> None:
    told = _told(conn, peer_id) | {untold.recoveries.cell_id: untold.stamp}
    key_values.put(conn, TOLD + peer_id, told, now)


async def receive_recoveries(call: Call[CellRecoveries]) -> Done:
    """Holds the devices that were enrolled before their members' recoveries. Idempotent."""
    peer_id = call.peer_id
    await call.services.database.write(_hold_devices, peer_id, call.body, call.now)
    return Done()


def _hold_devices(conn: Connection, peer_id: str, sent: CellRecoveries, now: datetime) -> None:
    for person_id, recovered_at in sent.members.items():
        if member := register.find_member(conn, peer_id, sent.cell_id, person_id):
            # The cell states the time, and one in the future would hold none of today's answers.
            hold_after_recovery(conn, member.id, min(recovered_at, now))
