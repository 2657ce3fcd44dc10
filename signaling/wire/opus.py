"""Opus packets without decoding: validation, duration, joining, concealment (RFC 6716 §3). Pure."""

from collections.abc import Sequence

RATE = 48_000  # of RTP timestamps, whatever the audio's bandwidth
DTX_SIZE = 2  # bytes up to which receivers take a packet for the start of silence
MAX_FRAME = 1275
MAX_SAMPLES = 5760  # 120 ms
# Samples in a frame for each configuration: SILK, hybrid, CELT (§3.1).
FRAME_SAMPLES = (480, 960, 1920, 2880) * 3 + (480, 960) * 2 + (120, 240, 480, 960) * 4


def frame_samples(packet: bytes) -> int:
    """Returns the duration of each frame of an Opus packet, in samples at 48 kHz."""
    return FRAME_SAMPLES[packet[0] >> 3]


def is_stereo(packet: bytes) -> bool:
    return bool(packet[0] & 4)


def concealed(packet: bytes, room: int) -> bytes | None:
    """Builds an empty 20 or 10 ms packet to fill a pause of `room` samples; None if shorter.

    Decoders play comfort noise or silence for it (RFC 6716 §2.1.9, §3.1).
    """
    if room < 480:
        return None
    config = packet[0] >> 3
    long = room >= 960
    if config < 12:
        config = config & ~3 | long
    elif config < 16:
        config = config & ~1 | long
    else:
        config = config & ~3 | 2 | long
    return bytes([config << 3 | packet[0] & 4])


def at_least_two_bytes(packet: bytes) -> bytes:
    """Rewrites a one-byte packet as the same empty frames with an explicit count (§3.2.5)."""
    if len(packet) != 1:
        return packet
    return bytes([packet[0] | 3, 2 if packet[0] & 3 else 1])


def samples(packet: bytes) -> int | None:
    """Returns an Opus packet's duration in samples, or None if invalid (RFC 6716 R1 to R7)."""
    if not packet:
        return None
    per_frame = frame_samples(packet)
    match packet[0] & 3:
        case 0:
            return per_frame if len(packet) - 1 <= MAX_FRAME else None
        case 1:
            body = len(packet) - 1
            return 2 * per_frame if body % 2 == 0 and body // 2 <= MAX_FRAME else None
        case 2:
            sized = _read_length(packet, 1)
            if sized is None or sum(sized) > len(packet):
                return None
            return 2 * per_frame if len(packet) - sum(sized) <= MAX_FRAME else None
        case _:
            return _code3_samples(packet, per_frame)


def _code3_samples(packet: bytes, per_frame: int) -> int | None:
    if len(packet) < 2:
        return None
    count = packet[1] & 0x3F
    if count == 0 or count * per_frame > MAX_SAMPLES:
        return None
    at = 2
    padding = 0
    if packet[1] & 0x40:
        while True:
            if at >= len(packet):
                return None
            value = packet[at]
            at += 1
            padding += 254 if value == 255 else value
            if value != 255:
                break
    end = len(packet) - padding
    if packet[1] & 0x80:
        used = 0
        for _ in range(count - 1):
            sized = _read_length(packet, at)
            if sized is None:
                return None
            at = sized[0]
            used = used + sized[1]
        last = end - at - used
        return count * per_frame if 0 <= last <= MAX_FRAME else None
    body = end - at
    valid = body >= 0 and body % count == 0 and body // count <= MAX_FRAME
    return count * per_frame if valid else None


def _read_length(packet: bytes, at: int) -> tuple[int, int] | None:
    """Reads the frame length at offset `at` (§3.2.1); returns (next offset, length)."""
    if at >= len(packet):
        return None
    first = packet[at]
    if first < 252:
        return at + 1, first
    if at + 1 >= len(packet):
        return None
    return at + 2, first + 4 * packet[at + 1]


def joinable(packet: bytes) -> bool:
    """Whether a packet holds exactly one frame, and that frame is not DTX."""
    return len(packet) > DTX_SIZE and not packet[0] & 3


def join(packets: Sequence[bytes]) -> bytes:
    """Joins single-frame Opus packets with the same first byte, up to 120 ms (§3.2.5)."""
    if len(packets) == 1:
        return packets[0]
    frames = [packet[1:] for packet in packets]
    head = bytes((packets[0][0] | 3, 0x80 | len(frames)))
    return b"".join((head, *(_write_length(len(frame)) for frame in frames[:-1]), *frames))


def _write_length(size: int) -> bytes:
    return bytes((size,) if size < 252 else (252 + size % 4, (size - 252) // 4))
