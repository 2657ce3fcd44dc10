"""Tests attendance, vouching, the speaking queue, chat and changes of chair."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.meeting.live.media import AuthorisedDevices, may_join_media_room
from server.session.law.refusal import Unlawful
from server.session.law.replay import Breach, find_breaches
from server.session.log.attendance import (
    base_now,
    count_attendance,
    present,
    quorum_now,
    seconds_present,
)
from server.session.log.events import AllMuted, HandLowered, MarkedAbsent
from server.session.log.state import Attendance, Place
from server.session.minutes.minutes import minutes_to_read_out
from server.session.view.context import ViewContext
from server.session.view.editions import ViewVersion
from tests.server.session.reader import Reader
from tests.support.evidence import faults
from tests.support.meeting import Meeting, at_vote, convened, meeting
from tests.support.sealed import sealed_texts
from voting.electorate import BaseKind

VOUCHED = "Chủ trì và thư ký thấy mặt, nghe tiếng và xác nhận có mặt"


def breaches(m: Meeting) -> list[Breach]:
    return list(find_breaches("s1", [entry.logged() for entry in m.entries]))


def test_person_on_two_devices_is_logged_as_connected_once():
    m = meeting().alive("p01", "p01", "p02")
    joins = [x for x in m.entries if x.type == "connected"]
    assert len(joins) == 2
    assert m.alive("p01", "p02").state.seq == m.state.seq


def test_disconnection_splits_attendance_into_two_intervals():
    m = at_vote()
    before = quorum_now(m.state).present
    m.drop("p04")
    assert m.state.members["p04"].attendance is Attendance.DROPPED
    assert quorum_now(m.state).present == before - 1
    m.wait(60).connect("p04")
    member = m.state.members["p04"]
    assert member.attendance is Attendance.PRESENT
    assert len(member.intervals) == 2
    gap = member.intervals[1].start - member.intervals[0].end
    assert timedelta(seconds=60) <= gap <= timedelta(seconds=63)
    m.wait(10)
    total = (m.now - member.intervals[0].start - gap).total_seconds()
    assert seconds_present(member, m.now) == total


def test_voting_base_includes_absent_members_unless_exempt():
    m = meeting(official=5, probationary=1, exempt=1)
    m.gather("p01", "p02", "p03").open().roll_call()
    assert base_now(m.state).size == 5
    m.connect("p07").check_in("p07")
    assert base_now(m.state).size == 6


def test_attending_exempt_member_stays_in_voting_base_when_disconnected():
    m = at_vote(exempt=1).drop("p07").open_vote()
    assert "p07" in m.state.motions["m1"].base
    m.connect("p07").cast("p07", "approve").give("p01", "close-vote", motion="m1")
    m.give("p01", "announce", motion="m1")
    assert m.state.motions["m1"].result.sentence_vi == "1/6, cần 4: không thông qua"
    assert faults(m.entries) == []


def test_removing_exempt_member_does_not_shrink_voting_base():
    m = at_vote(exempt=1).give("p01", "remove", person="p07", reason="Gây rối")
    assert base_now(m.state).size == 6
    m.open_vote()
    assert faults(m.entries) == []
    left = at_vote(exempt=1).give("p07", "leave")
    assert base_now(left.state).size == 5


def test_member_can_check_in_late_leave_and_return():
    m = meeting().gather("p01", "p02", "p03").open().roll_call().to_items()
    m.connect("p04").check_in("p04")
    assert "p04" in present(m.state)
    m.give("p04", "leave")
    assert m.state.members["p04"].attendance is Attendance.LEFT
    assert m.refused("p04", "ask-floor").code == "not_checked_in"
    m.check_in("p04")
    assert m.state.members["p04"].present


def test_chair_must_hand_over_before_leaving():
    m = at_vote()
    assert m.refused("p01", "leave").code == "chair_may_not_leave"
    assert m.refused("p01", "hand-chair", person="p06").code == "chair_must_be_official"
    m.give("p01", "hand-chair", person="p02").give("p01", "leave")
    assert m.state.chair == "p02"


def test_deputy_can_take_over_after_chair_is_offline_one_minute():
    m = at_vote()
    assert m.refused("p02", "take-chair").code == "chair_is_here"
    m.drop("p01").wait(30)
    refusal = m.refused("p02", "take-chair")
    assert refusal.code == "chair_away_too_short"
    assert refusal.arithmetic == "Còn 29 giây."
    assert m.refused("p03", "take-chair").code == "not_deputy"
    m.wait(30).give("p02", "take-chair")
    assert m.state.chair == "p02"
    m.connect("p01")
    assert m.refused("p01", "open-vote", motion="m1").code == "not_chair"


def test_original_chair_can_take_back_role_when_deputy_disconnects():
    m = at_vote().open_vote().drop("p01").wait(61).give("p02", "take-chair")
    m.connect("p01")
    assert m.refused("p01", "take-chair").code == "chair_is_here"
    m.drop("p02").wait(61)
    assert "take_chair" in [act.code for act in m.view("p01").next.others]
    m.give("p01", "take-chair")
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    assert faults(m.entries) == []


def test_absent_chair_can_be_replaced_one_minute_after_start_time():
    m = meeting().alive("p02", "p03")
    refusal = m.refused("p02", "take-chair")
    assert refusal.code == "chair_away_too_short"
    assert "từ giờ họp nếu chưa vào" in refusal.reason
    m.wait(11 * 60).give("p02", "take-chair")
    m.give("p02", "open")


def test_session_secretary_who_becomes_chair_must_be_replaced():
    m = meeting().gather().give("p01", "open").give("p01", "name-secretary", person="p02")
    m.give("p01", "hand-chair", person="p02")
    assert m.state.secretary is None
    assert m.refused("p02", "start-roll-call").code == "no_secretary"


def test_becoming_chair_or_secretary_after_roll_call_needs_check_in():
    m = meeting().gather("p01", "p03", "p04").open().roll_call().to_items()
    m.connect("p02", "p05")
    assert m.refused("p01", "hand-chair", person="p05").code == "not_checked_in"
    assert m.refused("p01", "name-secretary", person="p05").code == "not_checked_in"
    m.drop("p01").wait(61)
    assert m.refused("p02", "take-chair").remedy == "Mời đồng chí Đảng viên 02 điểm danh trước."
    m.check_in("p02").give("p02", "take-chair")
    assert m.state.chair == "p02"


def test_roll_call_cannot_finish_until_chair_checks_in():
    m = meeting().gather().open().give("p01", "start-roll-call")
    for person in ("p02", "p03", "p04", "p05", "p06"):
        m.check_in(person)
    refusal = m.refused("p03", "mark-absent", person="p01", with_reason=False)
    assert (refusal.code, "60 giây" in refusal.remedy) == ("chair_not_absent", True)
    m.drop("p01")
    assert m.refused("p01", "finish-roll-call").code == "chair_not_checked_in"
    m.connect("p01").check_in("p01").give("p01", "finish-roll-call")


def test_departed_secretary_cannot_add_notes_until_checked_in_again():
    m = at_vote().give("p03", "leave")
    assert m.refused("p03", "note", text="Ghi").code == "not_checked_in"
    m.check_in("p03").give("p03", "note", text="Ghi")


def test_chair_is_prompted_to_replace_departed_secretary():
    def offered(m: Meeting) -> bool:
        return "name_secretary" in [act.code for act in m.view(m.state.chair).next.others]

    assert not offered(at_vote().drop("p03")), "whose line is lost may be back in a moment"
    assert offered(at_vote().give("p03", "leave"))
    assert offered(at_vote().open_vote().give("p01", "hand-chair", person="p03"))
    assert not offered(at_vote().give("p03", "leave").give("p01", "name-secretary", person="p04"))


def test_reading_minutes_requires_secretary_present():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "finish-item", item="i2").give("p01", "postpone-item", item="i3", reason="Chờ")
    m.give("p01", "conclude", text="").give("p01", "remove", person="p03", reason="Gây rối")
    step = m.view("p01").next
    assert (step.act.code, step.blocked.code) == ("read_minutes", "secretary_away")
    assert [act.code for act in step.others] == ["name_secretary", "previous_item"]
    m.give("p01", "name-secretary", person="p04").drop("p04")
    assert m.refused("p01", "read-minutes").code == "secretary_away"
    m.connect("p04").give("p01", "read-minutes")
    assert "Đảng viên 03; sau đó là đồng chí Đảng viên 04." in m.state.minutes_text


def test_chairs_vouching_alone_does_not_replace_second_factor():
    m = meeting().gather().open().give("p01", "start-roll-call")
    m.give("p01", "vouch", person="p04")
    m.factor_at = m.now - timedelta(minutes=61)
    assert m.refused("p04", "check-in", **m.check_in_of("p04")).code == "factor_stale"


def test_check_in_needs_a_fresh_second_factor_and_a_certified_device():
    m = meeting().gather().open().give("p01", "start-roll-call")
    m.factor_at = m.now - timedelta(minutes=61)
    signed = m.check_in_of("p04")
    statement = signed["statement"]
    assert m.refused("p04", "check-in", **signed).code == "factor_stale"
    m.factor_at = None
    wrong = {"statement": statement, "signature": m.certify("p05").keys["p05"].sign(statement)}
    assert m.refused("p04", "check-in", **wrong).code == "signature_invalid"
    m.give("p04", "check-in", **signed)
    m.give("p04", "leave")
    assert m.refused("p04", "check-in", **signed).code == "check_in_repeated"
    other = {"statement": {**statement, "device": "0" * 16}, "signature": signed["signature"]}
    assert m.refused("p04", "check-in", **other).code == "device_not_certified"


def test_check_in_citing_early_or_forked_log_is_refused():
    m = meeting().gather().open()
    early = (m.state.seq, m.state.head)
    m.give("p01", "start-roll-call")
    signed = m.check_in_of("p04", seen_seq=early[0], seen_head=early[1])
    assert m.refused("p04", "check-in", **signed).code == "check_in_too_early"
    forked = m.check_in_of("p04", seen_seq=early[0], seen_head="f" * 64)
    assert m.refused("p04", "check-in", **forked).code == "history_differs"


def test_room_code_checks_member_in_as_physically_present():
    m = meeting().gather().open().give("p01", "start-roll-call")
    assert m.refused("p04", "check-in-by-code", code="000000").code == "room_code_wrong"
    m.code_good = True
    m.give("p04", "check-in-by-code", code="123456")
    assert m.state.members["p04"].place is Place.IN_ROOM
    m.drop("p04")
    assert m.state.members["p04"].present


def gone_home(m: Meeting) -> Meeting:
    """Checks p04 in at the meeting room, and remotely an hour later."""
    m.code_good = True
    m.give("p04", "check-in-by-code", code="123456").wait(3600)
    return m.check_in("p04")


def test_in_room_member_checking_in_online_becomes_remote():
    m = meeting().gather().open().give("p01", "start-roll-call")
    m.code_good = True
    m.give("p04", "check-in-by-code", code="123456").wait(3600)
    assert "check-in" in m.view("p04").may
    assert "check-in-by-code" not in m.view("p04").may
    m.check_in("p04")
    member = m.state.members["p04"]
    assert (member.place, member.how, len(member.intervals)) == (Place.REMOTE, "device", 1)
    assert "check-in" not in m.view("p04").may
    seq = m.state.seq
    m.check_in("p04")
    assert m.state.seq == seq, "once is enough"
    m.drop("p04")
    assert not m.state.members["p04"].present, "whose line is lost is not in the room any more"


def test_minutes_record_move_between_room_and_online_without_double_count():
    m = gone_home(meeting().gather().open().give("p01", "start-roll-call"))
    text = minutes_to_read_out(m.state)
    assert "Đồng chí Đảng viên 04 dự tại phòng họp, sau đó dự trực tuyến." in text
    assert count_attendance(m.state).attended == 1
    m.give("p04", "check-in-by-code", code="123456")
    assert "Đồng chí Đảng viên 04 dự trực tuyến, sau đó dự tại phòng họp." in (
        minutes_to_read_out(m.state)
    )
    assert count_attendance(m.state).attended == 1


def test_moving_remote_member_into_room_needs_code_or_disconnection():
    m = meeting().gather().open().give("p01", "start-roll-call").check_in("p04").check_in("p05")
    assert "check-in-by-code" in m.view("p04").may
    m.code_good = True
    m.give("p04", "check-in-by-code", code="123456")
    assert m.state.members["p04"].place is Place.IN_ROOM
    # Nobody else says of a member who is on the line that they sit in the room.
    assert m.refused("p01", "mark-in-room", person="p05").code == "present_remotely"
    m.drop("p05").give("p01", "mark-in-room", person="p05")
    assert [move.place for move in m.state.members["p05"].moves] == [Place.IN_ROOM]


def test_delayed_remote_check_in_does_not_override_in_room_mark():
    m = meeting().gather().open().give("p01", "start-roll-call").certify("p04")
    before = {"seen_seq": m.state.seq, "seen_head": m.state.head}
    m.give("p01", "mark-in-room", person="p04")
    seq = m.state.seq
    m.check_in("p04", **before)
    assert m.state.seq == seq
    assert m.state.members["p04"].place is Place.IN_ROOM


@pytest.mark.usefixtures("wording_3")
def test_minutes_must_be_reread_after_member_changes_location():
    m = at_vote(rules={"factor.fresh_minutes": 600})
    m.code_good = True
    m.give("p04", "check-in-by-code", code="123456")
    m.voted(p01="approve", p02="approve", p03="approve").give("p01", "finish-item", item="i2")
    m.give("p01", "postpone-item", item="i3", reason="Thiếu").give("p01", "conclude", text="Xong")
    m.give("p01", "read-minutes").check_in("p04")
    assert m.refused("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).code == (
        "minutes_changed"
    )
    m.give("p01", "read-minutes").give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    m.give("p04", "check-in-by-code", code="123456").give("p01", "close")


def test_minutes_still_list_member_as_vouched_for_after_room_code_check_in():
    m = meeting().gather().open().give("p01", "start-roll-call")
    m.give("p01", "vouch", person="p04").give("p03", "vouch", person="p04")
    m.code_good = True
    m.give("p04", "check-in-by-code", code="123456")
    assert f"{VOUCHED}: đồng chí Đảng viên 04" in minutes_to_read_out(m.state)


def test_chair_is_asked_to_recount_room_when_quorum_depends_on_it():
    m = meeting().gather("p01", "p02", "p03").open().give("p01", "start-roll-call")
    m.check_in("p01").check_in("p02").check_in("p03")
    m.give("p03", "mark-in-room", person="p04").give("p03", "mark-in-room", person="p05")
    m.give("p01", "finish-roll-call").to_items().to_vote()
    assert "recount" not in m.view("p01").next.act.params, "three on the line of five suffice"
    m.drop("p02")
    step = m.view("p01").next
    assert step.blocked is None
    assert step.act.params["recount"] == "Đảng viên 04, Đảng viên 05"
    m.give("p03", "mark-absent", person="p04", with_reason=False)
    assert m.view("p01").next.act.params["recount"] == "Đảng viên 05"
    m.give("p03", "mark-absent", person="p05", with_reason=False)
    assert m.view("p01").next.blocked.code == "vote_lacks_half"
    assert "recount" not in m.view("p01").next.act.params
    assert m.state.members["p04"].attendance is Attendance.LEFT


def in_room_by_mistake() -> Meeting:
    m = meeting().gather("p01", "p02", "p03").open().give("p01", "start-roll-call")
    m.check_in("p01").check_in("p02").check_in("p03")
    return m.give("p03", "mark-in-room", person="p04")


def test_striking_mistaken_check_in_removes_attendance():
    m = in_room_by_mistake()
    assert m.view("p03").quorum.present == 4
    m.give("p03", "strike-check-in", person="p04")
    assert m.state.members["p04"].attendance is Attendance.EXPECTED
    assert m.view("p03").quorum.present == 3
    m.give("p01", "finish-roll-call").to_items()
    assert m.state.members["p04"].attendance is Attendance.ABSENT
    assert "p04" in count_attendance(m.state).absent


def test_mistaken_check_in_can_be_struck_after_roll_call():
    m = in_room_by_mistake().give("p01", "finish-roll-call").to_items()
    m.excuses = {"p04": "Trực biên giới"}
    m.give("p03", "strike-check-in", person="p04")
    member = m.state.members["p04"]
    assert (member.attendance, member.reason) == (Attendance.ABSENT_REASON, "Trực biên giới")
    assert not member.attended
    assert m.refused("p03", "strike-check-in", person="p04").code == "not_entered_in_room"


def test_only_manual_check_in_without_votes_can_be_struck():
    m = in_room_by_mistake()
    assert m.refused("p03", "strike-check-in", person="p02").code == "not_entered_in_room"
    m.give("p01", "finish-roll-call").to_items().to_vote().open_vote()
    m.give("p03", "enter-hand", motion="m1", person="p04", choice="approve")
    assert m.refused("p03", "strike-check-in", person="p04").code == "entered_and_voted"


def test_check_in_needed_for_quorum_cannot_be_struck():
    m = meeting().gather("p01", "p02", "p03").open().give("p01", "start-roll-call")
    m.check_in("p01").check_in("p02").drop("p03").give("p01", "mark-in-room", person="p04")
    m.give("p01", "finish-roll-call").to_items()
    refusal = m.refused("p01", "strike-check-in", person="p04")
    assert refusal.code == "quorum_rests_on_entry"
    assert "2/5" in refusal.reason


def test_minutes_mention_check_in_struck_after_roll_call():
    m = in_room_by_mistake().give("p01", "finish-roll-call").to_items()
    m.give("p03", "strike-check-in", person="p04")
    assert "Đảng viên 04 đã được ghi nhầm là có mặt tại phòng họp từ" in sealed_texts(m)[0]


def test_striking_in_room_mark_of_disconnected_member_restores_that_status():
    m = in_room_by_mistake().drop("p02").give("p03", "mark-in-room", person="p02")
    m.give("p03", "strike-check-in", person="p02")
    assert m.state.members["p02"].attendance is Attendance.DROPPED
    m.connect("p02")
    assert m.state.members["p02"].present


def test_online_session_refuses_in_room_check_in():
    m = meeting(mode="online").gather().open().give("p01", "start-roll-call")
    assert m.refused("p01", "mark-in-room", person="p04").code == "no_meeting_room"


def test_vouching_by_chair_and_secretary_checks_member_in_and_is_minuted():
    m = meeting().gather().open().give("p01", "start-roll-call")
    m.give("p01", "vouch", person="p04")
    assert not m.state.members["p04"].checked_in
    m.give("p01", "vouch", person="p04")
    assert not m.state.members["p04"].checked_in
    m.give("p03", "vouch", person="p04")
    assert m.state.members["p04"].present
    assert m.refused("p01", "vouch", person="p01").code == "vouch_for_oneself"
    assert f"{VOUCHED}: đồng chí Đảng viên 04" in m.view("p03").minutes_draft


def test_disconnected_member_cannot_be_vouched_for():
    m = meeting().gather("p01", "p02", "p03").open().give("p01", "start-roll-call")
    assert m.refused("p01", "vouch", person="p04").code == "vouch_unseen"


def test_excuse_in_summons_reply_becomes_excused_absence():
    m = meeting().gather("p01", "p02", "p03").open()
    m.excuses = {"p02": "Về kịp", "p04": "Trực biên giới", "p05": "Đi nương"}
    m.give("p01", "start-roll-call").check_in("p01").check_in("p02").check_in("p03")
    m.give("p03", "mark-absent", person="p05", with_reason=False).give("p01", "finish-roll-call")
    assert m.state.members["p02"].present
    status = {p: (m.state.members[p].attendance, m.state.members[p].reason) for p in ("p04", "p05")}
    assert status["p04"] == (Attendance.ABSENT_REASON, "Trực biên giới")
    assert status["p05"] == (Attendance.ABSENT, ""), "the secretary did not accept it"
    assert m.state.members["p06"].attendance is Attendance.ABSENT


def test_mistaken_absence_can_be_corrected_to_present_from_start():
    m = meeting().gather("p01", "p02", "p03").open().give("p01", "start-roll-call")
    m.check_in("p01").check_in("p02").check_in("p03")
    body = {"person": "p04", "all_along": True}
    assert m.refused("p03", "mark-in-room", **body).code == "not_marked_absent"
    m.give("p03", "mark-absent", person="p04", with_reason=False).give("p01", "finish-roll-call")
    m.to_items().wait(600).give("p03", "mark-in-room", **body)
    words, _ = sealed_texts(m)
    assert "Đảng viên 04 có mặt từ đầu; khi điểm danh bị ghi nhầm là vắng" in words
    assert "Đảng viên 04 vào họp lúc" not in words


def test_secretary_sees_excuses_during_roll_call():
    m = meeting().gather("p01", "p02", "p03").open().give("p01", "start-roll-call")
    context = ViewContext(excuses={"p04": "Đau chân", "p02": "Về kịp"})
    m.check_in("p02")
    reasons = {row.id: row.reason for row in m.view("p03", context).people}
    assert (reasons["p04"], reasons["p02"]) == ("Đau chân", "")


@pytest.mark.parametrize("order", [("p01", "p02"), ("p02", "p01")])
def test_excuse_reaches_members_only_once_it_is_on_record(order: tuple[str, str]):
    m = meeting().gather("p01", "p02", "p03").open().give("p01", "start-roll-call")
    readers = {person: Reader(person) for person in order}

    def reasons(number: int, **excuses: str) -> dict[str, str]:
        version = ViewVersion(number, m.parts(ViewContext(excuses=excuses)), lambda *_: [])
        for reader in readers.values():
            reader.follow(version, m)
        return {person: one.view["people"][3]["reason"] for person, one in readers.items()}

    assert reasons(1, p04="Ốm") == {"p01": "Ốm", "p02": ""}
    assert reasons(2, p04="Đi viện") == {"p01": "Đi viện", "p02": ""}
    m.give("p03", "mark-absent", person="p04", with_reason=True, reason="Việc riêng")
    assert reasons(3, p04="Đi viện") == {"p01": "Việc riêng", "p02": "Việc riêng"}


def test_excused_absence_requires_reason():
    m = meeting().gather("p01", "p02", "p03").open().give("p01", "start-roll-call")
    body = {"person": "p04", "with_reason": True}
    assert m.refused("p03", "mark-absent", **body).code == "absence_reason_missing"
    m.give("p03", "mark-absent", **body, reason="Đi viện")
    assert "Đảng viên 04 (“Đi viện”)" in m.view("p03").minutes_draft
    m.check_in("p02")
    body = {"person": "p02", "with_reason": False}
    assert m.refused("p03", "mark-absent", **body).code == "is_present"


def test_roll_call_cannot_finish_before_connected_members_check_in():
    m = meeting().gather("p01", "p02", "p03", "p04").open().give("p01", "start-roll-call")
    for person in ("p01", "p02", "p03"):
        m.check_in(person)
    refusal = m.refused("p01", "finish-roll-call")
    assert refusal.code == "not_all_checked_in"
    assert "Đảng viên 04" in refusal.reason


def test_roll_call_refusal_shortens_long_list_of_names():
    everybody = [f"p{n:02d}" for n in range(1, 7)]
    m = meeting().gather(*everybody).open().give("p01", "start-roll-call")
    reason = m.refused("p01", "finish-roll-call").reason
    assert "Còn 6 đồng chí" in reason
    assert "Đảng viên 03 và 3 đồng chí khác" in reason


def test_removing_secretary_revokes_room_device_they_paired():
    m = at_vote()
    known = AuthorisedDevices(frozenset(), {"theirs": "p03", "chairs": "p01", "older": None})

    def watching() -> list[str]:
        return [
            device
            for device in known.rooms
            if may_join_media_room(m.state, f"room.{device}", known)
        ]

    assert watching() == ["theirs", "chairs", "older"]
    m.give("p01", "remove", person="p03", reason="Gây rối")
    assert watching() == ["chairs", "older"]


def test_removed_member_cannot_rejoin_but_stays_in_voting_base():
    m = at_vote()
    m.give("p01", "remove", person="p05", reason="Gây rối")
    assert m.state.members["p05"].attendance is Attendance.REMOVED
    for command in ("ask-floor", "leave", "say"):
        body = {"text": "Tôi"} if command == "say" else {}
        assert m.refused("p05", command, **body).code == "not_participant"
    m.connect("p05")
    assert not m.state.members["p05"].connected
    assert "p05" in base_now(m.state)
    assert m.refused("p02", "remove", person="p04", reason="x").code == "not_chair"
    assert m.refused("p01", "remove", person="p01", reason="Tự ra").code == "chair_not_removable"


def test_speaker_queue_follows_floor_requests_withdrawals_and_grants():
    m = at_vote().give("p04", "ask-floor").give("p05", "ask-floor").give("p04", "ask-floor")
    assert m.view("p01").queue == ["p04", "p05"]
    m.give("p05", "withdraw-floor").give("p01", "give-floor", person="p04")
    view = m.view("p06")
    assert view.floor.person == "p04"
    assert view.queue == []
    m.give("p04", "leave-floor")
    assert m.view("p01").spoke_on_item == 1
    assert m.refused("p01", "end-floor").code == "floor_free"


def test_chair_can_lower_only_disconnected_members_hand_under_law_2():
    m = Meeting(replace(convened(), law=2)).gather().open().roll_call().to_items()
    m.give("p04", "ask-floor").give("p05", "ask-floor")
    assert "lower-hand" not in m.view("p01").may
    m.drop("p04")
    assert "lower-hand" in m.view("p01").may
    assert m.refused("p01", "lower-hand", person="p05").code == "hand_of_present_member"
    m.refused("p05", "lower-hand", person="p04")
    m.give("p01", "lower-hand", person="p04").give("p01", "lower-hand", person="p04")
    assert m.view("p01").queue == ["p05"]
    assert m.connect("p04").give("p04", "ask-floor").view("p01").queue == ["p05", "p04"]
    assert faults(m.entries) == breaches(m) == []
    m.append([HandLowered("p05")], "p01", "forged-command")
    assert [breach.type for breach in breaches(m)] == ["hand-lowered"]


def test_latest_camera_and_microphone_mutes_are_shown_only_to_muted_member():
    m = at_vote()
    for source in ("microphone", "camera", "microphone"):
        m.give("p01", "mute", person="p04", source=source)
    last = m.entries[-1].seq
    assert m.view("p04").my_mutes == {"camera": last - 1, "microphone": last}
    assert m.view("p05").my_mutes == {}


def test_mute_all_spares_chair_speaker_and_speakers_room():
    m = at_vote()

    def spared() -> tuple[str, ...]:
        event = m.give("p01", "mute-all").entries[-1].logged().event
        assert isinstance(event, AllMuted)
        shown = m.view("p05").all_muted
        assert shown is not None
        assert (shown.seq, shown.spared) == (m.entries[-1].seq, event.spared)
        return event.spared

    assert "mute-all" in m.view("p01").may
    assert "mute-all" not in m.view("p04").may
    m.refused("p04", "mute-all")
    assert spared() == ("p01",)
    m.give("p04", "ask-floor").give("p01", "give-floor", person="p04")
    assert spared() == ("p01", "p04")
    m.code_good = True
    m.give("p04", "check-in-by-code", code="123456")
    assert spared() == ("p01", "p04", "room")
    assert faults(m.entries) == breaches(m) == []
    m.append([AllMuted(("p01",))], "p01", "forged-command")
    assert [breach.type for breach in breaches(m)] == ["all-muted"]


def test_speaking_time_limit_follows_session_rules():
    m = meeting(rules={"floor.seconds": 600}).gather().open().roll_call().to_items()
    m.give("p02", "ask-floor").give("p01", "give-floor", person="p02")
    assert m.view("p01").floor.limit_seconds == 600


def test_speaking_time_leaves_out_the_outages_within_the_turn():
    m = meeting().gather().open().roll_call().to_items()
    m.server_down(50, heard=m.connected()).give("p01", "give-floor", person="p02")
    given_at = m.state.floor.began_at
    m.wait(5).server_down(136, heard=m.connected())
    floor = m.view("p01").floor
    assert floor.since == given_at
    assert floor.counted_from == given_at + timedelta(seconds=136)


def test_waiting_room_opens_at_configured_time_before_start():
    m = meeting(rules={"waiting.opens_minutes": 15})
    m.now = m.state.starts_at - timedelta(minutes=16)
    m.connect("p01")
    assert m.refused("p01", "open").code == "too_early"
    assert not m.state.members["p01"].connected
    m.now = m.state.starts_at - timedelta(minutes=15)
    assert m.connect("p01").state.members["p01"].connected


def test_leaving_speaker_releases_floor():
    m = at_vote().give("p01", "give-floor", person="p04").give("p04", "leave")
    assert m.state.floor is None
    assert m.refused("p01", "give-floor", person="p04").code == "not_checked_in"


@pytest.mark.parametrize("law", [1, 2])
def test_joined_emoji_survive_only_in_chat_from_law_version_2(law):
    farmer, family = "👨🏽\u200d🌾", "👨\u200d👩\u200d👧"
    flags = "🏳\ufe0f\u200d🌈 🏴\U000e0067\U000e0062\U000e0077\U000e006c\U000e0073\U000e007f"
    typed = f"\u200dNhất t\u200drí\u202e\U000e0041 {farmer} {family} {flags}"
    apart = "Nhất trí 👨🏽🌾 👨👩👧 🏳\ufe0f🌈 🏴"
    m = Meeting(replace(convened(), law=law)).gather().open().roll_call().to_items().to_vote()
    m.give("p01", "allow-chat", allowed=True).give("p04", "say", text=typed)
    joined = f"Nhất trí {farmer} {family} {flags}"
    assert m.state.chat[-1].text == (joined if law == 2 else apart)
    assert m.give("p04", "reserve-opinion", text=typed).entries[-1].logged().event.text == apart
    assert breaches(m) == []


def test_chat_is_closed_until_the_chair_allows_it():
    m = at_vote()
    assert m.refused("p04", "say", text="Chào các đồng chí").code == "chat_not_allowed"
    m.give("p01", "allow-chat", allowed=True).give("p04", "say", text="Chào các đồng chí")
    assert [c.text for c in m.view("p05").chat] == ["Chào các đồng chí"]


def test_secretarys_note_is_visible_to_quoted_member_but_not_others():
    m = at_vote()
    assert m.refused("p04", "note", text="Ghi").code == "not_chair_or_secretary"
    m.give("p03", "note", item="i2", person="p04", text="Nhất trí")
    assert len(m.view("p03").notes) == 1
    assert len(m.view("p04").notes) == 1
    assert m.view("p05").notes == []
    assert "Đảng viên 04 phát biểu (thư ký ghi): “Nhất trí" in m.view("p01").minutes_draft
    assert m.view("p05").minutes_draft == ""


def test_members_view_says_what_they_are_waiting_for():
    m = meeting().gather()
    assert m.view("p04").next.blocked.reason == "Mời đồng chí chờ chủ trì khai mạc."
    m.open().give("p01", "start-roll-call")
    assert m.view("p04").next.act.code == "check_in"
    m.drop("p01")
    m.check_in("p04")
    assert "đang mất kết nối" in m.view("p04").next.blocked.reason


@pytest.mark.parametrize("why", ["suspended", "prosecuted"])
def test_suspended_or_prosecuted_member_cannot_check_in_or_count(why: str):
    first = convened(official=6)
    line = replace(first.roster[3], **{why: True})
    m = Meeting(replace(first, roster=(*first.roster[:3], line, *first.roster[4:])))
    m.gather("p01", "p02", "p03", "p04", "p05", "p06").open().give("p01", "start-roll-call")
    for actor, command in (("p01", "mark-in-room"), ("p01", "vouch")):
        refused = m.refused(actor, command, person="p04")
        assert (refused.code, "Đảng viên 04" in refused.reason) == ("may_not_attend", True)
    with pytest.raises(Unlawful, match="may_not_attend"):
        m.check_in("p04")
    m.code_good = True
    assert m.refused("p04", "check-in-by-code", code="123456").code == "may_not_attend"
    assert base_now(m.state).members == ("p01", "p02", "p03", "p05", "p06")
    for person in ("p01", "p02", "p03", "p05", "p06"):
        m.check_in(person)
    m.drop("p04").give("p01", "finish-roll-call")
    absent = m.state.members["p04"]
    assert (absent.attendance, absent.reason) == (Attendance.ABSENT_REASON, BARRED[why])


BARRED = {
    "suspended": "đang bị đình chỉ sinh hoạt",
    "prosecuted": "đang bị khởi tố, truy tố hoặc tạm giam",
}


def test_only_a_member_excused_throughout_leaves_an_elections_base():
    m = meeting().gather("p02", "p03", "p04", "p06").open().roll_call().drop("p04")
    # The law records p04 as having left, but a log that is being verified can hold any entry.
    m.append([MarkedAbsent(person, True, "Ốm") for person in ("p04", "p05")], "p01")
    assert set(dict(base_now(m.state, BaseKind.ELECTION).excluded)) == {"p05", "p06"}
