"""Tells a cell's leaders which members the committee has enrolled, and which may be outdated."""

import asyncio

from server.accounts.identity.queries import recoveries
from server.federation.outbox import address
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.federation.queries import register
from server.http.call import Call
from server.ops.onboarding.cell_models import CellEnrolment, EnrolledMembers
from server.oversight.enrolment.devices import devices_of, enrolled_devices, known_own_at
from server.oversight.portal.leaders_api import COMMITTEE_TIMEOUT
from server.store.database import Connection
from server.store.federation import routing


async def show_enrolment(call: Call) -> CellEnrolment:
    """Asks the cell's committee. One that is away gives no answer."""
    services = call.services
    cell_id = call.path["cell_id"]
    committee = await services.database.read(routing.committee_of_cell, cell_id, call.actor.today)
    if committee is None:
        return CellEnrolment(paired=False, enrolled=None)
    path = f"/api/peer/register/{cell_id}/enrolled"
    try:
        async with PeerClient(services.keys, services.clock) as client:
            asking = client.get(address(committee), path, EnrolledMembers)
            answer = await asyncio.wait_for(asking, COMMITTEE_TIMEOUT)
    except PeerUnavailable, PeerRefused, TimeoutError:
        return CellEnrolment(paired=True, enrolled=None)
    return await services.database.read(as_known_here, cell_id, answer)


def as_known_here(conn: Connection, cell_id: str, answer: EnrolledMembers) -> CellEnrolment:
    """Adds the recoveries, of which the committee may not have learnt yet."""
    recovered_since = answer.recovered_ids + [
        member_id
        for member_id, recovered_at in recoveries.latest_by_member(conn, cell_id).items()
        if member_id in answer.known_at and answer.known_at[member_id] < recovered_at
    ]
    return CellEnrolment(paired=True, enrolled=answer.member_ids, recovered_since=recovered_since)


async def list_enrolled(call: Call) -> EnrolledMembers:
    """Answers for a cell of the calling installation. A held device is not counted as enrolled."""
    peer_id = call.peer_id
    return await call.services.database.read(enrolled_members, peer_id, call.path["cell_id"])


def enrolled_members(conn: Connection, peer_id: str, cell_id: str) -> EnrolledMembers:
    enrolled = enrolled_devices(conn, peer_id, cell_id)
    known_at = {}
    recovered_ids = []
    for member in register.members_of(conn, peer_id, cell_id):
        if devices := enrolled.get(member.id):
            known_at[member.person_id] = max(map(known_own_at, devices))
        elif any(device.recovered_at for device in devices_of(conn, member.id)):
            recovered_ids.append(member.person_id)
    return EnrolledMembers(
        member_ids=list(known_at), known_at=known_at, recovered_ids=recovered_ids
    )
