"""The participants of a hybrid session in a browser test, with or without a browser."""

import re
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from dataclasses import dataclass, field
from typing import Any

from playwright.async_api import Browser, Locator
from playwright.async_api import Error as PlaywrightError

from server.demo.headless import HeadlessMember
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.support.stack import Stack

CHAIR, DEPUTY, SECRETARY = "Lò Văn Chung", "Hà Thị Mến", "Vi Thị Duyên"
SEN, LOI, THINH, XUAN, PAO = (
    "Lường Thị Sen",
    "Cầm Bá Lợi",
    "Quàng Văn Thịnh",
    "Tòng Thị Xuân",
    "Giàng A Páo",
)
WATCHER = "Tòng Thị Mai"
WITHOUT_SCREEN = (WATCHER, "Trần Thị Bích Ngọc", "Bạc Cầm Minh", "Sùng A Tủa", "Lò Thị Hoan")


# Seven pages draw their videos without a graphics card.
CALM = "--use-fake-device-for-media-stream=fps=5"


@dataclass(slots=True)
class Meeting:
    """All participants of the session: `at` have a browser, `quiet` are headless clients."""

    stack: Stack
    browser: Browser
    at: dict[str, Screen] = field(default_factory=dict)
    quiet: dict[str, HeadlessMember] = field(default_factory=dict)
    hall: Screen | None = None
    screens: list[Screen] = field(default_factory=list)  # also of those who have gone
    told: dict[str, Any] = field(default_factory=dict)  # to the device
    lying: bool = False  # the server's history changes under Sen's eyes

    def __getitem__(self, name: str) -> Screen:
        return self.at[name]

    @property
    def watcher(self) -> HeadlessMember:
        return self.quiet[WATCHER]

    @property
    def view(self) -> dict[str, Any]:
        return self.watcher.view

    def person(self, name: str) -> dict[str, Any]:
        return next(person for person in self.view["people"] if person["name"] == name)

    async def until(self, holds: Any, seconds: float = 60) -> None:
        await self.watcher.until(holds, seconds)

    async def until_person(self, name: str, seconds: float = 60, **facts: Any) -> None:
        def holds(view: dict[str, Any]) -> bool:
            person = next(entry for entry in view["people"] if entry["name"] == name)
            return all(person[key] == value for key, value in facts.items())

        await self.until(holds, seconds)

    async def sit(self, name: str, size: Any) -> Screen:
        self.at[name] = screen = await Screen.open(self.stack, self.browser, name, size)
        self.screens.append(screen)
        return screen


@asynccontextmanager
async def gathered(stack: Stack) -> AsyncIterator[Meeting]:
    async with AsyncExitStack() as leaving:
        meeting = Meeting(stack, await leaving.enter_async_context(chromium(CALM)))
        for name in WITHOUT_SCREEN:
            account = await stack.account(name)
            leaving.push_async_callback(account.close)
            session = (await account.get("/api/sessions"))["sessions"][0]["id"]
            member = meeting.quiet[name] = HeadlessMember(account, session)
            leaving.push_async_callback(member.leave)
            await member.join()
        for name, size in ((CHAIR, DESKTOP), (SECRETARY, DESKTOP), (SEN, PHONE), (LOI, PHONE)):
            await (await meeting.sit(name, size)).sign_in()
        try:
            yield meeting
        except BaseException:
            for name, screen in meeting.at.items():
                with suppress(PlaywrightError):
                    await screen.picture(f"failed-{name}")
            raise


async def panel(leader: Screen, name: str) -> Locator:
    """Opens a panel of the console from its rail, unless it is open."""
    await leader.step_bar().wait_for()  # the member's room has a rail too
    label = "Có mặt" if name == "Người dự" else name
    button = leader.page.get_by_role("navigation").get_by_role("button", name=label)
    if await button.get_attribute("aria-expanded") == "false":
        await button.click()
    return leader.page.get_by_role("region", name=name, exact=True)


async def act_on(leader: Screen, name: str, act: str) -> None:
    """Expands a person's row in the people panel and presses an action button."""
    people = await panel(leader, "Người dự")
    line = people.get_by_role("listitem").filter(has_text=name).first
    unfold = line.get_by_role("button").first
    if await unfold.get_attribute("aria-expanded") == "false":
        await unfold.click()
    await line.get_by_role("button", name=act).first.click()


async def other_act(chair: Screen, act: str) -> None:
    """Presses an action in the chair's menu of other actions."""
    await chair.press(re.compile("việc khác$", re.I))
    await chair.page.get_by_role("dialog").get_by_role("button", name=act).click()
