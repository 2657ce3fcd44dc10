"""Overload tracking of the engine and the recorder."""

from signaling.shared.overload import MIN_DURATION, OverloadTracker


def test_overload_tracker_ignores_brief_overload_and_dates_sustained_one() -> None:
    overload = OverloadTracker()
    for second in range(100):
        overload.update(second % MIN_DURATION != 0, second)
    assert overload.ago(100) is None
    for second in range(100, 200):
        overload.update(second <= 130, second)
    assert overload.ago(200) == 70
