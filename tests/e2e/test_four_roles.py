"""One real session in the browsers of a member, the chair, the minute-taker and an officer.

The chair presses only the red button. The member follows a presented document and votes, the
minute-taker's notes survive faults, and the officer reads the committee's verdict.
"""

import asyncio
import re

import pytest
from playwright.async_api import Browser, expect

from server.demo.headless import HeadlessMember
from tests.e2e.chairing import COUNT, MEMBERS, answer_comments, joined, red, score, vote
from tests.e2e.meeting import CALM, CHAIR, SECRETARY, SEN
from tests.e2e.papers import attach_report, follows_browses_and_returns, paper, reads_alone
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.support.drive import PATIENCE, everyone
from tests.support.stack import OFFICER, Stack

pytestmark = [pytest.mark.browser, pytest.mark.real_time, pytest.mark.timeout(900)]

MOST_PRESSES = 31
HEADLESS = [name for name in MEMBERS if name != SEN]
CHECKED = 240_000  # ms; the committee fetches and checks the recording in the background


async def notes_outlive_trouble(secretary: Screen, chair: Screen, watcher: HeadlessMember) -> None:
    """Checks that the secretary's notes survive an item change, reloads and a failed request."""
    page, field = secretary.page, secretary.page.get_by_role("textbox", name="Nội dung ghi chép")
    await field.fill("Thu đủ đảng phí.")
    await red(chair, "Sang mục 2")
    await expect(page.get_by_role("heading", level=1)).to_contain_text("Mục 2")
    await page.reload()
    await expect(field).to_have_value("Thu đủ đảng phí.")

    await page.route("**/commands/note", lambda route: route.abort())
    await secretary.press("Lưu")
    await field.fill("Mương chưa sửa xong.")
    await field.press("Control+Enter")
    await secretary.sees("Đang chờ gửi")
    await field.fill("Đang viết dở")
    await page.reload()
    await page.unroute("**/commands/note")
    await watcher.until(lambda view: len(view["notes"]) >= 2, PATIENCE)
    await expect(page.get_by_text("Đang chờ gửi")).to_have_count(0)
    await expect(field).to_have_value("Đang viết dở")


async def approves(member: Screen) -> None:
    await member.vote("Tán thành")
    await member.press("Về phòng họp")


async def officer_reads_verdict(stack: Stack, browser: Browser) -> None:
    officer = await Screen.open(stack, browser, OFFICER, DESKTOP)
    await officer.sign_in()
    await officer.press("Mở hồ sơ")
    intact = officer.page.get_by_role("region", name="Còn nguyên vẹn?")
    await expect(intact.get_by_text("Nguyên vẹn", exact=True)).to_be_visible(timeout=CHECKED)
    await officer.sees("Họp quá ngắn")  # it really lasted only minutes
    await officer.sees("12/20")
    assert officer.troubles == []


async def test_session_is_held_in_browsers_and_officer_reads_its_verdict(stack: Stack):
    async with chromium(CALM) as browser, joined(stack, HEADLESS) as members:
        watcher = members[0]  # the secretary's second device
        path = f"/phien/{watcher.session_id}"
        document = await attach_report(members[1])  # the deputy
        sen = await Screen.open(stack, browser, SEN, PHONE, f"{path}/tai-lieu/{document}")
        await sen.sign_in()
        await reads_alone(sen)
        await sen.press("Vào họp")
        await sen.press(re.compile("^Chỉ nghe"))  # a camera blocks steps until it is recorded

        chair = await Screen.open(stack, browser, CHAIR, DESKTOP, f"{path}/chu-tri")
        await chair.sign_in()
        await chair.page.evaluate(COUNT)

        await red(chair, "Khai mạc")
        await red(chair, "Cử thư ký", SECRETARY)
        await everyone(members, "check_in")
        await sen.press("Có mặt")
        await watcher.until(lambda view: view["quorum"]["present"] == len(MEMBERS), PATIENCE)
        await red(chair, "Tôi có mặt")
        await red(chair, "Xong điểm danh")
        await red(chair, "Thông qua chương trình")

        presses = await chair.page.evaluate("presses")
        await follows_browses_and_returns(sen, chair)
        await chair.page.evaluate(f"presses = {presses}")  # presenting is optional

        secretary = await Screen.open(stack, browser, SECRETARY, DESKTOP, f"{path}/thu-ky")
        await secretary.sign_in()
        await notes_outlive_trouble(secretary, chair, watcher)
        await secretary.context.close()
        await expect(paper(sen)).to_have_count(0)  # its item has ended

        await red(chair, "Sang mục 3")
        await answer_comments(watcher)
        for number in (4, 5):
            await red(chair, f"Sang mục {number}")
            await asyncio.gather(vote(chair, members), approves(sen))
        await red(chair, "Sang mục 6")
        await score(chair)
        await chair.picture("console-score")
        await red(chair, r"Thông qua \d+ điểm")
        await red(chair, "Sang mục 7", "Ghi kết luận")
        await expect(chair.page.get_by_role("article")).to_contain_text("Hội nghị tự chấm")
        await expect(chair.page.get_by_role("heading", level=1)).to_contain_text("Đọc biên bản")
        await chair.picture("console-minutes")
        await red(chair, "Hội nghị thông qua biên bản")
        await red(chair, "Bế mạc")
        await watcher.until(lambda view: view["stage"] == "closed", PATIENCE)
        await sen.sees("Buổi họp đã bế mạc")
        await sen.context.close()

        presses = await chair.page.evaluate("presses")
        print(f"presses of the chair: {presses}")
        assert presses <= MOST_PRESSES
        view = watcher.view
        first, second = (entry["item"]["id"] for entry in view["items"][:2])
        assert [entry["state"] for entry in view["items"]] == ["done"] * 7
        assert [(motion["passed"], motion["approve"]) for motion in view["motions"]] == [
            (True, 12)
        ] * 2
        assert view["work"]["score"]["agreed"]
        assert [(note["item_id"], note["text"]) for note in view["notes"]] == [
            (first, "Thu đủ đảng phí."),
            (second, "Mương chưa sửa xong."),
        ]
        await expect(chair.step_bar()).to_contain_text("Còn 3 văn bản chưa ký xong")
        await chair.picture("console-closed")
        assert chair.troubles + secretary.troubles + sen.troubles == []
        assert chair.complaints + sen.complaints == []
        await chair.context.close()

        await watcher.until(lambda view: view["delivery"]["state"] == "acknowledged", PATIENCE)
        await officer_reads_verdict(stack, browser)
