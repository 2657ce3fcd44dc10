"""Tests what the screens get towards the close: the check, the task under review, the ways out."""

import pytest

from server.session.law.context import TrackFact
from server.session.view.projection import for_audience
from tests.server.session.law.scripted import after, clock
from tests.support.meeting import Meeting
from tests.support.working import at_work, concluded, full_marks

CONCLUDE = "finish-item i2, postpone-item i3, conclude"


def others(m: Meeting) -> set[str]:
    return {act.code for act in m.view("p01").next.others}


def test_inserted_item_is_known_by_its_label_and_keeps_its_number() -> None:
    view = after("report, add-item before=i2").view("p01")
    numbers = [(state.item.label, state.item.number) for state in view.items]
    assert numbers == [("1", 1), ("1a", 4), ("2", 2), ("3", 3)]
    assert view.next.act.then[0].params == {"number": "1a"}


@pytest.mark.parametrize(
    ("going", "choices"),
    [
        ("drop p04", ("disconnected", "permitted", "unpermitted")),
        ("p04 leave", ("permitted", "unpermitted")),
        ("remove p04", ()),
    ],
)
def test_check_offers_the_explanations_that_the_law_accepts(going: str, choices: tuple) -> None:
    vote = "at 20:00, open-vote m1, close-vote m1 despite_disconnected=yes, announce m1"
    m = after(f"motion, at 19:40, {going}, {vote}, at 20:05, {CONCLUDE}")
    (away,) = m.view("p03").check.absences
    assert (away.person, away.since, away.until) == ("p04", clock("19:40"), None)
    assert (away.missed, away.explained, away.choices) == (["2"], False, choices)
    for cause in choices:
        m.give("p03", "explain-absence", person="p04", since=away.since, cause=cause)
        (stated,) = m.view("p01").check.absences
        assert (stated.cause, stated.explained, stated.choices) == (cause, True, choices)


def test_check_is_for_chair_and_minute_taker_near_the_end_and_blocks_nothing() -> None:
    m = after("concluded")
    assert [person for person in m.state.members if m.view(person).check] == ["p01", "p03"]
    assert (m.view("p01").check.without_notes, m.view("p01").next.blocked) == (["i1"], None)
    assert m.play("note i1").view("p01").check.without_notes == []
    assert [after(moment).view("p01").check for moment in ("report", "agreed")] == [None, None]


def test_only_confirmed_media_count_as_recorded() -> None:
    m = after(f"announced, at 19:45, recorder_returns, at 19:46, {CONCLUDE}")
    view = m.view("p01")
    assert view.check.recorded.model_dump() == {"working": 960, "sound": 60, "picture": 0}
    assert view.recorder.media == ("sound",)
    assert m.at("19:50").view("p01").recorder.media == ()


def test_unrecorded_chair_is_not_offered_to_be_muted() -> None:
    m = after("motion").hear_recorder("recording", TrackFact("p01", "microphone", False, False))
    assert m.view("p01").next.blocked.code == "voice_not_recorded"
    assert "mute_microphone" not in others(m)


def test_members_see_the_task_that_the_chair_opens_and_then_its_outcome() -> None:
    def shown() -> list[str]:
        return [task.id for task in m.view("p04").work.under_review]

    m = at_work()
    assert shown() == []
    m.give("p01", "finish-item", item="i1").give("p01", "postpone-item", item="i2", reason="Muộn")
    m.give("p01", "conclude", text="")
    assert shown() == ["s0:t1"]
    assert m.refused("p01", "show-task", task="t9").code == "entry_unknown"
    m.give("p01", "show-task", task="s0:t2")
    assert shown() == ["s0:t2"]
    m.give("p01", "review-task", task="s0:t2", outcome="ongoing")
    assert shown() == ["s0:t1", "s0:t2"]
    assert for_audience(m.view("")).work.under_review == []


def test_without_quorum_the_bar_skips_the_score_and_offers_to_end() -> None:
    m = concluded()
    m.give("p01", "claim-score", points=full_marks(m)).drop("p02", "p04", "p05")
    step = m.view("p01").next
    assert (step.first, step.act.code, step.blocked) == (None, "read_minutes", None)
    assert m.give("p01", "read-minutes").view("p01").next.blocked.code == "too_few_present"
    assert others(m) >= {"adjourn", "abandon"}
    assert not others(m.connect("p02")) & {"adjourn", "abandon"}
    assert m.view("p01").next.first.code == "agree_score"


def test_leaderless_session_is_offered_a_close_only_with_agreed_minutes() -> None:
    unagreed = after("minutes, drop p01 p02, at 20:00").view("p03")
    assert (unagreed.next.act.code, "bế mạc" in unagreed.leaderless) == ("end_leaderless", False)
    m = after("agreed, drop p01 p02, at 20:00")
    view = m.view("p03")
    assert (view.next.act.code, "bế mạc" in view.leaderless) == ("close_leaderless", True)
    assert m.give("p03", view.next.act.command, **view.next.act.body).state.stage == "closed"


def test_approved_score_is_offered_again_if_a_fact_changes_but_not_as_time_passes() -> None:
    m = after("concluded")
    points = {line.key: 0 for line in m.view("p01").work.sheet if not line.whole}
    m.give("p01", "claim-score", points=points)
    m.play(f"agree-score total={m.state.work.score.total}, at 21:30, read-minutes")
    assert m.view("p01").next.first is None
    m.play("mark-in-room p05, mark-in-room p06")
    assert m.view("p01").next.first.code == "claim_score_again"
