"""Throttles and coalesces view updates for the sessions that this process serves.

It caches the newest `ViewVersion` of each session that has subscribers.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field

from server.session.view.editions import ViewVersion

MIN_PAUSE = 0.1  # seconds: at most ten view versions a second
PAUSE_PER_COST = 4  # times what the last view versions took to build and send
MAX_PAUSE = 1.0  # seconds: however many there are, the pause is no longer than this
MAX_BACKPRESSURE_WAIT = 4.0  # seconds more, at most, while requests queue: 25 sessions' ballots


@dataclass(slots=True)
class _CachedView:
    edition: ViewVersion | None = None
    at: float = 0.0  # monotonic
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)


class ViewThrottle:
    """Caches the state shown on a session's screens, and limits how often it is rebuilt.

    `version` returns a session's change counter, `make` builds a `ViewVersion`, and
    `crowded` reports whether users' requests are queueing.
    """

    def __init__(
        self,
        version: Callable[[str], int],
        make: Callable[[str, int], Awaitable[ViewVersion]],
        crowded: Callable[[], bool] = lambda: False,
    ) -> None:
        self._version = version
        self._make = make
        self._is_crowded = crowded
        self._shown: dict[str, _CachedView] = {}

    async def newest(self, session_id: str) -> ViewVersion:
        """Returns the up-to-date view of a session, rebuilding it if the session has changed.

        It waits if the last one is too recent, so that building and sending views leaves most
        of the process's time to commands.
        """
        cached_view = self._shown.setdefault(session_id, _CachedView())
        async with cached_view.lock:
            last = cached_view.edition
            if last is not None and last.number == self._version(session_id):
                return last
            if last is not None:
                await asyncio.sleep(max(0.0, cached_view.at + self._pause() - time.monotonic()))
                await self._let_pass()
            cached_view.edition = await self._make(session_id, self._version(session_id))
            cached_view.at = time.monotonic()
            return cached_view.edition

    async def _let_pass(self) -> None:
        """Delays the next view briefly while requests queue, so ballots are acknowledged first."""
        until = time.monotonic() + MAX_BACKPRESSURE_WAIT
        while self._is_crowded() and time.monotonic() < until:  # noqa: ASYNC110
            await asyncio.sleep(MIN_PAUSE)

    def _pause(self) -> float:
        """Returns the delay between view updates, scaled by all sessions' recent build cost."""
        since = time.monotonic() - MAX_PAUSE
        recent = (s.edition.cost for s in self._shown.values() if s.edition and s.at >= since)
        return min(MAX_PAUSE, max(MIN_PAUSE, PAUSE_PER_COST * sum(recent)))

    def forget(self, session_id: str) -> None:
        """Drops the cached view of a session that has no subscribers left."""
        self._shown.pop(session_id, None)
