"""A TCP relay on loopback that simulates delay and loss while keeping bytes in order."""

import asyncio
import random
from collections import deque
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress

from tests.support.link_simulator import Link

PIECE = 1400  # bytes that are lost together
HEADERS = 52  # bytes of IP and TCP with timestamps
TIMEOUT = 0.2  # seconds beyond a round trip until TCP sends a lost piece again


class _Way:
    """One direction of one connection."""

    def __init__(self, writer: asyncio.StreamWriter, delay: float, loss: float, seed: int) -> None:
        self._writer, self._delay, self._loss = writer, delay, loss
        self._chance = random.Random(seed)
        self._due = 0.0
        self._pieces: deque[bytes] = deque()  # timers of one moment run in any order

    def carry(self, data: bytes) -> None:
        loop = asyncio.get_running_loop()
        due = loop.time() + self._delay
        while self._chance.random() < self._loss:
            due += 2 * self._delay + TIMEOUT
        self._due = max(self._due, due)
        self._pieces.append(data)
        loop.call_at(self._due, self._write)

    def end(self) -> None:
        loop = asyncio.get_running_loop()
        self._due = max(self._due, loop.time() + self._delay)
        loop.call_at(self._due + 0.001, self._writer.close)

    def _write(self) -> None:
        data = self._pieces.popleft()
        if not self._writer.is_closing():
            self._writer.write(data)


class _SharedWay:
    """One direction of a connection over links that carry other traffic too: pieces are
    acknowledged and sent again, within a window that grows and is halved at a loss."""

    def __init__(self, writer: asyncio.StreamWriter, forth: Link, back: Link) -> None:
        self._writer, self._forth, self._back = writer, forth, back
        self._unsent: deque[bytes] = deque()
        self._flying: dict[int, bytes] = {}
        self._arrived: dict[int, bytes] = {}
        self._sent = self._written = 0
        self._window = 10.0  # pieces, RFC 6928

    def carry(self, data: bytes) -> None:
        if data and self._unsent and len(self._unsent[-1] + data) <= PIECE:
            self._unsent[-1] += data
        else:
            self._unsent.append(data)
        self._fill()

    def end(self) -> None:
        self.carry(b"")

    def _fill(self) -> None:
        while self._unsent and len(self._flying) < int(self._window):
            self._flying[self._sent] = self._unsent.popleft()
            self._sent += 1
            self._send(self._sent - 1)

    def _send(self, number: int) -> None:
        data, loop = self._flying[number], asyncio.get_running_loop()
        self._forth.carry(len(data) + HEADERS, lambda: self._arrive(number, data))
        round_trip = sum(link.delay + link.waiting for link in (self._forth, self._back))
        loop.call_later(round_trip + TIMEOUT, self._expire, number)

    def _expire(self, number: int) -> None:
        if number in self._flying and not self._writer.is_closing():
            self._window = max(1.0, self._window / 2)
            self._send(number)

    def _arrive(self, number: int, data: bytes) -> None:
        if number >= self._written:
            self._arrived[number] = data
        while self._written in self._arrived and not self._writer.is_closing():
            if piece := self._arrived.pop(self._written):
                self._writer.write(piece)
            else:
                self._writer.close()
            self._written += 1
        loop, below = asyncio.get_running_loop(), self._written
        loop.call_soon(self._back.carry, HEADERS, lambda: self._acknowledge(number, below))

    def _acknowledge(self, number: int, below: int) -> None:
        self._flying = {n: data for n, data in self._flying.items() if below <= n != number}
        self._window = min(10.0, self._window + 1 / self._window)
        self._fill()


# From the writers to the server and to the client, the ways to them.
_Ways = Callable[[asyncio.StreamWriter, asyncio.StreamWriter], tuple[_Way | _SharedWay, ...]]


async def _pump(reader: asyncio.StreamReader, way: _Way | _SharedWay) -> None:
    with suppress(ConnectionError):
        while data := await reader.read(PIECE):
            way.carry(data)
    way.end()


def slow_tcp(
    port: int, delay: float, loss: float = 0.0, seed: int = 1
) -> AbstractAsyncContextManager[int]:
    """Yields the port of a TCP relay to `port` with `delay` seconds in each direction.

    A lost piece comes again after a timeout, and what follows it waits, as in TCP. The handshake
    costs its round trip.
    """
    return _relay(
        port,
        lambda: 2 * delay,
        lambda server, client: (
            _Way(server, delay, loss, seed),
            _Way(client, delay, loss, seed + 1),
        ),
    )


def shared_tcp(port: int, up: Link, down: Link) -> AbstractAsyncContextManager[int]:
    """Yields the port of a TCP relay that shares the rate and queues of a UDP relay's links."""
    return _relay(
        port,
        lambda: up.delay + down.delay,
        lambda server, client: (_SharedWay(server, up, down), _SharedWay(client, down, up)),
    )


@asynccontextmanager
async def _relay(port: int, round_trip: Callable[[], float], connect: _Ways) -> AsyncIterator[int]:
    connections: set[asyncio.Task[None]] = set()

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        task = asyncio.current_task()
        assert task is not None
        connections.add(task)
        outside = writer
        try:
            await asyncio.sleep(round_trip())
            inside, outside = await asyncio.open_connection("127.0.0.1", port)
            ways = connect(outside, writer)
            await asyncio.gather(_pump(reader, ways[0]), _pump(inside, ways[1]))
        except asyncio.CancelledError:
            outside.close()  # the relay ends
            writer.close()
        finally:
            connections.discard(task)

    server = await asyncio.start_server(serve, "127.0.0.1", 0)
    try:
        yield server.sockets[0].getsockname()[1]
    finally:
        server.close()
        for task in list(connections):
            task.cancel()
        await asyncio.gather(*connections, return_exceptions=True)
