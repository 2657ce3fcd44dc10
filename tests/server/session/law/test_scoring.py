"""What a session's score measures, and when it may be claimed and agreed."""

from dataclasses import replace
from datetime import timedelta
from functools import cache

import pytest

from server.base.errors import Conflict
from server.session.law.context import CommandContext
from server.session.law.scoring import (
    is_score_outdated,
    measured_tasks,
    score_revision,
    score_sheet,
)
from server.session.log.events import ScoreAgreed
from tests.server.session.law.drafted import logged, offered, suspended
from tests.server.session.showing import REPORT
from tests.server.verify.answering import answers
from tests.support.meeting import AGENDA, START, Meeting, at_vote, convened, meeting, refusal_code
from tests.support.sealed import sealed_texts
from tests.support.working import BROUGHT


@cache
def _opening(law):
    m = Meeting(replace(convened(items=AGENDA[:1], tasks=BROUGHT), law=law))
    return m.gather("p02", "p03", "p04", "p05").open().roll_call().to_items().item("i1")


def at_report(law=3):
    """A session without votes, from which p06 is absent without a reason."""
    return _opening(law).copy()


def measured(m, key, at=None):
    [line] = (line for line in score_sheet(m.state, at or m.now, {}) if line.key == key)
    return line.part, line.whole, line.forfeited


def zeros(m):
    return {line.key: 0 for line in score_sheet(m.state, m.now, {}) if not line.whole}


def test_length_is_whole_minutes_since_the_opening_without_recesses():
    m = at_report().give("p01", "recess").wait(599).give("p01", "resume")
    at = m.state.opened_at + timedelta(minutes=40, seconds=59)
    assert measured(m, "length", at) == (30, 90, False)


def test_session_that_has_not_begun_has_no_length():
    assert measured(meeting(), "length", START - timedelta(minutes=5)) == (0, 90, False)


def test_only_an_unexcused_absence_forfeits_the_points_for_attendance():
    assert measured(at_report(), "present") == (5, 6, True)
    assert measured(suspended(at_report(), "p06"), "present") == (5, 5, False)
    m = at_report().give("p01", "mark-absent", person="p06", with_reason=True, reason="Ốm")
    assert measured(m, "present") == (5, 6, False)
    m.give("p05", "leave").give("p01", "mark-absent", person="p05", with_reason=False)
    assert measured(m, "present") == (5, 6, False)


def test_papers_count_if_they_came_in_time():
    days = ("2026-11-01", "2026-11-02", "2026-12-03")
    papers = tuple(replace(REPORT, id=day, uploaded_at=f"{day}T00:00:00.000Z") for day in days)
    m = Meeting(replace(convened(), documents=papers))  # summoned ten minutes ahead
    assert measured(m, "papers") == (0, 3, False)
    assert measured(Meeting(replace(m.state.convened, law=3)), "papers") == (2, 3, False)
    m.state = replace(m.state, convened_at=m.state.convened_at.replace(month=11))
    assert measured(m, "papers") == (2, 3, False)


def test_speakers_had_the_floor_or_an_opinion_noted():
    m = at_report().give("p01", "give-floor", person="p02")
    for person, kind in (("p04", "opinion"), ("p05", "task"), ("p01", "conclusion")):
        m.give("p03", "note", item="i1", person=person, kind=kind, text="Sửa mương")
    assert measured(m, "speakers") == (2, 5, False)


def tasks_by_id(state):
    return {line.id: is_done for line, is_done in measured_tasks(state).items()}


def test_tasks_count_if_they_are_due_by_the_sessions_day_or_done_early():
    m = at_report().give("p03", "review-task", task="s0:t1", outcome="dropped", result="Hết vốn")
    assert tasks_by_id(m.state) == {"s0:t1": False, "s0:t2": False}
    m.give("p03", "review-task", task="s0:t3", outcome="done")
    assert tasks_by_id(m.state) == {"s0:t1": False, "s0:t2": False, "s0:t3": True}


def test_score_waits_until_no_vote_is_left_on_the_agenda():
    m = at_vote()
    for item in ("i3", "i2"):
        assert m.refused("p01", "claim-score", points={}).code == "wrong_stage"
        m.give("p01", "postpone-item", item=item, reason="Chờ số liệu")
    assert offered(m, "p01", "claim-score")


def test_score_waits_for_the_conclusion_only_under_law_1():
    m = at_report(law=1).give("p01", "finish-item", item="i1")
    assert not offered(m, "p01", "claim-score")
    assert offered(at_report(law=2), "p01", "claim-score")
    assert offered(m.give("p01", "conclude", text="Xong."), "p01", "claim-score")


@pytest.mark.parametrize(
    ("points", "code"),
    [(-1, "points_unfit"), (0, None), (2, None), (3, "points_unfit"), (None, "points_unfit")],
)
def test_each_judged_criterion_needs_points_from_zero_to_its_most(points, code):
    m = at_report()
    sent = {key: n for key, n in (zeros(m) | {"papers": points}).items() if n is not None}
    assert refusal_code(m.give, "p03", "claim-score", points=sent) == code


def test_claim_from_a_stale_screen_is_refused_unless_it_changes_nothing():
    m = at_report()
    read = score_revision(m.give("p03", "claim-score", points=zeros(m)).state)
    m.wait(3600).give("p03", "claim-score", points=zeros(m))  # only the measured length differs
    claim = {"points": zeros(m) | {"papers": 1}, "revision": read}
    assert logged(m, "p03", "claim-score", **claim)
    assert logged(m, "p01", "claim-score", **claim) == []
    with pytest.raises(Conflict):
        m.give("p01", "claim-score", points=zeros(m), revision=read)


def test_claimed_total_is_agreed_once():
    m, total = at_report(), 1 + 1 + 2 + 10  # the lowest steps of the four measured scales
    assert not offered(m, "p01", "agree-score")
    assert m.refused("p01", "agree-score", total=total).code == "score_changed"
    assert offered(m.give("p03", "claim-score", points=zeros(m)), "p01", "agree-score")
    assert m.refused("p01", "agree-score", total=total + 1).code == "score_changed"
    assert logged(m, "p01", "agree-score", total=total) == [ScoreAgreed(total)]
    assert logged(m, "p01", "agree-score", total=total) == []
    assert not offered(m, "p01", "agree-score")


def test_claim_is_outdated_once_the_length_earns_another_point():
    m = at_report()
    assert not is_score_outdated(CommandContext(m.state, None, "p01", m.now))
    m.give("p03", "claim-score", points=zeros(m)).wait(44 * 60)
    assert not is_score_outdated(CommandContext(m.state, None, "p01", m.now))
    assert m.wait(60).refused("p01", "agree-score", total=14).code == "score_changed"


@pytest.mark.parametrize(
    ("law", "notice", "expected"),
    [
        (5, timedelta(minutes=14), (0, 1, False)),
        (5, timedelta(days=1), (0, 0, False)),
        (4, timedelta(minutes=14), (0, 0, False)),
    ],
)
def test_late_summons_without_attachments_earns_no_points_for_papers(law, notice, expected):
    m = Meeting(replace(convened(items=AGENDA[:1]), law=law), notice=notice)
    m.gather().open().roll_call().to_items().item("i1")
    assert measured(m, "papers") == expected
    m.give("p01", "finish-item", item="i1").give("p01", "conclude", text="")
    refusal = refusal_code(m.give, "p03", "claim-score", points=zeros(m) | {"papers": 2})
    assert refusal == ("score_is_measured" if expected[1] else None)
    m.give("p03", "claim-score", points=zeros(m), revision=score_revision(m.state))
    assert answers(m.give("p01", "abandon", reason="Hết giờ")).intact.tone == "good"


def test_report_names_the_late_summons_where_there_was_no_paper():
    m = Meeting(convened(items=AGENDA[:1]), notice=timedelta(minutes=14))
    m.gather().open().roll_call().to_items().item("i1")
    m.give("p01", "finish-item", item="i1").give("p01", "conclude", text="")
    m.give("p03", "claim-score", points=zeros(m))
    m.give("p01", "agree-score", total=m.state.work.score.total)
    _, report = sealed_texts(m.give("p01", "abandon", reason="Hết giờ"))
    assert "hông báo triệu tập gửi muộn, không kèm tài liệu" in report
    assert "0/1 tài liệu" not in report
