"""Findings from comparing several sessions of one cell."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

from server.documents.reports.bundle import log_as_jsonl
from server.oversight.verdict.other_sessions import (
    RelatedSessions,
    SameDaySession,
    check_against_other_sessions,
)
from server.session.log import events
from server.verify.chain import VerifiedEntry, read_log
from server.verify.findings import Findings
from tests.support.meeting import START, Meeting, convened


def log(first: events.Convened | None = None, number: int = 1) -> Sequence[VerifiedEntry]:
    m = Meeting(first or convened())
    papers = (("minutes", number), ("report", number))
    m.append([events.DocumentsNumbered(2026, papers)], events.SYSTEM)
    return read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings())


def told(now: Sequence[VerifiedEntry], *earlier: Sequence[VerifiedEntry]) -> list[tuple[str, str]]:
    return [
        (finding.level, finding.sentence)
        for finding in check_against_other_sessions(now, RelatedSessions((), earlier))
    ]


def test_unchanged_roster_between_sessions_gives_no_findings() -> None:
    assert told(log(number=2), log()) == []


def test_members_dropped_or_made_probationary_since_last_session_give_a_note() -> None:
    first = convened()
    roster = [replace(line, official=False) if line.id == "p04" else line for line in first.roster]
    now = replace(first, roster=tuple(line for line in roster if line.id != "p05"))
    [(level, sentence)] = told(log(now, 2), log())
    assert level == "note"
    assert "không còn Đảng viên 05; đổi tư cách: Đảng viên 04" in sentence


def test_roster_comparison_skips_cell_committee_sessions() -> None:
    part = log(convened(3, 0, kind="committee", cell_members=6), 2)
    assert told(part, log()) == told(log(number=3), part, log()) == []
    assert "không còn Đảng viên 06" in told(log(convened(5, 0), 3), part, log())[0][1]


def test_inflated_member_count_for_group_session_is_flagged() -> None:
    [(_, sentence)] = told(log(convened(3, 0, kind="group", cell_members=50), 2), log())
    assert "có 50 đảng viên" in sentence
    assert "là 6" in sentence


def test_repeated_or_skipped_document_number_is_flagged() -> None:
    [(level, sentence)] = told(log(number=3), log(number=3))
    assert level == "broken"
    assert "biên bản số 3 (lần trước số 3); báo cáo số 3" in sentence
    assert told(log(number=2), log(number=3))[0][0] == "unchecked"
    assert told(log(number=5), log(number=3))[0][0] == "note"


def test_lower_numbers_are_right_if_the_session_summoned_earlier_ended_later() -> None:
    held_later = log(convened(starts_at=START + timedelta(hours=2)), 3)
    assert told(log(number=2), held_later) == []


def test_other_session_on_same_day_is_unchecked_until_reported_or_abandoned() -> None:
    def level(stage: str, reported: bool = False) -> str:
        others = [SameDaySession(START, stage, reported)]
        return next(check_against_other_sessions(log(), RelatedSessions(others))).level

    assert level("closed") == level("items") == "unchecked"
    assert level("abandoned") == level("closed", reported=True) == "note"
