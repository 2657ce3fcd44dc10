"""Who counts paper ballots, and what they enter, photograph and sign."""

import base64

import pytest

from server.session.law import paper_ballots
from server.session.log import events
from tests.server.session.law.voters import cell, played_once, reprimand
from tests.support.evidence import faults
from tests.support.hall import confirmation, photo
from tests.support.meeting import refusal_code
from voting.paper import Sheet


@played_once
def collected():
    return reprimand("hybrid").collected()


@played_once
def entered():
    return collected().entered([3, 2, 0])


def photograph(m, jpeg: str):
    return m.give("p03", "photograph-sheet", motion=m.motion.id, jpeg=jpeg)


@pytest.mark.parametrize(
    ("purpose", "impartial", "code"),
    [("warning", True, "board_missing"), ("warning", False, None), ("classify", True, None)],
)
def test_member_counts_a_vote_on_themselves_only_in_a_rating_or_by_ruling(purpose, impartial, code):
    m = cell(rules=(("paper.board_impartial", impartial),)).board("p04", "p05")
    assert refusal_code(m.propose(purpose, "p04").open_vote, "m2") == code


def test_anybody_may_count_a_secret_vote_on_a_text():
    m = cell().move().propose("secret", of="m1").carried().board("p01", "p02")
    assert m.open_vote().motion.counting.board == ("p01", "p02")


def test_two_counters_need_one_valid_device_each():
    m = reprimand("hybrid")
    for person in ("p04", "p05"):
        m.give(person, "revoke-device", key_id=m.keys[person].key_id)
    assert m.not_opened().params["names"] == "Đảng viên 04, Đảng viên 05"
    assert refusal_code(m.certify("p04").open_vote) is None


def test_counting_is_offered_to_counters_in_the_room_once_papers_are_collected():
    m = reprimand("hybrid")
    assert m.offered("enter-count") == m.open_vote().offered("enter-count") == []
    assert m.press().give("p04", "leave").offered("enter-count") == ["p03", "p05"]
    assert m.refused("p04", "enter-count", **m.sheet([3, 2, 0])).code == "not_board"


def test_open_vote_and_vote_on_devices_leave_nothing_to_count():
    on_devices = reprimand("hybrid").opened().votes("p01", "p02", "p03")
    for m in (cell().move().open_vote(), on_devices):
        assert m.on_motion("close-vote").offered("photograph-sheet") == []
        assert refusal_code(photograph, m, photo()) == "nothing_to_count"


def test_same_figures_photograph_and_confirmation_are_logged_once():
    m = photograph(entered(), photo()).confirm("p03")
    seq = m.state.seq
    photograph(m, photo()).give("p04", "enter-count", **m.sheet([3, 2, 0])).confirm("p03")
    assert m.state.seq == seq


def test_photograph_is_strict_base64_of_at_most_300_kilobytes():
    def padded(size: int) -> str:
        return base64.b64encode(base64.b64decode(photo()).ljust(size, b"\0")).decode()

    m = photograph(collected(), padded(300_000))
    for unfit in (padded(300_001), f"!{photo()}"):
        refused = m.refused("p03", "photograph-sheet", motion="m1", jpeg=unfit)
        assert refused.params == {"kilobytes": 300, "least": 200, "most": 4000}


def test_photographs_of_all_votes_count_towards_the_sessions_limit(monkeypatch):
    monkeypatch.setattr(paper_ballots, "MAX_PHOTOS", 2)
    m = photograph(entered().void().collected(), photo(1))
    assert refusal_code(photograph, m, photo(2)) == "photos_too_many"


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"installation": "other"}, "count_changed"),
        ({"session": "s2"}, "count_changed"),
        ({"motion": "m2"}, "count_changed"),
        ({"names": ["p01"]}, "count_changed"),
        ({"photo": "0" * 64}, "count_changed"),
        ({"seen_seq": 1}, "count_changed"),
        ({"member": "p04"}, "device_not_certified"),
        ({"device": "unknown"}, "device_not_certified"),
        ({"seen_head": "0" * 64}, "history_differs"),
    ],
)
def test_confirmation_signed_for_something_else_is_refused(change, code):
    m = entered()
    assert m.refused("p03", "confirm-count", **confirmation(m, "p03", **change)).code == code


def test_counter_may_leave_after_confirming_but_two_must_confirm():
    m = entered().confirm("p04").give("p04", "leave").give("p05", "leave")
    assert refusal_code(m.on_motion, "announce") == "count_not_confirmed"
    assert refusal_code(m.copy().confirm("p03").on_motion, "announce") is None
    assert refusal_code(m.give("p03", "leave").on_motion, "announce") == "board_gone"


def election_with_two_votes(law):
    """Five valid slips choose one of two names, but only two votes are typed."""
    m = cell(law=law).board("p03", "p04")
    m.propose("delegates", "p01", "p02", seats=1).collected()
    return m, m.sheet([1], [1])


def test_fewer_votes_than_valid_slips_are_refused_with_both_figures():
    m, sheet = election_with_two_votes(law=6)
    assert "chỉ là 2, ít hơn 5 phiếu hợp lệ" in m.refused("p03", "enter-count", **sheet).reason


@pytest.mark.parametrize(("law", "is_fault"), [(5, False), (6, True)])
def test_verifier_holds_fewer_votes_than_valid_slips_against_law_6_only(law, is_fault):
    m, _ = election_with_two_votes(law)
    m.append([events.CountEntered(m.motion.id, Sheet(5, 5, 5, 0, ((1,), (1,))))], "p03", "count-1")
    assert bool(faults(m.entries)) is is_fault
