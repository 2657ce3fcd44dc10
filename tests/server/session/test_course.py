"""Tests a session's steps from waiting room to close, and steps taken out of order."""

from dataclasses import replace
from datetime import timedelta

from server.session.law.context import RecorderFacts, TrackFact
from server.session.log.stages import ENDED, TRANSITIONS, Stage
from server.session.log.state import Attendance, ItemStage
from server.session.view.context import ViewContext
from tests.support.evidence import faults
from tests.support.meeting import START, Meeting, at_vote, convened, meeting
from voting.rules import RuleSet, rules_at


def test_complete_session_closes_with_results_in_minutes():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve", p04="disapprove")
    m.to_close()
    assert m.state.stage is Stage.CLOSED
    text = m.state.minutes_text
    assert "\n3/5 (60%)\t1\t0\t0\t1\t0\n\nNội dung được thông qua." in text
    assert "Không tán thành: đồng chí Đảng viên 04." in text
    assert "Mục 3 chưa giải quyết tại hội nghị này; chủ trì nêu lý do “Thiếu hồ sơ”." in text


def test_no_command_is_offered_after_close():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    assert m.view("p01").may == m.view("p03").may == []


def test_ended_stages_are_final_and_others_can_be_abandoned():
    for stage, ways in TRANSITIONS.items():
        assert (not ways) == (stage in ENDED)
        assert stage in ENDED or Stage.ABANDONED in ways


def test_opening_session_is_refused_until_recorder_is_recording():
    m = meeting().gather()
    m.recorder_on = False
    m.recording = None
    assert m.refused("p01", "open").code == "recorder_absent"
    m.hear_recorder().wait(8)
    silent = m.refused("p01", "open")
    assert silent.code == "recorder_silent"
    assert not silent.arithmetic  # no view is sent during the silence, so a count would go stale
    m.hear_recorder("stopped")
    assert m.refused("p01", "open").code == "recorder_not_recording"
    m.hear_recorder().give("p01", "open")
    assert m.state.stage is Stage.OPEN


def test_opening_requires_active_cameras_to_be_recorded():
    m = meeting().gather()
    m.recorder_on = False
    on = TrackFact("p04", "camera", False, False)
    m.hear_recorder("recording", on)
    refusal = m.refused("p01", "open")
    assert refusal.code == "camera_not_recorded"
    assert "Đảng viên 04" in refusal.reason
    m.hear_recorder("recording", TrackFact("p04", "camera", False, True)).give("p01", "open")


def still(m: Meeting, *people: str) -> Meeting:
    """Makes the recorder report these people's cameras as on but sending no video."""
    m.recorder_on = False
    return m.hear_recorder("recording", *(TrackFact(p, "camera", False, False) for p in people))


def test_chair_can_mute_frozen_camera_to_open_vote():
    m = at_vote().drop("p04")  # a frozen phone: its line is lost, its camera still counts as on
    step = still(m, "p04").view("p01").next
    assert (step.act.code, step.blocked.code) == ("open_vote", "camera_not_recorded")
    assert "chủ trì tắt hình" in step.blocked.remedy
    assert (step.others[0].code, step.others[0].params["name"]) == ("mute_camera", "Đảng viên 04")
    m.give("p01", step.others[0].command, **step.others[0].body)
    m.hear_recorder("recording", TrackFact("p04", "camera", True, False)).open_vote()
    assert faults(m.entries) == []


def test_chair_can_mute_meeting_rooms_frozen_camera():
    step = still(m := at_vote(), "room").view("p01").next
    assert "phòng họp" in step.blocked.reason
    m.give("p01", step.others[0].command, **step.others[0].body)
    assert faults(m.entries) == []


def test_unrecorded_second_camera_of_member_blocks_opening_vote():
    m = at_vote()
    m.recorder_on = False
    good = TrackFact("p04", "camera", False, True)
    m.hear_recorder("recording", good, TrackFact("p04", "camera", False, False))
    assert m.refused("p01", "open-vote", motion="m1").code == "camera_not_recorded"


def test_opening_requires_chairs_microphone_recorded_unless_muted():
    m = meeting().gather()
    m.recorder_on = False
    m.hear_recorder("recording", TrackFact("p01", "microphone", False, False))
    assert m.refused("p01", "open").code == "voice_not_recorded"
    m.hear_recorder("recording", TrackFact("p01", "microphone", True, False)).give("p01", "open")


def test_announcing_requires_the_microphone_of_whoever_has_the_floor_recorded():
    m = at_vote().open_vote().cast("p01", "approve").give("p01", "close-vote", motion="m1")
    m.give("p04", "ask-floor").give("p01", "give-floor", person="p04")
    m.recorder_on = False
    m.hear_recorder("recording", TrackFact("p04", "microphone", False, False))
    assert m.refused("p01", "announce", motion="m1").code == "voice_not_recorded"
    m.hear_recorder("recording", TrackFact("p05", "microphone", False, False))
    m.give("p01", "announce", motion="m1")


def test_running_recorder_without_tracks_allows_opening():
    m = meeting().gather()
    m.recorder_on = False
    m.recording = RecorderFacts(m.now, "waiting", (), 10**10)
    assert m.refused("p01", "open").code == "recorder_not_recording"
    m.recording = RecorderFacts(m.now, "recording", (), 10**10)
    m.give("p01", "open")
    assert m.state.stage is Stage.OPEN


def test_session_cannot_open_while_a_live_camera_is_not_being_recorded():
    m = meeting().gather()
    m.switched_on = frozenset({("p04", "camera")})
    refusal = m.refused("p01", "open")
    assert refusal.code == "camera_not_recorded"
    m.switched_on = frozenset({("p04", "microphone")})
    m.give("p01", "open")


def test_recorder_disconnection_shows_reason_blocks_vote_and_leaves_gap():
    m = at_vote().recorder_on_off("waiting", "cut off from the room: timeout")
    shown = m.view("p01").recorder
    assert (shown.state, shown.reason) == ("stopped", "máy ghi mất kết nối với phòng họp")
    assert m.refused("p01", "open-vote", motion="m1").code == "recorder_not_recording"
    m.recorder_returns()
    assert m.view("p01").recorder.state == "recording"
    assert len(m.view("p01").recorder.gaps) == 1


def test_waiting_room_and_opening_are_unavailable_days_ahead():
    m = meeting()
    m.now = START - timedelta(days=2)
    assert m.gather().state.seq == 1
    refusal = m.refused("p01", "open")
    assert refusal.remedy.startswith("Mời đồng chí khai mạc từ 19:15 ngày 03/12/2026;")
    m.now = START - timedelta(hours=2)
    assert m.gather().state.stage is Stage.WAITING


def test_opening_more_than_fifteen_minutes_early_is_refused():
    m = meeting().gather("p01", "p02", "p03")
    m.now = START - timedelta(minutes=16)
    m.hear_recorder()
    assert m.refused("p01", "open").code == "too_early"
    assert m.view("p01").next.blocked.code == "too_early"
    m.wait(60).give("p01", "open")


def test_chair_sees_roster_change_warning_before_start():
    m = meeting().gather("p01")
    m.now = START - timedelta(hours=1)
    step = m.hear_recorder().view("p01", ViewContext(changed=("Đảng viên 07",))).next
    assert step.blocked.code == "roster_changed"
    assert "Đảng viên 07" in step.blocked.reason


def test_older_rule_set_allows_opening_once_waiting_room_opens():
    first = convened()
    rules = rules_at(START.date())
    older = RuleSet.of(
        rules.label, (rule for rule in rules.entries if rule.key != "opening.early_minutes")
    )
    m = Meeting(replace(first, rules=older.to_data(), rule_version=older.version))
    m.now = START - timedelta(minutes=110)
    m.gather().give("p01", "open")


def test_only_chair_opens_session_and_only_once():
    m = meeting().gather()
    assert m.refused("p03", "open").code == "not_chair"
    m.give("p01", "open")
    assert m.refused("p01", "open").code == "wrong_stage"


def test_expired_authorisation_blocks_opening():
    m = meeting().gather()
    m.now = START + timedelta(days=60)
    m.hear_recorder()
    assert m.refused("p01", "open").code == "authorisation_expired"


def test_authorisation_expires_at_midnight_vietnam_time():
    first = convened()
    last_day = replace(first.authorisation, valid_until=START.date().isoformat())
    in_time, late = (Meeting(replace(first, authorisation=last_day)).gather() for _ in range(2))
    midnight = START.replace(hour=17, minute=0)
    in_time.now, late.now = midnight - timedelta(minutes=1), midnight
    in_time.hear_recorder().give("p01", "open")
    assert late.hear_recorder().refused("p01", "open").code == "authorisation_expired"


def test_roster_change_since_convening_blocks_opening():
    m = meeting().gather()
    m.changed = ("Đảng viên 05",)
    refusal = m.refused("p01", "open")
    assert refusal.code == "roster_changed"
    assert "Đảng viên 05" in refusal.reason
    m.changed = ()
    m.give("p01", "open")


def test_roll_call_needs_present_secretary_other_than_chair():
    m = meeting().gather("p01", "p02").give("p01", "open")
    assert m.refused("p01", "start-roll-call").code == "no_secretary"
    assert m.refused("p01", "name-secretary", person="p01").code == "secretary_is_chair"
    assert m.refused("p01", "name-secretary", person="p03").code == "secretary_not_here"
    assert m.refused("p01", "name-secretary", person="p99").code == "person_unknown"
    m.give("p01", "name-secretary", person="p02").give("p02", "start-roll-call")
    assert m.state.stage is Stage.ROLL_CALL


def test_finishing_roll_call_needs_more_than_half_present():
    m = meeting(official=20).gather(*(f"p{n:02}" for n in range(1, 11))).open()
    m.give("p01", "start-roll-call")
    for n in range(1, 11):
        m.check_in(f"p{n:02}")
    refusal = m.refused("p01", "finish-roll-call")
    assert refusal.reason == "Còn thiếu 1 đồng chí để đủ tỷ lệ."
    assert refusal.arithmetic == "Có 10/20, cần 11."
    step = m.view("p01").next
    assert step.act.code == "finish_roll_call"
    assert step.blocked.arithmetic == "Có 10/20, cần 11."
    m.connect("p11").check_in("p11").give("p01", "finish-roll-call")
    assert m.state.members["p12"].attendance is Attendance.ABSENT


def test_agenda_items_run_in_order_unless_postponed():
    m = meeting().gather().open().roll_call().to_items()
    assert m.refused("p01", "start-item", item="i2").code == "item_out_of_order"
    m.give("p01", "postpone-item", item="i1", reason="Chờ số liệu").item("i2")
    assert m.refused("p01", "start-item", item="i1").code == "item_still_current"
    assert m.refused("p01", "finish-item", item="i2").code == "item_not_voted"
    m.voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "finish-item", item="i2").item("i1")
    assert m.state.items["i1"].stage is ItemStage.CURRENT
    assert m.state.items["i1"].line.number == 1
    assert m.refused("p01", "start-item", item="i2").code == "item_still_current"


def test_postponed_item_is_offered_again_before_conclusion():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "finish-item", item="i2")
    m.give("p01", "postpone-item", item="i3", reason="Thiếu hồ sơ")
    step = m.view("p01").next
    assert (step.act.code, step.act.params["postponed"]) == ("conclude", "3")
    again = next(act for act in step.others if act.command == "start-item")
    m.give("p01", again.command, **again.body)
    assert m.state.current == "i3"


def test_item_duration_excludes_time_while_postponed():
    m = meeting().gather().open().roll_call().to_items().item("i1").wait(59)
    m.give("p01", "postpone-item", item="i1", reason="Chờ số liệu").item("i2").wait(600)
    m.give("p01", "postpone-item", item="i2", reason="Chờ").item("i1").wait(59)
    m.give("p01", "finish-item", item="i1")
    assert m.view("p01").items[0].seconds == 120


def test_conclusion_is_refused_while_items_remain():
    m = at_vote()
    refusal = m.refused("p01", "conclude", text="")
    assert refusal.code == "items_left"
    assert refusal.reason == "Còn 2 mục chưa xong: 2, 3."


def test_agreed_minutes_must_match_version_read_out():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "finish-item", item="i2").give(
        "p01", "postpone-item", item="i3", reason="Thiếu hồ sơ"
    )
    m.give("p01", "conclude", text="Xong.")
    assert m.refused("p01", "agree-minutes", minutes_hash="0" * 64).code == "wrong_stage"
    m.give("p01", "read-minutes")
    read = m.state.minutes_hash
    assert m.refused("p01", "agree-minutes", minutes_hash="0" * 64).code == "minutes_differ"
    assert m.refused("p01", "close").code == "minutes_not_agreed"
    m.give("p04", "reserve-opinion", text="Tôi bảo lưu ý kiến về mục 2.")
    assert m.refused("p01", "agree-minutes", minutes_hash=read).code == "minutes_changed"
    assert m.view("p01").next.act.code == "read_minutes"
    m.give("p01", "read-minutes")
    assert "Đảng viên 04 bảo lưu ý kiến" in m.state.minutes_text
    m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).give("p01", "close")
    assert m.state.stage is Stage.CLOSED


def agreed() -> Meeting:
    """Returns a session whose minutes are agreed and which is ready to close."""
    m = at_vote().voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "finish-item", item="i2")
    m.give("p01", "postpone-item", item="i3", reason="Thiếu hồ sơ")
    m.give("p01", "conclude", text="Xong.").give("p01", "read-minutes")
    return m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)


def test_members_are_told_to_await_close_after_minutes_agreed():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve").to_agreement()
    waits = m.view("p03").next.blocked
    assert waits.reason == "Biên bản đã được thông qua. Chờ chủ trì bế mạc."


def test_leaving_after_minutes_agreed_does_not_block_close():
    m = agreed().give("p04", "leave")
    assert m.view("p01").next.act.code == "close"
    m.give("p01", "close")
    assert m.state.stage is Stage.CLOSED


def test_minutes_changed_after_agreement_must_be_agreed_again():
    m = agreed()
    assert m.refused("p01", "read-minutes").code == "minutes_already_agreed"
    first = m.state.minutes_hash
    m.give("p04", "reserve-opinion", text="Tôi bảo lưu ý kiến về mục 2.")
    assert m.refused("p01", "close").code == "minutes_changed"
    step = m.view("p01").next
    assert (step.act.code, step.blocked) == ("read_minutes", None)
    m.give("p01", "read-minutes")
    assert "Tôi bảo lưu" in m.state.minutes_text
    assert m.refused("p01", "close").code == "minutes_not_agreed"
    assert m.refused("p01", "agree-minutes", minutes_hash=first).code == "minutes_differ"
    m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).give("p01", "close")
    assert m.state.stage is Stage.CLOSED


def test_recess_refuses_discussion_and_voting():
    m = at_vote()
    m.give("p01", "allow-chat", allowed=True).give("p01", "recess")
    for actor, command, body in (
        ("p04", "ask-floor", {}),
        ("p01", "give-floor", {"person": "p04"}),
        ("p01", "open-vote", {"motion": "m1"}),
        ("p04", "say", {"text": "Chào"}),
        ("p04", "reserve-opinion", {"text": "Tôi nghĩ"}),
        ("p01", "finish-item", {"item": "i2"}),
    ):
        assert m.refused(actor, command, **body).code == "in_recess"
    m.recorder_stops()
    assert m.refused("p01", "resume").code == "recorder_silent"
    m.recorder_returns().give("p01", "resume")
    assert m.state.stage is Stage.ITEMS
    assert m.state.current == "i2"


def test_no_recess_while_a_vote_is_open():
    m = at_vote().open_vote()
    assert m.refused("p01", "recess").code == "vote_still_open"


def test_no_adjournment_while_a_vote_is_open():
    m = at_vote().open_vote()
    later = m.now + timedelta(days=3)
    assert m.refused("p01", "adjourn", reason="Mất điện", until=later).code == "vote_still_open"


def test_adjournment_date_must_be_in_future():
    m = at_vote()
    past = m.now - timedelta(days=1)
    assert m.refused("p01", "adjourn", reason="Mất điện", until=past).code == (
        "adjourned_to_the_past"
    )
    again = m.now + timedelta(days=3)
    m.give("p01", "adjourn", reason="Mất điện", until=again)
    assert m.state.stage is Stage.ADJOURNED
    assert m.refused("p01", "start-item", item="i2").code == "ended"
    shown = m.view("p03")
    assert (shown.end_reason, shown.adjourned_until) == ("Mất điện", again)
    assert shown.delivery.state == "drafting", "what was said so far is reported all the same"


def test_abandoning_voids_the_open_vote():
    m = at_vote().open_vote().cast("p02", "approve")
    m.give("p01", "abandon", reason="Lũ về, mọi người phải đi")
    assert m.state.stage is Stage.ABANDONED
    assert m.state.motions["m1"].stage == "void"
