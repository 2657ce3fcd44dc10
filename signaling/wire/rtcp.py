"""RTCP (RFC 3550 §6, RFC 4585, RFC 5104, REMB): parsed into small values and built from them."""

import struct
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import NamedTuple

SR = 200
RR = 201
SDES = 202
RTPFB = 205
PSFB = 206
NACK = 1
TWCC = 15
PLI = 1
FIR = 4
AFB = 15
HEAD = struct.Struct("!BBH").unpack_from
CLOCK = struct.Struct("!IQI").unpack_from
BLOCK = struct.Struct("!IIIIII").unpack_from
NACK_MASK_BITS = 16  # a NACK entry names one packet, and has a bit for each of the next 16
BLOCK_SIZE = 24  # bytes in a report block
NTP_EPOCH = 2_208_988_800  # seconds from 1900 to 1970
SECOND = 1_000_000_000  # in nanoseconds


class SenderReport(NamedTuple):
    """An RTCP sender report: a 64-bit NTP time and the RTP timestamp of the same instant."""

    ssrc: int
    ntp: int
    rtp: int


class Report(NamedTuple):
    """One reception report block; `lost` is a fraction of 1, `delay` is DLSR in seconds."""

    ssrc: int
    lost: float
    total_lost: int
    jitter: int
    last_report: int
    delay: float


@dataclass(frozen=True, slots=True)
class Nack:
    ssrc: int
    seqs: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class KeyframeRequest:
    """An RTCP request for a keyframe: PLI or FIR."""

    ssrc: int


@dataclass(frozen=True, slots=True)
class Estimate:
    """An RTCP REMB message: the receiver's bandwidth estimate in bit/s."""

    bitrate: int


class TransportFeedback(NamedTuple):
    """Transport-wide congestion feedback, left undecoded."""

    body: bytes


Item = SenderReport | Report | Nack | KeyframeRequest | Estimate | TransportFeedback


def parse(data: bytes) -> list[Item]:
    """Parses a compound RTCP packet, stopping at the first malformed part."""
    items: list[Item] = []
    offset = 0
    size = len(data)
    while offset + 4 <= size:
        first_byte, kind, word_count = HEAD(data, offset)
        end = offset + 4 + 4 * word_count
        if first_byte >> 6 != 2 or end > size:
            break
        count = first_byte & 31  # the number of report blocks, or the type of a feedback message
        if kind == RR and word_count >= 1:
            _append_report_blocks(items, data, offset + 8, end, count)
        elif kind == RTPFB and word_count >= 2:
            if count == TWCC:
                items.append(TransportFeedback(data[offset + 4 : end]))
            elif count == NACK:
                items.append(_parse_nack(data[offset + 4 : end]))
        elif kind == SR and word_count >= 6:
            items.append(SenderReport(*CLOCK(data, offset + 4)))
            _append_report_blocks(items, data, offset + 28, end, count)
        elif kind == PSFB and word_count >= 2:
            items.extend(_payload_feedback(count, data[offset + 4 : end]))
        offset = end
    return items


def _append_report_blocks(items: list[Item], data: bytes, begin: int, end: int, count: int) -> None:
    stop = min(end - BLOCK_SIZE + 1, begin + BLOCK_SIZE * count)
    for offset in range(begin, stop, BLOCK_SIZE):
        ssrc, loss, _highest, jitter, last_report, delay = BLOCK(data, offset)
        total = loss & 0xFFFFFF
        if total & 0x800000:  # the total is a signed 24-bit number
            total -= 1 << 24
        items.append(Report(ssrc, (loss >> 24) / 256, total, jitter, last_report, delay / 65536))


def _parse_nack(body: bytes) -> Nack:
    (ssrc,) = struct.unpack_from("!I", body, 4)
    seqs: list[int] = []
    for offset in range(8, len(body) - 3, 4):
        first_seq, mask = struct.unpack_from("!HH", body, offset)
        seqs.append(first_seq)
        seqs.extend(
            (first_seq + bit + 1) & 0xFFFF for bit in range(NACK_MASK_BITS) if mask >> bit & 1
        )
    return Nack(ssrc, tuple(seqs))


def _payload_feedback(message_type: int, body: bytes) -> Iterator[Item]:
    if message_type == PLI:
        yield KeyframeRequest(struct.unpack_from("!I", body, 4)[0])
    elif message_type == FIR:
        for offset in range(8, len(body) - 7, 8):
            yield KeyframeRequest(struct.unpack_from("!I", body, offset)[0])
    elif message_type == AFB and body[8:12] == b"REMB" and len(body) >= 16:
        # The bitrate is a 6-bit exponent followed by an 18-bit mantissa.
        high_byte, low_bytes = struct.unpack_from("!BH", body, 13)
        exponent = high_byte >> 2
        mantissa = (high_byte & 3) << 16 | low_bytes
        yield Estimate(mantissa << exponent)


def ntp_from_ns(ns: int) -> int:
    """Converts Unix nanoseconds to 64-bit NTP time."""
    seconds, nanoseconds = divmod(ns, SECOND)
    return (seconds + NTP_EPOCH) << 32 | (nanoseconds << 32) // SECOND


def ns_from_ntp(ntp: int) -> int:
    """Converts 64-bit NTP time to Unix nanoseconds."""
    return ((ntp >> 32) - NTP_EPOCH) * SECOND + ((ntp & 0xFFFFFFFF) * SECOND >> 32)


def _packet(count: int, kind: int, body: bytes) -> bytes:
    return struct.pack("!BBH", 0x80 | count, kind, len(body) // 4) + body


def pli(sender: int, ssrc: int) -> bytes:
    return _packet(PLI, PSFB, struct.pack("!II", sender, ssrc))


def fir(sender: int, ssrc: int, number: int) -> bytes:
    return _packet(FIR, PSFB, struct.pack("!IIIB3x", sender, 0, ssrc, number & 0xFF))


def remb(sender: int, bitrate: int, ssrcs: Iterable[int]) -> bytes:
    exponent = max(0, bitrate.bit_length() - 18)
    mantissa = bitrate >> exponent
    ids = list(ssrcs)
    head = struct.pack("!BBH", len(ids), exponent << 2 | mantissa >> 16, mantissa & 0xFFFF)
    tail = b"".join(struct.pack("!I", ssrc) for ssrc in ids)
    return _packet(AFB, PSFB, struct.pack("!II", sender, 0) + b"REMB" + head + tail)


def nack(sender: int, ssrc: int, seqs: Iterable[int]) -> bytes:
    """Builds a generic NACK for 16-bit sequence numbers in ascending (wrapping) order."""
    body = struct.pack("!II", sender, ssrc)
    first_seq = None
    mask = 0
    for seq in seqs:
        if first_seq is not None:
            distance = (seq - first_seq) & 0xFFFF
            if 1 <= distance <= NACK_MASK_BITS:
                mask |= 1 << distance - 1
                continue
            body += struct.pack("!HH", first_seq, mask)
        first_seq = seq
        mask = 0
    if first_seq is not None:
        body += struct.pack("!HH", first_seq, mask)
    return _packet(NACK, RTPFB, body)


def sender_report(ssrc: int, ntp: int, rtp: int, packets: int, octets: int) -> bytes:
    body = struct.pack("!IQIII", ssrc, ntp, rtp, packets & 0xFFFFFFFF, octets & 0xFFFFFFFF)
    return _packet(0, SR, body)


def receiver_report(sender: int, blocks: Iterable[bytes]) -> bytes:
    """Builds a receiver report from up to 31 blocks made by `report_block`."""
    parts = list(blocks)
    return _packet(len(parts), RR, struct.pack("!I", sender) + b"".join(parts))


def report_block(
    ssrc: int, lost: float, total_lost: int, highest: int, jitter: int, last: int, delay: float
) -> bytes:
    fraction = min(255, max(0, int(lost * 256)))
    total = max(-0x800000, min(0x7FFFFF, total_lost)) & 0xFFFFFF
    dlsr = min(0xFFFFFFFF, max(0, int(delay * 65536)))
    return struct.pack(
        "!IIIIII", ssrc, fraction << 24 | total, highest & 0xFFFFFFFF, jitter, last, dlsr
    )


def source_description(ssrc: int, cname: str) -> bytes:
    name = cname.encode()[:255]
    chunk = struct.pack("!IBB", ssrc, 1, len(name)) + name
    return _packet(1, SDES, chunk + bytes(4 - len(chunk) % 4))


def transport_feedback(sender: int, ssrc: int, body: bytes) -> bytes:
    return _packet(TWCC, RTPFB, struct.pack("!II", sender, ssrc) + body)
