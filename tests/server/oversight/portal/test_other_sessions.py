"""What only several sessions of one cell show together."""

from collections.abc import Sequence
from dataclasses import replace

from server.documents.reports.bundle import log_as_jsonl
from server.oversight.verdict.other_sessions import (
    RelatedSessions,
    SameDaySession,
    check_against_other_sessions,
)
from server.session.log import events as e
from server.verify.chain import VerifiedEntry, read_log
from server.verify.findings import Findings
from tests.support.meeting import START, Meeting, convened


def log(first: e.Convened | None = None, number: int = 1) -> Sequence[VerifiedEntry]:
    m = Meeting(first or convened())
    papers = (("minutes", number), ("report", number))
    m.append([e.DocumentsNumbered(2026, papers)], e.SYSTEM)
    return read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings())


def told(now: Sequence[VerifiedEntry], *earlier: Sequence[VerifiedEntry]) -> list[tuple[str, str]]:
    return [
        (one.level, one.sentence)
        for one in check_against_other_sessions(now, RelatedSessions((), earlier))
    ]


def test_the_next_session_of_the_same_people_says_nothing() -> None:
    assert told(log(number=2), log()) == []


def test_members_who_are_left_out_or_lose_their_vote_are_named() -> None:
    first = convened()
    roster = [replace(line, official=False) if line.id == "p04" else line for line in first.roster]
    now = replace(first, roster=tuple(line for line in roster if line.id != "p05"))
    [(level, sentence)] = told(log(now, 2), log())
    assert level == "note"
    assert "không còn Đảng viên 05; đổi tư cách: Đảng viên 04" in sentence


def test_a_session_of_the_committee_in_between_hides_nobody() -> None:
    part = log(convened(3, 0, kind="committee", cell_members=6), 2)
    assert told(part, log()) == told(log(number=3), part, log()) == []
    assert "không còn Đảng viên 06" in told(log(convened(5, 0), 3), part, log())[0][1]


def test_a_cell_that_swells_to_meet_as_a_group_is_named() -> None:
    [(_, sentence)] = told(log(convened(3, 0, kind="group", cell_members=50), 2), log())
    assert "có 50 đảng viên" in sentence
    assert "là 6" in sentence


def test_a_number_is_given_once_and_none_is_left_out() -> None:
    [(level, sentence)] = told(log(number=3), log(number=3))
    assert level == "broken"
    assert "biên bản số 3 (lần trước số 3); báo cáo số 3" in sentence
    assert told(log(number=2), log(number=3))[0][0] == "unchecked"
    assert told(log(number=5), log(number=3))[0][0] == "note"


def test_another_session_of_the_same_day_is_named() -> None:
    def level(stage: str) -> str:
        others = [SameDaySession("Sinh hoạt tháng 12", START, stage)]
        return next(check_against_other_sessions(log(), RelatedSessions(others))).level

    assert level("closed") == level("items") == "unchecked"
    assert level("abandoned") == "note"
