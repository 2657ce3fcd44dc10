"""Slows down a whole browser page. Chromium's own throttling leaves workers at full speed."""

import os
import signal
import threading
import time
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager, suppress

from playwright.async_api import Browser, Page

RUN_SECONDS = 0.004
COMPUTE = """() => {
  const begun = performance.now();
  for (let n = 0, x = 3n; n < 1_000_000; n++) x = (x * x) % (2n ** 255n - 19n);
  return performance.now() - begun;
}"""


async def computing_time(page: Page) -> float:
    """Times a fixed computation in milliseconds, to show how much the page is slowed."""
    return float(await page.evaluate(COMPUTE))


@asynccontextmanager
async def slowed(browser: Browser, factor: int) -> AsyncIterator[None]:
    """Slows the browser's pages by `factor` by repeatedly pausing their processes."""
    session = await browser.new_browser_cdp_session()
    processes = (await session.send("SystemInfo.getProcessInfo"))["processInfo"]
    pages = [process["id"] for process in processes if process["type"] == "renderer"]
    ended = threading.Event()

    def throttle() -> None:
        while not ended.is_set():
            begun = time.monotonic()
            time.sleep(RUN_SECONDS)
            _signal(pages, signal.SIGSTOP)
            time.sleep((time.monotonic() - begun) * (factor - 1))
            _signal(pages, signal.SIGCONT)

    thread = threading.Thread(target=throttle)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


def _signal(processes: Iterable[int], number: int) -> None:
    for process in processes:
        with suppress(ProcessLookupError):
            os.kill(process, number)
