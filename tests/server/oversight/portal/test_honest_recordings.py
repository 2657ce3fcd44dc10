"""Recorder glitches yield only anonymous notes; similar forgeries fail verification."""

from datetime import timedelta

import pytest

from server.base.times import to_text
from server.session.log import events
from server.verify.findings import Finding
from tests.server.oversight.portal.contradictions import contradictions_in, sentences
from tests.server.oversight.portal.room import Room

# Start, length and time of writing in ms, of four cameras that began on an overloaded machine.
RECONNECTS = (
    ((1189, 0, 1546), (0, 5426, 5854)),
    ((635, 393, 1418), (0, 11284, 12519), (11284, 623, 13642)),
    ((815, 0, 1767), (0, 5898, 7387), (5782, 11658, 18332), (17440, 3638, 21578)),
    ((1420, 324, 2093), (0, 3598, 4669)),
)


def calm(findings: list[Finding]) -> str:
    text = " ".join(finding.sentence for finding in findings)
    assert {finding.level for finding in findings} <= {"note"}, text
    assert "Đảng viên" not in text
    return text


def camera(room: Room, track: str, *segments: tuple[int, int, int]) -> None:
    for start, length, written in segments:
        room.segment("p04", length / 1000, start / 1000)
        room.records[-1] |= {"track": track, "kind": "video", "time_ms": room.ms() + written}


def written_in_time(room: Room) -> Room:
    for row in room.records:
        if row["type"] == "segment":
            row |= {"time_ms": row["start_utc_ms"] + row["duration_ms"], "closed": "cut"}
    return room


def test_repeated_camera_reconnects_give_one_informational_note():
    room = Room()
    for number, segments in enumerate(RECONNECTS):
        camera(room, f"TR_{number}", *segments)
        room.goes_on(1, "p01")
    [note] = findings = contradictions_in(room.votes().closes())
    assert "kết nối lại" in calm(findings)
    assert note.sentence.startswith("Giờ của 4 đoạn ghi")


def test_overlapping_segments_fail_verification_only_beyond_recorder_uptime():
    def track(written_every: int) -> Room:
        room = Room()
        camera(
            room, "TR_1", *((n % 6 * 10_000, 10_000, (n + 1) * written_every) for n in range(12))
        )
        return room.goes_on(3, "p01").votes().closes()

    assert "đồng hồ" in calm(contradictions_in(track(10_000)))
    assert "dài hơn thời gian máy ghi đã chạy" in sentences(track(5_000), "broken")[0]


@pytest.mark.parametrize("step", [-300, 300])
def test_server_clock_change_does_not_invalidate_recording(step: int):
    room = written_in_time(Room().goes_on(20, "p01").votes().closes())
    for record in room.records[10:]:
        record["start_utc_ms"] -= step * 1000
    room.records.append({"type": "end", "time_ms": room.ms()})
    calm(room.found())


def test_recording_running_minutes_past_close_is_only_noted():
    room = Room().goes_on(5, "p01").votes()
    for minute in range(6):
        room.segment("p01", 60, 60 * minute)
    assert "còn ghi tiếp" in calm(written_in_time(room.closes()).found())
    room.segment("p04", 10, 3600)
    assert "1 tệp hình, tiếng không phải của buổi họp này" in written_in_time(room).told("broken")


def test_unlogged_recording_gap_is_excused_by_recorder_restart():
    def session(restarts: bool) -> Room:
        room = Room().goes_on(3, "p01", "p04").goes_on(1, "p01", heads=False)
        room.gap(room.ms(-100), room.ms(-50), "TR_p04", told=False)
        if restarts:
            room.records.append({"type": "resume", "time_ms": room.ms(-1)})
        room.head()
        return room.goes_on(2, "p01").votes().closes()

    assert "trước khi kịp báo" in calm(session(restarts=True).found())
    assert "không ghi là gián đoạn" in session(restarts=False).told("broken")


def test_unplayable_recording_segment_gives_only_informational_note():
    room = Room().goes_on(3, "p01", "p04")
    room.gap(room.ms(-100), room.ms(-50), "TR_p04", told=False)
    room.records[-1]["reason"] = "unplayable"
    assert "tín hiệu hỏng" in calm(room.goes_on(2, "p01").votes().closes().found())


def test_adjournment_right_after_server_outage_is_only_noted():
    room = Room().goes_on(3, "p01").goes_on(4, "p01", heads=False)
    room.m.give("p01", "adjourn", reason="Mất điện", until=to_text(room.m.now + timedelta(days=2)))
    assert "Nhật ký không có dòng nào" in calm(room.found())


def test_recorder_crash_after_vote_announcement_is_only_noted():
    room = Room().goes_on(3, "p01")
    quiet_since = room.ms(2)
    room.m.wait(30)
    room.votes().m.wait(20)
    room.m.append([events.RecorderChanged("stopped", "silent")], events.RECORDER)
    room.m.wait(20).recorder_returns()
    room.gap(quiet_since, room.ms())
    assert "Máy ghi dừng sau khi công bố" in calm(room.goes_on(2, "p01").closes().found())


def test_speech_lost_to_network_is_noted_without_naming_speaker():
    room = Room().goes_on(1, "p01", "p04").speaks("p04", 5, "p01")
    room.gap(room.ms(-298), room.ms(), "TR_p04")
    assert "không đến được máy ghi" in calm(room.goes_on(1, "p01").votes().closes().found())


def test_media_from_disconnected_member_is_only_noted_if_back_before_vote_closes():
    room = Room().goes_on(1, "p01", "p04")
    room.m.drop("p04")
    room.goes_on(3, "p01", "p04")
    room.m.item("i1").give("p01", "finish-item", item="i1").item("i2").open_vote()
    room.m.wait(5).connect("p04")
    for person in ("p01", "p02", "p03", "p04"):
        room.m.cast(person, "approve")
    room.m.wait(5).give("p01", "close-vote", motion="m1")
    room.m.give("p01", "announce", motion="m1")
    assert "vẫn gửi hình, tiếng" in calm(contradictions_in(room.closes()))
