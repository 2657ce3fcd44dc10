"""How soon a newcomer sees the first picture, in virtual time with seeds: Downlink as it is."""

from __future__ import annotations

import pytest

from signaling.sfu.preferences import VideoPreference
from tests.support.link_simulator import Call

SEEDS = range(20)


def first_picture(
    seed: int, delay: float, loss: float, known: bool = True, time: float = 2.0
) -> Call:
    """A call over that line; `known`: the handshake has told how long its way is."""
    call = Call(seed, rtx=True)
    for line in (call.down, call.up):
        line.delay, line.loss = delay, loss
    call.downlink.begin(2 * delay if known else 0.0, call.world.now)
    call.run(time)
    return call


def seconds(call: Call) -> float:
    return call.picture().start + call.picture().layers[0][0] - call.start


def test_on_a_long_lossy_link_the_first_picture_does_not_wait_for_repairs() -> None:
    calls = [first_picture(seed, 0.15, 0.05) for seed in SEEDS]
    times = sorted(seconds(call) for call in calls)
    # One way, one keyframe request, and a copy in the next round of upkeep.
    assert times[len(times) * 9 // 10] < 0.4, times
    unknowing = sorted(seconds(first_picture(seed, 0.15, 0.05, known=False)) for seed in SEEDS)
    assert times[-1] < unknowing[len(unknowing) // 2], (times, unknowing)


@pytest.mark.parametrize(("loss", "within"), [(0.0, 2.0), (0.05, 9.0)])
def test_the_picture_grows_once_it_is_seen(loss: float, within: float) -> None:
    for seed in SEEDS[:5]:
        call = first_picture(seed, 0.15, loss, time=within)
        assert call.picture().layers[0][1] == 0
        assert call.layer() == 2, call.picture().layers


def test_a_short_link_shows_the_full_picture_at_once() -> None:
    call = first_picture(1, 0.02, 0.0)
    assert call.picture().layers[0][1] == 2
    assert seconds(call) < 0.2
    assert call.changes(0, 2) == 1


def test_nothing_is_sent_twice_after_the_beginning() -> None:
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
def test_no_keyframe_of_a_camera_that_ignores_requests_is_missed(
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
