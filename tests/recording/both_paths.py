"""Runs the recorder's Python and native code on the same input, and requires the same results."""

import os
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager

from recording import clusters, journal
from recording.timing import MinOffset
from recording.track import Append, Effect, TrackRecorder, merge_appends
from signaling.client.interface import Kind, RemoteTrack, feed
from signaling.native import SETTING

SECOND = 1_000_000_000
EPOCH = 1_795_000_000 * SECOND
LEVEL_ID = 5
Batches = Sequence[Sequence[feed.TimedPacket]]


@contextmanager
def path(native: bool) -> Iterator[None]:
    before, os.environ[SETTING] = os.environ.get(SETTING, "1"), str(int(native))
    try:
        yield
    finally:
        os.environ[SETTING] = before


def recorder_of(source: str, native: bool) -> TrackRecorder:
    kind: Kind = "audio" if source == "microphone" else "video"
    track = RemoteTrack("TR_1", kind, source, "an", "PA_1", "", 1, False, LEVEL_ID)
    with path(native):
        return TrackRecorder(track, MinOffset(), 0, EPOCH)


def recorded(recorder: TrackRecorder, batches: Batches) -> tuple[list[Effect], list[int]]:
    """Returns the effects, and the audio level of each batch."""
    effects, levels = list[Effect](), []
    for batch in batches:
        effects += recorder.packets_at_once(batch)
        effects += recorder.tick(batch[-1][1])
        levels.append(recorder.take_level())
    return effects + recorder.end("ended"), levels


def same_recording(source: str, batches: Batches) -> list[Effect]:
    in_python, in_c = (recorded(recorder_of(source, native), batches) for native in (False, True))
    assert in_c == in_python
    for effect in merge_appends(in_c[0]):
        if isinstance(effect, Append):
            same_clusters(effect.head.kind, effect.data)
    return in_c[0]


def same_clusters(kind: Kind, records: bytes) -> None:
    expected = clusters.from_units(kind, journal.records(records, 0)[0], 2000)
    with path(native=True):
        assert clusters.from_records(kind, memoryview(records), 2000) == expected


def message_of(packets: Iterable[feed.TimedPacket]) -> bytes:
    return feed.build(b"", b"".join(feed.record(*packet) for packet in packets), 0)
