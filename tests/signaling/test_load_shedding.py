"""Load shedding reduces video while the machine lags and restores it; audio is never shed."""

import pytest

from signaling.load_shedding import LoadShedder, ShedLevel
from signaling.sfu.allocator import VideoPreference
from signaling.sfu.congestion import BandwidthEstimator
from signaling.sfu.downlink import Downlink
from signaling.sfu.link_stats import FeedbackSummary
from signaling.sfu.tracks import UpTrack
from signaling.wire import rtcp, rtp

TICK = 0.05


class Machine:
    """Feeds a load shedder with a simulated processing lag, in virtual time."""

    def __init__(self) -> None:
        self.shedder = LoadShedder()
        self.now = 100.0

    def run(self, seconds: float, behind: float) -> list[ShedLevel]:
        seen = []
        for _ in range(round(seconds / TICK)):
            self.now += TICK
            seen.append(self.shedder.update(behind, self.now))
        return seen


def test_brief_lag_sheds_no_video() -> None:
    machine = Machine()
    for _ in range(20):
        machine.run(0.05, 0.1)
        assert set(machine.run(1, 0.005)) == {ShedLevel.NONE}


def test_video_is_shed_in_steps_and_restored_within_ten_seconds() -> None:
    machine = Machine()
    seen = machine.run(5, 0.2)
    assert [step for step in ShedLevel if step in seen] == list(ShedLevel)
    assert seen.index(ShedLevel.SMALL_LISTENERS) * TICK < 0.3
    assert machine.run(10, 0.002)[-1] == ShedLevel.NONE


def test_severe_lag_sheds_fully_but_single_stall_does_not() -> None:
    machine = Machine()
    assert machine.run(TICK, 3.0) + machine.run(TICK, 0.002) == [ShedLevel.NONE] * 2
    assert machine.run(2 * TICK, 0.6)[-1] == ShedLevel.LOW_LAYER_ONLY
    assert machine.run(10, 0.002)[-1] == ShedLevel.NONE


def test_recurring_overload_backs_off_restoring_video() -> None:
    """Video that keeps changing resolution is worse than low resolution."""
    machine = Machine()
    changes = 0
    for _ in range(240 * 20):
        machine.now += TICK
        before = machine.shedder.shed_level
        machine.shedder.update(0.1 if before < ShedLevel.SMALL_ALL else 0.002, machine.now)
        changes += machine.shedder.shed_level != before
    assert changes <= 16


def test_busy_machine_returns_to_previous_shed_level_after_burst() -> None:
    """Earlier failed attempts to shed less must not delay that return."""
    machine = Machine()
    for _ in range(100 * 20):
        machine.run(TICK, 0.002 if machine.shedder.shed_level else 0.1)
    assert machine.run(5, 0.2)[-1] == ShedLevel.LOW_LAYER_ONLY
    assert machine.run(10, 0.002)[-1] == ShedLevel.SMALL_LISTENERS


def test_moderate_lag_keeps_recording_resolution() -> None:
    assert Machine().run(60, 0.1)[-1] == ShedLevel.SPEAKERS_ONLY


def test_recording_resolution_recovers_despite_slight_lag() -> None:
    machine = Machine()
    machine.run(2 * TICK, 0.6)
    assert machine.run(6, 0.04)[-1] == ShedLevel.SPEAKERS_ONLY
    assert machine.shedder.for_room(9, 10).shed_level == ShedLevel.SPEAKERS_ONLY
    assert set(machine.run(60, 0.04)) == {ShedLevel.SPEAKERS_ONLY}


def test_shedding_backoff_resets_after_calm_period() -> None:
    machine = Machine()
    for _ in range(300 * 20):
        machine.run(TICK, 0.002 if machine.shedder.shed_level == ShedLevel.LOW_LAYER_ONLY else 0.2)
    assert machine.run(180, 0.002)[-1] == ShedLevel.NONE
    assert machine.run(5, 0.2)[-1] == ShedLevel.LOW_LAYER_ONLY
    assert machine.run(10, 0.002)[-1] == ShedLevel.NONE


def test_rooms_are_shed_together_and_restored_one_by_one() -> None:
    machine = Machine()

    def small() -> int:
        return sum(
            machine.shedder.for_room(n, 10).shed_level == ShedLevel.LOW_LAYER_ONLY
            for n in range(10)
        )

    machine.run(2 * TICK, 0.6)
    assert small() == 10
    while small() == 10:
        machine.run(TICK, 0.002)
    assert small() == 9
    machine.run(10, 0.1)
    assert 0 < small() < 9
    machine.run(1.5, 0.002)
    assert small() == 0


def test_servers_own_stall_does_not_zero_bandwidth_estimate() -> None:
    line = BandwidthEstimator()
    line.on_summary(FeedbackSummary(1, 1, 0, 100, 0.01, 1.0, 1.0, 1.0), 1.0)
    line.note_local_delay(4.0)
    line.tick(300, 4.0)
    assert line.budget is None
    line.tick(300, 7.0)
    assert line.budget == 0


def test_feedback_missing_from_before_server_stall_does_not_limit_bandwidth() -> None:
    line = BandwidthEstimator()
    line.on_summary(FeedbackSummary(1, 1, 0, 100, 0.01, 1.0, 1.0, 1.0), 1.0)
    line.tick(300, 1.5)
    line.note_local_delay(2.0)
    line.tick(1, 7.0)
    assert line.budget is None


class Viewer:
    """A fake subscriber to two three-layer cameras and audio; camera "a" is the speaker's."""

    def __init__(self, recorder: bool = False) -> None:
        self.now = 10.0
        self.downlink = Downlink(lambda data: None, lambda data: None)
        self.downlink.unlimited = recorder
        self.paused: dict[str, bool] = {}
        self.downlink.on_paused = self.paused.__setitem__
        self.downlink.ready = True
        self.tracks = [UpTrack(sid, "video", "vp8", "", 90000, ["q", "h", "f"]) for sid in "ab"]
        self.sound = UpTrack("s", "audio", "opus", "", 48000, [])
        for track in (*self.tracks, self.sound):
            self.downlink.add(track, ())
            self.downlink.bind(track.sid, 96, {})
            self.downlink.set_preference(track.sid, VideoPreference(quality=1))
        self.downlink.speaking(frozenset("a"))
        self.seq = 0

    def shown(self, shed_level: ShedLevel) -> dict[str, int | None]:
        """Runs at that shed level for a moment and returns the layer forwarded for each track."""
        for _ in range(30):
            self.now += TICK
            self.seq += 1
            for track in (*self.tracks, self.sound):
                for layer in track.layers:
                    ssrc = 10 * (ord(track.sid) + layer.index)
                    if layer.ssrc is None:
                        layer.reset(ssrc)
                    packet = rtp.Packet(96, 0, self.seq, self.seq * 900, ssrc, {}, b"\x10\0" * 50)
                    layer.receive(packet, self.now)
                track.update(self.now)
            self.downlink.set_load(shed_level, True, self.now)
            self.downlink.tick(self.now)
        layers = {}
        for sid in "abs":
            down = self.downlink.get(sid)
            assert down is not None
            layers[sid] = down.current.index if down.current else None
        return layers


@pytest.mark.usefixtures("media_path")
def test_shedding_reduces_speakers_video_last_and_never_audio() -> None:
    viewer = Viewer()
    assert viewer.shown(ShedLevel.NONE) == {"a": 1, "b": 1, "s": 0}
    assert viewer.shown(ShedLevel.SMALL_LISTENERS) == {"a": 1, "b": 0, "s": 0}
    assert viewer.shown(ShedLevel.SMALL_ALL) == {"a": 0, "b": 0, "s": 0}
    assert viewer.shown(ShedLevel.SPEAKERS_ONLY) == {"a": 0, "b": None, "s": 0}
    assert viewer.paused == {"b": True}  # and the screen says so
    assert viewer.shown(ShedLevel.NONE) == {"a": 1, "b": 1, "s": 0}
    assert viewer.paused == {"b": False}


@pytest.mark.usefixtures("media_path")
def test_shedding_does_not_pause_screen_share() -> None:
    viewer = Viewer()
    viewer.tracks[1].screen = True
    assert viewer.shown(ShedLevel.SPEAKERS_ONLY) == {"a": 0, "b": 0, "s": 0}
    assert viewer.paused == {}


@pytest.mark.usefixtures("media_path")
def test_idle_downlink_reacts_at_once_to_new_speaker_or_preference() -> None:
    viewer = Viewer()
    downlink = viewer.downlink
    viewer.shown(ShedLevel.SPEAKERS_ONLY)
    now = downlink.idle_until - 0.3
    downlink.speaking(frozenset("b"))
    downlink.tick(now)
    assert downlink.get("b").target is not None
    assert downlink.idle_until > now + TICK
    downlink.set_preference("b", VideoPreference(disabled=True))
    downlink.tick(now + TICK)
    assert downlink.get("b").target is None


@pytest.mark.parametrize("recorder", [True, False])
@pytest.mark.usefixtures("media_path")
def test_overload_retransmits_all_audio_but_only_recorders_video(recorder: bool) -> None:
    viewer = Viewer(recorder)
    viewer.shown(ShedLevel.SMALL_LISTENERS)
    for sid in "as":
        down = viewer.downlink.get(sid)
        assert down is not None
        viewer.downlink.on_rtcp(rtcp.Nack(down.ssrc, (down._state.last_seq & 0xFFFF,)), viewer.now)
        assert down.resent == (recorder or sid == "s")


@pytest.mark.usefixtures("media_path")
def test_recorder_is_shed_last_and_keeps_every_video_track() -> None:
    viewer = Viewer(recorder=True)
    assert viewer.shown(ShedLevel.SPEAKERS_ONLY) == {"a": 1, "b": 1, "s": 0}
    assert viewer.shown(ShedLevel.LOW_LAYER_ONLY) == {"a": 0, "b": 0, "s": 0}
    assert viewer.downlink.wanted("a") == 0  # which the camera is told
