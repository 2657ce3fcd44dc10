"""Tests what is said beside an absence that the log cannot be sure of."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.session.log.stages import Stage
from server.session.record.record import SessionRecord
from server.session.view.closing_check import closing_check
from tests.server.session.record.points import officers_points
from tests.support.hall import people
from tests.support.meeting import Meeting, convened
from tests.support.sealed import sealed_texts
from tests.support.sites import with_devices

ONLINE = people(1, 4)
NOBODY_COULD_ENTER = "Không ai vào họp trực tuyến được từ 19 giờ 40 đến 19 giờ 42"
HALL_UNSEEN = "Không ghi nhận được kết nối nào từ phòng họp, và không đảng viên nào được điểm danh"


def without_fifth_member(mode: str) -> Meeting:
    """Returns a session at 19:40, ten minutes after its summoned time."""
    m = Meeting(convened(official=5, probationary=0, mode=mode)).gather(*ONLINE)
    m.open().roll_call().to_items()
    return m.wait((m.state.starts_at + timedelta(minutes=10) - m.now).total_seconds())


def review_of(m: Meeting):
    return closing_check(SessionRecord(replace(m.state, stage=Stage.CONCLUDING)))


def point_on_absence(m: Meeting) -> str:
    return next(str(p.sentence) for p in officers_points(m) if p.key == "record.unexcused")


def line_after_absence(document: str) -> str:
    return document.partition("Vắng không lý do: ")[2].splitlines()[1]


@pytest.mark.parametrize(("seconds", "is_stated"), [(119, False), (120, True)])
def test_later_outage_is_stated_beside_an_absence_without_reason(seconds: int, is_stated: bool):
    m = without_fifth_member("online").server_down(seconds).alive(*ONLINE).wait(60)
    for document in sealed_texts(m):
        assert (NOBODY_COULD_ENTER in line_after_absence(document)) == is_stated
    assert ("trực tuyến được từ 19:40 đến 19:42" in point_on_absence(m)) == is_stated
    lengths = [outage.until - outage.since for outage in review_of(m).outages]
    assert lengths == [timedelta(minutes=2)] * is_stated


def test_outage_raises_no_doubt_once_the_chair_has_excused_the_member():
    m = without_fifth_member("online").server_down(120).alive(*ONLINE).wait(60)
    m.give("p01", "mark-absent", person="p05", with_reason=True, reason="Không vào được")
    assert "Không ai vào họp" not in "".join(sealed_texts(m))
    assert review_of(m).outages == []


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
    m = with_devices(without_fifth_member(mode), *devices)
    if is_anybody_seated:
        m.give("p01", "check-in", **m.check_in_of("p01"), in_room=True)
    for document in sealed_texts(m.wait(60)):
        assert (HALL_UNSEEN in line_after_absence(document)) == is_stated
    assert (HALL_UNSEEN in point_on_absence(m)) == is_stated
    assert review_of(m).hall_unseen == is_stated
