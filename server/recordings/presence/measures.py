"""Classifies a segment's sound or picture, and finds stretches that occur twice. Pure.

Nothing here recognises a face, a voice or a word. A *trace* says how a segment changes from
moment to moment: one unit vector per step, or zeros where nothing changes. It survives a new
encoding and another volume.
"""

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

import numpy as np
from numpy.lib.stride_tricks import sliding_window_view
from numpy.typing import NDArray

from recording import audio, video
from server.recordings.recogniser.interface import Samples
from server.recordings.recogniser.voice_activity import SILENT, detect_speech, has_voice

Content = Literal["voice", "silence", "tone", "noise", "moving", "blank", "dark", "still", "unread"]
Trace = NDArray[np.float32]
SECONDS = 12  # analysed per segment

WINDOW = 1024  # samples
HOP = audio.RATE // 50  # samples
BAND_EDGES = np.geomspace(10, 256, 17).astype(int)  # bins: 156 to 4,000 Hz
SOUND_STRIDE = 3  # hops between the two spectra that are compared
TONE_BINS = 20  # a hum has nearly all its power in a few frequencies
TONE_SHARE = 0.9

BLANK = 1.5  # grey levels: the spread of a picture without detail
DARK = 24  # the brightest grey level of a dark picture
MOVED = 6  # grey levels by which a pixel must change
MOVED_PIXELS = 4  # pixels that must change
PICTURE_STRIDE = 4  # pictures between the two that are compared


class Likeness(NamedTuple):
    """Thresholds above which two audio or video traces count as the same content."""

    rate: int  # steps a second
    seconds: float  # of change that both must have in common
    score: float  # the mean cosine over those


SOUND = Likeness(audio.RATE // HOP, 1.5, 0.6)
PICTURE = Likeness(video.RATE, 3, 0.85)


class Repeat(NamedTuple):
    """Duplicated media: segment `second` at time t matches `first` at t + `lag` seconds."""

    first: int
    second: int
    lag: float


def measure_sound(sound: Samples) -> tuple[Content, Trace | None]:
    sound = sound[: SECONDS * audio.RATE]
    if len(sound) < audio.RATE:
        return "unread", None
    frames = sliding_window_view(sound, WINDOW)[::HOP]
    levels = frames.std(1)
    if np.percentile(levels, 98) < SILENT:
        return "silence", None
    power = np.abs(np.fft.rfft(frames * np.hanning(WINDOW).astype(np.float32))) ** 2
    if not any(has_voice(sound[begin:end]) for begin, end in detect_speech(sound)):
        strongest = np.sort(power.sum(0))[-TONE_BINS:].sum()
        return "tone" if strongest > TONE_SHARE * power.sum() else "noise", None
    bands = np.add.reduceat(power[:, : BAND_EDGES[-1]], BAND_EDGES[:-1], axis=1)
    loudness = np.log(bands + 1e-4 * bands.mean())
    change = loudness[SOUND_STRIDE:] - loudness[:-SOUND_STRIDE]
    change -= change.mean(1, keepdims=True)  # any two syllables begin and end alike
    loud = levels > max(SILENT, 0.1 * np.percentile(levels, 95))
    return "voice", _trace(change, loud[SOUND_STRIDE:] & loud[:-SOUND_STRIDE])


def measure_pictures(pictures: NDArray[np.uint8]) -> tuple[Content, Trace | None]:
    if len(pictures) < 2 * video.RATE:
        return "unread", None
    grey = pictures.astype(np.float32)
    if grey.std((1, 2)).max() < BLANK:
        return "blank", None
    level = grey - grey.mean((1, 2), keepdims=True)  # a camera adjusts its exposure
    moved = (np.abs(level - np.median(level, 0)) > MOVED).sum((1, 2)) >= MOVED_PIXELS
    if moved.sum() < PICTURE_STRIDE:  # a single odd picture is a keyframe
        return "dark" if np.percentile(grey, 99) < DARK else "still", None
    blocks = level.reshape(len(level), video.HEIGHT // 4, 4, video.WIDTH // 4, 4).mean((2, 4))
    change = (blocks[PICTURE_STRIDE:] - blocks[:-PICTURE_STRIDE]).reshape(-1, blocks[0].size)
    return "moving", _trace(change, np.abs(change).max(1) > MOVED / 4)


def _trace(change: Trace, active: NDArray[np.bool_]) -> Trace:
    unit = change / (np.linalg.norm(change, axis=1, keepdims=True) + 1e-9)
    return np.asarray(unit * active[:, None], np.float32)


def find_repeats(traces: Sequence[Trace], like: Likeness) -> Iterator[Repeat]:
    """Finds duplicated or looped media by cross-correlating the segments' fingerprints.

    Yields each matching pair at its best lag.
    """
    if not traces:
        return
    steps = max(map(len, traces))
    size = 1 << (2 * steps - 1).bit_length()
    padded = np.stack([np.pad(row, ((0, steps - len(row)), (0, 0))) for row in traces])
    spectra = np.fft.rfft(padded, size, axis=1).astype(np.complex64)
    lags = np.arange(1 - steps, steps)
    # How many steps of change a trace has where the two overlap, for each lag and either role.
    counts = np.pad(padded.any(2).cumsum(1), ((0, 0), (1, 0)))
    ends = np.array([len(row) for row in traces])[:, None]
    for first in range(len(traces)):
        others = np.arange(first, len(traces))
        product = np.einsum("fd,nfd->nf", spectra[first].conj(), spectra[first:]).conj()
        alike = np.fft.irfft(product, size)[:, lags]
        in_first = counts[first][np.clip(ends[first:] + lags, 0, steps)]
        in_first = in_first - counts[first][np.clip(lags, 0, steps)]
        in_other = counts[first:, np.clip(ends[first] - lags, 0, steps)]
        in_other = in_other - counts[first:, np.clip(-lags, 0, steps)]
        changing = np.maximum(in_first, in_other)
        scores = np.where(changing >= like.seconds * like.rate, alike / np.maximum(changing, 1), 0)
        scores[0, np.abs(lags) < like.rate] = 0  # every trace equals itself
        for other, best, row in zip(others, scores.argmax(1), scores, strict=True):
            if row[best] >= like.score:
                yield Repeat(first, int(other), float(lags[best] / like.rate))
