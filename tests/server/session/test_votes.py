"""Tests open votes: quorum, voting base, counts and ballots that must be refused."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.session.log import events
from server.session.log.attendance import tally_of
from server.session.log.state import MotionStage
from server.session.view.motions import MotionVisibility
from tests.support.meeting import at_vote, meeting
from voting.signing import PrivateKey


def test_view_shows_shortfall_for_two_thirds_quorum():
    m = meeting(official=20)
    m.gather(*(f"p{n:02}" for n in range(1, 13))).open().roll_call().to_items()
    m.to_vote()
    assert m.view("p05").quorum.needed_now == 11, "this item needs more than half"
    m.voted(**{f"p{n:02}": "approve" for n in range(1, 13)})
    m.give("p01", "finish-item", item="i2").item("i3")
    refusal = m.refused("p01", "open-vote", motion="m2")
    assert refusal.reason == "Chưa bắt đầu biểu quyết được: còn thiếu 2 đồng chí để đủ 2/3."
    assert refusal.arithmetic == "Có 12, cần 14."
    seen = [m.view(person).quorum for person in ("p01", "p05")]
    assert [(q.present, q.needed_now) for q in seen] == [(12, 14)] * 2, "the member as the chair"
    step = m.view("p01").next
    assert step.act.code == "open_vote"
    assert step.blocked.code == "vote_lacks_two_thirds"
    assert "postpone_item" in [act.code for act in step.others]


def test_vote_refusal_names_unmet_attendance_rule():
    here = [f"p{n:02}" for n in range(1, 16)]
    m = meeting(official=20, rules={"quorum.attendance_floor": "3/4"}).gather(*here).open()
    m.roll_call().to_items().to_vote().drop("p13", "p14", "p15")
    refusal = m.refused("p01", "open-vote", motion="m1")
    assert refusal.code == "vote_lacks_floor"
    assert "3 đồng chí để đủ tỷ lệ dự họp" in refusal.reason
    assert refusal.arithmetic == "Có 12/20, cần 15."
    m.drop("p10", "p11", "p12")
    refusal = m.refused("p01", "open-vote", motion="m1")
    assert (refusal.code, refusal.arithmetic) == ("vote_lacks_half", "Có 9, cần 11.")


def test_motion_view_says_whether_majority_is_of_all_or_of_present_members():
    m = at_vote()
    m.give("p01", "propose-motion", item="i2", text="Bầu thư ký", decision="elect_presidium")
    (resolution, presidium) = m.parts().state.motions.values()
    seen = [
        m.parts().motion(motion, MotionVisibility.TEXT).rule for motion in (resolution, presidium)
    ]
    assert seen == [
        "Quá nửa tổng số đảng viên chính thức",
        "Quá nửa số đảng viên chính thức có mặt",
    ]


def test_amended_motion_is_voted_first_and_original_becomes_optional():
    m = at_vote().give(
        "p01", "propose-motion", item="i2", text="Nghị quyết đã sửa", decision="resolution"
    )
    step = m.view("p01").next
    assert (step.act.command, step.act.body) == ("open-vote", {"motion": "m2"})
    assert "finish_item" not in [act.code for act in step.others], "nothing is decided yet"
    m.open_vote("m2")
    for person in ("p01", "p02", "p03"):
        m.cast(person, "approve", on="m2")
    m.give("p01", "close-vote", motion="m2").give("p01", "announce", motion="m2")
    step = m.view("p01").next
    assert (step.act.body, step.blocked) == ({"motion": "m1"}, None)
    assert "finish_item" in [act.code for act in step.others]
    m.give("p01", "finish-item", item="i2")


def test_tally_counts_sum_to_voting_base_and_decide_outcome():
    m = at_vote(official=6).open_vote()
    m.cast("p01", "approve").cast("p02", "approve").cast("p03", "disapprove").cast("p04", "abstain")
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    result = m.state.motions["m1"].result
    counts = (result.approve, result.disapprove, result.abstain, result.not_voted)
    assert counts == (2, 1, 1, 2)
    assert m.view("p05").motion.arithmetic == "2/6, cần 4: không thông qua"


def test_probationary_member_is_not_in_voting_base():
    m = at_vote(official=5, probationary=1).open_vote()
    assert "p06" not in m.state.motions["m1"].base
    refused = m.ballot("p06", "approve")
    assert m.refused("p06", "cast-ballot", **refused).code == "ballot_not_in_base"
    assert not next(p for p in m.view("p01").people if p.id == "p06").votes


def test_ballot_can_be_changed_until_close_and_counts_once():
    m = at_vote().open_vote().cast("p04", "approve").cast("p04", "disapprove")
    count = tally_of(m.state.motions["m1"])
    assert (count.approve, count.disapprove, count.not_voted) == (0, 1, 4)
    m.give("p01", "close-vote", motion="m1")
    late = m.ballot("p04", "approve")
    refusal = m.refused("p04", "cast-ballot", **late)
    assert refusal.reason == "Phiếu đến sau khi biểu quyết đã kết thúc nên không được tính."


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"session": "s2"}, "ballot_wrong_session"),
        ({"installation": "other"}, "ballot_wrong_installation"),
        ({"motion_hash": "0" * 64}, "ballot_wrong_motion_text"),
        ({"rule_version": "older"}, "ballot_wrong_rule_version"),
        ({"counter": 0}, "ballot_counter_not_higher"),
        ({"previous": "f" * 64}, "ballot_previous_unknown"),
        ({"seen_head": "f" * 64}, "ballot_history_differs"),
        ({"seen_seq": 10**6}, "ballot_history_differs"),
        ({"motion": "m9"}, "motion_unknown"),
        ({"member": "p03"}, "ballot_of_another"),
    ],
)
def test_signed_ballot_with_mismatched_field_is_refused(change, code):
    m = at_vote().open_vote()
    ballot = m.ballot("p04", "approve", **change)
    assert m.refused("p04", "cast-ballot", **ballot).code == code


def test_replayed_superseded_ballot_is_refused():
    m = at_vote().open_vote()
    older = m.ballot("p04", "approve")
    m.give("p04", "cast-ballot", **older)
    m.cast("p04", "disapprove")
    assert m.refused("p04", "cast-ballot", **older).code == "ballot_superseded"


def test_duplicate_ballot_adds_no_log_entry():
    m = at_vote().open_vote()
    ballot = m.ballot("p04", "approve")
    seq = m.give("p04", "cast-ballot", **ballot).state.seq
    assert m.give("p04", "cast-ballot", **ballot).state.seq == seq


def test_a_ballot_signed_by_another_key_is_refused():
    m = at_vote().open_vote()
    m.keys["p04"] = PrivateKey.generate()
    ballot = m.ballot("p04", "approve")
    assert m.refused("p04", "cast-ballot", **ballot).code == "ballot_key_unknown"
    good = m.keys["p05"]
    m.keys["p04"] = good
    ballot = m.ballot("p04", "approve")
    assert m.refused("p04", "cast-ballot", **ballot).code == "ballot_key_unknown"


def test_a_ballot_made_before_the_vote_opened_is_refused():
    m = at_vote()
    early = m.ballot("p04", "approve")
    m.open_vote()
    assert m.refused("p04", "cast-ballot", **early).code == "ballot_motion_not_seen"


def test_member_reconnecting_during_vote_is_counted_once():
    m = at_vote().open_vote().cast("p01", "approve").drop("p04")
    assert m.view("p01").motion.disconnected == ["p04"]
    refusal = m.refused("p01", "close-vote", motion="m1")
    assert refusal.code == "voters_disconnected"
    assert "Đảng viên 04" in refusal.reason
    kept = m.ballot("p04", "approve")
    m.connect("p04").give("p04", "cast-ballot", **kept)
    m.give("p04", "cast-ballot", **kept)
    assert tally_of(m.state.motions["m1"]).approve == 2
    m.give("p01", "close-vote", motion="m1")
    assert m.state.motions["m1"].stage is MotionStage.CLOSED


def test_voting_requires_check_in():
    m = meeting().gather("p01", "p02", "p03", "p04").open()
    m.roll_call().to_items().to_vote().open_vote().connect("p05").certify("p05")
    ballot = m.ballot("p05", "approve")
    assert m.refused("p05", "cast-ballot", **ballot).code == "not_checked_in"
    m.check_in("p05").cast("p05", "approve")


def test_raised_hands_can_be_entered_only_for_in_room_members():
    m = meeting().gather("p01", "p02", "p03").open()
    m.give("p01", "start-roll-call")
    for person in ("p01", "p02", "p03"):
        m.check_in(person)
    m.give("p03", "mark-in-room", person="p04")
    m.give("p03", "mark-absent", person="p06", with_reason=True, reason="Ốm")
    m.give("p01", "finish-roll-call").to_items().to_vote().open_vote()
    m.give("p03", "enter-hand", motion="m1", person="p04", choice="approve")
    hand = {"motion": "m1", "choice": "approve"}
    assert m.refused("p03", "enter-hand", person="p02", **hand).code == "hand_not_in_room"
    assert m.refused("p02", "enter-hand", person="p04", **hand).code == "not_chair_or_secretary"
    shown = m.view("p01").motion.ballots
    assert [(b.person, b.by_hand) for b in shown] == [("p04", True)]


def test_members_see_counts_after_voting_and_names_after_close():
    m = at_vote().open_vote().cast("p04", "approve")
    waiting, voted, chair = m.view("p05").motion, m.view("p04").motion, m.view("p01").motion
    assert (waiting.approve, waiting.ballots, waiting.cast) == (None, [], 1)
    assert (voted.approve, voted.ballots) == (1, [])
    assert [b.person for b in chair.ballots] == ["p04"]
    m.give("p01", "close-vote", motion="m1")
    assert [b.person for b in m.view("p05").motion.ballots] == ["p04"]
    assert m.view("p05").motion.passed is None
    assert m.view("p05").motion.arithmetic == ""


def test_recorder_outage_blocks_announcement_but_not_ballots():
    m = at_vote().open_vote()
    last_heard = m.now
    m.recorder_stops().cast("p04", "approve")
    m.give("p01", "close-vote", motion="m1")
    assert m.refused("p01", "announce", motion="m1").code == "recorder_silent"
    m.recorder_returns().give("p01", "announce", motion="m1")
    gaps = m.view("p01").recorder.gaps
    assert len(gaps) == 1
    assert gaps[0].from_ == last_heard
    assert gaps[0].to == m.now - timedelta(seconds=1)


def test_brief_gap_reported_by_recorder_is_shown_once():
    m = at_vote()
    ago = int((m.now - timedelta(seconds=3)).timestamp() * 1000)

    def gap_event(number: int, track: str = "") -> events.RecordingGap:
        return events.RecordingGap(
            number=number,
            track=track,
            participant="",
            from_ms=ago,
            to_ms=ago + 2700,
            reason="recorder-restart",
        )

    m.append([gap_event(1), gap_event(2, "TR_one")], events.RECORDER)
    (gap,) = m.view("p01").recorder.gaps
    assert gap.to - gap.from_ == timedelta(seconds=2.7)
    assert gap.reason == "máy chủ hoặc máy ghi khởi động lại"
    m.recorder_stops()
    m.append([replace(gap_event(3), from_ms=ago + 4000, to_ms=ago + 20_000)], events.RECORDER)
    m.recorder_returns()
    _, second = m.view("p01").recorder.gaps  # once, and as long as the recorder says
    assert second.to - second.from_ == timedelta(seconds=16)


def test_vote_cannot_open_while_recorder_is_stopped_or_member_has_floor():
    m = at_vote().give("p04", "ask-floor").give("p01", "give-floor", person="p04")
    assert m.refused("p01", "open-vote", motion="m1").code == "floor_held"
    m.give("p01", "end-floor").recorder_stops()
    assert m.refused("p01", "open-vote", motion="m1").code == "recorder_silent"


def test_objection_is_accepted_only_before_announcement():
    m = at_vote().open_vote().cast("p04", "approve").give("p01", "close-vote", motion="m1")
    m.give("p05", "object", motion="m1", text="Tôi chưa kịp biểu quyết")
    assert m.view("p01").next.act.params["objections"] == 1
    m.give("p01", "announce", motion="m1")
    assert m.refused("p05", "object", motion="m1", text="Muộn").code == "objection_too_late"


def test_voided_vote_is_repeated_with_new_ballots():
    m = at_vote().open_vote()
    first = m.ballot("p04", "approve")
    m.give("p04", "cast-ballot", **first)
    m.give("p01", "void-vote", motion="m1", reason="Đọc sai nội dung")
    assert m.refused("p01", "finish-item", item="i2").code == "item_not_voted"
    m.give("p01", "repeat-vote", motion="m1")
    again = m.state.motions["m2"]
    assert (again.attempt, again.stage, again.ballots) == (2, MotionStage.OPEN, {})
    seq = m.state.seq
    assert m.give("p04", "cast-ballot", **first).state.seq == seq
    assert m.state.motions["m2"].ballots == {}
    m.cast("p04", "disapprove", "m2").give("p01", "close-vote", motion="m2")
    m.give("p01", "announce", motion="m2")
    assert m.refused("p01", "void-vote", motion="m2", reason="Nhầm").code == (
        "vote_already_announced"
    )


def test_discipline_motion_is_refused_online():
    m = at_vote()
    body = {"item": "i2", "text": "Khiển trách đồng chí X", "decision": "discipline"}
    refusal = m.refused("p01", "propose-motion", **body)
    assert refusal.code == "barred_online"
    assert "kỷ luật" in refusal.reason


def test_opening_and_closing_vote_request_recorder_checkpoint():
    m = at_vote().open_vote()
    nonce = m.state.recorder.nonce
    assert nonce
    assert not m.state.recorder.nonce_answered
    m.give("p01", "close-vote", motion="m1")
    assert m.state.recorder.nonce != nonce


def test_view_offers_only_commands_valid_for_vote_stage():
    m = at_vote()
    assert "open-vote" in m.view("p01").may
    assert not {"close-vote", "announce", "void-vote", "enter-hand"} & set(m.view("p01").may)
    assert "cast-ballot" not in m.view("p04").may
    m.open_vote()
    assert {"close-vote", "extend-vote", "void-vote"} <= set(m.view("p01").may)
    assert "cast-ballot" in m.view("p04").may
    assert "cast-ballot" not in m.view("p06").may
    m.give("p01", "close-vote", motion="m1")
    assert {"announce", "void-vote"} <= set(m.view("p01").may)
    assert "object" in m.view("p06").may
