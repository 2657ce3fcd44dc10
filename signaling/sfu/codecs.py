"""Codec-specific parts of forwarding: keyframe detection and VP8 picture id rewriting."""

import struct
from dataclasses import dataclass

from signaling.wire.rtp import unwrap

MAX_REMEMBERED_DROPS = 64  # dropped frames remembered for renumbering late packets

# The types of H.264 NAL units (RFC 6184 §5.2).
NAL_TYPE_MASK = 0x1F
NAL_SPS = 7  # a sequence parameter set
NAL_STAP_A = 24  # several units in one packet
NAL_FU_A = 28  # a fragment of a unit
FU_START = 0x80  # marks the first fragment

# The flags in the first byte of a VP9 payload descriptor (RFC 9628 §4.2).
VP9_HAS_PICTURE_ID = 0x80
VP9_INTER_PREDICTED = 0x40
VP9_HAS_LAYER_INDICES = 0x20
VP9_FRAME_START = 0x08

# The flags in the first two bytes of a VP8 payload descriptor (RFC 7741 §4.2).
VP8_EXTENDED = 0x80
VP8_PARTITION_START = 0x10
VP8_HAS_PICTURE_ID = 0x80
VP8_HAS_TL0 = 0x40
VP8_HAS_TID_BYTE = 0x30

LONG_PICTURE_ID = 0x80  # in the first byte of a VP8 or VP9 picture id: it has 15 bits, not 7


@dataclass(frozen=True, slots=True)
class Vp8Descriptor:
    """The VP8 payload descriptor (RFC 7741 §4.2); None where a field is absent."""

    size: int
    start: bool
    picture_id: int | None
    long_picture_id: bool
    tl0: int | None
    tid_byte: int | None


def parse_vp8(payload: bytes) -> Vp8Descriptor | None:
    """Parses the descriptor at the start of a VP8 payload; None if it is truncated."""
    size = len(payload)
    if size < 2:
        return None
    first_byte = payload[0]
    start = bool(first_byte & VP8_PARTITION_START) and not first_byte & 0x0F
    if not first_byte & VP8_EXTENDED:
        return Vp8Descriptor(1, start, None, False, None, None)
    flags = payload[1]
    position = 2
    picture_id = None
    long_id = False
    tl0 = None
    tid_byte = None
    if flags & VP8_HAS_PICTURE_ID:
        if position >= size:
            return None
        long_id = bool(payload[position] & LONG_PICTURE_ID)
        if long_id:
            if position + 1 >= size:
                return None
            picture_id = (payload[position] & 0x7F) << 8 | payload[position + 1]
        else:
            picture_id = payload[position]
        position += 2 if long_id else 1
    if flags & VP8_HAS_TL0:
        if position >= size:
            return None
        tl0 = payload[position]
        position += 1
    if flags & VP8_HAS_TID_BYTE:
        if position >= size:
            return None
        tid_byte = payload[position]
        position += 1
    if position >= size:
        return None
    return Vp8Descriptor(position, start, picture_id, long_id, tl0, tid_byte)


class Vp8Numbers:
    """Keeps picture ids and TL0 indices continuous for one receiver.

    Offsets are set at the keyframe where the receiver enters a layer (`enter`) and at every
    picture left out (`drop`).
    """

    __slots__ = ("_last_picture", "_last_tl0", "_newest", "_picture_offsets", "_tl0_offset")

    def __init__(self) -> None:
        self._last_picture = self._last_tl0 = -1
        self._newest = 0
        self._picture_offsets = [(0, 0)]
        self._tl0_offset = 0

    def enter(self, descriptor: Vp8Descriptor) -> None:
        if descriptor.picture_id is not None:
            # Start one 16-bit cycle up, so that older pictures unwrap to positive numbers.
            self._newest = descriptor.picture_id + (1 << 16)
            last_id = self._last_picture if self._last_picture >= 0 else descriptor.picture_id - 1
            self._picture_offsets = [(0, last_id + 1 - descriptor.picture_id)]
        if descriptor.tl0 is not None and self._last_tl0 >= 0:
            self._tl0_offset = self._last_tl0 + 1 - descriptor.tl0

    def drop(self, descriptor: Vp8Descriptor) -> None:
        """Notes a dropped picture, so that later picture ids close the gap."""
        if descriptor.picture_id is None:
            return
        picture = unwrap(descriptor.picture_id, self._newest, _picture_id_bits(descriptor))
        if picture > self._newest:
            self._newest = picture
            self._picture_offsets.append((picture + 1, self._picture_offsets[-1][1] - 1))
            del self._picture_offsets[:-MAX_REMEMBERED_DROPS]

    def _offset(self, picture: int) -> int:
        for start, offset in reversed(self._picture_offsets):
            if picture >= start:
                return offset
        return self._picture_offsets[0][1]

    def rewrite(self, payload: bytes, descriptor: Vp8Descriptor) -> bytes:
        """Returns the VP8 descriptor with its picture id and TL0 index renumbered."""
        if descriptor.picture_id is None and descriptor.tl0 is None:
            return payload[: descriptor.size]
        header = bytearray(payload[: descriptor.size])
        position = 2
        if descriptor.picture_id is not None:
            unwrapped_id = unwrap(descriptor.picture_id, self._newest, _picture_id_bits(descriptor))
            picture = descriptor.picture_id + self._offset(unwrapped_id)
            if descriptor.long_picture_id:
                picture &= 0x7FFF
                struct.pack_into("!H", header, position, 0x8000 | picture)
                position += 2
            else:
                picture &= 0x7F
                header[position] = picture
                position += 1
            # A reordered older picture must not pull the next `enter` back onto used numbers.
            if unwrapped_id >= self._newest or self._last_picture < 0:
                self._newest = unwrapped_id
                self._last_picture = picture
        if descriptor.tl0 is not None:
            header[position] = self._last_tl0 = (descriptor.tl0 + self._tl0_offset) & 0xFF
        return bytes(header)


def _picture_id_bits(descriptor: Vp8Descriptor) -> int:
    return 15 if descriptor.long_picture_id else 7


def is_keyframe(codec: str, payload: bytes) -> bool:
    """Whether this payload begins a picture that decodes without any before it."""
    match codec:
        case "vp8":
            descriptor = parse_vp8(payload)
            return descriptor is not None and descriptor.start and not payload[descriptor.size] & 1
        case "h264":
            return _h264_keyframe(payload)
        case "vp9":
            return _vp9_keyframe(payload)
        case "av1":
            return len(payload) > 0 and bool(payload[0] & 0x08)  # N: new coded video sequence
        case _:
            return True  # audio: every packet stands alone


def _h264_keyframe(payload: bytes) -> bool:
    """Whether a sequence parameter set begins here (RFC 6184): alone, in a STAP-A, or in a FU-A.

    An IDR slice alone would not do: layers differ in size, and their parameters come before it.
    """
    if not payload:
        return False
    nal_type = payload[0] & NAL_TYPE_MASK
    if nal_type == NAL_STAP_A:
        position = 1
        while position + 2 < len(payload):
            if payload[position + 2] & NAL_TYPE_MASK == NAL_SPS:
                return True
            position += 2 + int.from_bytes(payload[position : position + 2], "big")
        return False
    if nal_type == NAL_FU_A and len(payload) > 1:
        return payload[1] & NAL_TYPE_MASK == NAL_SPS and bool(payload[1] & FU_START)
    return nal_type == NAL_SPS


def _vp9_keyframe(payload: bytes) -> bool:
    """Returns whether a VP9 payload starts a keyframe's lowest spatial layer (RFC 9628 §4.2).

    The higher layers of a key picture are not inter-predicted either, but build on the lowest.
    """
    if not payload or payload[0] & VP9_INTER_PREDICTED or not payload[0] & VP9_FRAME_START:
        return False
    if not payload[0] & VP9_HAS_LAYER_INDICES:
        return True
    position = 1
    if payload[0] & VP9_HAS_PICTURE_ID:
        position += 2 if len(payload) > 1 and payload[1] & LONG_PICTURE_ID else 1
    if position >= len(payload):
        return False
    spatial_layer = payload[position] >> 1 & 7
    return spatial_layer == 0
