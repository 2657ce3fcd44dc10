"""Layer selection from a subscriber's preferences and feedback."""

from collections.abc import Callable
from typing import Any

import pytest

from signaling.sfu import layer_selection
from signaling.sfu.allocator import OFF, VideoPreference, allocate
from signaling.sfu.downlink import Downlink
from signaling.sfu.tracks import UpTrack
from signaling.wire import rtcp, rtp

pytestmark = pytest.mark.usefixtures("media_path")

SIZES = ((320, 180), (640, 360), (1280, 720))


class Rig:
    def __init__(self) -> None:
        self.wire: list[bytes] = []
        self.control: list[bytes] = []
        self.downlink = Downlink(self.wire.append, self.control.append)
        self.paused: list[tuple[str, bool]] = []
        self.downlink.on_paused = lambda sid, paused: self.paused.append((sid, paused))
        self.camera = UpTrack("TR_v", "video", "vp8", "", 90000, ["q", "h", "f"])
        self.down = self.downlink.add(self.camera, SIZES)
        self.downlink.bind("TR_v", 96, {})
        self.downlink.ready = True
        self.seq = 0

    def feed(
        self,
        now: float,
        layers: tuple[int, ...] = (0, 1, 2),
        size: int = 1000,
        keys: tuple[int, ...] = (0, 1, 2),
    ) -> None:
        self.seq += 1
        for index in layers:
            layer = self.camera.layers[index]
            if layer.ssrc is None:
                layer.reset(index + 1)
            payload = b"\x10" + bytes([index not in keys]) + bytes(size * (index + 1))
            layer.receive(rtp.Packet(96, 0, self.seq, self.seq * 900, index + 1, {}, payload), now)
        self.camera.update(now)

    def run(self, start: float, seconds: float, layers: tuple[int, ...] = (0, 1, 2)) -> float:
        now = start
        while now < start + seconds:
            self.feed(now, layers)
            self.downlink.tick(now)
            now += 0.05
        return now

    @property
    def layer(self) -> int | None:
        return self.down.current.index if self.down.current is not None else None


@pytest.mark.parametrize(
    ("preference", "index"),
    [
        (VideoPreference(), 2),
        (VideoPreference(quality=0), 0),
        (VideoPreference(quality=1), 1),
        (VideoPreference(width=300, height=170), 0),
        (VideoPreference(width=330, height=186), 0),
        (VideoPreference(width=640, height=360), 1),
        (VideoPreference(width=1920, height=1080), 2),
        (VideoPreference(disabled=True), OFF),
    ],
)
def test_quality_or_size_preference_selects_layer(preference: VideoPreference, index: int) -> None:
    rig = Rig()
    now = rig.run(10, 1)
    assert rig.layer == 2
    rig.downlink.set_preference("TR_v", preference)
    assert rig.downlink.wanted("TR_v") == index
    rig.run(now, 1)
    assert rig.layer == (None if index == OFF else index)


def test_bandwidth_is_reallocated_rarely_unless_something_changes(monkeypatch: pytest.MonkeyPatch):
    """Otherwise allocation alone would take half of the engine's time with sixty members."""
    rig = Rig()
    times: list[int] = []

    def counted(*arguments: Any) -> dict[str, int | None]:
        times.append(1)
        return allocate(*arguments)

    monkeypatch.setattr(layer_selection, "allocate", counted)
    monkeypatch.setattr(rig.downlink, "budget", lambda at: 400_000.0)
    now = rig.run(10, 5)
    assert rig.layer is not None
    times.clear()
    now = rig.run(now, 10)
    assert 0 < len(times) <= 25  # of a hundred looks
    changes: tuple[Callable[[], None], ...] = (
        lambda: rig.downlink.set_preference("TR_v", VideoPreference(quality=0)),
        lambda: rig.camera.set_muted(True, 30.0),
        lambda: rig.downlink.speaking({"TR_v"}),
    )
    for change in changes:
        times.clear()
        change()
        now = rig.run(now, 0.12)
        assert times


def test_no_layer_is_selected_before_transport_is_ready() -> None:
    rig = Rig()
    rig.downlink.ready = False
    now = rig.run(10, 1)
    assert rig.layer is None
    rig.downlink.ready = True
    rig.run(now, 0.3)
    assert rig.layer == 2


def test_resumed_layer_is_forwarded_from_its_first_keyframe() -> None:
    """Missing that keyframe would delay the switch by seconds."""
    rig = Rig()
    rig.downlink.set_preference("TR_v", VideoPreference(quality=0))
    now = rig.run(10, 1, (0,))
    rig.downlink.set_preference("TR_v", VideoPreference(quality=2))
    rig.downlink.tick(now)
    assert rig.layer == 0
    rig.feed(now, keys=(1, 2))
    assert rig.layer == 2


def test_intermediate_layer_is_used_while_target_lacks_keyframe() -> None:
    rig = Rig()
    rig.downlink.set_preference("TR_v", VideoPreference(quality=0))
    now = rig.run(10, 1)
    rig.downlink.set_preference("TR_v", VideoPreference(quality=2))
    for keys, shown in (((), 0), ((1,), 1), ((0, 1), 1), ((2,), 2), ((0, 1), 2)):
        for _ in range(50):
            rig.downlink.tick(now)
            rig.feed(now, keys=())
            now += 0.05
        rig.feed(now, keys=keys)
        assert rig.layer == shown


def test_downlink_drops_to_lower_layer_while_top_layer_is_stopped_then_returns() -> None:
    rig = Rig()
    now = rig.run(10, 2)
    assert rig.layer == 2
    now = rig.run(now, 1.1, (0, 1))
    assert rig.layer == 1
    now = rig.run(now, 1.0)
    assert rig.layer == 2


def test_falling_bandwidth_lowers_layer_pauses_video_then_recovers() -> None:
    rig = Rig()
    now = rig.run(10, 55)  # until it is sure that there are no temporal layers
    for _ in range(40):
        rig.downlink.on_rtcp(rtcp.Estimate(300_000), now)
        rig.feed(now)
        rig.downlink.tick(now)
        now += 0.05
    assert rig.layer == 0
    for _ in range(5):
        rig.downlink.on_rtcp(rtcp.Estimate(60_000), now)
        rig.downlink.on_rtcp(rtcp.Report(rig.down.ssrc, 0.5, 0, 0, 0, 0), now)
        now = rig.run(now, 1.1)
    assert rig.paused[0] == ("TR_v", True)
    now = rig.run(now, 60)
    assert rig.paused[-1] == ("TR_v", False)
    assert rig.layer == 2


def test_sender_reports_are_forwarded_in_one_compound_packet() -> None:
    rig = Rig()
    other = UpTrack("TR_a", "audio", "opus", "", 48000, [])
    sound = rig.downlink.add(other, ())
    rig.downlink.bind("TR_a", 111, {})
    now = rig.run(10, 1)
    other.layers[0].reset(9)
    other.layers[0].receive(rtp.Packet(111, 0, 1, 960, 9, {}, b"o" * 40), now)
    del rig.control[:]
    for number in range(3):  # the newest is enough
        rig.camera.layers[2].on_sender_report(rtcp.SenderReport(3, number << 32, 900), now)
    other.layers[0].on_sender_report(rtcp.SenderReport(9, 7 << 32, 480), now)
    rig.run(now, 0.4)
    (packet,) = rig.control
    reports = [item for item in rtcp.parse(packet) if isinstance(item, rtcp.SenderReport)]
    assert [(item.ssrc, item.ntp) for item in reports] == [
        (rig.down.ssrc, 2 << 32),
        (sound.ssrc, 7 << 32),
    ]


def test_recorder_is_never_bandwidth_limited() -> None:
    rig = Rig()
    rig.downlink.unlimited = True
    now = rig.run(10, 4)
    for _ in range(5):
        rig.downlink.on_rtcp(rtcp.Report(rig.down.ssrc, 0.5, 0, 0, 0, 0), now)
        now = rig.run(now, 1.1)
    assert rig.layer == 2
    assert not rig.paused


def test_muted_microphones_reserve_no_bandwidth() -> None:
    rig = Rig()
    for n in range(30):
        microphone = UpTrack(f"TR_{n}", "audio", "opus", "", 48000, [])
        microphone.muted = True
        rig.downlink.add(microphone, ())
        rig.downlink.bind(f"TR_{n}", 111, {})
    now = rig.run(10, 4)
    for _ in range(40):
        rig.downlink.on_rtcp(rtcp.Estimate(300_000), now)
        rig.feed(now)
        rig.downlink.tick(now)
        now += 0.05
    assert rig.layer == 0
    assert not rig.paused
