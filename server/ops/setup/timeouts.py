"""Timeouts that hold even when a DNS server, a mail server or a disk blocks forever."""

import asyncio
import threading
from collections.abc import Awaitable, Callable
from concurrent.futures import Future, ThreadPoolExecutor
from typing import ParamSpec, TypeVar

P = ParamSpec("P")
T = TypeVar("T")


class _LeftBehind(ThreadPoolExecutor):
    """An executor of daemon threads. A normal pool would keep the command from exiting."""

    def submit(self, fn: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> Future[T]:
        future: Future[T] = Future()
        future.set_running_or_notify_cancel()

        def run() -> None:
            try:
                future.set_result(fn(*args, **kwargs))
            except Exception as error:
                future.set_exception(error)

        threading.Thread(target=run, daemon=True).start()
        return future


def run_with_timeout(seconds: float, work: Callable[[], T]) -> T:
    """What `work` returns or raises, or TimeoutError."""
    return _LeftBehind().submit(work).result(seconds)


def run_async_with_timeout(seconds: float, work: Awaitable[T]) -> T:
    """Like `run_with_timeout` for an awaitable, even one that waits for a thread."""

    async def run() -> T:
        asyncio.get_running_loop().set_default_executor(_LeftBehind())
        return await asyncio.wait_for(work, seconds)

    return asyncio.run(run())
