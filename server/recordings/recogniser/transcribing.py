"""Transcribes a recording's finished segments, per microphone, in batches of up to a minute."""

import json
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from itertools import accumulate, batched
from pathlib import Path

import numpy as np

from recording import manifest
from recording.audio import RATE
from recording.errors import BadSegment
from recording.manifest import Record
from server.recordings.decoding import any_has_long_frames, samples_of_each
from server.recordings.recogniser.app_client import TranscriberClient
from server.recordings.recogniser.interface import Recogniser, samples_of
from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.voice_activity import detect_speech, has_voice
from server.recordings.transcription.protocol import (
    MAX_UTTERANCE_CHARS,
    START,
    Recognised,
    ScribeJob,
    Span,
    TrackPosition,
    TrackText,
)
from server.verify.recording import supplement
from server.verify.recording.manifest import read_supplement
from server.verify.recording.supplement import TRACK_PREFIX, is_late
from signaling.shared.files import exists

BATCH_SIZE = 6  # segments
PROBE_SIZE = 60  # segments whose packets are examined at once
JOINS_MS = 500  # segments closer than this are treated as continuous audio
OPEN_END_MS = 400  # speech this close to the end of the recorded audio may continue
SHORTEST_MS = 200
PER_MS = RATE // 1000  # samples
SILENCE_PACKET_INTERVAL_MS = 400  # a silent microphone sends one packet this often
SILENCE_PACKET_MARGIN = 5  # extra packets that a silent segment may have


@dataclass(slots=True)
class TranscribedBatch:
    until: TrackPosition
    waits: bool  # whether the track has nothing more to transcribe until a new segment arrives
    utterances: list[Recognised] = field(default_factory=list)
    unread: int = 0  # the number of segments that could not be read


def transcribe_batch(
    segments: Sequence[Record],
    place: TrackPosition,
    job: ScribeJob,
    load: Callable[[Record], bytes],
    recogniser: Callable[[], Recogniser],
) -> TranscribedBatch:
    """Transcribes one track from `place` on, loading audio and the model only if needed."""
    first_index, first_offset_ms = place
    remaining_segments = [segment for segment in segments if segment["index"] >= first_index]
    if not remaining_segments:
        return TranscribedBatch(place, waits=True)
    candidates = [row for row in remaining_segments if _may_contain_speech(row, job.spans)]
    if not candidates:
        return TranscribedBatch(_position_after(remaining_segments[-1]), waits=True)
    # One segment more than a batch shows whether the audio continues after the batch.
    contiguous_segments = list(_contiguous_segments(candidates[: BATCH_SIZE + 1]))
    run = contiguous_segments[:BATCH_SIZE]
    last_segment = run[-1]
    is_newest = last_segment is remaining_segments[-1]
    audio_continues = len(contiguous_segments) > BATCH_SIZE or (
        is_newest
        and last_segment["closed"] == "cut"
        and not is_complete(last_segment["track"], job)
    )
    audio = _Sound(run, load)
    start_ms = first_offset_ms if run[0]["index"] == first_index else 0
    speech = _speech_spans(audio, start_ms)
    batch = TranscribedBatch(_position_after(last_segment), waits=is_newest)
    if audio_continues:
        # Speech near the end may be cut in mid-word, so the next batch starts where it begins.
        # If that would not advance and no new segment is awaited, the speech is transcribed now.
        edge_ms = max(start_ms, audio.length - OPEN_END_MS)
        open_starts = [start for start, end in speech if end > edge_ms]
        resume_ms = min([edge_ms, *open_starts])
        if is_newest or resume_ms > start_ms:
            speech = [(start, end) for start, end in speech if end <= edge_ms]
            batch.until = audio.place(resume_ms)
    next_index, _ = batch.until
    batch.unread = sum(index < next_index for index in audio.unread)
    for span in speech:
        batch.utterances += _recognise_span(audio, span, job, recogniser)
    return batch


def _position_after(segment: Record) -> TrackPosition:
    return segment["index"] + 1, 0


def _speech_spans(audio: _Sound, start_ms: int) -> list[Span]:
    """Finds the speech from `start_ms` on, in milliseconds from the start of the audio."""
    sample_spans = detect_speech(audio.samples[start_ms * PER_MS :])
    return [(start_ms + start // PER_MS, start_ms + end // PER_MS) for start, end in sample_spans]


def _recognise_span(
    audio: _Sound, span: Span, job: ScribeJob, recogniser: Callable[[], Recogniser]
) -> Iterator[Recognised]:
    """Transcribes the parts of one stretch of speech that lie within the job's spans."""
    span_start, span_end = span
    epoch_offset = audio.time(span_start) - span_start  # the job's spans are in epoch milliseconds
    for start, end in _overlaps((span_start + epoch_offset, span_end + epoch_offset), job.spans):
        sound = audio.samples[(start - epoch_offset) * PER_MS : (end - epoch_offset) * PER_MS]
        if end - start < SHORTEST_MS or not has_voice(sound):
            continue
        if syllables := recogniser().recognise(sound, job.phrases):
            text = " ".join(syllable.text for syllable in syllables)[:MAX_UTTERANCE_CHARS]
            scores = [syllable.sure for syllable in syllables if syllable.sure is not None]
            yield Recognised(from_ms=start, to_ms=end, text=text, sure=scores)


def is_complete(track: str, job: ScribeJob) -> bool:
    """Checks that no more audio segments will arrive for a track being transcribed."""
    return job.finished and not (job.expects_late and track.startswith(TRACK_PREFIX))


class _Sound:
    """The decoded audio of consecutive segments, addressed in ms from the first one's start."""

    def __init__(self, run: Sequence[Record], load: Callable[[Record], bytes]) -> None:
        self._run = run
        self.unread = list[int]()
        parts = []
        files = {}
        for segment in run:
            with suppress(BadSegment):
                files[segment["index"]] = load(segment)
        sounds = dict(zip(files, samples_of_each(list(files.values())), strict=True))
        for segment in run:
            if (sound := sounds.get(segment["index"])) is not None:
                parts.append(samples_of(sound))
            else:
                parts.append(np.zeros(segment["duration_ms"] * PER_MS, np.float32))
                self.unread.append(segment["index"])
        self.samples = np.concatenate(parts)
        *self._starts, self.length = accumulate((len(part) // PER_MS for part in parts), initial=0)

    def place(self, ms: int) -> TrackPosition:
        number = bisect_right(self._starts, ms) - 1
        return self._run[number]["index"], ms - self._starts[number]

    def time(self, ms: int) -> int:
        number = bisect_right(self._starts, ms) - 1
        return int(self._run[number]["start_utc_ms"]) + ms - self._starts[number]


def _may_contain_speech(segment: Record, spans: Sequence[Span]) -> bool:
    """Checks if a segment lies in `spans` and has more packets than silence would."""
    start = segment["start_utc_ms"]
    length = segment["duration_ms"]
    max_silent_packets = length // SILENCE_PACKET_INTERVAL_MS + SILENCE_PACKET_MARGIN
    has_sound = is_late(segment) or segment["packets"] > max_silent_packets
    return has_sound and bool(_overlaps((start, start + length), spans))


def _contiguous_segments(segments: Sequence[Record]) -> Iterator[Record]:
    """Yields the first audio segment, and those that follow it without a gap."""
    end = segments[0]["start_utc_ms"]
    for segment in segments:
        if abs(segment["start_utc_ms"] - end) > JOINS_MS:
            return
        end = segment["start_utc_ms"] + segment["duration_ms"]
        yield segment


def _overlaps(span: Span, spans: Sequence[Span]) -> list[Span]:
    span_start, span_end = span
    intersections = ((max(span_start, start), min(span_end, end)) for start, end in spans)
    return [(start, end) for start, end in intersections if start < end]


def _came_over_thin_line(
    segments: Sequence[Record], job: ScribeJob, load: Callable[[Record], bytes]
) -> bool:
    """Whether any of a track's live speech came in the packets that FFmpeg's decoder misreads."""
    spoken = (row for row in segments if not is_late(row) and _may_contain_speech(row, job.spans))
    for group in batched(spoken, PROBE_SIZE, strict=False):
        files = []
        for segment in group:
            with suppress(BadSegment):
                files.append(load(segment))
        with suppress(BadSegment):
            if any_has_long_frames(files):
                return True
    return False


class RecordingTranscriber:
    """Transcribes one recording as it grows. The application stores each track's position."""

    def __init__(
        self, directory: Path, application: TranscriberClient, loader: ModelLoader
    ) -> None:
        self._manifest = directory / manifest.NAME
        self._application = application
        self._loader = loader
        self._read = 0  # bytes
        self._late_read = 0  # pieces
        self._left: dict[str, list[Record]] = {}  # by track
        self._heard: dict[str, TrackPosition] = {}  # unstored progress through silence
        self._kept: dict[str, TrackPosition] = {}
        self._waiting: set[str] = set()
        self._thin: set[str] = set()  # tracks known to need remaking

    def transcribe_next(self, job: ScribeJob) -> bool:
        """Transcribes a batch of the track that is furthest behind; False if none is ready.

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
        if job.remake and track not in self._thin:
            if not _came_over_thin_line(left, job, load):
                self._left[track] = []
                return True
            self._thin.add(track)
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
        pieces = read_supplement(path.read_bytes()).pieces if exists(path) else ()
        for piece in pieces[self._late_read :]:
            if piece["statement"]["to_ms"] > job.known_until and not job.finished:
                return
            self._left.setdefault(piece["track"], []).append(piece)
            self._waiting.discard(piece["track"])
            self._late_read += 1
