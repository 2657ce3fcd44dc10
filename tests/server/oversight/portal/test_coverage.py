"""Checking from the log and the manifest that a recording covers its whole session."""

from datetime import timedelta

from server.base.times import to_text
from tests.server.oversight.portal.room import Room


def test_fully_recorded_session_has_no_findings() -> None:
    room = Room().goes_on(20, "p01").speaks("p04", 10, "p04").votes().goes_on(2, "p01")
    assert not room.closes().found()


def test_ordinary_recording_gaps_are_only_notes() -> None:
    room = Room().goes_on(3, "p01")
    # The recorder dies, the log says so, and half a minute later it is back.
    died = room.ms()
    room.m.recorder_stops().recorder_returns()
    room.gap(died, room.ms())
    # One speaks, somebody else has the floor and does not find the button.
    room.speaks("p04", 1, "p01")
    # A break without anybody there; a member's microphone stalls, which the recorder tells.
    room.m.give("p01", "recess")
    room.goes_on(10).m.give("p01", "resume")
    room.goes_on(2, "p01").gap(room.ms(-60), room.ms(-40), "TR_p04")
    again = to_text(room.m.now + timedelta(days=2))
    room.m.give("p01", "adjourn", reason="Mất điện", until=again)
    findings = room.finishes().found()
    assert {finding.level for finding in findings} <= {"note"}, findings
    assert "Có một lượt phát biểu từ" in room.told("note")


def test_recording_gap_from_power_cut_gives_no_findings() -> None:
    room = Room().goes_on(5, "p01").goes_on(40, heads=False)
    again = to_text(room.m.now + timedelta(days=2))
    room.m.give("p01", "adjourn", reason="Mất điện", until=again)
    assert not room.finishes().found()
    # Here the power comes back, and the recorder tells what is missing.
    room = Room().goes_on(30, "p01")
    off = room.ms(3)
    room.goes_on(20, heads=False).gap(off, room.ms())
    room.head()
    assert not room.goes_on(5, "p01").votes().closes().found()


def test_gap_in_recorder_checkpoints_is_note_if_short_and_unchecked_if_long() -> None:
    room = Room().goes_on(3, "p01").goes_on(6, "p01", heads=False)
    room.head()
    assert [row.level for row in room.goes_on(2, "p01").votes().closes().found()] == ["note"]
    room = Room().goes_on(3, "p01").goes_on(20, "p01", heads=False)
    room.head()
    assert "về sau mới được xác nhận" in room.votes().closes().told("unchecked")


def test_recording_stopped_before_session_end_fails_verification() -> None:
    room = Room().goes_on(1, "p01").finishes().goes_on(40, heads=False)
    room.votes().m.to_close()
    assert "Việc ghi đã kết thúc lúc" in room.told("broken")
    assert "bản ghi chỉ có 1 phút trong 41 phút" in room.told("unchecked")


def test_missing_recorder_checkpoints_in_active_session_fail_verification() -> None:
    room = Room().goes_on(2, "p01")
    for _ in range(5):
        room.goes_on(1, "p01", heads=False).m.give("p04", "ask-floor").give("p04", "withdraw-floor")
    assert "Máy ghi không báo vào nhật ký lần nào" in room.votes().closes().told("broken")


def test_recording_end_reported_hours_late_is_marked_unchecked() -> None:
    room = Room().goes_on(5, "p01").votes().closes()
    assert not room.found(came_after=60)
    [late] = room.found(came_after=6 * 3600)
    assert late.level == "unchecked"
    assert "mới được xác nhận" in late.sentence


def test_recording_segment_from_another_day_fails_verification() -> None:
    room = Room().goes_on(5, "p01").votes()
    room.segment("p04", 10, after=-7 * 86400)
    assert "1 tệp hình, tiếng không phải của buổi họp này" in room.closes().told("broken")


def test_long_speaking_turn_without_audio_is_marked_unchecked() -> None:
    room = Room().speaks("p04", 15, "p01").votes().closes()
    assert "mà bản ghi không có tiếng: chưa kiểm được đã nói gì" in room.told("unchecked")
    assert "Đảng viên" not in room.told("unchecked")


def test_recording_gap_missing_from_log_fails_verification() -> None:
    room = Room().goes_on(10, "p01", "p04")
    room.gap(room.ms(-500), room.ms(-100), "TR_p04", told=False)
    room.goes_on(1, "p01").votes().closes()
    assert "thiếu tiếng của đồng chí Đảng viên 04 từ" in room.told("broken")


def test_vote_announced_during_recording_gap_fails_verification() -> None:
    room = Room().goes_on(5, "p01")
    begin = room.ms(1)
    room.m.wait(10)
    room.votes().m.wait(60)
    room.gap(begin, room.ms())
    room.goes_on(2, "p01").closes()
    assert "Kết quả biểu quyết được công bố lúc" in room.told("broken")


def test_session_log_outlasting_recording_is_marked_unchecked_or_broken() -> None:
    """A rewritten close would carry a later time, for which no recording exists."""
    room = Room().goes_on(90, "p01").votes().goes_on(20)
    room.m.to_close()
    assert "chưa kiểm được đoạn cuối" in room.finishes().told("unchecked")
    room.records.append({"type": "end", "time_ms": room.ms(-600)})
    assert "Việc ghi đã kết thúc lúc" in room.told("broken")
