"""Tests that speech lost in an outage is uploaded later and recorded exactly once."""

import asyncio
import math
import re
import statistics
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest
from playwright.async_api import expect

from server.demo.headless import HeadlessMember
from tests.e2e.meeting import CALM, CHAIR, SECRETARY, SEN
from tests.e2e.playback import seek
from tests.e2e.screens import DESKTOP, PATIENCE, Screen, chromium
from tests.e2e.sentences import LENGTH, WINDOW, microphone, sentences_in
from tests.e2e.thin_line import phone_behind
from tests.support.drive import give, join_headless, start_roll_call
from tests.support.proof import OFFICER, audited_at_committee, check_verified
from tests.support.relay import Relay, relay
from tests.support.stack import Stack
from tests.support.waiting import until

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(1000),
    pytest.mark.slow(slice=4),
]

MICROPHONE = re.compile("^Tiếng")
KEEPING, CUT_OFF = "Máy lưu tạm lời nói", "Hội nghị không nghe thấy đồng chí"
SEND, SENT = "Gửi vào bản ghi", "Đã gửi vào bản ghi."
DOUBLE_TAP = 0.8  # seconds after which a press at the same place counts again
SMALL_PHONE = {"width": 360, "height": 740}
# When each stored block begins, in seconds.
STORED = """async () => {
  const name = (await caches.keys()).find(one => one.startsWith('chibo-speech'));
  const keys = name ? await (await caches.open(name)).keys() : [];
  return keys.map(one => one.url.split('/').pop() / 1000).filter(Boolean);
}"""
# Defines `unplug`, which ends the tracks whose sound is being read.
HEADSET = """{
  const audio = AudioContext.prototype, { createMediaStreamSource } = audio, read = [];
  audio.createMediaStreamSource = function (stream) {
    read.push(...stream.getTracks());
    return createMediaStreamSource.call(this, stream);
  };
  window.unplug = () => read.forEach(track => track.stop());
}"""


@dataclass(slots=True)
class Turn:
    """A member's speaking turn, with the expected outcome for each numbered test sentence."""

    sen: Screen
    chair: HeadlessMember
    line: Relay
    zero: float
    presses: int = 0
    uploads: list[str] = field(default_factory=list)  # the format of each piece
    spoken: set[int] = field(default_factory=set)
    late: set[int] = field(default_factory=set)
    private: set[int] = field(default_factory=set)

    @contextmanager
    def outage(self) -> Iterator[None]:
        """Silently drops every packet in both directions during the block."""
        self.line.up.down = self.line.down.down = True
        yield
        self.line.up.down = self.line.down.down = False

    @asynccontextmanager
    async def noting(self, *sets: set[int]) -> AsyncIterator[None]:
        """Adds to each set the numbers of the test sentences spoken wholly within the block."""
        first = math.ceil(time.time() - self.zero + 0.2)
        yield
        for numbers in sets:
            numbers.update(range(first, math.floor(time.time() - self.zero - 0.2)))

    async def speak(self, seconds: float, *sets: set[int]) -> None:
        async with self.noting(*sets):
            await asyncio.sleep(seconds)

    async def stored(self) -> set[int]:
        return {math.floor(at - self.zero) for at in await self.sen.page.evaluate(STORED)}

    async def erased(self) -> None:
        async def empty() -> bool:
            return not await self.stored()

        await until(empty, 60, "the device's copy was not erased")

    async def send(self) -> None:
        """Uploads the buffered speech, pressing again if more audio was lost meanwhile."""
        sent = self.sen.page.get_by_text(SENT)
        while await self.sen.button(SEND).is_visible() or not await sent.count():
            await self.sen.press(SEND)
            self.presses += 1
            await expect(self.sen.button(SEND)).to_be_hidden()
            await asyncio.sleep(DOUBLE_TAP)
            await sent.or_(self.sen.button(SEND)).wait_for(state="attached", timeout=3 * PATIENCE)


@pytest.fixture
async def turn(stack: Stack) -> AsyncIterator[Turn]:
    async with AsyncExitStack() as leaving:
        chair = await join_headless(stack, CHAIR, leaving)
        secretary = await join_headless(stack, SECRETARY, leaving)
        line = await leaving.enter_async_context(relay(int(stack.env["CHIBO_MEDIA_UDP_PORT"])))
        sen = await phone_behind(line, stack, stack.media_port, leaving)
        turn = Turn(sen, chair, line, time.time())
        await sen.page.add_init_script(microphone(turn.zero))
        await sen.page.add_init_script(HEADSET)
        await sen.page.set_viewport_size(SMALL_PHONE)
        await sen.page.reload()

        def note(request: Any) -> None:
            if request.method == "POST" and request.url.endswith("/late-speech"):
                turn.uploads.append(request.post_data_json["format"])

        sen.page.on("request", note)
        await sen.sign_in()
        await sen.enter_as_member()
        camera = sen.button(re.compile("^Hình"))
        await expect(camera).to_contain_text("đang bật")
        await camera.click()  # a busy machine would skip sound for it
        await sen.press(MICROPHONE)
        await start_roll_call(chair, secretary.view["me"])
        await sen.press("Có mặt")
        await chair.until(lambda view: row_of_sen(view)["checked_in"], 60)
        await chair.until(lambda view: view["recorder"]["state"] == "recording", 60)
        await expect(sen.button(MICROPHONE)).to_contain_text("đang bật")
        await asyncio.sleep(2)
        assert not await turn.stored(), "an open microphone without the floor"
        await give(chair, "give-floor", person=row_of_sen(chair.view)["id"])
        await sen.sees(KEEPING)
        yield turn
        assert sen.troubles + sen.complaints == []


def row_of_sen(view: dict[str, Any]) -> dict[str, Any]:
    return next(person for person in view["people"] if person["name"] == SEN)


def began(recording: dict[str, Any]) -> float:
    return datetime.fromisoformat(recording["started_at"]).timestamp()


async def check_committees_copy(turn: Turn, stack: Stack, folder: Path) -> dict[str, Any]:
    """Checks that the committee's recording has each sentence once and on time; returns it."""
    session = turn.chair.session_id
    await turn.chair.until(lambda view: view["delivery"]["state"] == "acknowledged", 120)
    verdict, export = await audited_at_committee(stack, folder, session)
    assert verdict["intact"], verdict
    await check_verified(export)
    officer, path = await stack.account(OFFICER), f"/api/officer/sessions/{session}"
    try:
        await officer.post(f"{path}/purpose", purpose="Kiểm tra lời nói gửi sau")
        recording = await officer.get(f"{path}/recording")
        sen = row_of_sen(turn.chair.view)["id"]
        heard = await sentences_in(officer, [t for t in recording["tracks"] if t["person"] == sen])
    finally:
        await officer.close()

    shift = began(recording) - turn.zero
    shares = {n: round(len(heard[n]) * WINDOW / 2 / LENGTH, 2) for n in turn.spoken}
    assert not {n: share for n, share in shares.items() if not 0.6 < share < 1.3}, "each once"
    middles = {n: statistics.median(hit.at for hit in heard[n]) for n in turn.spoken}
    errors = {n: round(at + shift - n - LENGTH / 2, 2) for n, at in middles.items()}
    assert not {n: error for n, error in errors.items() if abs(error) > 0.4}, "each at its time"
    late = {n for n in turn.spoken if all(hit.late for hit in heard[n])}
    assert set() < turn.late <= late < turn.spoken
    marks = [mark for mark in recording["marks"] if mark["kind"] == "late"]
    for n in late:
        assert any(mark["at_ms"] <= 1000 * middles[n] <= mark["end_ms"] for mark in marks), n
    assert turn.private
    assert not {n: heard[n] for n in turn.private if heard[n]}, f"muted or discarded; {shift=}"
    print(
        f"{len(shares)} sentences, {len(late)} late, {turn.presses} presses; "
        f"{min(shares.values())} to "
        f"{max(shares.values())} of each, {min(errors.values())} to {max(errors.values())} s off"
    )
    return dict(recording)


@pytest.mark.slow(slice=15)
async def test_speech_buffered_in_outage_can_be_uploaded_after_session_ends(
    turn: Turn, stack: Stack, tmp_path: Path
) -> None:
    sen = turn.sen
    await sen.press_control("Tài liệu")
    await turn.speak(3, turn.spoken)
    with turn.outage():
        async with turn.noting(turn.spoken, turn.late):
            await expect(sen.page.get_by_role("dialog")).to_contain_text(CUT_OFF)
            await sen.picture("188-cut-off-while-reading")
            await sen.press("Đóng")
            await sen.sees(CUT_OFF)
            await sen.sees("Lượt nói của đồng chí")
            await expect(sen.button("Tắt tiếng, ngừng lưu")).to_be_in_viewport()
            await asyncio.sleep(1)
        await expect(sen.button(MICROPHONE)).to_contain_text("đang nối")
        await sen.press("Tôi nói xong")
        await sen.sees("Đang báo đã nói xong")
        await expect(sen.button(MICROPHONE)).to_contain_text("đang tắt")
        await turn.speak(3, turn.private)
        assert not await turn.stored() & turn.private
    await sen.button(SEND).wait_for()
    await give(turn.chair, "abandon", reason="Chỉ thử đường truyền")
    await sen.sees("Gửi được đến")
    await sen.page.reload()
    await sen.sees("Gửi được đến")
    await sen.picture("186-after-the-close")
    await sen.button("Xóa").dblclick()
    await asyncio.sleep(DOUBLE_TAP)
    await sen.button("Giữ lại").dblclick()  # the button that sends takes its place
    await asyncio.sleep(DOUBLE_TAP)
    await expect(sen.button(SEND)).to_be_visible()
    assert not turn.uploads
    await turn.send()
    assert turn.presses == 1
    await turn.erased()
    await check_committees_copy(turn, stack, tmp_path)


async def listens_with_a_closed_microphone(turn: Turn) -> None:
    sen = turn.sen
    await sen.press_in_notice("Nghe lại")
    await expect(sen.button(MICROPHONE)).to_contain_text("tạm dừng")
    await turn.speak(3, turn.private)
    await sen.picture("183-listening")
    await sen.press("Dừng nghe")
    await expect(sen.button(MICROPHONE)).to_contain_text("đang bật")
    await sen.sees(KEEPING)


async def mutes_and_discards_while_the_chair_moves_on(turn: Turn, console: Screen) -> None:
    sen, sent = turn.sen, len(turn.uploads)
    muted, unplugged = set[int](), set[int]()
    with turn.outage():
        await turn.speak(25, turn.private)  # until the media room is gone
        await sen.picture("181-cut-off")
        await sen.press(MICROPHONE)
        await turn.speak(4, muted, turn.private)
        await sen.press(MICROPHONE)
        await sen.sees("Máy vẫn giữ lời đồng chí nói")
        assert not await turn.stored() & muted
        await sen.page.evaluate("unplug()")
        await turn.speak(2, turn.private)
        await turn.speak(8, unplugged, turn.private)
        assert await turn.stored() & unplugged, "the phone's own microphone takes over"
        await console.sees(f"Đang mất tiếng của đồng chí {SEN}")
        await give(turn.chair, "end-floor")
        await turn.speak(5, turn.private)
    await sen.button(SEND).wait_for()
    await sen.look("184-offer")
    await sen.page.reload()
    await sen.press_in_notice("Xóa")
    await asyncio.sleep(DOUBLE_TAP)
    await sen.press("Xóa hẳn")
    await sen.sees("Lời nói sau lúc đó không được ghi.")
    await turn.erased()
    assert len(turn.uploads) == sent
    await console.button("Mời nói lại").wait_for()
    await console.look("185-not-heard")
    await console.press("Mời nói lại")
    await sen.sees("Mời đồng chí phát biểu")
    assert console.troubles + console.complaints == []


async def is_asked_to_repeat_a_drop_after_the_chairs_mute(turn: Turn, console: Screen) -> None:
    sen = turn.sen
    await give(turn.chair, "mute", person=row_of_sen(turn.chair.view)["id"], source="microphone")
    await asyncio.sleep(2)
    await sen.press("Bật tiếng để nói")
    await turn.speak(5)
    with turn.outage():
        await turn.speak(8, turn.private)
        await console.sees("Lượt này đã bị tắt tiếng nên không gửi bù được.")
    await sen.sees("Lần này máy không giữ được. Xin nói lại.")
    await sen.picture("189-not-kept")


async def test_recording_has_speech_without_gaps_or_duplicates_after_outages(
    turn: Turn, stack: Stack, tmp_path: Path
) -> None:
    sen = turn.sen
    await sen.picture("180-keeping")
    for seconds in (2, 30, 120):
        sent = len(turn.uploads)
        async with turn.noting(turn.spoken):
            await turn.speak(4)
            with turn.outage():
                await turn.speak(seconds, turn.late if seconds > 2 else set())
            await sen.button(SEND).wait_for()
            await turn.speak(2)
        assert len(turn.uploads) == sent, "nothing goes without the press"
        if seconds == 30:
            await sen.picture("182-offer")
            await listens_with_a_closed_microphone(turn)
            await sen.page.evaluate("window.encoder = AudioEncoder; delete window.AudioEncoder")
        await turn.send()
        await sen.page.evaluate("void (window.AudioEncoder ??= encoder)")
    assert set(turn.uploads) == {"ogg", "wav"}

    async with chromium(CALM) as browser:
        console = await Screen.open(stack, browser, CHAIR, DESKTOP)
        await console.sign_in()
        await console.enter_as_chair()
        await mutes_and_discards_while_the_chair_moves_on(turn, console)
        await is_asked_to_repeat_a_drop_after_the_chairs_mute(turn, console)
        await give(turn.chair, "abandon", reason="Chỉ thử đường truyền")
        await console.sees(re.compile(f"Bản ghi còn thiếu .+ tiếng của đồng chí {SEN}"))
        await console.picture("189-unsent")
        recording = await check_committees_copy(turn, stack, tmp_path)
        home = console.person.url.rstrip("/")
        await console.page.goto(f"{home}/phien/{turn.chair.session_id}/ban-ghi")
        last = turn.zero + max(turn.late) - began(recording)
        await seek(console, round(1000 * (last - 5)))
        await console.sees(f"Lời gửi sau của đồng chí {SEN}. Lúc đó hội nghị không nghe được.")
        await console.sees("có thể còn được gửi bù đến")
        await console.picture("187-player")
