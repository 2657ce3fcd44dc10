"""Optional speech recognisers: a sherpa-onnx model folder, or the body's own server."""

import asyncio
import math
import os
import subprocess
import sys
from collections.abc import Sequence
from functools import lru_cache
from pathlib import Path

import numpy as np

from recording.audio import RATE, wav
from server.base.settings.transcription import ModelServer, ModelUnavailable, find_transducer_files
from server.base.user_text import one_line
from server.recordings.recogniser.ctc import BEAM
from server.recordings.recogniser.interface import (
    Samples,
    Syllable,
    join_tokens,
    normalise_gain,
    rms_level,
)
from server.recordings.transcription import private_http

MAX_PROMPT_CHARS = 600  # characters; Whisper keeps 224 tokens of it
MAX_ERROR_CHARS = 120  # characters
REQUEST_TIMEOUT = 120.0  # seconds


class SherpaRecogniser:
    """A transducer: encoder, decoder, joiner and tokens.txt. With bpe.vocab it favours phrases."""

    def __init__(self, folder: Path) -> None:
        os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # it brings an ONNX Runtime of its own
        import sherpa_onnx

        files, vocabulary = find_transducer_files(folder), folder / "bpe.vocab"
        self.name = f"sherpa-onnx {folder.name}"
        self._favours = vocabulary.is_file()
        tokens = Path(files["tokens"]).read_text("utf-8")
        self._capitals = sum(map(str.isupper, tokens)) > sum(map(str.islower, tokens))
        self._pieces = {" ", *tokens.split()}
        spelling = {"modeling_unit": "bpe", "bpe_vocab": str(vocabulary)} if self._favours else {}
        self._model = sherpa_onnx.OfflineRecognizer.from_transducer(
            **files,
            **spelling,
            num_threads=1,
            decoding_method="modified_beam_search",
            max_active_paths=BEAM,  # a name is favoured only once it is among them
        )

    def recognise(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        plain = ("".join(c if c.isalpha() else " " for c in phrase) for phrase in phrases)
        cased = (one.upper() if self._capitals else one.lower() for one in plain)
        # One phrase that it cannot spell makes it drop all, and write them into the log.
        favoured = "/".join(one for one in cased if one.strip() and set(one) <= self._pieces)
        stream = self._model.create_stream(favoured if self._favours and favoured else None)
        stream.accept_waveform(RATE, normalise_gain(sound, rms_level(sound)) / 32768)
        self._model.decode_stream(stream)
        found = stream.result
        sure = (min(1.0, math.exp(score)) for score in found.ys_log_probs)
        return join_tokens(zip(found.tokens, sure, strict=True))


def load_sherpa_safely(folder: Path) -> SherpaRecogniser:
    """Load a sherpa-onnx model after testing it in a subprocess. Raises ModelUnavailable.

    A model of the wrong kind makes sherpa-onnx exit the process, which would also stop
    captions.
    """
    stamps = frozenset((file, file.stat().st_ctime_ns) for file in folder.iterdir())
    if refusal := _refusal(folder, stamps):
        raise ModelUnavailable(f"sherpa-onnx does not take {folder.name}: {refusal}")
    return SherpaRecogniser(folder)


@lru_cache(1)
def _refusal(folder: Path, _stamps: object) -> str:
    command = [sys.executable, "-P", "-m", __name__, str(folder)]
    done = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)
    stderr = done.stderr.strip().rpartition("\n")[2][-MAX_ERROR_CHARS:]
    return (stderr or f"status {done.returncode}") if done.returncode else ""


class RemoteRecogniser:
    """Client for a `/v1/audio/transcriptions` server. It gives no confidence scores."""

    def __init__(self, server: ModelServer) -> None:
        self._server, self.name = server, server.model

    def recognise(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        file = wav(normalise_gain(sound, rms_level(sound)).astype(np.int16).tobytes())
        asked = private_http.post_to_model_server(
            self._server,
            "audio/transcriptions",
            REQUEST_TIMEOUT,
            data={
                "model": self.name,
                "language": "vi",
                "prompt": ", ".join(phrases)[:MAX_PROMPT_CHARS],
            },
            files={"file": ("speech.wav", file, "audio/wav")},
        )
        match asyncio.run(asked):
            case {"text": str(text)}:
                return [Syllable(one, None) for one in one_line(text).split()]
        raise ModelUnavailable("the answer has no text")


if __name__ == "__main__":
    SherpaRecogniser(Path(sys.argv[1])).recognise(np.zeros(RATE, np.float32), ())
