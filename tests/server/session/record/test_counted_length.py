"""A session does not reach its least length by time without a quorum. Seven voters need four."""

from collections.abc import Callable
from dataclasses import replace

import pytest

from server.oversight.desk.figures import compute_figures
from server.oversight.verdict.record_points import record_facts
from server.session.law.timeouts import timeout_events
from server.session.log.events import SYSTEM
from server.session.record.record import SessionRecord
from tests.server.session.record.absentees import assert_score_is_verified
from tests.server.session.record.two_sittings import (
    begun,
    broken_off,
    summoned,
)
from tests.server.verify.answering import answers
from tests.support.hall import people
from tests.support.meeting import START, Meeting
from tests.support.scored import approved, closed
from tests.support.sealed import sealed_texts

pytestmark = pytest.mark.slow

MINUTE = 60
THREE = people(4, 6)
UNCOUNTED = "30 phút không ghi nhận đủ số lượng có mặt"


def lost_quorum(m: Meeting, minutes: int) -> Meeting:
    return m.drop(*THREE).wait(minutes * MINUTE).connect(*THREE)


def during_the_items() -> Meeting:
    return lost_quorum(begun().wait(70 * MINUTE), 30)


def before_the_roll_call() -> Meeting:
    m = summoned().gather(*people(1, 3)).wait(10 * MINUTE).open().wait(30 * MINUTE)
    return m.connect(*THREE).roll_call(*people(1, 6)).to_items().wait(70 * MINUTE)


def in_an_earlier_sitting() -> Meeting:
    return begun(broken_off(lost_quorum(begun().item("i1"), 30))).wait(70 * MINUTE)


def short_sentences(m: Meeting) -> list[str]:
    return [row.sentence for row in answers(m).lawful.grounds if row.key == "session.short"]


@pytest.mark.parametrize("held", [during_the_items, before_the_roll_call, in_an_earlier_sitting])
def test_documents_score_and_verdict_give_the_same_length(held: Callable[[], Meeting]) -> None:
    m = closed(held())
    minutes, report = sealed_texts(m)
    for document in (minutes, report):
        assert f"Không kể {UNCOUNTED}, thời lượng của buổi họp là 71 phút." in document
    assert "là 71 phút, ngắn hơn mức 90 phút." in report
    assert f"71 phút, cần 90, không kể {UNCOUNTED}" in report
    assert short_sentences(m) == [f"Họp 71 phút (không kể {UNCOUNTED}), ngắn hơn mức 90 phút."]
    assert any(UNCOUNTED in fact.value for fact in record_facts(SessionRecord(m.state)))
    assert compute_figures(m.state).figures.minutes == 71
    assert_score_is_verified(m)


def test_late_close_after_everybody_has_gone_adds_no_length() -> None:
    m = approved(begun().wait(80 * MINUTE)).drop(*THREE).wait(12 * MINUTE).give("p01", "close")
    assert short_sentences(m)[0].startswith("Họp 81 phút (không kể 12 phút")


def test_reconnecting_after_an_outage_is_not_taken_off() -> None:
    m = begun().wait(88 * MINUTE).server_down(5 * MINUTE).wait(100).connect(*people(1, 6))
    m = closed(m)
    assert short_sentences(m) == []
    assert "Không kể" not in sealed_texts(m)[1]


@pytest.mark.parametrize("stated", [30, None])
def test_replay_refuses_an_automatic_close_that_hides_the_minutes(stated: int | None) -> None:
    m = approved(during_the_items()).wait(31 * MINUTE)
    (due,) = timeout_events(m.state, START, m.now)
    m.append([replace(due, minutes_without_quorum=stated)], SYSTEM)
    has_fault = any(row.key == "law_replay.breach" for row in answers(m).lawful.grounds)
    assert has_fault == (stated is None)
