"""Bounded thread pools for slow work that must not block the event loop.

The pools have their own threads, so that file reads and database queries never queue
behind the processing of packages that others sent.
"""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from signaling.shared.tasks import shielded, spawn


class BoundedThreadPool:
    """A pool of two threads. Further calls wait until one is free."""

    def __init__(self, name: str) -> None:
        self._threads = ThreadPoolExecutor(2, name)

    async def __call__[**P, T](self, work: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Runs `work` in the pool and returns its result."""
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self._threads, lambda: work(*args, **kwargs))


async def to_thread_uninterrupted[**P, T](
    work: Callable[P, T], *args: P.args, **kwargs: P.kwargs
) -> T:
    """`asyncio.to_thread`, but a cancellation waits until the thread has finished.

    For work that writes files which the caller deletes when it is cancelled.
    """
    running = spawn(asyncio.to_thread(work, *args, **kwargs), handled=(Exception,))
    try:
        return await shielded(running)
    except asyncio.CancelledError:
        await asyncio.gather(running, return_exceptions=True)
        raise


in_thread_pool = BoundedThreadPool("aside")  # for work of seconds at most
# For work that may take minutes, such as reading or writing a whole recording.
in_long_task_pool = BoundedThreadPool("leisure")
