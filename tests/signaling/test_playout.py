"""Tests that video on a lossy link is repaired before it is played, in virtual time."""

import pytest

from signaling.sfu.playout import HOLD, LONGEST, PlayoutDelay
from tests.support.link_simulator import Call, timeline

pytestmark = pytest.mark.slow


def lossy(
    loss: float, burst: float = 1, delay: float = 0.02, cameras: int = 1, rtx: bool = True
) -> Call:
    """Returns a call with cameras of two layers, whose link begins to lose packets at 2 s."""
    call = Call(1, cameras, rtx=rtx)
    for camera in call.cameras:
        camera.silent.add(2)
    call.down.delay = call.up.delay = delay
    call.run(2)
    call.down.loss = call.up.loss = loss
    call.down.burst = burst
    return call


@pytest.mark.parametrize(
    ("loss", "burst", "delay", "cameras", "frames"),
    [
        (0.03, 1, 0.02, 1, 23.8),
        (0.1, 1, 0.02, 1, 23.8),
        (0.05, 4, 0.02, 1, 23.5),
        (0.05, 1, 0.15, 1, 23.3),
        (0.08, 1, 0.02, 3, 23.7),
    ],
)
def test_loss_costs_hardly_any_of_24_frames_a_second(
    loss: float, burst: float, delay: float, cameras: int, frames: float
) -> None:
    call = lossy(loss, burst, delay, cameras)
    call.run(15)
    for camera in range(cameras):
        assert call.frames(6, 16, camera) >= frames, timeline(call, range(16))
        assert call.picture(camera).delay <= LONGEST


@pytest.mark.usefixtures("media_path")
def test_video_is_repaired_once_when_no_nack_arrives() -> None:
    call = lossy(0.05)
    call.run(3)
    down = call.downlink.get("TR_0")
    assert down is not None
    call.up.loss, call.viewer.nacks = 0, False
    resent, packets = down.resent, down.packets
    call.run(9)
    assert call.frames(6, 13) > 23.5, timeline(call, range(14))
    assert down.resent - resent < 0.075 * (down.packets - packets)


def test_delay_comes_and_goes_with_the_loss() -> None:
    call = lossy(0.05)
    assert call.picture().delay == 0
    for loss, seconds, delayed in ((0.05, 4, True), (0, 5, True), (0, HOLD, False), (0.1, 2, True)):
        call.down.loss = loss
        call.run(seconds)
        assert (call.picture().delay > 0.01) == delayed, call.time


def test_header_does_not_change_for_a_client_without_rtx() -> None:
    """SRTP must never encrypt two different packets under one number."""
    call = lossy(0.1, rtx=False)
    call.run(4)
    assert call.picture().delay == 0


def test_shallow_buffer_still_lowers_the_layer() -> None:
    call = lossy(0.05)
    call.run(3)
    call.down.rate, call.down.depth = 300_000, 0.03
    call.run(15)
    assert call.layer() == 0
    assert call.frames(10, 19) > 11, timeline(call, range(20))
    assert call.sound_lost(10, 19) < 0.02


@pytest.mark.parametrize(
    ("step", "interval", "round_trip"),
    [(0, 0.1, 0.05), (1, 4, 0.05), (1, 0.1, 1)],
    ids=["one packet", "rare loss", "too far for a repair"],
)
def test_video_is_not_delayed_in_vain(step: int, interval: float, round_trip: float) -> None:
    delay = PlayoutDelay()
    for index in range(10):
        delay.on_nack((index * step,), round_trip, index * interval)
    assert delay.seconds == 0
