"""Opens the demo's pages as one of its people, without the sign-in screens."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from playwright.async_api import Browser, Page, expect

from server.demo.headless import Account
from server.demo.people import BY_SLUG
from tests.e2e.fictional import PHONE
from tests.e2e.screens import PATIENCE
from tests.support.stack import Stack


@asynccontextmanager
async def account_of(demo: Stack, slug: str) -> AsyncIterator[Account]:
    account = Account(url_of(demo, slug))
    try:
        await account.post("/api/demo/sign-in", phone=BY_SLUG[slug].phone)
        account.me = await account.get("/api/me")
        yield account
    finally:
        await account.close()


def url_of(demo: Stack, slug: str) -> str:
    is_above = slug and BY_SLUG[slug].installation == "committee"
    return f"http://localhost:{demo.committee_port if is_above else demo.port}"


@asynccontextmanager
async def page_of(browser: Browser, demo: Stack, slug: str) -> AsyncIterator[Page]:
    url = url_of(demo, slug)
    async with await browser.new_context(
        base_url=url, locale="vi-VN", timezone_id="Asia/Ho_Chi_Minh", viewport=PHONE
    ) as context:
        context.set_default_timeout(PATIENCE)
        if slug:
            signed_in = await context.request.post(
                "/api/demo/sign-in", data={"phone": BY_SLUG[slug].phone}, headers={"origin": url}
            )
            await expect(signed_in).to_be_ok()
        yield await context.new_page()
