"""Tests cancelling a coroutine that is waiting for work in a thread."""

import asyncio
import threading

import pytest

from server.base.threads import to_thread_uninterrupted


async def test_a_cancelled_caller_waits_until_the_thread_has_finished() -> None:
    started, may_finish, finished = (threading.Event() for _ in range(3))

    def work() -> None:
        started.set()
        may_finish.wait()
        finished.set()

    caller = asyncio.create_task(to_thread_uninterrupted(work))
    await asyncio.to_thread(started.wait)
    caller.cancel()
    asyncio.get_running_loop().call_later(0.05, may_finish.set)
    with pytest.raises(asyncio.CancelledError):
        await caller
    assert finished.is_set()


async def test_work_that_fails_after_its_caller_was_cancelled_logs_no_error(caplog) -> None:
    started, may_fail = threading.Event(), threading.Event()

    def work() -> None:
        started.set()
        may_fail.wait()
        raise OSError("its folder is gone")

    caller = asyncio.create_task(to_thread_uninterrupted(work))
    await asyncio.to_thread(started.wait)
    caller.cancel()
    asyncio.get_running_loop().call_later(0.05, may_fail.set)
    with pytest.raises(asyncio.CancelledError):
        await caller
    assert caplog.messages == []
