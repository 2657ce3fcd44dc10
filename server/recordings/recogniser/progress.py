"""Transcribes one recording as its manifest grows, tracking progress per microphone."""

import json
from functools import partial
from pathlib import Path

from recording import manifest
from recording.manifest import Record
from server.recordings.recogniser.app_client import TranscriberClient
from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.transcribing import is_complete, transcribe_batch
from server.recordings.transcription.protocol import START, ScribeJob, TrackPosition, TrackText
from server.verify.recording import supplement
from server.verify.recording.manifest import read_supplement


class RecordingTranscriber:
    """Transcribes one recording as it grows. The application stores each track's position."""

    def __init__(
        self, directory: Path, application: TranscriberClient, loader: ModelLoader
    ) -> None:
        self._manifest = directory / manifest.NAME
        self._application, self._loader = application, loader
        self._read = 0  # bytes
        self._late_read = 0  # pieces
        self._left: dict[str, list[Record]] = {}  # by track
        self._heard: dict[str, TrackPosition] = {}  # unstored progress through silence
        self._kept: dict[str, TrackPosition] = {}
        self._waiting: set[str] = set()

    def transcribe_next(self, job: ScribeJob) -> bool:
        """Transcribe a batch of the track that is furthest behind; False if none is ready.

        Raises AppRequestFailed, ModelUnavailable or OSError without losing its position.
        """
        self._read_new_records(job)
        self._read_new_pieces(job)
        ready = [
            t
            for t, left in self._left.items()
            if left and (is_complete(t, job) or t not in self._waiting)
        ]
        if not ready:
            return False
        track = min(ready, key=lambda name: self._left[name][0]["start_utc_ms"])
        left = self._left[track]
        resume_at = max(job.places.get(track, START), self._kept.get(track, START))
        place = max(resume_at, self._heard.get(track, START))
        load = partial(self._application.fetch_segment, job.session_id)
        batch = transcribe_batch(left, place, job, load, self._loader.configured_recogniser)
        if batch.utterances or batch.unread:
            text = TrackText(
                track=track,
                participant=left[0]["participant"],
                recogniser=self._loader.configured_recogniser().name[:200]
                if batch.utterances
                else "",
                after=resume_at,
                until=batch.until,
                utterances=batch.utterances,
                unread=batch.unread,
            )
            self._application.submit_text(job.session_id, text)
            self._kept[track] = batch.until
        self._heard[track] = batch.until
        self._left[track] = [segment for segment in left if segment["index"] >= batch.until[0]]
        if batch.waits:
            self._waiting.add(track)
        return True

    def _read_new_records(self, job: ScribeJob) -> None:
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

    def _read_new_pieces(self, job: ScribeJob) -> None:
        path = self._manifest.with_name(supplement.NAME)
        pieces = read_supplement(path.read_bytes()).pieces if path.exists() else ()
        for piece in pieces[self._late_read :]:
            if piece["statement"]["to_ms"] > job.known_until and not job.finished:
                return
            self._left.setdefault(piece["track"], []).append(piece)
            self._waiting.discard(piece["track"])
            self._late_read += 1
