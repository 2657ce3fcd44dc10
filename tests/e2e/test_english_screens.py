"""What the English screens must leave Vietnamese, and the page that is built apart from them."""

import pytest
from playwright.async_api import Route, expect

from tests.e2e.fictional import fictional_answers, visitor
from tests.e2e.screens import chromium

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=9)]


async def translated(route: Route) -> None:
    """Answers as the server does for an English reader, which the mock does not."""
    rules = await (await route.fetch()).json()
    for question in rules["questions"]:
        question["text"] = "An English question?"
    await route.fulfill(json=rules)


async def test_draft_ruling_prints_alike_and_offline_page_follows_the_language() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            paper = page.locator(".printed")
            await page.goto("/quan-tri/quy-dinh")
            await expect(paper).to_contain_text("Dự thảo nội dung quyết định")
            vietnamese = await paper.text_content()

            await page.context.add_cookies([{"name": "chibo_language", "value": "en", "url": url}])
            await page.route("**/rules", translated)
            await page.reload()
            await expect(page.get_by_text("An English question?").first).to_be_visible()
            await expect(page.get_by_role("button", name="Print draft")).to_be_visible()
            assert await paper.text_content() == vietnamese

            await page.route("**/api/**", lambda route: route.abort())
            await page.goto("/offline.html")
            await expect(page.get_by_role("heading")).to_have_text("Cannot connect yet")
