"""The message format of the direct feed: a batch of unencrypted RTP packets on the signalling
socket, for a recorder on the engine's machine.

A message is `HEAD` (a zero byte, with which no protobuf message begins; the time of sending; the
size of the RTCP), compound RTCP, and then for each packet `RECORD` (size, time of forwarding) and
its bytes. Times are nanoseconds of the engine's monotonic clock. See also `native/feed.c`.
"""

import struct
from collections import defaultdict
from typing import NamedTuple

PARAMETER = "chibo_feed"  # of the join URL; LiveKit ignores it
VERSION = "1"
HEAD = struct.Struct("!xqI")
RECORD = struct.Struct("!Hq")
_RECORD_AND_SSRC = struct.Struct("!Hq8xI")

TimedPacket = tuple[bytes, int]


class Batch(NamedTuple):
    rtcp: bytes
    streams: dict[int, list[TimedPacket]]  # by SSRC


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
    rtcp, streams = message[HEAD.size : at], defaultdict[int, list[TimedPacket]](list)
    unpack, head, end = _RECORD_AND_SSRC.unpack_from, RECORD.size, len(message)
    while at < end:
        size, at_ns, ssrc = unpack(message, at)
        at += head + size
        streams[ssrc].append((message[at - size : at], at_ns + offset_ns))
    return Batch(rtcp, streams)
