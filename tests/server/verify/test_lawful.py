"""The first answer: permit, opening, quorum, and votes that were steered within the law."""

from dataclasses import asdict, replace
from datetime import timedelta

import pytest

from server.base.times import to_text
from server.verify.answers import Answer, Ground
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.lawful import session_grounds
from server.verify.vote_history import read_history
from tests.server.verify.answering import (
    ALL,
    NO,
    YES,
    announced,
    answers,
    cast,
    confirmed,
    repeated,
    said,
    seven,
    split,
)
from tests.support.evidence import lines
from tests.support.hall import hall, people
from tests.support.meeting import AGENDA, START, Meeting, convened


def grounds_with(m: Meeting, **terms: object) -> dict[str, Ground]:
    """By code, had entry 1 said otherwise: an unmodified server refuses to open such a session."""
    history = read_history(read_log(lines(m.entries).splitlines(), Findings()))
    history.terms |= terms
    return {one.code: one for one in session_grounds(history)}


@pytest.mark.parametrize(
    ("hours", "came", "doubted"), [(4, 4, True), (4, 5, False), (0.5, 4, False)]
)
def test_opening_hours_early_is_a_doubt_if_somebody_missed_it(hours, came, doubted):
    m = Meeting(convened(probationary=0)).gather(*people(1, came)).open().roll_call()
    found = grounds_with(m, starts_at=to_text(START + timedelta(hours=hours)))
    assert ("opened_early" in found) is doubted
    if doubted:
        early = found["opened_early"]
        assert early.tone == "doubt"
        assert early.sentence == "Khai mạc sớm hơn giờ triệu tập 4 giờ; 1 đồng chí không dự."


@pytest.mark.parametrize(
    ("change", "code", "tone"),
    [
        ({"valid_until": "2026-12-02"}, "permit_expired", "doubt"),
        ({"valid_until": "2026-12-03"}, "permit_cited", "info"),
        ({"number": ""}, "permit_missing", "doubt"),
    ],
)
def test_a_permit_must_be_cited_and_last_until_the_opening(change, code: str, tone: str):
    m = Meeting(convened()).gather().open()
    cited = asdict(m.state.authorisation) | change
    assert grounds_with(m, authorisation=cited)[code].tone == tone


@pytest.mark.parametrize(("came", "tone"), [(3, "doubt"), (4, "good")])
def test_at_most_half_is_a_doubt_whatever_rule_the_cell_cites(came: int, tone: str):
    m = Meeting(convened(official=6, items=AGENDA[:1], rules={"quorum.roll_call_half": False}))
    m.gather(*people(1, came)).open().roll_call().to_items().item("i1")
    m.give("p01", "finish-item", item="i1").give("p01", "conclude", text="Xong.")
    m.give("p01", "read-minutes").give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    found = answers(m.give("p01", "close")).lawful
    ground = said(found, "quorum_low" if tone == "doubt" else "quorum")
    assert (found.tone, ground.tone) == (tone, tone)
    assert f"{came}/6 đồng chí được biểu quyết có mặt" in ground.sentence


def decided(m: Meeting, choices: dict[str, str], after: float = 60) -> Answer:
    return answers(announced(cast(m.open_vote(), choices).wait(after))).lawful


@pytest.mark.parametrize(
    ("gone", "yes", "minutes", "tone", "code"),
    [
        (2, 2, 0, "doubt", "marked_away"),
        (1, 3, 0, "good", "marked_away"),
        (2, 2, 30, "good", "not_voted"),
        (2, 4, 0, "good", ""),
    ],
)
def test_members_noted_as_gone_just_before_a_close_vote(gone, yes, minutes, tone, code):
    m = seven(in_room=ALL[-gone:])
    for person in ALL[-gone:]:
        m.give("p03", "mark-absent", person=person, with_reason=False, reason="")
    found = decided(m.wait(60 * minutes), split(yes, 7 - gone))
    assert found.tone == tone
    codes = [one.code for one in found.grounds if "đổi kết quả" in one.sentence]
    assert codes == ([code] if code else [])


def test_members_marked_absent_while_they_were_connected_are_named():
    m = Meeting(convened(official=7, probationary=0)).gather().open().give("p01", "start-roll-call")
    for person in ALL[:5]:
        m.check_in(person)
    for person in ALL[5:]:
        m.give("p03", "mark-absent", person=person, with_reason=False, reason="")
    found = decided(m.give("p01", "finish-roll-call").to_items().to_vote(), split(2, 5))
    assert found.headline == "Có người bị ghi là vắng"
    assert "Đảng viên 06, Đảng viên 07" in found.sentence


def test_a_vote_closed_before_those_who_could_carry_it_had_voted():
    found = decided(seven(), split(1, 4), after=0)
    assert (found.tone, found.headline) == ("doubt", "Biểu quyết đóng sớm")
    assert "sau 5 giây, khi 3 đồng chí có mặt chưa biểu quyết" in found.sentence
    assert decided(seven(), split(1, 4)).tone == decided(seven(), split(4, 4), 0).tone == "good"


def test_dropped_lines_that_could_have_carried_a_vote_are_a_note_without_names():
    found = decided(seven().drop("p06", "p07"), split(2, 5), after=0)
    note = said(found, "not_voted")
    assert (found.tone, note.tone) == ("good", "info")
    assert "2 người mất kết nối" in note.sentence
    assert "Đảng viên" not in note.sentence


@pytest.mark.parametrize(("turned", "tone"), [("p05", "doubt"), ("p04", "good")])
def test_a_vote_voided_while_open_and_carried_by_a_changed_choice(turned: str, tone: str):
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
def test_a_lost_motion_put_again_in_other_letters(text: str, tone: str, code: str):
    m = seven().voted(**split(3))
    m.give("p01", "propose-motion", item="i2", text=text, decision="resolution")
    found = answers(announced(cast(m.open_vote("m2"), split(4), "m2"), "m2")).lawful
    assert said(found, code).tone == tone


def test_an_only_ballot_from_a_new_key_is_mentioned_until_its_member_confirms():
    m = announced(cast(seven().open_vote(), split(3, 3)).certify("p04").cast("p04", YES))
    found = answers(m, confirmed(*people(1, 3)))
    assert (found.witnesses.tone, found.votes[0].stands_without_doubtful) == ("open", False)
    assert "1 phiếu đến từ máy mới" in found.witnesses.sentence
    assert answers(m, confirmed(*people(1, 4))).witnesses.tone == "good"


def test_green_says_where_members_were_not_shown_their_ballots():
    first, second, third = convened().items
    m = seven(items=(first, replace(second, decision="admit_member"), third))
    found = answers(m.voted(**split(5)).to_close(), confirmed(*ALL)).witnesses
    assert found.tone == "good"
    assert found.sentence.endswith("chỉ xác nhận kết quả đã công bố, không xác nhận từng phiếu.")


@pytest.mark.parametrize(
    ("marks", "tone"), [((7, 7, 6, 1), "good"), ((7, 6, 5, 3), "doubt"), ((7, 7, 4, 0), "doubt")]
)
def test_two_who_go_home_before_an_election_matter_only_if_it_is_close(marks, tone: str):
    m = hall("elect_committee", mode="in_room").propose("committee", *people(1, 4), seats=3).board()
    for person in ("p08", "p09"):
        m.give("p03", "mark-absent", person=person, with_reason=True, reason="Xin về trước")
    m.on_paper(*([one] for one in marks))
    found = answers(m).lawful
    doubts = [one.sentence for one in found.grounds if one.tone == "doubt"]
    assert len(doubts) == (tone == "doubt")
    assert all("được ghi là vừa ra về: “Xin về trước”" in one for one in doubts)


def test_one_member_who_goes_home_is_not_named():
    m = seven(in_room=["p07"]).give(
        "p03", "mark-absent", person="p07", with_reason=False, reason=""
    )
    assert "Đảng viên" not in said(decided(m, split(3, 6)), "marked_away").sentence


@pytest.mark.parametrize(("dropped", "tone"), [("p05", "info"), ("p01", "doubt")])
def test_a_line_fault_explains_a_repeat_although_it_was_over_at_the_voiding(dropped, tone: str):
    m = cast(seven().open_vote(), {"p01": YES, "p02": YES, "p03": NO, "p04": NO})
    m.drop(dropped).wait(60).connect(dropped).give("p01", "void-vote", motion="m1", reason="Mạng")
    found = answers(repeated(m, split(3) | {"p05": YES})).lawful
    assert said(found, "repeated" if tone == "info" else "chosen_anew").tone == tone
    assert "bị đảo" not in found.headline  # the voided vote had no result


def test_a_session_without_signatures_does_not_say_that_none_is_right():
    m = Meeting(convened(mode="in_room")).gather().open().roll_call()
    assert not [one for one in answers(m).intact.grounds if " 0 " in f" {one.sentence}"]
