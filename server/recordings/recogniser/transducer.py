"""Speech recognition with an offline transducer in a folder, run by sherpa-onnx."""

import math
import os
import subprocess
import sys
import tempfile  # noqa: TID251 - for one file of some kilobytes
from collections.abc import Sequence
from functools import lru_cache, partial
from pathlib import Path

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
from server.recordings.recogniser.repeated_decoding import RepeatedDecoding, TimedSyllable

MAX_ERROR_CHARS = 120
SHORTEST = RATE // 2  # samples; an encoder fails on less audio than its convolutions span


class SherpaRecogniser:
    """A sherpa-onnx transducer recogniser. It supports hotwords given bpe.vocab or bpe.model."""

    def __init__(self, folder: Path) -> None:
        os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # it brings an ONNX Runtime of its own
        import sherpa_onnx

        files, record = find_transducer_files(folder), read_model_record(folder)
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
        # One phrase that it cannot spell makes it drop all, and write them into the log.
        favoured = "/".join(text for text in cased if text.strip() and set(text) <= self._pieces)
        stream = self._model.create_stream(favoured if self._favours and favoured else None)
        stream.accept_waveform(RATE, np.pad(sound, (0, max(0, SHORTEST - len(sound)))) / 32768)
        self._model.decode_stream(stream)
        result = stream.result
        return list(zip(result.tokens, result.ys_log_probs, result.timestamps, strict=True))


def read_vocabulary(folder: Path) -> str:
    """The model's pieces and their scores, in the format of bpe.vocab; empty if unknown."""
    if (folder / "bpe.vocab").is_file():
        return (folder / "bpe.vocab").read_text("utf-8")
    if not (folder / "bpe.model").is_file():
        return ""
    from sentencepiece import SentencePieceProcessor

    model = SentencePieceProcessor(model_file=str(folder / "bpe.model"))
    return "".join(f"{model.id_to_piece(n)}\t{model.get_score(n)}\n" for n in range(len(model)))


def load_sherpa_safely(folder: Path) -> SherpaRecogniser:
    """Load a sherpa-onnx model after testing it in a subprocess. Raises ModelUnavailable."""
    folder = folder.resolve()  # a download may replace the link at any time
    if refusal := trial_error(folder):
        raise ModelUnavailable(f"sherpa-onnx does not take {folder.name}: {refusal}")
    return SherpaRecogniser(folder)


def trial_error(folder: Path) -> str:
    """Why sherpa-onnx cannot run this model; empty if it can.

    The trial runs in a subprocess, because a model of the wrong kind makes sherpa-onnx exit.
    """
    return _trial(folder, frozenset((file, file.stat().st_ctime_ns) for file in folder.iterdir()))


@lru_cache(1)
def _trial(folder: Path, _stamps: object) -> str:
    command = [sys.executable, "-P", "-m", __name__, str(folder)]
    done = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)
    stderr = done.stderr.strip().rpartition("\n")[2][-MAX_ERROR_CHARS:]
    return (stderr or f"status {done.returncode}") if done.returncode else ""


if __name__ == "__main__":
    SherpaRecogniser(Path(sys.argv[1])).recognise(np.zeros(RATE, np.float32), ())
