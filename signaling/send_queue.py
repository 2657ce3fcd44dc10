"""The bounded send queue of one signalling socket."""

import asyncio

from livekit.protocol.rtc import SignalResponse

MAX_QUEUE = 4096  # messages waiting for a client that does not read


class SendQueue:
    """Messages on their way to one signalling socket; None at the end closes it."""

    def __init__(self) -> None:
        self.queue: asyncio.Queue[bytes | None] = asyncio.Queue()
        self.closed = False

    def send(self, message: SignalResponse) -> None:
        self.send_bytes(message.SerializeToString())

    def send_bytes(self, data: bytes) -> None:
        if self.closed:
            return
        if self.queue.qsize() > MAX_QUEUE:
            self.close()
            return
        self.queue.put_nowait(data)

    def close(self) -> None:
        if not self.closed:
            self.closed = True
            self.queue.put_nowait(None)
