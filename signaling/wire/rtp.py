"""Parsing and building of RTP packets (RFC 3550 §5.1) and header extensions (RFC 8285)."""

import struct
from collections.abc import Iterable
from dataclasses import dataclass

HEADER = struct.Struct("!BBHII")
HEAD = HEADER.unpack_from
EXTENSION = struct.Struct("!HH").unpack_from

MID = "urn:ietf:params:rtp-hdrext:sdes:mid"
RID = "urn:ietf:params:rtp-hdrext:sdes:rtp-stream-id"
REPAIRED_RID = "urn:ietf:params:rtp-hdrext:sdes:repaired-rtp-stream-id"
AUDIO_LEVEL = "urn:ietf:params:rtp-hdrext:ssrc-audio-level"
ABS_SEND_TIME = "http://www.webrtc.org/experiments/rtp-hdrext/abs-send-time"
ABS_CAPTURE_TIME = "http://www.webrtc.org/experiments/rtp-hdrext/abs-capture-time"
DEPENDENCY = (
    "https://aomediacodec.github.io/av1-rtp-spec/#dependency-descriptor-rtp-header-extension"
)
PLAYOUT_DELAY = "http://www.webrtc.org/experiments/rtp-hdrext/playout-delay"
TRANSPORT_CC = "http://www.ietf.org/id/draft-holmer-rmcat-transport-wide-cc-extensions-01"

FIXED_HEADER_SIZE = 12
VERSION = 2
# The fields in a packet's first byte, after the version.
HAS_PADDING = 0x20
HAS_EXTENSIONS = 0x10
CSRC_COUNT_MASK = 0x0F
# The two forms of header extensions (RFC 8285 §4.2, §4.3).
ONE_BYTE_PROFILE = 0xBEDE
TWO_BYTE_PROFILE = 0x1000
MAX_ONE_BYTE_ID = 14
MAX_ONE_BYTE_SIZE = 16

SILENT = 127  # RFC 6464: -127 dBov
NO_EXTENSIONS: dict[int, bytes] = {}


@dataclass(slots=True)
class Packet:
    """One RTP packet; `seq` and `timestamp` are as on the wire, padding is stripped. `marker` is
    0x80 or 0; `arrival_ns` is 0 unless the receiver sets it."""

    payload_type: int
    marker: int
    seq: int
    timestamp: int
    ssrc: int
    extensions: dict[int, bytes]
    payload: bytes
    arrival_ns: int = 0


def parse(data: bytes) -> Packet | None:
    """Parses an RTP packet; returns None if it is malformed."""
    size = len(data)
    if size < FIXED_HEADER_SIZE:
        return None
    first_byte, second_byte, seq, timestamp, ssrc = HEAD(data)
    if first_byte >> 6 != VERSION:
        return None
    offset = FIXED_HEADER_SIZE + 4 * (first_byte & CSRC_COUNT_MASK)
    extensions = NO_EXTENSIONS
    if first_byte & HAS_EXTENSIONS:
        if offset + 4 > size:
            return None
        profile, word_count = EXTENSION(data, offset)
        offset += 4
        end = offset + 4 * word_count
        if end > size:
            return None
        if profile == ONE_BYTE_PROFILE:
            extensions = _parse_one_byte_extensions(data, offset, end)
        elif profile & 0xFFF0 == TWO_BYTE_PROFILE:
            extensions = _parse_two_byte_extensions(data, offset, end)
        offset = end
    if offset > size:
        return None
    if first_byte & HAS_PADDING:
        if offset >= size or data[-1] == 0 or data[-1] > size - offset:
            return None
        size -= data[-1]
    return Packet(
        second_byte & 0x7F, second_byte & 0x80, seq, timestamp, ssrc, extensions, data[offset:size]
    )


def _parse_one_byte_extensions(data: bytes, offset: int, end: int) -> dict[int, bytes]:
    extensions: dict[int, bytes] = {}
    while offset < end:
        head = data[offset]
        offset += 1
        if head == 0:
            continue
        if head >= 0xF0:  # RFC 8285 §4.2: stop parsing
            break
        value_end = offset + (head & 15) + 1
        if value_end > end:
            break
        extensions[head >> 4] = data[offset:value_end]
        offset = value_end
    return extensions


def _parse_two_byte_extensions(data: bytes, offset: int, end: int) -> dict[int, bytes]:
    extensions: dict[int, bytes] = {}
    while offset < end:
        number = data[offset]
        offset += 1
        if number == 0:
            continue
        if offset == end:
            break
        value_end = offset + 1 + data[offset]
        if value_end > end:
            break
        extensions[number] = data[offset + 1 : value_end]
        offset = value_end
    return extensions


def extension_block(items: Iterable[tuple[int, bytes]]) -> bytes:
    """Serialises RTP header extensions, in the two-byte form only if one needs it."""
    items = list(items)
    if not items:
        return b""
    if all(
        number <= MAX_ONE_BYTE_ID and 1 <= len(value) <= MAX_ONE_BYTE_SIZE
        for number, value in items
    ):
        profile = ONE_BYTE_PROFILE
        body = b"".join(bytes((number << 4 | len(value) - 1,)) + value for number, value in items)
    else:
        profile = TWO_BYTE_PROFILE
        body = b"".join(bytes((number, len(value))) + value for number, value in items)
    body += b"\0" * (-len(body) % 4)
    return struct.pack("!HH", profile, len(body) // 4) + body


def build(packet: Packet) -> bytes:
    """Serialises an RTP packet."""
    block = extension_block(packet.extensions.items())
    first_byte = 0x90 if block else 0x80
    head = HEADER.pack(
        first_byte, packet.marker | packet.payload_type, packet.seq, packet.timestamp, packet.ssrc
    )
    return head + block + packet.payload


def unwrap_rtx(packet: Packet, ssrc: int, payload_type: int) -> Packet | None:
    """Extracts the original packet from a retransmission (RFC 4588 §4); None for padding."""
    if len(packet.payload) <= 2:
        return None
    seq = int.from_bytes(packet.payload[:2], "big")
    return Packet(
        payload_type,
        packet.marker,
        seq,
        packet.timestamp,
        ssrc,
        packet.extensions,
        packet.payload[2:],
    )


def audio_level(packet: Packet, number: int) -> int | None:
    """Returns the audio level in -dBov (RFC 6464) from extension `number`, or None."""
    value = packet.extensions.get(number) if number else None
    return value[0] & 0x7F if value else None


def unwrap(value: int, reference: int, bits: int = 16) -> int:
    """Extends a wrapped counter to the number nearest `reference` with the same low bits."""
    span = 1 << bits
    delta = (value - reference) & (span - 1)
    return reference + (delta - span if delta >= span >> 1 else delta)


class Unwrapper:
    """Widens a wrapping counter: values within half the range of the highest keep their order."""

    __slots__ = ("_bits", "_highest", "_mask")

    def __init__(self, bits: int) -> None:
        self._bits = bits
        self._mask = (1 << bits) - 1
        self._highest = 0

    def widen(self, value: int) -> int:
        distance = value - self._highest & self._mask
        if self._highest and distance <= self._mask >> 1:  # the common case
            self._highest += distance
            return self._highest
        # The first value starts one cycle up, so that older values that arrive late stay positive.
        number = unwrap(value, self._highest or value + (1 << self._bits), self._bits)
        self._highest = max(self._highest, number)
        return number
