"""Tests which counts include a member of each standing, citing the rule for each."""

from dataclasses import dataclass, replace
from datetime import date
from typing import Any

import pytest

from server.session.law.refusal import Unlawful
from server.session.log.attendance import base_now, count_attendance
from tests.support.meeting import Meeting, convened
from voting.electorate import official_members
from voting.eligibility import Circumstance, MemberCircumstance, eligibility


@dataclass(frozen=True)
class Counts:
    """The counts and rights that include the member under test, beside four official members."""

    attends: bool
    base_here: bool
    base_away: bool
    online: bool  # the sum of 03-HD/TW II.1.1
    size: bool  # the three official members of Điều lệ art. 24.1
    roll: bool  # the cell's own total in minutes and report
    presides: bool


ALL = Counts(True, True, True, True, True, True, True)
ROWS: dict[str, tuple[dict[str, Any], Counts]] = {
    "official: full rights, and in the base when absent (24-QĐ/TW 9.3.2)": ({}, ALL),
    "probationary: all rights except the vote (Điều lệ art. 3.4)": (
        {"official": False},
        replace(ALL, base_here=False, base_away=False, size=False, presides=False),
    ),
    "exempt: in the base when here, not when absent (9.3.2 b)": (
        {"exempt": True},
        replace(ALL, base_away=False, online=False),
    ),
    "suspended: takes no part, in no base (9.3.2 c)": (
        {"suspended": True},
        Counts(False, False, False, False, False, True, False),
    ),
    "prosecuted, indicted or detained: the same, but for the online sum (9.3.2 d)": (
        {"prosecuted": True},
        Counts(False, False, False, True, False, True, False),
    ),
    "temporary elsewhere: counted at home, votes nowhere (9.3.2 a, 6.3.2)": (
        {"temporary": "elsewhere"},
        replace(ALL, base_here=False, base_away=False, presides=False),
    ),
    "temporary here: counted at home, no vote here (208-QĐ/TW, 6.3.2)": (
        {"temporary": "here"},
        Counts(True, False, False, False, False, False, False),
    ),
}


def session(standing: dict[str, Any]) -> Meeting:
    first = convened(official=5, probationary=0)
    roster = (replace(line, **standing) if line.id == "p05" else line for line in first.roster)
    m = Meeting(replace(first, roster=tuple(roster))).gather().open()
    m.give("p01", "start-roll-call")
    for person in ("p01", "p02", "p03", "p04"):
        m.check_in(person)
    return m


def allowed(m: Meeting, actor: str, command: str, **body: Any) -> bool:
    try:
        m.give(actor, command, **body)
    except Unlawful:
        return False
    return True


@pytest.mark.parametrize("row", ROWS)
def test_member_status_decides_attendance_voting_base_and_right_to_chair(row: str) -> None:
    standing, wanted = ROWS[row]
    m = session(standing)
    away = "p05" in base_now(m.state)
    attends = allowed(m, "p05", "check-in", **m.check_in_of("p05"))
    people = [
        MemberCircumstance(member.standing, Circumstance.ABROAD)
        for member in m.state.members.values()
    ]
    standings = [member.standing for member in m.state.members.values()]
    actual = Counts(
        attends=attends,
        base_here="p05" in base_now(m.state),
        base_away=away,
        online=eligibility(people, m.state.rules, date(2026, 12, 3)).denominator == 5,
        size=official_members(standings, m.state.rules) == 5,
        roll=count_attendance(m.state).own.members == 5,
        presides=allowed(m, "p01", "hand-chair", person="p05"),
    )
    assert actual == wanted
