"""Interrupts a simulated iPhone in a real session, and measures the sound at both ends."""

import re
import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from dataclasses import dataclass

import pytest
from playwright.async_api import expect

from tests.e2e.iphone import IPHONE
from tests.e2e.meeting import CALM, CHAIR
from tests.e2e.screens import DESKTOP, LOUDNESS, Screen, chromium
from tests.e2e.thin_line import phone_behind
from tests.support.drive import join_headless
from tests.support.relay import Relay, relay
from tests.support.stack import Stack
from tests.support.waiting import until

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(400),
    pytest.mark.slow(slice=8),
]

MICROPHONE = re.compile("^Tiếng")
MAY_LOCK = "Màn hình có thể tự khóa."
WATCH_LOCK = """{
  const { request } = WakeLock.prototype;
  WakeLock.prototype.request = async function (type) {
    return window.lock = await request.call(this, type);
  };
}"""
AWAKE = "() => window.lock?.released === false"
# Collects in `labels` all that the button reads from now on.
WATCH_LABEL = """button => {
  window.labels = [];
  new MutationObserver(() => labels.push(button.textContent))
    .observe(button, { subtree: true, childList: true, characterData: true });
}"""


@dataclass(frozen=True, slots=True)
class Call:
    """A member's phone behind a relay, and the chair's console with an open microphone."""

    phone: Screen
    chair: Screen
    line: Relay

    async def inject(self, script: str) -> None:
        await self.phone.page.evaluate(script)

    async def microphone_reads(self, status: str) -> None:
        await expect(self.phone.button(MICROPHONE)).to_contain_text(status)

    async def both_hear(self, after: str) -> None:
        began = time.monotonic()
        await self.microphone_reads("đang bật")
        await self.chair.hears()
        await self.phone.hears()
        print(f"both hear within {time.monotonic() - began:.1f} s after {after}")


async def is_silent(screen: Screen) -> bool:
    """Listens for three seconds."""
    return bool(await screen.page.evaluate(LOUDNESS) < 0.01)


async def falls_silent(screen: Screen) -> None:
    await until(lambda: is_silent(screen), 30, f"{screen.person.name} still hears")


@pytest.fixture
async def call(stack: Stack) -> AsyncIterator[Call]:
    async with AsyncExitStack() as leaving:
        enter = leaving.enter_async_context
        session = (await join_headless(stack, CHAIR, leaving)).session_id
        line = await enter(relay(int(stack.env["CHIBO_MEDIA_UDP_PORT"])))
        phone = await phone_behind(line, stack, stack.media_port, leaving)
        chair = await Screen.open(stack, await enter(chromium(CALM)), CHAIR, DESKTOP)
        await phone.page.add_init_script(IPHONE)
        for screen, page in ((chair, "chu-tri"), (phone, "phong")):
            await screen.sign_in()
            await screen.page.add_init_script(WATCH_LOCK)
            await screen.page.evaluate(
                "([key, options]) => sessionStorage.setItem(key, JSON.stringify(options))",
                [
                    f"join:{session}",
                    {"camera": False, "microphone": screen is chair, "pictures": True},
                ],
            )
            await screen.page.goto(f"{screen.person.url.rstrip('/')}/phien/{session}/{page}")
        await phone.hears()
        yield Call(phone, chair, line)
        assert not phone.troubles + chair.troubles


async def check_screens_stay_awake(call: Call) -> None:
    await call.chair.page.wait_for_function(AWAKE)
    await call.phone.sees(MAY_LOCK)
    await call.phone.press("Giữ sáng")
    await call.phone.page.wait_for_function(AWAKE)
    await expect(call.phone.page.get_by_text(MAY_LOCK)).to_have_count(0)


async def check_listener_hears_after_a_call(call: Call) -> None:
    await call.inject("iphone.startCall()")
    await call.phone.button("Bấm để nghe tiếng").wait_for()
    await call.inject("iphone.endCall()")
    await call.phone.hears()

    await call.inject("iphone.startCall(); iphone.needsPress = true; iphone.endCall()")
    assert await is_silent(call.phone)
    await call.phone.press("Bấm để nghe tiếng")
    await call.phone.hears()
    await call.microphone_reads("đang tắt")


async def check_speaker_is_heard_after_interruptions(call: Call) -> None:
    await call.phone.press(MICROPHONE)
    await call.both_hear("switching on")

    await call.inject("iphone.startCall()")
    await call.microphone_reads("bị ngắt")
    await falls_silent(call.chair)
    await call.inject("iphone.endCall()")
    await call.phone.button("Bật lại tiếng").wait_for()
    await call.phone.picture("microphone-interrupted")
    await call.phone.press("Bật lại tiếng")
    await call.both_hear("a call and one press")

    await call.inject("iphone.hide(true); iphone.startCall()")
    await falls_silent(call.chair)
    await call.inject("iphone.endCall(); iphone.hide(false)")
    await call.both_hear("another app")

    await call.inject("iphone.unplugHeadset()")
    await call.phone.page.wait_for_timeout(1000)  # the old microphone's last sound has arrived
    await call.both_hear("a headset change")


async def check_drops_never_read_off(call: Call) -> None:
    await call.phone.button(MICROPHONE).evaluate(WATCH_LABEL)
    for cause, begin, end in (
        ("a network change", "iphone.closeSockets()", "dispatchEvent(new Event('online'))"),
        (
            "a locked screen",
            "iphone.hide(true); dispatchEvent(new Event('freeze'))",
            "iphone.hide(false)",
        ),
    ):
        call.line.up.down = call.line.down.down = True
        await call.inject(begin)
        await call.microphone_reads("đang nối")
        await falls_silent(call.chair)
        await call.line.move()
        call.line.up.down = call.line.down.down = False
        await call.inject(end)
        await call.both_hear(cause)
    labels = "".join(await call.phone.page.evaluate("labels"))
    assert "đang nối" in labels
    assert "đang tắt" not in labels


async def check_off_stays_off(call: Call) -> None:
    call.line.up.down = call.line.down.down = True
    await call.inject("iphone.closeSockets()")
    await call.microphone_reads("đang nối")
    await call.phone.press(MICROPHONE)
    await falls_silent(call.phone)
    call.line.up.down = call.line.down.down = False
    await call.phone.hears()
    await call.inject("iphone.hide(true); iphone.unplugHeadset(); iphone.hide(false)")
    assert await is_silent(call.chair)
    await call.microphone_reads("đang tắt")
    await call.phone.press(MICROPHONE)
    await call.both_hear("switching on again")


async def check_older_iphone_is_told_what_it_lacks(call: Call) -> None:
    page = call.phone.page
    await page.add_init_script("delete Navigator.prototype.wakeLock; delete window.OffscreenCanvas")
    await page.reload()
    await call.phone.hears()
    await call.phone.press_in_notice("Đã hiểu")
    await expect(page.get_by_text(MAY_LOCK)).to_have_count(0)
    await call.phone.press_control("Thiết bị")
    await expect(page.get_by_role("switch", name="Làm mờ nền")).to_be_disabled()
    await expect(page.get_by_label("Micrô", exact=True)).to_be_visible()
    await expect(page.get_by_label("Loa", exact=True)).to_have_count(0)
    await call.phone.picture("devices-of-an-older-iphone")


async def test_sound_returns_after_interruptions_and_off_stays_off(call: Call) -> None:
    await check_screens_stay_awake(call)
    await check_listener_hears_after_a_call(call)
    await check_speaker_is_heard_after_interruptions(call)
    await check_drops_never_read_off(call)
    await check_off_stays_off(call)
    await check_older_iphone_is_told_what_it_lacks(call)
