"""VP8 depacketisation: payload descriptors, frame headers, whole frames (RFC 7741, RFC 6386 §9.1).

What does not parse is dropped, because a forwarding server passes any publisher's junk on."""

from dataclasses import dataclass

from recording.reorder import Lost
from signaling.client.interface import rtp

SMALLEST = 16  # LiveKit closes a track with blank 8×8 keyframes; nobody sends so small a picture
LONGEST_FRAME = 4 << 20
MAX_PARTS = 8192  # packets of one frame: tiny ones take far more memory than their size
_TAG_BYTES = 3  # every frame begins with a tag
_KEYFRAME_HEADER_BYTES = 10  # the tag, the start code, the width and the height
_START_CODE = b"\x9d\x01\x2a"
_MAX_VERSION = 3
_SIZE_MASK = 0x3FFF  # the two bits above a width or height hold a scaling factor


@dataclass(frozen=True, slots=True)
class FrameHeader:
    """A VP8 frame's header. Only keyframes have a size; for other frames it is 0."""

    key: bool
    width: int
    height: int


FOLLOWING = FrameHeader(key=False, width=0, height=0)


@dataclass(slots=True)
class Picture:
    """A complete, decodable VP8 frame, with the arrival time of its last packet."""

    timestamp: int
    arrival_ns: int
    data: bytes
    header: FrameHeader


def descriptor(payload: bytes) -> tuple[int, bool] | None:
    """Returns a VP8 payload descriptor's length and start-of-frame flag; None if truncated."""
    if not payload:
        return None
    # The bits are named as in RFC 7741, section 4.2.
    first = payload[0]
    length = 1
    if first & 0x80:  # X: an extension byte follows
        if len(payload) < 2:
            return None
        extension = payload[1]
        length = 2
        if extension & 0x80:  # I: a picture id follows, of two bytes if its top bit is set
            if len(payload) < 3:
                return None
            picture_id_length = 2 if payload[2] & 0x80 else 1
            length += picture_id_length
        if extension & 0x40:  # L: a TL0PICIDX byte follows
            length += 1
        if extension & 0x30:  # T or K: a byte with the layer and key index follows
            length += 1
    if length >= len(payload):
        return None
    # A frame begins where S (start of a partition) is set and the partition index is 0.
    return length, bool(first & 0x10) and first & 0x07 == 0


def frame_header(frame: bytes) -> FrameHeader | None:
    """Parses a VP8 frame's header; returns None if it is invalid."""
    if len(frame) < _TAG_BYTES:
        return None
    tag = int.from_bytes(frame[:_TAG_BYTES], "little")
    is_keyframe = tag & 1 == 0
    header_bytes = _KEYFRAME_HEADER_BYTES if is_keyframe else _TAG_BYTES
    version = tag >> 1 & 7
    first_partition_bytes = tag >> 5
    if version > _MAX_VERSION or header_bytes + first_partition_bytes > len(frame):
        return None
    if not is_keyframe:
        return FOLLOWING
    if frame[3:6] != _START_CODE:
        return None
    width = int.from_bytes(frame[6:8], "little") & _SIZE_MASK
    height = int.from_bytes(frame[8:10], "little") & _SIZE_MASK
    return FrameHeader(True, width, height) if width and height else None


class PictureAssembler:
    """Assembles VP8 frames from packets; after a loss it is `broken` until the next keyframe."""

    def __init__(self) -> None:
        self.broken = True
        self._parts: list[bytes] = []
        self._size = 0
        self._timestamp = self._arrival_ns = 0

    def feed(self, item: rtp.Packet | Lost) -> list[Picture]:
        if isinstance(item, Lost):
            self._break()
            return []
        if not item.payload:  # padding, sent as a bandwidth probe
            return []
        description = descriptor(item.payload)
        if description is None:
            self._break()
            return []
        length, starts_frame = description
        pictures: list[Picture] = []
        if starts_frame and self._parts:
            pictures = self._finish()  # its last packet had no marker
        if starts_frame:
            self._timestamp = item.timestamp
        elif not self._parts or item.timestamp != self._timestamp:
            self._break()
            return pictures
        self._parts.append(item.payload[length:])
        self._arrival_ns = item.arrival_ns
        self._size += len(item.payload) - length
        if self._size > LONGEST_FRAME or len(self._parts) > MAX_PARTS:
            self._break()
        elif item.marker:
            pictures += self._finish()
        return pictures

    def _break(self) -> None:
        self.broken = True
        self._parts.clear()
        self._size = 0

    def _finish(self) -> list[Picture]:
        data = b"".join(self._parts)
        self._parts.clear()
        self._size = 0
        header = frame_header(data)
        if header is None or (header.key and min(header.width, header.height) <= SMALLEST):
            self.broken = True
            return []
        if header.key:
            self.broken = False
        if self.broken:
            return []
        return [Picture(self._timestamp, self._arrival_ns, data, header)]
