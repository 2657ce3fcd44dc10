"""Tests what is said beside an absence that the log cannot be sure of."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.oversight.desk.figures import compute_figures
from server.session.log.stages import Stage
from server.session.record.record import SessionRecord
from server.session.view.closing_check import closing_check
from tests.server.session.record.absentees import assert_score_is_verified, verdict_points
from tests.server.session.record.points import officers_points
from tests.support.hall import people
from tests.support.meeting import Meeting, convened
from tests.support.scored import closed
from tests.support.sealed import sealed_texts
from tests.support.sites import with_devices

ONLINE = people(1, 6)
MAY_HAVE_TRIED = "không tính vắng vì có thể đã thử vào họp lúc máy chủ không chạy"
HALL_UNSEEN = "Không ghi nhận được kết nối nào từ phòng họp, và không đảng viên nào được điểm danh"


def without_last_member(mode: str) -> Meeting:
    """Returns a session at 19:40, ten minutes after its summoned time."""
    m = Meeting(convened(official=7, probationary=0, mode=mode)).gather(*ONLINE)
    m.open().roll_call().to_items()
    return m.wait((m.state.starts_at + timedelta(minutes=10) - m.now).total_seconds())


def review_of(m: Meeting):
    return closing_check(SessionRecord(replace(m.state, stage=Stage.CONCLUDING)))


def point_on_absence(m: Meeting) -> str:
    return next(str(p.sentence) for p in officers_points(m) if p.key == "record.unexcused")


def annex_row(minutes: str) -> str:
    return next(line for line in minutes.splitlines() if "7 · Đảng viên 07" in line)


def line_after_absence(document: str) -> str:
    return document.partition("Vắng không lý do: ")[2].splitlines()[1]


@pytest.mark.parametrize(("seconds", "is_blamed"), [(119, True), (120, False)])
def test_nobody_is_blamed_whom_a_later_outage_may_have_kept_out(seconds: int, is_blamed: bool):
    m = closed(without_last_member("online").server_down(seconds).alive(*ONLINE).wait(60))
    minutes, report = sealed_texts(m)
    for document in (minutes, report):
        assert (MAY_HAVE_TRIED in document) != is_blamed
    assert ("Vắng không lý do" in annex_row(minutes)) == is_blamed
    assert ("Vắng không lý do" in verdict_points(m)) == is_blamed
    assert any(line.forfeited for line in m.state.work.score.lines) == is_blamed
    assert bool(compute_figures(m.state).unexcused) == is_blamed
    assert_score_is_verified(m)


@pytest.mark.parametrize(("seconds", "names"), [(119, []), (120, ["Đảng viên 07"])])
def test_review_names_the_outage_and_whom_it_excuses(seconds: int, names: list[str]):
    m = without_last_member("online")
    stopped_at = m.now
    review = review_of(m.server_down(seconds).alive(*ONLINE).wait(60))
    assert review.excused_by_outage == names
    assert bool(review.never_counted) != bool(names)
    [outage] = review.outages
    assert (outage.since, outage.until) == (stopped_at, stopped_at + timedelta(seconds=seconds))


def test_review_names_who_is_not_yet_due():
    m = Meeting(convened(official=7, probationary=0, mode="online")).gather(*ONLINE)
    assert review_of(m.open().roll_call().to_items()).not_yet_due == ["Đảng viên 07"]


def test_annex_and_score_state_the_doubt_about_an_unseen_hall():
    minutes, report = sealed_texts(closed(without_last_member("hybrid")))
    doubt = "không rõ người vắng có đến phòng họp hay không"
    assert doubt in annex_row(minutes).lower()
    assert f"có vắng không lý do, {doubt}" in report


@pytest.mark.parametrize(
    ("mode", "devices", "is_anybody_seated", "is_stated"),
    [
        ("hybrid", (), False, True),
        ("hybrid", ("main-device",), False, False),
        ("hybrid", (), True, False),
        ("online", (), False, False),
    ],
)
def test_hall_without_device_or_check_in_is_stated_beside_the_absences(
    mode: str, devices: tuple[str, ...], is_anybody_seated: bool, is_stated: bool
):
    m = with_devices(without_last_member(mode), *devices)
    if is_anybody_seated:
        m.give("p01", "check-in", **m.check_in_of("p01"), in_room=True)
    for document in sealed_texts(m.wait(60)):
        assert (HALL_UNSEEN in line_after_absence(document)) == is_stated
    assert (HALL_UNSEEN in point_on_absence(m)) == is_stated
    assert review_of(m).hall_unseen == is_stated
