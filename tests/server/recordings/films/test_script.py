"""A film's edit list (whose video is shown when), and its rendering by ffmpeg."""

import json
from pathlib import Path
from typing import Any

import pytest
from PIL import Image

from recording import synthetic
from server.recordings.films import render
from server.recordings.films.script import EditList
from server.recordings.models import Recording
from tests.e2e.taped import taped
from tests.server.recordings.films.watching import beeps, decoded, flashes, probed


def track(who: str, source: str, *spans: tuple[int, int]) -> dict[str, Any]:
    files = [{"url": f"/{who}-{source}", "start_ms": a, "duration_ms": b - a} for a, b in spans]
    kind = "audio" if source == "microphone" else "video"
    fields = {"id": who, "person": None if who == "room" else who, "name": who}
    return fields | {"kind": kind, "source": source, "segments": files}


def mark(kind: str, label: str, at: int, end: int, detail: str = "") -> dict[str, Any]:
    fields = {"kind": kind, "label": label, "person": label, "detail": detail}
    return fields | {"at_ms": at, "end_ms": end}


def script(length: int, tracks: list[Any], marks: list[Any]) -> EditList:
    fields = {"session_id": "s1", "title": "Họp", "cell_name": "Chi bộ", "thumbnail": None}
    fields |= {"started_at": "2026-12-03T12:30:00Z", "duration_ms": length, "gaps": []}
    whole = json.dumps(fields | {"tracks": tracks, "marks": marks})
    return EditList(Recording.model_validate_json(whole))


def test_film_prefers_screen_share_then_floor_holder_then_speaker():
    tracks = [track(who, "camera", (0, 30_000)) for who in ("An", "Ba", "room")]
    tracks += [track("An", "screen_share", (25_000, 30_000)), track("Em", "microphone", (0, 9))]
    marks = [
        mark("speech", "An", 0, 3000),
        mark("speech", "Ba", 1000, 1500),  # a cough
        mark("floor", "Ba", 5000, 12_000),
        mark("speech", "An", 7000, 10_000),
        mark("floor", "Cúc", 15_000, 18_000),
        mark("floor", "Em", 20_000, 30_000),
    ]
    shots = script(30_000, tracks, marks).part(0).shots
    assert [(shot.start, shot.name, shot.picture and shot.picture.file) for shot in shots] == [
        (0, "An", "An-camera"),
        (5000, "Ba", "Ba-camera"),
        (15_000, "Cúc · room", "room-camera"),
        (20_000, "Em", None),
        (25_000, "Em · Màn hình của An", "An-screen_share"),
    ]


@pytest.mark.parametrize("order", [1, -1])
def test_film_shows_the_newer_of_two_shared_screens(order: int):
    first = track("An", "screen_share", (0, 10_000), (10_000, 20_000), (26_000, 30_000))
    second = track("Ba", "screen_share", (5000, 17_000), (22_000, 30_000))
    shots = script(30_000, [first, second][::order], []).part(0).shots
    assert [(shot.start, shot.name) for shot in shots] == [
        (0, "Màn hình của An"),
        (5000, "Màn hình của Ba"),
        (17_500, "Màn hình của An"),
        (20_500, ""),
        (22_000, "Màn hình của Ba"),
        (26_000, "Màn hình của An"),
    ]


@pytest.mark.needs("ffmpeg")
async def test_film_keeps_audio_and_video_in_sync_across_cuts(tmp_path: Path):
    synthetic.flash_and_beep(tmp_path / "video", tmp_path / "audio", seconds=1)
    files = {
        "An-camera": taped(tmp_path, "video", 0, 4000, (1000, 3000)),
        "An-microphone": taped(tmp_path, "audio", 500, 4000, (1000, 3000)),
    }
    tracks = [
        track("An", "camera", (17, 4017), (28_033, 32_033)),
        track("An", "microphone", (517, 4017), (28_533, 32_033)),
    ]
    item, motion = "1. a=b; #c [CHAPTER]", "<i>Chi</i> & thu\n\n--> {\\an8}"
    marks = [mark("item", item, 2020, 30_500), mark("vote", motion, 2500, 9000, "Thông qua.")]
    planned = script(32_033, tracks, marks)
    for n in range(planned.parts):
        data, _ = await render.render_part(planned.part(n), files, 1, tmp_path)
        (tmp_path / f"{n}.mkv").write_bytes(data)
    film = await render.join_parts(planned, True, tmp_path)
    for true, flash, beep in zip(
        (1017, 3017, 29_033, 31_033), flashes(film), beeps(film), strict=True
    ):
        assert abs(flash - beep) <= 40
        assert abs(beep - true) <= 15
    chapters = [(row["start"], row["tags"]["title"]) for row in probed(film)["chapters"]]
    assert chapters == [(0, "Mở đầu"), (2020, item), (30_500, "Kết thúc")]
    subtitles = decoded(film, "-f", "srt").decode()
    assert "02,500 --> 00:00:09,000\nBiểu quyết: <i>Chi</i> & thu --> ｛＼an8｝" in subtitles
    assert "09,000 --> 00:00:17,000\nThông qua." in subtitles


@pytest.mark.needs("ffmpeg")
async def test_static_screen_share_stays_visible_in_film(tmp_path: Path):
    Image.new("RGB", (90, 160), "white").save(tmp_path / "page.png")
    files = {"An-screen_share": decoded(tmp_path / "page.png", "-c:v", "libvpx", "-f", "webm")}
    planned = script(61_000, [track("An", "screen_share", (0, 61_000))], [])
    await render.render_part(planned.part(2), files, 2, tmp_path)
    middle = "crop=100:100,scale=1:1,format=gray"
    light = decoded(tmp_path / "part.mkv", "-vf", middle, "-f", "rawvideo")
    assert [grey > 200 for grey in light] == [True] * 20
