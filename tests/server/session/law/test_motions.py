"""The checks of a motion's kind and wording, and of the speakers' queue."""

import pytest

from server.session.law.motions import devices_allowed
from tests.server.session.law.voters import cell
from tests.support.meeting import refusal_code
from voting.decision import DecisionKind


@pytest.mark.parametrize(
    ("item", "decision", "text", "code"),
    [
        ("ordinary", "ordinary", "Sửa cầu treo", None),
        ("ordinary", "ordinary", "Giao Đảng viên 04 giữ quỹ", "wording_names"),
        ("ordinary", "resolution", "Giao Đảng viên 04 giữ quỹ", None),
        ("ordinary", "ordinary", "Xét kết nạp quần chúng An", "wording_other_kind"),
        ("ordinary", "admit_member", "Xét kết nạp quần chúng An", None),
        ("ordinary", "admit_member", "Xem xét kỷ luật", "wording_other_kind"),
        ("ordinary", "admit_member", "Cảnh cáo Đảng viên 04", "wording_sanctions"),
        ("discipline", "resolution", "Như đã bàn", "wording_other_item"),
        ("discipline", "admit_member", "Như đã bàn", None),
    ],
)
def test_wording_that_suggests_another_kind_needs_a_reason(item, decision, text, code):
    assert refusal_code(cell(decision=item).move, text, decision=decision, why_ordinary="") == code


def test_wording_is_not_checked_where_the_rules_say_so():
    m = cell(rules=(("vote.wording_checked", False),))
    assert refusal_code(m.move, "Cảnh cáo Đảng viên 04") is None


@pytest.mark.parametrize(
    ("reason", "code"), [(None, "wording_sanctions"), (" Vì ", "wording_sanctions"), ("Gấp", None)]
)
def test_reason_has_at_least_three_letters(reason, code):
    assert refusal_code(cell().move, "Cảnh cáo Đảng viên 04", why_ordinary=reason) == code


@pytest.mark.parametrize(
    ("queued", "reason", "logged"), [(True, " Gấp ", "Gấp"), (True, None, ""), (False, "Gấp", "")]
)
def test_reason_for_not_hearing_speakers_is_logged_only_if_somebody_waits(queued, reason, logged):
    m = cell().give("p04", "ask-floor") if queued else cell()
    assert m.move().on_motion("open-vote", why_unheard=reason).motion.why_unheard == logged


@pytest.mark.parametrize(
    ("contents", "decision", "code"),
    [
        ((), "expulsion", "matter_missing"),
        (("state_secret",), "expulsion", None),
        (("state_secret",), "classify_member", "matter_missing"),
        (("state_secret",), "elect_committee", "matter_missing"),
    ],
)
def test_only_a_yes_or_no_on_a_state_secret_may_leave_out_the_names(contents, decision, code):
    assert refusal_code(cell(contents=contents).move, decision=decision) == code


def test_online_refusal_gives_the_subject_before_the_form_of_ballot():
    m = cell(mode="online", decision="ordinary")
    assert "Công tác nhân sự" in m.not_proposed("progress", "p04").reason


@pytest.mark.parametrize(
    ("settings", "allowed"),
    [
        ({"mode": "hybrid"}, True),
        ({"mode": "in_room"}, False),
        ({"mode": "hybrid", "contents": ("election",)}, False),
        ({"mode": "hybrid", "kind": "congress"}, False),
    ],
)
def test_resolution_is_kept_off_devices_by_the_session_or_by_its_item(settings, allowed):
    m = cell(3, decision="resolution", rules=(("online.secret_ballot_allowed", True),), **settings)
    assert devices_allowed(m.state, DecisionKind.RESOLUTION, "i1") is allowed
