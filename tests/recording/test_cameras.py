"""Listeners' cameras are recorded small, and nothing else is."""

import pytest

from recording.cameras import HOLD_NS, CameraChoice
from signaling.client.interface import RemoteTrack
from tests.bench import storage
from tests.bench.engines import ENGINES

TRACKS = [
    RemoteTrack(f"{person}-{source}", "video", source, f"{person}.laptop", "PA", "", 1, False)
    for person in ("an", "binh")
    for source in ("camera", "screen_share")
]


def test_only_the_cameras_of_people_not_named_are_small() -> None:
    assert CameraChoice().small(TRACKS, ["an"], 0) == {"binh-camera"}
    assert CameraChoice().small(TRACKS, None, 0) == set()


def test_speaking_into_any_device_keeps_the_camera_large_through_a_pause() -> None:
    choice = CameraChoice()
    choice.speaks("binh.phone", 0)
    assert choice.small(TRACKS, [], HOLD_NS - 1) == {"an-camera"}
    assert choice.small(TRACKS, [], HOLD_NS) == {"an-camera", "binh-camera"}


@pytest.mark.interop
@pytest.mark.timeout(180)
@pytest.mark.parametrize("engine", ENGINES)
def test_a_listener_is_large_only_during_the_vote_and_nothing_is_missing(engine: str) -> None:
    found = storage.record(engine, cameras=3, phase=8)
    assert found["vote"]["large"] == ["p0.phone", "p1.phone", "p2.phone"]
    assert found["discussion"]["large"] == ["p0.phone", "p1.phone"]
    assert found["discussion"]["small"] == 1
    assert (found["gaps"], found["fault"]) == (0, "")
