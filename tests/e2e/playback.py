"""Checks the player's video and audio in a browser against what was recorded."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

from playwright.async_api import Request, expect

from server.demo.run import make_plans
from server.store.database import Database
from server.store.tables.accounts import sign_in
from tests.e2e.screens import Screen

SPEED = 2
SECOND = 1000  # ms
FILE = 10 * SECOND  # of a track
# The slider tells whole seconds, and the sound may follow a quarter of a second behind.
BEFORE, AFTER = 700, 1700  # ms
STANDS = 2.0  # s; a picture of five a second that stands for so long does not run
HANGS = 8.0  # s; however long a busy machine waits for a file

# Ten times a second: the clock, the large picture, and every element that sounds.
WATCH = """async ([seconds]) => {
  const path = e => e.currentSrc ? new URL(e.currentSrc).pathname : '';
  const words = selector => document.querySelector(selector)?.innerText.trim() ?? '';
  const canvas = new OffscreenCanvas(48, 27), small = canvas.getContext('2d',
    {willReadFrequently: true});
  const found = [], end = performance.now() + seconds * 1000;
  while (performance.now() < end) {
    await new Promise(done => setTimeout(done, 100));
    const box = document.querySelector('.main').getBoundingClientRect();
    const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    const shown = [...document.querySelectorAll('.main video')].find(
      v => path(v) && v.checkVisibility({visibilityProperty: true}));
    const first = [...document.querySelectorAll('.others button:first-child video')].find(
      v => path(v) && v.checkVisibility({visibilityProperty: true}));
    let look = '';
    if (shown) {
      small.drawImage(shown, 0, 0, 48, 27);
      look = small.getImageData(0, 0, 48, 27).data.reduce((a, b) => (a * 31 + b) | 0, 7);
    }
    found.push({
      wall: performance.now(),
      at: Number(document.querySelector('.player input[type=range]').value),
      name: words('.main .plate.top'),
      sharer: words('.main .sharer'),
      beside: words('.others button .sr'),
      besidePath: first ? path(first) : '',
      notice: words('.main .notice'),
      front: !shown || top === shown || !!shown.closest('.face'),
      picture: shown ? {path: path(shown), time: shown.currentTime * 1000, look} : null,
      sounds: [...document.querySelectorAll('audio')].filter(a => !a.paused && a.dataset.file).map(
        a => ({path: a.dataset.file, time: (a.currentTime - a.dataset.start) * 1000})),
    });
  }
  return found;
}"""
# It may have played for as long as we took to look.
LANDED = """([files, at, within, speed]) => {
  const video = [...document.querySelectorAll('.main video')].find(
    v => v.currentSrc && v.readyState > 1 && v.checkVisibility({visibilityProperty: true}));
  if (!video) return false;
  const place = files[new URL(video.currentSrc).pathname] + video.currentTime * 1000;
  const since = performance.now() - window.pressed;
  return at - within < place && place < at + within + speed * since;
}"""
PRESSED = "() => addEventListener('click', () => { window.pressed = performance.now() }, true)"


@dataclass(frozen=True, slots=True)
class File:
    track: str
    person: str | None
    kind: str
    start: int  # ms after the recording's start
    end: int


@dataclass(frozen=True, slots=True)
class Watched:
    """Samples of the player's state during one period of playback."""

    files: dict[str, File]
    samples: list[dict[str, Any]]

    def place(self, element: dict[str, Any]) -> float:
        """Returns a media element's position in the recording, in milliseconds."""
        return float(self.files[element["path"]].start + element["time"])

    def pictures(self) -> list[str]:
        """Returns the files shown in the main video, in order."""
        paths = [sample["picture"]["path"] for sample in self.samples if sample["picture"]]
        return list(dict.fromkeys(paths))

    def longest_stand(self, clock: str) -> float:
        """Returns the main video's longest freeze in ms, by `wall` or recording (`at`) time."""
        longest, since, look = 0.0, self.samples[0][clock], None
        for sample in self.samples:
            picture = sample["picture"]
            if picture is None or picture["look"] != look:
                since, look = sample[clock], picture and picture["look"]
            longest = max(longest, sample[clock] - since)
        return longest

    def span(self) -> float:
        return float(self.samples[-1]["at"] - self.samples[0]["at"])

    def share(self, holds: Iterable[bool]) -> float:
        outcomes = list(holds)
        return sum(outcomes) / len(outcomes) if outcomes else 1.0


async def wait_for_player(leader: Screen) -> None:
    code = leader.page.get_by_label("Mã đăng nhập, 6 số")
    await leader.button("Phát").or_(code).first.wait_for()
    if await code.is_visible():  # the sign-in is over ten minutes old
        await leader.prove()
    await leader.button("Phát").wait_for()


async def played_back(leader: Screen, session_id: str, speaker: str) -> None:
    """Plays the recording at double speed and checks file boundaries, a speech and a gap."""
    await leader.page.goto(leader.person.url.rstrip("/") + f"/phien/{session_id}/ban-ghi")
    await wait_for_player(leader)
    path = f"/api/sessions/{session_id}/recording"
    recording = await leader.page.evaluate("path => fetch(path).then(r => r.json())", path)
    files = files_of(recording)
    await leader.look("110-player")
    for _ in range(3):
        await leader.press(re.compile("^Tốc độ"))
    await leader.sees("Tốc độ 2")
    turn = next(mark for mark in recording["marks"] if mark["kind"] == "floor")
    gaps = recording["gaps"]
    gap = max(gaps, key=lambda gap: gap["to_ms"] - gap["from_ms"])
    spoken = await watched(leader, files, turn["at_ms"] - 4 * SECOND, 22)
    length = (gap["to_ms"] - gap["from_ms"]) / SECOND
    broken = await watched(leader, files, gap["from_ms"] - 10 * SECOND, (24 + length) / SPEED)
    it_runs(spoken, 22)
    who_has_the_floor_is_seen_and_heard(spoken, turn, speaker)
    the_gap_is_told(broken, gap, gaps)
    for seen in (spoken, broken):
        assert len(seen.pictures()) >= max(2, seen.span() // FILE / 2), "few borders were crossed"
    await jumps_land(leader, recording, files)
    await everybody_and_one_person_are_seen(leader)
    await files_that_fail(leader, turn, files)


def files_of(recording: dict[str, Any]) -> dict[str, File]:
    return {
        segment["url"]: File(
            track["id"],
            track["person"],
            track["kind"],
            segment["start_ms"],
            segment["start_ms"] + segment["duration_ms"],
        )
        for track in recording["tracks"]
        for segment in track["segments"]
    }


async def watched(leader: Screen, files: dict[str, File], start: int, seconds: float) -> Watched:
    await seek(leader, start)
    await leader.press("Phát")
    samples = await leader.page.evaluate(WATCH, [seconds])
    await leader.press("Dừng")
    seen = Watched(files, samples)
    print(
        f"played {samples[0]['at'] / SECOND:.0f}-{samples[-1]['at'] / SECOND:.0f} s, "
        f"{len(seen.pictures())} files, longest stand {seen.longest_stand('wall') / SECOND:.2f} s"
    )
    return seen


def it_runs(seen: Watched, seconds: float) -> None:
    """Asserts that playback advances, frames change and all media elements stay in sync."""
    assert seen.span() > 0.7 * seconds * SPEED * SECOND
    assert seen.longest_stand("at") <= STANDS * SPEED * SECOND
    assert seen.longest_stand("wall") < HANGS * SECOND
    assert all(sample["front"] for sample in seen.samples), "something lies over the picture"
    looks = {sample["picture"]["look"] for sample in seen.samples if sample["picture"]}
    assert len(looks) > len(seen.samples) / 4
    right = seen.share(
        sample["at"] - BEFORE <= seen.place(element) <= sample["at"] + AFTER
        for sample in seen.samples
        for element in (*sample["sounds"], *filter(None, [sample["picture"]]))
    )
    assert right > 0.95, f"{right:.0%} of the elements are where the clock is"


def who_has_the_floor_is_seen_and_heard(seen: Watched, turn: dict[str, Any], name: str) -> None:
    start = turn["at_ms"] + SECOND
    end = min(turn["end_ms"] - 2 * SECOND, seen.samples[-1]["at"])
    within = [sample for sample in seen.samples if start < sample["at"] < end]
    lasts = (end - start) / SPEED  # ms, as played
    assert lasts > 2 * SECOND, "the turn is too short to be watched"
    assert len(within) > lasts / 100 / 2, "the turn was hardly shown"
    for sample in within:
        if sample["sharer"]:  # the screen is large, and the speaker comes first beside it
            assert sample["beside"] == f"Xem {name}"
            path = sample["besidePath"]
            assert not path or seen.files[path].person == turn["person"]
        else:
            assert sample["name"] == name
            picture = sample["picture"]
            assert not picture or seen.files[picture["path"]].person == turn["person"]
    assert any(sample["picture"] for sample in within)
    spoken = [file for file in seen.files.values() if file.person == turn["person"]]
    voices = [file for file in spoken if file.kind == "audio"]
    heard = seen.share(
        any(seen.files[sound["path"]].person == turn["person"] for sound in sample["sounds"])
        for sample in within
        if any(v.start + SECOND < sample["at"] < v.end - 2 * SECOND for v in voices)
    )
    assert voices
    assert heard > 0.9, f"{name} is heard {heard:.0%} of the time"
    for sample in seen.samples:
        for sound in sample["sounds"]:
            file = seen.files[sound["path"]]
            assert file.start - AFTER <= sample["at"] <= file.end + BEFORE, (
                "a voice out of its time"
            )


def the_gap_is_told(seen: Watched, gap: dict[str, Any], gaps: list[dict[str, Any]]) -> None:
    """Asserts that a gap shows a notice and no stale media, and that video resumes after it.

    The slider shows whole seconds, so the clock is up to a second ahead of it.
    """
    noticed = [sample for sample in seen.samples if "Đoạn này không ghi được" in sample["notice"]]
    assert noticed, "the gap was leapt over"
    wrong = [
        sample["at"]
        for sample in noticed
        if not any(g["from_ms"] - SECOND < sample["at"] < g["to_ms"] for g in gaps)
    ]
    assert not wrong, f"told at {wrong}, while there were {gaps}"
    start, end = gap["from_ms"], gap["to_ms"]
    within = [sample for sample in seen.samples if start <= sample["at"] <= end - SECOND]
    assert all(sample in noticed for sample in within), "a part of the gap is not told"
    for sample in noticed:
        for element in (*sample["sounds"], *filter(None, [sample["picture"]])):
            assert seen.files[element["path"]].end >= sample["at"], "something old stays in sight"
    behind = [sample for sample in seen.samples if sample["at"] > end + 2 * SECOND]
    assert len({sample["picture"]["look"] for sample in behind if sample["picture"]}) > 5


async def jumps_land(leader: Screen, recording: dict[str, Any], files: dict[str, File]) -> None:
    """Checks that jumping to an agenda item or a vote seeks to the right position."""
    page = leader.page
    starts = {path: file.start for path, file in files.items()}
    await page.evaluate(PRESSED)
    for kind, button in (("item", ".chapters .item button"), ("vote", ".chapters .vote button")):
        marks = [mark for mark in recording["marks"] if mark["kind"] == kind]
        await page.locator(button).last.click()
        await leader.button("Dừng").wait_for()
        landed = [starts, marks[-1]["at_ms"], 2500, SPEED]
        await page.wait_for_function(LANDED, arg=landed, polling=50)
        await leader.press("Dừng")
    vote = page.get_by_role("region", name="Biểu quyết lúc này")
    await expect(vote).to_contain_text(marks[-1]["label"])
    await leader.look("110-player-vote")
    await seek(leader, 0)
    await page.keyboard.press("b")
    slider = page.get_by_label("Vị trí trong bản ghi")
    await expect(slider).to_have_value(str(marks[0]["at_ms"] // SECOND * SECOND))


async def everybody_and_one_person_are_seen(leader: Screen) -> None:
    page = leader.page
    await page.get_by_label("Cách xem").select_option(label="Mọi người")
    await leader.look("110-player-everybody")
    other = page.get_by_role("button", name=re.compile("^Xem (?!tiếp)")).first
    name = (await other.locator(".sr").inner_text()).removeprefix("Xem ").strip()
    await other.click()
    await expect(page.get_by_label("Xem ai").locator("option:checked")).to_have_text(name)
    await page.get_by_label("Cách xem").select_option(label="Theo người nói")
    await expect(page.get_by_label("Xem ai")).to_have_count(0)


async def files_that_fail(leader: Screen, turn: dict[str, Any], files: dict[str, File]) -> None:
    """Checks that the player retries a failed download and asks for an expired second factor."""
    page, notice = leader.page, leader.page.get_by_text("Không tải được một đoạn hình hoặc tiếng.")
    starts = {path: file.start for path, file in files.items()}
    refused = re.compile(r"/recording/[^/]+\.webm$")
    await page.reload()  # so that it holds none of the files
    await wait_for_player(leader)
    await page.evaluate(PRESSED)
    await page.route(refused, lambda route: route.fulfill(status=500))
    async with page.expect_response(lambda answer: asks_why(answer.request)):
        await seek(leader, turn["at_ms"] + 3 * SECOND)
    await notice.wait_for()
    await leader.look("110-player-file-failed")
    await expect(page.get_by_role("dialog")).to_have_count(0)
    await page.unroute(refused)
    await leader.press("Thử lại")
    await expect(notice).to_have_count(0)
    await leader.press("Phát")
    own = [f for f in files.values() if (f.kind, f.person) == ("video", turn["person"])]
    unseen = max((f for f in own if f.end - f.start > 4 * SECOND), key=lambda f: f.start)
    assert unseen.start > turn["at_ms"] + 3 * FILE, "all of it may have been fetched ahead"
    end_proofs(leader)
    await seek(leader, (unseen.start + unseen.end) // 2)
    opened: list[str] = []
    page.on("request", lambda request: opened.append(request.url))
    await leader.prove()
    await expect(notice).to_have_count(0)
    landed = [starts, (unseen.start + unseen.end) // 2, 2500, SPEED]
    await page.wait_for_function(LANDED, arg=landed, polling=50)
    await leader.button("Dừng").wait_for()  # plays on
    assert sum(url.endswith("/recording") for url in opened) == 1, "opened again, and written down"


async def seek(leader: Screen, ms: int) -> None:
    await leader.page.get_by_label("Vị trí trong bản ghi").fill(str(ms // SECOND * SECOND))


def asks_why(request: Request) -> bool:
    return request.headers.get("range") == "bytes=0-0"


def end_proofs(leader: Screen) -> None:
    """Backdates every second-factor check by a day, so that it has expired."""
    config = make_plans(leader.stack.data, leader.stack.env, None)[0].config
    database = Database(config.database_url)
    ago = datetime.now(UTC) - timedelta(days=1)
    try:
        with database.engine.begin() as conn:
            conn.execute(sign_in.update().values(stepped_up_at=ago))
    finally:
        database.close()
