"""Browser test that a dossier's page shows its verdict and reasons without scrolling."""

import pytest
from playwright.async_api import expect

from tests.e2e.fictional import fictional_answers, visitor
from tests.e2e.screens import chromium

pytestmark = pytest.mark.browser


async def test_dossier_verdict_warnings_and_next_step_show_without_scrolling() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.set_viewport_size({"width": 1366, "height": 768})
            step = page.locator(".button.primary")
            intact = page.get_by_role("region", name="Còn nguyên vẹn?")

            await page.goto("/ho-so/s1")
            for words in ("Đúng", "Nguyên vẹn", "22/27 người dự họp", "Còn thiếu 2"):
                await expect(page.get_by_text(words, exact=True)).to_be_in_viewport()
            await expect(step).to_have_text("Nhắc 1 đồng chí")
            ground = intact.get_by_text("Nhật ký buổi họp liền mạch")
            await expect(ground).to_be_hidden()
            await intact.get_by_text("Căn cứ").click()
            await expect(ground).to_be_visible()

            await page.goto("/ho-so/khong-toan-ven")
            for words in ("không khớp mã niêm phong", "khác phiếu trong nhật ký"):
                await expect(intact.get_by_text(words)).to_be_in_viewport()
            await expect(page.get_by_text("2 phiếu được đổi bằng khóa mới")).to_be_visible()
            await expect(step).to_have_text("Trả lại để bổ sung")

            await page.goto("/cap-tren")
            await expect(page.get_by_text("Hồ sơ: Có chỗ sai lệch")).to_have_count(2)
            await expect(page.get_by_text("Họp dừng giữa chừng")).to_be_visible()
            await expect(step).to_have_text("Xem ý kiến")
            await step.click()
            await expect(step.last).to_have_text("Xem ý kiến báo sai")
            await expect(page.get_by_text("Tôi không dự buổi này")).to_be_in_viewport()
