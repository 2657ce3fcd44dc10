"""Tests the engine's direct packet feed to the recorder, with a real engine and client."""

import itertools
import time
from pathlib import Path

import pytest

from signaling.client import assets
from signaling.client.client import HeadlessClient
from signaling.client.interface import QuietHandler, rtp
from signaling.client.member import SyntheticMember
from signaling.client.subscriber import FeedLag
from signaling.sfu.downtrack import DownTrack
from signaling.sfu.feed import Feed
from signaling.sfu.send_history import SendHistory
from signaling.sfu.tracks import UpTrack
from signaling.wire import feed
from tests.recording.recorder_rig import PATIENCE, own_engine, running, token
from tests.support.waiting import until

SECOND = 1_000_000_000


class Taker(QuietHandler):
    def __init__(self) -> None:
        self.singly, self.batched, self.reports, self.ended = [], [], 0, False

    def on_rtp(self, track, packet, arrival_ns) -> None:
        self.singly.append(rtp.parse(packet))

    def on_batch(self, track, packets) -> None:
        self.batched += [(rtp.parse(data), at_ns) for data, at_ns in packets]

    def on_sender_report(self, track, ntp, rtp, arrival_ns) -> None:
        self.reports += 1

    def on_track_ended(self, track) -> None:
        self.ended = True


@pytest.mark.parametrize("native", ["0", "1"], ids=["python", "native"])
async def test_only_recorder_gets_batched_packet_feed_and_it_misses_no_packet(
    flash_and_beep: tuple[Path, Path], tmp_path: Path, native: str
) -> None:
    engine = own_engine(tmp_path)
    engine.environment |= {"CHIBO_MEDIA_NATIVE": native, "CHIBO_MEDIA_WORKERS": "1"}
    recorder, member = Taker(), Taker()
    with running(engine):
        speaker = SyntheticMember(engine.url, token("an"), audio=flash_and_beep[1], muted=False)
        clients = [
            HeadlessClient(engine.url, access, taker, on_batch=taker.on_batch)
            for access, taker in ((token("r", recorder=True), recorder), (token("m"), member))
        ]
        for client in (*clients, speaker):
            await client.start()
        await until(
            lambda: recorder.reports and member.singly and len(recorder.batched) > 50, PATIENCE
        )
        await speaker.stop()
        await until(lambda: recorder.ended and member.ended, PATIENCE)
        for client in clients:
            await client.stop()
    assert (recorder.singly, member.batched) == ([], [])
    packets, times = zip(*recorder.batched, strict=True)
    assert {b.seq - a.seq & 0xFFFF for a, b in itertools.pairwise(packets)} == {1}
    assert {p.payload for p in packets} <= {f.data for f in assets.read(flash_and_beep[1]).frames}
    assert member.singly[-1].timestamp in {packet.timestamp for packet in packets}
    assert len(set(times)) == len(times), "each packet keeps its own time"
    assert abs(times[-1] - time.time_ns()) < PATIENCE * SECOND


def test_constant_backlog_keeps_being_reported_as_lag() -> None:
    lag = FeedLag()
    assert lag.note(0, 100 * SECOND) == 0
    for second in range(1, 30):
        lag.note(second * SECOND, (102 + second) * SECOND)
    assert lag.seconds(131 * SECOND) == pytest.approx(2, abs=0.01)


def test_clock_drift_is_not_reported_as_lag() -> None:
    lag = FeedLag()
    assert not any(lag.note(n * SECOND, n * (SECOND + 100_000)) for n in range(7200))


@pytest.mark.parametrize("native", ["0", "1"], ids=["python", "native"])
def test_unread_feed_drops_video_before_audio(native: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CHIBO_MEDIA_NATIVE", native)
    unread, layers, count = Feed(), {}, 7000
    for size, kind, codec in ((1100, "video", "vp8"), (80, "audio", "opus")):
        track = UpTrack(kind, kind, codec, "", 90000, [])
        down = DownTrack(track, size, unread.send_rtp, SendHistory())
        down.bind(96, {})
        down.set_target(layers.setdefault(size, track.layers[0]))
    for n, (size, layer) in itertools.product(range(count), layers.items()):
        layer.receive(rtp.Packet(96, 0, n, n, 7, {}, b"\x10" + bytes(size)), 0.0)
    streams = feed.parse(unread.take(), 0).streams
    assert count / 2 < len(streams[1100]) < len(streams[80]) == count
