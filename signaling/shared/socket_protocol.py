"""uvicorn's WebSocket protocol, for the application and the media engine."""

from typing import Any

from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol


class SocketProtocol(WebSocketsSansIOProtocol):
    """Counts a refusal with an HTTP response as the end of the handshake.

    uvicorn 0.54 does not, and logs an error for each refused socket.
    """

    async def send(self, message: Any) -> None:
        await super().send(message)
        if message["type"] == "websocket.http.response.body" and not message.get("more_body"):
            self.handshake_complete = True
