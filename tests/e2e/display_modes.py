"""Checks a page on a phone and a desktop, zoomed, in large letters and in both themes."""

from typing import Literal

from playwright.async_api import Page, ViewportSize, expect

from tests.e2e.eyes import barriers, flaws, out_of_reach
from tests.e2e.fictional import PHONE, settled
from tests.e2e.screens import DRAWN, STILL, picture

DESK: ViewportSize = {"width": 1280, "height": 800}
ZOOMED: ViewportSize = {"width": 640, "height": 400}  # as a desk's browser is drawn at 200 %
COLOUR_RULES = ("color-contrast", "link-in-text-block")
ROOT_FONT = "size => { document.documentElement.style.fontSize = size }"


async def fits(page: Page, name: str, size: ViewportSize) -> list[str]:
    await page.set_viewport_size(size)
    await settled(page)
    await picture(page, f"g-{name}")
    problems = [*await flaws(page), *await out_of_reach(page)]
    await page.evaluate("scrollTo(0, 0)")
    return [f"{name}: {problem}" for problem in problems]


async def in_theme(page: Page, theme: Literal["light", "dark"]) -> None:
    """Emulates the system's colour scheme and waits until the page has applied it."""
    await page.emulate_media(color_scheme=theme)
    await expect(page.locator("html")).to_have_attribute("data-theme", theme)
    await page.wait_for_function(STILL)


async def on_a_phone(page: Page, name: str) -> list[str]:
    problems = [f"{name}: {problem}" for problem in await barriers(page, minor=True)]
    return [*problems, *await fits(page, f"{name}-phone", PHONE)]


async def on_a_desk(page: Page, name: str) -> list[str]:
    problems = await fits(page, f"{name}-zoomed", ZOOMED)
    await in_theme(page, "dark")  # it changes only colours
    problems += await fits(page, f"{name}-desktop", DESK)
    return [
        *problems,
        *[f"{name}-dark: {problem}" for problem in await barriers(page, *COLOUR_RULES)],
    ]


async def large(page: Page, name: str) -> list[str]:
    await in_theme(page, "dark")
    problems = await fits(page, f"{name}-large", PHONE)
    await page.evaluate(ROOT_FONT, "32px")  # 200 %
    await page.evaluate(DRAWN)
    return [*problems, *[f"{name}-200: {problem}" for problem in await barriers(page, minor=True)]]


async def in_every_mode(page: Page, name: str) -> list[str]:
    """Runs all of the gallery's checks on an open page, then restores its size and theme."""
    size = page.viewport_size
    assert size is not None
    await page.set_viewport_size(PHONE)
    await settled(page)
    problems = [*await on_a_phone(page, name), *await on_a_desk(page, name)]
    browser = await page.context.new_cdp_session(page)
    await browser.send("Page.setFontSizes", {"fontSizes": {"standard": 24}})
    problems += await large(page, name)
    assert await page.evaluate("matchMedia('(max-width: 15em)').matches"), "letters are not large"
    await browser.send("Page.setFontSizes", {"fontSizes": {"standard": 16}})
    await page.evaluate(ROOT_FONT, "")
    await page.set_viewport_size(size)
    await in_theme(page, "light")
    return problems
