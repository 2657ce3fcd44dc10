"""Transcribes one recording as its manifest grows, tracking progress per microphone."""

import json
from functools import partial
from pathlib import Path

from recording import manifest
from recording.manifest import Record
from server.scribe.control import Application
from server.scribe.ears import Ears
from server.scribe.transcribing import step
from server.words.wire import START, Place, ScribeJob, TrackText


class Following:
    """Holds no durable state: the application knows where each track's stored text ends."""

    def __init__(self, directory: Path, application: Application, ears: Ears) -> None:
        self._manifest, self._application, self._ears = directory / manifest.NAME, application, ears
        self._read = 0  # bytes
        self._left: dict[str, list[Record]] = {}  # by track
        self._heard: dict[str, Place] = {}  # beyond what is kept, where nothing was said
        self._kept: dict[str, Place] = {}
        self._waiting: set[str] = set()

    def go_on(self, job: ScribeJob) -> bool:
        """Transcribe a batch of the track that is furthest behind; False if none is ready.

        Raises AppRequestFailed, ModelUnavailable or OSError without losing its position.
        """
        self._read_on(job)
        ready = [
            t for t, left in self._left.items() if left and (job.finished or t not in self._waiting)
        ]
        if not ready:
            return False
        track = min(ready, key=lambda one: self._left[one][0]["start_utc_ms"])
        left = self._left[track]
        kept = max(job.places.get(track, START), self._kept.get(track, START))
        place = max(kept, self._heard.get(track, START))
        load = partial(self._application.sound, job.session_id)
        made = step(left, place, job, load, self._ears.chosen)
        if made.utterances or made.unread:
            text = TrackText(
                track=track,
                participant=left[0]["participant"],
                recogniser=self._ears.chosen().name[:200] if made.utterances else "",
                after=kept,
                until=made.until,
                utterances=made.utterances,
                unread=made.unread,
            )
            self._application.keep(job.session_id, text)
            self._kept[track] = made.until
        self._heard[track] = made.until
        self._left[track] = [one for one in left if one["index"] >= made.until[0]]
        if made.waits:
            self._waiting.add(track)
        return True

    def _read_on(self, job: ScribeJob) -> None:
        with self._manifest.open("rb") as file:
            file.seek(self._read)
            for line in file:
                if not line.endswith(b"\n"):
                    return
                record = json.loads(line)
                if record["type"] == "segment" and record["source"] == "microphone":
                    end = record["start_utc_ms"] + record["duration_ms"]
                    if end > job.known_until and not job.finished:
                        return
                    self._left.setdefault(record["track"], []).append(record)
                    self._waiting.discard(record["track"])
                self._read += len(line)
