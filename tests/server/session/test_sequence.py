"""Tests the chair's suggested next step (the red button) from the agenda to the close."""

from dataclasses import replace

import pytest

from server.session.law.replay import find_breaches
from server.session.log import events
from server.session.log.stages import Stage
from server.session.view.models import Act
from tests.support.hall import hall
from tests.support.meeting import AGENDA, Meeting, at_vote, convened, meeting
from tests.support.working import BROUGHT, full_marks


def with_closing(*titles: str, law: int = events.LAW, tasks=()) -> Meeting:
    """Returns a session after roll call whose agenda is a report followed by these items."""
    lines = [
        events.AgendaLine(id=f"i{n}", number=n, kind="other", title=title, minutes=5)
        for n, title in enumerate(titles, 2)
    ]
    first = replace(convened(items=(AGENDA[0], *lines), tasks=tasks), law=law)
    return Meeting(first).gather().open().roll_call()


def red(m: Meeting) -> Act:
    step = m.view("p01").next
    return step.first or step.act


def press(m: Meeting, act: Act) -> None:
    for step in (act, *act.then):
        typed = {"conclude": {"text": ""}, "claim-score": {"points": full_marks(m)}}
        typed["review-task"] = {"outcome": "done"}
        m.give("p01", step.command, **step.body, **typed.get(step.command, {}))


def followed(m: Meeting) -> list[str]:
    """Follows the chair's next steps to the close; returns each with its agenda item."""
    pressed = []
    while m.state.stage is not Stage.CLOSED:
        act = red(m)
        pressed.append(f"{m.state.current or ''} {act.code}".strip())
        press(m, act)
    assert list(find_breaches("s1", [entry.logged() for entry in m.entries])) == []
    return pressed


@pytest.mark.parametrize(
    ("titles", "between"),
    [
        (
            ("Giao việc, tự chấm điểm buổi sinh hoạt", "Đọc biên bản, bế mạc"),
            ["i2 claim_score", "i2 agree_score", "i2 finish_item"],
        ),
        (
            ("Giao việc, chấm điểm, đọc biên bản, bế mạc",),
            ["i2 claim_score", "i2 agree_score", "i2 finish_item"],
        ),
        (("Đọc biên bản",), ["i2 claim_score", "i2 agree_score", "i2 finish_item"]),
        (("Việc khác",), ["i2 finish_item", "claim_score", "agree_score", "read_minutes"]),
    ],
)
def test_next_step_scores_and_reads_minutes_in_matching_agenda_items(titles, between):
    m = with_closing(*titles)
    assert followed(m) == ["approve_agenda", "i1 finish_item", *between, "agree_minutes", "close"]
    assert m.state.work.score_agreed
    assert all(item.ended_at for item in m.state.items.values())


@pytest.mark.parametrize(
    ("title", "item"), [("Kết quả thực hiện nhiệm vụ tháng trước", "i2"), ("Nước sạch", "i3")]
)
def test_next_step_reviews_earlier_tasks_under_their_item_or_before_scoring(title, item):
    steps = followed(with_closing(title, "Chấm điểm", tasks=BROUGHT))
    assert steps[: steps.index("i3 claim_score")].count(f"{item} review_task") == len(BROUGHT)


def test_skipped_task_review_returns_before_scoring_and_can_be_skipped_again():
    m = with_closing("Việc kỳ trước", "Chấm điểm", tasks=BROUGHT).to_items().item("i1")
    for item in ("i2", "i3"):
        press(m, m.view("p01").next.act)
        assert (m.state.current, red(m).code) == (item, "review_task")
    press(m, m.view("p01").next.others[0])
    assert red(m).code == "agree_score"


def test_next_step_ends_speaking_turn_before_leaving_item():
    m = with_closing("Chấm điểm").to_items().item("i1").give("p01", "give-floor", person="p04")
    assert followed(m)[:2] == ["i1 end_floor", "i1 finish_item"]


def way_back(m: Meeting) -> Act | None:
    return next((act for act in m.view("p01").next.others if act.code == "previous_item"), None)


@pytest.mark.parametrize(("presses", "item"), [(1, "i1"), (4, "i2")])
def test_previous_item_is_offered_and_next_steps_still_reach_close(presses, item):
    m = with_closing("Chấm điểm", "Đọc biên bản").to_items().item("i1")
    assert way_back(m) is None
    for _ in range(presses):
        press(m, red(m))
    press(m, way_back(m))
    assert m.state.current == item
    assert followed(m)[-2:] == ["agree_minutes", "close"]


def test_previous_item_is_not_offered_during_vote():
    m = at_vote()
    assert way_back(m)
    assert way_back(m.open_vote()) is None


def test_election_step_is_blocked_when_session_lacks_quorum_despite_smaller_base():
    m = hall("elect_committee", official=10, excused=("p10",))
    m.propose("delegates", "p01", "p02", seats=2).board()
    for person in ("p04", "p05", "p08", "p09"):
        assert m.view("p01").next.blocked is None
        m.give("p01", "remove", person=person, reason="Bấm nhầm")
    view = m.view("p01")
    assert (view.quorum.present, view.motion.needed, view.quorum.needed_now) == (5, 5, 6)
    assert view.next.blocked.code == "too_few_present"


def test_law_version_1_allows_scoring_only_after_conclusion():
    m = with_closing("Chấm điểm", law=1).to_items().item("i1")
    press(m, red(m))
    assert m.refused("p01", "claim-score", points=full_marks(m)).code == "wrong_stage"
    assert followed(m)[:3] == ["i2 finish_item", "claim_score", "agree_score"]


def test_session_self_scoring_is_refused_while_agenda_has_vote_left():
    m = at_vote()
    assert m.refused("p01", "claim-score", points=full_marks(m)).code == "wrong_stage"


def test_next_step_asks_to_rescore_session_when_elapsed_time_outdates_score():
    m = with_closing("Chấm điểm").to_items().item("i1")
    press(m, red(m))
    press(m, red(m))
    assert red(m).code == "agree_score"
    assert red(m.wait(90 * 60)).code == "claim_score_again"


def test_next_step_names_postponed_item_before_concluding():
    m = with_closing("Chấm điểm", "Đọc biên bản").to_items()
    m.give("p01", "postpone-item", item="i1", reason="Chờ số liệu").item("i2")
    while red(m).code != "conclude":
        press(m, red(m))
    assert red(m).params["postponed"] == "1"


def test_next_step_is_chairs_own_ballot_before_closing_vote():
    m = at_vote().open_vote()
    step = m.view("p01").next
    assert (step.first.code, step.act.code) == ("cast_ballot", "close_vote")
    assert red(m.cast("p01", "approve")).code == "close_vote"


def test_next_step_calls_queued_speakers_before_vote():
    m = at_vote().give("p04", "ask-floor").give("p05", "ask-floor")
    for person in ("p04", "p05"):
        assert red(m).body == {"person": person}
        press(m, red(m))
    assert red(m).code == "end_floor"
    press(m, red(m))
    assert red(m).code == "open_vote"


@pytest.mark.parametrize(("mode", "command"), [("hybrid", "check-in"), ("in_room", "mark-in-room")])
def test_first_roll_call_step_is_chairs_own_check_in(mode, command):
    m = meeting(mode=mode).gather().give("p01", "open")
    assert [act.command for act in red(m).then] == ["start-roll-call"]
    m.give("p01", "name-secretary", person="p03").give("p01", "start-roll-call")
    assert red(m).command == command


@pytest.mark.parametrize("step", ["close_vote", "announce"])
def test_raised_hand_is_heard_before_a_vote_is_closed_or_announced(step: str):
    m = at_vote().open_vote().give("p04", "ask-floor")
    assert m.view("p01").next.first.code == "cast_ballot"
    m.cast("p01", "approve")
    if step == "announce":
        m.give("p01", "close-vote", motion="m1")
    for command in ("give-floor", "end-floor"):
        shown = m.view("p01").next
        assert (shown.first.command, shown.act.code) == (command, step)
        m.give("p01", command, **shown.first.body)
    assert m.view("p01").next.first is None


def with_all_ballots(**settings) -> Meeting:
    m = at_vote(**settings).open_vote()
    for person in ("p01", "p02", "p03", "p04", "p05"):
        assert m.view("p01").next.act.then == []
        m.cast(person, "approve")
    return m


def test_online_vote_is_closed_and_announced_in_one_press_once_all_have_voted():
    m = with_all_ballots(mode="online")
    press(m, red(m))
    assert m.view("p01").motion.state == "announced"


def test_announcement_is_its_own_press_with_a_room_an_objection_or_a_raised_hand():
    objected = with_all_ballots(mode="online").give("p04", "object", motion="m1", text="Xem lại")
    asked = with_all_ballots(mode="online").give("p04", "ask-floor")
    for m in (with_all_ballots(mode="hybrid"), objected, asked):
        assert m.view("p01").next.act.then == []


def test_conclusion_is_optional_after_the_last_vote_of_an_extraordinary_session():
    m = with_all_ballots(mode="online", kind="extraordinary", items=AGENDA[:2])
    press(m, red(m))
    step = m.view("p01").next
    assert [act.code for act in step.act.then] == ["skip_conclusion", "read_minutes"]
    assert [act.code for act in step.others[0].then] == ["conclude", "read_minutes"]


def test_monthly_session_asks_for_the_conclusion_after_its_last_vote():
    m = with_all_ballots(mode="online", items=AGENDA[:2])
    press(m, red(m))
    assert m.view("p01").next.act.then[0].code == "conclude"
