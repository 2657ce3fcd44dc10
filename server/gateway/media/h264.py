"""H.264 in RTP (RFC 6184), and the picture size that a caller's level allows. Pure."""

from recording.reorder import Lost
from signaling.wire import rtp
from signaling.wire.sdp import Codec

START = b"\0\0\1"
MAX_FRAME = 2 << 20  # bytes
SEI = 6
STAP_A = 24
FU_A = 28
SIZES = ((1280, 720), (1024, 576), (640, 360), (352, 288), (176, 144))
# From each level on: macroblocks in a picture, and in a second (H.264, table A-1).
_LEVELS = {0: (99, 1485), 12: (396, 6000), 22: (1620, 20_250), 31: (3600, 108_000)}


def largest_size(codec: Codec, frame_rate: int) -> tuple[int, int]:
    """Room systems often state a low level, and their true limits in `max-fs` and `max-mbps`."""
    level = int(codec.parameter("profile-level-id")[4:] or "0c", 16)
    picture, second = _LEVELS[max(known for known in _LEVELS if known <= level)]
    picture = max(picture, _number(codec.parameter("max-fs")))
    second = max(second, _number(codec.parameter("max-mbps")))
    pixels = 256 * min(picture, second // frame_rate)
    return next(size for size in SIZES if size[0] * size[1] <= pixels)


def _number(text: str) -> int:
    return int(text) if text.isdecimal() and len(text) < 10 else 0


def payloads(frame: bytes) -> list[bytes]:
    """Splits an encoded frame into its NAL units, without the encoder's comments."""
    units = (unit.rstrip(b"\0") for unit in frame.split(START))
    return [unit for unit in units if unit and unit[0] & 31 != SEI]


class FrameAssembler:
    """Joins ordered packets into frames. After a loss, the decoder conceals what is missing."""

    def __init__(self) -> None:
        self._frame = bytearray()
        self._timestamp = 0
        self._in_fragment = False

    def feed(self, item: rtp.Packet | Lost) -> list[bytes]:
        if isinstance(item, Lost):
            self._in_fragment = False
            return []
        frames = self._finish() if item.timestamp != self._timestamp else []
        self._timestamp = item.timestamp
        if len(item.payload) > 1 and len(self._frame) < MAX_FRAME:
            self._add(item.payload)
        return frames + self._finish() if item.marker else frames

    def _add(self, payload: bytes) -> None:
        kind = payload[0] & 31
        if kind == FU_A:
            if payload[1] & 0x80:
                self._frame += START + bytes([payload[0] & 0xE0 | payload[1] & 31])
                self._in_fragment = True
            if self._in_fragment:
                self._frame += payload[2:]
        elif kind == STAP_A:
            at = 1
            while size := int.from_bytes(payload[at : at + 2], "big"):
                self._frame += START + payload[at + 2 : at + 2 + size]
                at += 2 + size
        elif kind < STAP_A:
            self._frame += START + payload

    def _finish(self) -> list[bytes]:
        frame = bytes(self._frame)
        self._frame = bytearray()
        self._in_fragment = False
        return [frame] if frame else []
