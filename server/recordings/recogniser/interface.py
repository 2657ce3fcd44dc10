"""The speech recogniser interface, with helpers for audio levels and tokens."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple, Protocol

import numpy as np
from numpy.typing import NDArray

Samples = NDArray[np.float32]  # at 16 kHz, with the values of 16 bits
SPEECH_LEVEL = 3277.0  # -20 dBFS, where models make the fewest errors
MAX_GAIN = 30.0
SYLLABLE_PREFIXES = ("▁", " ")  # a piece that begins a syllable


class Syllable(NamedTuple):
    text: str
    sure: int | None  # per cent; None where the recogniser does not say


class Recogniser(Protocol):
    name: str

    def recognise(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        """One utterance; in doubt `phrases` are favoured. Raises ModelUnavailable."""
        ...


class CaptionStream(Protocol):
    """One utterance as it is spoken."""

    blanks: int  # frames of 40 ms since the last syllable

    @property
    def seconds(self) -> float: ...

    def feed_audio(self, sound: Samples) -> list[str]:
        """Feed audio and return the newly completed syllables, which are never revised."""
        ...

    def flush(self) -> list[str]:
        """Return the syllables still pending at the end of the audio."""
        ...


class LocalRecogniser(Recogniser, Protocol):
    """A model on this machine, which also makes captions."""

    def open_stream(self, phrases: Sequence[str]) -> CaptionStream: ...


def samples_of(data: bytes) -> Samples:
    return np.frombuffer(data, np.int16).astype(np.float32)


def rms_level(sound: Samples) -> float:
    return float(np.sqrt(np.mean(np.square(sound)))) if len(sound) else 0.0


def normalise_gain(sound: Samples, usual: float) -> Samples:
    """Scale the audio of a speaker whose RMS level is `usual` to the target speech level."""
    gain = min(MAX_GAIN, SPEECH_LEVEL / max(usual, 1.0))
    return np.asarray(np.clip(sound * gain, -32767, 32767), np.float32)


def join_tokens(pieces: Iterable[tuple[str, float]]) -> list[Syllable]:
    """Join tokens into syllables. A syllable's confidence is that of its weakest token."""
    found: list[tuple[str, float]] = []
    for piece, sure in pieces:
        if piece.startswith(SYLLABLE_PREFIXES) or not found:
            found.append((piece.lstrip("".join(SYLLABLE_PREFIXES)), sure))
        else:
            found[-1] = (found[-1][0] + piece, min(found[-1][1], sure))
    return [Syllable(text.lower(), round(100 * sure)) for text, sure in found if text]
