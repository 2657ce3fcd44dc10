"""Opens a page as somebody who is already signed in."""

import httpx
from playwright.async_api import Browser

from tests.e2e.screens import PATIENCE, Screen


async def seated(browser: Browser, who: httpx.AsyncClient, size: dict[str, int]) -> Screen:
    url = str(who.base_url)
    context = await browser.new_context(base_url=url, viewport=size, locale="vi-VN")
    context.set_default_timeout(PATIENCE)
    await context.add_cookies([{"name": "chibo", "value": who.cookies["chibo"], "url": url}])
    screen = Screen(None, None, context, await context.new_page())
    await screen.page.goto("/")
    return screen
