"""Voice activity detection (VAD): finds speech and splits it into utterances. Pure.

It errs towards speech, since noise yields no text but skipped speech is lost.
"""

from collections.abc import Iterator

import numpy as np

from recording.audio import RATE
from server.recordings.recogniser.interface import Samples

FRAME = RATE // 50  # the lengths below are in these, of 20 ms
SMOOTHED, SHORTEST, MARGIN, PAUSE, LONGEST = 7, 8, 18, 36, 900
SILENT = 30.0  # -61 dBFS
ABOVE_NOISE = 1.35
BELOW_SPEECH = 0.02  # of the loudest: the breath and the rustle of who speaks


def detect_speech(sound: Samples) -> list[tuple[int, int]]:
    """Return the non-overlapping sample ranges that may contain speech."""
    frames = sound[: len(sound) // FRAME * FRAME].reshape(-1, FRAME)
    if len(frames) < SHORTEST:
        return []
    power = np.pad(frames.var(1), SMOOTHED // 2, "edge")
    levels = np.sqrt(np.convolve(power, np.ones(SMOOTHED) / SMOOTHED, "valid")).astype(np.float32)
    noise, loudest = np.percentile(levels, (5, 95))
    loud = np.flatnonzero(levels > max(SILENT, ABOVE_NOISE * noise, BELOW_SPEECH * loudest))
    runs = np.split(loud, np.flatnonzero(np.diff(loud) > PAUSE) + 1)
    spans = [(int(run[0]) - MARGIN, int(run[-1]) + MARGIN) for run in runs if len(run) >= SHORTEST]
    return [
        (first * FRAME, last * FRAME)
        for start, end in spans
        for first, last in _cut(levels, max(0, start), min(len(levels), end))
    ]


def _cut(levels: Samples, start: int, end: int) -> Iterator[tuple[int, int]]:
    """Split overlong speech at its quietest points."""
    while end - start > LONGEST:
        earliest = start + LONGEST // 3
        quietest = earliest + int(levels[earliest : start + LONGEST - PAUSE].argmin())
        yield start, quietest
        start = quietest
    yield start, end
