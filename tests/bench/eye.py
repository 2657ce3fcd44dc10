"""A Chromium viewer that subscribes to all videos and measures how long they freeze."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from playwright.async_api import Page, async_playwright

from tests.interop.engine_rig import CHROMIUM, CHROMIUM_ARGUMENTS, page_server

# Each shown picture reports itself; a picture that stands still shows up as time since the last.
FOLLOW = """(width) => {
  document.head.insertAdjacentHTML('beforeend', `<style>video { width: ${width}px }</style>`);
  const seen = new Map();
  let worst = 0, freezes = 0;
  const note = (gap) => { worst = Math.max(worst, gap); };
  const follow = (element) => {
    if (seen.has(element)) return;
    seen.set(element, 0);
    const shown = (now) => {
      if (!element.isConnected) return;
      const last = seen.get(element);
      if (last) note(now - last);
      if (last && now - last > 1000) freezes += 1;
      seen.set(element, now);
      element.requestVideoFrameCallback(shown);
    };
    element.requestVideoFrameCallback(shown);
  };
  setInterval(() => document.querySelectorAll('video').forEach(follow), 100);
  window.takeGap = () => {
    let pictures = 0, width = Infinity;
    for (const [element, last] of seen) {
      if (!element.isConnected) seen.delete(element);
      else if (last) {
        pictures += 1;
        note(performance.now() - last);
        width = Math.min(width, element.videoWidth);
      }
    }
    const gap = worst / 1000;
    worst = 0;
    return { gap, freezes, streams: pictures, width: pictures ? width : 0 };
  };
}"""


class Eye:
    """A browser page that measures video freezes."""

    def __init__(self, page: Page) -> None:
        self.page = page

    async def take_gap(self) -> dict[str, Any]:
        """Returns the longest stall since the last call, freezes, streams and smallest width."""
        stats: dict[str, Any] = await self.page.evaluate("takeGap()")
        return stats


@asynccontextmanager
async def opened(url: str, token: str, width: int = 160) -> AsyncIterator[Eye]:
    """Joins a room in Chromium with adaptive streams and tiles `width` pixels wide."""
    with page_server() as address:
        async with async_playwright() as playwright:
            browser = await playwright.chromium.launch(
                executable_path=CHROMIUM, args=CHROMIUM_ARGUMENTS
            )
            try:
                page = await (await browser.new_context()).new_page()
                await page.goto(address)
                await page.evaluate(FOLLOW, width)
                await page.evaluate("a => join(...a)", [url, token, {"adaptiveStream": True}])
                yield Eye(page)
            finally:
                await browser.close()
