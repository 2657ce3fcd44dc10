"""Tests that a track's segments stay in time order despite delays and clock jumps."""

import struct

from recording.timing import MinOffset
from recording.track import Close, TrackRecorder
from signaling.client.interface import RemoteTrack

MS = 1_000_000
EPOCH = 1_795_000_000_000 * MS


def closes(*frames: tuple[int, int, int]) -> list[tuple[int, int]]:
    """Records (capture ms, arrival ms, width) keyframes; returns each segment's index and start."""
    track = RemoteTrack("TR_1", "video", "camera", "an", "PA_1", "", 1, False)
    recorder, effects = TrackRecorder(track, MinOffset(), 0, EPOCH), []
    for number, (captured, arrived, width) in enumerate(frames):
        header = struct.pack("!BBHII", 0x80, 0x80 | 96, number, 90 * captured, 1)
        keyframe = b"\x10" + b"\x10\x02\x00\x9d\x01\x2a" + struct.pack("<HH", width, 90) + bytes(40)
        effects += recorder.packet(header + keyframe, EPOCH + arrived * MS)
    effects += recorder.end("ended")
    closed = [effect for effect in effects if isinstance(effect, Close)]
    return [(close.head.index, (close.start_ns - EPOCH) // MS) for close in closed]


def test_late_first_packet_does_not_date_first_segment_after_second():
    catching_up = [(at, max(at, 1500), 320) for at in range(100, 4000, 100)]
    assert closes((0, 1500, 160), *catching_up) == [(0, 0), (1, 100)]


def test_sender_clock_jump_does_not_shift_segment_start():
    before = [(at, at, 320) for at in range(0, 3000, 100)]
    after = [(3_600_000 + at, at, 320) for at in range(3000, 6000, 100)]
    assert closes(*before, *after) == [(0, 0), (1, 3000)]
