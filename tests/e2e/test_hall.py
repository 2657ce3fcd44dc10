"""Browser test of an in-room session: roll call, hands, projector and printed ballots."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from dataclasses import dataclass
from pathlib import Path

import pypdfium2
import pytest
from playwright.async_api import Browser, Locator, expect

from server.app import build_services
from server.config import Config
from server.session.law.replay import find_breaches
from server.session.log.events import AgendaLine
from tests.e2e.counting_board import name, seat
from tests.e2e.screens import ARTEFACTS, DESKTOP, PHONE, Screen, chromium
from tests.support import live_session
from tests.support.evidence import faults
from tests.support.hall import people
from tests.support.settings import settings
from tests.support.waiting import until

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=10)]

MOTION = "Góp 2 ngày công làm đường ống"
ITEMS = (
    AgendaLine(id="i1", number=1, kind="vote", title="Nước sạch", minutes=20, motion=MOTION),
    AgendaLine(
        id="i2", number=2, kind="vote", title="Bầu chi ủy", minutes=20, decision="elect_committee"
    ),
)
COUNT_PRESSES = """() => {
  window.presses = 0;
  addEventListener('pointerdown', () => window.presses++, true);
}"""


@dataclass
class Room:
    chair: Screen
    desk: live_session.Person  # the chair's other device
    browser: Browser

    def mark(self, person: str, column: str) -> Locator:
        row = self.chair.page.get_by_role("radiogroup", name=name(person))
        return row.get_by_role("radio", name=column, exact=True)

    async def projector(self) -> Screen:
        page = await self.chair.context.new_page()
        await page.goto(self.chair.page.url.replace("chu-tri", "may-chieu"))
        return Screen(None, self.chair.person, self.chair.context, page)


@pytest.fixture
async def room(tmp_path: Path) -> AsyncIterator[Room]:
    """21 official members and a probationary one, in one room, at the roll call."""
    config = Config.load(settings(tmp_path))
    tokens = await live_session.settle(config, 22, items=ITEMS, mode="in_room")
    async with AsyncExitStack() as stack:
        services = build_services(config)
        stack.callback(services.database.close)
        address = await stack.enter_async_context(live_session.application(config))
        desk = (await stack.enter_async_context(live_session.persons(services, tokens, address)))[
            "p01"
        ]
        browser = await stack.enter_async_context(chromium())
        chair = await seat(browser, desk)
        await chair.press_step()
        await desk.give("name-secretary", person="p03")
        await desk.give("start-roll-call")
        yield Room(chair, desk, browser)
        log = list(await services.session.log.entries(live_session.SESSION))
        assert faults(log) == []
        assert list(find_breaches(live_session.SESSION, [line.logged() for line in log])) == []
        assert chair.troubles + chair.complaints == []


async def call_the_roll(room: Room) -> None:
    chair = room.chair
    await chair.press("Tất cả có mặt")
    await room.mark("p21", "Vắng có lý do").check()
    await expect(chair.step_bar()).to_contain_text("ghi lý do vắng của đồng chí Đảng viên 21")
    await chair.page.get_by_label("Lý do vắng của đồng chí Đảng viên 21").fill("Ốm")
    await room.mark("p22", "Chưa thấy").check()
    await chair.look("hall-roll")
    await chair.press("Ghi điểm danh 21 đồng chí")
    await expect(chair.step()).to_be_enabled()
    await expect(chair.page.get_by_role("radiogroup")).to_have_count(2)

    async def excuse_is_logged() -> bool:
        return any(person["reason"] for person in (await room.desk.view())["people"])

    await until(excuse_is_logged)  # the page sends it after the presences
    for command in ("finish-roll-call", "approve-agenda"):
        await room.desk.give(command)
    attendance = {
        p["id"]: (p["attendance"], p["reason"]) for p in (await room.desk.view())["people"]
    }
    assert [attendance[p][0] for p in people(1, 20)] == ["present"] * 20
    assert (attendance["p21"], attendance["p22"]) == (("absent_reason", "Ốm"), ("absent", ""))


async def twenty_hands(room: Room) -> None:
    chair, wall = room.chair, await room.projector()
    await room.desk.give("start-item", item="i1")
    await chair.page.evaluate(COUNT_PRESSES)
    await room.desk.give("open-vote", motion="m1")
    await chair.press("Cả phòng tán thành")
    await room.mark("p07", "Không tán thành").check()
    await room.mark("p15", "Không có ý kiến").check()
    await expect(chair.step_bar()).to_contain_text("Đảng viên 07: không tán thành")
    await chair.look("hall-hands")
    await chair.press("Ghi 20 ý kiến giơ tay")
    await wall.sees("Đã biểu quyết: 20/21")
    assert await chair.page.evaluate("presses") <= 6
    assert "Đảng viên" not in await wall.page.get_by_role("main").inner_text()  # not while open

    # One of them had raised no hand. The mark outlasts a reload.
    await room.mark("p20", "Không giơ tay").check()
    await chair.page.set_viewport_size(PHONE)
    await chair.page.reload()
    await expect(room.mark("p20", "Không giơ tay")).to_be_checked()
    await chair.look("hall-hands-phone")
    await chair.press("Ghi lại ý kiến giơ tay")
    await wall.sees("Đã biểu quyết: 19/21")
    await chair.page.set_viewport_size(DESKTOP)

    await room.desk.give("close-vote", motion="m1")
    await wall.sees("Giơ tay không tán thành: Đảng viên 07.")
    await wall.look("hall-projector-hands")
    await room.desk.give("announce", motion="m1")
    await expect(wall.page.get_by_role("definition")).to_have_text(["17", "1", "1", "2"])
    await wall.look("hall-projector-result")
    assert wall.troubles + wall.complaints == []
    await wall.page.close()


async def printed_ballots(room: Room) -> None:
    await room.desk.give("finish-item", item="i1")
    await room.desk.give("start-item", item="i2")
    listed = people(1, 4)
    await room.desk.give("propose-matter", item="i2", purpose="committee", names=listed, seats=3)
    await expect(room.chair.button("In 20 phiếu và biên bản kiểm phiếu")).to_be_visible()
    printed = await room.chair.page.pdf(path=ARTEFACTS / "hall-ballots.pdf", format="A4")
    *ballots, form = (
        page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(printed)
    )
    assert [page.count("PHIẾU BẦU CỬ") for page in ballots] == [2] * 10
    assert len(set(ballots)) == 1  # nothing tells one voter's ballot from another's
    assert "Bầu không quá 3 đồng chí" in ballots[0]
    assert "BIÊN BẢN KIỂM PHIẾU" in form
    assert all(name(person) in page for person in listed for page in (ballots[0], form))


async def test_twenty_members_attend_and_vote_in_room_without_devices(room: Room) -> None:
    await call_the_roll(room)
    await twenty_hands(room)
    await printed_ballots(room)
