"""RTCP (RFC 3550 §6, RFC 4585, RFC 5104, REMB): parsed into small values and built from them."""

from __future__ import annotations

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
    at = 0
    size = len(data)
    while at + 4 <= size:
        first, kind, words = HEAD(data, at)
        end = at + 4 + 4 * words
        if first >> 6 != 2 or end > size:
            break
        count = first & 31
        if kind == RR and words >= 1:
            _reports(items, data, at + 8, end, count)
        elif kind == RTPFB and words >= 2:
            if count == TWCC:
                items.append(TransportFeedback(data[at + 4 : end]))
            elif count == NACK:
                items.append(_nack(data[at + 4 : end]))
        elif kind == SR and words >= 6:
            items.append(SenderReport(*CLOCK(data, at + 4)))
            _reports(items, data, at + 28, end, count)
        elif kind == PSFB and words >= 2:
            items.extend(_payload_feedback(count, data[at + 4 : end]))
        at = end
    return items


def _reports(items: list[Item], data: bytes, begin: int, end: int, count: int) -> None:
    for at in range(begin, min(end - 23, begin + 24 * count), 24):
        ssrc, loss, _highest, jitter, last, delay = BLOCK(data, at)
        total = loss & 0xFFFFFF
        if total & 0x800000:
            total -= 1 << 24
        items.append(Report(ssrc, (loss >> 24) / 256, total, jitter, last, delay / 65536))


def _nack(body: bytes) -> Nack:
    (ssrc,) = struct.unpack_from("!I", body, 4)
    seqs: list[int] = []
    for at in range(8, len(body) - 3, 4):
        first, mask = struct.unpack_from("!HH", body, at)
        seqs.append(first)
        seqs.extend((first + bit + 1) & 0xFFFF for bit in range(16) if mask >> bit & 1)
    return Nack(ssrc, tuple(seqs))


def _payload_feedback(count: int, body: bytes) -> Iterator[Item]:
    if count == PLI:
        yield KeyframeRequest(struct.unpack_from("!I", body, 4)[0])
    elif count == FIR:
        for at in range(8, len(body) - 7, 8):
            yield KeyframeRequest(struct.unpack_from("!I", body, at)[0])
    elif count == AFB and body[8:12] == b"REMB" and len(body) >= 16:
        high, low = struct.unpack_from("!BH", body, 13)
        yield Estimate((high & 3) << 16 << (high >> 2) | low << (high >> 2))


def ntp_from_ns(ns: int) -> int:
    """Converts Unix nanoseconds to 64-bit NTP time."""
    seconds, rest = divmod(ns, SECOND)
    return (seconds + NTP_EPOCH) << 32 | (rest << 32) // SECOND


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
    first = -1
    mask = 0
    for seq in seqs:
        distance = (seq - first) & 0xFFFF
        if first >= 0 and 1 <= distance <= 16:
            mask |= 1 << distance - 1
            continue
        if first >= 0:
            body += struct.pack("!HH", first, mask)
        first = seq
        mask = 0
    if first >= 0:
        body += struct.pack("!HH", first, mask)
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
