"""Streaming speech recognition with the Vietnamese model in the `viet-asr` wheel.

It has its own inference loop, because the wheel's binding skips 7 % of the audio and
forgets the beginning of a long speech.
"""

import hashlib
import os
import struct
from collections.abc import Sequence

import numpy as np

from recording.audio import RATE
from server.scribe.ctc import BLANK, Scores, likeliest
from server.scribe.elf import exported
from server.scribe.recogniser import BEGINS, Samples, Syllable, level, levelled
from server.words.settings import Unusable, embedded_library

SHA256 = "b34e699e5557f87741c6fca80246267268922c9d57045602da6fdf77039f0057"
PIECES = 4968  # that the model scores; its vocabulary lists four more
WINDOW, STEP = 43, 40  # frames of 10 ms that the model sees, and by which it goes on
FIRST_POSITION = 40  # in frames of 40 ms, as all below; the model's table ends at 5040
SYLLABLE_ENDS = 5  # blank frames after which no further piece of it comes
EDGE = int(0.4 * RATE)
_QUIET = np.random.default_rng(0).normal(0, 3, EDGE).astype(np.float32)


class Embedded:
    """Raises Unusable where the wheel is missing, or holds another model than the measured one."""

    name = "viet-asr"

    def __init__(self) -> None:
        library = embedded_library()
        if library is None:
            raise Unusable("the package viet-asr is not installed")
        try:
            model = exported(library, "vietasr_asr_model_onnx")
            listed = exported(library, "vietasr_asr_vocab").decode().splitlines()
        except (OSError, LookupError, struct.error) as error:
            raise Unusable(f"{library} cannot be read") from error
        if hashlib.sha256(model).hexdigest() != SHA256:
            raise Unusable(f"{library} holds another model")
        os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # else it reports to its maker once it is loaded
        import onnxruntime

        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = options.inter_op_num_threads = 1
        options.log_severity_level = 3
        self.model = onnxruntime.InferenceSession(model, options, ["CPUExecutionProvider"])
        self.pieces = ["" if line[0] == "<" else line.rpartition(" ")[0] for line in listed]

    def hear(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        whole = np.concatenate([_QUIET, levelled(sound, level(sound)), _QUIET, _QUIET])
        return likeliest(Stream(self).scores(whole), self.pieces, phrases)


class Stream:
    """One utterance as it is spoken, of three minutes at most."""

    def __init__(self, embedded: Embedded) -> None:
        import kaldi_native_fbank as kaldi

        options = kaldi.FbankOptions()
        options.frame_opts.dither, options.mel_opts.num_bins = 0, 80
        self._embedded, self._filters = embedded, kaldi.OnlineFbank(options)
        self._frame = 0
        self._attention = np.zeros((1, 12, 4, 40, 224), np.float32)
        self._convolution = np.zeros((1, 12, 448, 30), np.float32)
        self._last, self._growing = BLANK, ""
        self.blanks = 0  # frames since the last piece

    @property
    def seconds(self) -> float:
        return self._frame / 100

    def scores(self, sound: Samples) -> Scores:
        """Of the windows that this further sound completes."""
        self._filters.accept_waveform(RATE, sound.tolist())
        found = [np.zeros((0, PIECES), np.float32)]
        while self._frame + WINDOW <= self._filters.num_frames_ready:
            window = [self._filters.get_frame(self._frame + n) for n in range(WINDOW)]
            given = {
                "chunk": np.array([window], np.float32),
                "offset": np.array([[FIRST_POSITION + self._frame // 4]], np.int64),
                "att_cache": self._attention,
                "cnn_cache": self._convolution,
            }
            made, self._attention, self._convolution = self._embedded.model.run(None, given)
            below = made[0] - made[0].max(1, keepdims=True)
            found.append(below - np.log(np.exp(below).sum(1, keepdims=True)))
            self._frame += STEP
        return np.concatenate(found)

    def more(self, sound: Samples) -> list[str]:
        """Feed audio and return the newly completed syllables, which are never revised."""
        whole = []
        for piece in self.scores(sound).argmax(1).tolist():
            text = "" if piece in (BLANK, self._last) else self._embedded.pieces[piece]
            self._last, self.blanks = piece, self.blanks + 1 if piece == BLANK else 0
            if text.startswith(BEGINS) or self.blanks == SYLLABLE_ENDS:
                whole.append(self._growing)
                self._growing = ""
            self._growing += text.lstrip("".join(BEGINS))
        return [one.lower() for one in whole if one]

    def rest(self) -> list[str]:
        """Flush the model and return the syllables still pending at the end of the audio."""
        return self.more(np.concatenate([_QUIET, _QUIET]))
