"""`make picture`: takes the READMEs' animations and pictures from the tours of a fresh demo."""

import asyncio
import io
import time
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory

from PIL import Image, ImageOps
from playwright.async_api import Browser, Page, expect

from server.demo import script
from tests.e2e.screens import DECODED, DESKTOP, PATIENCE, STILL, chromium
from tests.e2e.touring import Visitor
from tests.support.stack import ROOT, Stack

IMAGES = ROOT / "docs/images"
ANIMATION_SIZE = (1024, 576)
MAX_ANIMATION_BYTES = 3_000_000


@dataclass(frozen=True)
class Language:
    locale: str
    suffix: str  # of the animation's file name
    approve: str  # the ballot's label


ENGLISH = Language(locale="en-GB", suffix="", approve="For")
VIETNAMESE = Language(locale="vi-VN", suffix=".vi", approve="Tán thành")


@dataclass
class Animation:
    page: Page
    frames: list[Image.Image] = field(default_factory=list)
    milliseconds: list[int] = field(default_factory=list)  # for which each frame is shown

    async def film(self, seconds: float) -> None:
        """Adds what the page shows during the next seconds, at its real speed."""
        end = time.monotonic() + seconds
        while (start := time.monotonic()) < end:
            frame = await screenshot(self.page)
            self._add(frame, seconds=time.monotonic() - start)

    async def hold(self, seconds: float) -> None:
        """Adds one frame, once the page has stopped moving."""
        await self.page.wait_for_function(STILL)
        self._add(await screenshot(self.page), seconds)

    def _add(self, frame: Image.Image, seconds: float) -> None:
        self.frames.append(frame)
        self.milliseconds.append(round(1000 * seconds))

    def save(self, file: Path) -> None:
        first, *rest = (framed(frame.resize(ANIMATION_SIZE)) for frame in self.frames)
        first.save(file, save_all=True, append_images=rest, duration=self.milliseconds, quality=70)
        assert file.stat().st_size < MAX_ANIMATION_BYTES


async def screenshot(page: Page) -> Image.Image:
    return Image.open(io.BytesIO(await page.screenshot(type="jpeg", quality=95)))


def framed(picture: Image.Image) -> Image.Image:
    return ImageOps.expand(picture.convert("RGB"), border=1, fill="lightgrey")


async def film_session(visitor: Visitor, animation: Animation) -> Image.Image:
    """Chairs the session up to its signatures. Returns a picture of the debate."""
    page = visitor.page
    await visitor.start("chair")
    await visitor.follow_to("finish_roll_call")
    await page.wait_for_function(f"() => ({DECODED})() > 100")
    await animation.film(2.5)

    await visitor.follow_to("second_hand")
    await visitor.follow_to("speaking")
    await page.get_by_text(script.OBJECTION.vi).first.wait_for()
    await animation.film(4.5)
    debate = animation.frames[-1]

    await visitor.follow_to("send")
    await animation.hold(2.5)
    await visitor.follow_to("adopted")
    await animation.hold(2.5)
    await visitor.follow_to("signed")
    return debate


async def film_audit(visitor: Visitor, animation: Animation) -> Image.Image:
    """Audits that session as the officer. Returns a picture of the verdict."""
    page = visitor.page
    await animation.hold(2.5)
    await page.locator("[data-tour-target]").click()
    await page.wait_for_url("**/ho-so/*", timeout=5 * PATIENCE)
    await visitor.follow_to("ownVerdict")
    await expect(page.locator(".answer.tone-good")).to_have_count(3)
    await animation.hold(4)
    verdict = animation.frames[-1]

    await visitor.follow_to("alter")
    await animation.hold(2)
    await visitor.follow_to("found")
    await animation.hold(5)
    return verdict


async def film_tours(browser: Browser, demo: Stack, language: Language) -> None:
    page = await browser.new_page(
        viewport=DESKTOP, locale=language.locale, timezone_id="Asia/Ho_Chi_Minh"
    )
    page.set_default_timeout(PATIENCE)
    await page.goto(f"http://localhost:{demo.port}/")
    visitor = Visitor(page)
    visitor.choice = language.approve
    animation = Animation(page)
    debate = await film_session(visitor, animation)
    verdict = await film_audit(visitor, animation)
    await page.close()
    animation.save(IMAGES / f"tour{language.suffix}.webp")
    if language == ENGLISH:
        framed(debate).save(IMAGES / "session.webp", quality=75, method=6)
        framed(verdict).save(IMAGES / "verdict.webp", quality=75, method=6)


async def take_pictures(demo: Stack) -> None:
    async with chromium() as browser:
        for language in (ENGLISH, VIETNAMESE):
            await film_tours(browser, demo, language)


def main() -> None:
    with TemporaryDirectory() as folder:
        demo = Stack(Path(folder))
        try:
            demo.start()
            asyncio.run(take_pictures(demo))
        finally:
            demo.stop()


if __name__ == "__main__":
    main()
