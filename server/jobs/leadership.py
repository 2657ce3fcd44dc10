"""Leader election: of all workers, only the one that holds the lease runs the jobs."""

import asyncio
from collections.abc import Callable, Coroutine
from contextlib import suppress

import structlog

from server.base.errors import Unavailable
from server.store import leases
from server.store.core import CoreServices

LEASE_NAME = "worker"
LEASE = 15  # seconds; a ten-second database stall cancels no job
RENEW = 4.0  # seconds
STOP_MARGIN = 0.5  # seconds before an unrenewed lease expires, at which the work is cancelled
log = structlog.get_logger()

Work = Callable[[], Coroutine[None, None, None]]


class Leadership:
    def __init__(self, services: CoreServices) -> None:
        self._database = services.database
        self._seat = services.config.seat
        self._holder = f"{self._seat}/{services.config.instance}"

    async def run(self, work: Work) -> None:
        """Runs `work` whenever this process holds the lease, and cancels it when it does not.

        When it is cancelled itself, it stops the work and then releases the lease.
        """
        try:
            while True:
                try:
                    if deadline := await self._acquire():
                        await self._lead(work, deadline)
                except Exception:
                    log.exception("lease_failed")
                await asyncio.sleep(RENEW)
        finally:
            with suppress(Unavailable):  # the lease then expires by itself
                await self._database.write(leases.release, LEASE_NAME, self._holder)

    async def _lead(self, work: Work, deadline: float) -> None:
        async with asyncio.TaskGroup() as tasks:
            working = tasks.create_task(work())
            await self._renew_until_lost(deadline)
            log.warning("lease_lost")
            working.cancel()

    async def _renew_until_lost(self, deadline: float) -> None:
        """Keeps renewing the leader lease; returns once it is lost or about to expire."""
        with suppress(TimeoutError):
            async with asyncio.timeout_at(deadline) as expiry:
                while True:
                    await asyncio.sleep(RENEW)
                    try:
                        renewed = await self._acquire()
                    except Unavailable:
                        continue  # the lease is still ours until the deadline
                    if renewed is None:
                        return
                    expiry.reschedule(renewed)

    async def _acquire(self) -> float | None:
        """Acquires or renews the lease; returns its deadline in loop time, or None on failure."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + LEASE - STOP_MARGIN
        held = await self._database.write(
            leases.acquire, LEASE_NAME, self._holder, LEASE, self._seat
        )
        return deadline if held and loop.time() < deadline else None
