"""Seed packets, and the packing of several into one input."""

import random
from collections.abc import Iterable

from signaling.sfu import red
from signaling.sfu.twcc import Arrivals
from signaling.wire import opus, rtcp, rtp
from tests.signaling.forwarding_rig import Camera

SEPARATOR = b"\xfe||\xfe"  # unlike a length prefix, it survives insertions and deletions
OPUS = b"\x78sound"


def join(parts: Iterable[bytes]) -> bytes:
    return SEPARATOR.join(parts)


def split(data: bytes) -> list[bytes]:
    return data.split(SEPARATOR)


def video_streams() -> list[list[bytes]]:
    """Returns a packet stream of two simulcast layers for each VP8 descriptor form."""
    streams = []
    for form in ("long", "short", "bare", "temporal"):
        packets: list[bytes] = []
        for ssrc, rid in enumerate("qh", 10):
            camera = Camera(random.Random(ssrc), ssrc, rid)
            camera.form = form
            for number in range(3):
                packets += camera.frame(number == 0, len(packets))
        streams.append(packets)
    return streams


def audio_stream(redundant: bool) -> list[bytes]:
    payload = red.pack(111, OPUS, red.Block(960, OPUS)) if redundant else opus.join([OPUS] * 2)
    return [
        rtp.build(rtp.Packet(63 if redundant else 111, 0, seq, seq * 1920, 900, {5: b"0"}, payload))
        for seq in range(4)
    ]


def feedback(ssrc: int) -> list[bytes]:
    """Returns one RTCP packet of each kind."""
    arrivals = Arrivals()
    for number in range(4):
        arrivals.add(number, 10 + number / 100)
    return [
        rtcp.transport_feedback(1, ssrc, arrivals.feedback()[0]),
        rtcp.receiver_report(1, [rtcp.report_block(ssrc, 0, 0, 5, 1, 1, 0.1)]),
        rtcp.sender_report(10, 10 << 32, 0, 1, 1) + rtcp.source_description(10, "name"),
        rtcp.nack(1, ssrc, [1, 2, 40]),
        rtcp.pli(1, ssrc),
        rtcp.remb(1, 300_000, [ssrc]),
    ]
