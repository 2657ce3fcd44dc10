"""An online session elects, classifies and asks a question by secret ballots on devices.

The chair and two members of the board vote in browsers, and the others without screens. Debian's
belenios-tool then checks each election in the officer's dossier.
"""

import asyncio
import re
import subprocess
import sys
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from playwright.async_api import expect

from server.demo.box_phone import BoxPhone, box_motion
from server.demo.headless import HeadlessMember
from server.demo.people import PEOPLE
from tests.e2e.meeting import CHAIR, LOI, SECRETARY, SEN
from tests.e2e.months import Months, months_from
from tests.e2e.screens import DESKTOP, PHONE, Screen
from tests.support import belenios_tool
from tests.support.drive import (
    PATIENCE,
    convene_online,
    everyone,
    give,
    press_next,
    run_session,
    start_roll_call,
)
from tests.support.proof import audited_at_committee
from tests.support.stack import ROOT

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(900),
    pytest.mark.slow(slice=6),
]

AT_SCREENS = (CHAIR, SEN, LOI)
OTHERS = [
    person.name for person in PEOPLE[:16] if person.name not in AT_SCREENS
]  # of twenty; 11 decide
BOARD = (SEN, LOI, "Cà Văn Bình")
CANDIDATES = (CHAIR, "Hà Thị Mến", "Bạc Cầm Minh", "Trần Thị Bích Ngọc")
TWELVE = [person.name for person in PEOPLE[:12]]
CLASSES = ("Xuất sắc", "Tốt", "Hoàn thành", "Không hoàn thành")
QUESTION = "Góp quỹ làm đường"
ROUNDS = ("cert", "polynomial", "verification_key", "signature")
Marks = Sequence[int | None]
NOTE_TRACKS = """window.captured = [];
const capture = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
navigator.mediaDevices.getUserMedia = async (wanted) => {
  const stream = await capture(wanted);
  captured.push(...stream.getTracks());
  return stream;
};"""
CAPTURING = "() => captured.some(track => track.readyState === 'live' && track.enabled)"


@dataclass
class Sitting:
    months: Months
    desk: HeadlessMember  # the chair's second device, for what other tests press
    phones: dict[str, BoxPhone]

    @property
    def chair(self) -> Screen:
        return self.months[CHAIR]

    @property
    def screens(self) -> list[Screen]:
        return [self.months[name] for name in AT_SCREENS]

    @property
    def members(self) -> list[HeadlessMember]:
        return [phone.member for phone in self.phones.values()]

    @property
    def motion(self) -> dict[str, Any]:
        return dict(self.desk.view["motion"])

    def id_of(self, name: str) -> str:
        return str(
            next(person["id"] for person in self.desk.view["people"] if person["name"] == name)
        )

    async def step(self, label: str) -> None:
        await expect(self.chair.step_bar().locator(".step")).to_have_text(re.compile(label))
        await self.chair.press_step()

    async def propose(self, purpose: str, names: Sequence[str] = (), **more: Any) -> None:
        item, people = self.desk.view["current_item"], [self.id_of(name) for name in names]
        await give(self.desk, "propose-matter", item=item, purpose=purpose, names=people, **more)

    async def pass_openly(self) -> None:
        await self.step("Bắt đầu biểu quyết")
        await everyone(self.members, "cast_ballot")
        await self.months[SEN].vote("Tán thành")  # her ballots form one chain, open or secret
        await give(self.desk, "close-vote", motion=self.motion["id"])
        await give(self.desk, "announce", motion=self.motion["id"])

    async def next_item(self) -> None:
        await give(self.desk, "finish-item", item=self.desk.view["current_item"])
        assert await press_next(self.desk) == "start_item"

    async def box_stage(self, stage: str) -> None:
        for member in (self.desk, *self.members):
            await member.until(lambda view: bool(box_motion(view, stage)), PATIENCE)

    async def reload_board(self) -> None:
        await asyncio.gather(*(self.months[name].page.reload() for name in (SEN, LOI)))

    async def open_vote(self, reloading: bool = False) -> None:
        await self.box_stage("keying")
        third, motion = self.phones[BOARD[2]], box_motion(self.desk.view, "keying")
        reloaded_rounds = ROUNDS if reloading else ()
        for step in reloaded_rounds:
            async with asyncio.timeout(PATIENCE):
                while (await third.status(motion))["round"] != step:  # noqa: ASYNC110
                    await asyncio.sleep(0.2)
            await self.reload_board()
            await third.key_round(motion)
        await third.make_key(motion)
        await self.step("Bắt đầu bỏ phiếu")
        await self.box_stage("open")

    async def others_vote(self, marks: Sequence[Marks]) -> None:
        for phone, own in zip(self.phones.values(), marks, strict=True):
            await phone.vote(own)

    async def count(self, reloading: bool = False) -> None:
        """Closes the vote, has two of three board members decrypt it, and announces the result."""
        await self.step("Kết thúc bỏ phiếu")
        if reloading:
            await self.reload_board()
        for name in (SEN, LOI):
            await self.months[name].press("Mở hòm phiếu")
        await self.step("Công bố kết quả")


async def send_slip(screen: Screen) -> None:
    await screen.press("Xem lại phiếu")
    await screen.press("Gửi phiếu kín")
    if screen.person.name != CHAIR:
        await expect(screen.page.get_by_role("heading", name="Đã bỏ phiếu kín")).to_be_visible()
    else:
        await expect(screen.page.get_by_role("dialog")).to_be_hidden()


async def strike(screen: Screen, *names: str) -> None:
    for name in names:
        await screen.page.get_by_role("checkbox", name=f"Gạch {name}").click()


async def choose(screen: Screen, row: str, answer: str) -> None:
    group = screen.page.get_by_role("radiogroup", name=row)
    await group.get_by_role("radio", name=answer, exact=True).click()


async def election_with_a_tie(s: Sitting) -> None:
    sen, loi = s.months[SEN], s.months[LOI]
    await s.chair.press("Bầu cử, xét đảng viên")
    await s.chair.page.get_by_label("Số cần bầu").fill("3")
    for name in CANDIDATES:
        await s.chair.page.get_by_role("checkbox", name=name).check()
    await s.chair.press("Đưa ra biểu quyết")
    await s.chair.press("Bầu ban kiểm phiếu")
    for name in BOARD:
        await s.chair.page.get_by_role("checkbox", name=name).check()
    await s.chair.press("Đưa ra biểu quyết")
    await s.pass_openly()
    await s.open_vote(reloading=True)

    await expect(sen.button("Xem lại phiếu")).to_be_disabled()
    await strike(sen, CANDIDATES[0])
    assert not await sen.page.evaluate(CAPTURING)
    await send_slip(sen)
    await sen.page.wait_for_function(CAPTURING)
    await sen.page.reload()
    await sen.press("Bỏ phiếu lại")  # the last ballot counts
    await strike(sen, CANDIDATES[3])
    await sen.look("secret-strike")
    await send_slip(sen)
    await expect(sen.page.get_by_role("dialog")).not_to_contain_text(CANDIDATES[3])
    await strike(loi, CANDIDATES[2])
    await send_slip(loi)
    await s.chair.press("Bỏ phiếu kín")
    await strike(s.chair, CANDIDATES[1])
    await send_slip(s.chair)
    await s.others_vote([striking(row, 4) for row in [0] * 3 + [1] * 2 + [2] * 4 + [3] * 4])
    await sen.sees("16/16")
    await s.count(reloading=True)
    await s.chair.sees("2 đồng chí bằng phiếu")

    await s.chair.press("Xin ý kiến về vòng tiếp theo")
    await s.chair.press("Đưa ra biểu quyết")
    await s.pass_openly()
    await s.open_vote()
    await s.chair.press("Bỏ phiếu kín")
    for screen in s.screens:
        await strike(screen, CANDIDATES[3])
        await send_slip(screen)
    await s.others_vote([striking(row, 2) for row in [1] * 9 + [0] * 4])
    await s.count()
    rows = sen.page.get_by_role("dialog").get_by_role("listitem")
    await expect(rows.filter(has_text=CANDIDATES[2])).to_contain_text("Trúng cử")


def striking(row: int, rows: int) -> Marks:
    return [None if index == row else 0 for index in range(rows)]


async def election_without_surplus(s: Sitting) -> None:
    await s.propose("delegates", CANDIDATES[:2], seats=2)
    await s.open_vote()
    await s.chair.press("Bỏ phiếu kín")
    for screen in s.screens:
        await choose(screen, CANDIDATES[0], "Đồng ý")
        await choose(screen, CANDIDATES[1], "Không đồng ý")
        await send_slip(screen)
    await s.others_vote([[0, 0]] * 10 + [[1, None]] * 3)
    await s.count()


async def classification_of_twelve(s: Sitting) -> None:
    await s.propose("classify", TWELVE)
    await s.open_vote()
    await s.chair.press("Bỏ phiếu kín")
    await s.months[SEN].look("secret-classes")
    for screen in s.screens:
        for row, name in enumerate(TWELVE):
            await choose(screen, name, CLASSES[row % 4])
        await send_slip(screen)
    await s.others_vote([[1] * 12] * 13)
    await s.count()
    await s.chair.sees("12/12 đồng chí được xếp loại")


async def question_taken_secretly(s: Sitting) -> None:
    await s.propose("secret", of=s.desk.view["motions"][-1]["id"])
    await s.pass_openly()
    await s.open_vote()
    await s.chair.press("Bỏ phiếu kín")
    answers = ("Tán thành", "Không tán thành", "Không có ý kiến")
    for screen, answer in zip(s.screens, answers, strict=True):
        await choose(screen, QUESTION, answer)
        await send_slip(screen)
    await s.others_vote([[0]] * 10 + [[1]] * 3)
    await s.count()


class Item(NamedTuple):
    title: str
    decision: str
    vote: Callable[[Sitting], Awaitable[None]]
    sums: list[list[list[int]]]  # of each of its boxes, as belenios-tool counts them


AGENDA = (
    Item(
        "Bầu chi ủy",
        "elect_committee",
        election_with_a_tie,
        [[[0, 13, 13, 11, 11]], [[0, 12, 4]]],  # blank slips first
    ),
    Item(
        "Bầu đại biểu dự hội nghị",
        "elect_committee",
        election_without_surplus,
        [[[13, 3], [10, 3]]],
    ),
    Item(
        "Xếp loại cuối năm",
        "classify_member",
        classification_of_twelve,
        [[[3, 13, 0, 0], [0, 16, 0, 0], [0, 13, 3, 0], [0, 13, 0, 3]] * 3],
    ),
    Item(QUESTION, "ordinary", question_taken_secretly, [[[11, 4, 1]]]),
)


async def convene(months: Months, agenda: Sequence[Item]) -> None:
    secretary = await months.stack.account(CHAIR)
    items = [
        {"kind": "vote", "title": title, "minutes": 10, "motion": title, "decision": decision}
        for title, decision, *_ in agenda
    ]
    await convene_online(
        secretary, title="Bầu cử và xếp loại", starts_at="2026-12-03T19:35:00+07:00", items=items
    )
    await secretary.close()


async def begin(s: Sitting) -> None:
    await s.chair.enter_as_chair()
    for name in (SEN, LOI):
        await s.months[name].enter_as_member()
    await start_roll_call(s.desk, s.id_of(SECRETARY))
    await everyone(s.members, "check_in")
    for screen in s.screens:
        await screen.press(re.compile("^Có mặt$|^Tôi có mặt"))
    await s.desk.until(lambda view: sum(p["checked_in"] for p in view["people"]) == 16, PATIENCE)
    while await press_next(s.desk) != "start_item":
        pass


def chibo(*arguments: object) -> str:
    command = [sys.executable, "-m", "server.cli", *map(str, arguments)]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.needs("an idle machine")
@pytest.mark.parametrize(
    "agenda",
    [pytest.param(AGENDA[:1], marks=pytest.mark.slow), AGENDA],
    ids=["an election", "all four slips"],
)
async def test_online_secret_ballots_tally_correctly_in_belenios_tool(
    tmp_path: Path, agenda: Sequence[Item]
) -> None:
    async with months_from(tmp_path, "2026-12-03T19:27") as months:
        await convene(months, agenda)
        for name in AT_SCREENS:
            await months.arrive(name, DESKTOP if name == CHAIR else PHONE)
        await months[SEN].context.add_init_script(NOTE_TRACKS)
        async with months.without_screens([CHAIR, *OTHERS]) as (desk, *members):
            s = Sitting(months, desk, dict(zip(OTHERS, map(BoxPhone, members), strict=True)))
            try:
                await begin(s)
                await agenda[0].vote(s)
                for item in agenda[1:]:
                    await s.next_item()
                    await item.vote(s)
                await run_session(desk, members[1], members)
            except BaseException:
                for screen in s.screens:
                    await screen.picture(f"failed-secret-{screen.person.name}")
                raise
            boxes = [motion["box"]["id"] for motion in desk.view["motions"] if motion["box"]]
            await desk.until(lambda view: view["delivery"]["state"] == "acknowledged", PATIENCE)
        assert [
            problem for screen in s.screens for problem in screen.troubles + screen.complaints
        ] == []
        _, export = await audited_at_committee(months.stack, tmp_path, desk.session_id)

    chibo("verify", export)
    chibo("recount", export)
    chibo("export-election", export, tmp_path / "elections")
    archives = [tmp_path / "elections" / box / f"{box}.bel" for box in boxes]
    counted = [belenios_tool.check(archive.read_bytes()) for archive in archives]
    assert counted == [sums for item in agenda for sums in item.sums]
