"""A camera that follows dynacast is recorded without gaps at any sequence of shedding levels."""

import random
from itertools import pairwise

import pytest

from signaling.dynacast import Dynacast
from signaling.load_shedding import ShedLevel
from signaling.sfu.downlink import Downlink
from signaling.sfu.tracks import KEYFRAME_INTERVAL, UpTrack
from signaling.sfu.uplink import OVERRUN_KEYFRAME_INTERVAL
from signaling.wire import rtp

pytestmark = pytest.mark.usefixtures("media_path")

TICK = 0.05


class Scene:
    """Simulates a camera that obeys layer requests after `lag` seconds, and its recorder."""

    def __init__(self, lag: float) -> None:
        self.now, self.lag = 10.0, lag
        self.recorded: list[float] = []
        self.camera = UpTrack("TR_v", "video", "vp8", "", 90000, ["q", "h", "f"])
        self.downlink = Downlink(lambda data: self.recorded.append(self.now), lambda data: None)
        self.downlink.unlimited = self.downlink.ready = True
        self.down = self.downlink.add(self.camera, ())
        self.downlink.bind("TR_v", 96, {})
        self.dynacast = Dynacast()
        self.top = 2
        self.told: list[tuple[float, int]] = []
        self.keyframes = dict.fromkeys(range(3), 0.0)  # when each layer's next one is due
        self.seqs = [0, 0, 0]
        for layer in self.camera.layers:
            layer.reset(layer.index + 1)

    def run(self, seconds: float, shed_level: ShedLevel, overrun: bool = False) -> None:
        """Runs the simulation at a shed level. With `overrun`, keyframe requests are lost."""
        for _ in range(round(seconds / TICK)):
            self.now += TICK
            self._send()
            if round(self.now / TICK) % 2:
                self.camera.update(self.now)
            self.downlink.set_load(shed_level, overrun, self.now)
            self.downlink.tick(self.now)
            for layer in self.camera.layers:
                due = layer.keyframe_due(
                    self.now, OVERRUN_KEYFRAME_INTERVAL if overrun else KEYFRAME_INTERVAL
                )
                if due and not overrun:
                    self.keyframes.setdefault(layer.index, self.now + self.lag)
            requested = [self.downlink.wanted("TR_v")]
            if (top := self.dynacast.update("TR_v", requested, self.now, shed_level)) is not None:
                self.told.append((self.now + self.lag, top))

    def _send(self) -> None:
        while self.told and self.told[0][0] <= self.now:
            before, self.top = self.top, self.told.pop(0)[1]
            self.keyframes |= dict.fromkeys(range(before + 1, self.top + 1), 0.0)
        for layer in self.camera.layers[: self.top + 1]:
            key = self.keyframes.get(layer.index, float("inf")) <= self.now
            if key:
                del self.keyframes[layer.index]
            self.seqs[layer.index] += 1
            seq, payload = self.seqs[layer.index], bytes((0x10, not key)) * 20
            stamp = round(self.now * 90000)
            layer.receive(rtp.Packet(96, 0x80, seq, stamp, layer.ssrc, {}, payload), self.now)

    def longest_silence(self) -> float:
        return max(after - before for before, after in pairwise([*self.recorded, self.now]))


@pytest.mark.parametrize("between", [0.05, 0.1, 0.15, 0.2, 0.3])
@pytest.mark.parametrize("lag", [0.0, 0.1])
def test_brief_shed_level_change_leaves_no_recording_gap(between: float, lag: float) -> None:
    scene = Scene(lag)
    scene.run(2, ShedLevel.NONE)
    scene.run(3, ShedLevel.LOW_LAYER_ONLY)
    scene.run(between, ShedLevel.NO_HIGH_LAYER)
    scene.run(10, ShedLevel.LOW_LAYER_ONLY)
    assert (scene.down.current.index, scene.top) == (0, 0)
    assert scene.longest_silence() < 1


def test_high_layer_stays_on_until_recorder_has_switched_down() -> None:
    scene = Scene(0.05)
    scene.run(2, ShedLevel.NONE)
    scene.run(3.5, ShedLevel.LOW_LAYER_ONLY, overrun=True)
    assert scene.top == 2
    scene.run(1, ShedLevel.LOW_LAYER_ONLY)
    assert (scene.down.current.index, scene.top) == (0, 0)
    assert scene.longest_silence() < 2 * TICK


@pytest.mark.parametrize("seed", range(20))
def test_random_shed_levels_leave_no_recording_gap(seed: int) -> None:
    chance = random.Random(seed)
    scene = Scene(chance.choice((0.0, 0.05, 0.15)))
    scene.run(1, ShedLevel.NONE)
    for _ in range(60):
        shed_level = ShedLevel(chance.randint(ShedLevel.SPEAKERS_ONLY, ShedLevel.LOW_LAYER_ONLY))
        overrun = shed_level == ShedLevel.LOW_LAYER_ONLY and chance.random() < 0.3
        scene.run(chance.choice((0.05, 0.1, 0.2, 0.5, 1, 3)), shed_level, overrun)
    scene.run(2, ShedLevel.NONE)
    assert scene.down.current.index == 2
    assert scene.longest_silence() < 1
