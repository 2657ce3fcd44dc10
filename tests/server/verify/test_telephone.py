"""Tests that the verifier faults forged telephone entries, and what the verdict says of calls."""

from dataclasses import replace

import pytest

from server.session.log import events
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.session_times import session_timeline
from server.verify.recording.contradictions import find_contradictions
from tests.server.session.amending import amendment
from tests.server.session.showing import REPORT
from tests.server.verify.answering import (
    announced,
    answers,
    confirmed,
    ground_of,
    manifest,
    repeated,
)
from tests.support.ballot_box import disciplined
from tests.support.callers import TELEPHONE_RULING, call, dial, hang_up, join, press, with_callers
from tests.support.evidence import faults, lines
from tests.support.meeting import AGENDA, Meeting, at_vote, meeting
from voting.signing import statement_hash


def forged_ballot(m: Meeting, person: str = "p04") -> str:
    assert faults(m.entries) == []
    ballot = events.TelephoneBallot(**call(m, person), motion=m.state.pending.id, choice="approve")
    m.append([ballot], events.SYSTEM)
    return " ".join(faults(m.entries))


def test_call_without_ruling_is_a_fault() -> None:
    m = at_vote()
    m.append([events.CallArrived("p04", "c")], events.SYSTEM)
    assert "chưa có văn bản cho phép" in faults(m.entries)[0]


def test_ballot_of_unvouched_ended_or_held_call_is_a_fault() -> None:
    barred = (AGENDA[0], replace(AGENDA[1], contents=("election",)))
    for m in (
        dial(hang_up(with_callers("p04"), "p04"), "p04"),
        hang_up(with_callers("p04"), "p04"),
        with_callers("p04").give("p01", "hold-telephones", held=True),
        with_callers("p04", items=barred),
    ):
        assert "Cuộc gọi điện thoại ở dòng" in forged_ballot(m.open_vote())


def test_secret_or_probationary_ballot_by_telephone_is_a_fault() -> None:
    assert "trong lần bỏ phiếu kín" in forged_ballot(disciplined().opened())
    assert "không hợp lệ" in forged_ballot(with_callers("p06").open_vote(), "p06")


@pytest.mark.parametrize(("caller", "second"), [("p04", "p01"), ("p03", "p03")])
def test_voice_needs_two_vouchers_other_than_the_caller(caller: str, second: str) -> None:
    m = dial(with_callers(), caller)
    body = call(m, caller)
    m.append([events.CallAdmitted(**body), events.CallVouched(**body, identified=False)], "p01")
    m.append([events.CallVouched(**body, identified=True)], second)
    assert "chưa cùng xác nhận" in faults(m.entries)[0]


def test_check_in_by_telephone_without_a_call_is_a_fault() -> None:
    m = with_callers()
    m.append([events.CheckedIn("p04", "remote", "telephone")], "p03")
    assert "chưa được xác nhận" in faults(m.entries)[0]


def test_browser_ballot_after_a_check_in_by_voice_is_a_fault() -> None:
    m = with_callers("p04", browsers="p01 p02 p03 p04").give("p04", "leave")
    signed = join(m, "p04").open_vote().ballot("p04", "approve")
    m.append([events.BallotCast(**signed, hash=statement_hash(signed["ballot"]))], "p04")
    assert "chỉ điểm danh qua cuộc gọi" in " ".join(faults(m.entries))


@pytest.mark.parametrize("about", [{"item_id": "i3"}, {"item_id": None, "contents": ("election",)}])
@pytest.mark.parametrize("last", ["shown", "admitted", "resumed"])
def test_barred_attachment_with_a_listening_caller_is_a_fault(about: dict, last: str) -> None:
    items = (*AGENDA[:2], replace(AGENDA[2], contents=("election",)))
    paper = replace(REPORT, uploaded_at="2020-01-01T00:00:00.000Z", **about)
    m = dial(with_callers(items=items, documents=(paper,)), "p04")
    shown, admitted = events.PaperShown(paper.id, 1, 0), events.CallAdmitted(**call(m, "p04"))
    *lawful, forged = {
        "shown": [shown, events.ItemPostponed("i2", "Hết giờ"), admitted, shown],
        "admitted": [shown, admitted],
        "resumed": [admitted, events.TelephonesHeld(True), shown, events.TelephonesHeld(False)],
    }[last]
    m.append(lawful, "p01")
    assert faults(m.entries) == []
    m.append([forged], "p01")
    assert "để người gọi nghe" in " ".join(faults(m.entries))


def two_in_favour(m: Meeting) -> Meeting:
    return m.open_vote().cast("p01", "approve").cast("p03", "approve").wait(30)


def test_verdict_says_that_result_and_quorum_depend_on_a_caller() -> None:
    m = with_callers("p04", browsers="p01 p03").wait(90 * 60)
    m = announced(press(two_in_favour(m), "p04", "approve"))
    verdict = answers(m, recording=manifest(["p01", "p03"], ["p01", "p03", "p04"]))
    (vote,) = verdict.votes
    assert (vote.signed, vote.by_telephone, vote.by_hand, vote.unseen) == (2, 1, 0, 0)
    assert not vote.stands_without_doubtful
    assert (verdict.lawful.tone, verdict.witnesses.tone) == ("good", "open")
    assert "1 qua cuộc gọi điện thoại, nhờ đó mới đủ người" in verdict.lawful.sentence
    assert "bỏ số này thì không đủ để thông qua" in verdict.witnesses.sentence
    assert answers(m, confirmed("p01", "p03", "p04")).witnesses.tone == "good"


def test_caller_who_decides_nothing_is_only_noted() -> None:
    m = two_in_favour(with_callers("p04")).cast("p02", "approve")
    verdict = answers(announced(press(m, "p04", "approve")))
    assert ground_of(verdict.witnesses, "telephone").tone == "info"
    assert "nhờ đó" not in verdict.lawful.sentence


def test_decisive_caller_whom_the_chair_cut_off_is_a_doubt() -> None:
    m = two_in_favour(with_callers("p04"))
    verdict = answers(announced(m.give("p01", "end-call", **call(m, "p04"))))
    assert ground_of(verdict.lawful, "callers_kept_out").tone == "doubt"


def test_caller_whom_the_chair_cut_off_before_a_vote_is_named_apart_from_lost_links() -> None:
    m = dial(with_callers(browsers="p01 p02 p03 p05"), "p04")
    m.give("p01", "end-call", **call(m, "p04")).wait(600)
    m = two_in_favour(m).drop("p02")
    sentence = ground_of(answers(announced(m)).lawful, "hindered").sentence
    assert "1 đồng chí (Đảng viên 02) không có kết nối" in sentence
    assert "1 đồng chí (Đảng viên 04) đã gọi vào trước đó" in sentence


def test_decisive_caller_whose_call_ended_without_vouches_is_a_doubt() -> None:
    m = dial(two_in_favour(with_callers()), "p04")
    hang_up(m.give("p01", "admit-call", **call(m, "p04")), "p04")
    assert ground_of(answers(announced(m)).lawful, "callers_kept_out").tone == "doubt"


def test_decisive_caller_held_for_a_barred_matter_is_noted_as_such() -> None:
    barred = (AGENDA[0], replace(AGENDA[1], contents=("election",)), AGENDA[2])
    lawful = answers(announced(two_in_favour(with_callers("p04", items=barred)))).lawful
    assert ground_of(lawful, "callers_barred").tone == "info"


def test_ended_call_of_a_member_who_stays_by_browser_is_no_doubt() -> None:
    m = with_callers("p04", browsers="p01 p02 p03 p04")
    m.give("p01", "end-call", **call(m, "p04")).give("p04", "leave")
    assert answers(announced(two_in_favour(m.wait(90 * 60)))).lawful.tone == "good"


def test_waiting_caller_who_is_taken_off_the_roster_is_no_doubt() -> None:
    m = dial(meeting(rules=TELEPHONE_RULING).gather("p01", "p02", "p03"), "p05")
    m.append([amendment(m.state, {"p05": None})], "p01")
    m.open().in_sound_and_picture().roll_call().to_items().to_vote()
    assert answers(announced(two_in_favour(m.wait(90 * 60)))).lawful.tone == "good"


@pytest.mark.parametrize(("by_chair", "code"), [(False, "repeated"), (True, "chosen_anew")])
def test_only_a_failed_call_explains_a_repeated_vote(by_chair: bool, code: str) -> None:
    m = two_in_favour(with_callers("p04")).cast("p02", "disapprove")
    if by_chair:
        m.give("p01", "end-call", **call(m, "p04"))
    else:
        join(hang_up(m, "p04"), "p04")
    m.give("p01", "void-vote", motion="m1", reason="Mạng")
    m = repeated(m, dict.fromkeys(("p01", "p02", "p03"), "approve"))
    assert ground_of(answers(m).lawful, code)


def test_telephone_that_reverses_a_decisive_signed_ballot_is_a_doubt() -> None:
    m = two_in_favour(with_callers("p02")).cast("p02", "disapprove")
    verdict = answers(announced(press(m, "p02", "approve")))
    assert ground_of(verdict.witnesses, "replaced_decided").tone == "doubt"


@pytest.mark.parametrize("callers", [(), ("p04",)])
def test_sound_without_a_page_is_a_contradiction_only_without_a_call(callers: tuple[str, ...]):
    m = with_callers(*callers, browsers="p01 p02 p03 p04").drop("p04").wait(300)
    log = read_log(lines(announced(two_in_favour(m)).entries).splitlines(), Findings())
    sound = manifest(heard=["p04"])[0] | {"track": "t", "file": "t.webm", "sha256": "0", "bytes": 1}
    assert bool(list(find_contradictions(log, session_timeline(log), [sound]))) != bool(callers)


@pytest.mark.parametrize("has_moved", [True, False])
def test_caller_who_moved_to_a_browser_is_not_counted_as_attending_by_telephone(has_moved):
    m = with_callers("p04")
    if has_moved:
        hang_up(m.connect("p04").check_in("p04"), "p04")
    m.wait(3 * 3600).in_sound_and_picture()
    verdict = answers(m.voted(p01="approve", p02="approve", p03="approve").to_close())
    keys = {point.key for point in verdict.points}
    assert ("session.telephone_in_part" in keys) == has_moved
    assert ("session.telephone" in keys) != has_moved
    assert ("1 qua cuộc gọi điện thoại" in verdict.lawful.sentence) != has_moved
