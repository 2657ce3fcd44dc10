"""Tests of the chair's corrections, and of the warnings before a step."""

from dataclasses import replace

import pytest

from server.documents.reports.bundle import build_signed_report, pack_report, report_contents
from server.session.law.commands import LAWS
from server.session.law.context import RequiredRole, Undo
from server.session.law.corrections import MAX_ADDED_ITEMS, previous_item
from server.session.log import events
from server.session.log.attendance import base_now
from server.session.minutes.minutes import minutes_to_read_out
from server.verify.command import verify
from tests.server.oversight.portal.contradictions import sentences
from tests.server.oversight.portal.room import Room
from tests.server.session.replaying import judged
from tests.server.verify.answering import answers, ground_of
from tests.server.verify.exports import SEAL
from tests.support.ballot_box import APPROVE, disciplined
from tests.support.evidence import faults
from tests.support.hall import hall
from tests.support.meeting import AGENDA, Meeting, at_vote, convened, meeting

PASSED = {"p01": "approve", "p02": "approve", "p03": "approve"}
WITH_ELECTION = (*AGENDA[:2], replace(AGENDA[2], decision="elect_committee"))


def assert_lawful(m: Meeting) -> None:
    assert faults(m.entries) == []
    assert [level for level, _ in judged(m)] == ["ok"]


def remove(m: Meeting, person: str) -> Meeting:
    return m.give("p01", "remove", person=person, reason="Bấm nhầm")


def add(m: Meeting, **more) -> Meeting:
    return m.give("p01", "add-item", title="Sửa cầu treo", agreed=True, **more)


@pytest.mark.parametrize("command", LAWS)
def test_every_step_of_the_chair_has_a_correction_or_says_why_not(command: str):
    law = LAWS[command]
    assert (law.undo is Undo.PERSONAL) == (law.role is RequiredRole.PARTICIPANT)
    if isinstance(law.undo, str):
        roles = (RequiredRole.CHAIR, RequiredRole.CHAIR_OR_SECRETARY, RequiredRole.TELLER)
        assert LAWS[law.undo].role in roles


def test_member_readmitted_during_a_vote_votes_and_the_base_stays():
    m = remove(hall("resolution", 5, exempt=1, mode="online"), "p07").open_vote()
    base = m.state.motions["m1"].base
    m.give("p01", "readmit", person="p07")
    assert base_now(m.state).members == base.members, "the chair must not choose who counts"
    m.connect("p07").cast("p07", "approve")
    assert m.state.motions["m1"].base == base
    minutes = minutes_to_read_out(m.state)
    assert "Đảng viên 07 được chủ trì mời rời phòng họp trong" in minutes
    assert "Bấm nhầm" in minutes
    assert_lawful(m)


@pytest.mark.parametrize(
    ("command", "body", "attendance"),
    [
        ("mark-in-room", {}, "present"),
        ("mark-absent", {"with_reason": True, "reason": "Ốm"}, "absent_reason"),
        ("mark-absent", {"with_reason": False}, "absent"),
    ],
)
@pytest.mark.parametrize("readmitted", [True, False])
def test_law_and_verifier_agree_on_removed_and_readmitted(command, body, attendance, readmitted):
    m = meeting(rules={"base.clause_e_ordinary": True}).gather("p02", "p03").open().roll_call()
    remove(m.to_items().give("p03", command, person="p05", **body), "p05")
    if readmitted:
        m.give("p01", "readmit", person="p05")
        assert m.state.members["p05"].attendance == attendance
    assert_lawful(m.to_vote().voted(**PASSED).to_close())


def test_member_removed_before_the_roll_call_checks_in_after_readmission():
    m = remove(meeting().gather(), "p04").open().roll_call().give("p01", "readmit", person="p04")
    assert not m.connect("p04").state.members["p04"].present
    assert_lawful(m.check_in("p04").to_items().to_vote().voted(**PASSED, p04="approve"))


def test_readmission_does_not_lift_a_suspension():
    barred = {"standing": "suspended", "since": "2026-12-01", "document": "15-QĐ/ĐU"}
    m = remove(at_vote(), "p04").give("p01", "note-standing", person="p04", **barred)
    assert m.refused("p01", "readmit", person="p04").code == "may_not_attend"


def test_returning_to_an_item_makes_the_current_one_wait_again():
    m = at_vote().give("p01", "give-floor", person="p04")
    assert previous_item(m.state).line.id == "i1"
    assert m.refused("p01", "reopen-item", item="i3").code == "item_not_reached"
    m.give("p01", "reopen-item", item="i1")
    assert [item.state for item in m.view("p04").items] == ["current", "waiting", "waiting"]
    m.give("p01", "finish-item", item="i1").item("i2").open_vote()
    assert list(m.state.motions) == ["m1"]
    assert m.refused("p01", "reopen-item", item="i1").code == "vote_still_open"
    assert_lawful(m)


@pytest.mark.parametrize("conclusion", [None, "Làm xong trước Tết."])
def test_returning_after_the_minutes_keeps_the_result_and_needs_a_new_reading(conclusion):
    m = at_vote().voted(**PASSED).to_agreement()
    motions = m.state.motions
    m.give("p01", "reopen-item", item="i2")
    assert (
        m.refused("p01", "void-vote", motion="m1", reason="Nhầm").code == "vote_already_announced"
    )
    m.refused("p01", "close")
    m.give("p01", "finish-item", item="i2", **({"conclusion": conclusion} if conclusion else {}))
    m.give("p01", "conclude", text="Xong.").give("p01", "read-minutes").refused("p01", "close")
    m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).give("p01", "close")
    assert m.state.motions == motions
    _, files = report_contents("s1", m.entries)
    assert "quay lại mục 2" in files["minutes.html"].decode()
    for name in ("minutes.html", "report.html"):
        assert (conclusion or "Đã thông qua.") in files[name].decode()
    assert_lawful(m)


def test_report_verifies_if_the_session_breaks_off_before_the_new_reading(tmp_path):
    m = at_vote(seal=SEAL).voted(**PASSED).to_agreement().give("p01", "reopen-item", item="i2")
    report = build_signed_report("s1", m.give("p01", "abandon", reason="Mất điện").entries, SEAL)
    path = tmp_path / "report.zip"
    path.write_bytes(pack_report(report, SEAL.public.spki))
    assert verify(path).first_break is None


@pytest.mark.parametrize("had_left", [False, True])
def test_voice_after_readmission_contradicts_the_log_only_if_the_member_had_left(had_left):
    room = Room().goes_on(1, "p01", "p04")
    if had_left:
        room.m.give("p04", "leave")
    remove(room.m, "p04").give("p01", "readmit", person="p04").connect("p04")
    assert bool(sentences(room.goes_on(3, "p01", "p04").votes().closes())) == had_left


def test_chat_is_not_offered_on_returning_to_a_state_secret():
    secret = replace(AGENDA[0], contents=("state_secret",))
    m = at_vote(mode="in_room", items=(secret, AGENDA[1])).give("p01", "allow-chat", allowed=True)
    assert "say" in m.view("p04").may
    assert "say" not in m.give("p01", "reopen-item", item="i1").view("p04").may


def test_returning_to_an_item_shows_its_paper_again():
    sent = {"uploaded_at": "2026-11-01T00:00:00.000Z", "sha256": "0" * 64}
    paper = events.DocumentLine(id="d1", item_id="i1", name="Báo cáo", pages=1, size=9, **sent)
    m = Meeting(replace(convened(), documents=(paper,))).gather().open().roll_call()
    m.to_items().to_vote().give("p01", "reopen-item", item="i1")
    assert m.state.shown.document == "d1"
    assert_lawful(m)


def test_unused_ballot_box_gets_a_new_key_when_its_item_is_reopened():
    m = disciplined()
    m.on_devices(*[APPROVE] * 4)
    erased = m.propose("reprimand", "p06").keyed().box.id
    m.give("p01", "finish-item", item="i1").give("p01", "reopen-item", item="i1")
    assert m.box.id != erased
    assert m.on_devices(*[APPROVE] * 4).passed
    assert_lawful(m)


def test_verdict_lists_corrections_without_a_doubt():
    m = remove(at_vote(), "p04").give("p01", "readmit", person="p04").connect("p04")
    m.voted(**PASSED).give("p04", "ask-floor")
    add(m.give("p01", "lower-hand", person="p04")).give("p01", "reopen-item", item="i1")
    grounds = answers(m.give("p01", "abandon", reason="Mất điện")).lawful.grounds
    assert [ground.tone for ground in grounds if ground.code == "step_corrected"] == ["info"] * 4
    assert "put_out" not in [ground.code for ground in grounds]


def test_readmission_just_before_the_close_does_not_hide_a_decisive_removal():
    m = remove(at_vote(), "p04").open_vote().cast("p01", "approve").cast("p02", "approve")
    m.give("p01", "readmit", person="p04")
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "announce", motion="m1").to_close()
    assert ground_of(answers(m).lawful, "put_out").tone == "doubt"


def test_added_item_takes_its_place_and_can_be_voted_on():
    m = add(at_vote().voted(**PASSED), before="i3").give("p01", "finish-item", item="i2")
    assert [state.item.number for state in m.view("p04").items] == [1, 2, 4, 3]
    m.item("added-4").give("p01", "propose-motion", item="added-4", text="Sửa cầu trước Tết")
    minutes = minutes_to_read_out(m.open_vote("m2").state)
    assert "2a. Nội dung bổ sung: " in minutes
    assert "gồm 3 " in minutes, "the agenda as approved did not have it"
    assert_lawful(m)


def test_item_is_not_added_without_agreement_or_quorum_or_past_the_limit():
    m, item = at_vote(), {"title": "Sửa cầu treo", "agreed": True}
    assert m.refused("p01", "add-item", **item | {"agreed": False}).code == "item_not_agreed"
    assert m.refused("p01", "add-item", **item, before="i1").code == "item_begun"
    for _ in range(MAX_ADDED_ITEMS):
        add(m)
    assert m.refused("p01", "add-item", **item).code == "items_too_many"
    assert m.drop("p02", "p04", "p05").refused("p01", "add-item", **item).code == "too_few_present"


@pytest.mark.parametrize(
    "event",
    [
        events.Readmitted("p04"),
        events.ItemReopened("i3"),
        events.ItemAdded("added-4", 4, "Sửa cầu treo", 10, None, False),
        events.ItemAdded("i1", 4, "Sửa cầu treo", 10, None, True),
    ],
)
def test_forged_correction_is_a_fault(event):
    m = at_vote()
    m._entry(event, "p01", "command-forged", m.state.seq + 1, m.state.head)
    assert faults(m.entries)


def test_lowered_hand_of_a_present_member_is_minuted_and_can_be_raised_again():
    m = at_vote().give("p04", "ask-floor").give("p01", "lower-hand", person="p04")
    assert "hạ tay xin phát biểu của đồng chí Đảng viên 04" in minutes_to_read_out(m.state)
    assert m.give("p04", "ask-floor").state.queue == ("p04",)
    assert_lawful(m)


def test_member_gets_the_floor_during_a_vote_from_law_3():
    m = at_vote().open_vote().give("p04", "ask-floor").give("p01", "give-floor", person="p04")
    assert_lawful(m)
    old = Meeting(replace(convened(), law=2)).gather().open().roll_call().to_items().to_vote()
    assert old.open_vote().refused("p01", "give-floor", person="p04").code == "vote_still_open"


def test_step_that_loses_the_quorum_warns_only_a_sender_who_asks():
    m, why = at_vote(), {"reason": "Gây rối", "warn": True}
    m.give("p01", "remove", person="p05", **why).give("p01", "remove", person="p04", **why)
    assert "còn 2/5, cần 3" in m.refused("p01", "remove", person="p02", **why).reason
    assert remove(m, "p02").view("p01").quorum.present == 2


def test_step_that_changes_a_threshold_gives_both_figures():
    barred = {"standing": "suspended", "since": "2026-12-01", "document": "15-QĐ/ĐU", "warn": True}
    warning = at_vote(official=6).refused("p01", "note-standing", person="p04", **barred)
    assert "cần 3/5 tán thành, thay cho 4/6" in warning.reason


def test_unanswered_absence_request_is_put_to_the_chair():
    m = meeting(official=6, items=WITH_ELECTION).gather("p02", "p03", "p04").open()
    m.give("p01", "start-roll-call")
    for person in m.connected():
        m.check_in(person)
    m.excuses, m.unanswered = {"p06": "Ốm"}, frozenset({"p06"})
    warning = m.refused("p01", "finish-roll-call", warn=True)
    assert warning.params["unanswered"] == "p06"
    assert "Mục 3 sẽ cần 3/5 tán thành, thay cho 4/6" in warning.reason
    m.give("p01", "mark-absent", person="p06", with_reason=False, warn=True)
    assert m.give("p01", "finish-roll-call", warn=True).state.members["p06"].attendance == "absent"
