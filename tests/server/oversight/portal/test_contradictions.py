"""Recordings that contradict the session's log, or that are implausible in themselves."""

from tests.server.oversight.portal.contradictions import contradictions_in, sentences
from tests.server.oversight.portal.room import Room


def test_genuine_recording_has_no_contradictions_with_log() -> None:
    room = Room().goes_on(3, "p01", "p02", "p03")
    room.m.give("p05", "leave")
    assert contradictions_in(room.votes().goes_on(2, "p01", "p02").closes()) == []


def test_media_from_member_logged_offline_during_vote_gives_anonymous_finding() -> None:
    room = Room().goes_on(2, "p01", "p04")
    room.m.drop("p04")
    room.m.item("i1").give("p01", "finish-item", item="i1").item("i2").open_vote()
    for person in ("p01", "p02", "p03"):
        room.m.cast(person, "approve")
    room.goes_on(3, "p01", "p04")
    room.m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    room.m.give("p01", "announce", motion="m1")
    [text] = sentences(room.closes())
    assert text.startswith("Một máy mất kết nối với trang họp từ")
    assert "Đảng viên" not in text


def test_media_from_member_logged_offline_outside_votes_gives_only_a_note() -> None:
    room = Room().goes_on(1, "p01", "p04")
    room.m.drop("p04")
    room.goes_on(3, "p01", "p04")
    room.m.connect("p04")
    room.votes().closes()
    assert not sentences(room)
    assert len(sentences(room, "note")) == 1


def test_identical_audio_segments_fail_verification_unless_silent() -> None:
    room = Room().goes_on(5, "p01").votes().closes()
    for record in room.records:
        record["sha256"] = "same"
    [text] = sentences(room, "broken")
    assert "giống hệt nhau (đồng chí Đảng viên 01)" in text
    for record in room.records:
        record["bytes"] = 30_000  # a microphone that gives digital silence
    assert not sentences(room, "broken")


def test_track_with_two_speakers_or_overlapping_segments_fails_verification() -> None:
    room = Room().goes_on(4, "p01").votes().closes()
    room.records[2]["participant"] = "p04.0a1b"
    assert "mang tên đồng chí Đảng viên 01, đồng chí Đảng viên 04" in sentences(room, "broken")[0]
    room = Room().goes_on(4, "p01").votes().closes()
    room.records[2]["start_utc_ms"] -= 50_000  # and the recorder's clock does not bear it out
    assert "hai đoạn mang cùng một giờ" in sentences(room, "broken")[0]


def test_recording_without_audio_is_marked_unchecked() -> None:
    room = Room().goes_on(7, "p01").votes().closes()
    for record in room.records:
        record["kind"] = "video"
    assert "không có tiếng của ai" in sentences(room)[0]
