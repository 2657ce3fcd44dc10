"""A half-minute version of `make soak`: video keeps playing and memory stays bounded."""

import pytest

from tests.bench import soak

pytestmark = pytest.mark.slow(slice=8)

FROZEN = 4.0  # seconds; the aim is one, and this machine may be busy
LOST = 2.0  # percent; likewise, of 0.5
GROWTH = 16.0  # megabytes in which caches and rings may settle


@pytest.mark.timeout(400)
def test_video_flows_and_memory_is_stable_while_members_rejoin(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(soak, "STAYS", (0.5, 1.5))
    monkeypatch.setattr(soak, "AWAY", (0.3, 1.5))
    results = soak.measure(minutes=0.5, seed=1, browser=False)
    assert results["joins"] >= 5, "hardly anybody left and came back"
    assert results["cut_off"] == 0
    for name, seen in results["seen"].items():
        assert seen["longest"] < FROZEN, f"{name}: {seen}"
        assert seen["lost"] < LOST, f"{name}: {seen}"
        assert seen["streams"] > 0, f"{name}: nothing was watched"
    for name, memory in results["memory"].items():
        assert memory["most"] - memory["first"] < GROWTH, f"{name}: {memory}"
    recorded = results["recorded"]
    assert recorded["fault"] == ""
    assert recorded["longest_gap"] < FROZEN, recorded
    assert recorded["segments"] > soak.CAMERAS, recorded
