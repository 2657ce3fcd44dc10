"""Browser test of the preview, the sound check, a silent speaker and a tab shared with sound."""

import asyncio
import re
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from playwright.async_api import Browser, async_playwright, expect
from sqlalchemy import select

from server.demo.headless import HeadlessMember
from server.demo.run import make_plans
from server.store.database import Database
from server.store.tables.recordings import handed_file
from tests.e2e.chairing import MEMBERS, joined
from tests.e2e.meeting import CALM, CHAIR, SECRETARY
from tests.e2e.playback import seek
from tests.e2e.screens import ARGUMENTS, CHROMIUM, DESKTOP, Screen
from tests.support import drive
from tests.support.stack import OFFICER, Stack

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(600),
    pytest.mark.slow(slice=3),
]

TONE_HZ = 1234
PLAY_CLIP = """hertz => {
  document.title = 'Clip';
  const context = new AudioContext(), tone = new OscillatorNode(context, {frequency: hertz});
  tone.connect(new GainNode(context, {gain: 0.3})).connect(context.destination);
  tone.start();
  setInterval(() => document.body.innerText = Date.now(), 30);
}"""
# Whether the tone is the loudest frequency of an element that plays.
HEARS = """hertz => [...document.querySelectorAll('audio')].filter(a => !a.paused).some(audio => {
  const context = window.listening ??= new AudioContext();
  if (!audio.meter || audio.metered !== audio.srcObject) {
    audio.metered = audio.srcObject;
    try {
      audio.input = audio.srcObject ? context.createMediaStreamSource(audio.srcObject)
        : context.createMediaElementSource(audio);
    } catch {
      return false; // a voice that the player raises has a source already
    }
    audio.meter = audio.input.connect(context.createAnalyser());
  }
  const levels = new Float32Array(1024);
  audio.meter.getFloatFrequencyData(levels);
  const peak = Math.max(...levels), found = levels.indexOf(peak) * context.sampleRate / 2048;
  return peak > -35 && Math.abs(found - hertz) < 20;
})"""
NOTE_SENDERS = """{
  const add = RTCPeerConnection.prototype.addTransceiver;
  window.senders = [];
  RTCPeerConnection.prototype.addTransceiver = function (...given) {
    const added = add.apply(this, given);
    if (added.sender.track) senders.push(added.sender);
    return added;
  };
}"""
FRAME_RATE = """async () => [...(await senders[0].getStats()).values()]
  .find(row => row.type === 'outbound-rtp').framesPerSecond"""
SENT = "senders.filter(s => s.track?.readyState === 'live').map(s => s.track.kind).join()"


async def test_shared_tab_is_heard_live_and_at_the_committee_but_is_no_speech(stack: Stack) -> None:
    session = await convene(stack)
    async with AsyncExitStack() as leaving:
        enter = leaving.enter_async_context
        # Without the fake prompt, Chromium captures a real tab.
        flags = [flag for flag in ARGUMENTS if flag != "--use-fake-ui-for-media-stream"]
        browser = await (await enter(async_playwright())).chromium.launch(
            executable_path=CHROMIUM,
            args=[*flags, CALM, "--auto-select-tab-capture-source-by-title=Clip"],
            ignore_default_args=["--mute-audio"],
        )
        leaving.push_async_callback(browser.close)
        leader, *members = await enter(joined(stack, (CHAIR, *MEMBERS)))
        person = members[0].view["me"]

        chair = await at_preview(stack, browser, CHAIR, f"/phien/{session}/chu-tri")
        await chair.look("call-preview")
        await expect(chair.button("Để tắt")).to_be_in_viewport(ratio=1)
        await chair.press("Chọn máy ảnh, micrô, loa")
        await chair.press("Xong")
        await chair.press("Bật hình và tiếng")
        await drive.start_roll_call(leader, person)
        await drive.everyone(members, "check_in")
        await leader.check_in()
        while leader.view["stage"] != "items":
            await drive.press_next(leader)
        sharer = await at_preview(stack, browser, SECRETARY, f"/phien/{session}/thu-ky")
        await sharer.press("Để tắt")
        await muted_microphone_can_be_tried(sharer)

        clip = await sharer.context.new_page()
        await clip.set_viewport_size({"width": 320, "height": 180})
        await clip.evaluate(PLAY_CLIP, TONE_HZ)
        await share(sharer, chair)
        rate = "senders[0].getParameters().encodings[0].maxFramerate"
        assert await sharer.page.evaluate(rate) == 24
        await drive.give(leader, "give-floor", person=person)
        await sharer.sees("Micrô của đồng chí chưa có tiếng")  # although the clip is loud
        await chair.sees("Micrô của người được mời chưa có tiếng")
        print(f"frames sent a second: {await sharer.page.evaluate(FRAME_RATE)}")
        await chair.picture("call-silent-speaker")
        await minutes_open_beside_the_share(chair)
        await drive.give(members[0], "leave-floor")
        await expect(chair.page.get_by_text("Micrô của người được mời")).to_have_count(0)
        await orders_stop_the_sound(sharer, chair, leader)
        await sharer.context.close()
        await drive.run_session(leader, members[0], members)
        await chair.context.close()
        await leader.until(lambda view: view["delivery"]["state"] == "acknowledged", 120)
        await officer_hears_the_clip(await Screen.open(stack, browser, OFFICER, DESKTOP), person)
        assert not chair.troubles + chair.complaints + sharer.troubles + sharer.complaints


async def convene(stack: Stack) -> str:
    account = await stack.account(CHAIR)
    session = await drive.convene_online(
        account,
        title="Sinh hoạt chi bộ",
        starts_at=(datetime.now(UTC) + timedelta(minutes=5)).isoformat(),
        items=[{"kind": "discussion", "title": "Thời sự", "minutes": 10}],
    )
    await account.close()
    return session


async def at_preview(stack: Stack, browser: Browser, name: str, path: str) -> Screen:
    screen = await Screen.open(stack, browser, name, DESKTOP, path, previewed=False)
    await screen.page.evaluate(f"() => {NOTE_SENDERS}")
    await screen.sign_in()
    await screen.sees("Tiếng: máy đã thu được")
    await screen.page.wait_for_function("() => document.querySelector('dialog video')?.videoWidth")
    assert await screen.page.evaluate("senders.length") == 0
    return screen


async def muted_microphone_can_be_tried(screen: Screen) -> None:
    await screen.hears()
    await screen.press_control("Thiết bị")
    await screen.sees("Tiếng: máy đã thu được")
    await screen.look("call-devices")
    async with screen.page.expect_response("**/loa.mp3"):
        await screen.press("Nghe thử")
    await screen.press("Xong")
    assert await screen.page.evaluate("senders.length") == 0


async def hears_tone(screen: Screen) -> None:
    await screen.page.wait_for_function(HEARS, arg=TONE_HZ, polling=100)


async def share(sharer: Screen, listener: Screen) -> None:
    await sharer.page.bring_to_front()
    await sharer.press_control("Trình chiếu")
    await sends(sharer, "video,audio")
    await hears_tone(listener)


async def minutes_open_beside_the_share(chair: Screen) -> None:
    await chair.page.get_by_role("navigation").get_by_role("button", name="Biên bản").click()
    notes = chair.page.get_by_role("textbox", name="Nội dung ghi chép")
    await expect(notes).to_be_visible()
    await expect(chair.page.locator("[data-control=end-turn]")).to_be_in_viewport(ratio=1)
    share_box = await chair.page.locator(".share video").bounding_box()
    notes_box = await notes.bounding_box()
    assert share_box is not None
    assert notes_box is not None
    assert share_box["x"] + share_box["width"] <= notes_box["x"]
    assert share_box["width"] >= DESKTOP["width"] / 2
    await chair.picture("call-minutes-beside-share")


async def sends(screen: Screen, kinds: str) -> None:
    await screen.page.wait_for_function(f"kinds => {SENT} === kinds", arg=kinds, polling=100)


async def orders_stop_the_sound(sharer: Screen, chair: Screen, leader: HeadlessMember) -> None:
    await drive.give(leader, "mute-all")
    await sends(sharer, "video")
    await chair.page.wait_for_function(f"hertz => !({HEARS})(hertz)", arg=TONE_HZ, polling=100)
    await chair.page.locator(".share").get_by_role("button", name="Thao tác với").click()
    await chair.press("Dừng trình chiếu")
    await sends(sharer, "")
    await share(sharer, chair)
    await drive.give(leader, "recess")
    await sends(sharer, "")
    await drive.give(leader, "resume")


async def officer_hears_the_clip(officer: Screen, person: str) -> None:
    page = officer.page
    await officer.sign_in()
    await officer.press("Mở hồ sơ")
    await expect(page.get_by_text("Nguyên vẹn", exact=True).first).to_be_visible(timeout=120_000)
    await page.get_by_role("tab", name="Bản ghi").click()
    await page.locator(".chapters .item button").first.click()
    described = re.compile(r"/recording(\?|$)")
    async with page.expect_response(lambda r: r.ok and bool(described.search(r.url))) as answer:
        await officer.press("Xét báo cáo của chi bộ")
    recording = await (await answer.value).json()
    await officer.press("Dừng")
    own = [track for track in recording["tracks"] if track["person"] == person]
    assert {track["source"] for track in own} == {"screen_share", "screen_share_audio"}
    assert not [m for m in recording["marks"] if (m["kind"], m["person"]) == ("speech", person)]
    await asyncio.to_thread(officer.stack.wait, lambda: are_kept(officer.stack, own), 120)
    sounds = [track for track in own if track["kind"] == "audio"]
    await seek(officer, min(track["segments"][0]["start_ms"] for track in sounds) + 2000)
    await officer.press("Phát")
    await hears_tone(officer)
    await page.wait_for_function(
        "() => [...document.querySelectorAll('.main video')].some(video => video.videoWidth)"
    )


def are_kept(stack: Stack, tracks: list[dict[str, Any]]) -> bool:
    """Whether the committee has its own copy of every file of these tracks."""
    database = Database(make_plans(stack.data, stack.env, None)[1].config.database_url)
    try:
        with database.engine.begin() as conn:
            kept = [row.name for row in conn.execute(select(handed_file)) if row.kept_at]
    finally:
        database.close()
    return all(
        sum(name.startswith(track["id"]) for name in kept) == len(track["segments"])
        for track in tracks
    )
