"""Hours of playable picture and sound that never repeat, spliced from a few encoded seconds."""

from fractions import Fraction
from functools import cache
from pathlib import Path
from random import Random

import av
import numpy as np

from recording.journal import Unit
from recording.synthetic import FPS, HEIGHT, OPUS_SAMPLES, VIDEO_CLOCK, WIDTH, figure_of, sitting
from signaling.client import assets

CAMERA_BITS = 75_000  # a second; what the recorder stores of one of the demo's cameras
MOVEMENTS = 12  # of each person, one second each
SYLLABLE = 12  # Opus packets
VOICES = Path(__file__).parents[2] / "server/demo/voices"


def picture(name: str, duration_ms: int, chance: Random) -> list[Unit]:
    """Returns VP8 frames of the person, whose movements follow in a random order."""
    movements = chance.choices(_movements(name), k=duration_ms // 1000 + 1)
    frames = [frame for movement in movements for frame in movement][: duration_ms * FPS // 1000]
    frames[-1] += chance.randbytes(8)  # decoders ignore it; even the shortest segments differ
    return [Unit(n * VIDEO_CLOCK // FPS, 0, n % FPS == 0, data) for n, data in enumerate(frames)]


def sound(duration_ms: int, chance: Random) -> list[Unit]:
    """Returns Opus packets of the demo's voices, whose syllables follow in a random order."""
    spoken, count = _spoken(), duration_ms // 20
    starts = chance.choices(range(len(spoken) - SYLLABLE), k=count // SYLLABLE + 1)
    packets = [packet for start in starts for packet in spoken[start : start + SYLLABLE]]
    return [Unit(n * OPUS_SAMPLES, 0, True, data) for n, data in enumerate(packets[:count])]


@cache
def _spoken() -> list[bytes]:
    return [frame.data for path in sorted(VOICES.iterdir()) for frame in assets.read(path).frames]


@cache
def _movements(name: str) -> list[list[bytes]]:
    """Encodes movements that each begin with a keyframe and end where they began."""
    chance = Random(name)
    portrait = np.asarray(sitting(figure_of(name, chance.randrange(360)), (0, 5)))
    encoder = av.CodecContext.create("libvpx", "w")
    encoder.width, encoder.height, encoder.pix_fmt = WIDTH, HEIGHT, "yuv420p"
    encoder.time_base, encoder.framerate = Fraction(1, FPS), Fraction(FPS)
    encoder.bit_rate, encoder.thread_count = CAMERA_BITS, 1
    keyframes = {"g": str(FPS), "keyint_min": str(FPS)}
    encoder.options = {"deadline": "realtime", "cpu-used": "-12", "lag-in-frames": "0", **keyframes}
    waves = np.sin(np.outer(np.arange(FPS) * np.pi / FPS, (1, 2, 3, 4)))
    converter, movements = av.video.reformatter.VideoReformatter(), []
    for second in range(MOVEMENTS):
        shifts = waves @ [[chance.uniform(-2, 2), chance.uniform(-3, 3)] for _ in range(4)]
        frames = []
        for n, shift in enumerate(shifts.round().astype(int), second * FPS):
            moved = av.VideoFrame.from_ndarray(np.roll(portrait, shift, (0, 1)), "rgb24")
            moved.pts, moved.time_base = n, encoder.time_base
            frames += map(bytes, encoder.encode(converter.reformat(moved, format="yuv420p")))
        # A drawing needs fewer bits than a camera's picture.
        padding = max(0, CAMERA_BITS // 8 - sum(map(len, frames))) // FPS
        movements.append([frame + chance.randbytes(padding) for frame in frames])
    return movements
