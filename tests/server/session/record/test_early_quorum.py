"""The time before the end of the roll call in which too few were there is without a quorum."""

from dataclasses import replace

import pytest

from server.session.record.record import SessionRecord
from tests.server.session.record.points import (
    closed,
    ended,
    long_roll_call,
    officers_points,
    opened,
)
from tests.server.verify.answering import ALL, answers
from tests.support.meeting import AGENDA, Meeting, convened
from tests.support.sealed import sealed_texts


def joined_by_fourth(m: Meeting, seconds: int) -> Meeting:
    """Three of seven voters are there at the opening; the quorum is four."""
    return m.wait(seconds).connect("p04").roll_call().to_items().item("i1")


def test_wait_for_the_quorum_adds_to_a_later_loss_of_it():
    m = joined_by_fourth(opened(ALL[:3]), 25 * 60)
    m = ended(m.wait(600).drop("p04").wait(4 * 60).alive(*ALL[:4]))
    minutes, report = sealed_texts(m)
    assert "Không kể 29 phút không ghi nhận đủ số lượng có mặt," in report
    assert minutes.count("Hội nghị không đủ số lượng có mặt từ") == 2
    assert [p.sentence for p in officers_points(m) if p.key == "record.no_quorum"] == [
        "Không đủ số lượng có mặt trong 25 phút.",
        "Không đủ số lượng có mặt trong 4 phút.",
    ]


@pytest.mark.parametrize("mode", ["online", "hybrid"])
def test_slow_roll_call_is_no_time_without_a_quorum(mode):
    m = opened(mode=mode).give("p01", "start-roll-call")
    for person in ALL:
        m.wait(120).check_in(person)
    assert SessionRecord(m.give("p01", "finish-roll-call").state).without_quorum == []


@pytest.mark.parametrize("all_along", [False, True])
def test_member_whom_the_roll_missed_completes_the_quorum_of_its_first_minutes(all_along):
    m = opened(ALL[:3], mode="in_room").give("p01", "start-roll-call")
    m.give("p01", "mark-all-in-room", people=ALL[:3]).wait(20 * 60)
    m.give("p01", "mark-in-room", person="p05").give("p01", "finish-roll-call").wait(300)
    m.give("p01", "mark-in-room", person="p04", all_along=all_along)
    assert (SessionRecord(m.state).late_quorum_at is None) == all_along


def test_brief_wait_is_not_stated():
    assert SessionRecord(joined_by_fourth(opened(ALL[:3]), 90).state).without_quorum == []


def test_earlier_law_counts_from_the_roll_call():
    first = replace(convened(official=7, probationary=0, items=AGENDA[:2]), law=4)
    m = joined_by_fourth(Meeting(first).gather(*ALL[:3]).open(), 25 * 60)
    assert SessionRecord(m.state).without_quorum == []


@pytest.mark.parametrize("mode", ["in_room", "hybrid"])
def test_time_until_a_long_roll_call_shows_the_quorum_does_not_count(mode):
    m = long_roll_call(20 * 60, mode=mode)
    m = m.wait(75 * 60).give("p01", "finish-item", item="i1")
    m = closed(m.give("p01", "postpone-item", item="i2", reason="Hết giờ."))
    minutes, report = sealed_texts(m)
    for document in (minutes, report):
        assert "đến 19 giờ 50 mới ghi nhận đủ số lượng có mặt." in document
        assert (
            "20 phút không ghi nhận đủ số lượng có mặt, thời lượng của buổi họp là 75" in document
        )
        assert "không đủ số lượng" not in document
    assert "gồm cả thời gian từ khai mạc đến lúc được điểm danh" in minutes
    points = {point.key: point.sentence for point in officers_points(m)}
    assert "19:50" in points["record.late_quorum"]
    assert not {"record.no_quorum", "record.absence"} & points.keys()
    assert "session.short" in {ground.key for ground in answers(m).lawful.grounds}
    assert {person.minutes for person in SessionRecord(m.state).people.values()} == {95}


@pytest.mark.parametrize(
    ("seconds", "first", "uncounted", "is_explained"),
    [(590, 3, 0, False), (610, 3, 10, True), (1200, 4, 0, True)],
)
def test_only_a_quorum_after_ten_minutes_costs_time(seconds, first, uncounted, is_explained):
    m = ended(long_roll_call(seconds, first))
    assert SessionRecord(m.state).minutes_without_quorum == uncounted
    assert ("đến lúc được điểm danh" in sealed_texts(m)[0]) == is_explained


@pytest.mark.parametrize("mode", ["online", "hybrid"])
def test_connected_voters_are_on_record_before_their_check_in(mode):
    m = opened(mode=mode).give("p01", "start-roll-call").wait(1200)
    for person in ALL:
        m.check_in(person)
    assert SessionRecord(m.give("p01", "finish-roll-call").state).minutes_without_quorum == 0


def late_roll_call(waited: int, marking: int, mode: str) -> Meeting:
    return ended(long_roll_call(marking, first=1, mode=mode, waited=waited))


@pytest.mark.parametrize("mode", ["in_room", "hybrid"])
@pytest.mark.parametrize(
    ("waited", "marking", "uncounted"), [(1200, 300, 20), (300, 540, 0), (1200, 660, 31)]
)
def test_long_wait_for_the_roll_call_does_not_count(waited, marking, uncounted, mode):
    m = late_roll_call(waited, marking, mode)
    assert SessionRecord(m.state).minutes_without_quorum == uncounted


def test_late_roll_call_is_not_called_long():
    m = late_roll_call(1200, 300, "in_room")
    for document in sealed_texts(m):
        assert "Trước 19 giờ 50, hội nghị chưa điểm danh." in document
        assert "kéo dài" not in document
    assert "record.late_roll_call" in {point.key for point in officers_points(m)}


def test_earlier_law_has_no_late_quorum():
    state = long_roll_call(1200).state
    earlier_state = replace(state, convened=replace(state.convened, law=4))
    assert SessionRecord(earlier_state).late_quorum_at is None
