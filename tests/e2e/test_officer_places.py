"""Browser test of the officer's board with 60 cells, some of them in session."""

import pytest
from playwright.async_api import expect

from tests.e2e.fictional import fictional_answers, visitor, with_roles
from tests.e2e.screens import DESKTOP, chromium

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=9)]


async def test_one_press_on_the_board_opens_a_running_session_or_a_dossier() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.set_viewport_size(DESKTOP)
            await with_roles(page, {"role": "officer", "cell_id": None, "cell_name": None})
            await page.goto("/cap-tren")
            rows = page.get_by_role("tabpanel").get_by_role("listitem")
            await expect(rows).to_have_count(60)
            await page.get_by_label("Tìm chi bộ").fill("na lua")
            await rows.click()
            await expect(page.get_by_role("dialog")).to_contain_text("Đang bỏ phiếu kín")
            await page.keyboard.press("Escape")
            await page.get_by_label("Tìm chi bộ").fill("cay gao")
            await rows.click()
            await expect(page).to_have_url("/ho-so/s19")
