"""Browser tests of data-saving modes, also at 48 kbit/s with 1 s round trip and 5 % loss."""

import re
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from playwright.async_api import expect

from tests.e2e.meeting import CALM, CHAIR
from tests.e2e.papers import attach_report, marks, paper
from tests.e2e.screens import PHONE, Screen, chromium
from tests.e2e.thin_line import LISTEN, SPEAKER, WIDTHS, behind_relay
from tests.support.drive import PATIENCE, press_next
from tests.support.stack import Stack, started
from tests.support.waiting import until

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(600),
    pytest.mark.slow(slice=8),
]


@pytest.fixture
def stack(tmp_path: Path) -> Iterator[Stack]:
    with started(tmp_path, CHIBO_MEDIA_WORKERS="1") as made:  # and so one UDP port
        yield made


@contextmanager
def within(seconds: float, what: str) -> Iterator[None]:
    began = time.monotonic()
    yield
    took = time.monotonic() - began
    print(f"{what}: {took:.1f} s")
    assert took < seconds, what


async def switch_to(screen: Screen, mode: str) -> None:
    await screen.press(re.compile("^Thêm"))
    await screen.press(re.compile("^Tiết kiệm mạng"))
    await screen.look("data-mode-dialog")
    await screen.page.get_by_role("dialog").get_by_role("button", name=mode).click()


async def shows(screen: Screen, fits: Callable[[list[int]], bool]) -> None:
    async def check() -> bool:
        return fits(await screen.page.evaluate(WIDTHS))

    await until(check, 60, "the videos did not take the mode's sizes")


async def test_data_saving_mode_switches_in_room_and_survives_reload(stack: Stack) -> None:
    ports = stack.media_port, int(stack.env["CHIBO_MEDIA_UDP_PORT"])
    async with behind_relay(stack, *ports) as session:
        sen, device_check = session.member, session.member.page.url
        await sen.press("Tôi đã sẵn sàng")
        await shows(sen, lambda widths: len(widths) == 2)  # the chair's and her own
        await switch_to(sen, SPEAKER)
        await shows(sen, lambda widths: widths == [160])
        await sen.page.reload()
        await sen.sees(SPEAKER)
        await shows(sen, lambda widths: widths == [160])
        await sen.look("data-mode-room")
        await switch_to(sen, LISTEN)
        await expect(sen.page.locator("video")).to_have_count(0)  # initials, not an empty tile
        await sen.page.goto(device_check)
        await sen.look("data-mode-remembered")
        await sen.press("Tôi đã sẵn sàng Chỉ nghe, như lần trước")
        await sen.hears()
        await switch_to(sen, "Xem mọi người")
        await shows(sen, lambda widths: len(widths) == 1 and widths[0] > 160)
        await sen.hears()
        assert sen.troubles + sen.complaints == []


async def test_chair_joining_with_only_speakers_video_has_microphone_on(stack: Stack) -> None:
    async with chromium(CALM) as browser:
        chair = await Screen.open(stack, browser, CHAIR, PHONE)
        await chair.sign_in()
        await chair.enter_as_chair()
        await chair.page.wait_for_url("**/chu-tri")
        await chair.page.goto(chair.page.url.replace("/chu-tri", "/vao"))
        await chair.sees("Bắt đầu")
        await shows(chair, bool)
        await chair.press(re.compile(f"^{SPEAKER}"))
        await expect(chair.button(re.compile("^Tiếng"))).to_contain_text("đang bật")


@pytest.mark.slow(slice=4)
async def test_member_hears_reads_and_votes_on_slow_lossy_connection(stack: Stack) -> None:
    ports = stack.media_port, int(stack.env["CHIBO_MEDIA_UDP_PORT"])
    async with behind_relay(stack, *ports) as session:
        sen, leader = session.member, session.members[0]
        await attach_report(leader)
        await sen.look("data-modes")
        for way in (session.line.up, session.line.down):
            way.rate, way.delay, way.loss = 48_000, 0.5, 0.05
        with within(60, "first sound"):
            await sen.press(re.compile(f"^{LISTEN}"))
            await sen.hears()
        with within(120, "roll call and paper"):
            await session.call_roll()
            await expect(paper(sen)).to_contain_text("BÁO CÁO THÁNG 11")
        await paper(session.chair).get_by_text("Nước sạch.").click()
        with within(20, "following the paper"):
            await marks(sen, "Nước sạch.")

        understood = await session.understood(30)
        print(f"STOI: {understood:.2f}")

        while (leader.view["motion"] or {}).get("state") != "open":
            asks = leader.view["next"]["act"]["code"] == "conclude"
            await press_next(leader, **({"text": "Chi bộ thống nhất."} if asks else {}))
        with within(45, "vote"):
            await sen.vote("Tán thành")
        await leader.until(lambda view: len(view["motion"]["ballots"]) == 1, PATIENCE)
        await sen.hears()
        assert understood > 0.75
        assert await sen.page.evaluate("peers.size") == 1, "the media connection was lost"
        assert sen.troubles + sen.complaints == []
