"""Generates seeded audio and video, encoded as the recorder's segment files."""

import numpy as np
from numpy.typing import NDArray
from PIL import Image

from recording import synthetic
from recording.audio import RATE
from recording.journal import SegmentHead, Unit
from recording.webm import mux
from server.recordings.recogniser.interface import Samples
from tests.server.recordings.transcription.speaking import packets

Pictures = NDArray[np.uint8]


def talk(seed: int, seconds: float = 5) -> Samples:
    """Synthesises speech: distinct syllables with a gliding pitch and two formants."""
    rng, parts = np.random.default_rng(seed), list[Samples]()
    while sum(map(len, parts)) < seconds * RATE:
        length = int(rng.uniform(0.15, 0.3) * RATE)
        pitch, low, high = (
            np.linspace(*rng.uniform(*span, 2), length)
            for span in ((110, 170), (300, 900), (1000, 2600))
        )
        harmonics = np.arange(1, 20)[:, None]
        gain = sum(1 / (1 + ((harmonics * pitch - hz) / 120) ** 2) for hz in (low, high))
        wave = (gain * np.sin(harmonics * 2 * np.pi * pitch.cumsum() / RATE)).sum(0)
        parts += [3000 * wave * np.hanning(length) ** 0.5, np.zeros(rng.integers(200, 1600))]
    return np.concatenate(parts)[: int(seconds * RATE)].astype(np.float32)


def hiss(level: float, seconds: float = 5, seed: int = 0) -> Samples:
    return np.random.default_rng(seed).normal(0, level, int(seconds * RATE)).astype(np.float32)


def hum(seconds: float = 5) -> Samples:
    phase = 2 * np.pi * 160 * np.arange(int(seconds * RATE)) / RATE
    return (3000 * np.sin(phase) + 1500 * np.sin(2 * phase)).astype(np.float32)


def sitting(seed: int, seconds: int = 5, sway: float = 1.5, light: float = 1) -> Pictures:
    """Synthesises video of a slightly swaying head before a wall, with sensor noise."""
    rng, steps = np.random.default_rng(seed), seconds * synthetic.FPS
    y, x = np.mgrid[: synthetic.HEIGHT, : synthetic.WIDTH]
    path = rng.normal(0, sway, (steps, 2)).cumsum(0)
    heads = np.stack([np.hypot(x - 160 - dx, y - 90 - dy) < 45 for dx, dy in path])
    noise = rng.integers(-2, 3, heads.shape, np.int8)
    return np.clip((60 + x // 8 + 90 * heads) * light + noise, 0, 255).astype(np.uint8)


def sound_file(sound: Samples) -> bytes:
    units = [Unit(48 * ms, 0, True, data) for ms, data in packets(sound)]
    return mux(SegmentHead("TR", 0, "audio", "", "microphone", 0, 0), units, 960)


def picture_file(pictures: Pictures) -> bytes:
    clip = synthetic._encode_video([Image.fromarray(picture) for picture in pictures], 90_000)
    units = [Unit(frame.time, 0, frame.key, frame.data) for frame in clip.frames]
    return mux(SegmentHead("TR", 0, "video", "", "camera", clip.width, clip.height), units, 9000)
