"""The gateway's control socket. It polls the database, which any process may have changed."""

import asyncio
from contextlib import suppress
from datetime import datetime

from starlette.websockets import WebSocket

from server.base import gateway_protocol as protocol
from server.base.errors import Unavailable
from server.http.call import Call
from server.http.services import Services
from server.meeting.calls.gateway_socket import GatewaySocket
from server.meeting.calls.room_systems import queries, refusals
from server.store import key_values
from server.store.accounts.security_log import write_failure
from server.store.database import Connection
from signaling.shared.tasks import first_result

POLL_INTERVAL = 1.0  # seconds


async def serve_control(call: Call, socket: WebSocket) -> None:
    """Sends the gateway the room systems and the calls to make, and receives its heartbeat."""
    await socket.accept()
    gateway = GatewaySocket(socket)
    await first_result(_receive(call.services, gateway), _send(call.services, gateway))


async def _receive(services: Services, gateway: GatewaySocket) -> None:
    async for report in gateway.reports(protocol.CONTROL_REPORT):
        with suppress(Unavailable):
            if isinstance(report, protocol.DialFailed):
                await services.database.write(queries.record_failure, report.call_id, report.reason)
            else:
                await services.database.write(_store_status, report, services.clock())


def _store_status(conn: Connection, status: protocol.Status, now: datetime) -> None:
    key_values.put(conn, "gateway", {"registered": status.registered}, now)
    if status.refused:
        refusals.record(conn, status.refused, now)
    if status.refused.get("password"):
        write_failure(conn, now, "failed.room")


async def _send(services: Services, gateway: GatewaySocket) -> None:
    sent = None
    while True:
        with suppress(Unavailable):
            rows = await services.database.read(queries.all_rows)
            systems = [
                protocol.RoomSystem.from_row(row, user=row.sip_user, digest=row.password_digest)
                for row in rows
            ]
            if systems != sent:
                await gateway.send(protocol.Directory(systems=systems))
                sent = systems
            for row in (row for row in rows if row.call_state == "queued"):
                if dial := await services.database.write(_take_dial, row.id, services.clock()):
                    await gateway.send(dial)
        await asyncio.sleep(POLL_INTERVAL)


def _take_dial(conn: Connection, system_id: str, now: datetime) -> protocol.Dial | None:
    """Takes a call off the queue. Returns None if it was cancelled, has expired or is taken."""
    system = queries.lock(conn, system_id)
    if system is None or system.row.call_state != "queued":
        return None
    queries.change(conn, system_id, {"call_state": "ringing"})
    dial = protocol.Dial(call_id=system.row.call_id, system_id=system_id)
    return dial if system.device and system.is_ringing(now) else None
