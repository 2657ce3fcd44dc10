"""Renders a film's parts and joins them with ffmpeg, in one folder, at low priority.

The parts have lossless audio, which is compressed only after joining so that the joins
are inaudible.
"""

import asyncio
import os
import shutil
import time
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import ffmpeg
import structlog
from PIL import Image, ImageDraw, ImageFont

from server.base.confined.runner import MB, Job, LimitExceeded, Limits, MachineFault, run
from server.base.errors import Conflict, Unavailable
from server.base.texts import say
from server.base.threads import to_thread_uninterrupted
from server.documents.render.glyphs import FONTS
from server.recordings.films.script import FRAME_MS, PART_MS, Clip, EditList, Part, Shot
from server.recordings.queries.films import AUDIO_DECODER

FPS = 1000 // FRAME_MS
RATE = 24_000
FFMPEG_TIMEOUT = 3600  # seconds for one run, which gets little time on a busy machine
STALL_TIMEOUT = 300.0  # seconds in which a run must write something more
_PROGRESS = (b"frame=", b"total_size=", b"out_time_us=")  # lines of `-progress`
_LACKS_FEATURE = (b"Unknown encoder", b"Unknown decoder", b"Unrecognized option")
# The input format is fixed, because at the committee the files come from an untrusted server.
_WEBM = {"f": "matroska", "protocol_whitelist": "file", "threads": 1}
_INPUT_OPTIONS = {
    "v": _WEBM | {"vcodec": "vp8", "codec_whitelist": "vp8", "max_pixels": 4096 * 4096},
    "a": _WEBM | {"acodec": AUDIO_DECODER, "codec_whitelist": AUDIO_DECODER},
}
_H264 = {"vcodec": "libx264", "preset": "veryfast", "crf": 27, "bf": 0, "g": 5 * FPS, "r": FPS}
log = structlog.get_logger()
WIDTH = 640  # of a camera's picture
HEIGHT = 360  # of a camera's picture
TITLE_HEIGHT = 56  # of the band of text above the picture


async def render_part(
    planned: Part, files: Mapping[str, bytes], scale: int, folder: Path
) -> tuple[bytes, set[str]]:
    """Renders one part of a film as Matroska, and returns it with the decodable files' names.

    Without shots it is sound only. Raises Conflict or Unavailable.
    """
    try:
        await _run(
            await to_thread_uninterrupted(_part_graph, planned, files, scale, folder), folder
        )
    except Conflict:
        voices = {clip.file for clip in planned.voices}
        files = {
            name: data
            for name, data in files.items()
            if await _is_decodable(data, "a" if name in voices else "v", folder)
        }
        await _run(
            await to_thread_uninterrupted(_part_graph, planned, files, scale, folder), folder
        )
    return await asyncio.to_thread((folder / "part.mkv").read_bytes), set(files)


async def join_parts(script: EditList, pictures: bool, folder: Path) -> Path:
    """Joins the folder's parts `0.mkv`, `1.mkv`, … into an MP4. Raises Conflict or Unavailable."""
    concat_list = "".join(f"file {n}.mkv\nduration {PART_MS}ms\n" for n in range(script.parts))
    votes = script.subtitles() if pictures else ""
    for name, text in (("parts", concat_list), ("chapters", script.chapters()), ("votes", votes)):
        await to_thread_uninterrupted((folder / name).write_text, text, "utf-8")
    parts = ffmpeg.input("parts", f="concat")
    # A file of chapters has no stream; asking for one that may be missing makes it input 0.
    streams = [ffmpeg.input("chapters", f="ffmetadata")["d?"]]
    streams += [parts.video] if pictures else []
    streams.append(parts.audio.filter("asetpts", "N/SR/TB"))
    streams += [ffmpeg.input("votes", f="webvtt")] if votes else []
    codecs = {"vcodec": "copy", "acodec": "aac", "b:a": "48k", "aac_coder": "fast"}
    mp4_options = {"scodec": "mov_text", "metadata:s": "language=vie", "movflags": "+faststart"}
    await _run(ffmpeg.output(*streams, "film.mp4", **codecs, **mp4_options), folder)
    return folder / "film.mp4"


def _part_graph(part: Part, files: Mapping[str, bytes], scale: int, folder: Path) -> Any:
    def read(clip: Clip, kind: str, number: int) -> Any:
        name = f"{kind}{number}.webm"
        (folder / name).write_bytes(files[clip.file])
        return ffmpeg.input(name, **_INPUT_OPTIONS[kind])[f"{kind}:0"]

    audible_clips = [clip for clip in part.voices if clip.file in files]
    voices = [
        _voice(read(clip, "a", n), clip.start - part.start) for n, clip in enumerate(audible_clips)
    ]
    sound = _mix_audio(voices, part.end - part.start)
    codec = {"acodec": "flac", "sample_fmt": "s16", "threads": 1}
    if not part.shots:
        return ffmpeg.output(sound, "part.mkv", **codec)
    unheard_names = ", ".join(
        dict.fromkeys(clip.who for clip in part.voices if clip not in audible_clips)
    )
    warning = unheard_names and say("film.unheard", names=unheard_names)
    shots = []
    for n, shot in enumerate(part.shots):
        if shot.picture and shot.picture.file not in files:
            shot = replace(shot, picture=None, instead=say("film.unseen"))
        draw_title_card(shot, warning, scale, folder / f"{n}.png")
        card = ffmpeg.input(f"{n}.png", framerate=FPS, threads=1).filter("format", "yuv420p")
        shot_video = card.filter("loop", loop=-1, size=1).setpts("N")
        if shot.picture:
            picture = _picture(read(shot.picture, "v", n), shot.picture, shot, scale)
            shot_video = shot_video.overlay(
                picture, x="(W-w)/2", y=f"(H+{TITLE_HEIGHT * scale}-h)/2"
            )
        shots.append(shot_video.trim(end_frame=(shot.end - shot.start) // FRAME_MS))
    video = ffmpeg.concat(*shots).filter("settb", f"1/{FPS}").setpts("N")
    return ffmpeg.output(video, sound, "part.mkv", **codec, **_H264)


def _picture(stream: Any, clip: Clip, shot: Shot, scale: int) -> Any:
    """Aligns and scales a video for a shot. Holds the last frame, as static screens send none."""
    phase = clip.start % FRAME_MS
    size = WIDTH * scale, HEIGHT * scale
    return (
        # `tpad` needs the frame rate, which the `setpts` of ffmpeg 7 discards.
        stream.filter("tpad", stop=-1, stop_mode="clone")
        .setpts(f"PTS+{phase / 1000}/TB")
        .filter("fps", FPS, start_time=0)
        .trim(start_frame=(shot.start - clip.start + phase) // FRAME_MS)
        .setpts("N")
        .filter("scale", *size, force_original_aspect_ratio="decrease", force_divisible_by=2)
    )


def _voice(stream: Any, delay_ms: int) -> Any:
    """Shifts an audio stream to its position in the part, filling missing packets with silence."""
    gap_options = {"async": 1, "first_pts": 0, "min_hard_comp": 0.01}
    stream = stream.filter("aresample", RATE, **gap_options).filter(
        "aformat", channel_layouts="mono"
    )
    if delay_ms < 0:
        stream = stream.filter("apad").filter("atrim", start_sample=-delay_ms * RATE // 1000)
    elif delay_ms > 0:
        stream = stream.filter("adelay", delay_ms)
    return stream.filter("asetpts", "N/SR/TB")


def _mix_audio(voices: list[Any], length: int) -> Any:
    silence = ffmpeg.input(f"anullsrc=r={RATE}:cl=mono", f="lavfi")
    streams = [silence.filter("atrim", end_sample=length * RATE // 1000), *voices]
    return ffmpeg.filter(streams, "amix", inputs=len(streams), duration="first", normalize=0)


async def _is_decodable(data: bytes, kind: str, folder: Path) -> bool:
    await to_thread_uninterrupted((folder / "tried.webm").write_bytes, data)
    trial_graph = ffmpeg.input("tried.webm", **_INPUT_OPTIONS[kind])[f"{kind}:0"].output(
        "-", f="null"
    )
    try:
        await _run(trial_graph.global_args("-abort_on", "empty_output"), folder)
    except Conflict:
        return False
    return True


async def _run(graph: Any, folder: Path) -> None:
    """Runs ffmpeg in the confined runner. Cancelling the task terminates it."""
    try:
        result = await run(await asyncio.to_thread(_job, graph, folder))
    except LimitExceeded as error:
        log.warning("ffmpeg_stopped", limit=error.limit)
        raise Conflict("film_failed") from None
    except MachineFault:
        raise Unavailable("film_failed") from None
    stderr = result.errors
    if b"No space left" in stderr:  # some ffmpeg versions report this only on stderr
        raise Unavailable("disk_full")
    if any(complaint in stderr for complaint in _LACKS_FEATURE):
        raise Unavailable("film_no_ffmpeg")
    if result.status:
        log.warning("ffmpeg_failed", reason=stderr[-500:].decode(errors="replace"))
        raise Conflict("film_failed")


def _job(graph: Any, folder: Path) -> Job:
    """Builds the sandboxed ffmpeg job, with limits that grow with the inputs' count and size."""
    if (program := shutil.which("ffmpeg")) is None:
        raise Unavailable("film_no_ffmpeg")
    options = ["-nostdin", "-y", "-v", "error", "-filter_complex_threads", "1"]
    command = graph.compile([os.path.abspath(program), *options, "-progress", "pipe:1"])
    inputs = command.count("-i")
    limits = Limits(
        seconds=FFMPEG_TIMEOUT,
        waiting=FFMPEG_TIMEOUT,
        memory=(4096 + 32 * inputs) * MB,
        output=1024 * MB + 2 * sum(file.stat().st_size for file in folder.iterdir()),
        open_files=256 + inputs,
    )
    return Job(command, limits, b"", folder, watch=_Progress().watch)


class _Progress:
    def __init__(self) -> None:
        self._figures: dict[bytes, bytes] = {}
        self._progressed_at = time.monotonic()

    def watch(self, reports: bytearray) -> bytes:
        """Parses ffmpeg's progress output. Raises MachineFault if it has stalled."""
        end = reports.rfind(b"\n") + 1
        for line in bytes(reports[:end]).splitlines():
            name, _, value = line.partition(b"=")
            if line.startswith(_PROGRESS) and self._figures.get(name) != value:
                self._figures[name] = value
                self._progressed_at = time.monotonic()
        del reports[:end]
        if time.monotonic() - self._progressed_at > STALL_TIMEOUT:
            raise MachineFault("ffmpeg stalled")
        return b""


def draw_title_card(shot: Shot, warning: str, scale: int, target: Path) -> None:
    """Draws a shot's title card with Pillow, so that no user text enters an ffmpeg command.

    A `warning` replaces the line that names the vote or item.
    """
    card = Image.new("RGB", (WIDTH * scale, (TITLE_HEIGHT + HEIGHT) * scale), "black")
    pen = ImageDraw.Draw(card)
    pen.rectangle((0, 0, card.width, TITLE_HEIGHT * scale - 1), "#26262b")

    def write(text: str, x: int, y: int, room: int, anchor: str, bold: bool = False) -> None:
        file, size = ("Tinos-Bold.ttf", 21) if bold else ("Tinos-Regular.ttf", 18)
        font = ImageFont.truetype(FONTS / file, size * scale)
        line = " ".join(text.split())[:200]
        while font.getlength(line) > room * scale:
            line = line[:-2] + "…"
        pen.text((x * scale, y * scale), line, "white", font, anchor)

    write(shot.name, 10, 23, WIDTH - 160, "ls", bold=True)
    write(shot.hour, WIDTH - 10, 23, 140, "rs")
    write(warning or shot.matter, 10, 47, WIDTH - 20, "ls")
    if shot.picture is None:
        write(shot.instead, WIDTH // 2, TITLE_HEIGHT + HEIGHT // 2, WIDTH - 20, "mm")
    card.save(target, compress_level=1)
