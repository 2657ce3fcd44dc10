"""The thumbnail of a recording, taken from a camera or screen segment near its middle."""

import io
from typing import Any

import av

from recording.errors import BadSegment

WIDTH = 480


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
