"""Browser test on the mock: choosing a part in the draft's editor moves nothing."""

import pytest
from playwright.async_api import expect

from tests.e2e.fictional import PHONE, fictional_answers, visitor
from tests.e2e.screens import DESKTOP, DRAWN, chromium

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=10)]

# Measured from the sheet, which may be scrolled to a field that gets the focus.
FIELD_PLACES = """sheet => [...sheet.querySelectorAll('textarea')].map(
  field => Math.round(field.getBoundingClientRect().top - sheet.getBoundingClientRect().top))"""


async def test_focus_moves_no_field_and_the_first_click_adds_a_task():
    with fictional_answers() as url:
        async with chromium() as browser:
            for size in (DESKTOP, PHONE):
                async with visitor(browser, url) as page:
                    await page.set_viewport_size(size)
                    await page.goto("/phien/sua-du-thao/chu-tri")
                    await page.get_by_role("button", name="Sửa, thêm nội dung").click()
                    sheet = page.locator(".sheet", has=page.locator(".part"))
                    fields = sheet.locator(".part textarea")
                    await fields.last.fill("Giao đồng chí Lường Thị Sen thu tiền.")
                    add = sheet.get_by_role("button", name="Đưa vào bảng phân công").last
                    await expect(add).to_be_visible()
                    await page.evaluate("document.fonts.ready")
                    places = await sheet.evaluate(FIELD_PLACES)
                    for field in reversed(await fields.all()):
                        await field.focus()
                        await page.evaluate(DRAWN)
                        assert await sheet.evaluate(FIELD_PLACES) == places

                    tasks = sheet.locator(".task")
                    task_count = await tasks.count()
                    await add.click(delay=100)
                    await expect(tasks).to_have_count(task_count + 1)
