"""Times an officer's first steps in a dossier, in Chromium."""

from collections import defaultdict

from playwright.async_api import Page, async_playwright

from tests.e2e.screens import ARGUMENTS, CHROMIUM, DESKTOP
from tests.support.installations import SESSION

TIMEOUT_MS = 180_000
VOTES = ".chapters .vote button"
SECONDS_TO_OPEN = """() => document.querySelectorAll('.answer .headline').length === 3
  && document.querySelector('[aria-label="Điểm cần lưu ý"]') && performance.now() / 1000"""
# The player is paused before the press, so any sound is that of the chapter.
SECONDS_TO_SOUND = """(button, timeout) => new Promise((resolve, reject) => {
  const pressed = performance.now(), positions = new Map();
  button.click();
  setTimeout(() => reject(new Error('no sound')), timeout);
  const timer = setInterval(() => {
    for (const audio of document.querySelectorAll('audio')) {
      const plays = !audio.paused && !audio.seeking && !audio.muted && audio.readyState > 2;
      if (plays && audio.currentTime > positions.get(audio)) {
        clearInterval(timer);
        resolve((performance.now() - pressed) / 1000);
      }
      positions.set(audio, plays ? audio.currentTime : undefined);
    }
  }, 10);
})"""


async def time_dossier(url: str, cookie: str, runs: int) -> dict[str, list[float]]:
    seconds = defaultdict[str, list[float]](list)
    async with (
        async_playwright() as playwright,
        await playwright.chromium.launch(executable_path=CHROMIUM, args=ARGUMENTS) as browser,
    ):
        for _ in range(runs):
            async with await browser.new_context(viewport=DESKTOP) as context:
                context.set_default_timeout(TIMEOUT_MS)
                await context.add_cookies([{"name": "chibo", "value": cookie, "url": url}])
                page = await context.new_page()
                await page.goto(f"{url}/ho-so/{SESSION}", wait_until="commit")
                opened = await page.wait_for_function(SECONDS_TO_OPEN)
                seconds["open"].append(await opened.json_value())
                first, *later = await _hear_votes(page)
                seconds["first_sound"].append(first)
                seconds["sound"] += later
    return seconds


async def _hear_votes(page: Page) -> list[float]:
    await page.get_by_role("tab", name="Bản ghi").click()
    await page.locator(VOTES).first.wait_for()
    *earlier, last = await page.locator(VOTES).all()
    await last.click()
    seconds = []
    for button in (page.locator("button.purpose").first, *earlier):
        seconds.append(await button.evaluate(SECONDS_TO_SOUND, TIMEOUT_MS))
        await page.get_by_role("button", name="Dừng", exact=True).click()
    return seconds
