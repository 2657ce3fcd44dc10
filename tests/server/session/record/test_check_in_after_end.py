"""A member who is checked in after the work has stopped is never said not to have been."""

import pytest

from server.oversight.desk.figures import compute_figures
from tests.server.session.law.scripted import after, timed_out
from tests.server.session.record.absentees import verdict_points
from tests.support.sealed import sealed_texts

CHAIR_LOST = "report, at 20:30, drop p01"
END = "at 20:46, p03 end-leaderless"
CHECKED_IN = "Đảng viên 05 được điểm danh lúc 20 giờ 36, khi hội nghị đã ngừng làm việc"


@pytest.mark.parametrize(
    ("steps", "until", "has_waited"),
    [
        ("at 20:36, connect p05, later 1, attend p05", "46", False),
        ("at 20:36, connect p05, attend p05", "46", False),
        ("at 20:36, connect p05, attend p05, at 20:41, drop p05", "41", False),
        ("at 20:32, connect p05, at 20:36, attend p05", "46", True),
    ],
)
def test_check_in_without_a_chair_is_stated_with_the_wait_for_one(
    steps: str, until: str, has_waited: bool
) -> None:
    m = after(f"online no-deputy: {CHAIR_LOST}, {steps}, {END}")
    minutes, report = sealed_texts(m)
    points = verdict_points(m)
    sentence = f"{CHECKED_IN}; chờ người chủ trì từ 20 giờ 36 đến 20 giờ {until}."
    assert sentence in minutes
    assert sentence in report
    assert f"chờ người chủ trì từ 20:36 đến 20:{until}." in points
    for words in (minutes, report, points):
        assert "không được điểm danh" not in words
        assert ("đã kết nối, chưa điểm danh" in words) == has_waited
    assert "Vắng không lý do: đồng chí Đảng viên 06." in minutes
    assert "Có 1 đảng viên được điểm danh khi hội nghị đã ngừng làm việc" in report
    assert compute_figures(m.state).kept_out == 1


def test_member_who_only_waits_meanwhile_stays_never_checked_in() -> None:
    steps = "at 20:36, connect p05 p06, attend p05"
    minutes, _ = sealed_texts(after(f"online no-deputy: {CHAIR_LOST}, {steps}, {END}"))
    assert "Đã kết nối hoặc xin vào họp nhưng chưa điểm danh: đồng chí Đảng viên 06." in minutes
    assert "khi hội nghị đã ngừng làm việc: đồng chí Đảng viên 05." in minutes


def test_wait_that_began_before_the_approval_ends_in_no_check_in_after_it() -> None:
    approval = "concluded, at 20:00, connect p05, at 20:10, read-minutes, agree-minutes"
    m = after(f"online: {approval}, at 20:36")
    assert m.outcome("attend p05") == "work_has_ended"
    minutes, _ = sealed_texts(timed_out(m))
    assert "Đã kết nối hoặc xin vào họp nhưng chưa điểm danh: đồng chí Đảng viên 05." in minutes
