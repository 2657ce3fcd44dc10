"""Tells a cell's leaders which members the committee has enrolled, and nothing more about it."""

import asyncio

from server.federation.outbox import address
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.federation.queries import register
from server.http.call import Call
from server.ops.onboarding.cell_models import CellEnrolment, EnrolledMembers
from server.oversight.enrolment.devices import devices_of, independent_devices
from server.oversight.portal.leaders_api import COMMITTEE_TIMEOUT
from server.store.database import Connection
from server.store.federation import routing


async def show_enrolment(call: Call) -> CellEnrolment:
    """Asks the cell's committee. One that is away, or runs release 0.5.0, gives no answer."""
    services, cell_id = call.services, call.path["cell_id"]
    committee = await services.database.read(routing.committee_of_cell, cell_id, call.actor.today)
    if committee is None:
        return CellEnrolment(paired=False, enrolled=None)
    path = f"/api/peer/register/{cell_id}/enrolled"
    try:
        async with PeerClient(services.keys, services.clock) as client:
            asking = client.get(address(committee), path, EnrolledMembers)
            answer = await asyncio.wait_for(asking, COMMITTEE_TIMEOUT)
    except (PeerUnavailable, PeerRefused, TimeoutError):
        return CellEnrolment(paired=True, enrolled=None)
    return CellEnrolment(paired=True, enrolled=answer.member_ids)


async def list_enrolled(call: Call) -> EnrolledMembers:
    """Answers for a cell of the calling installation. A device that awaits a check is left out."""
    peer_id = call.principal.peer_id or ""
    return await call.services.database.read(enrolled_members, peer_id, call.path["cell_id"])


def enrolled_members(conn: Connection, peer_id: str, cell_id: str) -> EnrolledMembers:
    trusted = independent_devices(conn, peer_id, cell_id)
    return EnrolledMembers(
        member_ids=[
            member.person_id
            for member in register.members_of(conn, peer_id, cell_id)
            if any(device.id in trusted for device in devices_of(conn, member.id))
        ]
    )
