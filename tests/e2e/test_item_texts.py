"""Browser test of an item's text on phones: pasted, sent, shown and entered as presented."""

import asyncio
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta

import pytest
from playwright.async_api import expect

from server.demo.headless import HeadlessMember
from tests.e2e.meeting import CHAIR, SECRETARY, SEN
from tests.e2e.one_room import go, open_the_item
from tests.e2e.screens import PHONE, Screen, chromium
from tests.support.stack import Stack

pytestmark = [pytest.mark.browser, pytest.mark.timeout(400), pytest.mark.slow(slice=10)]

RESULTS = "Kết quả tháng qua"
FIELDS = "Bản đã cày ải 18 ha ruộng, gieo đủ mạ xuân."
CANAL = "Sửa mương đầu bản."
HERD = "Đàn trâu, bò có 142 con."
PASTED = f"{FIELDS}\nCòn hai việc chưa xong:\n- {CANAL}\n- Lắp ống nước khu trên."
ITEMS = [
    {"kind": "report", "title": RESULTS, "minutes": 45},
    {"kind": "discussion", "title": "Nhiệm vụ tháng tới", "minutes": 45},
]


async def name_presenter_and_paste(chair: Screen) -> None:
    rows = [chair.page.get_by_role("group", name=f"Mục {number}") for number in (1, 2)]
    presenters = [row.get_by_label("Người trình bày") for row in rows]
    await rows[1].get_by_role("button", expanded=False).click()
    await rows[0].get_by_role("button", name=RESULTS).click()
    await expect(presenters[1]).to_be_hidden()
    await presenters[0].select_option(label=SEN)
    await chair.look("agenda-open-item")
    await chair.press("Lưu bản nháp")
    await expect(chair.button("Lưu bản nháp")).to_have_count(0)
    await chair.press("Soạn nội dung (Mục 1)")
    await chair.page.get_by_role("textbox", name="Đoạn 1").click()
    await chair.page.evaluate("words => navigator.clipboard.writeText(words)", PASTED)
    await chair.page.keyboard.press("Control+V")
    await expect(chair.page.locator("textarea").nth(2)).to_have_value(CANAL)
    await chair.look("item-text-pasted")
    await chair.press("Xong")
    await chair.button("Có nội dung (Mục 1)").scroll_into_view_if_needed()
    await chair.look("agenda-with-text")


async def add_as_presenter(sen: Screen) -> None:
    await sen.page.get_by_role("link", name=RESULTS).scroll_into_view_if_needed()
    await sen.look("summons-with-text")
    await sen.page.get_by_role("link", name=RESULTS).click()
    await sen.page.locator("textarea").first.fill(f"{FIELDS} {HERD}")
    await sen.press("Xong")
    await expect(sen.page.get_by_role("link", name=RESULTS)).to_be_visible()


@pytest.mark.shows("meeting")
async def test_pasted_text_is_sent_shown_and_entered_as_presented(stack: Stack) -> None:
    async with AsyncExitStack() as leaving:
        account = await stack.account(CHAIR)
        leaving.push_async_callback(account.close)
        created = await account.post(
            f"/api/cells/{account.me['cell_id']}/sessions",
            title="Sinh hoạt thường kỳ",
            starts_at=(datetime.now(UTC) + timedelta(minutes=10)).isoformat(),
            place="Nhà văn hóa",
            mode="in_room",
            items=ITEMS,
        )
        session = created["id"]
        browser = await leaving.enter_async_context(chromium())
        screens = chair, scribe, sen = [
            await Screen.open(stack, browser, CHAIR, PHONE, f"/phien/{session}"),
            await Screen.open(stack, browser, SECRETARY, PHONE),
            await Screen.open(stack, browser, SEN, PHONE),
        ]
        await asyncio.gather(*(screen.sign_in() for screen in screens))
        await name_presenter_and_paste(chair)
        await account.post(f"/api/sessions/{session}/convene")
        await go(sen, f"/phien/{session}")
        await add_as_presenter(sen)

        leader = await HeadlessMember(account, session).join()
        leaving.push_async_callback(leader.leave)
        await open_the_item(leader, sen)
        stage = sen.page.get_by_role("region", name="Nội dung trình bày")
        await expect(stage).to_contain_text(HERD)
        await expect(stage).to_contain_text(f"{SEN} trình bày")
        await sen.look("item-text-on-stage")
        await go(scribe, f"/phien/{session}/thu-ky")
        await scribe.button("Ghi đã trình bày").wait_for()
        await scribe.look("item-text-to-enter")
        await scribe.press("Ghi đã trình bày")
        await scribe.button("Bỏ ghi").wait_for()
        await leader.until(lambda view: view["items"][0]["text"]["presented"], 60)
        names = {person["id"]: person["name"] for person in leader.view["people"]}
        assert names[leader.view["items"][0]["text"]["presenter"]] == SEN
        assert [line for screen in screens for line in (*screen.troubles, *screen.complaints)] == []
