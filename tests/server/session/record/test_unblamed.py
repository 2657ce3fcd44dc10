"""Chart, figures and the totals over sittings blame nobody for a wait or for our outage."""

from datetime import timedelta

import pytest

from server.oversight.desk.anomalies import AnomalyThresholds, figure_grounds
from server.oversight.desk.figures import compute_figures
from server.oversight.portal.attendance import attendance_chart
from server.session.record.record import SessionRecord
from tests.server.session.record.points import officers_points
from tests.server.session.record.two_sittings import MINUTE, begun, broken_off, summoned
from tests.support import callers
from tests.support.evidence import faults
from tests.support.hall import people
from tests.support.meeting import Meeting
from tests.support.scored import closed
from tests.support.sealed import sealed_texts

SIX = people(1, 6)


def chart_causes(m: Meeting, name: str) -> list[str]:
    (member,) = (
        row for row in attendance_chart(SessionRecord(m.state)).members if row.name == name
    )
    return [absence.cause for absence in member.absences]


def rings_in_vain(m: Meeting, person: str) -> Meeting:
    callers.dial(m.wait(10 * MINUTE), person).wait(5 * MINUTE)
    return callers.hang_up(m, person).wait(10 * MINUTE)


def test_chart_shows_no_new_loss_after_a_failed_wait() -> None:
    m = broken_off(rings_in_vain(begun().drop("p06"), "p06"))
    assert chart_causes(m, "Đảng viên 06") == ["disconnected", "awaiting_admission", "not_present"]


def test_chart_shows_one_arrival_of_a_latecomer_who_first_waited() -> None:
    m = rings_in_vain(begun(), "p07").connect("p07").check_in("p07")
    causes = chart_causes(broken_off(m.wait(MINUTE)), "Đảng viên 07")
    assert causes == ["not_present", "awaiting_admission", "late"]


def test_minutes_state_absences_and_waits_in_order_of_time() -> None:
    minutes = sealed_texts(broken_off(rings_in_vain(begun().drop("p06"), "p06")))[0]
    places = [minutes.index(words) for words in ("mất kết nối", "cuộc gọi chờ", "vẫn không có mặt")]
    assert places == sorted(places)


def after_an_outage(earlier: Meeting | None = None) -> Meeting:
    m = summoned(earlier)
    m.now = m.state.starts_at - timedelta(minutes=5)
    m.server_down(20 * MINUTE).gather(*SIX).wait(MINUTE)
    return m.open().roll_call().to_items()


@pytest.mark.parametrize("sitting", [1, 2])
def test_outage_at_the_start_of_any_sitting_leaves_nobody_unexcused(sitting: int) -> None:
    if sitting == 1:
        m = closed(begun(broken_off(after_an_outage())))
    else:
        m = closed(after_an_outage(broken_off(begun())))
    report = sealed_texts(m)[1]
    assert "Không dự lần nào, không tính vắng: đồng chí Đảng viên 07." in report
    assert "được tính là vắng không lý do" not in report
    assert compute_figures(m.state).unexcused == []
    assert faults(m.entries) == []


def test_attendee_whom_another_sitting_kept_out_is_named_as_such() -> None:
    earlier = broken_off(rings_in_vain(begun(), "p07"))
    m = closed(begun(earlier).connect("p07").check_in("p07"))
    assert "Không tính vắng ở lần họp 1: đồng chí Đảng viên 07." in sealed_texts(m)[1]


def test_low_attendance_says_how_many_are_not_absent() -> None:
    m = broken_off(rings_in_vain(begun(official=8), "p07"))
    limits = AnomalyThresholds.from_rules(m.state.rules)
    point = figure_grounds(compute_figures(m.state), [], limits)[0]
    assert point.sentence.endswith("85%. Trong số không dự, 1 đồng chí không tính vắng.")


def test_members_whom_an_outage_cut_off_have_not_left() -> None:
    m = begun().wait(10 * MINUTE).server_down(5 * MINUTE).alive(*people(1, 4))
    assert compute_figures(broken_off(m.wait(10 * MINUTE)).state).left == []


@pytest.mark.parametrize(("seconds", "is_point"), [(5, False), (90, True)])
def test_seconds_of_reconnecting_are_no_point(seconds: int, is_point: bool) -> None:
    m = closed(begun().server_down(5 * MINUTE).wait(seconds).alive(*SIX))
    minutes, report = sealed_texts(m)
    assert "Khi máy chủ chạy lại" in minutes
    assert ("Khi máy chủ chạy lại" in report) == is_point
    assert ("record.rejoining" in {point.key for point in officers_points(m)}) == is_point
