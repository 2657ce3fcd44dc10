"""The recorder's native code: it must stay within its buffers, and record what Python records.

An input is read as a stream of packets, as the records of a feed message, and as a journal.
"""

import struct
from contextlib import suppress

from recording import journal
from recording.track import Append
from signaling import native
from signaling.wire import feed
from tests.fuzz import packets
from tests.fuzz.targets import rtp
from tests.recording import both_paths


def seeds() -> list[bytes]:
    return [rtp.seeds()[0], packets.join(packets.audio_stream(False))]


def run(data: bytes) -> bool:
    stream = packets.split(data)[:32]
    timed = [(packet, rtp.START_NS + n * 3 * rtp.STEP_NS) for n, packet in enumerate(stream)]
    batches = [timed[at : at + 3] for at in range(0, len(timed), 3)]
    effects = both_paths.same_recording("camera", batches)
    effects += both_paths.same_recording("microphone", batches)
    for message in (feed.build(b"", data, 0), both_paths.message_of(timed)):
        assert _split(message, in_c=True) == _split(message, in_c=False)
    _write_clusters(data)
    _write_clusters(b"".join(journal._record(journal.UNIT, packet) for packet in stream))
    return any(isinstance(effect, Append) for effect in effects)


def _split(message: bytes, in_c: bool) -> feed.Batch | None:
    with both_paths.path(in_c), suppress(struct.error):
        return feed.parse(message, 0)
    return None


def _write_clusters(records: bytes) -> None:
    """Uses buffers of exact sizes, so that the sanitizer sees any access beyond them."""
    module, size = native.load(), len(records)
    assert module is not None
    new = module.ffi.new
    source, out = new("uint8_t[]", list(records)), new("uint8_t[]", size)
    for video, kind in enumerate(("audio", "video")):
        if module.lib.webm_clusters(source, size, video, 2000, new("clusters_t *"), out, size):
            both_paths.same_clusters(kind, records)
