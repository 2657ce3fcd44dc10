"""Browser tests of the officer's three places and inbox."""

import pytest
from playwright.async_api import expect

from tests.e2e.fictional import fictional_answers, visitor, with_roles
from tests.e2e.screens import DESKTOP, chromium

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=9)]

# Each released address below /cap-tren, the place that it marks, and a text of its content.
RELEASED_ADDRESSES = {
    "": ("Tháng này", "chi bộ đã báo cáo"),
    "/lich": ("Tháng này", "Lịch sinh hoạt"),
    "/so-dang-ky": ("Chi bộ", "Chi bộ bản Nà Lúa"),
    "/so-dang-ky/peer1/c1": ("Chi bộ", "do chi bộ khai"),
    "/chi-bo/peer1/c1": ("Chi bộ", "Sinh hoạt thường kỳ"),
    "/so-lieu?ky=2026": ("Báo cáo", "Tải bảng Excel"),
    "/tong-hop?thang=2026-11": ("Báo cáo", "Tháng 11/2026"),
    "/tong-hop/tinh?thang=2026-11": ("Báo cáo", "Tháng 11/2026"),
    "/tong-hop/tinh/cells?thang=2026-11": ("Báo cáo", "Tháng 11/2026"),
    "/bao-cao/tinh?thang=2026-11": ("Báo cáo", "tháng 11/2026"),
    "/y-kien": ("Hộp thư", "Viết thông báo"),
}


async def test_released_addresses_lead_to_their_place_and_one_press_opens_a_dossier() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.set_viewport_size(DESKTOP)
            await with_roles(page, {"role": "officer", "cell_id": None, "cell_name": None})
            marked = page.get_by_role("banner").locator("a[aria-current]")
            for address, (place, text) in RELEASED_ADDRESSES.items():
                await page.goto(f"/cap-tren{address}")
                await expect(marked).to_contain_text(place)
                await expect(page.get_by_text(text).first).to_be_visible()

            await page.get_by_role("link", name="Tháng này").click()
            rows = page.get_by_role("tabpanel").get_by_role("listitem")
            await expect(rows).to_have_count(60)
            await page.get_by_label("Tìm chi bộ").fill("na lua")
            await rows.click()
            await expect(page.get_by_role("dialog")).to_contain_text("Đang bỏ phiếu kín")
            await page.keyboard.press("Escape")
            await page.get_by_label("Tìm chi bộ").fill("cay gao")
            await rows.click()
            await expect(page).to_have_url("/ho-so/s19")
