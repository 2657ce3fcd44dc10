"""A recording that says otherwise than the log, or that cannot be one."""

from tests.server.oversight.portal.contradictions import found, sentences
from tests.server.oversight.portal.room import Room


def test_an_honest_recording_contradicts_nothing() -> None:
    room = Room().goes_on(3, "p01", "p02", "p03")
    room.m.give("p05", "leave")
    assert found(room.votes().goes_on(2, "p01", "p02").closes()) == []


def test_who_is_heard_while_a_vote_is_held_was_not_cut_off() -> None:
    room = Room().goes_on(2, "p01", "p04")
    room.m.drop("p04")
    room.m.item("i1").give("p01", "finish-item", item="i1").item("i2").open_vote()
    for person in ("p01", "p02", "p03"):
        room.m.cast(person, "approve")
    room.goes_on(3, "p01", "p04")
    room.m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    room.m.give("p01", "announce", motion="m1")
    [told] = sentences(room.closes())
    assert told.startswith("Một máy mất kết nối với trang họp từ")
    assert "Đảng viên" not in told


def test_a_line_that_was_lost_between_votes_is_a_note() -> None:
    room = Room().goes_on(1, "p01", "p04")
    room.m.drop("p04")
    room.goes_on(3, "p01", "p04")
    room.m.connect("p04")
    room.votes().closes()
    assert not sentences(room)
    assert len(sentences(room, "note")) == 1


def test_the_same_file_again_and_again_is_no_recording() -> None:
    room = Room().goes_on(5, "p01").votes().closes()
    for one in room.records:
        one["sha256"] = "same"
    [told] = sentences(room, "broken")
    assert "giống hệt nhau (đồng chí Đảng viên 01)" in told
    for one in room.records:
        one["bytes"] = 30_000  # a microphone that gives digital silence
    assert not sentences(room, "broken")


def test_a_track_is_of_one_person_and_of_one_time() -> None:
    room = Room().goes_on(4, "p01").votes().closes()
    room.records[2]["participant"] = "p04.0a1b"
    assert "mang tên đồng chí Đảng viên 01, đồng chí Đảng viên 04" in sentences(room, "broken")[0]
    room = Room().goes_on(4, "p01").votes().closes()
    room.records[2]["start_utc_ms"] -= 50_000  # and the recorder's clock does not bear it out
    assert "hai đoạn mang cùng một giờ" in sentences(room, "broken")[0]


def test_a_session_without_any_voice_is_not_checked() -> None:
    room = Room().goes_on(7, "p01").votes().closes()
    for one in room.records:
        one["kind"] = "video"
    assert "không có tiếng của ai" in sentences(room)[0]
