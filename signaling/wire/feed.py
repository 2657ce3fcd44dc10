"""The message format of the direct feed: a batch of unencrypted RTP packets on the signalling
socket, for a recorder on the engine's machine.

A message is `HEAD` (a zero byte, with which no protobuf message begins; the time of sending; the
size of the RTCP), compound RTCP, and then for each packet `RECORD` (size, time of forwarding) and
its bytes. Times are nanoseconds of the engine's monotonic clock. See also `native/feed.c`.
"""

import struct
from array import array
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import accumulate
from typing import Any, NamedTuple

from signaling.native import native_module, uncleared

PARAMETER = "chibo_feed"  # of the join URL; LiveKit ignores it
VERSION = "1"
HEAD = struct.Struct("!xqI")
RECORD = struct.Struct("!Hq")
_RECORD_AND_SSRC = struct.Struct("!Hq8xI")

TimedPacket = tuple[bytes, int]


@dataclass(slots=True)
class Packets(Sequence[TimedPacket]):
    """Packets that stay in their message until they are read, so that C can take them at once."""

    message: bytes
    keys: array[int]  # the lower 32 bits of each are the offset of a record
    offset_ns: int

    @classmethod
    def of(cls, packets: Sequence[TimedPacket]) -> Packets:
        if isinstance(packets, cls):
            return packets
        records = [record(*packet) for packet in packets]
        return cls(b"".join(records), array("Q", accumulate(map(len, records), initial=0))[:-1], 0)

    def __len__(self) -> int:
        return len(self.keys)

    def __iter__(self) -> Iterator[TimedPacket]:
        return map(self._read, self.keys)

    def __getitem__(self, index: int | slice) -> Any:
        return list(self)[index] if isinstance(index, slice) else self._read(self.keys[index])

    def _read(self, key: int) -> TimedPacket:
        size, at_ns = RECORD.unpack_from(self.message, at := key & 0xFFFFFFFF)
        return self.message[at + RECORD.size : at + RECORD.size + size], at_ns + self.offset_ns


class Batch(NamedTuple):
    rtcp: bytes
    streams: dict[int, Packets]  # by SSRC


def is_batch(message: bytes) -> bool:
    return message.startswith(b"\0")


def record(packet: bytes, at_ns: int) -> bytes:
    return RECORD.pack(len(packet), at_ns) + packet


def build(rtcp: bytes, records: bytes, sent_ns: int) -> bytes:
    return HEAD.pack(sent_ns, len(rtcp)) + rtcp + records


def sent_ns(message: bytes) -> int:
    return int(HEAD.unpack_from(message)[0])


def parse(message: bytes, offset_ns: int) -> Batch:
    """Parses a batch of RTP packets, adding `offset_ns` to their times. Raises struct.error."""
    at = HEAD.size + HEAD.unpack_from(message)[1]
    keys = _index(message, at)
    streams = {}
    start = 0
    while start < len(keys):
        ssrc = keys[start] >> 32
        end = bisect_left(keys, ssrc + 1 << 32, start)
        streams[ssrc] = Packets(message, keys[start:end], offset_ns)
        start = end
    return Batch(message[HEAD.size : at], streams)


def _index(message: bytes, at: int) -> array[int]:
    """Returns `SSRC << 32 | offset` for each record from offset `at` on, in ascending order."""
    if (module := native_module()) is not None:
        room = len(message) // _RECORD_AND_SSRC.size
        out = uncleared(module.ffi)("uint64_t[]", room)
        if (count := module.lib.feed_index(message, len(message), at, out, room)) >= 0:
            return array("Q", module.ffi.buffer(out, 8 * count)[:])
    keys = []
    while at < len(message):
        size, _, ssrc = _RECORD_AND_SSRC.unpack_from(message, at)
        keys.append(ssrc << 32 | at)
        at += RECORD.size + size
    if at > len(message):
        raise struct.error("the batch is cut short")
    return array("Q", sorted(keys))
