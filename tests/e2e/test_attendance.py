"""The attendance chart of 100 members by keyboard, by pointer and as a table, on the mock API."""

import re

import pytest
from playwright.async_api import expect

from tests.e2e.fictional import fictional_answers, visitor
from tests.e2e.screens import DESKTOP, chromium

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=9)]


async def test_keys_choose_a_moment_and_a_press_plays_it() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await page.set_viewport_size(DESKTOP)
            await page.goto("/ho-so/tram-nguoi?phan=co-mat")
            table = page.get_by_role("table", name="từng đảng viên")
            await expect(table.get_by_role("rowheader")).to_have_count(100)
            slider = page.get_by_role("slider", name="Thời điểm trong buổi họp")
            for key, spoken in {
                "End": "21:00.*97/98",
                "Home": "19:30. Chưa điểm danh",
                "PageUp": "19:34.*97/98",
                "ArrowRight": "19:35.*97/98",
            }.items():
                await slider.press(key)
                await expect(slider).to_have_attribute("aria-valuetext", re.compile(spoken))

            await slider.get_by_text("Biểu quyết mục 3").click(position={"x": 3, "y": 5})
            await page.get_by_role("button", name="Xét báo cáo của chi bộ").click()
            position = page.get_by_label("Vị trí trong bản ghi")
            await expect(position).to_have_attribute("aria-valuetext", re.compile("^20:2[01]"))
            moment = page.get_by_role("region", name="Thời điểm đang chọn")
            await expect(moment).to_contain_text("“Có ca cấp cứu”; không dự biểu quyết mục 3")

            await moment.get_by_role("button").click()
            label = slider.locator(".marked .track span", has_text="–").first
            start = re.findall(r"\d\d:\d\d", await label.inner_text())[0]
            await label.click(position={"x": 3, "y": 5})
            await expect(slider).to_have_attribute("aria-valuetext", re.compile(f"^{start}"))
