"""Runs the demo on a fake clock, counting clicks and taking screenshots for the guide."""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import Any

from PIL import Image, ImageDraw
from playwright.async_api import Browser

from server.demo.headless import HeadlessMember
from tests.e2e.screens import ARTEFACTS, DRAWN, STILL, Screen, chromium, screenshot
from tests.honest.demo_with_clocks import faked_clock
from tests.support.stack import CODE_SECONDS, Stack

GUIDE_PICTURES = Path("artifacts/guide")  # `make guide` copies them to docs/guide/images
COUNT_PRESSES = "addEventListener('pointerdown', () => notePress(), true)"


@dataclass(slots=True)
class Months:
    stack: Stack
    browser: Browser
    at: dict[str, Screen] = field(default_factory=dict)
    presses: dict[str, int] = field(default_factory=dict)
    pictures: set[str] = field(default_factory=set)
    offset: int = 0  # seconds from the machine's clock to the cell's

    def __getitem__(self, name: str) -> Screen:
        return self.at[name]

    async def go_on_to(self, moment: str) -> None:
        """Sets the clocks of both installations and of every browser."""
        self.offset = set_clock(self.stack, moment)
        for screen in self.at.values():
            await screen.context.clock.set_system_time(time.time() + self.offset)
        await asyncio.sleep(1.5)  # each process reads the clock's file once a second
        self.stack.kill("recorder")  # it counts steadily from its start, so it is started again

    async def arrive(self, name: str, size: Any) -> Screen:
        screen = self.at[name] = await Screen.open(self.stack, self.browser, name, size)
        self.presses[name] = 0

        def note_press() -> None:
            self.presses[name] += 1

        await screen.context.expose_function("notePress", note_press)
        await screen.context.add_init_script(COUNT_PRESSES)
        await screen.context.clock.set_system_time(time.time() + self.offset)
        await screen.page.reload()
        await screen.sign_in()
        return screen

    @asynccontextmanager
    async def counted(self, name: str, what: str, most: int) -> AsyncIterator[None]:
        before = self.presses[name]
        yield
        made = self.presses[name] - before
        print(f"{what}: {made} presses")
        assert 0 < made <= most

    @asynccontextmanager
    async def without_screens(self, names: list[str]) -> AsyncIterator[list[HeadlessMember]]:
        """Joins the named members to the newest session as headless clients."""
        async with AsyncExitStack() as leaving:
            members = []
            for name in names:
                account = await self.stack.account(name)
                leaving.push_async_callback(account.close)
                session = (await account.get("/api/sessions"))["sessions"][0]["id"]
                members.append(HeadlessMember(account, session))
                leaving.push_async_callback(members[-1].leave)
                await members[-1].join()
            yield members

    async def photograph(self, person: str, name: str) -> None:
        """Saves a screenshot of a person's page for the user guide."""
        page = self[person].page
        await page.wait_for_function(STILL)
        await page.evaluate(DRAWN)
        await screenshot(page, name)
        Image.open(ARTEFACTS / f"{name}.png").convert("RGB").save(
            GUIDE_PICTURES / f"{name}.webp", quality=70
        )
        self.pictures.add(f"{name}.webp")


def set_clock(stack: Stack, moment: str) -> int:
    """Sets the fake clock to about `moment`, in whole sign-in code periods. Returns the offset."""
    ahead = datetime.fromisoformat(f"{moment}+07:00").timestamp() - time.time()
    offset = round(ahead / CODE_SECONDS) * CODE_SECONDS
    new = stack.data / "clock.new"
    new.write_text(f"{offset:+d}")
    new.replace(stack.data / "clock")
    return offset


def draw_figure(file: Path) -> Path:
    """Writes a fake camera video of a silhouette; Chromium's pattern would puzzle a reader."""
    frame = Image.new("RGB", (320, 240), "#6b8794")
    pen = ImageDraw.Draw(frame)
    pen.ellipse((75, 160, 245, 330), "#26394a")
    pen.ellipse((118, 55, 202, 155), "#d6a67c")
    light, *colours = frame.convert("YCbCr").split()
    planes = light.tobytes() + b"".join(plane.resize((160, 120)).tobytes() for plane in colours)
    file.write_bytes(b"YUV4MPEG2 W320 H240 F5:1 Ip A1:1 C420jpeg\nFRAME\n" + planes)
    return file


@asynccontextmanager
async def months_from(data: Path, moment: str) -> AsyncIterator[Months]:
    await asyncio.to_thread(GUIDE_PICTURES.mkdir, parents=True, exist_ok=True)
    stack = Stack(data, **faked_clock(data / "clock"))
    offset = set_clock(stack, moment)
    camera = draw_figure(data / "camera.y4m")
    try:
        await asyncio.to_thread(stack.start)
        async with chromium(f"--use-file-for-fake-video-capture={camera}") as browser:
            yield Months(stack, browser, offset=offset)
    finally:
        await asyncio.to_thread(stack.stop)
