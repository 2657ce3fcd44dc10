"""Simulates iOS 15.0 by removing the JavaScript functions that its browser lacks."""

import pytest
from playwright.async_api import expect

from tests.e2e.fictional import fictional_answers, settled, visitor
from tests.e2e.screens import chromium

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=10)]

OLDER = """
for (const name of ['at', 'findLast', 'findLastIndex']) delete Array.prototype[name];
for (const name of ['toSorted', 'toReversed', 'toSpliced', 'with']) delete Array.prototype[name];
delete String.prototype.at;
delete Object.hasOwn;
delete AbortSignal.timeout;
delete AbortSignal.any;
delete Crypto.prototype.randomUUID;
delete window.structuredClone;
delete HTMLDialogElement.prototype.showModal;
delete HTMLDialogElement.prototype.close;
"""


async def test_pages_and_ballot_work_without_browser_features_that_ios_15_lacks() -> None:
    troubles: list[str] = []
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.add_init_script(OLDER)
            page.on("pageerror", lambda error: troubles.append(str(error)))
            for path in ("/dang-nhap", "/", "/phien/dang-vien-hop"):
                await page.goto(path)
                await settled(page)
                await expect(page.get_by_role("heading").first).to_be_visible()
                await expect(page.get_by_text("gặp lỗi")).to_have_count(0)
            await page.goto("/phien/dang-vien-bieu-quyet/phong")
            await page.get_by_role("radio", name="Không tán thành").click()
            await expect(page.get_by_role("button", name="Gửi: Không tán thành")).to_be_visible()
    assert not troubles
