"""A phone that pauses for a moment has its video back at once. Simulated, in virtual time."""

import random
from collections import deque

import pytest

from tests.support.link_simulator import Call, timeline

STEP = 0.005  # seconds between two reads of the socket
RESUMES = 4  # the second of the call at which the pause ends
SMALL_BUFFER = 230  # packets in 256 kB
KINDS = ("stops", "stops twice", "reads slowly", "overflows", "loses all", "sends no feedback")


class Phone:
    """Puts a socket buffer before the viewer, which reads `speed` packets a second from it."""

    def __init__(self, call: Call, room: int) -> None:
        self.speed = 2000.0
        self._credit, self._room = 0.0, room
        self._buffer: deque[bytes] = deque()
        self._read = call.viewer.on_rtp
        call.viewer.on_rtp = self._receive
        call.world.every(STEP, self._step)

    def _receive(self, data: bytes) -> None:
        if len(self._buffer) < self._room:
            self._buffer.append(data)

    def _step(self) -> None:
        self._credit = self._credit % 1 + self.speed * STEP
        for _ in range(min(int(self._credit), len(self._buffer))):
            self._read(self._buffer.popleft())


def paused(kind: str, seconds: float, seed: int) -> Call:
    """Returns a call of about 260 packets a second, at the end of a pause."""
    call, chance = Call(seed, rtx=seed % 2 == 0), random.Random(seed)
    call.down.delay = call.up.delay = chance.uniform(0.005, 0.06)
    phone = Phone(call, room=SMALL_BUFFER if kind == "overflows" else 5000)
    call.run(RESUMES - seconds - chance.uniform(0, 0.1))
    call.down.down = kind == "loses all"
    call.up.down = kind in ("loses all", "sends no feedback")
    if not call.up.down:
        phone.speed = chance.uniform(15, 80) if kind == "reads slowly" else 0
    if kind == "stops twice":
        call.run(seconds / 2)
        phone.speed = 2000
        call.run(STEP)
        phone.speed, seconds = 0, seconds / 2
    call.run(seconds)
    phone.speed = chance.uniform(2000, 6000)
    call.down.down = call.up.down = False
    return call


def assert_video_is_back(call: Call) -> None:
    """Half of the frames in the first second; from then on all of them, in the largest layer."""
    call.run(1)
    assert call.downlink.budget(call.world.now) is None
    assert call.layer() == 2
    call.run(2.5)
    assert call.frames(RESUMES, RESUMES + 1) >= 12, timeline(call, range(8))
    assert call.frames(RESUMES + 1, RESUMES + 3) >= 22, timeline(call, range(8))
    assert call.layer() == 2


@pytest.mark.parametrize("kind", ["reads slowly", "loses all"])
def test_video_is_back_at_once_after_a_pause(kind: str) -> None:
    assert_video_is_back(paused(kind, 1.5, seed=2))


@pytest.mark.slow(slice=7)
@pytest.mark.parametrize("seed", [1, 2, 3])
@pytest.mark.parametrize("seconds", [0.2, 0.5, 1, 1.5, 2])
@pytest.mark.parametrize("kind", KINDS)
def test_video_is_back_at_once_after_any_pause(kind: str, seconds: float, seed: int) -> None:
    assert_video_is_back(paused(kind, seconds, seed))


@pytest.mark.slow(slice=7)
@pytest.mark.parametrize("jitter", [0, 0.1])
@pytest.mark.parametrize("rate", [200_000, 600_000, 1_200_000])
def test_a_link_that_stays_slow_after_a_pause_keeps_its_budget(rate: int, jitter: float) -> None:
    call = paused("reads slowly", 1, seed=1)
    call.down.rate, call.down.jitter = rate, jitter
    call.run(2.5)
    for _ in range(40):
        call.run(0.1)
        assert call.downlink.budget(call.world.now) is not None
