"""The socket of one room system's call. Its state is in the database, so it survives a restart."""

import asyncio
from contextlib import suppress
from datetime import datetime, timedelta

from starlette.websockets import WebSocket

from server.base.errors import Unavailable
from server.base.gateway_protocol import CALL_REPORT, HangUp, Hearing, Key, Screen
from server.http.call import Call
from server.meeting.calls.gateway_socket import GatewaySocket
from server.meeting.calls.room_systems import queries
from server.meeting.calls.room_systems.content import UNMUTE_KEY, waiting_screen
from server.meeting.calls.room_systems.display import Display
from server.meeting.calls.room_systems.status import WAIT_LIMIT, System
from server.meeting.live.media import is_pairing_valid, member_token
from server.session.law.context import ROOM
from server.session.log.stages import Stage
from server.session.log.state import State
from server.store.database import Connection
from signaling.shared.sockets import close
from signaling.shared.tasks import first_result

POLL_INTERVAL = 0.5  # seconds
RENEWAL_INTERVAL = timedelta(seconds=5)
MAX_CALL_ID = 40  # characters


async def serve_call(call: Call, socket: WebSocket) -> None:
    """Tells the gateway whether a room system's call is admitted, and what its screen shows."""
    await socket.accept()
    await RoomSystemCall(call, GatewaySocket(socket)).run()
    await close(socket, 1000)


class RoomSystemCall:
    def __init__(self, call: Call, gateway: GatewaySocket) -> None:
        self._services = call.services
        self._gateway = gateway
        self._began = call.now
        self._system_id = call.path["system_id"]
        self._call_id = call.path["call_id"]
        self._actor = call.actor
        self._display = Display(call.services)
        self._current_screen: Screen | None = None
        self._seq = 0  # of the last log entry that was applied to the call

    async def run(self) -> None:
        if await self._services.database.write(self._answer):
            if not await first_result(self._receive(), self._send()):
                return  # the gateway will open the socket again
            await self._change(call_state="ended")
        await self._gateway.admit(None)
        await self._gateway.send(HangUp())

    def _answer(self, conn: Connection) -> bool:
        """Makes this the system's call, replacing any other. Returns False if it must end."""
        system = queries.lock(conn, self._system_id)
        now = self._began
        if system is None or len(self._call_id) > MAX_CALL_ID:
            return False
        row = system.row
        known = system.row.call_id == self._call_id
        released = row.device_id is not None and system.holder(now) is None
        if known and (released or row.call_state == "ended"):
            return False
        if released:
            queries.unpair(conn, row, now)
            queries.change(conn, row.id, {"device_id": None})
        state = "hearing" if known and row.call_state == "hearing" else "answered"
        values = {"call_id": self._call_id, "call_state": state, "call_at": now}
        queries.change(conn, row.id, values)
        if not known or row.call_state not in ("answered", "hearing"):
            self._actor.audit(conn, "sign_in.room", row.name)
        return True

    async def _receive(self) -> bool:
        """Returns True when the call has ended, and False when only the socket has."""
        async for report in self._gateway.reports(CALL_REPORT):
            match report:
                case HangUp():
                    return True
                case Hearing(hearing=hearing):
                    await self._change(call_state="hearing" if hearing else "answered")
                case Key(key=key) if key == UNMUTE_KEY and self._seq:
                    await self._change(muted=False, mute_seq=self._seq)
        return False

    async def _send(self) -> bool:
        while True:
            with suppress(Unavailable):
                if not await self._update(self._services.clock()):
                    return True
            await asyncio.sleep(POLL_INTERVAL)

    async def _update(self, now: datetime) -> bool:
        """Sends what has changed. Returns False if the call must end."""
        system = await self._services.database.read(queries.by_id, self._system_id)
        if system is None or system.row.call_id != self._call_id:
            return False
        if abs(now - system.row.call_at) >= RENEWAL_INTERVAL:
            with suppress(Unavailable):  # a full disk must not stop the media tokens
                await self._change(call_at=now)
        if system.row.device_id is not None:
            return await self._update_admitted(system, now)
        await self._gateway.admit(None)
        await self._show(waiting_screen(system.row.name))
        return now - self._began < WAIT_LIMIT

    async def _update_admitted(self, system: System, now: datetime) -> bool:
        services = self._services
        device = system.device
        if device is None:
            return False
        state = await services.session.state(device.session_id)
        if not is_pairing_valid(state, device.person):
            await services.database.write(queries.unpair, system.row, now)
            return False
        self._seq = state.seq
        # After a recess, only a key that was pressed since its end switches anything on.
        off_for_recess = state.stage is Stage.RECESS or state.recess_seq > system.row.mute_seq
        muted = off_for_recess or system.row.muted or _last_mute(state) > system.row.mute_seq
        camera_off = off_for_recess or state.muted.get((ROOM, "camera"), 0) > system.row.mute_seq
        if muted != system.row.muted:
            await self._change(muted=muted)
        identity = f"{ROOM}.{device.id}"
        await self._gateway.admit(
            lambda: member_token(services.config, state.session, identity), muted, camera_off
        )
        await self._show(await self._display.screen(state, device.id, muted, camera_off, now))
        return True

    async def _show(self, screen: Screen) -> None:
        if screen != self._current_screen:
            self._current_screen = screen
            await self._gateway.send(screen)

    async def _change(self, **values: object) -> None:
        ids = self._system_id, self._call_id
        await self._services.database.write(queries.change_call, *ids, values)


def _last_mute(state: State) -> int:
    """Returns the number of the last log entry that mutes the hall's microphone, or 0."""
    of_all = state.all_muted[0] if state.all_muted and ROOM not in state.all_muted[1].spared else 0
    return max(of_all, state.muted.get((ROOM, "microphone"), 0))
