"""Tests the track recorder with real video and audio in virtual time."""

import random
from pathlib import Path

import pytest

from recording.timing import MinOffset
from recording.track import Append, Begin, Close, Effect, Gap, TrackRecorder, WantKeyframe
from signaling.client import assets
from signaling.client.interface import RemoteTrack
from signaling.client.publication import Publication
from signaling.wire import rtcp

pytestmark = pytest.mark.core

MS = 1_000_000
SECOND = 1000 * MS
EPOCH = 1_795_000_000 * SECOND


class Stage:
    """Plays a media asset into a track recorder in virtual time.

    `drop` is the packet loss rate, and `skipped` is added to the sequence numbers.
    """

    def __init__(self, asset: Path, *, seed: int = 0, drop: float = 0.0, source: str = "") -> None:
        loaded = assets.read(asset)
        source = source or ("camera" if loaded.kind == "video" else "microphone")
        self.publication = Publication(loaded, source, muted=False)
        track = RemoteTrack("TR_1", loaded.kind, source, "an", "PA_1", "", 1, False)
        self.recorder = TrackRecorder(track, MinOffset(), 0, EPOCH)
        self.effects: list[Effect] = []
        self.now = 0.0
        self.stood = 0.0  # seconds for which his capture, and with it RTP time, did not go on
        self._chance = random.Random(seed)
        self.drop = drop
        self.skipped = 0

    def play(self, seconds: float) -> None:
        end, tick = self.now + seconds, self.now + 1
        while self.now < end:
            packets, again = self.publication.due(self.now - self.stood)
            at = EPOCH + int(self.now * SECOND)
            for raw in packets:
                number = int.from_bytes(raw[2:4]) + self.skipped & 0xFFFF
                packet = raw[:2] + number.to_bytes(2) + raw[4:]
                if self._chance.random() >= self.drop:
                    self.effects += self.recorder.packet(packet, at + 30 * MS)
            if self.now >= tick:
                tick += 1
                self.effects += self.recorder.tick(at)
                self.report()
            later = max(again + self.stood, self.now + 1e-6) if again else end
            self.now = min(later, end, max(tick, self.now + 0.001))

    def report(self) -> None:
        ntp = rtcp.ntp_from_ns(EPOCH + int(self.now * SECOND))
        raw = self.publication.sender_report(self.now - self.stood, ntp)
        (report,) = rtcp.parse(raw)
        assert isinstance(report, rtcp.SenderReport)
        self.recorder.sender_report(report.ntp, report.rtp)

    def silence(self, seconds: float) -> None:
        """Advances time without delivering any packet."""
        for _ in range(int(seconds)):
            self.now += 1
            self.effects += self.recorder.tick(EPOCH + int(self.now * SECOND))

    def end(self) -> None:
        self.effects += self.recorder.end("ended")

    def of(self, kind: type[Effect]) -> list[Effect]:
        return [effect for effect in self.effects if isinstance(effect, kind)]

    def closes(self) -> list[Close]:
        return [effect for effect in self.effects if isinstance(effect, Close)]

    def gaps(self) -> list[Gap]:
        return [effect for effect in self.effects if isinstance(effect, Gap)]


@pytest.fixture(params=["picture", "sound"])
def asset(request: pytest.FixtureRequest, flash_and_beep: tuple[Path, Path]) -> Path:
    return flash_and_beep[request.param == "sound"]


def test_steady_track_is_cut_into_contiguous_ten_second_segments(asset: Path) -> None:
    stage = Stage(asset)
    stage.play(35)
    stage.end()
    closes = stage.closes()
    starts = [(c.start_ns - EPOCH) / SECOND for c in closes]
    assert [round(start, 1) for start in starts] == [0.0, 10.0, 20.0, 30.0]
    assert [c.why for c in closes] == ["cut", "cut", "cut", "ended"]
    assert [c.head.index for c in closes] == [0, 1, 2, 3]
    assert sum(c.lost for c in closes) == 0
    assert not stage.gaps()
    assert sum(c.packets for c in closes) == stage.publication.packets


def test_no_keyframe_is_requested_before_segment_is_due(flash_and_beep: tuple[Path, Path]) -> None:
    stage = Stage(flash_and_beep[0])
    stage.play(9)
    assert not stage.of(WantKeyframe)


@pytest.mark.parametrize("seed", range(5))
def test_lost_packets_are_counted_and_gaps_reported(asset: Path, seed: int) -> None:
    stage = Stage(asset, seed=seed, drop=0.05)
    stage.play(40)
    stage.end()
    lost = sum(c.lost for c in stage.closes())
    kept = sum(c.packets for c in stage.closes())
    assert lost > 5
    assert abs(lost + kept - stage.publication.packets) < 10
    if stage.recorder.track.kind == "video":
        assert stage.gaps()
        assert stage.of(WantKeyframe)
    for gap in stage.gaps():
        assert gap.reason == "loss"
        assert 100 <= gap.to_ms - gap.from_ms < 3000
    stated = [gap for close in stage.closes() for gap in close.gaps]
    assert stated == stage.gaps()


def test_skipped_sequence_numbers_without_missing_audio_are_not_loss(
    flash_and_beep: tuple[Path, Path],
) -> None:
    """Chromium first probes bandwidth with padding, which uses audio sequence numbers."""
    stage = Stage(flash_and_beep[1])
    stage.play(0.5)
    for number in (46, 60):
        stage.skipped += number
        stage.play(0.1)
    stage.play(11)
    stage.end()
    assert not stage.gaps()
    assert [(c.lost, c.why) for c in stage.closes()] == [(0, "cut"), (0, "ended")]
    assert sum(c.packets for c in stage.closes()) == stage.publication.packets
    starts = [c.start_ns / MS - EPOCH / MS for c in stage.closes()]
    assert starts == pytest.approx([30, 10_030], abs=25)


def test_loss_after_skipped_sequence_numbers_is_counted_exactly(flash_and_beep: tuple[Path, Path]):
    stage = Stage(flash_and_beep[1])
    stage.play(0.5)
    stage.skipped += 60
    stage.play(0.1)
    before = stage.publication.packets
    stage.drop = 1.0
    stage.play(0.8)
    lost = stage.publication.packets - before
    stage.drop = 0.0
    stage.play(4)
    stage.end()
    (gap,) = stage.gaps()
    assert (gap.reason, sum(c.lost for c in stage.closes())) == ("loss", lost)
    assert lost == pytest.approx(40, abs=1)
    times = [gap.from_ms - EPOCH // MS, gap.to_ms - EPOCH // MS]
    assert times == pytest.approx([610, 1430], abs=25)


def test_mute_ends_segment_without_gap(asset: Path) -> None:
    stage = Stage(asset)
    stage.play(4)
    stage.recorder.set_muted(True, EPOCH + int(stage.now * SECOND))
    stage.silence(6)
    stage.recorder.set_muted(False, EPOCH + int(stage.now * SECOND))
    stage.publication.set_muted(False)
    stage.play(4)
    stage.end()
    assert [c.why for c in stage.closes()] == ["muted", "ended"]
    first, second = stage.closes()
    assert 9.9 < (second.start_ns - first.start_ns) / SECOND < 10.6
    assert not stage.gaps()


@pytest.mark.parametrize("muted", [True, False], ids=["called muted", "only silent"])
def test_static_screen_share_is_recorded_without_gap(
    muted: bool, flash_and_beep: tuple[Path, Path]
) -> None:
    """Browsers send no frames of a static screen, and the client library reports it muted."""
    stage = Stage(flash_and_beep[0], source="screen_share")
    stage.play(4)
    stage.recorder.set_muted(muted, EPOCH + int(stage.now * SECOND))
    for second in range(60):
        stage.silence(1)
        if not muted:
            stage.report()
        seen = [effect.until_ns for effect in stage.effects if isinstance(effect, Append)][-1]
        assert second < 2 or (seen - EPOCH) / SECOND == pytest.approx(stage.now, abs=0.1)
    stage.recorder.set_muted(False, EPOCH + int(stage.now * SECOND))
    stage.publication.set_muted(False)
    stage.play(3)
    stage.recorder.set_muted(muted, EPOCH + int(stage.now * SECOND))
    stage.silence(4)
    stage.end()
    assert not stage.gaps()
    closes = stage.closes()
    assert closes[0].start_ns < EPOCH + SECOND
    first, second = closes
    assert (first.why, second.why) == ("cut", "ended")
    units = [effect for effect in stage.effects if isinstance(effect, Append) and effect.data]
    last = [effect.until_ns for effect in units if effect.head.index == 0][-1]
    until = last + first.last_ticks * SECOND // 90_000
    assert until == pytest.approx(second.start_ns, abs=50 * MS)
    last = units[-1].until_ns
    assert (last + second.last_ticks * SECOND // 90_000 - EPOCH) / SECOND == pytest.approx(
        stage.now, abs=0.3
    )


def test_screen_share_without_packets_or_reports_is_stalled(flash_and_beep: tuple[Path, Path]):
    stage = Stage(flash_and_beep[0], source="screen_share")
    stage.play(4)
    stage.silence(20)
    assert stage.recorder.state == "stalled"
    assert stage.closes()[0].why == "stalled"


@pytest.mark.parametrize("stood", [0, 120], ids=["time goes on", "time stands still"])
def test_audio_after_long_mute_gets_correct_timestamp(
    stood: int, flash_and_beep: tuple[Path, Path]
) -> None:
    stage = Stage(flash_and_beep[1])
    stage.play(4)
    stage.recorder.set_muted(True, EPOCH + int(stage.now * SECOND))
    stage.silence(120)
    stage.stood = stood
    stage.recorder.set_muted(False, EPOCH + int(stage.now * SECOND))
    stage.publication.set_muted(False)
    stage.play(0.9)  # before any report
    written = [effect.until_ns for effect in stage.effects if isinstance(effect, Append)][-1]
    stage.end()
    assert (written - EPOCH) / SECOND == pytest.approx(124.9, abs=0.1)
    assert (stage.closes()[-1].start_ns - EPOCH) / SECOND == pytest.approx(124, abs=0.1)
    assert not stage.gaps()


def test_packets_arriving_while_muted_are_still_recorded(asset: Path) -> None:
    stage = Stage(asset)
    stage.play(2)
    stage.recorder.set_muted(True, EPOCH + int(stage.now * SECOND))
    stage.play(5)
    stage.end()
    (close,) = stage.closes()
    assert close.packets == stage.publication.packets
    assert stage.recorder.state == "ended"


def test_unmuted_track_without_packets_is_reported_as_gap(asset: Path) -> None:
    stage = Stage(asset)
    stage.play(4)
    stage.silence(8)
    assert stage.recorder.state == "stalled"
    stage.publication.set_muted(False)
    stage.play(3)
    stage.end()
    assert [c.why for c in stage.closes()] == ["stalled", "ended"]
    (gap,) = stage.gaps()
    assert gap.reason == "no-media"
    assert 7500 < gap.to_ms - gap.from_ms < 9000


@pytest.mark.parametrize("muted", [False, True])
def test_three_second_camera_pause_is_gap_unless_muted(
    flash_and_beep: tuple[Path, Path], muted: bool
) -> None:
    stage = Stage(flash_and_beep[0])
    stage.play(4)
    stage.recorder.set_muted(muted, EPOCH + int(stage.now * SECOND))
    stage.now += 3
    stage.recorder.set_muted(False, EPOCH + int(stage.now * SECOND))
    stage.publication.set_muted(False)
    stage.play(3)
    stage.end()
    stated = [(gap.reason, round((gap.to_ms - gap.from_ms) / 1000)) for gap in stage.gaps()]
    assert stated == ([] if muted else [("no-media", 3)])


@pytest.mark.parametrize(("seconds", "closed"), [(2, "cut"), (4, "cut"), (8, "stalled")])
def test_pause_with_stopped_sender_clock_is_reported_as_gap(
    flash_and_beep: tuple[Path, Path], seconds: int, closed: str
) -> None:
    stage = Stage(flash_and_beep[1])
    stage.play(4)
    stage.silence(seconds)
    stage.stood = seconds
    stage.play(3)
    stage.end()
    starts = [(c.start_ns - EPOCH) / SECOND for c in stage.closes()]
    assert starts == pytest.approx([0, 4 + seconds], abs=0.1)
    assert [c.why for c in stage.closes()] == [closed, "ended"]
    (gap,) = stage.gaps()
    assert gap.reason == "no-media"
    assert gap.to_ms - gap.from_ms == pytest.approx(seconds * 1000, abs=50)
    assert gap.from_ms - EPOCH // MS == pytest.approx(4000, abs=50)
    assert sum(c.packets for c in stage.closes()) == stage.publication.packets


@pytest.mark.parametrize("seconds", [2, 8])
def test_audio_delayed_by_network_causes_no_gap(flash_and_beep: tuple[Path, Path], seconds: int):
    stage = Stage(flash_and_beep[1])
    stage.play(4)
    stage.silence(seconds)
    stage.play(6)  # all of it comes at once
    stage.end()
    assert (stage.closes()[1].start_ns - EPOCH) / SECOND == pytest.approx(4, abs=0.1)
    assert sum(c.packets for c in stage.closes()) == stage.publication.packets
    assert not stage.gaps()


def test_data_is_appended_only_to_open_segments(asset: Path) -> None:
    stage = Stage(asset, seed=3, drop=0.1)
    stage.play(30)
    stage.end()
    opened: set[int] = set()
    for effect in stage.effects:
        match effect:
            case Begin(head):
                opened.add(head.index)
            case Append(head):
                assert head.index in opened
            case Close(head):
                opened.remove(head.index)
            case _:
                continue
    assert not opened


def test_random_packets_raise_no_error(asset: Path) -> None:
    stage = Stage(asset)
    chance = random.Random(1)
    for _ in range(2000):
        junk = bytes([0x80, 96]) + chance.randbytes(chance.randrange(60))
        stage.effects += stage.recorder.packet(junk, EPOCH)
    stage.end()
