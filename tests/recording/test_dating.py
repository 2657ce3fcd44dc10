"""Tests that a track's segments stay in time order despite delays and clock jumps."""

import struct

import pytest

from recording.timing import MinOffset
from recording.track import Close, Gap, TrackRecorder
from server.verify.recording.speaking_times import LONGEST_SLIP_MS
from signaling.client.interface import RemoteTrack, rtcp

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


@pytest.mark.parametrize("since", [1500, 5000, 9500], ids=["early", "midway", "after last report"])
@pytest.mark.parametrize("slip", [0, 170], ids=["slower network", "device lost sound"])
def test_late_audio_is_a_slip_only_if_a_report_confirms_it(since: int, slip: int):
    track = RemoteTrack("TR_1", "audio", "microphone", "an", "PA_1", "", 1, False)
    recorder, effects = TrackRecorder(track, MinOffset(), 0, EPOCH), []
    for ms in range(0, 15_000, 20):
        captured, arrived = (ms + slip, ms + 170) if ms >= since else (ms, ms)
        packet = struct.pack("!BBHII", 0x80, 111, ms // 20, 48 * ms, 1) + b"\xf8\xff\xfe"
        effects += recorder.packet(packet, EPOCH + arrived * MS)
        if ms % 6000 == 1000:
            recorder.sender_report(rtcp.ntp_from_ns(EPOCH + captured * MS), 48 * ms)
        effects += recorder.tick(EPOCH + arrived * MS)
    (first,) = [effect for effect in effects if isinstance(effect, Close)]
    (second,) = recorder.end("ended")
    times = first.start_ns - EPOCH, first.slip_ns, second.start_ns - EPOCH, second.slip_ns
    assert [round(ns / MS) for ns in times] == [0, slip, 10_000 + slip, 0]


@pytest.mark.parametrize("lost", [LONGEST_SLIP_MS - 30, LONGEST_SLIP_MS + 30])
def test_loss_that_the_verifier_counts_is_not_filled_with_silence(lost: int):
    track = RemoteTrack("TR_1", "audio", "microphone", "an", "PA_1", "", 1, False)
    recorder, effects = TrackRecorder(track, MinOffset(), 0, EPOCH), []
    for ms in range(0, 12_000, 20):
        now = EPOCH + (ms + min(ms // 2000, 3) * lost // 3) * MS  # three dropouts
        packet = struct.pack("!BBHII", 0x80, 111, ms // 20, 48 * ms, 1) + b"\xf8\xff\xfe"
        effects += recorder.packet(packet, now)
        if ms % 6000 == 1000:
            recorder.sender_report(rtcp.ntp_from_ns(now), 48 * ms)
    effects += recorder.end("ended")
    first, second = [effect for effect in effects if isinstance(effect, Close)]
    hole = round((second.start_ns - first.start_ns - first.slip_ns) / MS) - 10_000
    assert hole == (lost if lost > LONGEST_SLIP_MS else 0)


@pytest.mark.parametrize("packet_ms", [20, 60, 120])
def test_gap_leaves_out_what_a_long_packet_carried(packet_ms: int):
    track = RemoteTrack("TR_1", "audio", "microphone", "an", "PA_1", "", 1, False)
    recorder = TrackRecorder(track, MinOffset(), 0, EPOCH)
    frame_count = packet_ms // 20
    payload = bytes([0xFB, frame_count]) + b"\xff\xfe" * frame_count  # RFC 6716, 3.2.5
    effects = []
    for ms in range(0, 6000, packet_ms):
        header = struct.pack("!BBHII", 0x80, 111, ms // packet_ms, 48 * ms, 1)
        if not 1200 <= ms < 1440:
            effects += recorder.packet(header + payload, EPOCH + ms * MS)
        effects += recorder.tick(EPOCH + ms * MS)
    gaps = [effect for effect in effects if isinstance(effect, Gap)]
    assert gaps == [Gap(EPOCH // MS + 1180, EPOCH // MS + 1440, "loss")]
