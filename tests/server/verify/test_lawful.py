"""Tests the verdict on lawfulness: permit, opening time, quorum and manipulated votes."""

from dataclasses import asdict
from datetime import timedelta

import pytest

from server.base.times import to_text
from server.verify.answers import Answers, Ground
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.vote_history import read_history
from server.verify.verdict.lawful import session_grounds
from tests.server.verify.answering import (
    ALL,
    NO,
    YES,
    announced,
    answers,
    cast,
    confirmed,
    ground_of,
    repeated,
    seven,
    split,
)
from tests.support.evidence import lines
from tests.support.hall import hall, people
from tests.support.meeting import AGENDA, DUE_NOTICE, START, Meeting, convened


def grounds_with(m: Meeting, **terms: object) -> dict[str, Ground]:
    """Returns the verdict's grounds by code, as if the session had been convened on `terms`."""
    history = read_history(read_log(lines(m.entries).splitlines(), Findings()))
    history.terms |= terms
    return {ground.code: ground for ground in session_grounds(history)}


@pytest.mark.parametrize(
    ("hours", "came", "doubted"), [(4, 4, True), (4, 5, False), (0.5, 4, False)]
)
def test_opening_hours_early_is_flagged_if_member_missed_session(hours, came, doubted):
    m = Meeting(convened(probationary=0)).gather(*people(1, came)).open().roll_call()
    grounds = grounds_with(m, starts_at=to_text(START + timedelta(hours=hours)))
    assert ("opened_early" in grounds) is doubted
    if doubted:
        early = grounds["opened_early"]
        assert early.tone == "doubt"
        assert early.sentence.startswith("Khai mạc sớm hơn giờ triệu tập 4 giờ; 1 đồng chí không")


@pytest.mark.parametrize(
    ("change", "code", "tone"),
    [
        ({"valid_until": "2026-12-02"}, "permit_expired", "doubt"),
        ({"valid_until": "2026-12-03"}, "permit_cited", "info"),
        ({"number": ""}, "permit_missing", "doubt"),
    ],
)
def test_missing_or_expired_permit_is_flagged(change, code: str, tone: str):
    m = Meeting(convened()).gather().open()
    cited = asdict(m.state.authorisation) | change
    assert grounds_with(m, authorisation=cited)[code].tone == tone


@pytest.mark.parametrize(("came", "tone"), [(3, "doubt"), (4, "good")])
def test_verdict_doubts_quorum_of_exactly_half_even_if_cells_rule_allows_it(came: int, tone: str):
    m = Meeting(convened(official=6, items=AGENDA[:1], rules={"quorum.roll_call_half": False}))
    m.gather(*people(1, came)).open().in_sound_and_picture().roll_call().to_items()
    m.item("i1").wait(90 * 60)
    m.give("p01", "finish-item", item="i1").give("p01", "conclude", text="Xong.")
    m.give("p01", "read-minutes").give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    lawful = answers(m.give("p01", "close")).lawful
    ground = ground_of(lawful, "quorum_low" if tone == "doubt" else "quorum")
    assert (lawful.tone, ground.tone) == (tone, tone)
    assert f"{came} trong 6 đồng chí được biểu quyết" in ground.sentence


def decided(m: Meeting, choices: dict[str, str], after: float = 60) -> Answers:
    return answers(announced(cast(m.open_vote(), choices).wait(after)))


@pytest.mark.parametrize(
    ("gone", "yes", "minutes", "tone", "code"),
    [
        (2, 2, 0, "doubt", "marked_away"),
        (1, 3, 0, "good", "marked_away"),
        (2, 2, 30, "good", "not_voted"),
        (2, 4, 0, "good", ""),
    ],
)
def test_marking_members_gone_just_before_narrow_vote_is_flagged(gone, yes, minutes, tone, code):
    m = seven(in_room=ALL[-gone:])
    for person in ALL[-gone:]:
        m.give("p03", "mark-absent", person=person, with_reason=False, reason="")
    verdict = decided(m.wait(60 * minutes), split(yes, 7 - gone))
    assert verdict.lawful.tone == tone
    codes = [ground.code for ground in verdict.points if ground.affects == "result"]
    assert codes == ([code] if code else [])


def test_connected_members_marked_absent_are_flagged_by_name():
    m = Meeting(convened(official=7, probationary=0)).gather().open().give("p01", "start-roll-call")
    for person in ALL[:5]:
        m.check_in(person)
    for person in ALL[5:]:
        m.give("p03", "mark-absent", person=person, with_reason=False, reason="")
    lawful = decided(m.give("p01", "finish-roll-call").to_items().to_vote(), split(2, 5)).lawful
    assert lawful.headline == "Có người bị ghi là vắng"
    assert "Đảng viên 06, Đảng viên 07" in lawful.sentence


def test_vote_closed_before_decisive_members_could_vote_is_flagged():
    lawful = decided(seven(), split(1, 4), after=0).lawful
    assert (lawful.tone, lawful.headline) == ("doubt", "Biểu quyết đóng sớm")
    assert "sau 5 giây, khi 3 đồng chí có mặt chưa biểu quyết" in lawful.sentence
    assert decided(seven(), split(1, 4)).lawful.tone == "good"
    assert decided(seven(), split(4, 4), 0).lawful.tone == "good"


def test_result_that_needs_both_a_silent_and_a_disconnected_voter_is_a_point_without_names():
    verdict = decided(seven().drop("p07"), split(2, 5), after=60)
    note = ground_of(verdict.witnesses, "not_voted")
    assert (verdict.lawful.tone, note.tone) == ("good", "info")
    assert "1 người mất kết nối" in note.sentence
    assert "Đảng viên" not in note.sentence


@pytest.mark.parametrize(("turned", "tone"), [("p05", "doubt"), ("p04", "good")])
def test_repeat_of_voided_vote_won_by_changed_ballot_is_flagged(turned: str, tone: str):
    m = cast(seven().open_vote(), {"p01": YES, "p05": NO, "p06": NO, "p07": NO})
    m.give("p01", "void-vote", motion="m1", reason="Lỗi mạng")
    assert answers(repeated(m, split(3) | {turned: YES})).lawful.tone == tone


@pytest.mark.parametrize(
    ("text", "tone", "code"),
    [
        ("Thông qua nghị quyết tháng 12.", "doubt", "reversed"),
        ("Thông qua Nghị quyết tháng 12 đã sửa", "info", "reworded"),
    ],
)
def test_lost_motion_passed_again_is_flagged_unless_really_reworded(
    text: str, tone: str, code: str
):
    m = seven().voted(**split(3))
    m.give("p01", "propose-motion", item="i2", text=text, decision="resolution")
    lawful = answers(announced(cast(m.open_vote("m2"), split(4), "m2"), "m2")).lawful
    assert ground_of(lawful, code).tone == tone


def test_decisive_ballot_from_new_device_keeps_verdict_open_until_confirmed():
    m = announced(cast(seven().open_vote(), split(3, 3)).certify("p04").cast("p04", YES))
    verdict = answers(m, confirmed(*people(1, 3)))
    assert (verdict.witnesses.tone, verdict.votes[0].stands_without_doubtful) == ("open", False)
    assert "1 phiếu đến từ máy mới" in verdict.witnesses.sentence
    assert answers(m, confirmed(*people(1, 4))).witnesses.tone == "good"


@pytest.mark.parametrize(
    ("marks", "tone"), [((7, 7, 6, 1), "good"), ((7, 6, 5, 3), "doubt"), ((7, 7, 4, 0), "doubt")]
)
def test_departures_before_election_are_flagged_only_if_result_is_close(marks, tone: str):
    m = hall("elect_committee", mode="in_room").propose("committee", *people(1, 4), seats=3).board()
    for person in ("p08", "p09"):
        m.give("p03", "mark-absent", person=person, with_reason=True, reason="Xin về trước")
    m.on_paper(*([votes] for votes in marks))
    lawful = answers(m).lawful
    doubts = [ground.sentence for ground in lawful.grounds if ground.tone == "doubt"]
    assert len(doubts) == (tone == "doubt")
    assert all("được ghi là vừa ra về: “Xin về trước”" in doubt for doubt in doubts)


def test_paper_election_gives_result_of_each_name():
    m = hall("elect_committee", mode="in_room").propose("committee", *people(1, 4), seats=3).board()
    m.on_paper([7], [7], [6], [1])
    vote = answers(m).votes[-1]
    assert vote.box is None
    assert vote.paper
    assert "3 đồng chí trúng cử" in vote.paper.sentence
    assert [(row.name, row.figures) for row in vote.paper.rows[2:]] == [
        ("Đảng viên 03", "6 phiếu: trúng cử"),
        ("Đảng viên 04", "1 phiếu: không trúng cử"),
    ]


def test_verdict_does_not_name_single_departed_member():
    m = seven(in_room=["p07"]).give(
        "p03", "mark-absent", person="p07", with_reason=False, reason=""
    )
    assert "Đảng viên" not in ground_of(decided(m, split(3, 6)).witnesses, "marked_away").sentence


@pytest.mark.parametrize(("dropped", "tone"), [("p05", "info"), ("p01", "doubt")])
def test_repeated_vote_is_not_doubted_if_non_voter_had_been_disconnected(dropped, tone: str):
    m = cast(seven().open_vote(), {"p01": YES, "p02": YES, "p03": NO, "p04": NO})
    m.drop(dropped).wait(60).connect(dropped).give("p01", "void-vote", motion="m1", reason="Mạng")
    lawful = answers(repeated(m, split(3) | {"p05": YES})).lawful
    assert ground_of(lawful, "repeated" if tone == "info" else "chosen_anew").tone == tone
    assert "bị đảo" not in lawful.headline  # the voided vote had no result


def test_verdict_omits_signature_counts_of_zero():
    m = Meeting(convened(mode="in_room")).gather().open().roll_call()
    assert not [ground for ground in answers(m).intact.grounds if " 0 " in f" {ground.sentence}"]


@pytest.mark.parametrize(("minutes", "points"), [(16, ["session.short"]), (90, [])])
def test_length_is_a_matter_of_procedure_and_dissent_is_no_point(minutes, points):
    m = Meeting(convened(official=7, probationary=0), notice=DUE_NOTICE)
    m.gather().open().in_sound_and_picture().roll_call().to_items()
    m.wait(60 * minutes).to_vote().voted(**split(4))
    m.give("p07", "reserve-opinion", item="i2", text="Tôi bảo lưu.")
    verdict = answers(m.to_close(), confirmed(*ALL))
    assert [point.key for point in verdict.points] == points
    assert (verdict.lawful.tone, verdict.witnesses.tone) == ("doubt" if points else "good", "good")


def test_each_removal_of_one_member_is_a_point():
    m = seven()
    for reason, seconds in (("Ồn", 130), ("Nhầm", 10)):
        m.give("p01", "remove", person="p07", reason=reason).wait(seconds)
        m.give("p01", "readmit", person="p07")
    first, second = (point.sentence for point in answers(m).points)
    assert "“Ồn”. Sau 2 phút" in first
    assert "“Nhầm”. Sau 11 giây" in second
