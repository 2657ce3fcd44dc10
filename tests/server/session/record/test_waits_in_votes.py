"""Tests that minutes and verdict name the same voters as having waited in a vote."""

from datetime import timedelta

import pytest

from server.base.times import to_text
from server.session.law import devices
from server.session.log.events import SYSTEM, RecoveryAwaited
from server.session.record.record import SessionRecord
from server.verify.log.vote_history import HeldVote, read_history
from tests.server.verify.answering import answers, ground_of
from tests.support import callers
from tests.support.evidence import verified
from tests.support.hall import hall, people
from tests.support.meeting import Meeting, convened
from tests.support.sealed import sealed_texts
from tests.support.sites import DEVICES, called_without_school, raise_hands, with_devices


def announced(m: Meeting) -> Meeting:
    m.wait(60).give("p01", "close-vote", motion="m1", despite_disconnected=True)
    return m.wait(30).give("p01", "announce", motion="m1")


def outcome(m: Meeting, person: str) -> str:
    missing = SessionRecord(m.state).votes["m1"].missing
    return next(row.outcome for row in missing if row.person == person)


def verified_vote(m: Meeting) -> HeldVote:
    return read_history(verified(m.entries)).votes["m1"]


@pytest.mark.parametrize(("is_called_in_vote", "expected"), [(True, "waiting"), (False, "absent")])
def test_member_who_was_unreached_for_part_of_a_vote_is_not_absent_from_it(
    is_called_in_vote: bool, expected: str
):
    m = called_without_school().to_items().to_vote()
    if is_called_in_vote:
        m.open_vote().wait(60)
    with_devices(m, *DEVICES).give("p03", "mark-in-room", person="p06").wait(10)
    announced(m if is_called_in_vote else m.open_vote())
    assert outcome(m, "p07") == expected
    assert ("p07" in verified_vote(m).hindered) == is_called_in_vote


@pytest.mark.parametrize("has_left", [True, False])
def test_held_caller_who_hangs_up_in_a_vote_is_not_absent_from_it(has_left: bool):
    m = callers.with_callers("p04")
    if has_left:
        callers.dial(m.give("p04", "leave").wait(60), "p04")
        m.give("p01", "admit-call", **callers.call(m, "p04"))
    m.wait(5).give("p01", "hold-telephones", held=True).wait(5).open_vote()
    announced(callers.hang_up(m.wait(60), "p04"))
    assert outcome(m, "p04") != "absent"
    assert "p04" in verified_vote(m).callers_kept_out


@pytest.mark.parametrize(("seconds", "expected"), [(3600, "recovery"), (30, "waiting")])
def test_wait_for_a_recovery_counts_although_it_is_logged_after_the_vote(
    seconds: int, expected: str
):
    m = callers.with_callers().wait(60)
    wait = RecoveryAwaited("p05", to_text(m.now), to_text(m.now + timedelta(seconds=seconds)))
    announced(m.open_vote()).append(devices.recovery_wait_events(m.state, wait), SYSTEM)
    assert outcome(m, "p05") == expected
    assert "p05" in verified_vote(m).hindered


def test_open_page_in_one_room_is_no_ground_for_doubting_a_vote():
    m = Meeting(convened(official=5, probationary=0, mode="in_room")).gather("p01", "p03")
    m.open().give("p01", "start-roll-call").give("p03", "mark-all-in-room", people=people(1, 4))
    m.give("p01", "finish-roll-call").connect("p05").to_items().to_vote().open_vote()
    announced(raise_hands(m, "p03", people(1, 2)))
    assert outcome(m, "p05") == "absent"
    assert verified_vote(m).marked_away == set()


def test_unreached_member_is_not_said_to_have_waited_for_the_server():
    m = called_without_school().to_items().wait(60)
    pages = m.connected()
    with_devices(m.server_down(300).connect(*pages), *DEVICES).wait(60)
    minutes, report = sealed_texts(m.give("p01", "abandon", reason="Mất điện"))
    assert "Không điểm danh được vì điểm cầu không có kết nối" in minutes
    assert "chờ máy chủ" not in (minutes + report).lower()


def test_online_voter_who_drops_out_of_a_paper_ballot_lacked_a_paper_and_no_link():
    m = hall("classify_member", 7, afar=("p05",)).propose("classify", "p01", "p02").board().press()
    m.drop("p05").wait(60).press().entered([4, 2, 0, 0], [4, 2, 0, 0]).confirm().press()
    for document in sealed_texts(m.closed()):
        assert "Dự trực tuyến nên không nhận phiếu: đồng chí Đảng viên 05" in document
        assert "không đủ thời gian biểu quyết" not in document


def test_member_whom_the_roll_missed_could_not_vote_before_its_correction():
    m = Meeting(convened()).gather(*people(1, 4)).open().roll_call().to_items().wait(3600).to_vote()
    announced(m.open_vote().cast("p01", "approve").cast("p02", "approve"))
    m.give("p03", "mark-in-room", person="p05", all_along=True)
    for person in ("p03", "p04"):
        assert outcome(m, person) == "silent"
    assert outcome(m, "p05") == "waiting"
    lawful = answers(m.to_close()).lawful
    assert ground_of(lawful, "quorum").sentence.startswith("5 trong 5 đồng chí")
    doubt = ground_of(lawful, "hindered")
    assert doubt.tone == "doubt"
    assert "(Đảng viên 05) có mặt nhưng bị điểm danh sót" in doubt.sentence
