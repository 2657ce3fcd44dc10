"""Voice activity detection (VAD): finds speech and splits it into utterances. Pure.

`detect_speech` goes by loudness and errs towards speech. `has_voice` then keeps noise from
the recogniser, because some models invent text for it.
"""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np
from numpy.lib.stride_tricks import sliding_window_view

from recording.audio import RATE
from server.recordings.recogniser.interface import Samples

FRAME = RATE // 50  # samples per 20 ms frame, the unit of the lengths below
SMOOTHED = 7
SHORTEST = 8
MARGIN = 18
PAUSE = 36
LONGEST = 900
SILENT = 30.0  # -61 dBFS
ABOVE_NOISE = 1.35
BELOW_SPEECH = 0.02  # share of the peak level; below it are breathing and rustling

PITCH_WINDOW = RATE // 25  # samples
PITCH_STEP = RATE // 100  # samples
FFT_SIZE = 1024  # samples
SHORTEST_PERIOD = RATE // 500  # samples
LONGEST_PERIOD = RATE // 70  # samples
VOICE_LOW_HZ = 150  # lower frequencies are attenuated
VOICE_HIGH_HZ = 2000  # higher frequencies are removed
VOWEL = 4  # steps of 10 ms for which a pitch must last
CLEAR = 0.15  # autocorrelation in each step
CLEAR_IN_ALL = 1.5  # summed over a vowel
MAX_PITCH_STEP = 0.08  # relative, in one step
MIN_PITCH_RANGE = 0.01  # relative, over a vowel
FADES = 0.75  # of the level one step earlier


def detect_speech(sound: Samples) -> list[tuple[int, int]]:
    """Returns the non-overlapping sample ranges that may contain speech."""
    frames = sound[: len(sound) // FRAME * FRAME].reshape(-1, FRAME)
    if len(frames) < SHORTEST:
        return []
    power = np.pad(frames.var(1), SMOOTHED // 2, "edge")
    levels = np.sqrt(np.convolve(power, np.ones(SMOOTHED) / SMOOTHED, "valid")).astype(np.float32)
    noise, loudest = np.percentile(levels, (5, 95))
    loud_frames = np.flatnonzero(levels > max(SILENT, ABOVE_NOISE * noise, BELOW_SPEECH * loudest))
    runs = np.split(loud_frames, np.flatnonzero(np.diff(loud_frames) > PAUSE) + 1)
    spans = [(int(run[0]) - MARGIN, int(run[-1]) + MARGIN) for run in runs if len(run) >= SHORTEST]
    return [
        (first * FRAME, last * FRAME)
        for start, end in spans
        for first, last in _split_long_speech(levels, max(0, start), min(len(levels), end))
    ]


def _split_long_speech(levels: Samples, start: int, end: int) -> Iterator[tuple[int, int]]:
    """Splits overlong speech at its quietest points."""
    while end - start > LONGEST:
        earliest = start + LONGEST // 3
        quietest = earliest + int(levels[earliest : start + LONGEST - PAUSE].argmin())
        yield start, quietest
        start = quietest
    yield start, end


def has_voice(sound: Samples) -> bool:
    """Whether the audio holds a vowel: a pitch in the human range that lasts and moves.

    Every Vietnamese syllable has one. Noise has no pitch, a knock fades at once, and the pitch
    of a hum or a beep does not move. Music and other people's voices pass.
    """
    if len(sound) < PITCH_WINDOW + VOWEL * PITCH_STEP:
        return False
    period, clarity, level = _pitch_track(sound)
    pitch = -np.log(period)
    steady_steps = np.flatnonzero(
        (np.minimum(clarity[1:], clarity[:-1]) > CLEAR)
        & (np.abs(np.diff(pitch)) < MAX_PITCH_STEP)
        & (level[1:] > FADES * level[:-1])
    )
    runs = np.split(steady_steps, np.flatnonzero(np.diff(steady_steps) > 1) + 1)
    return any(
        np.ptp(np.percentile(pitch[run[0] : run[-1] + 2], (20, 80))) > MIN_PITCH_RANGE
        for run in runs
        if len(run) >= VOWEL and clarity[run].sum() > CLEAR_IN_ALL
    )


class _PitchTrack(NamedTuple):
    period: Samples  # in samples
    clarity: Samples  # the autocorrelation at that period
    level: Samples


def _pitch_track(sound: Samples) -> _PitchTrack:
    """Estimates the pitch of each audio frame by autocorrelation."""
    frames = sliding_window_view(sound, PITCH_WINDOW)[::PITCH_STEP]
    window = np.hanning(PITCH_WINDOW).astype(np.float32)
    spectrum = np.abs(np.fft.rfft(frames * window, FFT_SIZE))
    hertz = np.fft.rfftfreq(FFT_SIZE, 1 / RATE)
    # Subtract the steady background, and keep the band of a voice's strongest harmonics.
    spectrum = np.maximum(spectrum - 2 * np.percentile(spectrum, 30, axis=0), 0)
    spectrum *= np.minimum(hertz / VOICE_LOW_HZ, 1) * (hertz < VOICE_HIGH_HZ)
    correlation = np.fft.irfft(spectrum)[:, : LONGEST_PERIOD + 1]
    correlation /= correlation[:, :1] + 1e-9
    best_lag = SHORTEST_PERIOD + correlation[:, SHORTEST_PERIOD:-1].argmax(1)
    # A parabola through the peak and its two neighbours refines the period between samples.
    before, peak, after = (correlation[np.arange(len(best_lag)), best_lag + n] for n in (-1, 0, 1))
    fraction = np.clip((after - before) / (2 * (2 * peak - before - after) + 1e-9), -0.5, 0.5)
    return _PitchTrack(best_lag + fraction, peak, np.linalg.norm(spectrum, axis=1))
