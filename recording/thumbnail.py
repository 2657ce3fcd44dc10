"""The thumbnail of a recording, taken from a camera or screen segment near its middle."""

import io
from collections.abc import Container
from typing import Any

import av

from recording.errors import BadSegment
from recording.playback import Timeline

WIDTH = 480


def moment(timeline: Timeline, among: Container[tuple[str, int]]) -> tuple[str, int, float] | None:
    """Picks the thumbnail's (track, segment, second) nearest the middle; None without video."""
    middle = (timeline.start_ms + timeline.end_ms) // 2
    candidates = [
        (
            abs(segment.start_ms + segment.duration_ms // 2 - middle),
            -segment.width,
            track.track,
            segment,
        )
        for track in timeline.tracks
        if track.kind == "video"
        for segment in track.segments
        if (track.track, segment.index) in among
    ]
    if not candidates:
        return None
    _, _, track, segment = min(candidates, key=lambda choice: choice[:3])
    seek = min(max(middle - segment.start_ms, 0), segment.duration_ms // 2) / 1000
    return track, segment.index, seek


def thumbnail(source: bytes, seek: float) -> bytes:
    """Returns a segment's frame at second `seek` as JPEG. Raises BadSegment if unreadable."""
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
    """Returns the video frame at `seconds`, or the last frame of a shorter segment."""
    shown = None
    with av.open(io.BytesIO(source), "r", format="webm") as file:
        file.seek(int(seconds * av.time_base))  # to the keyframe before it
        for shown in file.decode(video=0):
            if (shown.time or 0) >= seconds:
                break
    return shown
