"""Tests a new subscriber's time to the first video frame, in virtual time."""

import pytest

from signaling.sfu.allocator import VideoPreference
from tests.support.link_simulator import Call

pytestmark = pytest.mark.slow

SEEDS = range(20)


def first_picture(
    seed: int, delay: float, loss: float, known: bool = True, time: float = 2.0
) -> Call:
    """Runs a simulated call's start. If `known`, the downlink knows the round trip time."""
    call = Call(seed, rtx=True)
    for line in (call.down, call.up):
        line.delay, line.loss = delay, loss
    call.downlink.begin(2 * delay if known else 0.0, call.world.now)
    call.run(time)
    return call


def seconds(call: Call) -> float:
    return call.picture().start + call.picture().layers[0][0] - call.start


def test_first_frame_on_slow_lossy_link_usually_arrives_within_400_ms() -> None:
    calls = [first_picture(seed, 0.15, 0.05) for seed in SEEDS]
    times = sorted(seconds(call) for call in calls)
    # One way, one keyframe request, and a copy in the next round of upkeep.
    assert times[len(times) * 9 // 10] < 0.4, times
    unknowing = sorted(seconds(first_picture(seed, 0.15, 0.05, known=False)) for seed in SEEDS)
    assert times[-1] < unknowing[len(unknowing) // 2], (times, unknowing)


@pytest.mark.parametrize(("loss", "within"), [(0.0, 2.0), (0.05, 9.0)])
def test_video_on_high_latency_link_starts_at_lowest_layer_and_upgrades(loss: float, within: float):
    for seed in SEEDS[:5]:
        call = first_picture(seed, 0.15, loss, time=within)
        assert call.picture().layers[0][1] == 0
        assert call.layer() == 2, call.picture().layers


def test_low_latency_link_starts_at_top_layer() -> None:
    call = first_picture(1, 0.02, 0.0)
    assert call.picture().layers[0][1] == 2
    assert seconds(call) < 0.2
    assert call.changes(0, 2) == 1


def test_packets_are_duplicated_only_at_startup() -> None:
    call = first_picture(1, 0.15, 0.0)
    down = call.downlink.get("TR_0")
    assert down is not None
    doubled = down.resent
    assert 0 < doubled < 20
    call.run(5)
    assert down.resent == doubled


@pytest.mark.usefixtures("media_path")
@pytest.mark.parametrize("round_trip", [0.0, 0.3])
@pytest.mark.parametrize("wanted", [0, 1, 2])
@pytest.mark.parametrize("periods", [(6, 7, 8), (8, 7, 6), (7, 7, 7)])
def test_periodic_keyframes_are_used_when_publisher_ignores_requests(
    periods: tuple[int, ...], wanted: int, round_trip: float
) -> None:
    call = Call(rtx=True)
    call.cameras[0].periods = periods
    call.downlink.ready = False
    call.set_preference(VideoPreference(quality=wanted))
    call.run(5)
    call.downlink.begin(round_trip, call.world.now)
    call.run(4)
    assert seconds(call) < min(periods) + 0.1
    since_first, layer = call.picture().layers[-1]
    assert layer == wanted
    assert seconds(call) + since_first < periods[wanted] + 0.1
