"""Captions from a model that only decodes whole utterances."""

import time
from collections.abc import Callable, Sequence
from typing import NamedTuple

import numpy as np

from recording.audio import RATE
from server.recordings.recogniser.interface import Samples

# In seconds of audio.
MIN_STEP, MAX_STEP = 0.6, 3.0  # between two decodings
CONTEXT = 1.5  # kept before the last syllable shown
MAX_UNDECIDED = 4.0  # an older syllable is shown even if the decodings disagree
DRIFT = 0.2  # by which a syllable's time may differ between decodings
SHORTEST_SYLLABLE = 0.1
TAIL = 0.3  # of silence after the end, so that the last syllable is decoded
BLANK_FRAME = 0.04
CPU_SHARE = 0.25  # of a core for one speaker; a slower model is run less often


class TimedSyllable(NamedTuple):
    text: str
    start: float  # seconds


class RepeatedDecoding:
    """Streams captions from an offline model by repeatedly decoding a bounded tail of audio.

    A syllable is shown once two decodings in a row agree up to it, and is never taken back.
    """

    def __init__(
        self,
        decode: Callable[[Samples], list[TimedSyllable]],
        cpu_seconds: Callable[[], float] = time.thread_time,
    ) -> None:
        self._decode, self._cpu_seconds = decode, cpu_seconds
        self._sound: Samples = np.zeros(0, np.float32)
        self._dropped = 0  # samples before `_sound`
        self._due = MIN_STEP
        self._shown = TimedSyllable("", -1.0)  # the last one
        self._pending: list[TimedSyllable] = []
        self.blanks = 0  # frames of 40 ms since the last syllable

    @property
    def seconds(self) -> float:
        return (self._dropped + len(self._sound)) / RATE

    def feed_audio(self, sound: Samples) -> list[str]:
        """Feed audio and return the syllables that have become stable."""
        self._sound = np.concatenate([self._sound, sound])
        if self.seconds < self._due:
            return []
        began = self._cpu_seconds()
        decoded = self._unshown(self._sound)
        step = (self._cpu_seconds() - began) / CPU_SHARE
        self._due = self.seconds + min(MAX_STEP, max(MIN_STEP, step))
        overdue = self.seconds - MAX_UNDECIDED
        count = max(_agreed(decoded, self._pending), sum(unit.start < overdue for unit in decoded))
        stable, self._pending = decoded[:count], decoded[count:]
        if stable:
            self._shown = stable[-1]
        last = decoded[-1] if decoded else self._shown
        self.blanks = int((self.seconds - max(0.0, last.start)) / BLANK_FRAME)
        if self._shown.start < overdue:  # the cut below must not turn half a word into a new one
            self._shown = TimedSyllable("", overdue - SHORTEST_SYLLABLE)
        keep_from = max(self._dropped, int((self._shown.start - CONTEXT) * RATE))
        self._sound, self._dropped = self._sound[keep_from - self._dropped :], keep_from
        return [syllable.text for syllable in stable]

    def flush(self) -> list[str]:
        """Return the syllables not yet shown at the end of the utterance."""
        return [unit.text for unit in self._unshown(np.pad(self._sound, (0, int(TAIL * RATE))))]

    def _unshown(self, sound: Samples) -> list[TimedSyllable]:
        offset, shown = self._dropped / RATE, self._shown
        decoded = [TimedSyllable(unit.text, unit.start + offset) for unit in self._decode(sound)]
        same = [
            (abs(unit.start - shown.start), n)
            for n, unit in enumerate(decoded)
            if unit.text == shown.text and abs(unit.start - shown.start) <= DRIFT
        ]
        if same:
            return decoded[min(same)[1] + 1 :]
        return [unit for unit in decoded if unit.start >= shown.start + SHORTEST_SYLLABLE]


def _agreed(new: Sequence[TimedSyllable], old: Sequence[TimedSyllable]) -> int:
    """Returns the length of the common prefix of two decodings."""
    different = (n for n, (a, b) in enumerate(zip(new, old, strict=False)) if a.text != b.text)
    return next(different, min(len(new), len(old)))
