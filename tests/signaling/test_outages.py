"""Tests that video recovers after simulcast layers stall at random."""

import random

import pytest

from signaling.sfu.allocator import VideoPreference
from signaling.sfu.downlink import Downlink
from signaling.sfu.tracks import UpTrack
from signaling.wire import rtcp, rtp

pytestmark = pytest.mark.usefixtures("media_path")
TICK = 0.05


class Camera:
    """A simulated three-layer camera with one subscriber; it sends keyframes on request."""

    def __init__(self, seed: int) -> None:
        self.chance = random.Random(seed)
        self.now = 10.0
        self.received: list[bytes] = []
        self.downlink = Downlink(self.received.append, lambda data: None)
        self.downlink.unlimited = self.downlink.ready = True  # a recorder
        self.track = UpTrack("TR_v", "video", "vp8", "", 90000, ["q", "h", "f"])
        self.down = self.downlink.add(self.track, ())
        self.downlink.bind("TR_v", 96, {})
        self.downlink.set_preference("TR_v", VideoPreference(quality=2))
        self.numbers = [0, 0, 0]
        self.asked = [True] * 3

    def send(self, layers: list[bool]) -> None:
        for index, layer in enumerate(self.track.layers):
            if layer.ssrc is None:
                layer.reset(index + 1)
            self.asked[index] |= layer.keyframe_due(self.now)
            if layers[index]:
                self.numbers[index] += 1
                payload = b"\x10" + bytes([not self.asked[index]]) + bytes(200)
                self.asked[index] = False
                numbers = self.numbers[index], round(self.now * 90000)
                layer.receive(rtp.Packet(96, 0x80, *numbers, index + 1, {}, payload), self.now)
        self.track.update(self.now)

    def run(self, seconds: float) -> int:
        """Sends all layers for that long and returns how many packets the subscriber got."""
        self.received.clear()
        for _ in range(round(seconds / TICK)):
            self.send([True] * 3)
            self.downlink.tick(self.now)
            self.now += TICK
        return len(self.received)

    def starve(self, seconds: float) -> None:
        back = [self.now + self.chance.uniform(0, seconds) for _ in range(3)]
        end = self.now + seconds
        while self.now < end:
            self.send([self.now > at or self.chance.random() < 0.1 for at in back])
            if self.chance.random() < 0.7:
                self.downlink.tick(self.now)
            if self.chance.random() < 0.1:
                self.downlink.on_rtcp(rtcp.KeyframeRequest(self.down.ssrc), self.now)
            self.now += self.chance.choice((TICK, TICK, 0.3, 1.0))


@pytest.mark.parametrize("seed", range(30))
def test_requested_layer_resumes_after_random_outages(seed: int) -> None:
    camera = Camera(seed)
    for _ in range(6):
        camera.run(camera.chance.uniform(1, 4))
        camera.starve(camera.chance.uniform(0.3, 6))
    camera.run(4)
    assert camera.run(2) == 40
    assert camera.down.current is camera.track.layers[2]
