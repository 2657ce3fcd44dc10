"""The only administrator loses the device with their passkey, and gets back in."""

from pathlib import Path

import pytest
from playwright.async_api import expect

from tests.e2e.first_steps import empty, new_device, press, set_up_account, well_made
from tests.e2e.screens import chromium
from tests.e2e.signing_in import UNLOCK, give_password

pytestmark = pytest.mark.browser
NAME, PHONE = "Đinh Thị Vân", "0900000131"


async def test_administrator_returns_with_a_recovery_code(tmp_path: Path) -> None:
    async with empty(tmp_path) as (origin, link), chromium() as browser:
        lost = await set_up_account(browser, origin, link, NAME, PHONE)
        await expect(lost.locator(".codes li")).to_have_count(8)
        codes = await lost.locator(".codes li").all_inner_texts()
        await well_made(lost, "recovery-codes")
        await lost.close()

        page = await new_device(browser)
        await give_password(page, f"{origin}/dang-nhap?ve=/tai-khoan", PHONE)
        await expect(page.get_by_text("sudo chibo reset-administrator")).to_be_visible()
        await well_made(page, "recovery-ways")
        await press(page, "Dùng mã dự phòng trên giấy")
        await page.get_by_label("Mã dự phòng").fill(codes[0])
        await press(page, "Đăng nhập")
        await expect(page.get_by_role("heading", name="Lần sau chỉ cần mở khóa")).to_be_visible()
        await press(page, UNLOCK)
        await expect(page).to_have_url(f"{origin}/tai-khoan")

        await press(page, "Tạo mã dự phòng mới", UNLOCK)
        await expect(page.locator(".codes li")).to_have_count(8)
        assert not set(await page.locator(".codes li").all_inner_texts()) & set(codes)
