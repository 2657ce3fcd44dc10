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
from server.recordings.recogniser.ctc import BEAM
from server.recordings.recogniser.interface import (
    SYLLABLE_PREFIXES,
    Samples,
    Syllable,
    join_tokens,
    normalise_gain,
    rms_level,
)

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
        self._dropped = 0  # samples before `_sound`
        self._due = MIN_STEP
        self._shown = TimedSyllable("", -1.0)  # the last one
        self._pending: list[TimedSyllable] = []
        self.blanks = 0  # frames of 40 ms since the last syllable

    @property
    def seconds(self) -> float:
        return (self._dropped + len(self._sound)) / RATE

    def feed_audio(self, sound: Samples) -> list[str]:
        """Feeds audio and returns the syllables that have become stable."""
        self._sound = np.concatenate([self._sound, sound])
        if self.seconds < self._due:
            return []
        began = self._cpu_seconds()
        decoded = self._unshown(self._sound)
        step = (self._cpu_seconds() - began) / CPU_SHARE
        self._due = self.seconds + min(MAX_STEP, max(MIN_STEP, step))
        overdue = self.seconds - MAX_UNDECIDED
        count = max(_agreed(decoded, self._pending), sum(unit.start < overdue for unit in decoded))
        stable = decoded[:count]
        self._pending = decoded[count:]
        if stable:
            self._shown = stable[-1]
        last = decoded[-1] if decoded else self._shown
        self.blanks = int((self.seconds - max(0.0, last.start)) / BLANK_FRAME)
        if self._shown.start < overdue:  # the cut below must not turn half a word into a new one
            self._shown = TimedSyllable("", overdue - SHORTEST_SYLLABLE)
        keep_from = max(self._dropped, int((self._shown.start - CONTEXT) * RATE))
        self._sound = self._sound[keep_from - self._dropped :]
        self._dropped = keep_from
        return [syllable.text for syllable in stable]

    def flush(self) -> list[str]:
        """Returns the syllables not yet shown at the end of the utterance."""
        return [unit.text for unit in self._unshown(np.pad(self._sound, (0, int(TAIL * RATE))))]

    def _unshown(self, sound: Samples) -> list[TimedSyllable]:
        offset = self._dropped / RATE
        shown = self._shown
        decoded = [TimedSyllable(unit.text, unit.start + offset) for unit in self._decode(sound)]
        same = [
            (abs(unit.start - shown.start), n)
            for n, unit in enumerate(decoded)
            if unit.text == shown.text and abs(unit.start - shown.start) <= DRIFT
        ]
        if same:
            return decoded[min(same)[1] + 1 :]
        return [unit for unit in decoded if unit.start >= shown.start + SHORTEST_SYLLABLE]


class SherpaRecogniser:
    """A sherpa-onnx transducer recogniser. It supports hotwords given bpe.vocab or bpe.model."""

    def __init__(self, folder: Path) -> None:
        os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # it brings an ONNX Runtime of its own
        import sherpa_onnx

        files = find_transducer_files(folder)
        record = read_model_record(folder)
        self.name = f"{record.name}@{record.revision}" if record else f"sherpa-onnx {folder.name}"
        tokens = Path(files["tokens"]).read_text("utf-8")
        self._capitals = sum(map(str.isupper, tokens)) > sum(map(str.islower, tokens))
        self._pieces = {" ", *tokens.split()}
        vocabulary = read_vocabulary(folder)
        self._favours = bool(vocabulary)
        # sherpa-onnx takes only a path, and the model's folder may be read-only.
        with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
            file.write(vocabulary)
            file.flush()
            self._model = sherpa_onnx.OfflineRecognizer.from_transducer(
                **files,
                **({"modeling_unit": "bpe", "bpe_vocab": file.name} if vocabulary else {}),
                num_threads=1,
                decoding_method="modified_beam_search",
                max_active_paths=BEAM,  # a name is favoured only once it is among them
            )

    def recognise(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        tokens = self._decode(normalise_gain(sound, rms_level(sound)), phrases)
        return join_tokens((text, min(1.0, math.exp(score))) for text, score, _ in tokens)

    def open_stream(self, phrases: Sequence[str]) -> RepeatedDecoding:
        return RepeatedDecoding(partial(self._timed_syllables, phrases=phrases))

    def _timed_syllables(self, sound: Samples, phrases: Sequence[str]) -> list[TimedSyllable]:
        timed: list[TimedSyllable] = []
        for text, _, start in self._decode(sound, phrases):
            if text.startswith(SYLLABLE_PREFIXES) or not timed:
                timed.append(TimedSyllable(text.lstrip("".join(SYLLABLE_PREFIXES)).lower(), start))
            else:
                timed[-1] = timed[-1]._replace(text=timed[-1].text + text.lower())
        return [syllable for syllable in timed if syllable.text]

    def _decode(self, sound: Samples, phrases: Sequence[str]) -> list[tuple[str, float, float]]:
        """Recognises audio and returns each token with its log probability and start time."""
        plain = ("".join(c if c.isalpha() else " " for c in phrase) for phrase in phrases)
        cased = (text.upper() if self._capitals else text.lower() for text in plain)
        # One hotword that sherpa-onnx cannot tokenise makes it drop and log all of them.
        favoured = "/".join(text for text in cased if text.strip() and set(text) <= self._pieces)
        stream = self._model.create_stream(favoured if self._favours and favoured else None)
        stream.accept_waveform(RATE, np.pad(sound, (0, max(0, SHORTEST - len(sound)))) / 32768)
        self._model.decode_stream(stream)
        result = stream.result
        return list(zip(result.tokens, result.ys_log_probs, result.timestamps, strict=True))


def read_vocabulary(folder: Path) -> str:
    """Returns a speech model's tokens and scores in bpe.vocab format; empty if unknown."""
    if (folder / "bpe.vocab").is_file():
        return (folder / "bpe.vocab").read_text("utf-8")
    if not (folder / "bpe.model").is_file():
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
    return _trial(folder, frozenset((file, file.stat().st_ctime_ns) for file in folder.iterdir()))


@lru_cache(1)
def _trial(folder: Path, _stamps: object) -> str:
    command = [sys.executable, "-P", "-m", __name__, str(folder)]
    done = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)
    stderr = done.stderr.strip().rpartition("\n")[2][-MAX_ERROR_CHARS:]
    return (stderr or f"status {done.returncode}") if done.returncode else ""


def _agreed(new: Sequence[TimedSyllable], old: Sequence[TimedSyllable]) -> int:
    """Returns the length of the common prefix of two decodings."""
    different = (n for n, (a, b) in enumerate(zip(new, old, strict=False)) if a.text != b.text)
    return next(different, min(len(new), len(old)))


if __name__ == "__main__":
    SherpaRecogniser(Path(sys.argv[1])).recognise(np.zeros(RATE, np.float32), ())
