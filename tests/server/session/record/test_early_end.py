"""Nobody is absent without a reason from a session for 19:30 that ends before 19:32."""

from server.oversight.desk.figures import compute_figures
from server.oversight.portal.attendance import attendance_chart
from server.session.record.record import SessionRecord
from tests.server.session.record.absentees import (
    LAST,
    MINUTE,
    assert_score_is_verified,
    attendance_points,
    verdict_points,
)
from tests.support.hall import people
from tests.support.meeting import Meeting, meeting
from tests.support.scored import closed, concluded
from tests.support.sealed import sealed_texts


def begun_early() -> Meeting:
    """Returns the session at 19:20."""
    m = meeting(official=7, probationary=0, mode="online").gather(*people(1, 6))
    return m.open().roll_call().to_items()


def assert_last_is_no_absentee(m: Meeting) -> None:
    minutes, report = sealed_texts(m)
    assert "Vắng không lý do: không." in minutes
    assert (
        f"không tính vắng do hội nghị kết thúc trước hoặc ngay sau giờ triệu tập: đồng chí {LAST}."
        in minutes
    )
    assert "Vắng không lý do" not in minutes.partition("PHỤ LỤC")[2] + report + verdict_points(m)
    assert "vắng không lý do 0. Có 1 đảng viên không dự, không tính vắng" in report
    figures = compute_figures(m.state)
    assert (figures.unexcused, figures.uncounted, figures.roll.absent) == ([], 1, {})
    (row,) = (row for row in attendance_chart(SessionRecord(m.state)).members if row.name == LAST)
    assert [absence.cause for absence in row.absences] == ["not_counted"]


def test_nobody_is_unexcused_if_the_session_ends_before_its_time() -> None:
    m = closed(begun_early())
    assert_last_is_no_absentee(m)
    assert attendance_points(m) == 3  # for 6 of 7
    assert_score_is_verified(m)


def test_nobody_is_unexcused_if_the_session_is_broken_off_before_its_time() -> None:
    assert_last_is_no_absentee(begun_early().wait(MINUTE).give("p01", "abandon", reason="Mất điện"))


def test_minutes_do_not_change_when_the_summoned_time_passes_while_they_are_read() -> None:
    m = concluded(begun_early()).give("p01", "read-minutes").wait(20 * MINUTE).drop("p06")
    m.connect("p06").give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    assert_last_is_no_absentee(m.give("p01", "close"))


def test_nobody_is_unexcused_if_the_session_ends_before_they_are_late() -> None:
    m = closed(begun_early().wait(10 * MINUTE + 8))
    assert_last_is_no_absentee(m)
    assert_score_is_verified(m)


def test_early_session_that_lasts_until_members_are_late_has_absentees() -> None:
    m = closed(begun_early().wait(12 * MINUTE))
    assert f"Vắng không lý do: đồng chí {LAST}." in sealed_texts(m)[0]
    assert attendance_points(m) == 1
    assert_score_is_verified(m)


def test_chair_is_told_whom_an_end_now_would_leave_unexcused() -> None:
    m = begun_early()
    assert m.view("p01").unexcused == []
    m.wait(15 * MINUTE).drop("p06")
    assert (m.view("p01").unexcused, m.view("p04").unexcused) == ([LAST], [])
    assert m.connect("p07").wait(5).connect("p06").view("p01").unexcused == []
