"""Tests in-room sessions, congresses, committee sessions and state-secret items."""

from dataclasses import replace

from server.session.log.attendance import base_now
from tests.server.session.kinds import YES, reported
from tests.support.meeting import AGENDA, at_vote, meeting


def test_in_room_session_runs_to_close_without_recorder() -> None:
    m = at_vote(mode="in_room").wait(600).tick()
    assert m.refused("p04", "check-in", **m.check_in_of("p04")).code == "one_room"
    m.voted(**YES).to_close()
    assert "không ghi âm, ghi hình" in reported(m)
    assert "gián đoạn" not in m.state.minutes_text
    assert "họp trực tuyến" not in m.state.minutes_text


def test_congress_quorum_is_two_thirds_of_all_summoned_members() -> None:
    m = meeting(mode="in_room", kind="congress", official=9, probationary=0)
    m.gather("p02", "p03", "p04", "p05").open().give("p01", "start-roll-call")
    for person in m.connected():
        m.check_in(person)
    for person in ("p08", "p09"):
        m.give("p01", "mark-absent", person=person, with_reason=True, reason="Ốm")
    assert m.refused("p01", "finish-roll-call").params["needed"] == 6
    m.give("p03", "mark-in-room", person="p06").give("p01", "finish-roll-call")
    assert base_now(m.state).size == 7
    m.to_items().to_vote().voted(**YES, p04="approve").to_close()
    assert all(words in reported(m) for words in ("4/7", "T/M ĐẠI HỘI", "ít nhất 2/3"))


def test_committee_session_cannot_pass_cells_resolution() -> None:
    m = meeting(kind="committee", official=3, probationary=0, items=AGENDA[:1], cell_members=20)
    m.gather().open().roll_call().to_items().item("i1")
    motion = {"item": "i1", "text": "Thông qua dự thảo"}
    refusal = m.refused("p01", "propose-motion", **motion, decision="resolution")
    assert refusal.code == "for_the_whole_cell"
    m.give("p01", "propose-motion", **motion).voted(**YES).give("p01", "abandon", reason="Mất điện")
    assert "chi ủy; theo danh sách ngày 03/12/2026, chi bộ có 20" in reported(m)


def test_text_about_state_secret_item_never_enters_log() -> None:
    items = (replace(AGENDA[0], contents=("state_secret",)),)
    m = meeting(mode="in_room", items=items).gather().open().roll_call().to_items().item("i1")
    words = "kho X9"
    m.give("p01", "allow-chat", allowed=True)
    assert m.refused("p03", "note", text=words).code == "secret_words"
    assert m.refused("p04", "say", text=words).code == "secret_words"
    assert m.refused("p01", "finish-item", item="i1", conclusion=words).code == "secret_words"
    matter = {"item": "i1", "purpose": "warning", "names": ["p04"]}
    assert m.refused("p01", "propose-matter", **matter).code == "secret_words"
    m.give("p01", "propose-motion", item="i1", text=words).voted(**YES)
    m.give("p04", "reserve-opinion", text=words).give("p01", "finish-item", item="i1")
    assert m.refused("p03", "note", item="i1", text=words).code == "secret_words"
    m.give("p01", "abandon", reason="Mất điện")
    assert not [entry.seq for entry in m.entries if words in entry.body]
    assert "Đảng viên 04 bảo lưu ý kiến" in reported(m)
