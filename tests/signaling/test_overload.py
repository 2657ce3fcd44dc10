"""Overload tracking of the engine and the recorder."""

from signaling.shared.overload import MIN_DURATION, OverloadTracker


def test_bursts_are_no_news_and_what_lasts_is_dated_by_its_end() -> None:
    overload = OverloadTracker()
    for second in range(100):
        overload.update(second % MIN_DURATION != 0, second)
    assert overload.ago(100) is None
    for second in range(100, 200):
        overload.update(second <= 130, second)
    assert overload.ago(200) == 70
