"""A test for each row of docs/reference/decisions.md."""

import re
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import pytest

from server.meeting.followup.calendar import CalendarSession, next_congress
from server.session.law.refusal import Unlawful
from server.session.log.decided import board_of, elected
from server.session.minutes.minutes import minutes_to_read_out
from server.session.view.paper_ballots import matter_offers
from tests.support.ballot_box import RULING
from tests.support.hall import Hall, hall, people
from tests.support.meeting import START, Meeting, convened
from tests.support.sealed import sealed_texts
from voting.matter import KINDS, Purpose
from voting.rules import RuleSet, rules_at, rules_of_log
from voting.rules_ballots import BALLOTS
from voting.threshold import Threshold

PAGE = Path(__file__).parents[3] / "docs/reference/decisions.md"


def test_docs_mark_as_cautious_exactly_the_unconfirmed_adjustable_rules():
    text = PAGE.read_text("utf-8")
    cautious = {rule.key for rule in BALLOTS if rule.to_be_confirmed and rule.adjustable}
    cautious |= set(RULING)
    assert set(re.findall(r"`([\w.]+)`, cautious", text)) == cautious


def open_vote_needs(decision: str, needed: int) -> None:
    """Asserts that an open vote among nine members, one excused, needs `needed` approvals."""
    m = hall(decision, excused=("p09",))
    assert m.openly(needed - 1).result.sentence_vi.endswith(f"/9, cần {needed}: không thông qua")
    m.give("p01", "propose-motion", item="i1", text="Biểu quyết lần nữa", decision=decision)
    assert m.openly(needed).result.passed
    m.holds()


def one_room(purpose: str, **settings: Any) -> Hall:
    return hall(KINDS[Purpose(purpose)], mode="in_room", **settings)


def paper_needs(purpose: str, person: str, needed: int, **settings: Any) -> Hall:
    m = one_room(purpose, excused=("p09",), **settings).board()
    for yes in (needed - 1, needed):
        outcome = m.propose(purpose, person).on_paper([yes, 8 - yes, 0])
        assert (outcome.base, outcome.passed) == (9, yes == needed)
    m.holds()
    return m


def committee(names: int = 4, seats: int = 3, **settings: Any) -> Hall:
    m = hall("elect_committee", **{"kind": "congress", **settings})
    return m.propose("committee", *people(1, names), seats=seats)


def test_resolution_needs_more_than_half_of_voting_base():
    open_vote_needs("resolution", 5)
    open_vote_needs("ordinary", 5)


def test_cell_can_vote_to_make_resolution_ballot_secret():
    few = hall("ordinary", 3, kind="committee")
    assert few.not_proposed("secret", of="m1").code == "for_the_whole_cell"
    m = hall("resolution")
    m.propose("secret", of="m1").openly(4)
    assert m.motion.slip is None
    m.propose("secret", of="m1").openly(5)
    m.give("p01", "propose-motion", item="i1", text=m.motion.text, decision="resolution")
    assert m.board().on_paper([5, 3, 1]).sentence_vi == "5/9, cần 5: thông qua"
    m.holds()


def test_admitting_member_needs_two_thirds():
    open_vote_needs("admit_member", 6)


def test_recognising_official_membership_needs_two_thirds():
    open_vote_needs("recognise_official", 6)


def test_striking_off_needs_two_thirds_and_applies_only_to_probationers():
    assert paper_needs("strike", "p10", 6).not_proposed("strike", "p04").code == "not_nameable"


def test_vote_on_members_progress_needs_two_thirds():
    m = paper_needs("progress", "p04", 6, exempt=1)
    assert m.state.members["p11"].present


def test_disciplinary_warning_needs_majority_and_one_named_member():
    m = paper_needs("warning", "p04", 5)
    assert m.not_proposed("warning", "p04", "p05").code == "names_too_many"
    bare = {"item": "i1", "text": "Như đã bàn", "decision": "discipline"}
    assert m.refused("p01", "propose-motion", **bare).code == "matter_missing"


def test_expulsion_needs_two_thirds_and_minutes_say_higher_body_decides():
    assert "cấp có thẩm quyền quyết định" in minutes_to_read_out(
        paper_needs("expulsion", "p04", 6).state
    )


def test_votes_for_higher_grade_count_towards_lower_grade_only_if_configured():
    marks = ([6, 4, 0, 0], [0, 9, 0, 0], [0, 4, 6, 0], [0, 0, 0, 10], [4, 4, 2, 0])
    for added, last in ((True, "good"), (False, "unclassed")):
        m = hall("classify_member", exempt=1, rules={"classes.added_downwards": added})
        assert m.not_proposed("classify", "p11").code == "not_nameable"
        outcome = m.propose("classify", *people(6, 10)).board().on_paper(*marks)
        assert outcome.verdicts == ("excellent", "good", "fulfilled", "unfulfilled", last)
    m.press().openly()
    assert m.on_paper([2, 8, 0, 0]).those("good") == ("p10",)
    m.holds()


def test_election_needs_official_candidate_with_more_than_half():
    m = hall("elect_committee")
    assert m.not_proposed("delegates", "p01", "p10", seats=2).code == "not_nameable"
    m.propose("delegates", "p01", "p02", seats=2).board()
    assert m.on_paper([5, 4], [4, 5]).verdicts == ("elected", "not_elected")


def test_session_officers_are_elected_by_majority_of_those_present():
    m = hall("elect_presidium", absent=("p08", "p09"))
    for purpose, *names in (("presidium", "p01"), ("scribe", "p04"), ("board", "p05", "p06")):
        assert m.propose(purpose, *names).openly(4).result.sentence_vi == "4/7, cần 4: thông qua"
    assert (m.state.secretary, board_of(m.state)) == ("p04", ("p05", "p06"))
    m.closed().holds()


def test_sanctions_beyond_cells_powers_become_proposals_to_committee():
    m = one_room("reprimand")
    assert m.propose("reprimand", "p04").motion.text == "Kỷ luật khiển trách đồng chí Đảng viên 04"
    assert m.propose("warning", "p04", from_above=True).motion.text.startswith("Đề nghị cấp trên")
    assert m.propose("removal", "p02").motion.matter.proposes
    few = hall("ordinary", mode="in_room", kind="committee")
    assert few.not_proposed("reprimand", "p04").code == "for_the_whole_cell"


def test_new_disciplinary_proposal_replaces_unvoted_one():
    m = one_room("warning").propose("warning", "p05")
    assert (
        "thay cho “Kỷ luật cảnh cáo đồng chí Đảng viên 05”" in list(matter_offers(m.state))[-1].who
    )
    m.propose("reprimand", "p04").board().on_paper([5, 4, 0])
    assert m.view("p01").next.act.code == "finish_item"
    assert "cảnh cáo" not in minutes_to_read_out(m.state)
    m.holds()


def test_member_cannot_be_sanctioned_or_classified_twice():
    m = one_room("warning").board()
    m.propose("warning", "p04").on_paper([4, 5, 0])
    m.propose("reprimand", "p04").on_paper([5, 4, 0])
    assert m.not_proposed("warning", "p04").code == "decided_already"
    m.propose("classify", "p01", "p02").on_paper([9, 0, 0, 0], [4, 4, 1, 0])
    assert m.not_proposed("classify", "p01").code == "not_nameable"
    m.propose("classify", "p02").on_paper([0, 9, 0, 0])
    assert m.view("p01").next.act.code == "finish_item"


def test_minutes_note_when_failed_proposal_is_voted_again():
    m = one_room("warning").board()
    for person in ("p04", "p05"):
        m.propose("warning", person).on_paper([4, 5, 0])
    assert "biểu quyết lại" not in minutes_to_read_out(m.state)
    m.propose("warning", "p04").on_paper([5, 4, 0])
    assert minutes_to_read_out(m.state).count("biểu quyết lại, sau 1 lần không được thông qua") == 1
    m.closed().holds()


@pytest.mark.usefixtures("wording_3")
def test_minutes_say_who_recorded_each_raised_hand():
    m = hall("ordinary", 5).press()
    for writer, person in (("p01", "p04"), ("p03", "p05")):
        m.give(writer, "enter-hand", motion="m1", person=person, choice="approve")
    words = minutes_to_read_out(m.press().press().state)
    assert "chủ trì ghi tên: đồng chí Đảng viên 04." in words
    assert "thư ký ghi tên: đồng chí Đảng viên 05." in words
    then = RuleSet.of("vn-chibo", set(m.state.rules.entries) - set(BALLOTS))
    words = minutes_to_read_out(replace(m.state, rules=rules_of_log(then.to_data())))
    assert "thư ký ghi tên: đồng chí Đảng viên 04" in words
    assert "chủ trì ghi tên" not in words


def test_reprimand_takes_effect_on_announcement():
    m = one_room("reprimand").propose("reprimand", "p04").board().collected()
    assert m.entered([5, 4, 0]).confirm().view("p04").motion.paper.effect == ""
    assert "có hiệu lực ngay khi công bố" in minutes_to_read_out(m.press().state)


def test_abstentions_and_missing_ballots_do_not_lower_threshold():
    m = hall("ordinary", 5, afar=("p05",)).press()
    m.cast("p01", "approve").cast("p02", "approve").cast("p03", "abstain").drop("p05")
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    tally = m.press().state.motions["m1"].result
    assert (tally.disapprove, tally.abstain, tally.not_voted, tally.passed) == (0, 1, 2, False)


def test_minority_opinion_is_recorded_in_minutes():
    m = hall("resolution", 5)
    m.openly(4)
    m.give("p05", "reserve-opinion", text="Chỉ tiêu quá cao")
    assert "Chỉ tiêu quá cao" in minutes_to_read_out(m.state)


def test_admission_vote_cannot_open_with_under_two_thirds_present():
    m = hall("admit_member", 5)
    m.give("p04", "leave").give("p05", "leave")
    assert m.not_opened().code == "vote_lacks_two_thirds"


def test_majority_and_two_thirds_thresholds_give_expected_votes_needed():
    needed = {
        base: [threshold.needed(base) for threshold in Threshold] for base in (20, 9, 3, 4, 10)
    }
    assert needed == {20: [11, 14], 9: [5, 6], 3: [2, 2], 4: [3, 3], 10: [6, 7]}


def test_congress_quorum_is_two_thirds_of_base_that_includes_excused_members():
    m = hall("resolution", kind="congress", excused=("p07", "p08", "p09"))
    m.give("p06", "leave")
    assert m.not_opened().params["needed"] == 6
    with pytest.raises(Unlawful):
        hall("resolution", kind="congress", excused=tuple(people(6, 9)))


def test_voting_while_speakers_are_queued_needs_recorded_reason():
    m = hall("resolution", 5)
    for person in ("p02", "p04", "p05"):
        m.give(person, "ask-floor")
    m.give("p02", "withdraw-floor").give("p01", "give-floor", person="p04").give("p01", "end-floor")
    assert m.view("p01").next.act.params["unheard"] == "Đảng viên 05"
    assert m.not_opened(why_unheard=" ").code == "queue_unheard"
    m.give("p01", "open-vote", motion="m1", why_unheard="Xin nói về mục sau")
    m.press().press().holds()
    assert (
        "Đảng viên 05. Chủ trì nêu lý do (lời chủ trì): “Xin nói về mục sau.”"
        in minutes_to_read_out(m.state)
    )


def test_ordinary_motion_resembling_personnel_decision_needs_reason():
    m = hall("ordinary", 5, text="Giao đồng chí An giữ quỹ")
    assert "đồng chí An" in m.view("p01").next.act.params["doubt"]
    assert m.not_opened(why_ordinary="").code == "wording_names"
    m.give("p01", "open-vote", motion="m1", why_ordinary="Chỉ phân công")
    put = {"item": "i1", "text": "Đề nghị kết nạp", "decision": "resolution"}
    refusal = m.press().press().refused("p01", "propose-motion", **put, why_ordinary="")
    assert refusal.code == "wording_other_kind"
    m.give("p01", "propose-motion", **put, why_ordinary="Chỉ là kế hoạch")
    assert "doubt" not in m.view("p01").next.act.params
    m.openly()
    m.holds()
    assert all(why in minutes_to_read_out(m.state) for why in ("Chỉ phân công", "Chỉ là kế hoạch"))
    vague = {"item": "i1", "text": "Như đã bàn", "why_ordinary": ""}
    assert hall("admit_member", 3).refused("p01", "propose-motion", **vague).code.endswith("item")


def test_older_clients_may_omit_reasons_but_not_disguise_sanction_motions():
    m = hall("ordinary", 5, text="Giao đồng chí An giữ quỹ")
    m.give("p05", "ask-floor")
    m.openly()
    m.holds()
    assert "Đảng viên 05. Chủ trì không nêu lý do." in minutes_to_read_out(m.state)
    put = {"item": "i1", "text": "Khiển trách đồng chí An"}
    for decision in ("ordinary", "resolution", "elect_presidium"):
        refusal = m.refused("p01", "propose-motion", **put, decision=decision)
        assert refusal.code == "wording_sanctions"
    first = convened()
    then = RuleSet.of("vn-chibo", set(rules_of_log(first.rules).entries) - set(BALLOTS))
    old = Meeting(replace(first, rules=then.to_data(), rule_version=then.version))
    old.gather().open().roll_call().to_items().item("i1").give("p05", "ask-floor")
    assert "xin phát" not in minutes_to_read_out(
        old.give("p01", "propose-motion", **put).voted().state
    )


def test_allowed_decisions_depend_on_session_mode():
    def possible(**settings: Any) -> set[str]:
        return {
            offer.purpose
            for offer in matter_offers(hall("ordinary", **settings).state)
            if not offer.refused
        }

    online, hybrid = possible(mode="online"), possible()
    elections = {"committee", "secretary", "deputy", "delegates"}
    assert online == {"presidium", "scribe"}
    assert hybrid - online == {"board", "secret", "classify", *elections}
    assert hybrid - possible(rules={"hybrid.paper_contents": ()}) == elections
    grave = {"progress", "strike", "reprimand", "warning", "removal", "expulsion"}
    assert possible(mode="in_room") - hybrid == grave


def test_state_secret_item_is_voted_without_naming_anybody():
    m = one_room("warning", contents=("state_secret",))
    assert m.not_proposed("warning", "p04").code == "secret_words"
    assert m.press().board().on_paper([5, 4, 0]).passed
    m.holds()


def test_minutes_say_election_needs_upper_committees_approval():
    m = committee().board()
    m.on_paper([9], [8], [7], [3])
    assert "phải được cấp ủy cấp trên chuẩn y" in minutes_to_read_out(m.state)


def test_election_base_includes_absent_but_not_excused_members():
    away = {"afar": ("p10",), "absent": ("p11",), "excused": ("p12",)}
    shown = committee(official=12, kind="monthly", **away).view("p01").motion
    assert (shown.base, shown.needed, shown.paper.without) == (11, 6, ["p10", "p11"])


def test_excused_latecomer_has_missed_the_election_too():
    m = committee(official=12, kind="monthly", excused=("p12",)).board()
    m.on_paper([6], [4], [4], [2])
    m.wait(1800).give("p01", "mark-in-room", person="p12").wait(60)
    m.give("p01", "adjourn", reason="Hết giờ.", until=m.now + timedelta(days=1))
    (line,) = (line for line in sealed_texts(m)[1].splitlines() if "12 vào họp lúc" in line)
    assert "(lượt 2)" in line


def test_documents_name_the_excused_member_whom_an_elections_base_leaves_out():
    m = committee(official=12, kind="monthly", absent=("p11",), excused=("p12",)).board()
    m.on_paper([6], [4], [4], [2])
    m.give("p01", "adjourn", reason="Hết giờ.", until=m.now + timedelta(days=1))
    for document in sealed_texts(m):
        (line,) = (line for line in document.splitlines() if line.startswith("Tổng số 11 "))
        assert line.endswith("không tính đồng chí Đảng viên 12, lúc đó được ghi vắng có lý do.")


def test_invalid_ballots_do_not_lower_election_threshold():
    outcome = committee().board().on_paper([5], [4], [4], [2], invalid=4)
    assert outcome.those("elected") == ("p01",)


def test_ballot_stays_valid_when_one_candidate_is_unmarked():
    m = hall("elect_committee").propose("delegates", "p01", "p02", seats=2).board()
    outcome = m.on_paper([9, 0], [4, 1])
    assert (outcome.sheet.valid, outcome.those("elected")) == (9, ("p01",))


def test_candidate_list_must_exceed_seats_by_limited_surplus():
    m = hall("elect_committee", 12)
    fits = "board_missing"
    for seats, codes in ((3, [fits]), (7, [fits, fits])):
        for names, code in enumerate(("list_too_short", *codes, "list_too_long"), seats):
            assert m.propose("committee", *people(1, names), seats=seats).not_opened().code == code
    assert m.refused("p01", "open-vote", motion="m2").code == "motion_replaced"


def test_nominations_and_withdrawals_need_cells_vote():
    m = committee().propose("nominate", "p05", of="m1")
    assert m.refused("p01", "open-vote", motion="m1").code == "list_unsettled"
    m.openly(5)
    m.propose("withdraw", "p01", of="m1").openly(4)
    m.propose("withdraw", "p02", of="m1").openly(5)
    names = m.motion.slip.names
    assert names == ("p01", "p03", "p04", "p05")
    assert m.not_proposed("nominate", "p10", of="m1").code == "not_nameable"
    m.propose("committee", *names, seats=2)
    assert m.not_proposed("committee", *people(1, 4), seats=3).code == "list_settled"
    m.holds()


def test_secretary_and_deputy_are_elected_from_new_committee():
    m = hall("elect_committee", kind="congress")
    assert m.not_proposed("secretary", "p01").code == "committee_first"
    m.propose("committee", *people(1, 4), seats=3).board().on_paper([3], [9], [8], [7])
    assert m.not_proposed("secretary", "p01").code == "not_nameable"
    assert m.view("p01").next.act.code == "propose_secretary"
    m.propose("secretary", "p02").on_paper([9, 0])
    assert m.view("p01").next.act.code == "finish_item"
    assert m.not_proposed("deputy", "p02").code == "not_nameable"
    assert m.not_proposed("secretary", "p03").code == "elected_already"
    assert m.propose("deputy", "p03", "p04").on_paper([4], [5]).those("elected") == ("p04",)
    m.closed().holds()


def test_secretary_must_be_committee_member_even_if_one_member_is_suspended():
    m = hall("elect_committee", kind="congress")
    m.propose("committee", *people(1, 4), seats=3).board().on_paper([3], [9], [8], [7])
    barred = {"standing": "suspended", "since": "2026-12-01", "document": "15-QĐ/ĐU"}
    m.give("p01", "note-standing", person="p04", **barred)
    assert m.not_proposed("secretary", "p01").code == "not_nameable"
    assert m.propose("secretary", "p02").on_paper([8, 0]).those("elected") == ("p02",)
    m.closed().holds()


def test_congress_without_elected_secretary_gets_warning():
    for marks, warned in (([4, 4], True), ([8, 0], False)):
        m = hall("elect_committee", 8, kind="congress").propose("secretary", "p05").board()
        m.on_paper(marks)
        assert ("chưa ghi nhận ai trúng cử bí thư" in minutes_to_read_out(m.state)) == warned
        assert m.view("p01").work.secretary_unelected == warned


def test_only_cell_of_nine_or_more_elects_committee_and_seats_are_capped():
    small = hall("elect_committee", 8, kind="congress")
    assert small.not_proposed("committee", *people(1, 4), seats=3).code == "committee_not_wanted"
    assert small.propose("secretary", "p05").motion.slip.seats == 1
    assert committee().not_proposed("committee", *people(1, 9), seats=8).code == "seats_unfit"


def test_vacant_deputy_post_is_filled_from_existing_committee():
    m = hall("elect_committee")
    assert m.not_proposed("deputy", "p05").code == "not_nameable"
    assert m.propose("deputy", "p02").board().on_paper([7, 2]).passed
    assert m.not_proposed("committee", *people(1, 4), seats=3).code == "committee_too_late"


def test_tie_for_last_seat_leads_to_runoff():
    assert committee().board().on_paper([8], [7], [5], [6]).those("not_elected") == ("p03",)
    for majority, third in ((True, []), (False, ["p04"])):
        m = committee(rules={"election.runoff_needs_majority": majority}).board()
        assert m.on_paper([9], [8], [5], [5]).those("tied") == ("p03", "p04")
        m.press().openly()
        assert (m.motion.text, m.motion.slip.names) == ("Bầu 1 chi ủy viên, vòng 2", ("p03", "p04"))
        assert m.not_proposed("nominate", "p05", of=m.motion.id).code == "procedure_astray"
        m.on_paper([3], [4], invalid=2)
        assert elected(m.state, Purpose.COMMITTEE) == ["p01", "p02", *third]
        m.holds()


def test_second_election_round_needs_cells_vote():
    m = committee().board()
    m.on_paper([9], [4], [4], [4])
    m.press().openly(4)
    assert m.view("p01").next.act.code == "propose_secretary"
    m.propose("second_round", of="m1").openly(5)
    assert m.not_proposed("second_round", of="m1").code == "procedure_astray"
    assert m.on_paper([7], [6], [5]).those("elected") == ("p02", "p03")


def test_unfilled_committee_seats_must_be_settled_before_electing_secretary():
    m = committee().board()
    m.on_paper([9], [8], [5], [5])
    assert m.not_proposed("secretary", "p01").code == "committee_incomplete"
    m.press().openly()
    assert m.refused("p01", "finish-item", item="i1").code == "round_owed"
    assert [act.code for act in m.view("p01").next.others] == ["postpone_item"]
    m.on_paper([4], [4], invalid=1)
    m.press().openly(0)
    assert m.propose("secretary", "p01").on_paper([9, 0]).passed


def test_candidate_list_can_be_proposed_again_after_candidate_is_suspended():
    m = committee(3, official=10).propose("nominate", "p04", of="m1")
    m.openly()
    m.board().press().give("p01", "void-vote", motion="m1", reason="Có người bị đình chỉ")
    barred = {"standing": "suspended", "since": "2026-12-01", "document": "15-QĐ/ĐU"}
    m.give("p01", "note-standing", person="p04", **barred)
    assert m.propose("committee", *people(1, 3), seats=3).not_opened().code == "list_too_short"
    m.holds()


def test_next_congress_falls_due_thirty_months_after_last():
    sessions, rules = (
        [CalendarSession("Đại hội", "congress", START, "closed", True, None)],
        rules_at(START.date()),
    )
    days = (date(2028, 11, 30), date(2028, 12, 1), date(2029, 12, 31), date(2030, 1, 1))
    duties = [duty for day in days for duty in next_congress(sessions, rules, day)]
    assert [duty.urgency for duty in duties] == ["met", "due", "due", "missed"]
    assert "khoảng tháng 06/2029" in duties[0].sentence


def test_election_is_refused_in_online_session():
    refusal = hall("ordinary", mode="online").not_proposed("secretary", "p01")
    assert "Bầu cử không tiến hành trực tuyến" in refusal.reason


def test_vote_is_repeated_when_counting_board_leaves_before_confirming():
    m = committee().board().collected().entered([9], [8], [7], [3]).confirm("p06")
    assert m.give("p06", "leave").view("p01").next.blocked.code == "count_not_confirmed"
    assert "phòng họp: Đảng viên 07." in m.give("p07", "leave").view("p01").next.blocked.reason
    m.give("p01", "void-vote", motion="m1", reason="Thiếu người kiểm phiếu")
    assert m.view("p01").next.act.code == "propose_board"
    assert m.board("p08", "p09").on_paper([7], [7], [7], [0]).passed


def test_minutes_keep_confirmed_counts_that_were_replaced_or_voided():
    m = one_room("warning").propose("warning", "p04").board().collected()
    m.entered([1, 8, 0]).confirm("p06").entered([2, 7, 0]).confirm().entered([3, 6, 0]).confirm()
    m.give("p01", "void-vote", motion=m.motion.id, reason="Đếm nhầm")
    m.on_paper([5, 4, 0])
    aside = re.findall(r"không phải là kết quả.*?hợp lệ: \D+(\d)", minutes_to_read_out(m.state))
    assert aside == ["2", "3"]
    m.closed().holds()
