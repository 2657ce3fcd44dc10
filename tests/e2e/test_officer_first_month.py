"""Browser test of an officer's steps for a new cell, and of what its secretary is told."""

from datetime import UTC, datetime

import pytest
from playwright.async_api import expect

from server.base.times import vietnam_day
from tests.e2e.enrolling import enter_cell
from tests.e2e.first_steps import well_made
from tests.e2e.screens import DESKTOP, PHONE, chromium
from tests.e2e.seating import seated
from tests.support.correspondence import of_cell
from tests.support.installations import Pair, send_once
from tests.support.peers import cell_side, committee, pair
from tests.support.register import synchronise

__all__ = ["cell_side", "committee", "pair"]
pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=10)]


async def test_officer_confirms_rules_and_authorises_a_new_cell(pair: Pair) -> None:
    today = f"{vietnam_day(datetime.now(UTC)):%d/%m/%Y}"
    await pair[0].services.database.write(enter_cell)
    await synchronise(pair[0])
    async with (
        chromium() as browser,
        await pair[1].officer() as client,
        await of_cell(pair[0], "secretary") as leader,
    ):
        officer = await seated(browser, client, DESKTOP)
        page = officer.page
        await officer.sees("10 câu hỏi")
        await well_made(page, "first-month-card")
        await page.get_by_role("link", name="Xác nhận quy định", exact=True).click()

        unlocking = page.get_by_role("radiogroup", name="chỉ bằng mở khóa máy")
        await expect(unlocking.get_by_label("không")).to_be_checked()
        await unlocking.get_by_label("có").check()
        await page.get_by_label("Số văn bản").fill("25-QĐ/ĐU")
        await page.get_by_label("Ngày ban hành").fill(today)
        await well_made(page, "first-month-rules")
        await officer.press("Xác nhận cả 10 câu")

        await officer.sees("Bí thư không phải nhập lại")
        await page.get_by_label("Số văn bản").fill("26-CV/ĐU")
        await officer.press("Gửi xuống chi bộ")
        await officer.sees("Chưa có ngày.")
        await page.get_by_label("Ngày ký").fill(today)
        await well_made(page, "first-month-authorisation")
        await officer.press("Gửi xuống chi bộ")
        await officer.sees("0 xong, 0 máy chờ xem, 5 chưa đăng ký")
        await well_made(page, "first-month-devices")

        await page.goto("/cap-tren")
        await officer.press("Gửi xuống chi bộ")
        await page.get_by_label("Trích yếu").fill("Lịch sinh hoạt")
        for _ in range(3):  # the browser closes the dialog itself at the third
            await page.keyboard.press("Escape")
        await officer.press("Ở lại để lưu")
        await expect(page.get_by_label("Trích yếu")).to_be_visible()
        await expect(page.get_by_label("Trích yếu")).to_have_value("Lịch sinh hoạt")

        await send_once(pair[0].services, "tree", "dispatch")
        secretary = await seated(browser, leader, PHONE)
        await secretary.sees("quy định mới theo 25-QĐ/ĐU")
        await expect(secretary.page.get_by_text("Chưa đọc", exact=True)).to_have_count(2)
        await secretary.sees("Thông báo (2)")
        await secretary.picture("first-month-notices")
