"""uvicorn's protocols, with a header timeout and a limit for each address (against slowloris).

uvicorn by itself waits forever for a client that sends nothing, or a little at a time. Each such
connection takes a file descriptor, and memory for TLS.
"""

import asyncio
import contextlib
import ipaddress
import resource
from collections import defaultdict
from functools import lru_cache
from typing import Any, ClassVar

import h11
from uvicorn.protocols.http.h11_impl import H11Protocol, RequestResponseCycle
from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol

MAX_HEAD = 16 << 10  # bytes of unfinished headers, or of requests behind the one being answered
HEADER_TIMEOUT = 30.0  # seconds from connecting, or from a first byte, to the last of the headers
MAX_PER_ADDRESS = 600  # WebSockets not counted: a hundred browsers that open a page at once


@lru_cache(maxsize=1024)  # asked for every request
def network(host: str) -> str:
    """Returns a client's key for limits: its IPv4 address, or its IPv6 /64 (one subscriber)."""
    try:
        address = ipaddress.ip_address(host.partition("%")[0])
    except ValueError:
        return host
    if isinstance(address, ipaddress.IPv4Address):
        return str(address)
    return str(address.ipv4_mapped or ipaddress.ip_network((address, 64), strict=False))


class _StrictParser(h11.Connection):
    """Refuses the requests whose end a proxy might see elsewhere (RFC 9112 §6.3)."""

    def next_event(self) -> h11.Event | type[h11.NEED_DATA] | type[h11.PAUSED]:
        event = super().next_event()
        if isinstance(event, h11.Request):
            names = {name.lower() for name, _ in event.headers.raw_items()}
            if event.method == b"CONNECT" or names >= {b"content-length", b"transfer-encoding"}:
                raise h11.RemoteProtocolError("a tunnel, or two lengths")
        return event


class LimitedConnection(H11Protocol):
    """An HTTP connection with a header timeout and per-address limit, until it is a WebSocket."""

    header_timeout = HEADER_TIMEOUT
    max_per_address: float = MAX_PER_ADDRESS

    _held: ClassVar = defaultdict[str, dict["LimitedConnection", None]](
        dict
    )  # by address, the oldest first
    _address = ""
    _limit: asyncio.TimerHandle | None = None

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        self.conn = _StrictParser(h11.SERVER, MAX_HEAD)
        self._address = network(self.client[0] if self.client else "")
        held = self._held[self._address]
        held[self] = None
        if len(held) > self.max_per_address:
            # Closes the oldest idle connection; there always is one, because the newest is idle.
            next(connection for connection in held if connection.waiting).end()
        self._watch()

    def data_received(self, data: bytes) -> None:
        if self.conn.their_state is h11.SEND_BODY:
            self._unwatch()  # the rest of a refused request's body may arrive as slowly as it likes
        super().data_received(data)
        if not self.waiting and len(self.conn.trailing_data[0]) > MAX_HEAD:
            self.end()  # uvicorn would read pipelined requests faster than it answers them
        self._watch()

    def send_400_response(self, msg: str) -> None:
        with contextlib.suppress(h11.LocalProtocolError):  # after HEAD, or a response has begun
            super().send_400_response(msg)
        self.transport.close()

    def connection_lost(self, exc: Exception | None) -> None:
        self._leave()
        super().connection_lost(exc)

    def handle_websocket_upgrade(self, event: h11.Request) -> None:
        self._leave()
        super().handle_websocket_upgrade(event)

    @property
    def waiting(self) -> bool:
        """Whether the connection is idle: no response is in progress."""
        cycle: RequestResponseCycle | None = self.cycle
        return cycle is None or cycle.response_complete

    def end(self) -> None:
        self._leave()
        self.transport.abort()

    def _watch(self) -> None:
        """Starts the header timeout; more bytes of the same headers do not extend it."""
        if not self.waiting or self not in self._held.get(self._address, ()):
            self._unwatch()
        elif self._limit is None:
            self._limit = self.loop.call_later(self.header_timeout, self.end)

    def _unwatch(self) -> None:
        if self._limit is not None:
            self._limit.cancel()
            self._limit = None

    def _leave(self) -> None:
        self._unwatch()
        if held := self._held.get(self._address):
            held.pop(self, None)
            if not held:
                del self._held[self._address]


class ProxiedConnection(LimitedConnection):
    """A connection from a reverse proxy, which has many and limits its own clients."""

    max_per_address = float("inf")


def raise_file_limit() -> None:
    """Raises the limit of open files to the hard limit: a shell gives 1024, sockets included."""
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    with contextlib.suppress(ValueError, OSError):
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))


class SocketProtocol(WebSocketsSansIOProtocol):
    """Corrects two faults of uvicorn 0.54."""

    def shutdown(self) -> None:
        """Skips a socket that its client has closed, which would abort the server's shutdown."""
        if self.close_sent or not self.transport.is_closing():
            super().shutdown()

    async def send(self, message: Any) -> None:
        """Counts an HTTP refusal as the end of the handshake, so that no error is logged."""
        await super().send(message)
        if message["type"] == "websocket.http.response.body" and not message.get("more_body"):
            self.handshake_complete = True
