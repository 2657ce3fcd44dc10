"""Browser test of background blur (every sent frame), picture-in-picture and mute-all."""

import os
import re
import signal
from collections.abc import AsyncIterator, Awaitable, Callable
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.async_api import expect

from tests.e2e.eyes import barriers
from tests.e2e.meeting import CHAIR, SEN
from tests.e2e.screens import DESKTOP, Screen, chromium
from tests.support.stack import Stack

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(400),
    pytest.mark.slow(slice=8),
]

TWO_CAMERAS = "--use-fake-device-for-media-stream=device-count=2,fps=10"
# Chromium's fake camera writes a clock into the top left corner. `sent` gets, for each frame of a
# track while a sender holds it, the steepest step between two neighbouring pixels there.
WATCH_SENDERS = """(() => {
  window.sent = [];
  const pen = new OffscreenCanvas(320, 180).getContext('2d', {willReadFrequently: true});
  function sharpness(frame) {
    pen.drawImage(frame, 0, 0, 320, 180);
    const {data} = pen.getImageData(0, 0, 110, 30);
    let most = 0;
    for (let at = 5; at < data.length; at += 4)
      if ((at - 1) % 440) most = Math.max(most, Math.abs(data[at] - data[at - 4]));
    return most;
  }
  async function watch(sender, track) {
    if (track?.kind !== 'video') return;
    for await (const frame of new MediaStreamTrackProcessor({track, maxBufferSize: 50}).readable) {
      if (sender.track === track && track.readyState === 'live') sent.push(sharpness(frame));
      frame.close();
    }
  }
  const {addTransceiver} = RTCPeerConnection.prototype, {replaceTrack} = RTCRtpSender.prototype;
  RTCPeerConnection.prototype.addTransceiver = function (track, ...more) {
    const made = addTransceiver.call(this, track, ...more);
    watch(made.sender, track);
    return made;
  };
  RTCRtpSender.prototype.replaceTrack = function (track) {
    watch(this, track);
    return replaceTrack.call(this, track);
  };
  // In the same task as the press: from here on, blur is chosen.
  addEventListener('change', ({target}) => target.role === 'switch' && (sent.length = 0), true);
})()"""
SHARP, BLURRED = 60, 20
CAMERA, MICROPHONE = re.compile("^Hình"), re.compile("^Tiếng")
FLOATING = "document.pictureInPictureElement?.getVideoPlaybackQuality().totalVideoFrames > 20"


@pytest.fixture
async def screens(tmp_path: Path) -> AsyncIterator[tuple[Screen, Screen]]:
    stack = Stack(tmp_path / "data", CHIBO_MEDIA_WORKERS="1")
    stack.start()
    try:
        async with chromium(TWO_CAMERAS, "--enable-unsafe-swiftshader") as browser:
            yield (
                await Screen.open(stack, browser, SEN, DESKTOP),
                await Screen.open(stack, browser, CHAIR, DESKTOP),
            )
    finally:
        stack.stop()


async def more_frames(sen: Screen) -> list[int]:
    """Waits for eight more non-black frames and returns the sharpness of all frames sent."""
    lit = "sent.filter(step => step > 0).length"
    await sen.page.wait_for_function(f"() => {lit} >= {await sen.page.evaluate(lit) + 8}")
    return list(await sen.page.evaluate("sent"))


async def in_devices(sen: Screen, act: Callable[[], Awaitable[object]]) -> None:
    await sen.press_control("Thiết bị, nền")
    await act()
    await sen.press("Xong")


async def test_background_blur_leaks_no_sharp_frame_and_chair_mutes_all(
    screens: tuple[Screen, Screen],
) -> None:
    sen, chair = screens
    page, switch = sen.page, sen.page.get_by_role("switch", name="Làm mờ nền")
    urls: list[str] = []
    sen.context.on("request", lambda request: urls.append(request.url))
    await page.add_init_script(WATCH_SENDERS)
    await page.reload()
    await sen.sign_in()
    await sen.enter_as_member()
    assert min((await more_frames(sen))[-5:]) > SHARP, "the measure tells a sharp frame"
    assert not [url for url in urls if url.endswith((".wasm", ".tflite"))]

    await check_camera_stays_off_when_blur_fails(sen)
    await sen.press("Thử lại")
    assert max(await more_frames(sen)) < BLURRED, "from the first frame"
    await sen.picture("blurred-desktop")
    await in_devices(sen, lambda: page.get_by_label("Máy ảnh", exact=True).select_option(index=2))
    assert max(await more_frames(sen)) < BLURRED, "with another camera"
    await page.keyboard.press("Alt+v")
    await expect(sen.button(CAMERA)).to_contain_text("đang tắt")
    await sen.press(CAMERA)
    assert max(await more_frames(sen)) < BLURRED, "switched off and on"
    sen.stack.kill("media")
    await expect(sen.button(CAMERA)).not_to_contain_text("đang bật")
    await expect(sen.button(CAMERA)).to_contain_text("đang bật")
    assert max(await more_frames(sen)) < BLURRED, "after a reconnect"
    await page.reload()
    assert max(await more_frames(sen)) < BLURRED, "after a reload"

    await chair.sign_in()
    await chair.enter_as_chair()
    await chair.sees_moving_pictures()
    await chair.press_control("Cửa sổ nổi")
    await chair.page.wait_for_function(f"() => {FLOATING}")
    await all_are_muted(sen, chair)
    await hall_is_told_when_it_is_unheard(chair)

    await in_devices(sen, switch.uncheck)
    assert max(await more_frames(sen)) > SHARP
    await page.goto(page.url.replace("/phong", "/vao"))
    await switch.check()
    await sen.press("Tôi đã sẵn sàng")
    assert max(await more_frames(sen)) < BLURRED, "chosen in the device test"

    hosts = {urlsplit(url).hostname for url in urls if url.startswith("http")}
    assert hosts <= {urlsplit(page.url).hostname, "localhost", "127.0.0.1"}
    assert not sen.troubles + chair.troubles


async def check_camera_stays_off_when_blur_fails(sen: Screen) -> None:
    await sen.context.route("**/*.tflite", lambda route: route.abort())
    await sen.press_control("Thiết bị, nền")
    await sen.page.get_by_role("switch", name="Làm mờ nền").check()
    await expect(sen.button("Bật hình, không làm mờ")).to_be_visible()
    await sen.picture("blur-failed-desktop")
    await sen.press("Để hình tắt")
    await sen.press("Xong")
    await expect(sen.button(CAMERA)).to_contain_text("đang tắt")
    await sen.press(CAMERA)
    await expect(sen.button("Thử lại")).to_be_visible()
    assert await sen.page.evaluate("sent") == []
    await sen.context.unroute("**/*.tflite")


async def all_are_muted(sen: Screen, chair: Screen) -> None:
    await sen.press(MICROPHONE)
    await chair.hears()
    await chair.press_control("Tắt tiếng tất cả")
    await sen.sees("Chủ trì đã tắt tiếng của đồng chí.")
    await expect(sen.button(MICROPHONE)).to_contain_text("đang tắt")
    await expect(chair.button(MICROPHONE)).to_contain_text("đang bật")
    await sen.picture("muted-desktop")
    await sen.press(MICROPHONE)
    await chair.hears()
    await expect(sen.page.get_by_text("Chủ trì đã tắt tiếng")).to_have_count(0)
    await chair.press(MICROPHONE)
    await expect(chair.button(MICROPHONE)).to_contain_text("đang tắt")
    await chair.page.reload()
    await chair.hears()
    await expect(chair.button(MICROPHONE)).to_contain_text("đang tắt")


async def hall_is_told_when_it_is_unheard(chair: Screen) -> None:
    await chair.press("Lấy mã cho máy chung")
    code = await chair.page.locator("p.code").inner_text()
    hall = await chair.context.new_page()
    await hall.goto(chair.person.url.rstrip("/") + "/phong-hop")
    await hall.get_by_label("Mã ghép máy").fill(code)
    await hall.get_by_role("button", name="Ghép máy này").click()
    await expect(hall.get_by_role("button", name=MICROPHONE)).to_contain_text("đang bật")
    chair.stack.hold("media")
    try:
        await expect(hall.get_by_text("không được ghi âm")).to_be_visible(timeout=10_000)
    finally:
        os.kill(chair.stack.pid("media"), signal.SIGCONT)
    await expect(hall.get_by_text("Mời đồng chí nói lại")).to_be_visible(timeout=30_000)
    await hall.get_by_role("button", name="Đã hiểu").click()
    await chair.press_control("Tắt tiếng tất cả")
    await expect(hall.get_by_role("alert")).to_contain_text("Chủ trì đã tắt tiếng phòng họp.")
    assert await barriers(hall, "color-contrast") == []
    await chair.press("Ngắt máy này")
    await expect(hall.get_by_label("Mã ghép máy")).to_be_visible()
    await hall.close()
