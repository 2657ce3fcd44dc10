"""Browser test that a dossier's page shows its verdict and reasons without scrolling."""

import json
import re

import pytest
from playwright.async_api import expect

from tests.e2e.fictional import fictional_answers, visitor
from tests.e2e.screens import chromium

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=10)]


async def test_dossier_verdict_warnings_and_next_step_show_without_scrolling() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.set_viewport_size({"width": 1366, "height": 768})
            step = page.locator(".button.primary")
            intact = page.get_by_role("region", name="Còn nguyên vẹn?")

            await page.goto("/ho-so/s1")
            lawful = "Đúng, chưa kiểm giấy phép"
            for words in (lawful, "Nguyên vẹn", "8/17 đã xác nhận", "1 điểm cần lưu ý"):
                await expect(page.get_by_text(words, exact=True)).to_be_in_viewport()
            await expect(step).to_have_text("Nghe các điểm chính (3 phút)")
            assert await page.evaluate("document.documentElement.scrollHeight") == 768
            ground = intact.get_by_text("Nhật ký liền mạch").last
            await expect(ground).to_be_hidden()
            await intact.get_by_text("Chi tiết kỹ thuật").click()
            await expect(ground).to_be_visible()

            await page.get_by_role("button", name="Nghe lúc").click()
            await page.get_by_role("button", name="Xét báo cáo của chi bộ").click()
            position = page.get_by_label("Vị trí trong bản ghi")
            await expect(position).to_have_attribute("aria-valuetext", re.compile("20:00:"))

            await page.goto("/ho-so/khong-toan-ven")
            for words in ("khác với bản kê", "khác với bản ghi trong nhật ký"):
                await expect(page.get_by_text(words)).to_be_in_viewport()
            await page.get_by_role("button", name="Biểu quyết và xác nhận").click()
            await expect(page.get_by_text("1 phiếu được đổi bằng khóa mới")).to_be_visible()
            await expect(step).to_have_text("Trả lại để bổ sung")

            await page.goto("/cap-tren")
            broken = page.get_by_role("tabpanel").get_by_role("link", name="Cây Gạo")
            await expect(broken).to_contain_text("Hồ sơ: Có chỗ sai lệch")
            await expect(page.get_by_text("Họp dừng giữa chừng")).to_be_visible()
            await expect(step).to_have_text("Xem ý kiến báo sai")
            await step.click()
            await expect(step.last).to_have_text("Xem ý kiến báo sai")
            await expect(page.get_by_text("Tôi không dự buổi này")).to_be_in_viewport()


async def test_two_presses_play_the_key_points_in_a_row() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.goto("/ho-so/s1")
            await page.get_by_role("button", name="Nghe các điểm chính").click()
            await page.get_by_role("button", name="Xét báo cáo của chi bộ").click()
            position = page.get_by_label("Vị trí trong bản ghi")
            for starts, ends_at_second in (
                ("19:32:", 130),  # the roll call's start
                ("19:(39|40):", 610),  # its end
                ("19:4[45]:", 910),  # item 2
                ("19:5[67]:", 1630),  # item 3
                ("20:0[01]:", 1870),  # the removal
                ("20:1[89]:", 2948),  # item 5
                ("20:3[12]:", 3730),  # the vote's opening
                ("20:3[34]:", 3850),  # its result
                ("20:5[34]:", 5050),  # item 6
            ):
                await expect(position).to_have_attribute("aria-valuetext", re.compile(starts))
                await expect(page.get_by_role("button", name="Dừng", exact=True)).to_be_visible()
                if starts == "20:0[01]:":
                    await page.get_by_role("button", name="Tạm dừng").click()
                    await page.get_by_role("button", name="Nghe các điểm chính").click()
                await position.fill(str(ends_at_second * 1000))
            await expect(page.get_by_role("button", name="Phát", exact=True)).to_be_visible()


async def test_next_dossier_follows_a_decision_and_opens_with_the_same_purpose() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:

            async def stated_purpose(label: str) -> tuple[str, str]:
                async with page.expect_request("**/purpose") as stated:
                    await page.get_by_role("button", name=label).click()
                request = await stated.value
                await expect(page.get_by_label("Vị trí trong bản ghi")).to_be_visible()
                return request.url.split("/")[-2], json.loads(request.post_data or "")["purpose"]

            review, complaint = "Xét báo cáo của chi bộ", "Xác minh phản ánh"
            dossier = await (await page.request.get("/api/officer/sessions/s1")).json()
            accepted = dossier | {"state": "accepted"}
            await page.route("**/s1/review", lambda route: route.fulfill(json=accepted))
            await page.goto("/ho-so/s1")
            await page.get_by_role("button", name="Nghe các điểm chính").click()
            assert await stated_purpose(review) == ("s1", review)
            await page.get_by_role("button", name="Chấp nhận hồ sơ").click()
            await page.get_by_role("dialog").locator(".primary").click()
            await page.get_by_role("link", name="Hồ sơ tiếp theo (còn 3)").click()
            await expect(page.get_by_text("Tôi không dự buổi này")).to_be_in_viewport()

            await page.get_by_role("tab", name="Bản ghi").click()
            assert await stated_purpose("Mở bản ghi") == ("bao-sai", review)
            await page.get_by_role("button", name="Đổi mục đích").click()
            await page.get_by_label("Mục đích khác").fill(complaint)
            assert await stated_purpose("Mở bản ghi") == ("bao-sai", complaint)

            await page.clock.fast_forward("02:01:00")
            await page.reload()
            await page.get_by_role("button", name="Mở bản ghi").click()
            await expect(page.get_by_role("button", name=review)).to_be_visible()
