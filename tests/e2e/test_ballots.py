"""Browser tests of paper ballots with the chair, counting board and a remote member.

There is no media: the recorder is faked, and members without a browser vote by hand.
"""

import asyncio
import io
import random
import re
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from PIL import Image
from playwright.async_api import expect

from server.app import build_services
from server.config import Config
from server.session.law.replay import find_breaches
from server.session.log.events import AgendaLine
from tests.e2e.counting_board import AFAR, BOARD, name, seat
from tests.e2e.screens import Screen, chromium, picture
from tests.support import live_session
from tests.support.evidence import faults
from tests.support.hall import people
from tests.support.settings import settings

pytestmark = [pytest.mark.browser, pytest.mark.timeout(600), pytest.mark.slow(slice=10)]


def snapshot(seed: int) -> dict[str, Any]:
    """Returns a photo upload as large as a phone's, far above the server's size limit."""
    file, size = io.BytesIO(), (2400, 1600)
    Image.frombytes("L", size, random.Random(seed).randbytes(2400 * 1600)).save(file, "JPEG")
    return {"name": "IMG.jpg", "mimeType": "image/jpeg", "buffer": file.getvalue()}


@dataclass
class Sitting:
    """A session of 11 official members and a probationer; `desk` is the chair's API client."""

    desk: live_session.Person
    at: dict[str, Screen]
    photos: int = 0

    @property
    def chair(self) -> Screen:
        return self.at["p01"]

    async def step(self, label: str) -> None:
        await expect(self.chair.step()).to_have_text(re.compile(label))
        await self.chair.press_step()

    async def put(self, *named: str) -> None:
        """Ticks names in the open dialog, and sends it."""
        for person in named:
            await self.chair.page.get_by_role("checkbox", name=name(person)).check()
        await self.chair.press("Đưa ra biểu quyết")
        await expect(self.chair.page.get_by_role("dialog")).to_be_hidden()

    async def hands(self, raised: int, opened: bool = False) -> None:
        motion = (await self.desk.view())["motion"]["id"]
        if not opened:
            await self.desk.give("open-vote", motion=motion)
        for person in people(1, raised):
            await self.desk.give("enter-hand", motion=motion, person=person, choice="approve")
        await self.desk.give("close-vote", motion=motion)
        await self.step("Công bố kết quả")

    async def elect_board(self) -> None:
        await self.chair.press("Bầu ban kiểm phiếu")
        await self.put(*BOARD)
        await self.hands(6)

    async def collect(self) -> None:
        await self.step("Phát phiếu")
        await self.step("Đã thu xong phiếu")
        for person in BOARD:
            await self.at[person].press("Kiểm phiếu")

    async def enter(self, *numbers: int) -> None:
        page = self.at[BOARD[0]].page
        await expect(page.get_by_role("textbox")).to_have_count(len(numbers))
        for box, number in zip(await page.locator("form input").all(), numbers, strict=True):
            if number:
                await box.fill(str(number))
        await self.at[BOARD[0]].press("Ghi số phiếu")

    async def confirm(self, look: str = "") -> None:
        first, second = (self.at[person] for person in BOARD)
        self.photos += 1
        async with first.page.expect_file_chooser() as camera:
            await first.press("Chụp biên bản đã ký")
        await (await camera.value).set_files(snapshot(self.photos))
        await first.press("Xác nhận số phiếu đúng")
        await self.chair.sees("Mới có 1 trong 2 xác nhận")
        shown = second.page.get_by_alt_text("Ảnh biên bản kiểm phiếu")
        await expect(shown).not_to_have_js_property("naturalWidth", 0)
        if look:
            await second.look(look)
        await second.press("Xác nhận số phiếu đúng")
        await self.step("Công bố kết quả")
        for screen in (first, second):
            await screen.press("Đóng")

    async def go_on(self, number: int) -> None:
        await self.desk.give("finish-item", item=f"i{number - 1}")
        await self.desk.give("start-item", item=f"i{number}")


@asynccontextmanager
async def sitting(folder: Path, agenda: dict[str, str], **options: str) -> AsyncIterator[Sitting]:
    """Yields a session at its first item. `agenda` maps decision kinds to motion texts."""
    config = Config.load(settings(folder))
    items = tuple(
        AgendaLine(
            id=f"i{n}", number=n, kind="vote", title=put, minutes=20, motion=put, decision=of
        )
        for n, (of, put) in enumerate(agenda.items(), 1)
    )
    tokens = await live_session.settle(config, 12, items=items, **options)
    afar = [AFAR] if options["mode"] == "hybrid" else []
    async with AsyncExitStack() as stack:
        services = build_services(config)
        stack.callback(services.database.close)
        address = await stack.enter_async_context(live_session.application(config))
        devices = await stack.enter_async_context(live_session.persons(services, tokens, address))
        if afar:
            stack.enter_context(live_session.recorder(services))
        browser = await stack.enter_async_context(chromium())
        seated = ["p01", *BOARD, *afar]
        screens = await asyncio.gather(*(seat(browser, devices[person]) for person in seated))
        s = Sitting(devices["p01"], dict(zip(seated, screens, strict=True)))
        try:
            await s.step("Khai mạc")
            await s.chair.press_step(name(BOARD[1]))  # as session secretary, who calls the roll
            for person in tokens:
                if person in afar:
                    await s.at[person].press(re.compile("Có mặt"))
                else:
                    await s.desk.give("mark-in-room", person=person)
            async with asyncio.timeout(30):  # a press is still being signed and sent
                while (await s.desk.view())["next"]["blocked"]:  # noqa: ASYNC110
                    await asyncio.sleep(0.1)
            for command in ("finish-roll-call", "approve-agenda"):
                await s.desk.give(command)
            await s.desk.give("start-item", item="i1")
            yield s
        except Exception:
            for person, screen in s.at.items():
                await picture(screen.page, f"failed-ballots-{person}")
            raise
        log = list(await services.session.log.entries(live_session.SESSION))
        assert faults(log) == []
        assert list(find_breaches(live_session.SESSION, [line.logged() for line in log])) == []
        assert [
            problem for screen in screens for problem in screen.troubles + screen.complaints
        ] == []


async def election_with_a_tie(s: Sitting) -> None:
    await s.chair.press("Bầu cử, xét đảng viên")
    await s.chair.page.get_by_label("Việc đưa ra biểu quyết").select_option("warning")
    await s.chair.sees("Xem xét kỷ luật đảng viên không tiến hành trực tuyến")
    await s.chair.page.get_by_label("Việc đưa ra biểu quyết").select_option("committee")
    await s.chair.page.get_by_label("Số cần bầu").fill("3")
    await s.chair.look("ballots-matter")
    await s.put(*people(1, 4))
    await s.at[AFAR].sees("không nhận phiếu, nhưng vẫn được tính trong tổng số 11")
    await s.at[AFAR].look("ballots-afar")
    await s.chair.picture("ballots-list")
    await s.elect_board()
    await s.collect()
    await s.enter(11, 10, 10, 0, 10, 8, 6, 6)
    await s.at[BOARD[0]].sees("Phát ra 11 phiếu, nhưng phòng họp chỉ có 10")
    await s.at[BOARD[0]].page.reload()  # what was typed is still there
    await s.at[BOARD[0]].press("Kiểm phiếu")
    await s.at[BOARD[0]].page.get_by_label("Phát ra").fill("10")
    await s.at[BOARD[0]].press("Ghi số phiếu")
    await s.confirm("ballots-confirm")
    await s.at[AFAR].sees("2 đồng chí bằng phiếu")
    await s.chair.look("ballots-tie")
    await s.chair.press("Xin ý kiến về vòng tiếp theo")
    await s.put()
    await s.hands(6)
    await s.collect()
    await s.enter(10, 10, 10, 0, 3, 7)
    await s.confirm()
    await s.at[AFAR].press("Xem số phiếu")
    row = s.at[AFAR].page.get_by_role("dialog").get_by_role("listitem").last
    await expect(row).to_have_text(re.compile(r"Đảng viên 04\s*Trúng cử"))
    await s.at[AFAR].press("Đóng")


async def classification_of_twelve(s: Sitting) -> None:
    await s.chair.sees("Nêu rõ việc gì")
    await s.chair.press("Bầu cử, xét đảng viên")
    await s.chair.sees("đã chọn 12")
    await s.put()
    await s.collect()
    await s.at[BOARD[0]].look("ballots-count")
    await s.enter(10, 10, 9, 1, 7, 2, 0, 0, *[0, 9, 0, 0] * 10, 0, 3, 6, 0)
    await s.confirm()
    await s.chair.sees("12/12 đồng chí được xếp loại")
    await s.chair.picture("ballots-classes")


async def admission_one_vote_short(s: Sitting) -> None:
    await s.at[AFAR].press("Xin phát biểu")
    await s.chair.sees("Đến lượt đồng chí Đảng viên 11")
    await s.chair.press("Bắt đầu biểu quyết")
    await s.chair.sees("chưa được nói: Đảng viên 11")
    dialog = s.chair.page.get_by_role("dialog")
    await dialog.get_by_role("button").last.click()
    await expect(dialog.get_by_role("alert")).to_contain_text("ghi lý do biểu quyết ngay")
    await dialog.get_by_label("Lý do biểu quyết ngay").fill("Xin nói về việc khác")
    await s.chair.look("ballots-unheard")
    await dialog.get_by_role("button").last.click()
    await s.at[AFAR].vote("Tán thành")
    await s.hands(6, opened=True)
    result = s.at[BOARD[0]].page.get_by_role("region", name="Kết quả biểu quyết")
    await expect(result.get_by_role("heading")).to_have_text("Không thông qua")
    await expect(result.get_by_role("definition")).to_have_text(["7", "0", "0", "4"])


async def discipline_called_ordinary(s: Sitting) -> None:
    await s.chair.press("Việc khác")
    await s.chair.press("Nêu nội dung biểu quyết")
    dialog = s.chair.page.get_by_role("dialog")
    await dialog.get_by_role("textbox").fill("Khiển trách đồng chí An")
    await dialog.get_by_label("Loại việc").select_option("ordinary")
    await s.chair.sees("Việc đó phải bỏ phiếu kín")
    await dialog.get_by_role("button").last.click()
    await expect(dialog.get_by_label("Lý do vẫn biểu quyết như đã chọn")).to_be_visible()
    await s.chair.look("ballots-ordinary")


async def test_hybrid_congress_votes_on_election_member_ratings_and_admission(tmp_path: Path):
    agenda = {
        "elect_committee": "Bầu chi ủy nhiệm kỳ mới",
        "classify_member": "Xếp loại đảng viên",
        "admit_member": "Đề nghị kết nạp quần chúng Hoa",
    }
    async with sitting(tmp_path, agenda, mode="hybrid", kind="congress") as s:
        await election_with_a_tie(s)
        await s.go_on(2)
        await classification_of_twelve(s)
        await s.go_on(3)
        await admission_one_vote_short(s)
        await discipline_called_ordinary(s)


@pytest.mark.shows("secret_ballots")
async def test_in_room_session_decides_discipline_by_paper_ballot(tmp_path: Path) -> None:
    async with sitting(tmp_path, {"discipline": "Xem xét kỷ luật"}, mode="in_room") as s:
        await s.chair.press("Bầu cử, xét đảng viên")
        await s.chair.page.get_by_label("Đồng chí", exact=True).select_option("p04")
        await s.put()
        await s.elect_board()
        await s.collect()
        await s.enter(11, 11, 11, 0, 6, 4, 1)
        await s.confirm()
        await s.chair.sees("Kỷ luật khiển trách đồng chí Đảng viên 04")
        await s.chair.sees("có hiệu lực ngay khi công bố")
        await s.chair.look("ballots-discipline")
