"""Benchmark of speech recognition: accuracy, speed and memory on a folder of clips.

The folder has files of sound and `eval.tsv`, with the columns `file` and `text`.
"""

import asyncio
import csv
import multiprocessing
import os
import tempfile
import time
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from typing import Any

import numpy as np

from recording.audio import RATE, Decoder, decoded
from recording.disk import SessionDisk
from server.base.settings.transcription import TranscriptionSettings
from server.config import settings_reader
from server.recordings.recogniser.captioning import LiveCaptioner
from server.recordings.recogniser.interface import Samples, rms_level, samples_of
from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.service import TranscriptionService
from server.recordings.transcription.spelling import syllables
from tests.bench.processes import memory_megabytes
from tests.bench.results import spread
from tests.server.recordings.transcription.notebook import Notebook
from tests.server.recordings.transcription.speaking import packets, silence, speak, speaking

NAME = "words"
SPEAKERS, ROUNDS = 5, 4  # of the assembled session: each clip is said so often
BEGIN_MS = 1_800_000_000_000
READ_AS = {"2": "hai", "19": "mười chín", "logic": "lô gích"}  # written otherwise than said
Clip = tuple[Samples, str]


def measure(folder: Path) -> dict[str, Any]:
    """Measures the configured recogniser, in a separate process to isolate its memory."""
    from tests.bench import captions  # its browsers are none of that process's memory

    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        results = pool.submit(_measure, folder).result()
    results["captions"] |= asyncio.run(captions.measure([sound for sound, _ in _clips(folder)]))
    print(as_table(results), flush=True)
    return results


def _clips(folder: Path) -> list[Clip]:
    rows = csv.DictReader((folder / "eval.tsv").read_text("utf-8").splitlines(), delimiter="\t")
    return [(samples_of(decoded((folder / r["file"]).read_bytes())), r["text"]) for r in rows]


def _measure(folder: Path) -> dict[str, Any]:
    clips = _clips(folder)
    read = settings_reader(os.environ)
    loader = ModelLoader(TranscriptionSettings.read(read))
    assert not read.problems, read.problems
    recogniser, rates, spent = loader.configured_recogniser(), {}, 0.0
    for name, impair in IMPAIRMENTS.items():
        sounds, begun = [impair(sound) for sound, _ in clips], time.process_time()
        heard = [
            " ".join(part.text for part in recogniser.recognise(sound, ())) for sound in sounds
        ]
        spent += time.process_time() - begun
        rates[name] = error_rate(clips, heard)
    seconds = sum(len(sound) for sound, _ in clips) / RATE
    return {
        "recogniser": recogniser.name,
        "clips": len(clips),
        "syllables": sum(len(_read(text)) for _, text in clips),
        "errors": rates,
        "real_time": round(spent / seconds / len(rates), 3),
        "memory": round(memory_megabytes(os.getpid())),
        "captions": _captions(clips, loader),
        "session": _session(clips, loader),
    }


def _noisy(sound: Samples, decibels: float) -> Samples:
    """Adds pink noise `decibels` below the level of the speech."""
    white = np.fft.rfft(np.random.default_rng(1).normal(size=len(sound)))
    pink = np.fft.irfft(
        white / np.sqrt(np.maximum(np.fft.rfftfreq(len(sound), 1 / RATE), 20)), len(sound)
    )
    return sound + pink * rms_level(sound) / rms_level(pink) / 10 ** (decibels / 20)


def _echoing(sound: Samples) -> Samples:
    """Adds half a second of reverberation, as loud as the direct sound."""
    tail = np.random.default_rng(1).normal(size=RATE // 2) * np.logspace(0, -3, RATE // 2)
    room, length = np.r_[1, tail / np.linalg.norm(tail)], len(sound) + len(tail)
    return np.fft.irfft(np.fft.rfft(sound, length) * np.fft.rfft(room, length)) / 2


def _coded(sound: Samples) -> Samples:
    decoder = Decoder()
    return samples_of(b"".join(decoder.decode(data) for _, data in packets(sound, 16_000)))


IMPAIRMENTS: dict[str, Callable[[Samples], Samples]] = {
    "clean": lambda sound: sound,
    "Opus 16 kbit/s": _coded,
    "noise 15 dB below": lambda sound: _noisy(sound, 15),
    "noise 5 dB below": lambda sound: _noisy(sound, 5),
    "echoing room": _echoing,
}


def _session(clips: Sequence[Clip], loader: ModelLoader) -> dict[str, Any]:
    """Measures transcription of a session with overlapping speakers and one noisy microphone."""
    chance, turns, at = np.random.default_rng(1), [], 1.0
    for n, which in enumerate(chance.permutation(ROUNDS * len(clips))):
        clip = clips[which % len(clips)]
        turns.append((f"p{n % SPEAKERS}", at, at + len(clip[0]) / RATE, clip))
        at = turns[-1][2] + chance.uniform(-0.5, 2)
    with tempfile.TemporaryDirectory() as folder:
        disk = _disk(folder)
        for person in sorted({turn[0] for turn in turns}):
            sound = silence(at + 2)
            sound += chance.normal(0, 60, len(sound)) * (person == "p0")
            for _, start, _, (spoken, _) in (turn for turn in turns if turn[0] == person):
                sound[round(start * RATE) :][: len(spoken)] += spoken
            speak(disk, person, sound, BEGIN_MS)
        book, begun = Notebook(disk.directory, finished=True), time.process_time()
        scribe = TranscriptionService(Path(folder), book, loader, lambda: False)
        scribe.poll_jobs()
        while scribe.transcribe() == 0:
            pass
        spent = time.process_time() - begun
    utterances = [
        (who, ((u.from_ms + u.to_ms) / 2 - BEGIN_MS) / 1000, u.text) for who, u in book.said
    ]
    heard = [
        [text for who, middle, text in utterances if who == person and start < middle < end]
        for person, start, end, _ in turns
    ]
    return {
        "minutes": round(at / 60, 1),
        "utterances": len(turns),
        "lost": heard.count([]),
        "misplaced": len(utterances) - sum(map(len, heard)),
        "errors": error_rate([turn[3] for turn in turns], [" ".join(texts) for texts in heard]),
        "real_time": round(spent / at, 3),
    }


def _captions(clips: Sequence[Clip], loader: ModelLoader) -> dict[str, float]:
    heard = []
    for sound, _ in clips:
        with tempfile.TemporaryDirectory() as folder:
            disk = _disk(folder)
            captioning = LiveCaptioner(disk.directory, loader.local_recogniser)
            for now in speaking(disk, "p0", np.r_[silence(1), sound, silence(3)], BEGIN_MS):
                captioning.process_new_audio(now * 10**6)
            captioning.close()
        heard.append(" ".join(line.text for line in captioning.lines.values()))
    return {"errors": error_rate(clips, heard)}


def _disk(folder: str) -> SessionDisk:
    disk = SessionDisk(Path(folder), "bench", "bench")
    disk.open()
    return disk


def _read(text: str) -> tuple[str, ...]:
    return syllables(" ".join(READ_AS.get(syllable, syllable) for syllable in syllables(text)))


def error_rate(clips: Sequence[Clip], heard: Sequence[str]) -> float:
    """Returns the syllables substituted, deleted or inserted per hundred spoken."""
    wrong = 0
    for (_, text), recognised in zip(clips, map(_read, heard), strict=True):
        row = list(range(len(recognised) + 1))
        for expected in _read(text):
            above, row = row, [row[0] + 1]
            for n, actual in enumerate(recognised):
                row.append(min(row[n] + 1, above[n + 1] + 1, above[n] + (actual != expected)))
        wrong += row[-1]
    return round(100 * wrong / sum(len(_read(text)) for _, text in clips), 1)


def as_table(results: Mapping[str, Any]) -> str:
    errors, session, captions = results["errors"], results["session"], results["captions"]
    return "\n".join(
        [
            f"| {results['recogniser']} | {' | '.join(errors)} | whole session | captions |",
            "|---" * (len(errors) + 3) + "|",
            f"| syllable errors, % | {' | '.join(map(str, errors.values()))} "
            f"| {session['errors']} | {captions['errors']} |",
            "",
            f"{results['clips']} clips, {results['syllables']} syllables. A second of speech takes "
            f"{results['real_time']} s of one core; the process holds {results['memory']} MB. "
            f"The session: {session['minutes']} minutes, {session['utterances']} utterances, "
            f"{session['lost']} lost, {session['misplaced']} with the wrong speaker or "
            f"time, {session['real_time']} s of a core for each second.",
            "",
            "| from the microphone to another's screen | median (minimum to maximum), s |",
            "|---|---|",
            f"| speech begins, first syllable drawn | {spread(captions['first'])} |",
            f"| speech ends, last syllable drawn | {spread(captions['last'])} |",
        ]
    )
