"""The control process's handle on one worker: its channel, and HTTP requests to it."""

import asyncio
import contextlib
import json
import os
import signal
import socket
import time
from collections.abc import Callable, Iterable

from signaling.permissions import RoomSnapshot
from signaling.workers import channel
from signaling.workers.http import Response, send_request

RESPONSE_TIMEOUT = 5.0


class WorkerHandle:
    """The control process's link to one worker. Methods raise OSError once it has died."""

    def __init__(
        self,
        index: int,
        sock: socket.socket,
        on_ready: Callable[[WorkerHandle], None],
        on_end: Callable[[WorkerHandle], None],
    ) -> None:
        self.index = index
        self.ready: channel.Ready | None = None
        self.heard = time.monotonic()
        self.cpu = 0.0  # CPU seconds at the last report
        self.overloaded: int | None = None  # seconds since an overload, as last reported
        self._sock = sock
        self._on_ready = on_ready
        self._on_end = on_end
        asyncio.get_running_loop().add_reader(sock, self._on_message)

    def _on_message(self) -> None:
        try:
            data = self._sock.recv(channel.MAX_MESSAGE)
        except BlockingIOError:
            return
        except OSError:
            data = b""
        if data:
            self.ready = channel.Ready.decode(data)
            self.heard = time.monotonic()
            self.cpu = self.ready.cpu
            self._on_ready(self)
        else:
            self.close()
            self._on_end(self)

    def close(self) -> None:
        if self._sock.fileno() >= 0:
            asyncio.get_running_loop().remove_reader(self._sock)
            self._sock.close()

    def hand_over(self, connection: socket.socket, first: bytes) -> None:
        """Gives the worker a connection of which `first` has been read, and closes it here."""
        channel.send(self._sock, channel.CONNECTION, first, connection.fileno())
        connection.close()

    def restore(self, parts: Iterable[RoomSnapshot]) -> None:
        for part in parts:
            channel.send(self._sock, channel.RESTORE, json.dumps(part.to_json()).encode())

    async def send_request(
        self, method: str, path: str, headers: dict[str, str] | None = None, body: bytes = b""
    ) -> Response:
        """Sends one HTTP request to the worker. Raises OSError or TimeoutError."""
        local_end, worker_end = socket.socketpair()
        local_end.setblocking(False)
        try:
            self.hand_over(worker_end, b"")
        except OSError:
            local_end.close()
            worker_end.close()
            raise
        return await send_request(local_end, method, path, headers or {}, body, RESPONSE_TIMEOUT)

    def send_signal(self, number: signal.Signals) -> None:
        if self.ready is not None:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self.ready.pid, number)
