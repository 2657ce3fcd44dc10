"""Tests that only listeners' cameras are recorded at low resolution."""

import pytest

from recording.speech import HOLD_NS, CameraChoice
from signaling.client.interface import RemoteTrack
from tests.bench import storage
from tests.bench.engines import ENGINES

TRACKS = [
    RemoteTrack(f"{person}-{source}", "video", source, f"{person}.laptop", "PA", "", 1, False)
    for person in ("an", "binh")
    for source in ("camera", "screen_share")
]


def test_cameras_of_people_not_on_high_resolution_list_get_low_resolution() -> None:
    assert CameraChoice().small(TRACKS, ["an"], 0) == {"binh-camera"}
    assert CameraChoice().small(TRACKS, None, 0) == set()


def test_speakers_camera_stays_high_resolution_for_hold_time_after_speech() -> None:
    choice = CameraChoice()
    choice.speaks("binh.phone", 0)
    assert choice.small(TRACKS, [], HOLD_NS - 1) == {"an-camera"}
    assert choice.small(TRACKS, [], HOLD_NS) == {"an-camera", "binh-camera"}


@pytest.mark.slow(slice=8)
@pytest.mark.interop
@pytest.mark.timeout(180)
@pytest.mark.parametrize("engine", ENGINES)
def test_listener_is_recorded_at_high_resolution_only_during_vote(engine: str) -> None:
    measured = storage.record(engine, cameras=3, phase=8)
    assert measured["vote"]["large"] == ["p0.phone", "p1.phone", "p2.phone"]
    assert measured["discussion"]["large"] == ["p0.phone", "p1.phone"]
    assert measured["discussion"]["small"] == 1
    assert (measured["gaps"], measured["fault"]) == (0, "")
