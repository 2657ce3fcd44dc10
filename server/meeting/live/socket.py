"""The session's WebSocket: a snapshot first, then log headers and patches.

Heartbeats keep the device's presence lease alive.
"""

import asyncio
import time
from dataclasses import replace
from typing import Literal

from pydantic import TypeAdapter, ValidationError
from pydantic_core import to_json
from starlette.websockets import WebSocket

from server.base.model import Model
from server.http.authorise import cells_led_by
from server.http.call import Call
from server.http.language import language_of
from server.http.rate_limits import SOCKET_MESSAGE_RATE, take_token
from server.http.sockets import wait_for_revocation
from server.meeting.live.hub import DeviceHeartbeat
from server.meeting.live.media import device_id_of
from server.meeting.live.service import SessionService
from server.session.log.state import State
from server.session.view.context import Viewer
from server.session.view.editions import ViewVersion
from server.session.view.hearing import Hearing
from server.store.caller import Principal
from signaling.shared.sockets import close
from signaling.shared.tasks import first_result

HEARTBEAT_INTERVAL = 5.0  # seconds
MIN_RENEWAL_INTERVAL = 1.0  # seconds between unscheduled lease renewals of one device
# Seconds without a message from the device, after which the connection is dead. It is longer than
# the lease: a stalled connection recovers sooner than a new one opens, and needs no snapshot.
HEARTBEAT_TIMEOUT = 45.0
SLOW_SEND_SECONDS = 0.02  # seconds: a send that took longer waited for the network and used no CPU
CLOSE_REMOVED = 4403  # close codes: as HTTP 403
CLOSE_TIMED_OUT = 4408


class Beat(Model):
    kind: Literal["beat"]
    line: Literal["good", "fair", "poor", "none"] = "none"
    microphone: bool = False
    camera: bool = False
    hearing: Hearing | None = None


_HEARTBEAT_ADAPTER = TypeAdapter(Beat)


async def serve_websocket(call: Call, socket: WebSocket, service: SessionService) -> None:
    """Serves one device's WebSocket, from accepting it to closing it."""
    viewer = await service.viewer(call.path["session_id"], call.principal)
    await socket.accept()
    live_connection = LiveConnection(
        call, socket, service, replace(viewer, language=language_of(socket))
    )
    await live_connection.run()


class LiveConnection:
    """One WebSocket connection, with backpressure.

    At most one message is queued, so a slow connection skips view versions.
    """

    def __init__(
        self, call: Call, socket: WebSocket, service: SessionService, viewer: Viewer
    ) -> None:
        self.call = call
        self.socket = socket
        self.service = service
        self.viewer = viewer
        self.sign_in_id = call.sign_in_id
        self.session = call.path["session_id"]
        self.heard = DeviceHeartbeat(time.monotonic())
        self.shown: ViewVersion | None = None
        self.shown_as = viewer
        self.sending = asyncio.Lock()  # heartbeats and updates share one socket

    async def run(self) -> None:
        device = device_id_of(self.sign_in_id)
        hub = self.service.hub
        person = self.viewer.person
        parts = (
            self._send(),
            self._receive(person, device),
            self._heartbeat(),
            self._removal(),
            wait_for_revocation(self.call, self.socket, self._update_principal),
        )
        try:
            code = await first_result(*parts)
        finally:
            if person is not None:
                hub.forget_device(self.session, person, device, self.heard)
        if code is not None:
            await close(self.socket, code)

    async def _receive(self, person: str | None, device: str) -> None:
        hub = self.service.hub
        if person is not None:
            await hub.record_heartbeat(self.session, person, device, self.heard)
        written_at = time.monotonic()
        bucket = None
        while True:
            bucket, wait = take_token(bucket, SOCKET_MESSAGE_RATE, time.monotonic())
            if wait:  # backpressure: stop reading from a device that sends too much
                await asyncio.sleep(wait)
            message = await self.socket.receive()
            if message["type"] == "websocket.disconnect":
                return
            try:
                heartbeat = _HEARTBEAT_ADAPTER.validate_json(message.get("text") or "")
            except ValidationError:
                continue  # a newer page may send unknown messages
            device_state = (heartbeat.line, heartbeat.microphone, heartbeat.camera)
            changed = device_state != (self.heard.line, self.heard.microphone, self.heard.camera)
            self.heard.line, self.heard.microphone, self.heard.camera = device_state
            self.heard.hearing = heartbeat.hearing.model_dump() if heartbeat.hearing else None
            self.heard.at = now = time.monotonic()
            at_once = changed and now - written_at >= MIN_RENEWAL_INTERVAL
            written_at = now if at_once else written_at
            if person is not None:
                await hub.record_heartbeat(self.session, person, device, self.heard, renew=at_once)

    async def _heartbeat(self) -> int:
        """Sends heartbeats until the device's own heartbeats time out."""
        while True:
            await asyncio.sleep(HEARTBEAT_INTERVAL)
            if time.monotonic() - self.heard.at > HEARTBEAT_TIMEOUT:
                return CLOSE_TIMED_OUT
            beat = {"kind": "beat", "now": self.call.services.clock()}
            await self._send_text(to_json(beat).decode())

    def _update_principal(self, principal: Principal) -> None:
        self.viewer = replace(
            self.viewer, factor_at=principal.factor_at, led_cells=cells_led_by(principal)
        )

    async def _removal(self) -> int:
        """Waits until the member is removed from the session, and returns the socket's close code.

        It has its own subscription, because `_send` is blocked while a connection is slow.
        `_send` checks too, because a view version from after the removal may be ready before
        this task runs.
        """
        with self.service.subscribe(self.session) as subscription:
            while True:
                await subscription.dirty.wait()
                subscription.dirty.clear()
                state = self.service.log.cached(self.session)
                if state is not None and self._is_removed(state):
                    return CLOSE_REMOVED

    async def _send(self) -> int:
        with self.service.subscribe(self.session) as subscription:
            subscription.dirty.set()
            while True:
                await subscription.dirty.wait()
                subscription.dirty.clear()
                edition = await self.service.screens.newest(self.session)
                if self._is_removed(edition.state):
                    return CLOSE_REMOVED
                await self._show(edition)

    def _is_removed(self, state: State) -> bool:
        member = state.member(self.viewer.person or "")
        return self.viewer.person in state.former or (member is not None and member.is_excluded)

    async def _show(self, edition: ViewVersion) -> None:
        with edition.measure_cost():
            if self.shown is None:
                message: str | None = self._snapshot(edition)
            else:
                message = edition.update(self.shown, self.viewer, self.shown_as)
        self.shown = edition
        self.shown_as = self.viewer
        if message is not None:
            await self._send_text(message, edition)

    def _snapshot(self, edition: ViewVersion) -> str:
        state = edition.state
        after = self.socket.query_params.get("after", "")
        since = int(after) if after.isdecimal() and len(after) < 10 else state.seq - 1
        # A device that has seen more than there is, or other entries, must be sent the whole log
        # from its position: it detects the break itself instead of trusting the server.
        first = max(0, min(since, state.seq - 1))
        if after and state.ledger.head_hash(since) != self.socket.query_params.get("hash"):
            first = 0
        return edition.snapshot(self.viewer, first, self.call.services.clock())

    async def _send_text(self, text: str, edition: ViewVersion | None = None) -> None:
        async with self.sending:
            started_at = time.perf_counter()
            await self.socket.send_text(text)
            took = time.perf_counter() - started_at
            if edition is not None and took < SLOW_SEND_SECONDS:
                edition.cost += took
