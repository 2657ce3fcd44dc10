"""Open connections: how long one may take to ask for something, and how many an address may hold.

uvicorn serves them, and waits without end for whoever connects and says nothing, or a little at a
time; each takes a file of the process, and memory for its encryption.
"""

from __future__ import annotations

import asyncio
import contextlib
import ipaddress
import resource
from collections import defaultdict
from typing import ClassVar

import h11
from uvicorn.protocols.http.h11_impl import H11Protocol, RequestResponseCycle

HEADER_TIMEOUT = 30.0  # seconds from connecting, or from a first byte, to the last of the headers
MAX_PER_ADDRESS = (
    600  # of one address, live sockets apart: a hundred browsers that open a page at once
)


def network(host: str) -> str:
    """An address; of IPv6 its network, for whoever has one line there has all 2^64 addresses."""
    try:
        address = ipaddress.ip_address(host.partition("%")[0])
    except ValueError:
        return host
    if isinstance(address, ipaddress.IPv4Address):
        return str(address)
    return str(address.ipv4_mapped or ipaddress.ip_network((address, 64), strict=False))


class LimitedConnection(H11Protocol):
    """A connection until it becomes a live socket, of which each sign-in has so many."""

    header_timeout = HEADER_TIMEOUT
    max_per_address: float = MAX_PER_ADDRESS

    _held: ClassVar = defaultdict[str, dict["LimitedConnection", None]](
        dict
    )  # by address, the oldest first
    _address = ""
    _limit: asyncio.TimerHandle | None = None

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        self._address = network(self.client[0] if self.client else "")
        held = self._held[self._address]
        held[self] = None
        if len(held) > self.max_per_address:
            # Nobody misses a line on which nothing is asked; the newest is one of them.
            next(connection for connection in held if connection.waiting).end()
        self._watch()

    def data_received(self, data: bytes) -> None:
        if self.conn.their_state is h11.SEND_BODY:
            self._unwatch()  # the rest of what is refused already may come as slowly as it does
        super().data_received(data)
        self._watch()

    def connection_lost(self, exc: Exception | None) -> None:
        self._leave()
        super().connection_lost(exc)

    def handle_websocket_upgrade(self, event: h11.Request) -> None:
        self._leave()
        super().handle_websocket_upgrade(event)

    @property
    def waiting(self) -> bool:
        """Nothing is being answered: the next word is the other side's."""
        cycle: RequestResponseCycle | None = self.cycle
        return cycle is None or cycle.response_complete

    def end(self) -> None:
        self._leave()
        self.transport.abort()

    def _watch(self) -> None:
        """A little more of the same headers gives no more time."""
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
    """One of a proxy's, which has many and bounds those of strangers itself."""

    max_per_address = float("inf")


def raise_file_limit() -> None:
    """As many as the system lets a process have at all: a shell gives it 1024, sockets included."""
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    with contextlib.suppress(ValueError, OSError):
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
