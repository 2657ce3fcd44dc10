"""A slip is printed once, and lengths agree with the clock times beside them."""

import pytest

from tests.server.session.record.two_sittings import begun, broken_off, summoned
from tests.support.hall import people
from tests.support.meeting import START
from tests.support.scored import closed
from tests.support.sealed import sealed_texts


def test_removal_by_a_slip_is_stated_once_in_the_annex() -> None:
    m = begun().give("p01", "remove", person="p06", reason="Bấm nhầm").wait(60)
    minutes, report = sealed_texts(closed(m.give("p01", "readmit", person="p06").connect("p06")))
    body, _, annex = minutes.partition("PHỤ LỤC")
    assert [part.count("Bấm nhầm") for part in (body, annex, report)] == [0, 1, 0]


def test_early_opening_is_the_difference_of_the_clock_times() -> None:
    m = summoned().gather(*people(1, 6))
    m.now = START.replace(minute=25, second=20)
    minutes, _ = sealed_texts(broken_off(m.open()))
    assert "19 giờ 25" in minutes
    assert "sớm 5 phút so với giờ triệu tập (19 giờ 30)" in minutes


@pytest.mark.parametrize(("second", "is_said"), [(10, True), (50, False)])
def test_report_explains_a_length_that_is_less_than_the_clock_shows(
    second: int, is_said: bool
) -> None:
    m = summoned().gather(*people(1, 6))
    m.now = START.replace(second=30)
    m.open().now = START.replace(minute=50, second=second)
    _, report = sealed_texts(broken_off(m))
    assert ("(19 phút làm việc). Số phút được làm tròn xuống." in report) == is_said
    assert ("làm tròn" in report) == is_said
