"""Tests the recorder with a captured Chromium microphone trace that includes padding."""

from collections.abc import Callable
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import pytest

from recording.timing import MinOffset
from recording.track import Close, Effect, Gap, TrackRecorder
from signaling.client.interface import RemoteTrack
from signaling.sfu.downtrack import DownTrack
from signaling.sfu.red import pack
from signaling.sfu.send_history import SendHistory
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Source, Uplink
from signaling.wire import rtcp, rtp

RED, OPUS, SSRC = 63, 111, 77
SOUND = b"\xf8\xff\xfe"  # 20 ms
MS = 1_000_000
EPOCH = 1_795_000_000 * 1000 * MS
DELAY = 30 * MS
REPORTS = (900.0, 2900.0, 5200.0)  # ms; while packets wait behind a hole, too


class Sent(NamedTuple):
    ms: float
    number: int
    time: int
    padding: int


def trace() -> list[Sent]:
    lines = Path(__file__).with_name("traces").joinpath("chromium-microphone.txt").read_text()
    rows = [line.split() for line in lines.splitlines() if not line.startswith("#")]
    return [Sent(float(ms), int(number), int(time), int(pad)) for ms, number, time, pad in rows]


def packet(sent: Sent, payload_type: int, payload: bytes) -> bytes:
    number, stamp = sent.number + 4304 & 0xFFFF, sent.time + 247_845_741 & 0xFFFFFFFF
    return rtp.build(rtp.Packet(payload_type, 0, number, stamp, SSRC, {}, payload))


def forwarded(packets: list[Sent]) -> list[tuple[float, bytes]]:
    """Returns the packets that our engine forwards to the recorder, without redundancy."""
    track = UpTrack("TR_1", "audio", "opus", "", 48000, [])
    track.take_red(RED, OPUS)
    uplink = Uplink(1, lambda data: None)
    uplink.configure([Source("0", track, OPUS, None, [SSRC])], {})
    out: list[tuple[float, bytes]] = []
    now = 0.0
    down = DownTrack(track, SSRC, lambda d: out.append((now, d)), SendHistory())
    down.bind(OPUS, {}, False)
    down.set_target(down.audio_layer)
    for sent in packets:
        now = sent.ms
        payload = b"" if sent.padding else pack(OPUS, SOUND)
        uplink.on_rtp(packet(sent, RED, payload), sent.ms / 1000)
    return out


def untouched(packets: list[Sent]) -> list[tuple[float, bytes]]:
    """Returns the packets as an engine would that drops padding without renumbering."""
    return [(sent.ms, packet(sent, OPUS, SOUND)) for sent in packets if not sent.padding]


def recorded(packets: list[tuple[float, bytes]]) -> list[Effect]:
    track = RemoteTrack("TR_1", "audio", "microphone", "an", "PA_1", "", 1, False)
    recorder = TrackRecorder(track, MinOffset(), 0, EPOCH)
    effects: list[Effect] = []
    tick, reports = 1000.0, list(REPORTS)
    for ms, data in packets:
        now = EPOCH + int(ms * MS)
        while reports and ms >= reports[0]:
            stamp = 247_845_741 + int(reports[0] * 48)
            recorder.sender_report(rtcp.ntp_from_ns(EPOCH + int(reports.pop(0) * MS)), stamp)
        while ms >= tick:
            effects += recorder.tick(EPOCH + int(tick * MS))
            tick += 1000
        effects += recorder.packet(data, now + DELAY)
    return effects + recorder.end("ended")


def gaps(effects: list[Effect]) -> list[Gap]:
    return [effect for effect in effects if isinstance(effect, Gap)]


def closed(effects: list[Effect]) -> Close:
    (close,) = [effect for effect in effects if isinstance(effect, Close)]
    return close


def test_captured_packet_fixture_contains_long_runs_of_padding() -> None:
    packets = trace()
    assert sum(sent.padding > 0 for sent in packets) > 90
    sound = [sent for sent in packets if not sent.padding]
    assert max(b.number - a.number for a, b in pairwise(sound)) > 10


def assert_nothing_lost(effects: list[Effect], packets: list[Sent]) -> None:
    assert gaps(effects) == []
    close = closed(effects)
    assert (close.lost, close.packets) == (0, sum(not sent.padding for sent in packets))
    assert (close.start_ns - EPOCH) / MS == pytest.approx(packets[0].ms + 30, abs=25)


def test_padding_removed_by_our_engine_is_not_reported_as_loss() -> None:
    packets = trace()
    assert_nothing_lost(recorded(forwarded(packets)), packets)


def test_sequence_gaps_in_continuous_audio_are_not_reported_as_loss() -> None:
    """Starts after the sender's last pause, where missing numbers are ambiguous."""
    packets = trace()
    sound = [sent for sent in packets if not sent.padding]
    last_pause = max(b.number for a, b in pairwise(sound) if b.time - a.time > 960)
    steady = [sent for sent in packets if sent.number >= last_pause]
    assert sum(sent.padding > 0 for sent in steady) > 30
    assert_nothing_lost(recorded(untouched(steady)), steady)


@pytest.mark.parametrize("way", [forwarded, untouched])
def test_real_packet_loss_is_reported_with_correct_times(
    way: Callable[[list[Sent]], list[tuple[float, bytes]]],
) -> None:
    everything = trace()
    packets = [sent for sent in everything if not 800 < sent.ms < 1600]
    effects = recorded(way(packets))
    gap = gaps(effects)[-1]
    assert gap.reason == "loss"
    times = [gap.from_ms - EPOCH // MS, gap.to_ms - EPOCH // MS]
    assert times == pytest.approx([820, 1630], abs=45)
    lost = sum(not sent.padding for sent in everything) - sum(not sent.padding for sent in packets)
    assert closed(effects).lost >= lost
