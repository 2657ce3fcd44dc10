"""The recorder's fast path: finds the packets of a batch that merely continue the open segment.

Such a run of packets ends before anything that needs a decision: a hole, a keyframe, a jump in
time, a malformed packet. Pure."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from recording import vp8
from recording.journal import Unit
from signaling.client.interface import Kind, opus, rtp


class Run(NamedTuple):
    units: list[Unit]
    end: int  # the index after its last packet


class Bounds(NamedTuple):
    """The limits within which packets continue the open segment. Times are unwrapped RTP times."""

    seq: int  # of its first packet
    after: int  # the time of the segment's last unit
    max_step: int
    cut_at: int  # audio from this time on begins the next segment
    arrived_by_ns: int  # audio that arrived later may follow a stall


def find_run(kind: Kind, packets: Sequence[rtp.Packet], start: int, bounds: Bounds) -> Run:
    units: list[Unit] = []
    end, audio = start, kind == "audio"
    seq, ticks, max_step, cut_at, arrived_by_ns = bounds
    for index, data in (_audio_packets if audio else _frames)(packets, start, seq):
        last = packets[index]
        step = last.timestamp - ticks & 0xFFFFFFFF
        ticks += step
        if not 0 < step <= max_step:
            break
        if audio and (ticks >= cut_at or last.arrival_ns > arrived_by_ns):
            break
        units.append(Unit(ticks, last.arrival_ns, audio, data))
        end = index + 1
    return Run(units, end)


def _audio_packets(
    packets: Sequence[rtp.Packet], start: int, seq: int
) -> Iterator[tuple[int, bytes]]:
    for index in range(start, len(packets)):
        packet = packets[index]
        if packet.seq != seq + index - start & 0xFFFF or not opus.samples(packet.payload):
            return
        yield index, packet.payload


def _frames(packets: Sequence[rtp.Packet], start: int, seq: int) -> Iterator[tuple[int, bytes]]:
    """Yields complete frames up to the next keyframe, each with the index of its last packet."""
    parts: list[bytes] = []
    for index in range(start, len(packets)):
        packet = packets[index]
        descriptor = vp8.descriptor(packet.payload)
        if descriptor is None or packet.seq != seq + index - start & 0xFFFF:
            return
        length, begins = descriptor
        if begins == bool(parts) or (parts and packet.timestamp != packets[index - 1].timestamp):
            return
        parts.append(packet.payload[length:])
        if packet.marker:
            frame = b"".join(parts)
            if len(frame) > vp8.LONGEST_FRAME or vp8.frame_header(frame) is not vp8.FOLLOWING:
                return
            parts.clear()
            yield index, frame
