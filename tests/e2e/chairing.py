"""Chairs the demo's session in a browser, with headless members."""

import asyncio
import re
from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager

from playwright.async_api import expect

from server.demo.headless import HeadlessMember
from tests.e2e.meeting import DEPUTY, LOI, SECRETARY, SEN, THINH, WITHOUT_SCREEN, XUAN
from tests.e2e.screens import Screen
from tests.support.drive import everyone
from tests.support.stack import Stack

MEMBERS = (SECRETARY, DEPUTY, SEN, LOI, THINH, XUAN, *WITHOUT_SCREEN)
# The browser counts, so that no helper can press unnoticed.
COUNT = """() => {
  window.presses = 0;
  for (const kind of ['pointerdown', 'keydown']) addEventListener(kind, () => presses++, true);
}"""


@asynccontextmanager
async def joined(
    stack: Stack, names: Sequence[str] = MEMBERS
) -> AsyncIterator[list[HeadlessMember]]:
    async with AsyncExitStack() as leaving:

        async def join(name: str) -> HeadlessMember:
            account = await stack.account(name)
            leaving.push_async_callback(account.close)
            session = (await account.get("/api/sessions"))["sessions"][0]["id"]
            member = HeadlessMember(account, session)
            leaving.push_async_callback(member.leave)
            await member.join()
            return member

        yield await asyncio.gather(*map(join, names))


async def red(chair: Screen, label: str, *in_dialog: str) -> None:
    """Waits until the primary (red) button shows `label`, then presses it."""
    button = chair.page.locator(".button.primary:not(.busy)")
    await expect(button).to_have_text(re.compile(label))
    await button.click()
    for name in in_dialog:
        await chair.page.get_by_role("dialog").get_by_role("button", name=name).click()


async def score(chair: Screen) -> None:
    """Gives all judged criteria one level. None has points before that."""
    await red(chair, "Chấm điểm")
    fields = chair.page.get_by_role("dialog").get_by_role("spinbutton")
    await fields.first.wait_for()
    for field in await fields.all():
        await expect(field).to_have_value("")
    await chair.press("Đạt một nửa")
    await chair.picture("score-filled")
    await chair.press("Ghi vào biên bản")


async def vote(
    chair: Screen, members: list[HeadlessMember], start: str = "Bắt đầu biểu quyết"
) -> None:
    await red(chair, start)
    await everyone(members, "cast_ballot")
    await red(chair, "^ *Biểu quyết *$")
    await chair.vote("Tán thành")
    await expect(chair.step_bar()).to_contain_text("Mọi đồng chí có mặt đã biểu quyết")
    await red(chair, "Kết thúc biểu quyết")
    await red(chair, "Công bố kết quả")


async def answer_comments(leader: HeadlessMember) -> None:
    (draft,) = leader.view["drafts"]
    for key in list(draft["comments"]):
        await leader.command("answer-comment", item=draft["id"], comment=key, answer="answered")
