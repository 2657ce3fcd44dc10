"""Tests that the layout checks of eyes.py find problems and name the right element."""

from collections.abc import AsyncIterator

import pytest
from playwright.async_api import Page

from tests.e2e.eyes import flaws, out_of_reach
from tests.e2e.screens import chromium

pytestmark = pytest.mark.browser

GOOD = """<!doctype html><meta name=viewport content='width=device-width'>
<style>body { margin: 0 } button { width: 60px; height: 60px }</style>"""
SCROLLS = "<div style='overflow: auto'><p style='width: 900px'>a long table</p></div>"
WIDE = "<h1 style='width: 500px'><b>a wide heading</b></h1>"


@pytest.fixture
async def page() -> AsyncIterator[Page]:
    async with chromium() as browser:
        yield await browser.new_page(viewport={"width": 400, "height": 600})


async def test_overflow_check_names_wide_element_and_ignores_scroll_containers(page: Page) -> None:
    await page.set_content(GOOD + SCROLLS)
    assert await flaws(page) == []
    for content in (WIDE + SCROLLS, SCROLLS + WIDE, SCROLLS + WIDE + "<p>the last word</p>"):
        await page.set_content(GOOD + content)
        assert await flaws(page) == ["the page is 100 px too wide: a wide heading <h1>"]


async def test_layout_checks_report_clipped_text_small_and_covered_buttons(page: Page) -> None:
    await page.set_content(
        GOOD
        + "<p style='width: 50px; overflow: hidden; white-space: nowrap'>words that are cut</p>"
        + "<button style='width: 20px' aria-label='small'></button>"
    )
    assert await flaws(page) == [
        "cut off: words that are cut <p>",
        "20x60 px to press: small <button>",
    ]
    await page.set_content(
        GOOD
        + "<button>below</button>"
        + "<div id=lid style='position: absolute; inset: 0; height: 80px'></div>"
    )
    assert await out_of_reach(page) == [
        "cannot be pressed, lid <div> is in the way: below <button>"
    ]
