"""Signalling one piece of work at a time, so that media that came meanwhile leave in between.

When a hundred people enter at the same minute, offers and answers of all of them would else stand
in the media's way for as long as a second.
"""

from __future__ import annotations

import asyncio
import time
from collections import deque
from collections.abc import Callable

# On a full machine a turn of the event loop is long. With one piece in each, pings would queue up
# until their sockets are closed for silence.
OVERDUE = 2.0  # seconds
CATCH_UP = 32  # overdue pieces in one turn


class WorkQueue:
    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._waiting: deque[tuple[float, Callable[[], None]]] = deque()

    def add(self, work: Callable[[], None]) -> None:
        """Does it soon, one turn of the event loop after what was added before it."""
        self._waiting.append((self._clock(), work))
        if len(self._waiting) == 1:
            asyncio.get_running_loop().call_soon(self._next)

    def _next(self) -> None:
        try:
            for _ in range(CATCH_UP):
                self._first()
                if not self._waiting or self._clock() - self._waiting[0][0] < OVERDUE:
                    break
        finally:
            if self._waiting:
                asyncio.get_running_loop().call_soon(self._next)

    def _first(self) -> None:
        try:
            self._waiting[0][1]()
        finally:
            self._waiting.popleft()

    async def wait_turn(self) -> None:
        """Returns when it is the caller's turn."""
        turn = asyncio.get_running_loop().create_future()
        self.add(lambda: None if turn.done() else turn.set_result(None))
        await turn
