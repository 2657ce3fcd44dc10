"""Runs the transcription service in its own process, without an application, for benchmarks."""

import json
import os
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from server.base.priority import use_idle_scheduling
from server.base.settings.transcription import TranscriptionSettings
from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.service import CpuLoad, TranscriptionService
from tests.bench.processes import memory_megabytes
from tests.bench.results import ROOT
from tests.server.recordings.transcription.notebook import Notebook
from tests.support.speech_model import SPEECH_MODEL


@contextmanager
def scribing(recording: Path) -> Iterator[Callable[[], dict[str, Any]]]:
    """Starts transcription and yields a function that stops it and returns its statistics."""
    command = [sys.executable, "-m", __name__, str(recording)]
    with subprocess.Popen(
        command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as child:
        yield lambda: {"scribe": json.loads(child.communicate()[0].splitlines()[-1])}


def main(recording: Path) -> None:
    use_idle_scheduling()
    book, begun = Notebook(recording, captions=True), time.monotonic()
    scribe = TranscriptionService(
        recording.parent,
        book,
        ModelLoader(TranscriptionSettings(folder=SPEECH_MODEL)),
        CpuLoad().busy,
    )
    threading.Thread(target=scribe.serve, daemon=True).start()
    sys.stdin.read()
    results = {
        "core": round(100 * time.process_time() / (time.monotonic() - begun), 1),
        "memory": round(memory_megabytes(os.getpid())),
        "captions": len(book.shown),
        "utterances": len(book.said),
    }
    print(json.dumps(results), flush=True)
    os._exit(0)  # its threads are in the middle of the model


if __name__ == "__main__":
    main(Path(sys.argv[1]))
