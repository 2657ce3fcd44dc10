"""What engine and recorder tell of their overload."""

from signaling.shared.overload import LASTS, Overload


def test_bursts_are_no_news_and_what_lasts_is_dated_by_its_end() -> None:
    overload = Overload()
    for second in range(100):
        overload.look(second % LASTS != 0, second)
    assert overload.ago(100) is None
    for second in range(100, 200):
        overload.look(second <= 130, second)
    assert overload.ago(200) == 70
