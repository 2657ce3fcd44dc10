"""Limits the bandwidth of large transfers between installations."""

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

SLICE_BYTES = 16 * 1024
LONGEST_UPLOAD = 120.0  # seconds; a request's signature expires after five minutes

# Returns the limit in bytes a second, or 0 for none. It is asked before each request.
Rate = Callable[[], Awaitable[float]]
_rate: ContextVar[Rate | None] = ContextVar("bandwidth_limit", default=None)


@contextmanager
def limited(rate: Rate | None) -> Iterator[None]:
    """Applies the limit to the requests that this task makes inside the block."""
    token = _rate.set(rate)
    try:
        yield
    finally:
        _rate.reset(token)


async def current_rate() -> float:
    rate = _rate.get()
    return await rate() if rate else 0


class Pacer:
    """Delays transfers so that together they stay within a rate."""

    def __init__(self) -> None:
        self._free_at = 0.0

    async def wait(self, size: int, rate: float) -> None:
        now = time.monotonic()
        self._free_at = max(self._free_at, now) + size / rate
        await asyncio.sleep(self._free_at - now)

    async def slices(self, body: bytes, rate: float) -> AsyncIterator[bytes]:
        rate = max(rate, len(body) / LONGEST_UPLOAD)
        for begin in range(0, len(body), SLICE_BYTES):
            piece = body[begin : begin + SLICE_BYTES]
            await self.wait(len(piece), rate)
            yield piece
