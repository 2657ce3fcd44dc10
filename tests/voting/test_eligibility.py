from dataclasses import replace
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from voting.electorate import Category, MemberStanding
from voting.eligibility import (
    Circumstance,
    MemberCircumstance,
    NotCounted,
    eligibility,
    is_hindered,
)
from voting.rules import RuleSet

JULY = date(2026, 7, 3)


def cell(away: int, here: int) -> list[MemberCircumstance]:
    roster = [
        MemberCircumstance(MemberStanding(f"a{i:03}"), Circumstance.ABROAD) for i in range(away)
    ]
    return roster + [MemberCircumstance(MemberStanding(f"h{i:03}")) for i in range(here)]


def test_online_meeting_needs_more_than_half_of_members_away(rules: RuleSet) -> None:
    assert not eligibility(cell(10, 10), rules, JULY).eligible
    assert eligibility(cell(11, 9), rules, JULY).eligible


@given(away=st.integers(0, 200), here=st.integers(0, 200))
def test_eligibility_equals_strict_majority_of_members_away(away: int, here: int, rules: RuleSet):
    result = eligibility(cell(away, here), rules, JULY)
    assert result.eligible == (result.cannot_meet * 2 > result.denominator)
    assert (result.cannot_meet, result.denominator) == (away, away + here)


def test_eligibility_result_shows_arithmetic_and_excluded_members(rules: RuleSet) -> None:
    roster = [
        *cell(3, 2),
        MemberCircumstance(MemberStanding("exempt", exempt=True), Circumstance.ABROAD),
        MemberCircumstance(MemberStanding("suspended", suspended=True)),
        MemberCircumstance(MemberStanding("guest", temporary_here=True)),
    ]
    result = eligibility(roster, rules, JULY)
    assert (result.total, result.denominator, result.cannot_meet) == (8, 5, 3)
    assert dict(result.excluded) == {
        "exempt": NotCounted.EXEMPT,
        "suspended": NotCounted.SUSPENDED,
        "guest": NotCounted.TEMPORARY_HERE,
    }
    assert result.total - len(result.excluded) == result.denominator
    assert result.sentence_vi == (
        "8 đảng viên, trừ 3 không tính, còn 5; 3 không thể họp tập trung, cần 3: "
        "đủ điều kiện họp trực tuyến"
    )


def test_probationary_members_count_in_numerator_and_denominator(rules: RuleSet) -> None:
    away = MemberStanding("p", Category.PROBATIONARY)
    roster = [*cell(1, 1), MemberCircumstance(away, Circumstance.STUDENT_SUMMER_BREAK)]
    result = eligibility(roster, rules, JULY)
    assert (result.cannot_meet, result.denominator, result.eligible) == (2, 3, True)


@pytest.mark.parametrize("circumstance", [c for c in Circumstance if c is not Circumstance.NONE])
def test_every_reason_for_being_away_counts_toward_online_meeting_and_has_label(
    circumstance: Circumstance, rules: RuleSet
) -> None:
    result = eligibility([MemberCircumstance(MemberStanding("a"), circumstance)], rules, JULY)
    assert result.cannot_meet_members == ("a",)
    assert circumstance.text_vi


def test_students_count_as_away_only_in_summer_break(rules: RuleSet) -> None:
    student = MemberCircumstance(MemberStanding("a"), Circumstance.STUDENT_SUMMER_BREAK)
    months = {month for month in range(1, 13) if eligible_in(month, student, rules)}
    assert months == {6, 7, 8}
    shorter = rules.adjusted({"eligibility.student_break_months": ("7",)}, "12-QĐ/ĐU")
    assert not eligible_in(6, student, shorter)


def eligible_in(month: int, member: MemberCircumstance, rules: RuleSet) -> bool:
    return eligibility([member], rules, date(2026, month, 3)).eligible


def test_empty_roster_may_not_meet_online(rules: RuleSet) -> None:
    assert not eligibility([], rules, JULY).eligible


def test_hindered_member_is_counted_and_has_an_accepted_circumstance(rules: RuleSet) -> None:
    student = MemberCircumstance(MemberStanding("student"), Circumstance.STUDENT_SUMMER_BREAK)
    assert is_hindered(student, rules)
    assert not is_hindered(replace(student, circumstance=Circumstance.NONE), rules)
    assert not is_hindered(replace(student, standing=MemberStanding("old", exempt=True)), rules)


@pytest.mark.parametrize(("counted", "excluded"), [(True, []), (False, ["guest", "new"])])
def test_rules_say_whether_guests_and_probationers_count(
    rules: RuleSet, counted: bool, excluded: list[str]
) -> None:
    keys = ("eligibility.counts_probationary", "eligibility.counts_temporary_here")
    other = RuleSet.of("other", (replace(rules.rule(key), value=counted) for key in keys))
    roster = [
        *cell(1, 0),
        MemberCircumstance(MemberStanding("guest", temporary_here=True)),
        MemberCircumstance(MemberStanding("new", Category.PROBATIONARY)),
    ]
    result = eligibility(roster, other.completed(rules.entries), JULY)
    assert list(dict(result.excluded)) == excluded


def test_member_listed_twice_raises_error(rules: RuleSet) -> None:
    with pytest.raises(ValueError, match="twice"):
        eligibility(cell(1, 0) * 2, rules, JULY)
