"""Speech recognition with an offline transducer in a folder, run by sherpa-onnx."""

import math
import os
import subprocess
import sys
import tempfile  # noqa: TID251 - for one file of some kilobytes
import time
from collections.abc import Callable, Sequence
from functools import lru_cache, partial
from pathlib import Path
from typing import NamedTuple

import numpy as np

from recording.audio import RATE
from server.base.settings.transcription import (
    ModelUnavailable,
    find_transducer_files,
    read_model_record,
)
from server.recordings.recogniser.interface import (
    SYLLABLE_PREFIXES,
    Samples,
    Syllable,
    join_tokens,
    normalise_gain,
    rms_level,
)
from signaling.shared.files import is_file

BEAM = 12
MAX_ERROR_CHARS = 120
SHORTEST = RATE // 2  # samples; an encoder fails on less audio than its convolutions span
# In seconds of audio.
MIN_STEP = 0.6  # between two decodings
MAX_STEP = 3.0  # between two decodings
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


class _Token(NamedTuple):
    text: str
    log_probability: float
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
        self._decode = decode
        self._cpu_seconds = cpu_seconds
        self._sound: Samples = np.zeros(0, np.float32)
        self._dropped_samples = 0  # samples before `_sound`
        self._next_decoding_at = MIN_STEP
        self._last_shown = TimedSyllable("", -1.0)
        self._pending: list[TimedSyllable] = []
        self.blanks = 0  # frames of 40 ms since the last syllable

    @property
    def seconds(self) -> float:
        return (self._dropped_samples + len(self._sound)) / RATE

    def feed_audio(self, sound: Samples) -> list[str]:
        """Feeds audio and returns the syllables that have become stable."""
        self._sound = np.concatenate([self._sound, sound])
        if self.seconds < self._next_decoding_at:
            return []
        cpu_start = self._cpu_seconds()
        syllables = self._decode_new_syllables(self._sound)
        step = (self._cpu_seconds() - cpu_start) / CPU_SHARE
        self._next_decoding_at = self.seconds + min(MAX_STEP, max(MIN_STEP, step))
        overdue_before = self.seconds - MAX_UNDECIDED
        overdue_count = sum(unit.start < overdue_before for unit in syllables)
        count = max(_common_prefix_length(syllables, self._pending), overdue_count)
        stable_syllables = syllables[:count]
        self._pending = syllables[count:]
        if stable_syllables:
            self._last_shown = stable_syllables[-1]
        last = syllables[-1] if syllables else self._last_shown
        self.blanks = int((self.seconds - max(0.0, last.start)) / BLANK_FRAME)
        if (
            self._last_shown.start < overdue_before
        ):  # the cut below must not turn half a word into a new one
            self._last_shown = TimedSyllable("", overdue_before - SHORTEST_SYLLABLE)
        keep_from = max(self._dropped_samples, int((self._last_shown.start - CONTEXT) * RATE))
        self._sound = self._sound[keep_from - self._dropped_samples :]
        self._dropped_samples = keep_from
        return [syllable.text for syllable in stable_syllables]

    def flush(self) -> list[str]:
        """Returns the syllables not yet shown at the end of the utterance."""
        return [
            unit.text
            for unit in self._decode_new_syllables(np.pad(self._sound, (0, int(TAIL * RATE))))
        ]

    def _decode_new_syllables(self, sound: Samples) -> list[TimedSyllable]:
        offset = self._dropped_samples / RATE
        last_shown = self._last_shown
        syllables = [TimedSyllable(unit.text, unit.start + offset) for unit in self._decode(sound)]
        same = [
            (abs(unit.start - last_shown.start), n)
            for n, unit in enumerate(syllables)
            if unit.text == last_shown.text and abs(unit.start - last_shown.start) <= DRIFT
        ]
        if same:
            return syllables[min(same)[1] + 1 :]
        return [unit for unit in syllables if unit.start >= last_shown.start + SHORTEST_SYLLABLE]


class SherpaRecogniser:
    """A sherpa-onnx transducer recogniser. It supports hotwords given bpe.vocab or bpe.model."""

    def __init__(self, folder: Path) -> None:
        os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # it brings an ONNX Runtime of its own
        import sherpa_onnx

        files = find_transducer_files(folder)
        record = read_model_record(folder)
        self.name = f"{record.name}@{record.revision}" if record else f"sherpa-onnx {folder.name}"
        tokens = Path(files["tokens"]).read_text("utf-8")
        self._uses_capitals = sum(map(str.isupper, tokens)) > sum(map(str.islower, tokens))
        self._pieces = {" ", *tokens.split()}
        vocabulary = read_vocabulary(folder)
        self._supports_hotwords = bool(vocabulary)
        # sherpa-onnx takes only a path, and the model's folder may be read-only.
        with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
            file.write(vocabulary)
            file.flush()
            self._model = sherpa_onnx.OfflineRecognizer.from_transducer(
                **files,
                **({"modeling_unit": "bpe", "bpe_vocab": file.name} if vocabulary else {}),
                num_threads=1,
                decoding_method="modified_beam_search",
                max_active_paths=BEAM,  # only names on an active path are favoured
            )

    def recognise(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        tokens = self._decode(normalise_gain(sound, rms_level(sound)), phrases)
        return join_tokens((text, min(1.0, math.exp(score))) for text, score, _ in tokens)

    def open_stream(self, phrases: Sequence[str]) -> RepeatedDecoding:
        return RepeatedDecoding(partial(self._timed_syllables, phrases=phrases))

    def _timed_syllables(self, sound: Samples, phrases: Sequence[str]) -> list[TimedSyllable]:
        syllables: list[TimedSyllable] = []
        for text, _, start in self._decode(sound, phrases):
            if text.startswith(SYLLABLE_PREFIXES) or not syllables:
                syllables.append(
                    TimedSyllable(text.lstrip("".join(SYLLABLE_PREFIXES)).lower(), start)
                )
            else:
                syllables[-1] = syllables[-1]._replace(text=syllables[-1].text + text.lower())
        return [syllable for syllable in syllables if syllable.text]

    def _decode(self, sound: Samples, phrases: Sequence[str]) -> list[_Token]:
        """Recognises audio, favouring the given phrases."""
        letter_phrases = ("".join(c if c.isalpha() else " " for c in phrase) for phrase in phrases)
        cased_phrases = (
            text.upper() if self._uses_capitals else text.lower() for text in letter_phrases
        )
        # One hotword that sherpa-onnx cannot tokenise makes it drop and log all of them.
        hotwords = "/".join(
            text for text in cased_phrases if text.strip() and set(text) <= self._pieces
        )
        stream = self._model.create_stream(
            hotwords if self._supports_hotwords and hotwords else None
        )
        stream.accept_waveform(RATE, np.pad(sound, (0, max(0, SHORTEST - len(sound)))) / 32768)
        self._model.decode_stream(stream)
        result = stream.result
        rows = zip(result.tokens, result.ys_log_probs, result.timestamps, strict=True)
        return [_Token(*row) for row in rows]


def read_vocabulary(folder: Path) -> str:
    """Returns a speech model's tokens and scores in bpe.vocab format; empty if unknown."""
    if is_file(folder / "bpe.vocab"):
        return (folder / "bpe.vocab").read_text("utf-8")
    if not is_file(folder / "bpe.model"):
        return ""
    from sentencepiece import SentencePieceProcessor

    model = SentencePieceProcessor(model_file=str(folder / "bpe.model"))
    return "".join(f"{model.id_to_piece(n)}\t{model.get_score(n)}\n" for n in range(len(model)))


def load_sherpa_safely(folder: Path) -> SherpaRecogniser:
    """Loads a sherpa-onnx model after testing it in a subprocess. Raises ModelUnavailable."""
    folder = folder.resolve()  # a download may replace the link at any time
    if refusal := trial_error(folder):
        raise ModelUnavailable(f"sherpa-onnx does not take {folder.name}: {refusal}")
    return SherpaRecogniser(folder)


def trial_error(folder: Path) -> str:
    """Returns why sherpa-onnx cannot run this speech model, or "" if it can.

    The trial runs in a subprocess, because a model of the wrong kind makes sherpa-onnx exit.
    """
    return _run_trial(
        folder, frozenset((file, file.stat().st_ctime_ns) for file in folder.iterdir())
    )


@lru_cache(1)
def _run_trial(folder: Path, _stamps: object) -> str:
    command = [sys.executable, "-P", "-m", __name__, str(folder)]
    process = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)
    stderr = process.stderr.strip().rpartition("\n")[2][-MAX_ERROR_CHARS:]
    return (stderr or f"status {process.returncode}") if process.returncode else ""


def _common_prefix_length(new: Sequence[TimedSyllable], old: Sequence[TimedSyllable]) -> int:
    """Returns the length of the common prefix of two decodings."""
    mismatch_indexes = (
        n for n, (a, b) in enumerate(zip(new, old, strict=False)) if a.text != b.text
    )
    return next(mismatch_indexes, min(len(new), len(old)))


if __name__ == "__main__":
    SherpaRecogniser(Path(sys.argv[1])).recognise(np.zeros(RATE, np.float32), ())
