"""Starves a process of CPU by pausing it, without loading the machine."""

import asyncio
import os
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

RUNS = 0.03  # seconds at a time


@asynccontextmanager
async def starved(pid: int, waits: float) -> AsyncIterator[None]:
    async def stop_and_go() -> None:
        while True:
            os.kill(pid, signal.SIGSTOP)
            await asyncio.sleep(waits)
            os.kill(pid, signal.SIGCONT)
            await asyncio.sleep(RUNS)

    task = asyncio.create_task(stop_and_go())
    try:
        yield
    finally:
        task.cancel()
        os.kill(pid, signal.SIGCONT)
