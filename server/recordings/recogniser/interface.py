"""The speech recogniser interface, with helpers for audio levels and tokens."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple, Protocol

import numpy as np
from numpy.typing import NDArray

Samples = NDArray[np.float32]  # 16 kHz, in the range of 16-bit integers
SPEECH_LEVEL = 3277.0  # -20 dBFS, where models make the fewest errors
MAX_GAIN = 30.0
SYLLABLE_PREFIXES = ("▁", " ")  # a piece that begins a syllable


class Syllable(NamedTuple):
    text: str
    sure: int | None  # confidence in per cent, if the recogniser gives one


class Recogniser(Protocol):
    name: str

    def recognise(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        """Transcribes one utterance, biased towards `phrases`. Raises ModelUnavailable."""
        ...


def samples_of(data: bytes) -> Samples:
    return np.frombuffer(data, np.int16).astype(np.float32)


def rms_level(sound: Samples) -> float:
    return float(np.sqrt(np.mean(np.square(sound)))) if len(sound) else 0.0


def normalise_gain(sound: Samples, usual: float) -> Samples:
    """Scales the audio of a speaker whose RMS level is `usual` to the target speech level."""
    gain = min(MAX_GAIN, SPEECH_LEVEL / max(usual, 1.0))
    return np.asarray(np.clip(sound * gain, -32767, 32767), np.float32)


def join_tokens(pieces: Iterable[tuple[str, float]]) -> list[Syllable]:
    """Joins tokens into syllables. A syllable's confidence is that of its weakest token."""
    joined: list[tuple[str, float]] = []
    for piece, score in pieces:
        if piece.startswith(SYLLABLE_PREFIXES) or not joined:
            joined.append((piece.lstrip("".join(SYLLABLE_PREFIXES)), score))
        else:
            joined[-1] = (joined[-1][0] + piece, min(joined[-1][1], score))
    return [Syllable(text.lower(), round(100 * score)) for text, score in joined if text]
