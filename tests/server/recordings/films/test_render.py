"""Film rendering filters, on the system's ffmpeg and on PyAV's newer libraries."""

import subprocess
import sys
from pathlib import Path

import av
import ffmpeg
import pytest
from PIL import Image

from server.base.errors import Unavailable
from server.recordings.films import render
from server.recordings.films.script import Clip, Part, Shot
from tests.server.recordings.films.watching import flashes

pytestmark = pytest.mark.needs("ffmpeg")
CLIP = Clip("v.webm", 1010, "An")


def clip(folder: Path, colours: dict[int, str]) -> bytes:
    """Returns a WebM like a screen share, with frames only at the milliseconds in `colours`."""
    with av.open(folder / CLIP.file, "w") as webm:
        stream = webm.add_stream("libvpx", rate=1000, width=320, height=180)
        for at, colour in colours.items():
            frame = av.VideoFrame.from_image(Image.new("RGB", (320, 180), colour))
            frame.pts = at
            webm.mux(stream.encode(frame))
        webm.mux(stream.encode(None))
    return (folder / CLIP.file).read_bytes()


def shot(start: int, end: int, picture: Clip | None) -> Shot:
    return Shot(start, end, picture, "An", "", "19:30", "")


@pytest.mark.parametrize(
    ("colours", "expected"),
    [
        ({0: "black", 490: "white", 690: "black", 1490: "white"}, [1500, 2500, 4000]),
        ({0: "white"}, [1000, 4000]),
    ],
)
async def test_film_keeps_frame_timing_and_holds_last_frame(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, colours: dict[int, str], expected: list[int]
) -> None:
    monkeypatch.setattr(render, "FFMPEG_TIMEOUT", 30)
    shots = (0, 1000, None), (1000, 3500, CLIP), (3500, 4000, None), (4000, 4500, CLIP)
    part = Part(0, 4500, tuple(shot(*args) for args in shots), ())
    _, used = await render.render_part(part, {CLIP.file: clip(tmp_path, colours)}, 1, tmp_path)
    assert used == {CLIP.file}
    assert flashes(tmp_path / "part.mkv") == expected


def test_last_frame_is_held_when_setpts_drops_frame_rate(tmp_path: Path) -> None:
    """ffmpeg 7 always drops it; PyAV's libraries do so with the option `strip_fps`."""
    clip(tmp_path, {0: "black", 500: "white"})
    picture = render._picture(ffmpeg.input(CLIP.file), CLIP, shot(1000, 3000, CLIP), 1)
    arguments = picture.trim(end_frame=40).output("-").get_args()
    graph = arguments[arguments.index("-filter_complex") + 1].rpartition("[")[0]
    graph = graph.replace("[0]", f"movie={CLIP.file},")
    graph = graph.replace("setpts=", "setpts=strip_fps=1:expr=")
    count = "import av, sys; print(len([*av.open(sys.argv[1], format='lavfi').decode()]))"
    command = [sys.executable, "-c", count, graph]
    assert subprocess.check_output(command, cwd=tmp_path, timeout=30) == b"40\n"


async def test_stalled_ffmpeg_is_killed_but_slow_ffmpeg_is_not(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(render, "STALL_TIMEOUT", 3)
    endless = ffmpeg.input("color=size=16x16", f="lavfi").filter("realtime")
    await render._run(endless.trim(duration=4).output("-", f="null"), tmp_path)
    with pytest.raises(Unavailable) as refusal:
        await render._run(endless.filter("select", "lt(n,5)").output("-", f="null"), tmp_path)
    assert refusal.value.code == "film_failed"
