"""The chair's red button, followed from the agenda to the close."""

from dataclasses import replace

import pytest

from server.session.law.replay import find_breaches
from server.session.log import events as e
from server.session.log.stages import Stage
from server.session.view.models import Act
from tests.support.meeting import AGENDA, Meeting, at_vote, convened, meeting
from tests.support.working import full_marks


def with_closing(*titles: str, law: int = e.LAW) -> Meeting:
    """A report, then these items; the agenda is still to be approved."""
    lines = [
        e.AgendaLine(id=f"i{n}", number=n, kind="other", title=title, minutes=5)
        for n, title in enumerate(titles, 2)
    ]
    first = replace(convened(items=(AGENDA[0], *lines)), law=law)
    return Meeting(first).gather().open().roll_call()


def red(m: Meeting) -> Act:
    step = m.view("p01").next
    return step.first or step.act


def press(m: Meeting, act: Act) -> None:
    for one in (act, *act.then):
        typed = {"conclude": {"text": ""}, "claim-score": {"points": full_marks(m)}}
        m.give("p01", one.command, **one.body, **typed.get(one.command, {}))


def followed(m: Meeting) -> list[str]:
    """Each press, with the item during which it was made."""
    pressed = []
    while m.state.stage is not Stage.CLOSED:
        act = red(m)
        pressed.append(f"{m.state.current or ''} {act.code}".strip())
        press(m, act)
    assert list(find_breaches("s1", [line.logged() for line in m.entries])) == []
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
def test_the_red_button_scores_and_reads_the_minutes_under_their_items(titles, between):
    m = with_closing(*titles)
    assert followed(m) == ["approve_agenda", "i1 finish_item", *between, "agree_minutes", "close"]
    assert m.state.work.score_agreed
    assert all(item.ended_at for item in m.state.items.values())


def test_a_session_under_the_earlier_law_is_scored_after_the_conclusion():
    m = with_closing("Chấm điểm", law=1).to_items().item("i1")
    press(m, red(m))
    assert m.refused("p01", "claim-score", points=full_marks(m)).code == "wrong_stage"
    assert followed(m)[:3] == ["i2 finish_item", "claim_score", "agree_score"]


def test_nobody_scores_while_a_vote_is_still_to_come():
    m = at_vote()
    assert m.refused("p01", "claim-score", points=full_marks(m)).code == "wrong_stage"


def test_a_score_that_the_log_has_overtaken_is_claimed_again():
    m = with_closing("Chấm điểm").to_items().item("i1")
    press(m, red(m))
    press(m, red(m))
    assert red(m).code == "agree_score"
    assert red(m.wait(90 * 60)).code == "claim_score_again"


def test_no_press_concludes_past_an_item_that_was_put_off():
    m = with_closing("Chấm điểm", "Đọc biên bản").to_items()
    m.give("p01", "postpone-item", item="i1", reason="Chờ số liệu").item("i2")
    while red(m).code != "conclude":
        press(m, red(m))
    assert red(m).params["postponed"] == "1"


def test_the_chairs_own_ballot_comes_before_ending_the_vote():
    m = at_vote().open_vote()
    step = m.view("p01").next
    assert (step.first.code, step.act.code) == ("cast_ballot", "close_vote")
    assert red(m.cast("p01", "approve")).code == "close_vote"


def test_who_asked_for_the_floor_is_heard_before_the_vote():
    m = at_vote().give("p04", "ask-floor").give("p05", "ask-floor")
    for person in ("p04", "p05"):
        assert red(m).body == {"person": person}
        press(m, red(m))
    assert red(m).code == "end_floor"
    press(m, red(m))
    assert red(m).code == "open_vote"


@pytest.mark.parametrize(("mode", "command"), [("hybrid", "check-in"), ("in_room", "mark-in-room")])
def test_the_chair_answers_the_roll_first(mode, command):
    m = meeting(mode=mode).gather().give("p01", "open")
    assert [act.command for act in red(m).then] == ["start-roll-call"]
    m.give("p01", "name-secretary", person="p03").give("p01", "start-roll-call")
    assert red(m).command == command
