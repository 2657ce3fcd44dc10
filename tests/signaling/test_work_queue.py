"""However many offers are due at once, media is forwarded between any two of them."""

import asyncio

from signaling.work_queue import WorkQueue


async def test_event_loop_runs_between_queued_jobs() -> None:
    work_queue, loop = WorkQueue(), asyncio.get_running_loop()
    done: list[str] = []

    def media() -> None:
        done.append("media")
        if done.count("work") < 5:
            loop.call_soon(media)

    loop.call_soon(media)
    for _ in range(4):
        work_queue.add(lambda: done.append("work"))
    await work_queue.wait_turn()
    done.append("work")
    assert "work work" not in " ".join(done)
    assert done.count("work") == 5


async def test_failed_or_cancelled_job_does_not_block_queue() -> None:
    work_queue, failed = WorkQueue(), []
    asyncio.get_running_loop().set_exception_handler(lambda _, context: failed.append(context))
    work_queue.add(lambda: 1 // 0)
    waiter = asyncio.create_task(work_queue.wait_turn())
    await asyncio.sleep(0)
    waiter.cancel()
    await work_queue.wait_turn()
    assert len(failed) == 1
