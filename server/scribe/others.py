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
from server.scribe.ctc import BEAM
from server.scribe.recogniser import Samples, Syllable, joined, level, levelled
from server.words import own_network
from server.words.settings import Server, Unusable, transducer_in
from server.written import one_line

MOST_PROMPT = 600  # characters; Whisper keeps 224 tokens of it
MOST_REFUSAL = 120  # characters
PATIENCE = 120.0  # seconds


class Sherpa:
    """A transducer: encoder, decoder, joiner and tokens.txt. With bpe.vocab it favours phrases."""

    def __init__(self, folder: Path) -> None:
        os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # it brings an ONNX Runtime of its own
        import sherpa_onnx

        files, vocabulary = transducer_in(folder), folder / "bpe.vocab"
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

    def hear(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        plain = ("".join(c if c.isalpha() else " " for c in phrase) for phrase in phrases)
        cased = (one.upper() if self._capitals else one.lower() for one in plain)
        # One phrase that it cannot spell makes it drop all, and write them into the log.
        favoured = "/".join(one for one in cased if one.strip() and set(one) <= self._pieces)
        stream = self._model.create_stream(favoured if self._favours and favoured else None)
        stream.accept_waveform(RATE, levelled(sound, level(sound)) / 32768)
        self._model.decode_stream(stream)
        found = stream.result
        sure = (min(1.0, math.exp(score)) for score in found.ys_log_probs)
        return joined(zip(found.tokens, sure, strict=True))


def tried(folder: Path) -> Sherpa:
    """Load a sherpa-onnx model after testing it in a subprocess. Raises ModelUnavailable.

    A model of the wrong kind makes sherpa-onnx exit the process, which would also stop
    captions.
    """
    stamps = frozenset((file, file.stat().st_ctime_ns) for file in folder.iterdir())
    if refusal := _refusal(folder, stamps):
        raise Unusable(f"sherpa-onnx does not take {folder.name}: {refusal}")
    return Sherpa(folder)


@lru_cache(1)
def _refusal(folder: Path, _stamps: object) -> str:
    command = [sys.executable, "-P", "-m", __name__, str(folder)]
    done = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)
    said = done.stderr.strip().rpartition("\n")[2][-MOST_REFUSAL:]
    return (said or f"status {done.returncode}") if done.returncode else ""


class Remote:
    """Client for a `/v1/audio/transcriptions` server. It gives no confidence scores."""

    def __init__(self, server: Server) -> None:
        self._server, self.name = server, server.model

    def hear(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        file = wav(levelled(sound, level(sound)).astype(np.int16).tobytes())
        asked = own_network.post(
            self._server,
            "audio/transcriptions",
            PATIENCE,
            data={"model": self.name, "language": "vi", "prompt": ", ".join(phrases)[:MOST_PROMPT]},
            files={"file": ("speech.wav", file, "audio/wav")},
        )
        match asyncio.run(asked):
            case {"text": str(text)}:
                return [Syllable(one, None) for one in one_line(text).split()]
        raise Unusable("the answer has no text")


if __name__ == "__main__":
    Sherpa(Path(sys.argv[1])).hear(np.zeros(RATE, np.float32), ())
