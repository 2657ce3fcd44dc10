"""Tests the rules for an encrypted vote's key, ballots and decryption shares."""

from collections.abc import Callable
from dataclasses import asdict, replace

import pytest

from server.session.law.box_entries import MAX_BALLOTS_EACH, share_events
from server.session.law.refusal import Unlawful
from server.session.law.replay import find_breaches
from server.session.log import events
from server.session.log.box_state import text_digest
from server.session.log.decided import live_boxes, voters_now
from server.session.log.fold import fold
from tests.support.ballot_box import APPROVE, DISAPPROVE, BoxHall, disciplined, online
from tests.support.drafting import TEXT
from tests.support.hall import hall
from tests.support.meeting import at_vote
from voting import belenios

pytestmark = pytest.mark.slow


def refused(m: BoxHall, act: Callable[[], object]) -> str:
    seq = m.state.seq
    with pytest.raises(Unlawful) as caught:
        act()
    assert m.state.seq == seq
    assert caught.value.remedy
    return caught.value.code


def closed() -> BoxHall:
    return disciplined().opened().marked(APPROVE, APPROVE, DISAPPROVE, APPROVE).press()


def voided() -> BoxHall:
    m = disciplined().opened()
    m.give("p01", "void-vote", motion="m1", reason="Phải làm lại")
    return m


def test_ballot_box_key_needs_every_trustees_signature():
    m = disciplined()
    other, key = m.made_key(), m.made_key()
    cell, upper, *board = key.signatures
    for forged, code in (
        (replace(key, signatures=(cell, *board)), "box_signatures_missing"),
        (replace(key, signatures=(cell, upper, board[0], *board[:2])), "box_signatures_missing"),
        (replace(key, signatures=(other.signatures[0], upper, *board)), "box_signature_invalid"),
        (replace(other, signatures=(other.signatures[0], upper, *board)), "box_signature_invalid"),
        (replace(key, box="another"), "box_replaced"),
    ):
        assert refused(m, lambda forged=forged: m.report(forged)) == code
    seq = m.report(key).state.seq
    assert m.report(key).state.seq == seq
    assert refused(m, lambda: m.report(other)) == "box_keyed_already"


def test_key_for_superseded_ballot_box_is_refused():
    m = disciplined()
    key = m.made_key()
    m.give("p01", "request-box", motion="m1", without=["p04"])
    assert (m.box.board, m.box.attempt) == (("p03", "p05"), 2)
    assert refused(m, lambda: m.report(key)) == "box_replaced"
    assert m.refused("p02", "request-box", motion="m1").code == "not_chair"
    m.holds()


def test_two_counting_board_members_cannot_share_device():
    m = disciplined()
    own = m.entries[m.state.members["p03"].certificates[0].seq - 1].logged().event
    m.append([replace(own, person="p04")], "p04")
    m.keys["p04"] = m.keys["p03"]
    assert refused(m, m.keyed) == "box_same_device"


def test_last_ballot_counts_and_retry_changes_nothing():
    m = disciplined().opened().marked(APPROVE, APPROVE, APPROVE).mark("p01", DISAPPROVE)
    last = next(x.logged().event for x in reversed(m.entries) if x.type == "box-ballot")
    choice, seq = last.ballot["choice"], m.press().state.seq
    again = {name: value for name, value in last.ballot.items() if name != "motion"}
    del again["choice"]
    assert m.send("p01", m.stored[choice], **again).state.seq == seq
    assert [person for person, _ in m.box.counted] == ["p02", "p03", "p01"]
    assert m.view("p01").motion.box.my_ballot == choice
    assert refused(m, lambda: m.send("p04", m.encrypted(APPROVE))) == "ballot_motion_closed"
    assert m.counted().motion.counting.sheet.marks == ((2, 1, 0),)
    assert fold("s1", (entry.logged() for entry in m.entries)) == m.state


def test_copied_ballot_is_refused_even_if_original_was_superseded():
    m = disciplined().opened()
    first = m.encrypted(APPROVE)
    m.send("p01", first).mark("p01", DISAPPROVE)
    assert refused(m, lambda: m.send("p02", first)) == "box_ballot_copied"


def test_ballot_with_wrong_voter_device_or_motion_is_refused():
    m = disciplined().opened()
    ballot = m.encrypted(APPROVE)
    for person, change, code in (
        ("p06", {}, "ballot_not_in_base"),
        ("p01", {"member": "p02"}, "ballot_of_another"),
        ("p01", {"device": m.keys["p02"].key_id}, "ballot_key_unknown"),
        ("p01", {"motion_hash": "0" * 64}, "ballot_wrong_motion_text"),
        ("p01", {"motion": "m2"}, "box_not_secret"),
    ):
        assert refused(m, lambda p=person, c=change: m.send(p, ballot, **c)) == code
    for _ in range(MAX_BALLOTS_EACH):
        m.send("p01", ballot)
    assert refused(m, lambda: m.send("p01", ballot)) == "box_ballots_too_many"


def test_revoked_device_key_is_refused_but_earlier_ballot_counts():
    m = disciplined().opened().marked(APPROVE, APPROVE, APPROVE)
    m.give("p03", "revoke-device", key_id=m.keys["p03"].key_id)
    assert refused(m, lambda: m.send("p03", m.encrypted(DISAPPROVE))) == "device_key_revoked"
    m.press().shared("cell")
    assert refused(m, lambda: m.shared("p03")) == "device_key_revoked"
    m.certify("p03").shared("p03", "p04", "committee").report(m.count_of())
    assert m.press().state.motions["m1"].result.passed
    m.holds()


def test_decryption_shares_are_accepted_in_order_once_per_trustee():
    m = disciplined().opened().marked(APPROVE, APPROVE, APPROVE)
    assert refused(m, lambda: m.shared("cell")) == "vote_not_closed"
    m.press()
    assert refused(m, lambda: m.shared("p03")) == "box_share_early"
    m.shared("cell", "p03", "p03")
    assert refused(m, lambda: m.shared("committee")) == "box_share_early"
    assert m.refused("p01", "announce", motion="m1").arithmetic == "Có 1, cần 2."
    assert refused(m, lambda: m.report(m.share_of("p04"))) == "not_for_others_to_note"
    m.shared("p05", "p04")
    assert m.refused("p01", "announce", motion="m1").code == "box_counting"
    assert list(m.shared("committee").box.shares) == ["cell", "p03", "p05", "committee"]


def test_decryption_share_must_cover_full_tally_and_come_from_trustee():
    m = closed().shared("cell")
    part = belenios.add_up(m.key.public, list(m.stored.values())[:3])
    share = m.share_of("p03")
    for forged, code in (
        (m.share_of("p03", part), "box_sum_differs"),
        (replace(share, share=m.share_of("p04").share), "box_signature_invalid"),
        (replace(share, trustee="p01"), "not_board"),
    ):
        assert refused(m, lambda forged=forged: share_events(m.state, forged)) == code
    m.give("p01", "void-vote", motion="m1", reason="Phải làm lại")
    assert refused(m, lambda: share_events(m.state, share)) == "box_replaced"


def test_count_must_match_decryption_and_follow_committees_share():
    m = closed().shared("cell", "p03", "p04")
    before = m.state
    count = m.shared("committee").count_of()
    turned = replace(count.sheet, marks=((1, 3, 0),))
    assert refused(m, lambda: m.report(replace(count, sheet=turned))) == "box_result_unfit"
    assert refused(m, lambda: m.report(replace(count, tally="[]"))) == "box_sum_differs"
    seq = m.report(count).state.seq
    assert (m.report(count).state.seq, live_boxes(m.state)) == (seq, [])
    m.state = before
    assert refused(m, lambda: m.report(count)) == "box_share_early"


def test_camera_pause_for_marking_ballot_ends_with_vote():
    m = disciplined().opened()
    assert ["show-slip" in m.view(p).may for p in ("p02", "p06")] == [True, False]
    assert m.view("p01").next.first.code == "mark_slip"
    assert m.refused("p06", "show-slip", motion="m1").code == "ballot_not_in_base"
    seq = m.give("p04", "show-slip", motion="m1").state.seq
    assert m.give("p04", "show-slip", motion="m1").state.seq == seq
    assert m.view("p04").motion.box.my_slip_shown
    assert m.view("p02").motion.box.marking == ["p04"]
    seq = m.marked(APPROVE, APPROVE, APPROVE).press().state.seq
    m.give("p04", "hide-slip", motion="m1").give("p05", "show-slip", motion="m1")
    assert (m.state.seq, m.box.marking) == (seq, frozenset())


def test_closing_secret_vote_names_disconnected_non_voters():
    m = disciplined().opened().marked(APPROVE, APPROVE, APPROVE).drop("p02", "p05")
    assert "Đảng viên 05" in m.refused("p01", "close-vote", motion="m1").message
    assert m.press().entries[-2].logged().event.disconnected == ("p05",)


def test_new_chair_can_announce_secret_vote_closed_by_previous_chair():
    m = closed()
    m.give("p01", "hand-chair", person="p02")
    assert m.counted().give("p02", "announce", motion="m1").state.motions["m1"].result.passed
    m.holds()


@pytest.mark.parametrize(
    "meanwhile",
    [
        lambda m: m.give("p01", "hand-chair", person="p02"),
        lambda m: m.give("p01", "give-floor", person="p02"),
        lambda m: m.give("p01", "recess"),
        lambda m: m.recorder_stops(),
        lambda m: m.wait(180),
    ],
)
def test_repeated_vote_does_not_auto_open_after_interruption(meanwhile):
    m = voided().press()
    meanwhile(m)
    assert (m.keyed().state.pending, m.box.stage) == (None, "ready")


def test_abandoned_session_discards_ballot_box_without_count():
    m = closed().shared("cell", "p03")
    share = m.share_of("p04")
    m.give("p01", "abandon", reason="Mất điện")
    assert (live_boxes(m.state), m.state.motions["m1"].counting.shown) == ([], ())
    assert refused(m, lambda: share_events(m.state, share)) == "box_replaced"
    m.holds()
    assert live_boxes(disciplined().give("p01", "abandon", reason="Mất điện").state) == []


@pytest.mark.parametrize(
    ("mode", "afar", "offered"),
    [("in_room", 0, True), ("hybrid", 2, True), ("hybrid", 3, False), ("online", 0, False)],
)
def test_paper_vote_on_draft_is_offered_if_enough_in_room(mode, afar, offered):
    m = hall("resolution", 5, mode=mode, afar=("p02", "p03", "p04")[:afar])
    m.give("p01", "edit-draft", item="i1", version=0, text=asdict(TEXT))
    acts = [other for other in m.view("p01").next.others if other.code == "secret_draft"]
    assert bool(acts) == offered
    if offered:
        for act in (acts[0], *acts[0].then):
            m.give("p01", act.command, **act.body)
        m.openly()
        assert m.board("p04", "p05").on_paper([len(voters_now(m.state, m.motion)), 0, 0]).passed


def test_secret_vote_on_draft_can_be_voided_and_repeated():
    m = online("resolution", 5)
    m.give("p01", "edit-draft", item="i1", version=0, text=asdict(TEXT))
    (offered,) = (other for other in m.view("p01").next.others if other.code == "secret_draft")
    for act in (offered, *offered.then):
        m.give("p01", act.command, **act.body)
    m.openly()
    m.board("p04", "p05").opened()
    m.give("p01", "void-vote", motion=m.motion.id, reason="Phải làm lại")
    assert m.press().on_devices(APPROVE, APPROVE, APPROVE).passed
    assert m.state.drafts["i1"].adopted_by
    m.holds()


def test_vote_opened_event_of_non_secret_vote_has_no_box_field():
    assert "box" not in events.to_data(at_vote().open_vote().entries[-1].logged().event)


def early_share() -> BoxHall:
    m = closed()
    m.append([m.share_of("committee")], events.SYSTEM)
    return m


def share_for_another() -> BoxHall:
    m = closed().shared("cell")
    m.append([m.share_of("p03")], events.SYSTEM)
    return m


def ballot_left_out() -> BoxHall:
    m = disciplined().opened().marked(*[APPROVE] * 4)
    m.append(
        [events.VoteClosed("m1", ()), events.BoxClosed("m1", m.box.id, m.box.counted[1:])],
        "p01",
        "c",
    )
    return m


def copied_ballot() -> BoxHall:
    m = disciplined().opened()
    ballot = m.encrypted(APPROVE)
    signed = m.send("p01", ballot).ballot("p02", text_digest(ballot))
    sent = (signed["ballot"], signed["signature"], "0" * 64, belenios.credential_of(ballot))
    m.append([events.BoxBallot("m1", *sent)], "p02")
    return m


def board_of_the_servers_choice() -> BoxHall:
    m = disciplined()
    m.append([replace(m.entries[-1].logged().event, board=("p01", "p06"))], events.SYSTEM)
    return m


def opened_unasked() -> BoxHall:
    opened = disciplined().opened().entries[-1].logged().event
    m = disciplined().keyed()
    m.append([opened], events.SYSTEM)
    return m


@pytest.mark.parametrize(
    "forged",
    [
        early_share,
        share_for_another,
        ballot_left_out,
        copied_ballot,
        board_of_the_servers_choice,
        opened_unasked,
    ],
)
def test_replay_detects_forged_ballot_box_entries(forged):
    m = forged()
    breaches = find_breaches("s1", [entry.logged() for entry in m.entries])
    assert [breach.seq for breach in breaches] == [m.state.seq]
