"""Streaming speech recognition with the Vietnamese model in the `viet-asr` wheel.

Tests use this model, and so do installations that got it with release 0.2.0. It has its own
inference loop, because the wheel's binding skips 7 % of the audio and forgets the
beginning of a long speech.
"""

import hashlib
import mmap
import os
import struct
from collections import namedtuple
from collections.abc import Sequence
from importlib.util import find_spec
from pathlib import Path

import numpy as np

from recording.audio import RATE
from server.base.settings.transcription import ModelUnavailable, embedded_library
from server.recordings.recogniser.ctc import BLANK, Scores, beam_search
from server.recordings.recogniser.interface import (
    SYLLABLE_PREFIXES,
    Samples,
    Syllable,
    normalise_gain,
    rms_level,
)

SHA256 = "b34e699e5557f87741c6fca80246267268922c9d57045602da6fdf77039f0057"
VOCABULARY_SIZE = 4968  # that the model scores; its vocabulary lists four more
WINDOW = 43  # the model's input length, in frames of 10 ms
STEP = 40  # the model's stride, in frames
FIRST_POSITION = 40  # in frames of 40 ms, as all below; the model's table ends at 5040
SYLLABLE_ENDS = 5  # blank frames after which no further piece of it comes
EDGE = int(0.4 * RATE)
_QUIET = np.random.default_rng(0).normal(0, 3, EDGE).astype(np.float32)
_Section = namedtuple("_Section", "name type flags address offset size link")
_SECTION = struct.Struct("<IIQQQQI")
_SYMBOL = struct.Struct("<IxxHQ8x")  # name, section, address
_DYNAMIC_SYMBOLS = 11


class EmbeddedRecogniser:
    """The `viet-asr` wheel's speech recogniser. Raises ModelUnavailable if absent or altered."""

    name = "viet-asr"

    def __init__(self) -> None:
        library = embedded_library()
        if library is None:
            raise ModelUnavailable("the package viet-asr is not installed")
        if not (find_spec("onnxruntime") and find_spec("kaldi_native_fbank")):
            raise ModelUnavailable("viet-asr needs its libraries: pip install 'chibo[viet-asr]'")
        try:
            model = read_exported_array(library, "vietasr_asr_model_onnx")
            vocabulary_lines = (
                read_exported_array(library, "vietasr_asr_vocab").decode().splitlines()
            )
        except (OSError, LookupError, struct.error) as error:
            raise ModelUnavailable(f"{library} cannot be read") from error
        if hashlib.sha256(model).hexdigest() != SHA256:
            raise ModelUnavailable(f"{library} holds another model")
        os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # otherwise it sends telemetry once loaded
        import onnxruntime

        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = options.inter_op_num_threads = 1
        options.log_severity_level = 3
        self.model = onnxruntime.InferenceSession(model, options, ["CPUExecutionProvider"])
        self.pieces = [
            "" if line[0] == "<" else line.rpartition(" ")[0] for line in vocabulary_lines
        ]

    def recognise(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        padded_sound = np.concatenate(
            [_QUIET, normalise_gain(sound, rms_level(sound)), _QUIET, _QUIET]
        )
        return beam_search(RecognitionStream(self).scores(padded_sound), self.pieces, phrases)

    def open_stream(self, phrases: Sequence[str]) -> RecognitionStream:
        """Starts streaming recognition. It decodes greedily, so `phrases` are ignored."""
        return RecognitionStream(self)


class RecognitionStream:
    """Streaming speech recognition of one utterance of at most three minutes."""

    def __init__(self, embedded: EmbeddedRecogniser) -> None:
        import kaldi_native_fbank as kaldi

        options = kaldi.FbankOptions()
        options.frame_opts.dither = 0
        options.mel_opts.num_bins = 80
        self._embedded = embedded
        self._filters = kaldi.OnlineFbank(options)
        self._frame = 0
        self._attention = np.zeros((1, 12, 4, 40, 224), np.float32)
        self._convolution = np.zeros((1, 12, 448, 30), np.float32)
        self._last = BLANK
        self._growing = ""
        self.blanks = 0  # frames since the last piece

    @property
    def seconds(self) -> float:
        return self._frame / 100

    def scores(self, sound: Samples) -> Scores:
        """Feeds audio to the model and returns the log probabilities of completed windows."""
        self._filters.accept_waveform(RATE, sound.tolist())
        chunks = [np.zeros((0, VOCABULARY_SIZE), np.float32)]
        while self._frame + WINDOW <= self._filters.num_frames_ready:
            window = [self._filters.get_frame(self._frame + n) for n in range(WINDOW)]
            inputs = {
                "chunk": np.array([window], np.float32),
                "offset": np.array([[FIRST_POSITION + self._frame // 4]], np.int64),
                "att_cache": self._attention,
                "cnn_cache": self._convolution,
            }
            logits, self._attention, self._convolution = self._embedded.model.run(None, inputs)
            below = logits[0] - logits[0].max(1, keepdims=True)
            chunks.append(below - np.log(np.exp(below).sum(1, keepdims=True)))
            self._frame += STEP
        return np.concatenate(chunks)

    def feed_audio(self, sound: Samples) -> list[str]:
        """Feeds audio and returns the newly completed syllables, which are never revised."""
        complete = []
        for piece in self.scores(sound).argmax(1).tolist():
            text = "" if piece in (BLANK, self._last) else self._embedded.pieces[piece]
            self._last = piece
            self.blanks = self.blanks + 1 if piece == BLANK else 0
            if text.startswith(SYLLABLE_PREFIXES) or self.blanks == SYLLABLE_ENDS:
                complete.append(self._growing)
                self._growing = ""
            self._growing += text.lstrip("".join(SYLLABLE_PREFIXES))
        return [syllable.lower() for syllable in complete if syllable]

    def flush(self) -> list[str]:
        """Flushes the model and returns the syllables still pending at the end of the audio."""
        return self.feed_audio(np.concatenate([_QUIET, _QUIET]))


def read_exported_array(library: Path, name: str) -> bytes:
    """Reads an exported byte array from a 64-bit ELF library without running its code.

    Its length is in the symbol `NAME_size`. Raises OSError, LookupError or struct.error.
    """
    with library.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        start = _symbol_offset(data, name)
        (size,) = struct.unpack_from("<Q", data, _symbol_offset(data, f"{name}_size"))
        file.seek(start)
        return file.read(size)


def _symbol_offset(data: mmap.mmap, name: str) -> int:
    first, stride, count = struct.unpack_from("<Q10xHH", data, 40)
    sections = [_Section(*_SECTION.unpack_from(data, first + n * stride)) for n in range(count)]
    symbol_name = name.encode() + b"\0"
    for table in (section for section in sections if section.type == _DYNAMIC_SYMBOLS):
        symbols = data[table.offset : table.offset + table.size]
        for name_offset, index, address in _SYMBOL.iter_unpack(symbols):
            at = sections[table.link].offset + name_offset
            if data[at : at + len(symbol_name)] == symbol_name:
                return int(sections[index].offset + address - sections[index].address)
    raise LookupError(name)
