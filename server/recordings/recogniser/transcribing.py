"""Transcribes a track's finished segments in batches of at most a minute."""

from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import accumulate

import numpy as np

from recording.audio import RATE
from recording.errors import BadSegment
from recording.manifest import Record
from server.recordings.decoding import samples_of_each
from server.recordings.recogniser.interface import Recogniser, samples_of
from server.recordings.recogniser.voice_activity import detect_speech, has_voice
from server.recordings.transcription.protocol import (
    MAX_UTTERANCE_CHARS,
    Recognised,
    ScribeJob,
    Span,
    TrackPosition,
)
from server.verify.supplement import TRACK_PREFIX, is_late

BATCH_SIZE = 6  # segments
JOINS_MS = 500  # segments nearer than this are one sound
OPEN_END_MS = 400  # speech this close to the end of the recorded audio may continue
SHORTEST_MS = 200
PER_MS = RATE // 1000


@dataclass(slots=True)
class TranscribedBatch:
    until: TrackPosition
    waits: bool  # for a further segment
    utterances: list[Recognised] = field(default_factory=list)
    unread: int = 0


def transcribe_batch(
    segments: Sequence[Record],
    place: TrackPosition,
    job: ScribeJob,
    load: Callable[[Record], bytes],
    recogniser: Callable[[], Recogniser],
) -> TranscribedBatch:
    """Transcribe one track from `place` on, loading audio and the model only if needed."""
    left = [one for one in segments if one["index"] >= place[0]]
    wanted = [one for one in left if _may_contain_speech(one, job.spans)]
    if not wanted:
        return TranscribedBatch((left[-1]["index"] + 1, 0) if left else place, waits=True)
    run = list(_contiguous_segments(wanted[: BATCH_SIZE + 1]))
    run, more = run[:BATCH_SIZE], len(run) > BATCH_SIZE
    newest = run[-1] is left[-1]
    goes_on = more or (
        newest and run[-1]["closed"] == "cut" and not is_complete(run[-1]["track"], job)
    )
    audio = _Sound(run, load)
    begins = place[1] if run[0]["index"] == place[0] else 0
    cuts = detect_speech(audio.samples[begins * PER_MS :])
    found = [(begins + first // PER_MS, begins + last // PER_MS) for first, last in cuts]
    made = TranscribedBatch((run[-1]["index"] + 1, 0), newest)
    if goes_on:
        edge = max(begins, audio.length - OPEN_END_MS)
        held = min([edge, *(first for first, last in found if last > edge)])
        if newest or held > begins:
            found, made.until = [one for one in found if one[1] <= edge], audio.place(held)
    made.unread = sum(index < made.until[0] for index in audio.unread)
    for first, last in found:
        shift = audio.time(first) - first
        for start, end in _within((first + shift, last + shift), job.spans):
            sound = audio.samples[(start - shift) * PER_MS : (end - shift) * PER_MS]
            if end - start < SHORTEST_MS or not has_voice(sound):
                continue
            if recognised := recogniser().recognise(sound, job.phrases):
                text = " ".join(one.text for one in recognised)[:MAX_UTTERANCE_CHARS]
                sure = [one.sure for one in recognised if one.sure is not None]
                made.utterances.append(Recognised(from_ms=start, to_ms=end, text=text, sure=sure))
    return made


def is_complete(track: str, job: ScribeJob) -> bool:
    """Whether no further segment of that track will come."""
    return job.finished and not (job.expects_late and track.startswith(TRACK_PREFIX))


class _Sound:
    """Segments laid end to end; counted in ms from the first."""

    def __init__(self, run: Sequence[Record], load: Callable[[Record], bytes]) -> None:
        self._run, self.unread, parts = run, list[int](), []
        files = {}
        for one in run:
            with suppress(BadSegment):
                files[one["index"]] = load(one)
        sounds = dict(zip(files, samples_of_each(list(files.values())), strict=True))
        for one in run:
            if (sound := sounds.get(one["index"])) is not None:
                parts.append(samples_of(sound))
            else:
                parts.append(np.zeros(one["duration_ms"] * PER_MS, np.float32))
                self.unread.append(one["index"])
        self.samples = np.concatenate(parts)
        *self._starts, self.length = accumulate((len(one) // PER_MS for one in parts), initial=0)

    def place(self, ms: int) -> TrackPosition:
        n = bisect_right(self._starts, ms) - 1
        return self._run[n]["index"], ms - self._starts[n]

    def time(self, ms: int) -> int:
        n = bisect_right(self._starts, ms) - 1
        return int(self._run[n]["start_utc_ms"]) + ms - self._starts[n]


def _may_contain_speech(segment: Record, spans: Sequence[Span]) -> bool:
    """A silent microphone sends a packet every 400 ms; the shortest word adds ten and more."""
    start, length = segment["start_utc_ms"], segment["duration_ms"]
    sounds = is_late(segment) or segment["packets"] > length // 400 + 5
    return sounds and bool(_within((start, start + length), spans))


def _contiguous_segments(segments: Sequence[Record]) -> Iterator[Record]:
    """The first segment, and those that follow it without a gap."""
    end = segments[0]["start_utc_ms"]
    for one in segments:
        if abs(one["start_utc_ms"] - end) > JOINS_MS:
            return
        end = one["start_utc_ms"] + one["duration_ms"]
        yield one


def _within(span: Span, spans: Sequence[Span]) -> list[Span]:
    common = ((max(span[0], start), min(span[1], end)) for start, end in spans)
    return [(start, end) for start, end in common if start < end]
