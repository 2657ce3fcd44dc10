"""Browser test of a chair who makes ten mistakes and corrects each within three presses."""

import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from playwright.async_api import expect

from server.demo.headless import HeadlessMember
from tests.e2e.chairing import COUNT, MEMBERS, answer_comments, joined, red, score, vote
from tests.e2e.meeting import (
    CALM,
    CHAIR,
    DEPUTY,
    LOI,
    PAO,
    SECRETARY,
    SEN,
    XUAN,
    act_on,
    other_act,
    panel,
)
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.support.drive import PATIENCE, everyone, give
from tests.support.proof import audited_at_committee
from tests.support.stack import Stack

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(900),
    pytest.mark.slow(slice=16),
]


@asynccontextmanager
async def three_presses(chair: Screen) -> AsyncIterator[None]:
    """Fails if the block takes more, starting with every panel closed."""
    for button in (
        await chair.page.get_by_role("navigation").get_by_role("button", expanded=True).all()
    ):
        await button.click()
    before = await chair.page.evaluate("presses")
    yield
    assert 1 <= await chair.page.evaluate("presses") - before <= 3


async def in_dialog(chair: Screen, button: str) -> None:
    await chair.page.get_by_role("dialog").last.get_by_role("button", name=button).click()


def person(view: dict, name: str) -> dict:
    return next(row for row in view["people"] if row["name"] == name)


async def attendance(watcher: HeadlessMember, name: str, expected: str) -> None:
    await watcher.until(lambda view: person(view, name)["attendance"] == expected, PATIENCE)


async def roll_call_mistakes(chair: Screen, sen: Screen, members: list[HeadlessMember]) -> None:
    watcher = members[0]
    assert await chair.press_step() == "Khai mạc"
    await red(chair, "Cử thư ký", LOI)  # 1: the wrong minute-taker
    await everyone(members, "check_in")
    await sen.press("Có mặt")
    await red(chair, "Tôi có mặt")
    await attendance(watcher, SEN, "present")
    await red(chair, "Xong điểm danh")
    await expect(chair.page.get_by_role("dialog")).to_contain_text(f"{PAO}: “Đi viện”")
    await chair.picture("clumsy-absence")
    await in_dialog(chair, "Không đồng ý")  # 2: a good excuse refused
    await attendance(watcher, PAO, "absent")
    await red(chair, "Xong điểm danh")
    await red(chair, "Thông qua chương trình")  # 3: with an item missing

    async with three_presses(chair):
        await act_on(chair, SECRETARY, "Cử làm thư ký")
    async with three_presses(chair):
        await other_act(chair, "Bổ sung mục")
        await chair.page.get_by_label("Tên mục").fill("Sửa cầu treo")
        await chair.picture("clumsy-item")
        await in_dialog(chair, "Hội nghị nhất trí bổ sung")
    await watcher.until(lambda view: len(view["items"]) == 8, PATIENCE)
    async with three_presses(chair):
        await act_on(chair, PAO, "Vắng có lý do")
    await attendance(watcher, PAO, "absent_reason")

    await act_on(chair, XUAN, "Có mặt tại phòng")  # 4: an absentee marked present
    await attendance(watcher, XUAN, "present")
    async with three_presses(chair):
        await act_on(chair, XUAN, "Ghi nhầm, không có ở phòng")
    await attendance(watcher, XUAN, "absent")


async def discussion_mistakes(chair: Screen, sen: Screen, members: list[HeadlessMember]) -> None:
    watcher, deputy = members[:2]
    await act_on(chair, SEN, "Mời rời phòng họp")  # 5: the wrong member removed
    await chair.page.get_by_label("Lý do").fill("Tưởng là người ngoài")
    await in_dialog(chair, "Mời rời phòng họp")
    await chair.sees("Sẽ không đủ người biểu quyết: còn 10/20, cần 11.")
    await chair.picture("clumsy-quorum")
    await in_dialog(chair, "Vẫn làm")
    await sen.sees("Đồng chí không còn trong buổi họp này")
    async with three_presses(chair):
        await other_act(chair, "Mời vào lại")
        await in_dialog(chair, SEN)
    await sen.press("Vào họp lại")
    await attendance(watcher, SEN, "present")
    await sen.page.get_by_role("region", name="Hình và nội dung buổi họp").wait_for()

    await give(deputy, "ask-floor")  # 6: a hand left up
    async with three_presses(chair):
        await (await panel(chair, "Phát biểu")).get_by_role("button", name="Hạ tay").click()
    await deputy.until(lambda view: not view["queue"], PATIENCE)

    await other_act(chair, "Nghỉ giải lao")  # 7: a recess
    await chair.page.get_by_role("button", name="10 phút").click()
    await chair.press_control("Tiếng")
    await chair.sees("đang bật vẫn được ghi")
    async with three_presses(chair):
        await red(chair, "Họp tiếp")

    await red(chair, "Sang mục 1a")  # 8: an item left too early
    await expect(chair.page.get_by_role("heading", level=1)).to_contain_text("Sửa cầu treo")
    async with three_presses(chair):
        await other_act(chair, "Quay lại mục trước")
    await expect(chair.page.get_by_role("heading", level=1)).to_contain_text("Mục 1")


async def later_mistakes(chair: Screen, members: list[HeadlessMember]) -> None:
    for number in ("1a", 2, 3, 4):
        await red(chair, f"Sang mục {number}")
    await answer_comments(members[0])
    await chair.sees("Bản ghi đang không có hình.")
    await red(chair, "Bắt đầu biểu quyết")  # 9: a vote before the discussion
    await chair.sees("Mời đồng chí biểu quyết")
    async with three_presses(chair):
        await other_act(chair, "Hủy lần biểu quyết")
        await chair.page.get_by_label("Lý do").fill("Chưa thảo luận xong")
        await in_dialog(chair, "Hủy lần biểu quyết")
    await vote(chair, members, "Biểu quyết lại")
    await red(chair, "Sang mục 5")
    await vote(chair, members)
    await red(chair, "Sang mục 6")
    await fill_gaps(chair, members[-1])
    await score(chair)
    await red(chair, r"Thông qua \d+ điểm")
    await conclude(chair, "Làm cầu trong tháng 3.")  # 10: a wrong conclusion, read out
    async with three_presses(chair):
        await other_act(chair, "Quay lại mục trước")
    await expect(chair.page.get_by_role("heading", level=1)).to_contain_text("Mục 6")
    await conclude(chair, "Làm cầu trước Tết.")
    await red(chair, "Hội nghị thông qua biên bản")
    await expect(chair.step_bar()).to_contain_text("không rút lại được")
    await red(chair, "Bế mạc")


async def fill_gaps(chair: Screen, member: HeadlessMember) -> None:
    """Explains an absence and adds a missing note, in the check before the minutes."""
    check = chair.page.get_by_role("region", name="Rà soát trước khi đọc biên bản")
    await member.command("leave")
    await expect(check).to_contain_text("Rời họp.")
    await chair.picture("clumsy-check")
    await check.get_by_role("button", name=f"{SEN} vắng từ").click()
    await chair.page.get_by_label("Đã xin phép rời họp").check()
    await in_dialog(chair, "Ghi vào biên bản")
    await expect(check).to_contain_text("Đã xin phép rời họp")
    await member.check_in()
    await check.get_by_role("button", name="Ghi thêm").click()
    await chair.page.get_by_label("Lời đưa vào biên bản").fill("Đã nghe thông tin thời sự.")
    await in_dialog(chair, "Ghi vào biên bản")
    await expect(check).to_contain_text("Mục 1a, 2, 3 chưa có ghi chép")


async def conclude(chair: Screen, words: str) -> None:
    await red(chair, "Sang mục 7|Ghi kết luận")
    await chair.page.get_by_role("dialog").get_by_role("textbox").fill(words)
    await in_dialog(chair, "Ghi kết luận")
    await expect(chair.page.get_by_role("article")).to_contain_text(words)


async def test_corrected_session_has_true_minutes_and_a_neutral_verdict(
    stack: Stack, tmp_path: Path
):
    headless = [name for name in MEMBERS if name not in (SEN, XUAN)]
    async with chromium(CALM) as browser, joined(stack, headless) as members:
        watcher, session = members[0], members[0].session_id
        pao = await stack.account(PAO)
        await pao.post(f"/api/sessions/{session}/reply", coming=False, reason="Đi viện")
        await pao.close()
        chair = await Screen.open(stack, browser, CHAIR, DESKTOP, f"/phien/{session}/chu-tri")
        await chair.sign_in()
        await chair.page.evaluate(COUNT)
        sen = await Screen.open(stack, browser, SEN, PHONE)
        await sen.sign_in()
        await sen.press("Vào họp")
        await sen.press(re.compile("^Chỉ nghe"))  # a camera blocks steps until it is recorded

        await roll_call_mistakes(chair, sen, members)
        await discussion_mistakes(chair, sen, members)
        await sen.context.close()
        async with joined(stack, [SEN]) as second_device:
            await later_mistakes(chair, members + second_device)
        await watcher.until(lambda view: view["delivery"]["state"] == "acknowledged", PATIENCE)
        sealed = f"/api/sessions/{session}/reports/minutes.html"
        minutes = await chair.page.evaluate("async url => (await fetch(url)).text()", sealed)
        assert chair.troubles + sen.troubles == []

    corrections = [
        "bổ sung mục “Sửa cầu treo”",
        f"mời đồng chí {SEN} vào họp lại",
        f"hạ tay xin phát biểu của đồng chí {DEPUTY}",
        "quay lại mục 1",
        "quay lại mục 6",
    ]
    assert "1a. Nội dung bổ sung: “Sửa cầu treo”" in minutes
    for words in (
        "được vào lại từ",  # in the member's row, with the removal
        *corrections[2:],
        "Đi viện",
        "Tưởng là người ngoài",
        "Chưa thảo luận xong",
        "11/20",
    ):
        assert words in minutes
    assert "Làm cầu trong tháng 3" not in minutes
    verdict, _ = await audited_at_committee(stack, tmp_path, session)
    grounds = [g for name in ("lawful", "intact") for g in verdict["answers"][name]["grounds"]]
    assert [ground for ground in grounds if ground["tone"] == "bad"] == []
    listed = [ground for ground in grounds if ground["code"] == "step_corrected"]
    for words, ground in zip(corrections, listed, strict=True):
        assert words in ground["sentence"]
        assert ground["tone"] == "info"
