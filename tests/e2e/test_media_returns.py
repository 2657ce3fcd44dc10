"""Browser test of recovery from blocked connections, a killed engine and a lost key."""

import json
import re
import time
from collections import Counter
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.async_api import Route, expect

from tests.e2e.meeting import CHAIR, other_act
from tests.e2e.new_key import (
    alarmed,
    asked,
    left_for_later,
    lied_to,
    lost_and_replaced,
    nothing_is_asked,
    the_room_goes_on,
)
from tests.e2e.screens import DESKTOP, PATIENCE, PHONE, Screen, chromium
from tests.support.stack import ROOT, Stack
from tests.support.starving import starved

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(400),
    pytest.mark.slow(slice=12),
]

MICROPHONE = re.compile("^Tiếng")
REMOTE = """() => [...document.querySelectorAll('video')]
  .filter(v => v.srcObject && v.getVideoPlaybackQuality().totalVideoFrames > 2)
  .flatMap(v => v.srcObject.getVideoTracks())
  .filter(t => !t.label.startsWith('fake')).map(t => t.id)"""


# Chunks that the room fetches after it has been shown.
LATER = {"room.svelte", "entrance", "stage"}
STYLED = "() => [...document.querySelectorAll('link[rel=stylesheet]')].every(link => link.sheet)"


async def a_line_that_drops(screen: Screen) -> Counter[str]:
    """Fails the first two requests for each lazily loaded room chunk. Returns request counts."""
    lost = Counter[str]()
    chunks = json.loads((ROOT / "web/dist/.vite/manifest.json").read_text()).values()
    later = [chunk for chunk in chunks if chunk.get("name") in LATER]
    files = {f"/{name}" for chunk in later for name in (chunk["file"], *chunk.get("css", ()))}

    async def lose(route: Route) -> None:
        path = urlsplit(route.request.url).path
        lost[path] += 1
        if lost[path] > 2:
            await route.fallback()
        else:
            await route.abort("internetdisconnected")

    await screen.page.route(lambda url: urlsplit(url).path in files, lose)
    return lost


# Makes the next COUNT media connections fail.
NETWORK = """(() => {
  window.refused = COUNT;
  window.WebSocket = new Proxy(WebSocket, {
    construct(real, [url, ...more]) {
      const refused = `${url}`.includes('/rtc') && window.refused-- > 0;
      return new real(refused ? `${url}`.replace('/rtc', '/x') : url, ...more);
    },
  });
})()"""


async def refuses(screen: Screen, count: int) -> None:
    await screen.page.add_init_script(NETWORK.replace("COUNT", str(count)))
    await screen.page.reload()


async def sees_another_picture(screen: Screen, known: list[str]) -> None:
    """Waits for video frames from a remote track whose id is not in `known`."""
    await screen.page.wait_for_function(
        f"known => ({REMOTE})().some(id => !known.includes(id))", arg=known, timeout=2 * PATIENCE
    )


THREE_LAYERS = "addEventListener('DOMContentLoaded', () => localStorage.removeItem('capture'))"
SENT = """(() => {
  const real = RTCRtpSender.prototype.setParameters;
  RTCRtpSender.prototype.setParameters = async function (given) {
    await real.call(this, given);
    if (this.track?.kind === 'video') window.layers = given.encodings.map(one => one.active);
  };
})()"""


PAUSED = "Hình tạm dừng để giữ tiếng"


async def a_full_machine_is_sent_less(stack: Stack, silent: Screen, watching: Screen) -> None:
    async with starved(stack.pid("media"), 0.6):
        only_small = "() => window.layers?.lastIndexOf(true) === 0"
        await silent.page.wait_for_function(only_small, timeout=PATIENCE)
        await expect(watching.page.get_by_text(PAUSED)).to_be_attached(timeout=PATIENCE)
        await watching.sees("Máy chủ hoặc đường truyền đang bận.")
        await watching.look("117-pictures-give-way")


async def all_pictures_are_back(silent: Screen, watching: Screen) -> None:
    await silent.page.wait_for_function("() => layers.every(Boolean)", timeout=PATIENCE)
    await expect(watching.page.get_by_text(PAUSED)).to_have_count(0, timeout=PATIENCE)


async def the_committee_has_another_key(
    stack: Stack, chair: Screen, sen: Screen, thinh: Screen
) -> str:
    """Replaces the committee's key and checks each device's reaction. Returns the fingerprint."""
    assert chair.context.browser
    await chair.sign_in()
    new = await lost_and_replaced(stack, chair.context.browser)
    await lied_to(thinh)
    await chair.enter_as_chair()
    await chair.press_step()  # from the opening on the committee signs what it is told
    await left_for_later(sen, new)
    await alarmed(thinh, "118-forged-key")
    await asked(chair, new, "118-new-key-console")
    await the_room_goes_on(sen)
    await sen.page.reload()
    await the_room_goes_on(sen)
    return new


async def ended_without_a_resolution(chair: Screen, sen: Screen, thinh: Screen) -> None:
    """Abandons the session and checks that the screens and the report give the reason."""
    await thinh.context.close()
    await other_act(chair, "Dừng hẳn buổi họp")
    await chair.page.get_by_label("Lý do").fill("Không còn ai dự họp")
    await chair.look("120-abandoning")
    await chair.page.get_by_role("dialog").get_by_role("button").last.click()
    await chair.sees("Chưa hết chương trình. Kết quả đã công bố")
    await chair.look("121-abandoned-console")
    await sen.sees("Buổi họp này dừng khi chưa hết chương trình.")
    await sen.sees("Không còn ai dự họp")
    await sen.look("122-abandoned")
    await chair.press("Xem văn bản và biên nhận")
    await chair.sees("BN 0001")
    await chair.sees(re.compile("Hội nghị dừng lúc .+, lý do .+: “Không còn ai dự họp"))
    await chair.look("123-after-abandoning")


async def test_audio_and_video_recover_after_media_engine_is_killed(tmp_path: Path):
    assert (ROOT / "web/dist/index.html").exists(), "the web bundle is not built: make setup"
    stack = Stack(tmp_path / "data", CHIBO_MEDIA_WORKERS="1")
    stack.start()
    try:
        async with chromium() as browser:
            sen = await Screen.open(stack, browser, "Lường Thị Sen", PHONE)
            thinh = await Screen.open(stack, browser, "Quàng Văn Thịnh", DESKTOP)
            lost = await a_line_that_drops(sen)
            await sen.page.add_init_script(THREE_LAYERS)  # who opens the camera first sets its size
            await refuses(sen, 1)
            await refuses(thinh, 1000)
            for screen in (sen, thinh):
                await screen.sign_in()
                await screen.enter_as_member()
            await thinh.sees("Mạng này chặn tiếng và hình.")
            await thinh.page.evaluate("window.refused = 0")
            shown = {}
            for screen in (sen, thinh):
                await sees_another_picture(screen, [])
                await screen.page.wait_for_function(STYLED)
                shown[screen] = await screen.page.evaluate(REMOTE)
            await thinh.press(MICROPHONE)
            await expect(thinh.button(MICROPHONE)).to_contain_text("đang bật")
            await sen.hears()
            assert {Path(path).suffix for path in lost} == {".js", ".css"}, lost
            await sen.page.evaluate(SENT)
            await a_full_machine_is_sent_less(stack, sen, thinh)
            await all_pictures_are_back(sen, thinh)
            await a_full_machine_is_sent_less(stack, sen, thinh)
            stack.kill("media")
            killed = time.monotonic()
            for screen in (sen, thinh):
                await sees_another_picture(screen, shown[screen])
            print(f"both pictures are back {time.monotonic() - killed:.1f} s after kill -9")
            # Nobody pressed anything: the microphone was carried over, and so was its being on.
            await sen.hears()
            await expect(thinh.button(MICROPHONE)).to_contain_text("đang bật")
            print(f"and the sound {time.monotonic() - killed:.1f} s after, at the latest")
            await all_pictures_are_back(sen, thinh)  # whatever the last engine had asked for
            chair = await Screen.open(stack, browser, CHAIR, DESKTOP)
            new = await the_committee_has_another_key(stack, chair, sen, thinh)
            await ended_without_a_resolution(chair, sen, thinh)
            await asked(sen, new, "118-new-key")
            await nothing_is_asked(chair)
            for screen in (chair, sen, thinh):
                assert not screen.troubles + screen.complaints
    finally:
        stack.stop()
