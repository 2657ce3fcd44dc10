"""Tests members who are suspended, prosecuted or detained after the convening.

They leave the voting base (24-QĐ/TW §9.3.2 c and d) from the log entry that notes it.
"""

from dataclasses import replace

import pytest

from server.documents.render.html import render_html
from server.session.law.replay import replay_findings as replayed
from server.session.log.attendance import base_now
from server.session.minutes.facts import fold_ended_log
from server.session.minutes.minutes import minutes_document, report_document
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.session import read_session
from tests.support.evidence import faults, forged, lines
from tests.support.meeting import Meeting, at_vote, convened, meeting

DECISION = "Quyết định 15-QĐ/ĐU ngày 01/12/2026 của Đảng ủy xã Thử"
SINCE = "2026-12-01"


def noted(m: Meeting, person: str, standing: str = "suspended", by: str = "p01") -> Meeting:
    fields = {"standing": standing, "since": SINCE, "document": DECISION}
    return m.give(by, "note-standing", person=person, **fields)


def verifier_notes(m: Meeting) -> list[str]:
    findings = Findings()
    read_session(read_log(lines(m.entries).split(b"\n")[:-1], findings), findings)
    assert findings.intact
    assert {finding.level for finding in replayed(lines(m.entries))} == {"ok"}
    return [finding.sentence for finding in findings.found if finding.level == "note"]


@pytest.mark.parametrize("standing", ["suspended", "prosecuted"])
@pytest.mark.parametrize("by", ["p01", "p03"])
def test_member_suspended_after_roll_call_leaves_voting_base(standing: str, by: str) -> None:
    m = noted(at_vote(), "p05", standing, by)
    assert base_now(m.state).members == ("p01", "p02", "p03", "p04")
    assert not m.state.members["p05"].present
    m.open_vote()
    assert m.refused("p05", "cast-ballot", **m.ballot("p05", "approve")).code == "may_not_attend"
    for person in ("p01", "p02", "p03"):
        m.cast(person, "approve")
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "announce", motion="m1").to_close()
    assert m.state.motions["m1"].result.sentence_vi == "3/4, cần 3: thông qua"
    [note] = verifier_notes(m)
    assert "đồng chí Đảng viên 05 không dự và không được tính" in note
    assert "từ ngày 01/12/2026" in note
    assert DECISION in note


def test_minutes_and_report_state_suspensions_date_and_decision() -> None:
    m = noted(at_vote(), "p05").voted(p01="approve", p02="approve", p03="approve").to_close()
    facts = fold_ended_log("s1", [entry.logged() for entry in m.entries]).ended
    documents = [
        render_html(minutes_document(facts)).decode(),
        render_html(report_document(facts)).decode(),
    ]
    for words in (m.state.minutes_text, *documents):
        assert "đồng chí Đảng viên 05 không dự hội nghị và không được tính khi biểu quyết" in words
        assert f"từ ngày 01/12/2026, theo “{DECISION}”" in words
        assert "Đảng viên 05 rời hội nghị" not in words


def test_member_suspended_before_opening_cannot_connect_and_is_not_counted() -> None:
    m = noted(meeting().gather(), "p05").open()
    assert m.state.members["p05"].connected is False
    m.connect("p05")
    assert m.state.members["p05"].connected is False
    m.roll_call().to_items().to_vote().voted(p01="approve", p02="approve", p03="approve")
    m.to_close()
    assert m.state.roll == (4, 4)
    assert m.state.members["p05"].reason == "đang bị đình chỉ sinh hoạt"
    verifier_notes(m)


def test_deputy_suspended_before_convening_cannot_join_or_chair() -> None:
    """A suspended leader is not summoned, but leaders have access to all the cell's sessions."""
    first = convened()
    roster = (replace(line, suspended=line.id == "p02") for line in first.roster)
    m = Meeting(replace(first, roster=tuple(roster))).gather()
    assert not m.state.members["p02"].connected
    assert m.refused("p02", "take-chair").code == "may_not_attend"


def test_suspension_cannot_be_noted_during_vote() -> None:
    m = at_vote().open_vote().cast("p05", "approve")
    fields = {"person": "p05", "standing": "suspended", "since": SINCE, "document": DECISION}
    assert m.refused("p01", "note-standing", **fields).code == "standing_during_vote"
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    assert "note-standing" not in m.view("p01").may
    m.give("p01", "void-vote", motion="m1", reason="Người biểu quyết bị đình chỉ")
    noted(m, "p05").give("p01", "repeat-vote", motion="m1")
    assert m.state.motions["m2"].base.size == 4


def test_verifier_notes_ballots_counted_before_suspension() -> None:
    m = at_vote().voted(p01="approve", p02="approve", p05="approve")
    [note] = verifier_notes(noted(m, "p05").to_close())
    assert "Trước đó 1 phiếu của đồng chí ấy đã được tính." in note


def test_mistaken_suspension_can_be_lifted_and_member_checks_in_again() -> None:
    m = noted(at_vote(), "p05")
    back = {"person": "p05", "standing": "as_convened", "document": "Ghi nhầm người"}
    m.give("p01", "note-standing", **back).connect("p05").check_in("p05")
    seq = m.state.seq
    assert m.give("p01", "note-standing", **back).state.seq == seq
    m.open_vote()
    assert m.state.motions["m1"].base.size == 5
    m.cast("p05", "approve").cast("p01", "approve").cast("p02", "approve")
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "announce", motion="m1").to_close()
    assert (
        "được tính lại như khi triệu tập, lý do (chủ trì ghi): “Ghi nhầm người”."
        in m.state.minutes_text
    )
    assert len(verifier_notes(m)) == 2


def test_chair_must_hand_over_before_being_noted_as_suspended() -> None:
    m = at_vote()
    fields = {"person": "p01", "standing": "suspended", "since": SINCE, "document": DECISION}
    assert m.refused("p03", "note-standing", **fields).code == "standing_of_chair"
    m.give("p01", "hand-chair", person="p02").give("p02", "note-standing", **fields)
    assert m.refused("p01", "take-chair").code == "may_not_attend"


@pytest.mark.parametrize("since", [None, "2026-12-04"])
def test_suspension_with_missing_or_future_date_is_refused(since: str | None) -> None:
    fields = {"person": "p05", "standing": "suspended", "since": since, "document": DECISION}
    assert at_vote().refused("p01", "note-standing", **fields).code == "standing_since_when"


def test_vote_is_refused_when_suspension_leaves_cell_too_small() -> None:
    """A cell has at least three official members (Điều lệ art. 24.1)."""
    m = noted(at_vote(official=3), "p02")
    assert m.refused("p01", "open-vote", motion="m1").code == "cell_too_small"


def test_opening_is_refused_when_suspension_ends_online_eligibility() -> None:
    """More than half must be unable to meet in one place (03-HD/TW II.1.1); 2 of 4 is too few."""
    first = convened(probationary=0)
    away = ("p03", "p04", "p05")
    roster = (
        replace(line, circumstance="abroad" if line.id in away else "none") for line in first.roster
    )
    m = noted(Meeting(replace(first, roster=tuple(roster))).gather(), "p05")
    assert m.refused("p01", "open").code == "not_eligible"


def test_omitting_suspension_entry_fails_verification() -> None:
    m = noted(at_vote(), "p05").voted(p01="approve", p02="approve", p03="approve").to_close()
    assert faults(m.entries) == []
    without = forged(m.entries, lambda old, _: old.type != "standing-noted")
    assert any("Số được biểu quyết ghi ở dòng" in fault for fault in faults(without))
