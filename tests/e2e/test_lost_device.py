"""The only administrator loses the device with their passkey, and gets back in."""

import re
from pathlib import Path

import pytest
from playwright.async_api import expect

from tests.e2e.first_steps import empty, new_device, press, set_up_account, well_made
from tests.e2e.screens import chromium
from tests.e2e.signing_in import UNLOCK, give_password

pytestmark = [pytest.mark.browser, pytest.mark.timeout(600)]
NAME, PHONE = "Đinh Thị Vân", "0900000131"


async def test_administrator_returns_with_a_recovery_code(tmp_path: Path) -> None:
    async with empty(tmp_path) as (origin, link), chromium() as browser:
        lost = await set_up_account(browser, origin, link, NAME, PHONE)
        await expect(lost.locator(".codes li")).to_have_count(8)
        codes = await lost.locator(".codes li").all_inner_texts()
        await well_made(lost, "recovery-codes")

        page = await new_device(browser)
        await give_password(page, f"{origin}/dang-nhap?ve=/tai-khoan", PHONE)
        await expect(page.get_by_text("sudo chibo reset-administrator")).to_be_visible()
        await well_made(page, "recovery-ways")
        await press(page, "Dùng mã dự phòng trên giấy")
        await page.get_by_label("Mã dự phòng").fill(codes[0])
        await press(page, "Đăng nhập")
        await expect(page.get_by_role("heading", name="Mở khóa máy thay cho mã")).to_be_visible()
        await press(page, UNLOCK)
        await expect(page).to_have_url(f"{origin}/tai-khoan")

        paper = page.get_by_role("listitem").filter(has_text="Mã dự phòng trên giấy")
        await expect(paper).to_contain_text("Còn 7 mã")
        await paper.get_by_role("button", name="Bỏ cách này").click()
        await expect(page.get_by_role("dialog")).to_contain_text("không đăng nhập được")
        await well_made(page, "remove-codes")
        await press(page, "Thôi")
        await expect(paper).to_be_visible()

        passkeys = page.get_by_role("listitem").filter(has_text="Mở khóa máy")
        await expect(passkeys.first).to_contain_text(re.compile(r"từ \d+:\d\d, "))
        assert (await lost.request.get(f"{origin}/api/me")).status == 200
        await passkeys.first.get_by_role("button", name="Bỏ cách này").click()
        await expect(page.get_by_role("dialog")).to_contain_text("Các máy khác sẽ bị đăng xuất")
        await well_made(page, "remove-passkey")
        await page.get_by_role("dialog").get_by_role("button", name="Bỏ cách này").click()
        await expect(page.get_by_text("Các máy khác đã được đăng xuất")).to_be_in_viewport()
        await expect(passkeys).to_have_count(1)
        await expect(page.get_by_role("button", name="Đăng xuất máy đó")).to_have_count(0)
        assert (await lost.request.get(f"{origin}/api/me")).status == 401

        await press(page, "Tạo mã dự phòng mới", UNLOCK)
        await expect(page.locator(".codes li")).to_have_count(8)
        assert not set(await page.locator(".codes li").all_inner_texts()) & set(codes)
