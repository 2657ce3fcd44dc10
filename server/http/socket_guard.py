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
    """A watched WebSocket. Its first poll counts as a change, as access may just have ended."""

    changed: asyncio.Event = field(default_factory=asyncio.Event)
    seen: PermissionSnapshot | None = ("never",)


class RevocationMonitor:
    """Polls the permissions of open WebSockets, so that revoking code need not notify them."""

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
        """Returns the open sockets, grouped by sign-in."""
        return self._open.values()

    def require_capacity(self, sign_in_id: str) -> None:
        """Raises TooMany if a sign-in already has MAX_SOCKETS open in this process."""
        if len(self._open.get(sign_in_id, ())) >= MAX_SOCKETS:
            raise TooMany("too_many_sockets", retry_after=RETRY_AFTER, most=MAX_SOCKETS)

    async def _run(self) -> None:
        while True:
            if not self._open:
                self._opened.clear()
                await self._opened.wait()
            try:
                await self._poll()
            except Unavailable:
                pass  # the database logs its own outages
            except Exception as error:  # keep polling after any error
                log.error("guard_failed", exc_info=error)
            await asyncio.sleep(POLL_INTERVAL)

    async def _poll(self) -> None:
        watched = {sign_in_id: list(sockets) for sign_in_id, sockets in self._open.items()}
        if not watched:
            return
        snapshots = await self._database.read(permission_snapshots, watched, self._clock())
        for sign_in_id, sockets in watched.items():
            for entry in sockets:
                if entry.seen != snapshots.get(sign_in_id):
                    entry.seen = snapshots.get(sign_in_id)
                    entry.changed.set()
