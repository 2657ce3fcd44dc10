"""Commands that the law refuses or ignores."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.session.law import recording
from server.session.law.report import unanswered_parts
from server.session.log.events import Vouched
from tests.support.hall import hall
from tests.support.meeting import at_vote, meeting

MOMENTS = {
    "proposed": at_vote,
    "open": lambda: at_vote().open_vote(),
    "announced": lambda: at_vote().voted(p01="approve"),
    "removed": lambda: at_vote().give("p01", "remove", person="p04", reason="Gây rối"),
}


@pytest.mark.parametrize(
    ("moment", "command", "body", "code"),
    [
        ("proposed", "void-vote", {"motion": "m1", "reason": "Nhầm"}, "vote_not_open"),
        ("proposed", "announce", {"motion": "m1"}, "nothing_to_announce"),
        ("proposed", "finish-item", {"item": "i9"}, "item_unknown"),
        ("proposed", "hold-telephones", {"held": True}, "telephone_not_allowed"),
        ("proposed", "petition", {"person": "p99", "text": "Sửa đường"}, "person_unknown"),
        ("open", "announce", {"motion": "m1"}, "vote_not_closed"),
        ("open", "void-vote", {"motion": "m1", "reason": "   "}, "reason_missing"),
        ("announced", "void-vote", {"motion": "m1", "reason": "Nhầm"}, "vote_already_announced"),
        ("removed", "name-secretary", {"person": "p04"}, "person_removed"),
        ("removed", "vouch", {"person": "p04"}, "person_removed"),
        ("removed", "mark-absent", {"person": "p04", "with_reason": False}, "person_removed"),
    ],
)
def test_chairs_command_is_refused_with_its_reason(moment, command, body, code):
    assert MOMENTS[moment]().refused("p01", command, **body).code == code


def at_roll_call():
    return meeting().gather().open().give("p01", "start-roll-call")


@pytest.mark.parametrize(
    ("field", "code"),
    [
        ("member", "device_not_certified"),
        ("session", "check_in_of_another_session"),
        ("installation", "check_in_of_another_session"),
    ],
)
def test_check_in_signed_for_something_else_is_refused(field, code):
    m = at_roll_call()
    assert m.refused("p04", "check-in", **m.check_in_of("p04", **{field: "p05"})).code == code
    assert m.check_in("p04").state.members["p04"].present


def test_each_vouch_is_logged_with_its_office():
    m = at_roll_call().check_in("p01").check_in("p03")
    m.give("p01", "vouch", person="p04").give("p03", "vouch", person="p04")
    vouches = [entry.logged().event for entry in m.entries if entry.type == "vouched"]
    assert vouches == [Vouched("p04", "chair"), Vouched("p04", "secretary")]


def test_second_check_in_by_code_logs_nothing():
    m = at_roll_call().certify("p04")
    m.code_good = True
    seq = m.give("p04", "check-in-by-code", code="000000").state.seq
    assert m.give("p04", "check-in-by-code", code="000000").state.seq == seq


def test_only_the_speaker_leaves_the_floor():
    m = at_vote().give("p01", "give-floor", person="p04")
    assert m.give("p05", "leave-floor").state.floor.person == "p04"
    assert m.give("p04", "leave-floor").state.floor is None


def test_member_in_the_room_needs_no_device_to_take_minutes():
    m = hall("ordinary").drop("p05")
    assert m.give("p01", "name-secretary", person="p05").state.secretary == "p05"


def test_check_in_cannot_be_struck_after_the_member_spoke():
    m = meeting().gather("p02", "p03", "p04").open().roll_call().to_items().item("i1")
    m.give("p03", "mark-in-room", person="p05").give("p03", "mark-in-room", person="p06")
    m.give("p01", "give-floor", person="p05").give("p01", "end-floor")
    assert m.refused("p01", "strike-check-in", person="p05").code == "entered_and_spoke"
    assert not m.give("p01", "strike-check-in", person="p06").state.members["p06"].present


def test_vote_needs_room_on_the_recorders_disk():
    m = at_vote()
    m.recorder_on = False
    m.recording = replace(m.recording, disk_free=recording.MIN_DISK_FREE - 1)
    assert m.refused("p01", "open-vote", motion="m1").code == "recorder_disk_full"
    m.recording = replace(m.recording, disk_free=recording.MIN_DISK_FREE)
    m.open_vote()


def test_recorder_counts_as_stopped_after_two_missed_reports():
    m = at_vote()
    interval = timedelta(seconds=m.state.rules.number("recording.confirm_seconds"))
    last = m.now + 2 * interval + recording.LATENESS
    assert recording.recorder_timeout_events(m.state, m.now, last) == []
    assert recording.recorder_timeout_events(m.state, m.now, last + timedelta(seconds=1))


@pytest.mark.parametrize(("state", "reason"), [("recording", ""), ("waiting", "stopped")])
def test_outage_shows_before_it_is_logged(state, reason):
    m = at_vote().hear_recorder(state)
    assert recording.unlogged_outage_reason(m.state, m.recording, m.now) == reason


def test_correction_must_answer_each_heading_in_words():
    note = "[Điểm danh] Thiếu tên.\n[Biểu quyết] Sai số.\n[Kết luận] Chưa rõ."
    assert unanswered_parts(note, "[Điểm danh] Đã thêm.\n[Kết luận] ") == [
        "Biểu quyết",
        "Kết luận",
    ]
