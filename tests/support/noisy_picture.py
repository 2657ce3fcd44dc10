"""Test pictures that cost an encoder as much as a camera's do."""

import av
import numpy as np


def noisy_picture(width: int, height: int, seconds: float) -> av.VideoFrame:
    """Returns a frame of moving waves, with noise like that of a camera in a dim room."""
    grain = np.random.default_rng(int(seconds * 1000))
    y, x = np.mgrid[0:height, 0:width] / height
    wave = np.sin(9 * x + 2 * seconds) + np.sin(7 * y - 3 * seconds + 4 * x * y)
    light = 128 + 45 * wave + grain.normal(0, 6, (height, width))
    planes = np.full((height * 3 // 2, width), 128, np.uint8)
    planes[:height] = np.clip(light, 16, 235).astype(np.uint8)
    return av.VideoFrame.from_ndarray(planes, format="yuv420p")
