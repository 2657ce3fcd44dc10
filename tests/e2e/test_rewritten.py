"""Another program rewrites the page, as translators and reader extensions do.

Each text is replaced by a <font>, which is what Chrome's translator does where it may. What is
shown must stay what is sent and counted.
"""

import asyncio
import json
from collections.abc import AsyncIterator

import pytest
from playwright.async_api import Browser, Page, WebSocketRoute, expect

from tests.e2e.fictional import fictional_answers, settled, visitor
from tests.e2e.gallery import AT_ONCE, SCREENS
from tests.e2e.screens import chromium
from tests.e2e.translator import TRANSLATE, WORDS, assert_translation_is_undone

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=9)]

INSIST = f"""() => {{
  const translate = {TRANSLATE};
  new MutationObserver(() => translate()).observe(
    document.getElementById('app'), {{childList: true, subtree: true}});
  translate();
}}"""
# The text stays, only what it says is another thing: no change of the page's build tells of it.
RENAME = """(button) => {
  const walker = document.createTreeWalker(button, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) if (walker.currentNode.data.trim()) {
    walker.currentNode.data = 'Gửi: Tán thành';
  }
}"""


@pytest.fixture
async def visits() -> AsyncIterator[tuple[Browser, str]]:
    with fictional_answers() as url:
        async with chromium() as browser:
            yield browser, url


async def translated(page: Page) -> None:
    assert await page.evaluate(TRANSLATE) > 5


async def steady_words(page: Page) -> str:
    """The page's text once it has stopped changing: the media controls load after the rest."""
    before, words = "", await page.evaluate(WORDS)
    while words != before:
        await asyncio.sleep(1)
        before, words = words, await page.evaluate(WORDS)
    return words


async def test_session_pages_undo_browser_translation(visits: tuple[Browser, str]) -> None:
    browser, url = visits
    stages = [path for path, *presses in SCREENS.values() if "/phien/" in path and not presses]
    free = asyncio.Semaphore(AT_ONCE)

    async def visit(path: str) -> None:
        async with free, visitor(browser, url) as page:
            await page.goto(path)
            await settled(page)
            await steady_words(page)
            await assert_translation_is_undone(page)

    await asyncio.gather(*map(visit, stages))


@pytest.mark.slow
async def test_ballot_is_not_sent_if_button_label_was_rewritten(visits: tuple[Browser, str]):
    browser, url = visits
    async with visitor(browser, url) as page:
        sent: list[str] = []
        page.on("request", lambda request: sent.append(request.url))
        await page.goto("/phien/dang-vien-bieu-quyet/phong")
        assert await page.locator("html").get_attribute("translate") == "no"
        sheet = page.locator("dialog[open]")
        await sheet.get_by_role("radio", name="Tán thành", exact=True).click()
        await translated(page)
        await sheet.get_by_role("radio", name="Không tán thành").click()
        send = sheet.get_by_role("button", name="Gửi:")
        await expect(send).to_have_text("Gửi: Không tán thành")
        await expect(page.locator("#app font")).to_have_count(0)

        await send.evaluate(RENAME)
        await send.click()
        alert = sheet.get_by_role("alert").filter(has_text="chưa gửi gì")
        await expect(alert).to_be_visible()
        await expect(sheet.get_by_role("radio", checked=True)).to_have_count(0)
        assert not any("cast-ballot" in address for address in sent)


async def test_vote_count_keeps_updating_after_browser_translation(visits: tuple[Browser, str]):
    browser, url = visits
    async with visitor(browser, url) as page:
        lines: list[WebSocketRoute] = []

        def live(line: WebSocketRoute) -> None:
            line.connect_to_server()
            lines.append(line)

        await page.route_web_socket("**/live*", live)
        await page.goto("/phien/bieu-quyet-truc-tuyen/chu-tri")
        await settled(page)
        votes = page.locator("main")
        await expect(votes).to_contain_text("12 Tán thành")
        await translated(page)
        motion = {"approve": 13, "cast": 15, "not_voted": 5, "text": {"=": "Việc khác hẳn"}}
        patch = {"kind": "update", "patch": {"motion": motion}, "headers": []}
        lines[-1].send(json.dumps(patch))
        await expect(votes).to_contain_text("13 Tán thành")
        await expect(votes).to_contain_text("13/20")
        await expect(votes).to_contain_text("Việc khác hẳn")
        await expect(votes).not_to_contain_text("[")


async def test_continually_rewritten_page_is_hidden_behind_warning(visits: tuple[Browser, str]):
    browser, url = visits
    async with visitor(browser, url) as page:
        await page.goto("/phien/dang-vien-hop/phong")
        await settled(page)
        await page.evaluate(INSIST)
        alert = page.get_by_role("alert").filter(has_text="đang sửa chữ trên trang này")
        await expect(alert).to_be_visible()
        await expect(page.locator("#app")).to_be_hidden()
