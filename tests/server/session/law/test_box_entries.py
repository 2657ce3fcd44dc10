"""Keys, ballots, shares and counts that do not fit their ballot box."""

from dataclasses import replace

import pytest

from server.session.law import box_entries
from tests.server.session.law.voters import closed_box, open_box, reprimand
from tests.support.meeting import refusal_code


def test_key_is_refused_once_the_vote_is_on_paper():
    m = reprimand("hybrid").on_motion("request-box")
    key = m.made_key()
    m.on_motion("open-vote", on_devices=False)
    assert refusal_code(m.report, key) == "box_replaced"
    signed = (key.election, key.trustees, key.signatures[0])
    assert refusal_code(box_entries.require_key_signature, m.state, "m1", *signed) == "box_replaced"
    assert refusal_code(m.votes, "p01") == "vote_on_paper"


def test_empty_key_is_not_taken_for_a_retry():
    m = reprimand()
    empty = replace(m.made_key(), election="", trustees="")
    assert refusal_code(m.report, empty) == "box_signature_invalid"


def test_key_is_refused_once_its_motion_is_replaced():
    m = reprimand()
    key = m.made_key()
    assert refusal_code(m.propose("warning", "p02").report, key) == "box_replaced"


def test_each_voter_may_send_ten_ballots():
    m = open_box().votes(*["p01"] * 10)
    assert [refusal_code(m.votes, person) for person in ("p01", "p02")] == [
        "box_ballots_too_many",
        None,
    ]


@pytest.mark.parametrize(
    ("trustee", "change", "code"),
    [
        ("cell", {}, None),
        ("p03", {}, None),
        ("p04", {"box": "another"}, "box_replaced"),
        ("p04", {"device": "unknown"}, "device_not_certified"),
        ("cell", {"share": "another"}, "box_signature_invalid"),
        ("cell", {"trustee": "province"}, "not_board"),
    ],
)
def test_repeated_share_is_ignored_and_altered_one_refused(trustee, change, code):
    m = closed_box().shared("cell", "p03")
    share = replace(m.share_of(trustee), **change)
    assert refusal_code(box_entries.share_events, m.state, share) == code
    assert code or box_entries.share_events(m.state, share) == []


def test_counter_gives_a_share_while_checked_in_and_from_a_device_of_their_own():
    m = closed_box().shared("cell", "p03").give("p05", "leave")
    assert refusal_code(m.shared, "p05") == "not_checked_in"
    certified = m.entries[m.state.members["p03"].certificates[0].seq - 1].logged().event
    m.append([replace(certified, person="p04")], "p04")
    m.keys["p04"] = m.keys["p03"]
    assert refusal_code(m.shared, "p04") == "box_same_device"


def test_count_must_be_readable_and_have_one_choice_for_each_ballot():
    m = closed_box().shared("cell", "p03", "p04", "committee")
    assert refusal_code(m.report, replace(m.count_of(), result="{}")) == "box_result_unfit"
    assert refusal_code(m.report, m.count_of(approve=4)) == "box_result_unfit"


def test_logged_count_cannot_be_replaced():
    m = closed_box().counted()
    assert refusal_code(m.report, m.count_of()) is None
    assert refusal_code(m.report, m.count_of(approve=2)) == "box_replaced"
