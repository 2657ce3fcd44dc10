"""What the sender is told before a step that changes who counts."""

from dataclasses import replace

import pytest

from server.session.law.refusal import Unlawful
from tests.server.session.law.voters import SUSPENSION, cell, played_once
from tests.support.callers import call, dial, with_callers
from tests.support.meeting import AGENDA, at_vote, meeting

calling = played_once(with_callers)


def warning(m, command: str, actor: str = "p01", **body) -> str:
    try:
        m.give(actor, command, warn=True, **body)
    except Unlawful as refused:
        return refused.params["text"]
    return ""


def on_removal(m, person: str) -> str:
    return warning(m, "remove", person=person, reason="Gây rối")


def on_suspension(m) -> str:
    return warning(m, "note-standing", person="p04", **SUSPENSION)


@played_once
def at_roll(official: int = 5, **settings):
    m = meeting(official=official, **settings).gather("p03").open().give("p01", "start-roll-call")
    return m.give("p03", "mark-all-in-room", people=["p01", "p02", "p03", "p04"])


def at_admission(m):
    return m.give("p01", "postpone-item", item="i2", reason="Thiếu hồ sơ").item("i3")


@pytest.mark.parametrize(
    ("away", "words"),
    [
        ("", ""),
        ("p05", "Sẽ không đủ người biểu quyết: còn 3/5, cần 4."),
        ("p05 p04", "Sẽ không đủ người biểu quyết: còn 2/5, cần 3."),
        ("p05 p04 p03", ""),
    ],
)
def test_only_the_step_that_falls_below_two_thirds_or_half_warns(away, words):
    assert on_removal(at_admission(at_vote()).drop(*away.split()), "p02") == words


def test_quorum_is_not_lost_during_the_roll_call():
    assert on_removal(at_roll().give("p04", "leave"), "p02") == ""


def test_step_that_changes_no_member_or_ends_the_session_does_not_warn():
    m = at_vote().drop("p04", "p05").give("p01", "postpone-item", item="i2", reason="Thiếu hồ sơ")
    assert warning(m, "start-item", item="i3") == ""
    assert warning(calling("p04").drop("p02"), "abandon", reason="Mất điện") == ""


def test_higher_threshold_warns_only_after_the_roll_call_and_only_once():
    assert warning(at_roll(exempt=1), "mark-in-room", person="p07") == ""
    m = at_roll(exempt=1).give("p01", "finish-roll-call")
    assert warning(m, "mark-in-room", person="p07") == (
        "Các lần biểu quyết sau sẽ cần 4/6 tán thành, thay cho 3/5."
    )


def test_changed_threshold_warns_only_of_votes_still_to_come():
    m = cell().move(decision="admit_member")
    assert on_suspension(m) == "Mục 1 sẽ cần 3/4 tán thành, thay cho 4/5."
    assert on_suspension(m.rejected()) == ""
    m = cell(decision="admit_member").rejected().give("p01", "finish-item", item="i1")
    assert on_suspension(m) == ""


def test_unanswered_request_comes_before_its_effect_on_the_threshold():
    m = at_roll(6, items=(replace(AGENDA[2], decision="elect_committee"),))
    m.excuses, m.unanswered = {"p06": "Ốm"}, frozenset({"p06"})
    assert warning(m, "finish-roll-call") == (
        "Có 1 đồng chí xin vắng chưa được trả lời; nếu đồng ý thì ghi vắng có lý do."
        " Mục 3 sẽ cần 3/5 tán thành, thay cho 4/6."
    )


def test_absence_that_was_answered_or_entered_by_hand_does_not_warn():
    m = at_roll().give("p03", "mark-absent", person="p05", with_reason=True, reason="Ốm")
    m.excuses, m.unanswered = {"p05": "Ốm", "p06": "Đi xa"}, frozenset({"p05"})
    assert warning(m, "finish-roll-call") == ""


def test_blank_request_excuses_nobody_and_does_not_warn():
    m = at_roll()
    m.excuses, m.unanswered = {"p05": ""}, frozenset({"p05"})
    assert warning(m, "finish-roll-call") == ""


def test_holding_telephones_says_who_is_left_or_the_highest_quorum_that_is_lost():
    held = "Sẽ tạm ngắt tiếng cuộc gọi của Đảng viên 04, Đảng viên 05."
    m = calling("p04", "p05")
    assert warning(m, "hold-telephones", held=True) == f"{held} Còn 3/5 người biểu quyết, cần 3."
    assert warning(at_admission(m).drop("p02"), "hold-telephones", held=True) == (
        f"{held} Sẽ không đủ người biểu quyết: còn 2/5, cần 4."
    )


def test_call_that_a_step_leaves_as_it_was_is_not_mentioned():
    assert on_removal(dial(calling("p04"), "p05"), "p06") == ""
    assert on_removal(calling("p04").give("p01", "hold-telephones", held=True), "p06") == ""


def test_unidentified_caller_is_mentioned_when_marked_absent_or_in_the_room():
    m = dial(calling("p04"), "p05")
    assert "sẽ ghi vắng" in warning(m, "mark-absent", person="p05", with_reason=True, reason="Ốm")
    assert "Đảng viên 05 có mặt tại phòng" in warning(m, "mark-in-room", person="p05")
    assert on_removal(m.copy(), "p05") == ""
    m.give("p01", "admit-call", **call(m, "p05")).give("p01", "vouch", **call(m, "p05"))
    assert warning(m, "vouch", "p03", **call(m, "p05")) == ""
