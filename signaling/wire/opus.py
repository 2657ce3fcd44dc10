"""Opus packets without decoding: validation, duration, joining, concealment (RFC 6716 §3). Pure."""

from collections.abc import Sequence

RATE = 48_000  # of RTP timestamps, whatever the audio's bandwidth
DTX_SIZE = 2  # bytes up to which receivers take a packet for the start of silence
MAX_FRAME = 1275
MAX_SAMPLES = 5760  # 120 ms
# Samples in a frame for each configuration: SILK, hybrid, CELT (§3.1).
FRAME_SAMPLES = (480, 960, 1920, 2880) * 3 + (480, 960) * 2 + (120, 240, 480, 960) * 4
FIRST_HYBRID_CONFIG = 12
FIRST_CELT_CONFIG = 16
SAMPLES_10_MS = 480
SAMPLES_20_MS = 960
TWO_BYTE_LENGTH = 252  # frame lengths from this one on take two bytes (§3.2.1)
# The second byte of a "code 3" packet, which holds any number of frames (§3.2.5).
VARIABLE_BITRATE = 0x80
HAS_PADDING = 0x40
FRAME_COUNT_MASK = 0x3F


def frame_samples(packet: bytes) -> int:
    """Returns the duration of each frame of an Opus packet, in samples at 48 kHz."""
    return FRAME_SAMPLES[packet[0] >> 3]


def is_stereo(packet: bytes) -> bool:
    return bool(packet[0] & 4)


def concealed(packet: bytes, room: int) -> bytes | None:
    """Builds an empty 20 or 10 ms packet to fill a pause of `room` samples; None if shorter.

    Decoders play comfort noise or silence for it (RFC 6716 §2.1.9, §3.1).
    """
    if room < SAMPLES_10_MS:
        return None
    config = packet[0] >> 3
    is_20_ms = room >= SAMPLES_20_MS
    if config < FIRST_HYBRID_CONFIG:
        config = config & ~3 | is_20_ms
    elif config < FIRST_CELT_CONFIG:
        config = config & ~1 | is_20_ms
    else:
        config = config & ~3 | 2 | is_20_ms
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
            field = _read_length(packet, 1)
            if field is None:
                return None
            header_size, first_size = field
            second_size = len(packet) - header_size - first_size
            return 2 * per_frame if 0 <= second_size <= MAX_FRAME else None
        case _:
            return _code3_samples(packet, per_frame)


def _code3_samples(packet: bytes, per_frame: int) -> int | None:
    if len(packet) < 2:
        return None
    count = packet[1] & FRAME_COUNT_MASK
    if count == 0 or count * per_frame > MAX_SAMPLES:
        return None
    position = 2
    padding_size = 0
    if packet[1] & HAS_PADDING:
        padding = _read_padding_length(packet, position)
        if padding is None:
            return None
        position, padding_size = padding
    end = len(packet) - padding_size
    if packet[1] & VARIABLE_BITRATE:
        is_valid = _variable_frames_fit(packet, position, end, count)
    else:
        body_size = end - position
        is_valid = body_size >= 0 and body_size % count == 0 and body_size // count <= MAX_FRAME
    return count * per_frame if is_valid else None


def _variable_frames_fit(packet: bytes, position: int, end: int, count: int) -> bool:
    """Whether the lengths listed at `position` leave a valid size for the last, unlisted frame."""
    listed_size = 0
    for _ in range(count - 1):
        field = _read_length(packet, position)
        if field is None:
            return False
        position, frame_size = field
        listed_size += frame_size
    return 0 <= end - position - listed_size <= MAX_FRAME


def _read_padding_length(packet: bytes, start: int) -> tuple[int, int] | None:
    """Reads the padding length at `start` (§3.2.5); returns (next offset, length).

    A byte of 255 stands for 254 bytes of padding, and says that another length byte follows.
    """
    length = 0
    for position in range(start, len(packet)):
        if packet[position] != 255:
            return position + 1, length + packet[position]
        length += 254
    return None


def _read_length(packet: bytes, position: int) -> tuple[int, int] | None:
    """Reads the frame length at `position` (§3.2.1); returns (next offset, length)."""
    if position >= len(packet):
        return None
    first_byte = packet[position]
    if first_byte < TWO_BYTE_LENGTH:
        return position + 1, first_byte
    if position + 1 >= len(packet):
        return None
    return position + 2, first_byte + 4 * packet[position + 1]


def joinable(packet: bytes) -> bool:
    """Whether a packet holds exactly one frame, and that frame is not DTX."""
    return len(packet) > DTX_SIZE and not packet[0] & 3


def join(packets: Sequence[bytes]) -> bytes:
    """Joins single-frame Opus packets with the same first byte, up to 120 ms (§3.2.5)."""
    if len(packets) == 1:
        return packets[0]
    frames = [packet[1:] for packet in packets]
    head = bytes((packets[0][0] | 3, VARIABLE_BITRATE | len(frames)))
    return b"".join((head, *(_write_length(len(frame)) for frame in frames[:-1]), *frames))


def _write_length(size: int) -> bytes:
    if size < TWO_BYTE_LENGTH:
        return bytes((size,))
    return bytes((TWO_BYTE_LENGTH + size % 4, (size - TWO_BYTE_LENGTH) // 4))
