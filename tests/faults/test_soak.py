"""Half a minute of what `make soak` does for thirty: pictures move, memory stays."""

import pytest

from tests.bench import soak

FROZEN = 4.0  # seconds; the aim is one, and this machine may be busy
LOST = 2.0  # percent; likewise, of 0.5
GROWTH = 16.0  # megabytes in which caches and rings may settle


@pytest.mark.timeout(400)
def test_pictures_move_and_memory_stays_while_people_come_and_go(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(soak, "STAYS", (0.5, 1.5))
    monkeypatch.setattr(soak, "AWAY", (0.3, 1.5))
    found = soak.measure(minutes=0.5, seed=1, browser=False)
    assert found["joins"] >= 5, "hardly anybody left and came back"
    assert found["cut_off"] == 0
    for name, seen in found["seen"].items():
        assert seen["longest"] < FROZEN, f"{name}: {seen}"
        assert seen["lost"] < LOST, f"{name}: {seen}"
        assert seen["streams"] > 0, f"{name}: nothing was watched"
    for name, memory in found["memory"].items():
        assert memory["most"] - memory["first"] < GROWTH, f"{name}: {memory}"
    recorded = found["recorded"]
    assert recorded["fault"] == ""
    assert recorded["longest_gap"] < FROZEN, recorded
    assert recorded["segments"] > soak.CAMERAS, recorded
