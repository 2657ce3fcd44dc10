"""The time before the end of the roll call in which too few were there is without a quorum."""

from dataclasses import replace

import pytest

from server.session.record.record import SessionRecord
from tests.server.session.record.points import ended, officers_points, opened
from tests.server.verify.answering import ALL
from tests.support.meeting import AGENDA, Meeting, convened
from tests.support.sealed import sealed_texts


def joined_by_fourth(m: Meeting, seconds: int) -> Meeting:
    """Three of seven voters are there at the opening; the quorum is four."""
    return m.wait(seconds).connect("p04").roll_call().to_items().item("i1")


def test_wait_for_the_quorum_adds_to_a_later_loss_of_it():
    m = joined_by_fourth(opened(ALL[:3]), 25 * 60)
    m = ended(m.wait(600).drop("p04").wait(4 * 60).alive(*ALL[:4]))
    minutes, report = sealed_texts(m)
    assert "Không kể 29 phút không đủ số lượng có mặt," in report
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


def test_brief_wait_is_not_stated():
    assert SessionRecord(joined_by_fourth(opened(ALL[:3]), 90).state).without_quorum == []


def test_earlier_law_counts_from_the_roll_call():
    first = replace(convened(official=7, probationary=0, items=AGENDA[:2]), law=4)
    m = joined_by_fourth(Meeting(first).gather(*ALL[:3]).open(), 25 * 60)
    assert SessionRecord(m.state).without_quorum == []
