"""The month and the summary of a round, from logs that a cell's server could also forge."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.documents.reports.bundle import log_as_jsonl
from server.federation.protocol.formats import formats_of_log, own_formats
from server.meeting.followup.calendar import CalendarSession, calendar_duties
from server.meeting.rounds.summary import GroupSession, summarise_round
from server.oversight.verdict.other_sessions import RelatedSessions, check_against_other_sessions
from server.session.law.convened import require_convenable
from server.session.law.drafts import circulate
from server.session.log.events_convened import Convened, GroupLine, RoundLine
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.support.drafting import TEXT, adopt, taken
from tests.support.meeting import AGENDA, START, Meeting, convened, refusal_code
from voting.rules import rules_at

A, B = (GroupLine(name, name, tuple(f"{name}{n}" for n in range(25))) for name in "AB")


def first(group: str, people: str = "", groups=(A, B), ruled=True, size=8) -> Convened:
    items = tuple(replace(item, decision="ordinary") for item in AGENDA)
    rules = {"kind.group.votes_added": True} if ruled else {}
    event = convened(4, 0, items=items, rules=rules, kind="group", cell_members=size)
    roster = (replace(row, member_id=f"{people or group}{n}") for n, row in enumerate(event.roster))
    return replace(event, roster=tuple(roster), round=RoundLine("r", group, groups))


def held(session: str, group: str, adds: str = "Trồng cây.", **more) -> Meeting:
    """Three of four approve the draft, after adding a point."""
    m = Meeting(first(group, **more), session)
    m.append(circulate(m.state, "p01", "i2", replace(TEXT, tasks=())), "p01")
    m.gather().open().roll_call().to_items().to_vote()
    return adopt(taken(m, "add", "canal", text=adds)).to_close()


@pytest.mark.parametrize(
    ("second", "met", "attended", "sentence", "finding"),
    [
        ({}, True, 8, "6/8 tán thành, cần 5: đủ", ""),
        ({"ruled": False}, True, 8, "chưa có văn bản", ""),
        ({"adds": "Trồng tre."}, True, 8, "đúng văn bản này", ""),
        ({"people": "A"}, True, 4, "trùng hoặc thiếu", "4 đảng viên còn có tên"),
        ({"group": "A"}, False, 4, "còn tổ chưa báo cáo", "4 đảng viên còn có tên"),
        ({"groups": (replace(A, members=()), B)}, False, 8, "còn tổ chưa báo cáo", "chia tổ khác"),
    ],
)
def test_votes_are_added_only_when_all_is_in_order(second, met, attended, sentence, finding):
    both = held("s1", "A"), held("s2", **{"group": "B"} | second)
    summary = summarise_round([GroupSession(m.state, True) for m in both])
    assert (summary.met, summary.attendance.attended) == (met, attended)
    assert sentence in summary.votes[0].sentence
    own, other = (read_log(log_as_jsonl(m.entries).splitlines(), Findings()) for m in both)
    found = list(check_against_other_sessions(own, RelatedSessions(same_round=[other])))
    assert [finding in row.sentence for row in found] == [True] * bool(finding)


def test_votes_of_groups_that_leave_members_out_are_not_added():
    summary = summarise_round([GroupSession(held(n, n, size=9).state, True) for n in "AB"])
    assert "8 trong 9" in summary.warnings[0]
    assert summary.votes[0].approve is None


@pytest.mark.parametrize(
    "change",
    [
        {},
        {"people": "B"},
        {"group": "C"},
        {"groups": (replace(A, members=A.members + B.members),)},
        {"groups": (A, replace(B, members=(*B.members, "A9")))},
        {"groups": (A, replace(B, members=B.members[1:]))},
    ],
)
def test_law_refuses_a_round_that_does_not_divide_the_cell(change):
    event = first(**{"group": "A", "size": 50} | change)
    assert refusal_code(require_convenable, event, START) == ("roster_invalid" if change else None)


def test_session_of_a_group_outside_a_round_does_not_meet_the_month():
    lone = CalendarSession("Họp tổ", "group", START, "closed", True, None)
    _, month, *_ = calendar_duties([lone], rules_at(START.date()), START + timedelta(days=9))
    assert month.urgency == "missed"
    assert "buổi họp riêng của tổ đảng ngày 03/12" in month.sentence


def test_report_of_a_round_waits_for_an_older_committee():
    older = own_formats().model_copy(update={"versions": {"law": 3, "wording": 3}})
    assert "law 4" in older.lacks(formats_of_log(log_as_jsonl(Meeting(first("A")).entries)))
