"""Browser test of live captions, and of searching and playing the transcript afterwards."""

import asyncio
import re
from contextlib import AsyncExitStack
from pathlib import Path

import pytest
from playwright.async_api import expect

from server.demo.headless import HeadlessMember
from server.demo.members import fresh_token
from signaling.client.member import SyntheticMember
from tests.e2e.meeting import CALM, CHAIR, DEPUTY
from tests.e2e.screens import PHONE, Screen, chromium
from tests.server.recordings.transcription.speaking import SAID, voice
from tests.support.drive import press_next
from tests.support.speech_model import TRANSCRIBING
from tests.support.stack import Stack
from tests.support.waiting import until

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(400),
    pytest.mark.slow(slice=12),
]
# `make words` has no other interface, and Chromium would find no way for media.
LOOPBACK = "--allow-loopback-in-peer-connection"


async def test_captions_appear_and_transcript_search_plays_recording(tmp_path: Path) -> None:
    stack = Stack(tmp_path / "data", **TRANSCRIBING)
    async with AsyncExitStack() as leaving:
        leaving.callback(stack.stop)
        await asyncio.to_thread(stack.start)
        account = await stack.account(CHAIR)
        leaving.push_async_callback(account.close)
        session = (await account.get("/api/sessions"))["sessions"][0]["id"]
        chair = await HeadlessMember(account, session).join()
        leaving.push_async_callback(chair.leave)
        url = (await account.post(f"{chair.path}/media-token"))["url"]
        speaker = SyntheticMember(url, fresh_token(chair), audio=voice(tmp_path / "voice"))
        leaving.push_async_callback(speaker.stop)
        await speaker.start()
        await press_next(chair)

        phone = await Screen.open(
            stack, await leaving.enter_async_context(chromium(CALM, LOOPBACK)), DEPUTY, PHONE
        )
        page, home = phone.page, phone.person.url.rstrip("/")
        sockets: list[str] = []
        page.on("websocket", lambda socket: sockets.append(socket.url))
        await page.add_init_script(SOCKETS)
        await phone.sign_in()
        await page.goto(f"{home}/phien/{session}")
        await phone.sees("được máy chép thành chữ")
        await phone.enter_as_member()
        await phone.press_control("Phụ đề")
        speaker.mute(False)
        captions = page.get_by_role("region", name="Phụ đề")
        await expect(captions).to_contain_text(re.compile(f"{CHAIR}:.*{SAID}", re.S | re.I))
        await phone.hears()  # captions come by a socket of their own, also without media
        opened = sum(url.endswith("/captions") for url in sockets)
        await chair.command("allow-chat", allowed=True)
        await phone.press_control("Nhắn tin")
        await phone.press("Đóng")
        await phone.look("170-captions")
        assert sum(url.endswith("/captions") for url in sockets) == opened  # whatever else changes
        await page.set_viewport_size(SHORT)
        controls = page.get_by_role("group", name="Điều khiển")
        await page.wait_for_function(
            "row => row.offsetHeight <= 100", arg=await controls.element_handle()
        )
        await page.wait_for_function(UNCOVERED, arg=await captions.element_handle())
        await page.set_viewport_size(PHONE)
        await phone.press("Đọc lại")
        sheet = page.get_by_role("dialog")
        await expect(sheet.get_by_role("region")).to_contain_text(SAID, ignore_case=True)
        await expect(sheet.get_by_role("group", name="Phụ đề")).to_contain_text(CHAIR)
        await phone.look("170-read-back")
        await page.keyboard.press("Escape")
        async with page.expect_response(re.compile(r"/missed\?down=")) as response:
            await page.evaluate(DROP)
        assert (await (await response.value).json())[
            "dropped"
        ]  # the words wait for a free processor
        await chair.command("abandon", reason="Chỉ thử phụ đề")
        await speaker.stop()

        async def written() -> bool:
            await asyncio.sleep(1)
            return (await account.get(f"{chair.path}/words"))["stage"] == "made"

        await until(written, 120)
        await page.goto(f"{home}/tim-kiem")
        await page.get_by_role("searchbox").fill("vao nguoi")
        await page.keyboard.press("Enter")
        hit = page.get_by_role("link").filter(has=page.locator("mark", has_text=SAID)).first
        await hit.wait_for()
        await phone.look("171-found")
        await hit.click()
        line = page.get_by_role("region", name="do máy chép").locator("li.current")
        await expect(line).to_contain_text(SAID, ignore_case=True)
        async with page.expect_response(re.compile(r"/words/lines/")):
            await line.get_by_role("button", name="Sửa chữ").click()
            settings = await phone.context.new_cdp_session(page)
            await settings.send("Page.setFontSizes", {"fontSizes": {"standard": 32}})
            assert await line.evaluate("line => line.scrollWidth <= line.clientWidth")
            await settings.send("Page.setFontSizes", {"fontSizes": {"standard": 16}})
            await page.keyboard.type(".\n")
        await phone.sees(f"{DEPUTY} đã sửa")
        await phone.look("172-transcript")
        await line.get_by_role("button", name="Nghe lúc").click()
        await page.wait_for_function(PLAYS)
        assert phone.troubles + phone.complaints == []


SHORT = {"width": 640, "height": 360}  # a phone on its side: 300 px for captions and controls
UNCOVERED = """box => {
  const {left, top, bottom} = box.getBoundingClientRect();
  return [top + 2, bottom - 2].every(y => box.contains(document.elementFromPoint(left + 9, y)));
}"""
SOCKETS = """window.sockets = [];
WebSocket = class extends WebSocket { constructor(...all) { super(...all); sockets.push(this) } }"""
DROP = "sockets.filter(one => one.url.includes('/api/')).forEach(one => one.close())"
PLAYS = """() => [...document.querySelectorAll('audio')]
  .some(one => !one.paused && one.played.length && one.webkitAudioDecodedByteCount > 0)"""
