"""Closes WebSockets and reports their handlers' failures, for the application and the engine."""

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress

from starlette.websockets import WebSocket, WebSocketDisconnect, WebSocketState

INTERNAL_ERROR = 1011  # close code (RFC 6455 §7.4.1)
CLOSING = 2.0  # seconds allowed for sending the close frame on a stalled connection
log = logging.getLogger(__name__)


async def close(socket: WebSocket, code: int) -> None:
    """Closes the socket with the code, even if the client is stalled or gone."""
    with suppress(WebSocketDisconnect, RuntimeError, TimeoutError):
        await asyncio.wait_for(socket.close(code), CLOSING)


@asynccontextmanager
async def reporting_failure(socket: WebSocket, route: str) -> AsyncIterator[None]:
    """Logs a handler's exception and closes with 1011. A client that leaves is no failure."""

    def is_departure(error: Exception) -> bool:
        closed = WebSocketState.DISCONNECTED in (socket.client_state, socket.application_state)
        # Starlette and uvicorn raise RuntimeError for any use of a closed socket.
        return isinstance(error, WebSocketDisconnect) or (
            closed and isinstance(error, RuntimeError)
        )

    try:
        yield
    except* Exception as errors:
        if socket.application_state is WebSocketState.CONNECTING:
            raise  # the HTTP server logs it and answers 500
        if (failures := errors.split(is_departure)[1]) is not None:
            log.error("the socket %s failed", route, exc_info=failures)
            await close(socket, INTERNAL_ERROR)
