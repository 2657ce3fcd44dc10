"""Tests a subscriber's video and audio quality on simulated bad networks, in virtual time."""

import pytest

from signaling.sfu.allocator import VideoPreference
from tests.support.link_simulator import SIZES, Call, timeline

pytestmark = pytest.mark.slow(slice=13)


def call(seed: int = 1, cameras: int = 1, **line: float) -> Call:
    """Returns a simulated call with these downlink properties; delay and loss go both ways."""
    simulated = Call(seed, cameras)
    for name, value in line.items():
        setattr(simulated.down, name, value)
        if name in ("delay", "loss"):
            setattr(simulated.up, name, value)
    return simulated


def test_good_link_gets_full_quality() -> None:
    good = call()
    good.run(20)
    assert good.layer() == 2
    assert good.frames(1, 20) > 23
    assert good.sound_lost(1, 19) == 0
    assert not good.paused


@pytest.mark.parametrize("seed", [1, 2])
@pytest.mark.parametrize(
    ("loss", "burst", "frames", "sound", "layer"),
    [
        (0.03, 1, 21, 0.002, 2),
        (0.1, 1, 18, 0.01, 2),
        (0.1, 4, 17, 0.01, 2),
        (0.1, 10, 17, 0.01, 2),
        (0.2, 1, 17, 0.02, 2),
        (0.3, 1, 16, 0.06, 0),
    ],
)
def test_random_loss_keeps_video_and_audio_usable(
    seed: int, loss: float, burst: float, frames: float, sound: float, layer: int
) -> None:
    lossy = call(seed, loss=loss, burst=burst)
    lossy.run(25)
    assert lossy.frames(4, 25) >= frames, timeline(lossy, range(25))
    assert lossy.sound_lost(0, 24) <= sound
    assert lossy.layer() == layer
    assert lossy.changes(8, 25) <= 3, lossy.picture().layers
    assert not lossy.paused


def test_video_rarely_freezes_at_thirty_percent_loss() -> None:
    """Repeatedly NACKed packets are sent twice, before the client gives up on them."""
    stood = 0
    for seed in range(1, 8):
        lossy = call(seed, loss=0.3)
        lossy.run(60)
        stood += lossy.freeze(2, 58)
    assert stood <= 4


@pytest.mark.parametrize("properties", [{"delay": 0.15}, {"delay": 0.5}, {"jitter": 0.1}])
def test_delay_and_jitter_alone_do_not_reduce_quality(properties: dict[str, float]) -> None:
    slow = call(**properties)
    slow.run(20)
    assert slow.layer() == 2
    assert slow.frames(2, 20) > 23
    assert slow.changes(1, 20) == 0
    assert slow.sound_lost(1, 18) == 0


@pytest.mark.parametrize("seed", range(1, 6))
def test_sudden_jitter_is_not_mistaken_for_congestion(seed: int) -> None:
    walking = call(seed)
    walking.run(5)
    walking.down.delay += 0.02
    walking.down.jitter = 0.1
    walking.run(15)
    assert walking.layer() == 2
    assert walking.changes(1, 20) == 0
    assert walking.frames(6, 19) > 23, timeline(walking, range(20))


@pytest.mark.parametrize(("delay", "settled"), [(0.02, 4), (0.15, 4), (0.5, 6)])
def test_bitrate_adapts_to_200_kbit_and_recovers_within_ten_seconds(delay: float, settled: float):
    squeezed = call(delay=delay)
    squeezed.run(8)
    squeezed.down.rate = 200_000
    squeezed.down.longest_queue = 0
    squeezed.run(1 + 2 * delay)
    budget = squeezed.downlink.budget(squeezed.world.now)
    assert budget is not None
    assert budget < 200_000
    squeezed.run(20 - 1 - 2 * delay)
    squeezed.down.rate = None
    squeezed.run(15)
    assert squeezed.layer() == 2
    assert squeezed.reached(2, 28) < 10
    # While it lasts: a small fluent picture, and sound, without a queue that never ends.
    assert squeezed.frames(8 + settled, 28) > 9, timeline(squeezed, range(8, 28))
    assert squeezed.freeze(8 + settled, 28) == 0
    assert squeezed.sound_lost(8 + settled, 28) < 0.01
    assert squeezed.sound_lost(8, 28) < 0.1
    assert squeezed.changes(8 + settled, 28) == 0


@pytest.mark.parametrize(
    ("seed", "length", "line"),
    [
        (6, 12, {"loss": 0.03}),  # the feedback about two probes is lost
        (4, 20, {"depth": 2.0}),  # a probe begins before the end of the squeeze
        (7, 12, {"jitter": 0.05}),
        (7, 12, {"delay": 0.15}),
        (2, 12, {"delay": 0.5}),
    ],
)
def test_top_layer_returns_within_nine_seconds_despite_failed_probes(
    seed: int, length: int, line: dict[str, float]
) -> None:
    squeezed = call(seed, **line)
    squeezed.run(8)
    squeezed.down.rate = 200_000
    squeezed.run(length)
    squeezed.down.rate = None
    squeezed.run(12)
    assert squeezed.reached(2, 8 + length) < 9


@pytest.mark.parametrize("seed", [1, 2])
@pytest.mark.parametrize(
    ("rate", "depth", "layer"), [(600_000, 0.5, 1), (1_000_000, 0.2, 1), (300_000, 2.0, 0)]
)
def test_limited_link_settles_on_stable_layer(seed: int, rate: float, depth: float, layer: int):
    narrow = call(seed, rate=rate, depth=depth)
    narrow.run(40)
    assert narrow.layer() == layer
    assert narrow.changes(12, 40) <= 1, narrow.picture().layers
    assert narrow.frames(12, 40) > 11
    assert narrow.sound_lost(12, 38) < 0.01


def test_queueing_delay_stays_short_once_bandwidth_is_estimated() -> None:
    narrow = call(rate=600_000, depth=2.0)
    narrow.run(12)
    narrow.down.longest_queue = 0
    narrow.run(30)
    assert narrow.down.longest_queue < 0.4


def test_rate_policed_link_caps_bandwidth_estimate_and_keeps_media_usable() -> None:
    policed = call(rate=600_000, depth=0.06)
    policed.run(40)
    budget = policed.downlink.budget(policed.world.now)
    assert budget is not None
    assert budget < 650_000
    assert policed.frames(6, 40) > 10
    assert policed.sound_lost(4, 38) < 0.02


def test_slow_64_kbit_link_pauses_video_and_keeps_audio() -> None:
    thin = call(rate=64_000, delay=0.5)
    thin.run(40)
    assert thin.paused[-1][1:] == ("TR_0", True)
    # What was sent before the line was known takes long to run out: sound alone fills it.
    assert thin.sound_lost(16, 36) < 0.02


def test_media_resumes_within_second_after_long_outage() -> None:
    broken = call()
    broken.run(8)
    broken.down.down = broken.up.down = True
    broken.run(30)
    assert broken.paused == [(broken.paused[0][0], "TR_0", True)]
    broken.down.down = broken.up.down = False
    broken.run(12)
    assert broken.paused[-1][1:] == ("TR_0", False)
    assert broken.picture().shown[39] > 15, timeline(broken, range(36, 45))
    assert broken.layer() == 2
    assert broken.sound_lost(39, 49) == 0


@pytest.mark.parametrize("seconds", [0.7, 1.3, 1.7])
def test_a_short_outage_is_not_mistaken_for_congestion(seconds: float) -> None:
    broken = call()
    broken.run(10 - seconds)
    broken.down.down = broken.up.down = True
    broken.run(seconds)
    broken.down.down = broken.up.down = False
    broken.run(4)
    assert broken.frames(11, 13) > 20, timeline(broken, range(8, 14))
    assert broken.layer() == 2


def test_video_resumes_after_outage_without_audio_traffic() -> None:
    quiet = call()
    quiet.downlink.set_preference("TR_a", VideoPreference(disabled=True))
    quiet.run(8)
    quiet.down.down = quiet.up.down = True
    quiet.run(10)
    quiet.down.down = quiet.up.down = False
    quiet.run(12)
    assert quiet.frames(22, 30) > 15, timeline(quiet, range(16, 30))


@pytest.mark.parametrize("delay", [0.2, 0.5])
def test_latency_increase_is_not_mistaken_for_congestion(delay: float) -> None:
    moved = call()
    moved.run(8)
    moved.down.delay = delay
    moved.run(20)
    assert moved.layer() == 2
    assert moved.changes(1, 28) == 0
    assert moved.frames(9, 28) > 22


def test_small_tiles_stay_smooth_while_large_tile_gets_spare_bandwidth() -> None:
    cell = call(cameras=6, rate=1_500_000)
    for index in range(6):
        width, height = SIZES[2] if index == 5 else SIZES[0]
        cell.set_preference(VideoPreference(width=width, height=height), index)
    cell.downlink.speaking({"TR_2"})
    cell.run(30)
    assert [cell.layer(index) for index in range(6)] == [0, 0, 0, 0, 0, 1]
    for index in range(6):
        assert cell.frames(12, 30, index) > 10
    assert cell.sound_lost(6, 28) < 0.01


def test_low_bandwidth_pauses_some_videos_but_not_speakers() -> None:
    cell = call(cameras=6, rate=330_000)
    for index in range(6):
        cell.set_preference(VideoPreference(width=320, height=180), index)
    cell.downlink.speaking({"TR_4"})
    cell.run(30)
    is_paused = {sid: paused for _, sid, paused in cell.paused}
    assert not is_paused.get("TR_4", False)
    assert cell.frames(12, 30, 4) > 10
    assert sum(is_paused.values()) >= 2
    shown = [index for index in range(6) if not is_paused.get(f"TR_{index}", False)]
    for index in shown:
        assert cell.frames(15, 30, index) > 5
    assert cell.sound_lost(8, 28) < 0.01


def test_requested_frame_rate_is_respected() -> None:
    calm = call()
    calm.set_preference(VideoPreference(frames=12))
    calm.run(15)
    assert 10 < calm.frames(6, 15) < 14
    calm.set_preference(VideoPreference(frames=6))
    calm.run(10)
    assert 5 < calm.frames(17, 25) < 7
    calm.set_preference(VideoPreference())
    calm.run(10)
    assert calm.frames(27, 35) > 23
    assert calm.layer() == 2


def test_viewer_falls_back_within_second_when_top_video_layer_stops() -> None:
    camera = call()
    camera.run(5)
    camera.cameras[0].silent.add(2)
    camera.run(5)
    (at, layer) = camera.picture().layers[-1]
    assert layer == 1
    assert at - 5 <= 1.05
    camera.cameras[0].silent.clear()
    camera.run(3)
    assert camera.layer() == 2


@pytest.mark.parametrize("seed", [1, 3])
def test_bitrate_adapts_without_transport_wide_feedback(seed: int):
    old = Call(seed, feedback=False)
    old.run(5)
    old.down.rate = 300_000
    old.run(45)
    assert old.layer() == 0
    assert old.frames(10, 50) > 5, timeline(old, range(50))
    assert old.changes(10, 50) <= 4, old.picture().layers


def test_recorder_gets_top_layer_despite_reported_loss() -> None:
    recorder = call(loss=0.3)
    recorder.downlink.unlimited = True
    recorder.run(15)
    assert recorder.layer() == 2
    assert not recorder.paused
