"""Proposing, opening, repeating, extending and announcing a vote."""

from dataclasses import asdict
from datetime import timedelta

import pytest

from server.session.law import votes
from server.session.log.resolution import Part, ResolutionText
from tests.server.session.law.voters import cell, closed_box, open_box, reprimand
from tests.support.callers import press, with_callers
from tests.support.meeting import refusal_code

MOMENTS = {
    "proposed": lambda: cell().move(),
    "open": lambda: cell().move().open_vote(),
    "closed": lambda: cell().move().open_vote().on_motion("close-vote"),
    "repeated": lambda: cell().move().open_vote().void().rejected(),
    "replaced": lambda: cell().propose("scribe", "p04").propose("scribe", "p05"),
    "postponed": lambda: cell().move().postpone(),
    "in a box": open_box,
}
HAND = {"person": "p04", "choice": "approve"}


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"item": "i2"}, "item_not_current"),
        ({"decision": "other"}, "decision_unknown"),
        ({"text": "   "}, "text_missing"),
    ],
)
def test_motion_needs_the_current_item_a_known_kind_and_words(change, code):
    body = {"item": "i1", "text": "Sửa cầu treo", **change}
    assert cell().refused("p01", "propose-motion", **body).code == code


@pytest.mark.parametrize(
    ("moment", "command", "body", "code"),
    [
        ("proposed", "repeat-vote", {}, "motion_not_void"),
        ("proposed", "enter-hand", HAND, "vote_not_open"),
        ("open", "open-vote", {}, "motion_not_proposed"),
        ("open", "object", {"text": "   "}, "text_missing"),
        ("closed", "extend-vote", {}, "vote_not_open"),
        ("closed", "enter-hand", HAND, "hand_motion_closed"),
        ("repeated", "repeat-vote", {}, "motion_not_void"),
        ("replaced", "open-vote", {}, "motion_replaced"),
        ("postponed", "open-vote", {}, "item_not_current"),
        ("in a box", "enter-hand", HAND, "vote_on_devices"),
    ],
)
def test_step_of_a_vote_is_refused_at_the_wrong_moment(moment, command, body, code):
    assert MOMENTS[moment]().refused("p01", command, motion="m1", **body).code == code


@pytest.mark.parametrize(("waited", "seconds"), [(9, 150), (199, 230)])
def test_extension_counts_from_the_deadline_or_from_now_if_that_has_passed(waited, seconds):
    motion = cell().move().open_vote().wait(waited).on_motion("extend-vote", seconds=30).motion
    assert motion.closes_at - motion.opened_at == timedelta(seconds=seconds)


def test_hand_is_logged_again_only_if_it_changed():
    m = cell().move().open_vote()
    for choice in ("approve", "approve", "abstain"):
        m.on_motion("enter-hand", person="p04", choice=choice)
    hands = [entry.logged().event.choice for entry in m.entries if entry.type == "hand-entered"]
    assert hands == ["approve", "abstain"]


def test_only_a_passed_motion_takes_effect():
    assert cell().propose("scribe", "p04").carried(3).state.secretary == "p04"
    assert cell().propose("scribe", "p04").carried(2).state.secretary == "p03"


def test_wording_is_explained_once_either_at_the_proposal_or_at_the_opening():
    assert cell().move().not_opened(why_ordinary="").code == "wording_other_item"
    m = cell().move(why_ordinary="Việc gấp").on_motion("open-vote", why_ordinary="")
    assert m.motion.why_ordinary == "Việc gấp"


def test_doubtful_words_in_a_draft_always_need_a_reason():
    text = ResolutionText("Nghị quyết", (Part("a", "point", "Đề nghị kết nạp quần chúng An."),))
    m = cell(decision="resolution")
    m.give("p01", "edit-draft", item="i1", version=0, text=asdict(text))
    assert "kết nạp" in m.refused("p01", "put-draft", item="i1", version=1).reason
    m.give("p01", "put-draft", item="i1", version=1, why_ordinary="Chỉ là kế hoạch")
    assert m.motion.why_ordinary == "Chỉ là kế hoạch"


def test_chair_confirms_voters_without_a_device_only_if_the_quorum_rests_on_them():
    m = cell().move().drop("p04", "p05", "p06")
    assert votes.voters_to_confirm_in_room(m.state, m.motion) == []
    names = votes.voters_to_confirm_in_room(m.drop("p02").state, m.motion)
    assert names == ["Đảng viên 02", "Đảng viên 04", "Đảng viên 05"]


def test_bare_majority_present_is_refused_for_the_attendance_floor():
    m = cell(rules=(("quorum.attendance_floor", "3/4"),)).move()
    refused = m.give("p04", "leave").give("p05", "leave").not_opened()
    assert refused.code == "vote_lacks_floor"
    assert refused.params == {"missing": 1, "present": 3, "base": 5, "needed": 4}


@pytest.mark.parametrize(
    ("mode", "afar", "code"),
    [
        ("online", (), "paper_needs_room"),
        ("hybrid", ("p01", "p02"), None),
        ("hybrid", ("p01", "p02", "p03"), "room_too_few"),
        ("hybrid", ("p03", "p04"), "board_missing"),
    ],
)
def test_paper_needs_a_majority_and_two_counters_in_the_room(mode, afar, code):
    assert refusal_code(reprimand(mode, afar=afar).on_motion, "open-vote", on_devices=False) == code


def test_opening_logs_the_counters_of_a_secret_vote_only():
    assert reprimand("hybrid").open_vote().motion.counting.board == ("p03", "p04", "p05")
    assert open_box().motion.counting.board == ("p03", "p04", "p05")
    assert reprimand("hybrid").move().open_vote("m3").motion.counting.board == ()


def test_vote_on_devices_needs_a_secret_motion_and_a_finished_key():
    assert reprimand().not_opened().code == "box_keying"
    assert reprimand().move().not_opened(on_devices=True).code == "box_not_secret"


def test_repeat_on_devices_names_voters_without_one_and_starts_with_a_first_key():
    m = reprimand("hybrid").opened().void().drop("p02")
    assert refusal_code(m.on_motion, "repeat-vote") == "box_without_device"
    m.on_motion("repeat-vote", despite_without_device=True)
    assert (m.motion.attempt, m.motion.stage, m.box.attempt) == (2, "proposed", 1)


def test_paper_vote_may_be_repeated_on_devices():
    m = reprimand("hybrid").open_vote().void().on_motion("repeat-vote", on_devices=True)
    assert m.box.stage == "keying"


def test_secret_vote_is_announced_only_after_its_count():
    assert (
        refusal_code(reprimand("hybrid").collected().on_motion, "announce") == "count_not_entered"
    )
    assert refusal_code(closed_box().on_motion, "announce") == "box_not_opened"
    assert closed_box().counted().on_motion("announce").entries[-1].type == "count-announced"


def test_browser_votes_after_its_own_check_in_and_its_retry_does_not_undo_a_key_press():
    m = with_callers("p04").open_vote().connect("p04").certify("p04")
    assert refusal_code(m.cast, "p04", "approve") == "checked_in_by_telephone"
    ballot = m.check_in("p04").ballot("p04", "approve")
    press(m.give("p04", "cast-ballot", **ballot), "p04", "abstain")
    assert m.refused("p04", "cast-ballot", **ballot).code == "ballot_superseded"


def test_hand_does_not_override_a_vote_by_telephone():
    m = press(with_callers("p04").open_vote(), "p04", "abstain")
    m.code_good = True
    m.give("p04", "check-in-by-code", code="000000")
    assert m.refused("p03", "enter-hand", motion="m1", **HAND).code == "hand_voted_by_telephone"
