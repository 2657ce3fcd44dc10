"""Polls until a condition holds. The time limits guard against hangs; they claim no speed."""

import asyncio
import inspect
import time
from collections.abc import Callable
from typing import Any

NOT_MET = "the condition was not met"


async def until(condition: Callable[[], Any], seconds: float = 40, otherwise: str = NOT_MET) -> Any:
    """Polls a sync or async function and returns its first true result; raises TimeoutError."""
    pause = 0.005
    try:
        async with asyncio.timeout(seconds) as limit:
            while True:
                result = condition()
                if inspect.isawaitable(result):
                    result = await result
                if result:
                    return result
                await asyncio.sleep(pause)
                pause = min(pause * 1.2, 0.02)
    except TimeoutError as error:
        if not limit.expired():
            raise
        raise TimeoutError(f"{otherwise} within {seconds} s") from error


def until_blocking(
    condition: Callable[[], Any], seconds: float = 80, otherwise: str = NOT_MET, pause: float = 0.05
) -> Any:
    """Polls a function without an event loop; returns its first true result or times out."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() >= deadline:
            raise TimeoutError(f"{otherwise} within {seconds} s")
        time.sleep(pause)
    return result
