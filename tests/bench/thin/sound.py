"""The speech that is sent, and the intelligibility of what arrives."""

import subprocess
from pathlib import Path

import numpy as np
from numpy.lib.stride_tricks import sliding_window_view

from tests.bench import speech

LOOP_SECONDS = 24
NEARBY = range(-64, 65, 32)  # samples around the best frame at which a window is also tried


def make_voice(clips: Path | None, path: Path) -> speech.Signal:
    """Writes a loop of speech without pauses, from a folder of WAV files or from espeak-ng."""
    if clips is None:
        return speech.make(path)
    files = sorted(clips.glob("*.wav"))
    pauses = "silenceremove=stop_periods=-1:stop_duration=0.1:stop_threshold=-38dB"
    graph = f"concat=n={len(files)}:v=0:a=1,loudnorm,{pauses},aresample=48000"
    inputs = [word for file in files for word in ("-i", file)]
    _ffmpeg(*inputs, "-filter_complex", f"{graph},atrim=end={LOOP_SECONDS}", "-ac", 1, path)
    return decoded(path)


def decoded(path: Path, *options: object) -> speech.Signal:
    """Decodes a file. Opus is decoded by libopus, as in browsers."""
    decoder = ("-c:a", "libopus") if path.suffix == ".webm" else ()
    output = ("-ac", 1, "-ar", speech.RATE, "-f", "s16le", "-")
    return speech.from_pcm(_ffmpeg(*decoder, "-i", path, *options, *output))


def _ffmpeg(*arguments: object) -> bytes:
    return subprocess.check_output(["ffmpeg", "-nostdin", "-v", "error", *map(str, arguments)])


def intelligibility(spoken: speech.Signal, heard: speech.Signal) -> dict[str, float]:
    """Returns the median and mean STOI of one-second windows of `heard`.

    A window's place in the loop is found by the envelopes of the bands. Correlating waveforms, as
    `speech.understood` does, prefers the loud parts of recorded speech.
    """
    loop = np.concatenate([spoken, spoken[: 2 * speech.WINDOW]])
    frames = _envelopes(loop[: speech.WINDOW]).shape[1]
    places = sliding_window_view(_envelopes(loop), frames, axis=1)[:, : len(spoken) // speech.HOP]
    places = places - places.mean(axis=-1, keepdims=True)
    sizes = np.sqrt((places**2).sum(axis=(0, 2)) + 1e-9)
    scores = []
    for start in range(0, len(heard) - speech.WINDOW + 1, speech.STEP):
        window = heard[start : start + speech.WINDOW]
        fits = np.einsum("bpt,bt->p", places, _envelopes(window)) / sizes
        best = int(np.argmax(fits)) * speech.HOP
        tried = (best + shift for shift in NEARBY if best + shift >= 0)
        scores.append(max(speech.stoi(loop[at : at + speech.WINDOW], window) for at in tried))
    return {"median": round(float(np.median(scores)), 3), "mean": round(float(np.mean(scores)), 3)}


def _envelopes(signal: speech.Signal) -> speech.Signal:
    return np.sqrt(speech.bands(signal))
