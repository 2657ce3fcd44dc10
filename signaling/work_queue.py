"""A signalling work queue that runs one item per event loop iteration, so media keeps flowing.

Otherwise the offers and answers of a hundred people joining would block media for up to a second.
"""

import asyncio
import time
from collections import deque
from collections.abc import Callable

# On an overloaded machine an iteration of the event loop is long. With one item in each, pings
# would queue up until their sockets time out.
OVERDUE = 2.0  # seconds
CATCH_UP = 32  # overdue items in one iteration


class WorkQueue:
    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._waiting: deque[tuple[float, Callable[[], None]]] = deque()

    def add(self, work: Callable[[], None]) -> None:
        """Runs `work` one event loop iteration after the item before it."""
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
        """Waits until all work that was queued earlier has run."""
        turn = asyncio.get_running_loop().create_future()
        self.add(lambda: None if turn.done() else turn.set_result(None))
        await turn
