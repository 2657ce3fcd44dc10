"""Joins Opus frames into one packet without decoding them (RFC 6716 §3). Pure."""

from __future__ import annotations

from collections.abc import Sequence

RATE = 48_000  # of RTP timestamps, whatever the audio's bandwidth
DTX_SIZE = 2  # bytes up to which receivers take a packet for the start of silence
# Samples in a frame for each configuration: SILK, hybrid, CELT (§3.1).
SAMPLES = (480, 960, 1920, 2880) * 3 + (480, 960) * 2 + (120, 240, 480, 960) * 4


def joinable(payload: bytes) -> bool:
    """Whether a packet holds exactly one frame, and that frame is not DTX."""
    return len(payload) > DTX_SIZE and not payload[0] & 3


def samples(payload: bytes) -> int:
    """The duration of each frame of a packet."""
    return SAMPLES[payload[0] >> 3]


def join(payloads: Sequence[bytes]) -> bytes:
    """One code 3 packet (§3.2.5) of joinable ones with the same first byte, 120 ms at most."""
    if len(payloads) == 1:
        return payloads[0]
    frames = [payload[1:] for payload in payloads]
    head = bytes((payloads[0][0] | 3, 0x80 | len(frames)))
    return b"".join((head, *(_length(len(frame)) for frame in frames[:-1]), *frames))


def _length(size: int) -> bytes:
    """§3.2.1."""
    return bytes((size,) if size < 252 else (252 + size % 4, (size - 252) // 4))
