"""Tasks, their reviews, petitions, steps of an item and corrections of notes."""

from datetime import UTC, date, datetime
from functools import cache

import pytest

from server.base.errors import Conflict
from server.session.law import tasks
from server.session.log import events
from tests.server.session.law.drafted import logged, suspended
from tests.support.drafting import decide
from tests.support.hall import hall
from tests.support.meeting import at_vote
from tests.support.working import TASK, at_work

_at_work = cache(at_work)


@pytest.fixture
def m():
    return _at_work().copy()


@pytest.mark.parametrize(
    ("due", "fits"),
    [("2026-12-03", False), ("2026-12-04", True), ("2031-12-08", True), ("2031-12-09", False)],
)
def test_deadline_lies_within_1830_days_of_today_in_vietnam(due, fits):
    midnight = datetime(2026, 12, 3, 17, tzinfo=UTC)
    assert tasks.deadline_fits(date.fromisoformat(due), midnight) is fits


@pytest.mark.parametrize(
    ("command", "body", "letter"), [("give-task", TASK, "t"), ("petition", {}, "k")]
)
def test_distinct_entries_are_numbered_up_to_the_limit(m, monkeypatch, command, body, letter):
    monkeypatch.setattr(tasks, "MAX_ENTERED", 3)
    made = [logged(m, "p03", command, **body | {"text": text}) for text in "ABAC"]
    ids = [[event.id for event in own] for own in made]
    assert ids == [[f"{letter}1"], [f"{letter}2"], [], [f"{letter}3"]]
    assert m.refused("p03", command, **body | {"text": "D"}).code == "too_many_entered"


@pytest.mark.parametrize(
    ("command", "body"),
    [
        ("withdraw-task", {"task": "s0:t1"}),
        ("withdraw-petition", {"petition": "k1"}),
        ("correct-note", {"note": "n1", "text": "Sửa"}),
    ],
)
def test_only_entries_of_this_session_can_be_changed(m, command, body):
    assert m.refused("p03", command, **body).code == "entry_unknown"


def test_suspended_member_gets_no_task(m):
    assert suspended(m, "p05").refused("p01", "give-task", **TASK).code == "may_not_attend"


def test_task_of_a_plain_motion_follows_its_vote_and_can_be_withdrawn():
    m = at_vote()
    assert m.refused("p01", "give-task", **TASK, motion="m1").code == "task_without_decision"
    decide(m.open_vote(), passes=True).give("p01", "give-task", **TASK, motion="m1")
    assert logged(m, "p01", "withdraw-task", task="t1") == [events.TaskWithdrawn("t1")]


def test_decision_on_a_state_secret_gets_no_written_task():
    m = hall("ordinary", 3, mode="in_room", contents=("state_secret",))
    task = TASK | {"person": "p02", "motion": m.openly().id}
    m.give("p01", "finish-item", item="i1")
    assert m.refused("p01", "give-task", **task).code == "secret_words"


@pytest.mark.parametrize(
    ("outcome", "result", "sent", "kept"),
    [
        ("ongoing", "", "2026-12-20", "2026-12-20"),
        ("ongoing", "", None, None),
        ("done", "", "2026-12-20", None),
        ("dropped", "Hết vốn", "2020-01-01", None),
    ],
)
def test_only_a_continuing_task_gets_a_new_deadline(m, outcome, result, sent, kept):
    body = {"task": "s0:t1", "outcome": outcome, "result": result, "due": sent}
    review = events.TaskReviewed("s0:t1", outcome, result, kept)
    assert logged(m, "p03", "review-task", **body) == [review]


def test_review_from_a_stale_screen_is_refused_unless_it_changes_nothing(m):
    body = {"task": "s0:t1", "revision": tasks.review_revision(m.state, "s0:t1")}
    m.give("p03", "review-task", **body, outcome="done")
    assert logged(m, "p01", "review-task", **body, outcome="done") == []
    with pytest.raises(Conflict):
        m.give("p01", "review-task", **body, outcome="ongoing")


def test_correction_from_a_stale_screen_is_refused_unless_it_changes_nothing(m):
    [note] = m.give("p03", "note", item="i1", person="p04", text="Ba ngày").state.notes
    body = {"note": "n1", "revision": tasks.note_revision(note)}
    assert logged(m, "p03", "correct-note", **body, text="Hai") == [
        events.NoteCorrected("n1", "Hai")
    ]
    assert logged(m, "p01", "correct-note", **body, text="Hai") == []
    with pytest.raises(Conflict):
        m.give("p01", "correct-note", **body, text="Một")


def test_only_a_new_step_ends_the_speakers_turn(m):
    m.give("p01", "begin-step", item="i1", step="questions").give("p01", "give-floor", person="p04")
    assert logged(m, "p01", "begin-step", item="i1", step="questions") == []
    assert m.give("p01", "begin-step", item="i1", step="self_criticism").state.floor is None
