"""Tests amending a summons: its rules, the minutes, the log replay and the verifier."""

from dataclasses import replace
from typing import Any

import pytest

from server.session.law.convened import amend_summons
from server.session.law.refusal import Unlawful
from server.session.law.replay import replay_findings
from server.session.log.events import VoteOpened
from server.verify.chain import VerifiedEntry, read_log
from server.verify.counting.recount import recount
from server.verify.findings import Findings
from server.verify.log.session import read_session
from server.verify.log.session_times import session_timeline
from tests.server.documents.issuing.samples import documents
from tests.server.session.amending import amendment
from tests.support.evidence import faults, lines
from tests.support.meeting import Meeting, convened

CHANGES = {
    "p03": {"name": "Lò Thị Ngọc"},
    "p04": None,
    "p05": {"exempt": True},
    "p06": {"official": True},
    "p07": {"name": "Vi Văn Mới"},
}
HERE = ("p01", "p02", "p03", "p06", "p07")


def amend(m: Meeting, by: str, changes: dict[str, Any], **more: Any) -> Meeting:
    m.append(amend_summons(m.state, by, amendment(m.state, changes, **more)), by)
    return m


def replayed(m: Meeting) -> set[str]:
    return {finding.level for finding in replay_findings(lines(m.entries))}


def verified(m: Meeting) -> tuple[list[VerifiedEntry], Findings]:
    findings = Findings()
    log = read_log(lines(m.entries).split(b"\n")[:-1], findings)
    read_session(log, findings)
    return log, findings


@pytest.fixture(scope="module")
def held() -> Meeting:
    m = amend(Meeting(convened()), "p02", CHANGES)
    m.gather(*HERE).open().roll_call().to_items().to_vote()
    return m.voted(p01="approve", p06="approve", p07="approve").to_close()


def test_vote_is_counted_against_amended_roster(held: Meeting) -> None:
    events = (entry.logged().event for entry in held.entries)
    [opened] = (event for event in events if isinstance(event, VoteOpened))
    assert tuple(opened.base) == HERE
    log, findings = verified(held)
    assert findings.intact, findings.found
    assert [vote.agrees for vote in recount(log)] == [True]
    assert replayed(held) == {"ok"}


def test_minutes_list_roster_amendments_and_reason(held: Meeting) -> None:
    minutes = held.state.minutes_text
    assert "đồng chí Đảng viên 03" not in minutes
    for words in (
        "đồng chí Lò Thị Ngọc được sửa họ tên (trước ghi là Đảng viên 03)",
        "đồng chí Đảng viên 04 không còn trong danh sách",
        "đồng chí Đảng viên 06 là đảng viên chính thức",
        "thêm đồng chí Vi Văn Mới",
        "Lý do: Theo quyết định của Đảng ủy.",
    ):
        assert words in minutes


def test_amendment_reason_appears_in_records_but_not_announcements(held: Meeting) -> None:
    has_reason = {
        document.kind: "Theo quyết định của Đảng ủy" in repr(document)
        for document, _ in documents(held)
    }
    assert [has_reason[kind] for kind in ("minutes", "report", "attendance")] == [True] * 3
    assert [has_reason[kind] for kind in ("resolution", "conclusion", "notice")] == [False] * 3


def test_verifier_reports_amendments_changes_reason_and_timing(held: Meeting) -> None:
    log, findings = verified(held)
    [note] = (
        finding for finding in findings.found if "sửa danh sách triệu tập" in finding.sentence
    )
    assert note.level == "note"
    for words in ("Đảng viên 03 thành Lò Thị Ngọc", "giờ họp: Vi Văn Mới", "Đảng ủy", "trước 6/6"):
        assert words in note.sentence
    assert "chính thức: Đảng viên 06; được miễn sinh hoạt: Đảng viên 05)" in note.sentence
    timeline = session_timeline(log)
    assert timeline is not None
    assert timeline.name("p07") == "đồng chí Vi Văn Mới"


def test_roster_amendment_after_opening_is_refused_and_fails_verification() -> None:
    m = Meeting(convened()).gather().open()
    late = amendment(m.state, {"p05": None})
    with pytest.raises(Unlawful, match="opened_already"):
        amend_summons(m.state, "p01", late)
    m.append([late], "p01")
    assert any("(summons-amended) không đúng trình tự" in fault for fault in faults(m.entries))
    assert replayed(m) == {"broken"}


def test_roster_amendment_that_ends_online_eligibility_is_refused_and_detected() -> None:
    m = Meeting(convened())
    at_home = {person: {"circumstance": "none"} for person in m.state.members}
    honest = amendment(m.state, at_home)
    with pytest.raises(Unlawful, match="not_eligible"):
        amend_summons(m.state, "p01", honest)
    m.append([replace(honest, eligibility=m.state.eligibility)], "p01")
    assert any("tính điều kiện họp khác" in fault for fault in faults(m.entries))
    assert replayed(m) == {"broken"}


def test_reassigning_pseudonym_to_another_member_fails_verification() -> None:
    m = Meeting(convened())
    m.append([amendment(m.state, {"p05": {"member_id": "stranger"}})], "p01")
    assert any("tráo đổi người" in fault for fault in faults(m.entries))
    assert replayed(m) == {"broken"}


def test_deputy_chairs_after_amendment_removes_secretary() -> None:
    m = Meeting(convened()).gather("p02", "p03", "p04", "p05")
    amend(m, "p02", {"p01": None}, chair="p02", deputy=None)
    m.give("p02", "open").give("p02", "name-secretary", person="p03")
    assert (faults(m.entries), replayed(m)) == ([], {"ok"})


def test_members_suspension_survives_roster_amendment_and_can_be_lifted() -> None:
    m = Meeting(convened()).gather()
    m.give(
        "p01",
        "note-standing",
        person="p06",
        standing="suspended",
        since="2026-12-01",
        document="15-QĐ/ĐU",
    )
    amend(m, "p01", {"p06": {"official": True}})
    assert m.state.members["p06"].is_excluded
    m.give("p01", "note-standing", person="p06", standing="as_convened", document="Ghi nhầm")
    m.connect("p06").open().roll_call()
    assert m.state.roll == (6, 6)
    assert (faults(m.entries), replayed(m)) == ([], {"ok"})
