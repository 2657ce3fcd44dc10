"""Browser tests of the draft's editor, on the mock."""

from typing import Any

import pytest
from playwright.async_api import expect

from tests.e2e.fictional import PHONE, Session, fictional_answers, visitor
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


def with_task_in_doubt(view: dict[str, Any]) -> None:
    draft = view["drafts"][0]
    draft["amendments"].pop()
    draft["tasks"][0] |= {"part": "p3", "text": "", "unsettled": True}
    view["next"]["others"] = []
    view["next"]["act"] = {
        "code": "settle_task",
        "command": "edit-draft",
        "body": {"item": draft["id"]},
        "params": {"words": draft["parts"][2]["text"]},
    }


async def test_phone_shows_a_task_in_doubt_whole():
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            session = Session(page)
            await session.enter("sua-du-thao", "chu-tri")
            await session.move_to("sua-du-thao", with_task_in_doubt)
            step = page.get_by_role("button", name="Xem lại việc giao")
            await step.click()
            await expect(page.get_by_role("group", name="Việc 1")).to_be_in_viewport(ratio=0.99)
            await expect(page.get_by_role("button", name="Chèn dưới")).not_to_be_in_viewport()
            await expect(step).to_be_hidden()
