"""Tests the RTP stream sent to a subscriber across layer switches, loss and restarts."""

import itertools
import random
from collections.abc import Iterator

import pytest

from signaling.sfu.codecs import parse_vp8
from signaling.sfu.downtrack import DownTrack
from signaling.sfu.fanout import KEEP
from signaling.sfu.send_history import SendHistory
from signaling.sfu.tracks import KEYFRAME_INTERVAL, RING, SILENT, UpTrack
from signaling.sfu.twcc import Feedback
from signaling.wire import rtcp, rtp

pytestmark = pytest.mark.usefixtures("media_path")

KEY, DELTA = b"\x00", b"\x01"
NTP = 3_900_000_000 << 32


def vp8(picture: int, key: bool, start: bool = True, tl0: int = 0) -> bytes:
    head = bytes((0x80 | (0x10 if start else 0), 0xC0, 0x80 | picture >> 8 & 0x7F, picture & 255))
    return head + bytes((tl0,)) + (KEY if key else DELTA) + b"data"


class Feed:
    """A fake incoming video layer of 10 frames a second, with two packets per frame."""

    def __init__(self, track: UpTrack, index: int, ssrc: int, seq: int, timestamp: int) -> None:
        self.layer = track.layers[index]
        self.layer.reset(ssrc)
        self.ssrc, self.seq, self.timestamp = ssrc, seq, timestamp
        self.picture = 100 * (index + 1)

    def frame(self, now: float, key: bool = False) -> None:
        for packet in self.packets(key):
            self.layer.receive(packet, now)

    def packets(self, key: bool = False) -> list[rtp.Packet]:
        packets = []
        for start in (True, False):
            payload = vp8(self.picture, key, start)
            stamp = self.timestamp & 0xFFFFFFFF
            packets.append(
                rtp.Packet(
                    96, 0 if start else 0x80, self.seq & 0xFFFF, stamp, self.ssrc, {}, payload
                )
            )
            self.seq += 1
        self.picture += 1
        self.timestamp += 9000
        return packets


class Subscriber:
    """A fake subscriber that collects and parses the packets of its down track."""

    def __init__(self, track: UpTrack) -> None:
        self.wire: list[bytes] = []
        self.log = SendHistory()
        self.down = DownTrack(track, 4242, self.wire.append, self.log)
        self.down.bind(100, {})

    @property
    def packets(self) -> list[rtp.Packet]:
        return [packet for data in self.wire if (packet := rtp.parse(data)) is not None]

    def pictures(self) -> list[int]:
        parsed = [parse_vp8(packet.payload) for packet in self.packets]
        return [head.picture_id for head in parsed if head and head.picture_id is not None]


@pytest.fixture
def track() -> UpTrack:
    return UpTrack("TR_1", "video", "vp8", "", 90000, ["q", "h"])


@pytest.fixture
def clock() -> Iterator[float]:
    return (10 + n / 10 for n in range(100_000))


def test_forwarding_starts_at_keyframe(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9_000_000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    feed.frame(10.0)
    assert not viewer.wire
    feed.frame(10.1, key=True)
    feed.frame(10.2)
    assert [p.seq for p in viewer.packets] == [502, 503, 504, 505]
    assert {p.ssrc for p in viewer.packets} == {4242}
    assert {p.payload_type for p in viewer.packets} == {100}


@pytest.mark.parametrize("reported", [True, False], ids=["with reports", "without reports"])
def test_layer_switch_keeps_sequence_numbers_and_timestamps_continuous(
    track: UpTrack, reported: bool
) -> None:
    low, high = Feed(track, 0, 1, 65_530, 2**32 - 20_000), Feed(track, 1, 2, 9, 77)
    viewer = Subscriber(track)
    viewer.down.set_target(track.layers[0])
    for step in range(40):
        now = 10 + step / 10
        if reported and step == 5:
            for feed in (low, high):
                report = rtcp.SenderReport(feed.ssrc, NTP, feed.timestamp & 0xFFFFFFFF)
                feed.layer.on_sender_report(report, now)
        if step == 10:
            viewer.down.set_target(track.layers[1])
        if step == 25:
            viewer.down.set_target(track.layers[0])
        low.frame(now, key=step in (0, 30))
        high.frame(now, key=step in (0, 15))
    packets = viewer.packets
    seqs = [p.seq for p in packets]
    assert all((b - a) & 0xFFFF == 1 for a, b in itertools.pairwise(seqs))
    stamps = [p.timestamp for p in packets][::2]
    steps = [(b - a) & 0xFFFFFFFF for a, b in itertools.pairwise(stamps)]
    tolerance = 2 if reported else 2000
    # At the change upwards both layers show the same instant; the second picture is one tick later.
    assert steps.count(1) == 1
    assert all(step == 1 or abs(step - 9000) <= tolerance for step in steps)
    pictures = viewer.pictures()[::2]
    assert all((b - a) & 0x7FFF == 1 for a, b in itertools.pairwise(pictures))
    assert len(packets) == 82


def test_sender_restart_keeps_outgoing_stream_continuous(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    for step in range(5):
        feed.frame(10 + step / 10, key=step == 0)
    again = Feed(track, 0, 99, 40_000, 123_456)
    for step in range(5, 10):
        again.frame(10 + step / 10, key=step == 5)
    seqs = [p.seq for p in viewer.packets]
    assert seqs == list(range(500, 520))
    stamps = [p.timestamp for p in viewer.packets]
    assert stamps == sorted(stamps)


def test_dropped_padding_leaves_no_sequence_gap(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    feed.frame(10.0, key=True)
    feed.layer.receive(rtp.Packet(96, 0, feed.seq, feed.timestamp, 1, {}, b""), 10.05)
    feed.seq += 1
    feed.frame(10.1)
    assert [p.seq for p in viewer.packets] == [500, 501, 502, 503]


@pytest.mark.parametrize("then", ["padding", "another layer"])
def test_late_packets_sequence_number_is_not_reused(track: UpTrack, then: str) -> None:
    """Two payloads under one sequence number would reuse an AEAD nonce and leak its key."""
    feed, other = Feed(track, 0, 1, 500, 9000), Feed(track, 1, 2, 7000, 9000)
    viewer = Subscriber(track)
    viewer.down.bind(100, {rtp.TRANSPORT_CC: 3})
    viewer.down.set_target(track.layers[0])
    feed.frame(10.0, key=True)
    late = feed.packets()
    feed.layer.receive(rtp.Packet(96, 0, feed.seq, feed.timestamp, 1, {}, b""), 10.1)
    if then == "padding":
        assert viewer.down.pad(1, 10.1)
    for packet in late:
        feed.layer.receive(packet, 10.2)
    if then == "another layer":
        viewer.down.set_target(track.layers[1])
        other.frame(10.3, key=True)
    assert sorted(p.seq for p in viewer.packets) == list(range(500, 500 + len(viewer.wire)))
    assert len(viewer.wire) > 4


def test_reordered_packets_are_forwarded_and_duplicates_dropped(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    feed.frame(10.0, key=True)
    first, second = feed.packets()
    for packet in (second, first, first, second):
        feed.layer.receive(packet, 10.1)
    assert [p.seq for p in viewer.packets] == [500, 501, 503, 502]


def test_nacked_packet_is_retransmitted_unchanged(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.down.bind(100, {rtp.ABS_SEND_TIME: 3})
    viewer.down.set_target(track.layers[0])
    for step in range(20):
        feed.frame(10 + step / 10, key=step == 0)
    before = viewer.wire[7]
    viewer.down.on_nack((507,), 20.0)
    assert viewer.wire[-1] == before


@pytest.mark.parametrize("numbered", [3, 20], ids=["one byte", "two bytes"])
def test_transport_wide_numbers_are_added_and_retransmissions_flagged(
    track: UpTrack, numbered: int
) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.log.counter[0] = 65_530
    viewer.down.bind(100, {rtp.ABS_SEND_TIME: 4, rtp.TRANSPORT_CC: numbered})
    viewer.down.set_target(track.layers[0])
    for step in range(5):
        feed.frame(10 + step / 10, key=step == 0)
    sent = [packet.extensions for packet in viewer.packets]
    assert sent == [{numbered: (n & 0xFFFF).to_bytes(2, "big")} for n in range(65_530, 65_540)]
    before = viewer.wire[7]
    viewer.down.on_nack((507,), 20.0)
    assert viewer.wire[-1] == before
    outcomes = viewer.log.outcomes(Feedback(65_530, 0, (1.0,) * 10))
    assert [o.number for o in outcomes] == list(range(65_530, 65_540))
    assert [o.number for o in outcomes if o.repeated] == [65_537]
    assert {o.sent for o in outcomes} == {10 + step / 10 for step in range(5)}


def test_retransmission_skips_evicted_packets_and_is_rate_limited(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 0, 9000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    for step in range(RING["video"]):
        feed.frame(10 + step / 500, key=step == 0)
    sent = len(viewer.wire)
    viewer.down.on_nack((0,), 12.0)
    assert len(viewer.wire) == sent
    for _ in range(100):
        viewer.down.on_nack(tuple(range(900, 1000)), 12.0)
    assert len(viewer.wire) - sent <= 200
    viewer.down.on_nack((1000,), 12.1)
    assert rtp.parse(viewer.wire[-1]).seq == 1000  # type: ignore[union-attr]


def test_outgoing_rtp_sequence_numbers_start_far_from_wraparound(track: UpTrack) -> None:
    """Losing the packets before a wrap breaks SRTP's rollover guess (RFC 3711 §3.3.1)."""
    rtx = 0x7FFF_FFFF
    for first in (65_530, 32_768, 40_000, 0, 65_535):
        feed, viewer = Feed(track, 0, first + 1, first, 9000), Subscriber(track)
        viewer.down = DownTrack(track, 4242, viewer.wire.append, viewer.log, rtx)
        viewer.down.bind(100, {}, rtx=101)
        viewer.down.set_target(track.layers[0])
        for step in range(10):
            feed.frame(10 + step / 100, key=step == 0)
        seqs = [packet.seq for packet in viewer.packets]
        assert seqs[0] < 1 << 15
        assert seqs == list(range(seqs[0], seqs[0] + 20))
        viewer.down.on_nack((seqs[3],), 10.2)
        again = viewer.packets[-1]
        assert (again.ssrc, again.seq < 1 << 15) == (rtx, True)
        viewer.down.close()


def test_retransmissions_use_rtx_stream_when_negotiated(track: UpTrack) -> None:
    low, high = Feed(track, 0, 1, 500, 9000), Feed(track, 1, 2, 9, 77)
    viewer = Subscriber(track)
    viewer.down = DownTrack(track, 4242, viewer.wire.append, viewer.log, 65_535)
    viewer.down.bind(100, {rtp.TRANSPORT_CC: 3, rtp.ABS_SEND_TIME: 4}, rtx=101)
    viewer.down.set_target(track.layers[0])
    for step in range(10):
        if step == 5:
            viewer.down.set_target(track.layers[1])
        low.frame(10 + step / 100, key=step == 0)
        high.frame(10 + step / 100, key=step == 7)
    sent = {packet.seq: packet for packet in viewer.packets}
    assert len(sent) == 22
    before = len(viewer.wire)
    viewer.down.on_nack((503, 517, 503), 10.2)  # before and after the change of layer
    viewer.down.on_nack((503,), 10.4)
    again = viewer.packets[before:]
    assert [packet.seq for packet in again] == [32_767, 32_768, 32_769]
    assert {(packet.ssrc, packet.payload_type) for packet in again} == {(65_535, 101)}
    for packet, seq in zip(again, (503, 517, 503), strict=True):
        original = rtp.unwrap_rtx(packet, 4242, 100)
        assert original is not None
        assert (original.seq, original.timestamp, original.marker, original.payload) == (
            seq,
            sent[seq].timestamp,
            sent[seq].marker,
            sent[seq].payload,
        )
    numbers = [int.from_bytes(packet.extensions[3], "big") for packet in viewer.packets]
    assert numbers == list(range(numbers[0], numbers[0] + 25))
    outcomes = viewer.log.outcomes(Feedback(numbers[0], 0, (1.0,) * 25))
    assert not [outcome for outcome in outcomes if outcome.repeated]


def test_retransmission_buffer_expires_after_few_seconds(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    frames = int(KEEP) * 10 + 20
    for step in range(frames):
        feed.frame(10 + step / 10, key=step == 0)
    sent = len(viewer.wire)
    viewer.down.on_nack((510,), 20.0)
    assert len(viewer.wire) == sent
    viewer.down.on_nack((550,), 20.0)
    assert len(viewer.wire) == sent + 1


def test_lost_audio_is_retransmitted_only_while_still_playable() -> None:
    """Retransmitting older audio would only delay everything after it."""
    sound = UpTrack("TR_a", "audio", "opus", "", 48000, [])
    sound.layers[0].reset(9)
    listener = Subscriber(sound)
    listener.down.set_target(sound.layers[0])
    for number in range(100):
        packet = rtp.Packet(111, 0, number, number * 960, 9, {}, bytes((number,)) * 40)
        sound.layers[0].receive(packet, 10.0 + number * 0.02)
    del listener.wire[:]
    listener.down.on_nack(tuple(range(40, 98)), 12.0)
    assert [packet.seq for packet in listener.packets] == list(range(89, 98))
    listener.down.reports.round_trip = 0.3  # far away a repeat cannot come sooner
    del listener.wire[:]
    listener.down.on_nack(tuple(range(40, 98)), 13.0)
    assert [packet.seq for packet in listener.packets] == list(range(74, 98))


def test_repeated_nacks_double_retransmission_then_request_keyframe(track: UpTrack):
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    feed.frame(10.0, key=True)
    feed.frame(10.04)
    lost, copies = viewer.packets[-1].seq, []
    for tenth in range(6):
        assert not track.layers[0].keyframe_due(11.0)
        del viewer.wire[:]
        viewer.down.on_nack((lost,), 10.1 + tenth / 10)
        copies.append(len(viewer.packets))
    assert copies == [1, 1, 2, 2, 2, 2]
    assert track.layers[0].keyframe_due(11.0)


def test_sender_reports_keep_the_publishers_clock(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    feed.frame(10.0, key=True)
    assert viewer.down.take_report(10.1) is None
    feed.layer.on_sender_report(rtcp.SenderReport(1, NTP, 12_345), 10.1)
    report = viewer.down.take_report(10.2)
    assert report is not None
    assert list(rtcp.parse(report)) == [rtcp.SenderReport(4242, NTP, 12_345)]
    assert viewer.down.take_report(10.3) is None
    block = rtcp.Report(4242, 0.0, 0, 0, NTP >> 16 & 0xFFFFFFFF, 0.5)
    viewer.down.on_report(block, 10.8)
    assert viewer.down.round_trip == pytest.approx(0.1)


def test_header_extensions_are_remapped_or_dropped(track: UpTrack) -> None:
    track.extension_ids = {rtp.ABS_CAPTURE_TIME: 4, rtp.MID: 1}
    viewer = Subscriber(track)
    viewer.down.bind(100, {rtp.ABS_CAPTURE_TIME: 9})
    viewer.down.set_target(track.layers[0])
    track.layers[0].reset(1)
    packet = rtp.Packet(96, 0x80, 1, 1, 1, {4: b"\x01", 1: b"0"}, vp8(1, True))
    track.layers[0].receive(packet, 10.0)
    assert viewer.packets[0].extensions == {9: b"\x01"}


@pytest.mark.parametrize("size", [16, 17, 80], ids=["one-byte", "two-byte", "first-picture"])
def test_dependency_descriptor_of_any_size_is_forwarded_intact(size: int) -> None:
    track = UpTrack("TR_1", "video", "av1", "", 90000, [])
    track.extension_ids = {rtp.DEPENDENCY: 12}
    viewer = Subscriber(track)
    viewer.down.bind(45, {rtp.DEPENDENCY: 8, rtp.TRANSPORT_CC: 3})
    viewer.down.set_target(track.layers[0])
    track.layers[0].reset(1)
    descriptor = bytes(range(size))
    incoming = rtp.parse(rtp.build(rtp.Packet(45, 0, 1, 1, 1, {12: descriptor}, b"\x18obu")))
    assert incoming is not None
    track.layers[0].receive(incoming, 10.0)
    (packet,) = viewer.packets
    assert packet.extensions[8] == descriptor
    assert len(packet.extensions[3]) == 2
    assert packet.payload == b"\x18obu"


def test_keyframe_request_repeats_until_keyframe_arrives(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    layer = track.layers[0]
    due = [step for step in range(40) if layer.keyframe_due(step * 0.05)]
    assert due == [0, 10, 20, 30]
    assert (due[1] - due[0]) * 0.05 == pytest.approx(KEYFRAME_INTERVAL)
    feed.frame(2.0, key=True)
    assert not layer.keyframe_due(10.0)
    viewer.down.on_keyframe_request()
    assert layer.keyframe_due(10.0)
    assert not layer.keyframe_due(10.1)
    assert layer.keyframe_due(10.5)


def test_muted_video_stops_and_resumes_at_keyframe(track: UpTrack) -> None:
    feed, viewer = Feed(track, 0, 1, 500, 9000), Subscriber(track)
    viewer.down.set_target(track.layers[0])
    feed.frame(10.0, key=True)
    track.set_muted(True, 10.05)
    feed.frame(10.1)
    assert len(viewer.wire) == 2
    track.set_muted(False, 10.15)
    feed.frame(10.2)
    assert len(viewer.wire) == 2
    feed.frame(10.3, key=True)
    seqs = [p.seq for p in viewer.packets]
    assert seqs == [500, 501, 502, 503]


def test_mute_during_layer_switch_duplicates_no_packets(track: UpTrack):
    low, high = Feed(track, 0, 1, 500, 9000), Feed(track, 1, 2, 9, 77)
    viewer = Subscriber(track)
    viewer.down.set_target(track.layers[0])
    low.frame(10.0, key=True)
    viewer.down.set_target(track.layers[1])
    track.set_muted(True, 10.05)
    track.set_muted(False, 10.15)
    viewer.down.set_target(track.layers[0])
    for step in range(5):
        low.frame(10.2 + step / 10, key=step == 0)
        high.frame(10.2 + step / 10, key=step == 0)
    assert [p.seq for p in viewer.packets] == list(range(500, 512))


def test_layer_is_inactive_after_packet_timeout(track: UpTrack) -> None:
    feed = Feed(track, 0, 1, 500, 9000)
    feed.frame(10.0)
    assert track.layers[0].alive(10.0 + SILENT / 2)
    assert not track.layers[0].alive(10.0 + SILENT)


def test_loss_and_layer_switches_never_repeat_sequence_numbers(track: UpTrack) -> None:
    chance = random.Random(3)
    feeds = [Feed(track, 0, 1, 3, 7), Feed(track, 1, 2, 60_000, 2**31)]
    viewer = Subscriber(track)
    viewer.down.set_target(track.layers[0])
    for step in range(600):
        now = 10 + step / 10
        if step % 37 == 36:
            viewer.down.set_target(track.layers[chance.randrange(2)])
        for feed in feeds:
            for packet in feed.packets(key=step % 11 == 0):
                if chance.random() > 0.1:
                    feed.layer.receive(packet, now)
    seqs = [p.seq for p in viewer.packets]
    assert len(seqs) == len(set(seqs))
    assert len(seqs) > 1000
    stamps = [p.timestamp for p in viewer.packets]
    assert all((b - a) & 0xFFFFFFFF < 2**31 for a, b in itertools.pairwise(stamps))
