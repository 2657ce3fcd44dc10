"""Decoding of recorded video into small grey pictures, for comparing them."""

import io

import av
import numpy as np
from numpy.typing import NDArray

from recording.errors import BadSegment

WIDTH = 64
HEIGHT = 36
RATE = 10  # pictures a second


def grey_pictures(file: bytes, seconds: int) -> NDArray[np.uint8]:
    """Decodes a segment's first `seconds` to grey frames, ten a second. Raises BadSegment."""
    pictures = list[NDArray[np.uint8]]()
    try:
        with av.open(io.BytesIO(file), "r", format="webm") as container:
            container.streams.video[0].codec_context.thread_count = 1
            for frame in container.decode(video=0):
                index = round((frame.time or 0) * RATE)
                if index >= seconds * RATE:
                    break
                if index >= len(pictures):
                    pictures += pictures[-1:] * (index - len(pictures))
                    pictures.append(_grey_picture(frame))
    except (av.FFmpegError, IndexError, ValueError) as error:
        raise BadSegment(f"no picture: {error}") from error
    if not pictures:
        raise BadSegment("no picture in it")
    return np.stack(pictures)


def _grey_picture(frame: av.VideoFrame) -> NDArray[np.uint8]:
    scaled_frame = frame.reformat(WIDTH, HEIGHT, "gray", interpolation="AREA", threads=1)
    return np.array(scaled_frame.to_ndarray(), np.uint8)
