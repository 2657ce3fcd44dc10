"""Combines concurrent calls into batches, so that a burst costs a few transactions."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextvars import Context

from server.base.errors import Unavailable
from signaling.shared.tasks import spawn

MAX_BATCH = 500  # items; far below both databases' limits on the parameters of a statement


class Batcher[K, T]:
    """Runs one batch at a time. `run` returns one result for each item, in order.

    An item never joins a batch that has begun, so its result is as fresh as if it had run alone.
    No timer is involved: an item waits only for the batches before it.
    """

    def __init__(self, run: Callable[[list[K]], Awaitable[Sequence[T]]]) -> None:
        self._run = run
        self._queue: list[tuple[K, asyncio.Future[T]]] = []
        self._task: asyncio.Task[None] | None = None
        self.waiting = 0  # the number of callers that await a result

    async def submit(self, item: K) -> T:
        answer: asyncio.Future[T] = asyncio.get_running_loop().create_future()
        self._queue.append((item, answer))
        if self._task is None or self._task.done():
            # Batches run in a task of their own, so that one caller's cancellation and context
            # do not affect the other callers.
            self._task = spawn(self._drain(), context=Context())
        self.waiting += 1
        try:
            return await answer
        finally:
            self.waiting -= 1

    async def _drain(self) -> None:
        while self._queue:
            batch = self._queue[:MAX_BATCH]
            self._queue = self._queue[MAX_BATCH:]
            await self._run_batch(batch)

    async def _run_batch(self, batch: list[tuple[K, asyncio.Future[T]]]) -> None:
        """Runs a batch, bisecting it on failure so that only the faulty item gets the error."""
        try:
            results = await self._run([item for item, _ in batch])
            for (_, answer), result in zip(batch, results, strict=True):
                if not answer.done():
                    answer.set_result(result)
        except Exception as error:
            if len(batch) > 1 and not isinstance(error, Unavailable):
                middle = len(batch) // 2
                await self._run_batch(batch[:middle])
                await self._run_batch(batch[middle:])
            # If the halves were run, they have answered every item already.
            for _, answer in batch:
                if not answer.done():
                    answer.set_exception(error)
