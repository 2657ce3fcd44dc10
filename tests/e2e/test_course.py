"""Browser test of task review, dues and scoring in an in-room session with a secret item."""

import asyncio
import re
from datetime import UTC, datetime, timedelta
from urllib.parse import urljoin

import pytest
from playwright.async_api import expect

from server.base.times import VIETNAM
from server.demo.headless import Account, HeadlessMember
from tests.e2e.meeting import CHAIR, SECRETARY, SEN, panel
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.support.stack import Stack

pytestmark = [pytest.mark.browser, pytest.mark.timeout(600), pytest.mark.slow(slice=10)]
TASK = "Vận động các hộ nạo vét mương"
ITEM = {"kind": "discussion", "title": "Nhiệm vụ tháng tới", "minutes": 30}


async def begun(account: Account, *items: dict[str, object]) -> tuple[HeadlessMember, str]:
    """Runs an in-room session's roll call without Sen. Returns the chair and Sen's id."""
    draft = await account.post(
        f"/api/cells/{account.me['cell_id']}/sessions",
        title="Sinh hoạt thường kỳ",
        starts_at=(datetime.now(UTC) + timedelta(seconds=15)).isoformat(),
        place="Nhà văn hóa",
        mode="in_room",
        items=items,
    )
    path = f"/api/sessions/{draft['id']}"
    await account.post(f"{path}/convene")
    chair = HeadlessMember(account, draft["id"])
    chair.view = await account.get(f"{path}/view")
    people = {person["name"]: person["id"] for person in chair.view["people"]}
    sen = people.pop(SEN)
    await chair.command("open")
    await chair.command("name-secretary", person=people[SECRETARY])
    await chair.command("start-roll-call")
    await asyncio.gather(*(chair.command("mark-in-room", person=p) for p in people.values()))
    await chair.command("finish-roll-call")
    return chair, sen


async def last_month(account: Account) -> None:
    chair, sen = await begun(account, ITEM)
    due = (datetime.now(VIETNAM) + timedelta(days=1)).date().isoformat()
    await chair.command("approve-agenda")
    await chair.command("give-task", person=sen, text=TASK, due=due)
    await chair.command("abandon", reason="Mất điện")


async def wait_until_absentees_are_late(starts_at: str) -> None:
    """Nobody is absent without a reason in the two minutes after the summoned time."""
    late_from = datetime.fromisoformat(starts_at) + timedelta(minutes=2)
    await asyncio.sleep((late_from - datetime.now(UTC)).total_seconds())


async def prepare(chair: Screen, path: str) -> None:
    """Records this month's dues and prepares full marks, then opens the console."""
    page = chair.page
    await chair.press("Tất cả đã đóng")
    await page.get_by_role("radiogroup", name=SEN).get_by_label("Miễn").check()
    await page.get_by_role("button", name="Lưu", exact=True).click()
    await chair.sees("Đã lưu.")
    await page.goto(urljoin(page.url, f"{path}/cham-diem"))
    await chair.sees("Hội nghị tự đánh giá")
    for field in await page.get_by_role("spinbutton").all():
        await field.fill(await field.get_attribute("max") or "")
    await chair.press("Lưu điểm dự kiến")
    await chair.sees("bảng điểm sẽ mở sẵn")
    await page.goto(urljoin(page.url, f"{path}/chu-tri"))


async def test_session_reviews_last_months_task_and_is_scored(stack: Stack) -> None:
    account = await stack.account(CHAIR)
    await last_month(account)
    held, _ = await begun(account, {**ITEM, "contents": ["state_secret"]})
    await account.close()
    path = f"/phien/{held.view['id']}"
    async with chromium() as browser:
        sen = await Screen.open(stack, browser, SEN, PHONE, "/cong-viec")
        await sen.sign_in()
        await sen.sees(TASK)
        await sen.page.goto(urljoin(sen.page.url, path))
        await sen.sees(TASK)
        await sen.press("Vào họp")
        chair = await Screen.open(stack, browser, CHAIR, DESKTOP, "/dang-phi")
        await chair.sign_in()
        await prepare(chair, path)
        await chair.sees(TASK)
        await chair.sees(re.compile(r"Đảng phí tháng \d+/\d+: \d+/\d+ đồng chí đã đóng"))
        await chair.picture("course-dues")
        await expect(chair.page.locator(".button.primary")).to_have_text(
            "Ghi đảng phí vào biên bản"
        )
        await chair.press("Ghi đảng phí vào biên bản")
        await expect(chair.button("Ghi đảng phí vào biên bản")).to_have_count(0)
        await chair.press_step()  # approves the agenda, which starts its item
        await sen.sees("Mục này thuộc bí mật nhà nước.")
        await panel(chair, "Phân công")
        await expect(chair.button("Giao việc")).to_have_count(0)
        await chair.picture("course-secret")
        await sen.picture("course-secret-member")
        await chair.press_step()

        page, dialog = chair.page, chair.page.get_by_role("dialog")
        await chair.press("Giao việc")
        await page.get_by_label("Việc cần làm").fill("Trồng cây đầu xuân")
        await page.get_by_label("Người thực hiện").select_option(label=SEN)
        await page.get_by_label("Thời hạn").fill(f"15/02/{datetime.now(VIETNAM).year + 1}")
        await chair.press("Ghi vào biên bản")
        await expect(dialog).to_have_count(0)

        await wait_until_absentees_are_late(held.view["starts_at"])
        await chair.step().click()
        await expect(dialog).to_contain_text("quy định ít nhất 90 phút")
        await dialog.get_by_role("button").last.click()
        await sen.sees("Việc của đồng chí cần xét")
        await sen.picture("course-review-member")
        await chair.sees("Rà soát trước khi đọc biên bản")
        await chair.sees("Sẽ ghi vắng không lý do.")
        await chair.picture("course-check")
        await chair.press(re.compile(f"Ghi lý do.*{SEN}"))
        await expect(dialog.get_by_role("textbox")).to_be_visible()
        await chair.picture("course-check-reason")
        await page.keyboard.press("Escape")
        await chair.press("Kiểm điểm việc này")
        await chair.press("Ghi vào biên bản")
        await expect(dialog).to_contain_text("chọn một trong ba kết quả")
        await dialog.get_by_label("Đã hoàn thành").check()
        await page.get_by_label("Kết quả hoặc lý do").fill("Xong 300 m")
        await chair.press("Ghi vào biên bản")
        await expect(page.locator(".button.primary")).to_have_text(["Chấm điểm"])
        await chair.press("Chấm điểm")
        await expect(dialog).to_contain_text("Hội nghị tự kiểm điểm: xong 1/1 việc")
        await expect(dialog).to_contain_text("Đã điền theo điểm chấm trước")
        await chair.press("Ghi vào biên bản")
        await sen.sees("Điểm của buổi họp: 88/100")
        await chair.press("Thông qua 88 điểm")
        await sen.press_control("Việc giao, điểm")
        await sen.sees("Xếp loại Khá. Đã thông qua.")
        await chair.press_step()
        await chair.sees(re.compile(f"{TASK}.*Đã hoàn thành. “Xong 300 m"))
        await chair.sees(re.compile("Thông báo .chủ trì ghi.*“Đảng phí tháng .* được miễn"))
        for _ in ("agreement", "close"):
            await chair.press_step()
        assert [*chair.troubles, *sen.troubles] == []
