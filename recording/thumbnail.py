"""The thumbnail of a recording, taken from a camera or screen segment near its middle."""

import io
from collections.abc import Container
from typing import Any

import av

from recording.errors import BadSegment
from recording.playback import Timeline

WIDTH = 480


def moment(timeline: Timeline, among: Container[tuple[str, int]]) -> tuple[str, int, float] | None:
    """The track, segment number and second nearest to the middle of the recording, `among` those
    segments; None if none has video."""
    wanted = (timeline.start_ms + timeline.end_ms) // 2
    shown = [
        (abs(s.start_ms + s.duration_ms // 2 - wanted), -s.width, track.track, s)
        for track in timeline.tracks
        if track.kind == "video"
        for s in track.segments
        if (track.track, s.index) in among
    ]
    if not shown:
        return None
    _, _, track, segment = min(shown, key=lambda choice: choice[:3])
    seek = min(max(wanted - segment.start_ms, 0), segment.duration_ms // 2) / 1000
    return track, segment.index, seek


def thumbnail(source: bytes, seek: float) -> bytes:
    """A JPEG of what a segment shows at that second. Raises BadSegment if it cannot be read."""
    try:
        frame = _frame_at(source, seek)
    except (av.FFmpegError, IndexError) as error:
        raise BadSegment(str(error)) from error
    if frame is None:
        raise BadSegment("no picture in it")
    height = round(frame.height * WIDTH / frame.width)
    small: Any = frame.reformat(WIDTH, height)  # to_image has no types
    target = io.BytesIO()
    small.to_image().save(target, "JPEG", quality=85)
    return target.getvalue()


def _frame_at(source: bytes, seconds: float) -> av.VideoFrame | None:
    """The frame shown then, or the last one before."""
    shown = None
    with av.open(io.BytesIO(source), "r", format="webm") as file:
        file.seek(int(seconds * av.time_base))  # to the keyframe before it
        for shown in file.decode(video=0):
            if (shown.time or 0) >= seconds:
                break
    return shown
