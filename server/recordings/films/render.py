"""Renders a film's parts and joins them with ffmpeg, in one folder, at low priority.

The parts have lossless audio, which is compressed only after joining so that the joins
are inaudible.
"""

import asyncio
import os
import shutil
import time
from collections.abc import Callable, Mapping
from dataclasses import replace
from itertools import count, pairwise
from pathlib import Path
from typing import Any

import ffmpeg
import structlog

from server.base.confined.runner import Job, LimitExceeded, Limits, MachineFault, run
from server.base.errors import Conflict, Unavailable
from server.base.sizes import MB
from server.base.texts import say
from server.base.threads import to_thread_uninterrupted
from server.recordings.films import cards
from server.recordings.films.cards import HEIGHT, TITLE_HEIGHT, WIDTH
from server.recordings.films.script import FRAME_MS, PART_MS, Clip, EditList, Part, Shot, Take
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
    input_numbers = count()

    def read(clip: Clip, kind: str) -> Any:
        name = f"{kind}{next(input_numbers)}.webm"
        (folder / name).write_bytes(files[clip.file])
        return ffmpeg.input(name, **_INPUT_OPTIONS[kind])[f"{kind}:0"]

    audible_clips = [clip for clip in part.voices if clip.file in files]
    voices = [_voice(read(clip, "a"), clip, part.start) for clip in audible_clips]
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
        cards.draw_background(shot, warning, scale, folder / f"{n}.png")
        card = ffmpeg.input(f"{n}.png", framerate=FPS, threads=1).filter("format", "yuv420p")
        shot_video = card.filter("loop", loop=-1, size=1).setpts("N")
        if shot.picture:
            picture = _picture(read(shot.picture, "v"), shot.picture, shot, scale)
            shot_video = shot_video.overlay(
                picture, x="(W-w)/2", y=f"(H+{TITLE_HEIGHT * scale}-h)/2"
            )
        if shot.count:
            shot_video = _with_faces(shot_video, shot, files, read, scale)
            shot_video = shot_video.overlay(_ballots(shot, n, scale, folder))
        shots.append(shot_video.trim(end_frame=(shot.end - shot.start) // FRAME_MS))
    video = ffmpeg.concat(*shots).filter("settb", f"1/{FPS}").setpts("N")
    return ffmpeg.output(video, sound, "part.mkv", **codec, **_H264)


def _picture(stream: Any, clip: Clip, shot: Shot, scale: int) -> Any:
    size = WIDTH * scale, HEIGHT * scale
    frames = _frames_from(stream, clip, shot.start)
    return frames.filter(
        "scale", *size, force_original_aspect_ratio="decrease", force_divisible_by=2
    )


def _frames_from(stream: Any, clip: Clip, start: int) -> Any:
    """Returns a clip's frames from this time on. Holds the last, as static screens send none."""
    phase = clip.start % FRAME_MS
    return (
        # `tpad` needs the frame rate, which the `setpts` of ffmpeg 7 discards.
        stream.filter("tpad", stop=-1, stop_mode="clone")
        .setpts(f"PTS+{phase / 1000}/TB")
        .filter("fps", FPS, start_time=0)
        .trim(start_frame=(start - clip.start + phase) // FRAME_MS)
        .setpts("N")
    )


def _with_faces(
    video: Any, shot: Shot, files: Mapping[str, bytes], read: Callable[[Clip, str], Any], scale: int
) -> Any:
    """Lays each face's video over its tile. Without one, the background shows the initials."""
    for face, tile in zip(shot.faces, cards.tiles(len(shot.faces), scale), strict=True):
        for take in face.takes:
            if take.clip.file in files:
                picture = _face(read(take.clip, "v"), take, shot.start, tile)
                video = video.overlay(picture, x=tile.left, y=tile.top, eof_action="pass")
    return video


def _face(stream: Any, take: Take, shot_start: int, tile: cards.Tile) -> Any:
    size = tile.width, tile.height
    return (
        _frames_from(stream, take.clip, take.start)
        # `overlay` drops the last frame of an input that ends.
        .trim(end_frame=(take.end - take.start) // FRAME_MS + 1)
        .filter("scale", *size, force_original_aspect_ratio="increase", flags="area")
        .filter("crop", *size)
        .setpts(f"N+{(take.start - shot_start) // FRAME_MS}")
    )


def _ballots(shot: Shot, number: int, scale: int, folder: Path) -> Any:
    """Returns the names, ballots and figures of a count, as a transparent video."""
    ballot_times = (face.voter.at_ms for face in shot.faces if face.voter)
    changes = {at for at in ballot_times if at is not None and shot.start < at < shot.end}
    concat_list = ""
    for begins, ends in pairwise(sorted({shot.start, shot.end, *changes})):
        name = f"{number}-{begins - shot.start}.png"
        cards.draw_ballots(shot, begins, scale, folder / name)
        concat_list += f"file {name}\nduration {ends - begins}ms\n"
    (folder / f"ballots{number}").write_text(concat_list, "utf-8")
    return ffmpeg.input(f"ballots{number}", f="concat", threads=1)


def _voice(stream: Any, clip: Clip, part_start: int) -> Any:
    """Shifts a clip to its position in the part, fills missing packets and applies its gains."""
    gap_options = {"async": 1, "first_pts": 0, "min_hard_comp": 0.01}
    stream = stream.filter("aresample", RATE, **gap_options).filter(
        "aformat", channel_layouts="mono"
    )
    for gain in clip.gains:
        begins = (gain.at_ms - clip.start) / 1000
        ends = (gain.end_ms - clip.start) / 1000
        period = f"gte(t,{begins})*lt(t,{ends})"
        stream = stream.filter("volume", f"{gain.decibels}dB", enable=period)
    delay_ms = clip.start - part_start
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
