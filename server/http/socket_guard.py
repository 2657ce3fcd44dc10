"""Detects revoked access of open WebSockets, so that they can be closed.

It notices an ended sign-in, role or membership, whichever instance ended it.
"""

import asyncio
import contextlib
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime

import structlog

from server.base.errors import TooMany, Unavailable
from server.store.accounts.socket_permissions import PermissionSnapshot, permission_snapshots
from server.store.database import Database
from signaling.shared.tasks import spawn

POLL_INTERVAL = 1.0  # seconds: no socket outlives its permission by much more
MAX_SOCKETS = 24  # of one sign-in: its pages, and those that a bad connection has left behind
RETRY_AFTER = 20  # seconds: by then an abandoned socket has timed out
log = structlog.get_logger()


@dataclass(eq=False, slots=True)
class _OpenSocket:
    """One socket. The first poll counts as a change: access may just have ended."""

    changed: asyncio.Event = field(default_factory=asyncio.Event)
    seen: PermissionSnapshot | None = ("never",)


class RevocationMonitor:
    """One per process. It polls, so that no code that revokes has to notify it."""

    def __init__(self, database: Database, clock: Callable[[], datetime]) -> None:
        self._database = database
        self._clock = clock
        self._open: dict[str, set[_OpenSocket]] = {}  # by sign-in
        self._opened = asyncio.Event()
        self._task: asyncio.Task[None] | None = None

    def start(self) -> None:
        self._task = spawn(self._run(), name="guard")

    async def stop(self) -> None:
        if self._task is not None:
            self._task.cancel()
            await asyncio.gather(self._task, return_exceptions=True)
            self._task = None

    @contextlib.contextmanager
    def watch(self, sign_in_id: str) -> Iterator[asyncio.Event]:
        """Yields an event that is set whenever the sign-in's permissions may have changed."""
        entry = _OpenSocket()
        self._open.setdefault(sign_in_id, set()).add(entry)
        self._opened.set()
        try:
            yield entry.changed
        finally:
            self._open[sign_in_id].discard(entry)
            if not self._open[sign_in_id]:
                del self._open[sign_in_id]

    def open_sockets(self) -> Iterable[Collection[_OpenSocket]]:
        """The open sockets, by sign-in."""
        return self._open.values()

    def require_capacity(self, sign_in_id: str) -> None:
        """Raises TooMany when one sign-in has as many sockets here as it may."""
        if len(self._open.get(sign_in_id, ())) >= MAX_SOCKETS:
            raise TooMany("too_many_sockets", retry_after=RETRY_AFTER, most=MAX_SOCKETS)

    async def _run(self) -> None:
        while True:
            if not self._open:
                self._opened.clear()
                await self._opened.wait()
            try:
                await self._look()
            except Unavailable:
                pass  # the database says so itself
            except Exception as error:  # no fault must end the watching
                log.error("guard_failed", exc_info=error)
            await asyncio.sleep(POLL_INTERVAL)

    async def _look(self) -> None:
        asked = {one: list(sockets) for one, sockets in self._open.items()}
        if not asked:
            return
        found = await self._database.read(permission_snapshots, asked, self._clock())
        for sign_in_id, sockets in asked.items():
            for entry in sockets:
                if entry.seen != found.get(sign_in_id):
                    entry.seen = found.get(sign_in_id)
                    entry.changed.set()
