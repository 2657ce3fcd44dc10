"""A real recorder process with a fake application, for the media benchmarks."""

import itertools
import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from recording.verify import verify
from tests.recording.recorder_rig import Application, Process, application, recorder, running

SESSION = "bench"
FRESH_WITHIN = 60.0  # seconds; a guard against waiting forever


class Record:
    """A running recorder process and its recording of the room."""

    def __init__(self, process: Process, app: Application, folder: Path) -> None:
        assert process.child is not None
        self.pid = process.child.pid
        self._process, self._told, self._since_ms = process, app, 0
        self.folder = folder / "recordings" / SESSION

    def wait_for(self, tracks: int) -> None:
        """Waits until the recorder reports `tracks` fresh tracks; earlier gaps are ignored."""
        deadline = time.monotonic() + FRESH_WITHIN
        for number in itertools.count():
            answer = self._told.ask(f"fresh-{tracks}-{number}")
            if sum(track["fresh"] for track in answer["tracks"]) == tracks:
                self._since_ms = answer["time_ms"]
                return
            assert time.monotonic() < deadline, f"no fresh evidence: {answer}"

    def keep_large(self, people: list[str] | None) -> None:
        self._told.jobs[0]["large_cameras"] = people

    def end(self) -> dict[str, Any]:
        """Stops the recorder gracefully, verifies the recording and returns its statistics."""
        self._process.terminate()
        lines = [json.loads(line) for line in (self.folder / "manifest.jsonl").open("rb")]
        holes = [
            line for line in lines if line["type"] == "gap" and line["from_ms"] > self._since_ms
        ]
        gaps = [(hole["to_ms"] - hole["from_ms"]) / 1000 for hole in holes]
        segments = [line for line in lines if line["type"] == "segment"]
        return {
            "segments": len(segments),
            "megabytes": round(sum(line["bytes"] for line in segments) / 1e6, 1),
            "minutes": round(sum(line["duration_ms"] for line in segments) / 60_000, 1),
            "gaps": len(gaps),
            "gap_reasons": sorted({hole["reason"] for hole in holes}),
            "longest_gap": max(gaps, default=0.0),
            "fault": verify(self.folder) or "",
        }


@contextmanager
def recording(folder: Path, engine: Process, captions: bool = False) -> Iterator[Record]:
    with application() as app:
        app.add(SESSION, engine)
        app.jobs[0]["captions"] = captions
        with running(recorder(folder, app.url)) as process:
            yield Record(process, app, folder)
