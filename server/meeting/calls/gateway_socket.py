"""The application's end of a WebSocket from the SIP gateway."""

import time
from collections.abc import AsyncIterator, Callable

from pydantic import TypeAdapter, ValidationError
from starlette.websockets import WebSocket

from server.base.gateway_protocol import Admission, CallOrder, ControlOrder

TOKEN_INTERVAL = 20.0  # seconds; a media token lasts 60


class GatewaySocket:
    """Sends orders and receives reports on an accepted socket."""

    def __init__(self, socket: WebSocket) -> None:
        self._socket = socket
        self._admission: tuple[bool, ...] | None = None
        self._admission_at = 0.0  # monotonic

    async def send(self, order: CallOrder | ControlOrder) -> None:
        await self._socket.send_text(order.model_dump_json())

    async def reports[Report](self, adapter: TypeAdapter[Report]) -> AsyncIterator[Report]:
        """Yields reports until the socket closes. Skips unknown ones unlogged: they may be keys."""
        while (message := await self._socket.receive())["type"] != "websocket.disconnect":
            try:
                report = adapter.validate_json(message.get("text") or "")
            except ValidationError:
                continue
            yield report

    async def admit(
        self, new_token: Callable[[], str] | None, muted: bool = False, camera_off: bool = False
    ) -> None:
        """Sends an `Admission` if it has changed or is due. None keeps the call out of the room."""
        admission = (new_token is not None, muted, camera_off)
        now = time.monotonic()
        if admission != self._admission or now - self._admission_at >= TOKEN_INTERVAL:
            self._admission = admission
            self._admission_at = now
            token = new_token() if new_token else ""
            await self.send(Admission(token=token, muted=muted, camera_off=camera_off))
