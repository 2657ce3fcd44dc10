"""Browser tests of the player: a vote of thirty, loudness, skipping of silence and captions."""

import base64
from pathlib import Path
from typing import Any

import pytest
from playwright.async_api import Page, expect

from recording import synthetic
from recording.journal import SegmentHead, Unit
from recording.webm import mux
from signaling.client import assets
from tests.e2e.screens import DESKTOP, chromium
from tests.e2e.taped import describe, played_at
from tests.server.recordings.films.voices import LOUD, NOISE, QUIET, loudness, uneven_voices

pytestmark = [pytest.mark.browser, pytest.mark.timeout(120), pytest.mark.slow(slice=12)]

VOTERS = 30
SEGMENT_SECONDS = 8
STEREO_LU = 3  # the same sound measures this much louder in two channels
# Records what the page's Web Audio sends to the loudspeaker.
TAP = """{
  const connect = AudioNode.prototype.connect;
  AudioNode.prototype.connect = function (target, ...more) {
    if (target instanceof AudioDestinationNode) {
      window.tap ??= this.context.createMediaStreamDestination();
      connect.call(this, tap);
    }
    return connect.call(this, target, ...more);
  };
}"""
RECORD = """async () => {
  const pause = () => new Promise(done => setTimeout(done, 20));
  const slider = document.querySelector('.player input[type=range]');
  document.querySelector('.play').click();
  while (!window.tap) await pause();
  await new Promise(done => setTimeout(done, 100));
  for (const audio of document.querySelectorAll('audio')) {
    try {
      tap.context.createMediaElementSource(audio).connect(tap);
    } catch {} // the player has connected it
  }
  const recorder = new MediaRecorder(tap.stream, {audioBitsPerSecond: 128000});
  recorder.start();
  while (Number(slider.value) < 18000) await pause();
  recorder.stop();
  const {data} = await new Promise(done => recorder.ondataavailable = done);
  return btoa(Array.from(await data.bytes(), byte => String.fromCharCode(byte)).join(''));
}"""
# Plays so many seconds. Returns the frames that each face showed, and how long that took.
WATCH = """async seconds => {
  const faces = [...document.querySelectorAll('.face')], frames = faces.map(() => 0);
  faces.forEach((face, n) => face.querySelectorAll('video').forEach(video => {
    const count = () => (frames[n]++, video.requestVideoFrameCallback(count));
    video.requestVideoFrameCallback(count);
  }));
  const slider = document.querySelector('.player input[type=range]');
  document.querySelector('.play').click();
  const began = performance.now();
  while (Number(slider.value) < seconds * 1000) await new Promise(done => setTimeout(done, 50));
  document.querySelector('.play').click();
  return {frames, seconds: (performance.now() - began) / 1000};
}"""


def vote_of_thirty(folder: Path) -> tuple[dict[str, Any], dict[str, bytes]]:
    """Everybody has a camera. A ballot is cast every half second, and the third is against."""
    synthetic.portrait(folder / "face", "Lò Văn Chung", 200, SEGMENT_SECONDS)
    asset = assets.read(folder / "face")
    units = [Unit(frame.time, 0, frame.key, frame.data) for frame in asset.frames]
    head = SegmentHead("face", 0, "video", "p01", "camera", asset.width, asset.height)
    file = mux(head, units, units[1].ticks)
    length = SEGMENT_SECONDS * 1000
    files = {}
    tracks = []
    voters = []
    for n in range(VOTERS):
        member = {"person": f"p{n}", "name": f"Đảng viên {n}"}
        urls = [f"/taped/{n}-{index}.webm" for index in range(2)]
        files |= dict.fromkeys(urls, file)
        segments = [
            {"url": url, "start_ms": index * length, "duration_ms": length}
            for index, url in enumerate(urls)
        ]
        camera = {"id": f"t{n}", "kind": "video", "source": "camera", "segments": segments}
        tracks.append(member | camera)
        choice = "disapprove" if n == 2 else "approve"
        voters.append(member | {"absent": False, "at_ms": 250 + 500 * n, "choice": choice})
    vote = {"kind": "named", "at_ms": 0, "end_ms": 2 * length, "text": "Ưu tiên đường ống"}
    count = vote | {"base": VOTERS, "needed": 16, "voters": voters}
    return describe(tracks, 2 * length) | {"counts": [count]}, files


@pytest.mark.real_time
async def test_vote_of_thirty_plays_every_face_with_ballots_as_cast(tmp_path: Path) -> None:
    with played_at(*vote_of_thirty(tmp_path)) as url:
        async with chromium() as browser:
            page = await browser.new_page(viewport=DESKTOP)
            await page.goto(url)
            vote = page.get_by_role("region", name="Biểu quyết lúc này")
            await expect(vote).to_contain_text("0/30 tán thành, cần 16")
            for face in await vote.get_by_role("button").all():
                await expect(face).to_be_in_viewport(ratio=0.99)
            watched = await page.evaluate(WATCH, 12)
            await page.get_by_label("Vị trí trong bản ghi").fill("5000")
            await expect(vote).to_contain_text("9/30 tán thành, cần 16")
            await expect(vote).to_contain_text("20 chưa ghi nhận · 1 không tán thành")
            await vote.get_by_role("button", name="Đảng viên 2: không tán thành").click()
            await expect(page.get_by_label("Xem ai")).to_have_value("p2")
    print(watched)
    assert len(watched["frames"]) == VOTERS
    assert min(watched["frames"]) > 12 * synthetic.FPS / 2
    assert watched["seconds"] < 15


async def arrow_lowers_volume(page: Page) -> None:
    await page.get_by_role("button", name="Âm lượng").click()
    volume = page.get_by_role("slider", name="Âm lượng")
    await volume.press("ArrowLeft")
    await expect(volume).to_have_value("0.95")
    await volume.press("Escape")


async def shows_caption(page: Page, origin_ms: int) -> None:
    """Expects the line that is being said between seconds 90 and 99, and no other."""
    speaker = {"person": "p01", "name": "Đảng viên 01"}
    lines = [
        speaker | {"text": text, "from_ms": origin_ms + start, "to_ms": origin_ms + start + 9000}
        for text, start in (("Mở đầu", 0), ("Tôi nhất trí", 90_000), ("Hết", 99_000))
    ]
    words = {"version": 1, "stage": "done", "lines": lines}
    await page.route("**/words", lambda route: route.fulfill(json=words))
    await page.get_by_role("switch", name="Phụ đề").click()
    await expect(page.locator(".player .captions")).to_have_text("01: Tôi nhất trí")


@pytest.mark.real_time
async def test_voices_20_db_apart_are_played_alike_and_silence_is_skipped(tmp_path: Path) -> None:
    recording, files = uneven_voices()
    description = recording.model_dump(mode="json")
    late_word = description["marks"][-1] | {"kind": "speech", "at_ms": 90_000, "end_ms": 99_000}
    description |= {"duration_ms": 100_000, "marks": [*description["marks"], late_word]}
    with played_at(description, files) as url:
        async with chromium() as browser:
            page = await browser.new_page()
            await page.add_init_script(TAP)
            await page.goto(url)
            await page.locator(".player .play").wait_for()
            (tmp_path / "heard.webm").write_bytes(base64.b64decode(await page.evaluate(RECORD)))
            await page.get_by_role("switch", name="Bỏ im lặng").click()
            slider = page.get_by_label("Vị trí trong bản ghi")
            await expect(slider).to_have_value("89000", timeout=8000)
            await arrow_lowers_volume(page)
            await shows_caption(page, round(recording.started_at.timestamp() * 1000))
    loud, quiet, noise = (loudness(tmp_path / "heard.webm", span) for span in (LOUD, QUIET, NOISE))
    print(f"LUFS: loud {loud}, quiet {quiet}, noise {noise}")
    assert abs(loud - quiet) <= 3
    (tmp_path / "noise.webm").write_bytes(files["/taped/p03-0.webm"])
    assert noise <= loudness(tmp_path / "noise.webm", NOISE) + STEREO_LU + 1
