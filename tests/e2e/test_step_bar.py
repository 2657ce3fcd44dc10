"""Browser test: a press on the chair's bar does nothing if its button has just changed.

The server is real and the recorder is faked. Everybody else acts through the API, and so does the
chair's second device.
"""

import asyncio
import json
import re
from collections.abc import AsyncIterator, Awaitable
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path

import pytest
from playwright.async_api import Locator, Request, expect
from websockets.asyncio.client import ClientConnection

from server.app import build_services
from server.config import Config
from server.http.services import Services
from server.session.log import events
from tests.e2e.chairing import red
from tests.e2e.counting_board import seat
from tests.e2e.screens import Screen, chromium
from tests.support import live_session
from tests.support.meeting import AGENDA
from tests.support.settings import settings

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(600),
    pytest.mark.slow(slice=10),
]

GUEST = "g00000000001"
# Clicks the point in the first moment in which it shows something else than this button.
CLICK_AT_CHANGE = """(button, [x, y]) => {
  const label = button.innerText;
  window.hasClicked = false;
  const observer = new MutationObserver(() => {
    if (button.isConnected && button.innerText === label) return;
    observer.disconnect();
    document.elementFromPoint(x, y).click();
    window.hasClicked = true;
  });
  observer.observe(document.body, { childList: true, characterData: true, subtree: true });
}"""


@dataclass
class Sitting:
    """An online session. `sent` lists the commands that the chair's browser has sent."""

    chair: Screen
    devices: dict[str, live_session.Person]
    services: Services
    sent: list[str] = field(default_factory=list)

    def note_command(self, request: Request) -> None:
        if "/commands/" in request.url:
            self.sent.append(request.url.rpartition("/")[2])

    def button(self, label: str) -> Locator:
        return self.chair.step_bar().get_by_role("button", name=re.compile(f"^{label}$"))

    async def lead(self, command: str, **body: object) -> None:
        await self.devices["p01"].give(command, **body)

    async def vote(self, person: str) -> None:
        device = self.devices[person]
        motion = (await device.view())["motion"]
        await device.give("cast-ballot", **device.ballot(motion, "approve"))

    async def log(self, event: events.Event, actor: str) -> None:
        now = datetime.now(UTC)
        log = self.services.session.log
        await log.append(live_session.SESSION, actor, None, now, lambda *_: [event])

    async def bar_is_ready(self) -> None:
        await expect(self.chair.step_bar().locator(".busy")).to_have_count(0)

    async def press_during(self, label: str, change: Awaitable[object]) -> None:
        """Presses a button in three ways while `change` replaces it, and expects no effect.

        One click lands at the moment of the change. The mouse goes down before the change and up
        when the bar is ready again. Enter is pressed then too, with the focus left where it was.
        """
        page = self.chair.page
        button = self.button(label)
        await expect(button).to_be_enabled()
        await self.bar_is_ready()
        box = await button.bounding_box()
        assert box is not None
        centre = [box["x"] + box["width"] / 2, box["y"] + box["height"] / 2]
        sent_before = list(self.sent)
        await page.mouse.move(*centre)
        await page.mouse.down()
        await expect(button).to_be_focused()
        await button.evaluate(CLICK_AT_CHANGE, centre)

        await change
        await page.wait_for_function("() => window.hasClicked")
        await self.bar_is_ready()
        await page.keyboard.press("Enter")
        await page.mouse.up()

        await page.wait_for_timeout(200)  # a command would have left by now
        assert self.sent == sent_before, label
        assert await page.get_by_role("dialog").count() == 0, label

    @asynccontextmanager
    async def step_stays(self, label: str) -> AsyncIterator[None]:
        """Expects the rightmost button to keep its label and its place throughout the block."""
        await expect(self.chair.step()).to_have_text(label)
        box = await self.chair.step().bounding_box()
        yield
        await expect(self.chair.step()).to_have_text(label)
        assert await self.chair.step().bounding_box() == box


@asynccontextmanager
async def connected(device: live_session.Person) -> AsyncIterator[None]:
    """Keeps a device's live socket open with heartbeats."""

    async def beat(socket: ClientConnection) -> None:
        while True:
            await socket.send(json.dumps({"kind": "beat", "line": "good"}))
            with suppress(TimeoutError):
                await live_session.heard(socket, "nothing", patience=2)  # drains the socket

    async with device.live() as socket:
        beating = asyncio.create_task(beat(socket))
        try:
            yield
        finally:
            beating.cancel()


@asynccontextmanager
async def sitting(folder: Path) -> AsyncIterator[Sitting]:
    config = Config.load(settings(folder))
    terms = {"items": AGENDA[:2], "mode": "online", "kind": "extraordinary"}
    tokens = await live_session.settle(config, 6, **terms)
    async with AsyncExitStack() as stack:
        services = build_services(config)
        stack.callback(services.database.close)
        address = await stack.enter_async_context(live_session.application(config))
        devices = await stack.enter_async_context(live_session.persons(services, tokens, address))
        for device in devices.values():
            await stack.enter_async_context(connected(device))
        stack.enter_context(live_session.recorder(services))
        browser = await stack.enter_async_context(chromium())
        chair = await seat(browser, devices["p01"])
        session = Sitting(chair, devices, services)
        chair.page.on("request", session.note_command)
        yield session
        assert chair.troubles == []


async def opening(session: Sitting) -> None:
    await session.press_during("Khai mạc", session.lead("open"))
    await session.press_during("Cử thư ký", session.lead("name-secretary", person="p03"))
    await session.press_during("Bắt đầu điểm danh", session.lead("start-roll-call"))
    for person, device in session.devices.items():
        if person != "p01":
            await device.attend()
    async with session.step_stays("Xong điểm danh"):
        await red(session.chair, "Tôi có mặt")
        await expect(session.button("Tôi có mặt")).to_have_count(0)
    await session.press_during("Xong điểm danh", session.lead("finish-roll-call"))
    await session.press_during("Thông qua chương trình", session.lead("approve-agenda"))
    await session.press_during("Vào mục 1", session.lead("start-item", item="i1"))


async def discussion(session: Sitting) -> None:
    first, second = session.devices["p04"], session.devices["p05"]
    async with session.step_stays("Sang mục 2"):
        await first.give("ask-floor")
        await second.give("ask-floor")
        await session.press_during("Mời đồng chí 04", first.give("withdraw-floor"))
        await red(session.chair, "Mời đồng chí 05")
        await session.chair.sees("Đến lượt Đảng viên 05")
    async with session.step_stays("Sang mục 2"):
        await second.give("leave-floor")
        await expect(session.chair.step()).to_have_class(re.compile("primary"))


async def guest(session: Sitting) -> None:
    chair = session.chair
    name, clinic = "Lò Thị Hạnh", "Trạm y tế"
    await session.log(events.GuestInvited(GUEST, name, clinic, "speaker", "remote", ("i1",)), "p01")
    async with session.step_stays("Sang mục 2"):
        await session.log(events.GuestAsked(GUEST, name, clinic, ""), events.SYSTEM)
        admission = session.lead("answer-guest", guest=GUEST, admitted=True)
        await session.press_during("Mời khách vào", admission)
        await session.log(events.GuestEntered(GUEST), events.SYSTEM)
        await expect(chair.step_bar()).to_contain_text(f"Khách mời {name} đang chờ phát biểu")
    await chair.picture("bar-guest")

    await chair.press("Sang mục 2")
    await expect(chair.page.get_by_role("dialog")).to_contain_text(f"{name} chưa phát biểu")
    await chair.page.keyboard.press("Escape")
    assert (await session.devices["p01"].view())["current_item"] == "i1"
    await session.press_during("Mời khách Hạnh", session.lead("give-floor", person=GUEST))
    await session.press_during("Sang mục 2", session.lead("finish-item", item="i1"))


async def vote(session: Sitting) -> None:
    await session.press_during("Vào mục 2", session.lead("start-item", item="i2"))
    await red(session.chair, "Bắt đầu biểu quyết")
    await session.chair.vote("Tán thành")  # the chair's ballot has opened by itself
    async with session.step_stays("Kết thúc biểu quyết"):
        for person in ("p02", "p03", "p04"):
            await session.vote(person)
    await session.press_during("Kết thúc biểu quyết", session.vote("p05"))
    await red(session.chair, "Kết thúc và công bố")


async def closing(session: Sitting) -> None:
    await expect(session.button("Ghi kết luận")).to_be_visible()
    await red(session.chair, "Đọc biên bản")
    await expect(session.button("Hội nghị thông qua biên bản")).to_be_enabled()
    step = (await session.devices["p01"].view())["next"]["act"]
    agreement = session.lead(step["command"], **step["body"])
    await session.press_during("Hội nghị thông qua biên bản", agreement)
    await red(session.chair, "Bế mạc")
    await expect(session.button("Bế mạc")).to_have_count(0)


async def test_press_at_the_moment_of_a_change_does_nothing_at_any_step(tmp_path: Path):
    async with sitting(tmp_path) as session:
        for part in (opening, discussion, guest, vote, closing):
            await part(session)
        assert session.sent == [
            "check-in",
            "give-floor",
            "finish-item",  # answered with the question about the guest
            "open-vote",
            "cast-ballot",
            "close-vote",
            "announce",
            "finish-item",
            "conclude",
            "read-minutes",
            "close",
        ]
