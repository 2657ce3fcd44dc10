"""`make picture`: takes the READMEs' pictures from a fresh demo."""

import asyncio
import io
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urljoin

import pypdfium2
from PIL import Image, ImageOps
from playwright.async_api import Page

from tests.e2e.screens import DECODED, DESKTOP, PATIENCE, STILL, chromium
from tests.e2e.touring import Visitor
from tests.support.stack import ROOT, Stack

DOWNLOAD = "async path => [...new Uint8Array(await (await fetch(path)).arrayBuffer())]"


def save(picture: Image.Image, name: str) -> None:
    framed = ImageOps.expand(picture.convert("RGB"), border=1, fill="lightgrey")
    framed.save(ROOT / f"docs/images/{name}.webp", quality=75, method=6)


async def photograph(page: Page, name: str) -> None:
    await page.mouse.move(0, 0)
    await page.wait_for_function(STILL)
    save(Image.open(io.BytesIO(await page.screenshot())), name)


async def vote_result(page: Page) -> None:
    visitor = Visitor(page)
    await visitor.start("chair")
    await visitor.follow_to("adopted")
    for language, name in (("vi", "session.vi"), ("en", "session")):
        await page.evaluate(f"document.cookie = 'chibo_language={language};path=/'")
        await page.reload()
        await page.wait_for_function(f"() => ({DECODED})() > 100")
        await photograph(page, name)
    await page.get_by_role("button", name="End tour").click()


async def attendance_and_minutes(page: Page) -> None:
    """Uses the oldest monthly session, because the tour's lasts only a minute."""
    listed = await page.evaluate("fetch('/api/sessions').then(answer => answer.json())")
    session = listed["sessions"][-1]["id"]
    await page.set_viewport_size({"width": 1366, "height": 820})  # for all 22 members
    await page.goto(urljoin(page.url, f"/phien/{session}/co-mat"))
    await page.get_by_role("slider").wait_for()
    await photograph(page, "attendance")
    minutes = await page.evaluate(DOWNLOAD, f"/api/sessions/{session}/reports/minutes.pdf")
    save(pypdfium2.PdfDocument(bytes(minutes))[0].render(scale=1.3).to_pil(), "minutes")


async def take_pictures(demo: Stack) -> None:
    async with chromium() as browser:
        page = await browser.new_page(
            viewport=DESKTOP, locale="en-GB", timezone_id="Asia/Ho_Chi_Minh"
        )
        page.set_default_timeout(PATIENCE)
        await page.goto(f"http://localhost:{demo.port}/")
        await vote_result(page)
        await attendance_and_minutes(page)


def main() -> None:
    with TemporaryDirectory() as folder:
        demo = Stack(Path(folder))
        demo.program += ("--year",)
        try:
            demo.start()
            asyncio.run(take_pictures(demo))
        finally:
            demo.stop()


if __name__ == "__main__":
    main()
