"""The acceptor of the public port: accepts connections, terminates TLS, limits pending ones."""

import asyncio
import contextlib
import logging
import socket
import ssl
from collections.abc import Awaitable, Callable

from signaling.shared.tasks import spawn

log = logging.getLogger(__name__)

MAX_PENDING = 1000
HANDSHAKE_SECONDS = 10.0
LINGER_SECONDS = 1.0
CHUNK = 64 << 10
Serve = Callable[[socket.socket], Awaitable[None]]


class Acceptor:
    """Accepts connections, terminates TLS, and passes each to `serve` as a plain socket.

    When too many await a worker, the oldest is closed, so that slow clients lock nobody out.
    """

    def __init__(self, serve: Serve, tls: ssl.SSLContext | None) -> None:
        self._serve = serve
        self._tls = tls
        self._waiting: dict[asyncio.Task[None], None] = {}  # oldest first
        self._pumps: set[asyncio.Task[None]] = set()

    async def accept(self, listening: socket.socket) -> None:
        """Accepts connections until it is cancelled."""
        loop = asyncio.get_running_loop()
        listening.setblocking(False)
        while True:
            try:
                connection, _ = await loop.sock_accept(listening)
            except OSError as error:  # of a connection that is gone, or we have too many
                log.warning("a connection could not be accepted: %s", error.strerror)
                await asyncio.sleep(0.1)
                continue
            connection.setblocking(False)
            while len(self._waiting) >= MAX_PENDING:
                oldest = next(iter(self._waiting))
                del self._waiting[oldest]
                oldest.cancel()
            task = spawn(self._handle(connection))
            self._waiting[task] = None
            task.add_done_callback(lambda done: self._waiting.pop(done, None))

    def close(self) -> None:
        """Closes the pending connections. Proxied TLS ones last until a worker ends them."""
        for task in self._waiting:
            task.cancel()

    async def _handle(self, connection: socket.socket) -> None:
        try:
            if self._tls is not None:
                connection = await self._unwrapped(connection, self._tls)
            else:
                connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            await self._serve(connection)
        except OSError, TimeoutError:
            pass  # the client is gone
        except Exception:
            log.exception("a connection could not be served")
        finally:
            connection.close()

    async def _unwrapped(self, connection: socket.socket, tls: ssl.SSLContext) -> socket.socket:
        """Terminates TLS and returns a plain socket that is proxied to the connection."""
        loop = asyncio.get_running_loop()
        reader = asyncio.StreamReader(CHUNK)
        protocol = asyncio.StreamReaderProtocol(reader)
        transport, _ = await loop.connect_accepted_socket(
            lambda: protocol, connection, ssl=tls, ssl_handshake_timeout=HANDSHAKE_SECONDS
        )
        writer = asyncio.StreamWriter(transport, protocol, reader, loop)
        inside, outside = socket.socketpair()
        inside.setblocking(False)
        inner_reader, inner_writer = await asyncio.open_connection(sock=outside, limit=CHUNK)
        for source, sink in ((reader, inner_writer), (inner_reader, writer)):
            task = spawn(_pump(source, sink))
            self._pumps.add(task)
            task.add_done_callback(self._pumps.discard)
        return inside


async def _pump(source: asyncio.StreamReader, sink: asyncio.StreamWriter) -> None:
    """Copies one direction with backpressure; the end of one side closes the other."""
    with contextlib.suppress(OSError):
        while data := await source.read(CHUNK):
            sink.write(data)
            await sink.drain()
    with contextlib.suppress(OSError, RuntimeError):
        sink.close()


async def linger(connection: socket.socket) -> None:
    """Half-closes and drains a connection, so that a sending client can read the refusal."""
    loop = asyncio.get_running_loop()
    with contextlib.suppress(OSError, TimeoutError):
        connection.shutdown(socket.SHUT_WR)
        async with asyncio.timeout(LINGER_SECONDS):
            while await loop.sock_recv(connection, CHUNK):
                pass
