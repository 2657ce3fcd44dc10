"""Overload tracking of the engine and the recorder."""

from signaling.shared.overload import MIN_DURATION, OverloadTracker


def test_only_sustained_overload_is_reported_with_its_end_time() -> None:
    overload = OverloadTracker()
    for second in range(100):
        overload.update(second % MIN_DURATION != 0, second)
    assert overload.ago(100) is None
    for second in range(100, 200):
        overload.update(second <= 130, second)
    assert overload.ago(200) == 70
