"""Benchmark of a secret election; two slow phones vote and form the counting board."""

import asyncio
import os
import tempfile
import time
from collections.abc import Awaitable, Mapping, Sequence
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from playwright.async_api import Browser, Page, expect

from server.demo.box_phone import BoxPhone, agreed_marks, box_motion
from server.demo.headless import HeadlessMember
from server.demo.seed import ELECTION
from tests.bench.cell import CHAIR, SECRETARY, Cell, large_cell
from tests.bench.results import Row
from tests.bench.slow_browser import computing_time, slowed
from tests.e2e.screens import PHONE, chromium, without_media
from tests.support import belenios_tool
from tests.support.boxes import keyed
from tests.support.drive import convene_online, everyone, give, press_next, start_roll_call
from voting import belenios

NAME = "boxes"
SIZES = (50, 150, 300)
SLOWER, NAMES, SEATS = 10, 9, 7
BOARD = ("sen", "loi")
LONGEST = 300  # seconds; a guard
# Timed inside the page, because Playwright's own searches are slowed down with it.
PRESS_AND_WAIT = """button => new Promise(done => {
  const begun = performance.now();
  new MutationObserver(() => {
    const heading = document.querySelector('dialog[open] h1');
    if (heading?.textContent.includes('Đã bỏ phiếu kín')) done(performance.now() - begun);
  }).observe(document.body, { childList: true, subtree: true, characterData: true });
  button.click();
})"""


def measure(sizes: Sequence[int] = SIZES) -> dict[str, Any]:
    results: dict[str, Any] = {"elections": []}
    for voters in sizes:
        with tempfile.TemporaryDirectory(prefix="chibo-bench-") as name:
            results["elections"].append(asyncio.run(_election(Path(name), voters)))
        print(as_table(results), flush=True)
    return results


async def _election(folder: Path, voters: int) -> dict[str, Any]:
    async with large_cell(folder, voters) as cell, chromium() as browser, AsyncExitStack() as stack:
        soon = (datetime.now(UTC) + timedelta(minutes=3)).isoformat()
        session = await convene_online(
            cell.accounts[CHAIR], title="Bầu cử", starts_at=soon, items=[ELECTION]
        )
        members = {
            slug: HeadlessMember(account, session)
            for slug, account in cell.accounts.items()
            if slug not in BOARD
        }
        for member in members.values():
            stack.push_async_callback(member.leave)
            await member.join()
        pages = [await _phone(browser, cell, slug, session) for slug in BOARD]
        chair = members[CHAIR]
        await _elect_board(cell, members, pages)
        normal = await computing_time(pages[0])
        async with slowed(browser, SLOWER):
            timings = await _vote(chair, list(members.values()), pages)
            timings["slower"] = round(await computing_time(pages[0]) / normal, 1)
        box = await BoxPhone(chair).election()
    return {"voters": voters, **timings, **_check_beside_peer(box, voters)}


async def _phone(browser: Browser, cell: Cell, slug: str, session: str) -> Page:
    """Opens the meeting room in a phone-sized page, without media."""
    account = cell.accounts[slug]
    context = await browser.new_context(viewport=PHONE, locale="vi-VN", reduced_motion="reduce")
    context.set_default_timeout(LONGEST * 1000)
    cookies = account.http.cookies.jar
    await context.add_cookies(
        [
            {"name": cookie.name, "value": cookie.value or "", "url": account.origin}
            for cookie in cookies
        ]
    )
    await without_media(context, session)
    page = await context.new_page()
    await page.goto(f"{account.origin}/phien/{session}/phong")
    return page


async def _press(page: Page, label: str) -> None:
    await page.get_by_role("button", name=label, exact=True).click()


async def _elect_board(cell: Cell, members: dict[str, HeadlessMember], pages: list[Page]) -> None:
    """Runs the session from its opening until the vote on the counting board closes."""
    chair, others = members[CHAIR], [member for slug, member in members.items() if slug != CHAIR]
    await start_roll_call(chair, members[SECRETARY].view["me"])
    await everyone(others, "check_in")
    await chair.check_in()
    for page in pages:
        await _press(page, "Có mặt")
        await page.get_by_text("Đã ghi nhận: đồng chí có mặt").wait_for()
    while await press_next(chair) != "start_item":
        pass
    board = [(await cell.accounts[slug].get(f"{chair.path}/view"))["me"] for slug in BOARD]
    item, names = chair.view["current_item"], [member.view["me"] for member in others[:NAMES]]
    await give(chair, "propose-matter", item=item, purpose="committee", names=names, seats=SEATS)
    await give(chair, "propose-matter", item=item, purpose="board", names=board)
    await press_next(chair)
    await everyone(others, "cast_ballot")
    await give(chair, "close-vote", motion=chair.view["motion"]["id"])


async def _seconds(work: Awaitable[Any]) -> float:
    begun = time.monotonic()
    await work
    return round(time.monotonic() - begun, 1)


async def _vote(
    chair: HeadlessMember, members: list[HeadlessMember], pages: list[Page]
) -> dict[str, Any]:
    async def stage(wanted: str, member: HeadlessMember = chair) -> None:
        await member.until(lambda view: bool(box_motion(view, wanted)), LONGEST)

    await give(chair, "announce", motion=chair.view["motion"]["id"])
    key = await _seconds(stage("ready"))
    motion = chair.view["motions"][0]["id"]
    await give(chair, "open-vote", motion=motion, seconds=1800)
    box = await BoxPhone(chair).election()

    async def cast(member: HeadlessMember) -> None:
        await stage("open", member)
        await BoxPhone(member).send(await asyncio.to_thread(_ballot, box))

    async def others_vote() -> None:
        for member in members:
            await cast(member)

    *presses, _ = await asyncio.gather(*map(_send_slip, pages), others_vote())
    await give(chair, "close-vote", motion=motion)
    closed = time.monotonic()
    for page in pages:
        await page.get_by_role("button", name="Mở hòm phiếu").wait_for()
    opening = asyncio.gather(*(_press(page, "Mở hòm phiếu") for page in pages), stage("counted"))
    count = await _seconds(opening)
    since_close = round(time.monotonic() - closed, 1)
    assert chair.view["motion"]["box"]["voted"] == len(members) + len(pages)
    return {"key": key, "ballot": max(presses), "count": count, "since_close": since_close}


def _ballot(box: belenios.Box) -> str:
    credential = belenios.make_credential(os.urandom)
    return belenios.make_ballot(box, agreed_marks(box.slip), credential, os.urandom)


async def _send_slip(page: Page) -> float:
    for row in range(NAMES - SEATS):
        await page.get_by_role("checkbox").nth(row).click()
    await _press(page, "Xem lại phiếu")
    send = page.get_by_role("button", name="Gửi phiếu kín", exact=True)
    await expect(send).to_be_enabled()
    return round(float(await send.evaluate(PRESS_AND_WAIT)) / 1000, 1)


def _check_beside_peer(like: belenios.Box, voters: int) -> dict[str, float]:
    """Times how long chibo and belenios-tool take to check all ballots of an election."""
    election = keyed(like.slip)
    ballots = [_ballot(election.box) for _ in range(voters)]
    begun = time.monotonic()
    for ballot in ballots:
        belenios.check_ballot(election.box, ballot)
    shares = election.shares(belenios.add_up(election.box, ballots))
    chibo_seconds = time.monotonic() - begun
    archive = belenios_tool.Archive(belenios.archive(election.box, ballots, shares, 0))
    with archive.folder() as folder:
        begun = time.monotonic()
        belenios_tool.run(folder, "election", "verify")
        return {"check": round(chibo_seconds, 1), "peer": round(time.monotonic() - begun, 1)}


def summary(results: Mapping[str, Any]) -> list[Row]:
    largest = max(results["elections"], key=lambda election: election["voters"])
    name = f"Checking {largest['voters']} secret ballots"
    return [Row(name, f"{largest['check']} s", f"Belenios: {largest['peer']} s")]


def as_table(results: Mapping[str, Any]) -> str:
    """Formats the results as a Markdown table, in seconds."""
    columns = {
        "voters": "voters",
        "slower": "phones slowed by",
        "key": "making the key",
        "ballot": "press to acknowledgement",
        "count": "opening the box to result",
        "since_close": "close to result",
        "check": "checking all ballots",
        "peer": "`belenios-tool election verify`",
    }
    rows = [
        columns.values(),
        *([str(election[key]) for key in columns] for election in results["elections"]),
    ]
    lines = [f"| {' | '.join(row)} |" for row in rows]
    return "\n".join([lines[0], "|---" * len(columns) + "|", *lines[1:]])
