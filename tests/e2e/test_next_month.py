"""Browser test of a month's draft on a phone: carried items, tasks and last month's text."""

from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta

import pytest
from playwright.async_api import expect

from server.demo.headless import Account, HeadlessMember
from tests.e2e.meeting import CHAIR, SECRETARY, SEN
from tests.e2e.screens import PHONE, Screen, chromium
from tests.support.stack import Stack

pytestmark = [pytest.mark.browser, pytest.mark.timeout(400), pytest.mark.slow(slice=10)]

FIELDS = "Bản đã cày ải 18 ha ruộng, gieo đủ mạ xuân."
HERD = "Đàn trâu, bò có 142 con, không con nào chết rét."
WATER = "Còn 18 hộ khu trên chưa có nước sạch."
TASK = "Lắp ống nước khu trên"
ITEMS = [
    {"kind": "report", "title": "Kết quả tháng qua", "minutes": 45},
    {"kind": "vote", "title": "Sửa mái nhà văn hóa", "minutes": 45, "motion": "Lợp lại mái."},
]


async def hold_and_postpone(account: Account, starts_at: datetime) -> None:
    """Holds a session that hears a report, gives a task, petitions, and postpones its vote."""
    created = await account.post(
        f"/api/cells/{account.me['cell_id']}/sessions",
        title="Sinh hoạt thường kỳ",
        starts_at=starts_at.isoformat(),
        place="Nhà văn hóa",
        mode="in_room",
        items=ITEMS,
    )
    path = f"/api/sessions/{created['id']}"
    report, vote = (item["id"] for item in created["items"])
    parts = [{"id": "a", "kind": "paragraph", "text": f"{FIELDS} {HERD} {WATER}"}]
    await account.request("PUT", f"{path}/texts/{report}", json={"parts": parts})
    await account.post(f"{path}/convene")
    leader = await HeadlessMember(account, created["id"]).join()
    people = {person["name"]: person["id"] for person in leader.view["people"]}
    due = (starts_at + timedelta(days=20)).date().isoformat()
    await leader.command("open")
    await leader.command("name-secretary", person=people[SECRETARY])
    await leader.command("start-roll-call")
    await leader.command("mark-all-in-room", people=list(people.values()))
    await leader.command("finish-roll-call")
    await leader.command("approve-agenda")
    await leader.command("start-item", item=report)
    await leader.command("give-task", person=people[SEN], text=TASK, due=due)
    await leader.command("petition", text="Sửa cầu tràn")
    await leader.command("finish-item", item=report)
    await leader.command("postpone-item", item=vote, reason="Để kỳ họp sau")
    await leader.command("conclude", text="Xong.")
    await leader.command("read-minutes")
    await leader.until(lambda view: view["stage"] == "minutes", 60)
    await leader.command("agree-minutes", minutes_hash=leader.view["minutes_hash"])
    await leader.command("close")
    await leader.leave()


async def test_draft_carries_open_business_and_saves_no_untouched_sentence(stack: Stack) -> None:
    async with AsyncExitStack() as leaving:
        account = await stack.account(CHAIR)
        leaving.push_async_callback(account.close)
        starts_at = datetime.now(UTC) + timedelta(minutes=10)
        await hold_and_postpone(account, starts_at)
        draft = await account.post(
            f"/api/cells/{account.me['cell_id']}/month/prepare",
            starts_at=(starts_at + timedelta(days=31)).isoformat(),
        )
        browser = await leaving.enter_async_context(chromium())
        chair = await Screen.open(stack, browser, CHAIR, PHONE, f"/phien/{draft['id']}")
        await chair.sign_in()
        for number, count in ((1, 0), (2, 1), (3, 1)):
            row = chair.page.get_by_role("group", name=f"Mục {number}")
            await row.scroll_into_view_if_needed()
            await expect(row.get_by_text("Từ tháng")).to_have_count(count)
        await chair.look("agenda-carried")

        await chair.press("Soạn nội dung (Mục 1)")
        await chair.sees(TASK)
        await chair.sees("Chưa báo tiến độ")
        marks = chair.page.locator("mark")
        await expect(marks).to_have_text([FIELDS, HERD, WATER])
        field = chair.page.get_by_role("textbox", name="Đoạn 1")
        await field.click(position={"x": 60, "y": 20})
        await expect(marks).to_have_text([HERD, WATER])
        await chair.look("item-text-old")
        await field.fill(f"{FIELDS} {HERD.replace('142', '150')} {WATER} Trời rét.")
        await chair.sees("Còn 1 câu cũ")
        await chair.press("Xong")
        await chair.button("Có nội dung (Mục 1)").wait_for()
        saved = await account.get(f"/api/sessions/{draft['id']}/texts/{draft['items'][0]['id']}")
        (part,) = saved["parts"]
        assert (
            part["text"] == f"{FIELDS} Đàn trâu, bò có 150 con, không con nào chết rét. Trời rét."
        )
        assert [*chair.troubles, *chair.complaints] == []
