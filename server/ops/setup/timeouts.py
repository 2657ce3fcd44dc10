"""Timeouts that hold even when a DNS server, a mail server or a disk blocks forever."""

import asyncio
import threading
from collections.abc import Awaitable, Callable
from concurrent.futures import Future, ThreadPoolExecutor


class _DaemonExecutor(ThreadPoolExecutor):
    """An executor of daemon threads. A normal pool would keep the command from exiting."""

    def submit[**P, T](self, fn: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> Future[T]:
        future: Future[T] = Future()
        future.set_running_or_notify_cancel()

        def run() -> None:
            try:
                future.set_result(fn(*args, **kwargs))
            except Exception as error:
                future.set_exception(error)

        threading.Thread(target=run, daemon=True).start()
        return future


def run_with_timeout[T](seconds: float, work: Callable[[], T]) -> T:
    """Runs `work` in a thread. Raises TimeoutError even if DNS or a disk blocks it forever."""
    return _DaemonExecutor().submit(work).result(seconds)


def run_async_with_timeout[T](seconds: float, work: Awaitable[T]) -> T:
    """Runs an awaitable with a timeout that holds even if it is waiting for a blocked thread."""

    async def run() -> T:
        asyncio.get_running_loop().set_default_executor(_DaemonExecutor())
        return await asyncio.wait_for(work, seconds)

    return asyncio.run(run())
