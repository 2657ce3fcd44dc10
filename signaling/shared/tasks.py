"""The only module that starts asyncio tasks outside a TaskGroup, so that no failure goes unseen.

asyncio itself reports a failed task only when it is garbage-collected, and never after
`gather(return_exceptions=True)`.
"""

import asyncio
import logging
from collections.abc import Coroutine
from contextvars import Context
from typing import Any

log = logging.getLogger(__name__)


def spawn[T](
    work: Coroutine[Any, Any, T],
    *,
    name: str | None = None,
    context: Context | None = None,
    handled: tuple[type[Exception], ...] = (),
) -> asyncio.Task[T]:
    """Starts a task, and logs its exception as soon as it fails. The caller keeps the task.

    `handled` are the exceptions that the caller retrieves from the task and reports itself.
    """

    def log_failure(task: asyncio.Task[T]) -> None:
        error = None if task.cancelled() else task.exception()
        if error is not None and not isinstance(error, handled):
            log.error("the task %s failed", task.get_name(), exc_info=error)

    name = name or getattr(work, "__qualname__", None)
    task = asyncio.create_task(work, name=name, context=context)
    task.add_done_callback(log_failure)
    return task


async def shielded[T](future: asyncio.Future[T]) -> T:
    """Returns the future's result. Cancelling the caller does not cancel the future.

    `asyncio.shield` would then log the future's failure, although its owner handles that.
    """
    await asyncio.wait([future])
    return future.result()


async def first_result[T](*parts: Coroutine[Any, Any, T]) -> T:
    """Runs the parts until one ends, and cancels the others. Of several that end together, the
    first in order counts. Raises an ExceptionGroup with every part's failure."""
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(part) for part in parts]
        done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in pending:
            task.cancel()
    return min(done, key=tasks.index).result()
