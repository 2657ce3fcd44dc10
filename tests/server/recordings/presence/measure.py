"""Measures how the presence check classifies real and looped speech, and its CPU time.

    python -m tests.server.recordings.presence.measure WAV...

The files are joined and cut into segments, so they must not repeat each other.
"""

import os
import sys
import time
from collections import Counter
from pathlib import Path

import numpy as np

from recording.audio import RATE, decoded
from server.base.scratch import scratch_folder
from server.recordings.presence.child import measure_folder
from server.recordings.presence.jobs import Measured, sum_up
from server.recordings.recogniser.interface import Samples, samples_of
from tests.server.recordings.presence.segments import segment
from tests.server.recordings.presence.signals import hiss, sound_file

LENGTH = 10 * RATE


def judge(title: str, people: list[list[Samples]]) -> None:
    sample = []
    with scratch_folder(Path(os.environ.get("TMPDIR", "/tmp"))) as folder:
        for person, sounds in enumerate(people):
            for sound in sounds:
                (folder / f"{len(sample)}.audio").write_bytes(sound_file(sound))
                sample.append(segment(f"p{person}", "microphone", 60 * len(sample)))
        began = time.process_time()
        measured = Measured(**measure_folder(folder))
    results = Counter(sum_up(sample, measured)["microphone"].values())
    print(title, dict(results), dict(Counter(measured.contents.values())), end=" ")
    print(f"{len(measured.repeats)} repeats, {time.process_time() - began:.1f} s")


def main(files: list[str]) -> None:
    speech = np.concatenate([samples_of(decoded(Path(file).read_bytes())) for file in files])
    parts = list(speech[: len(speech) // LENGTH * LENGTH].reshape(-1, LENGTH))
    judge("speech", [[part] for part in parts])
    noisy = [part + hiss(part.std() / 3, 10, n) for n, part in enumerate(parts[:30])]
    judge("speech 10 dB above noise", [[part] for part in noisy])
    rng = np.random.default_rng(0)
    for seconds in (3, 8, 20):
        loops = np.array_split(speech[: 5 * seconds * RATE], 5)
        starts = rng.integers(0, seconds * RATE, (5, 8))
        people = [
            [loop.take(range(at, at + LENGTH), mode="wrap") for at in own]
            for loop, own in zip(loops, starts, strict=True)
        ]
        judge(f"loops of {seconds} s", people)


if __name__ == "__main__":
    main(sys.argv[1:])
