"""The session score: its groups, its scales, and what a Party body may adjust."""

import pytest

from voting.errors import RuleNotAdjustable
from voting.rules import RuleSet
from voting.score import FRAME, Measure, ScoreLine, grade, score_lines


def sheet(rules: RuleSet, **measured: Measure) -> dict[str, ScoreLine]:
    nothing = dict.fromkeys(FRAME.values(), Measure(0, 0))
    return {line.key: line for line in score_lines(rules, nothing | measured, {})}


def test_score_groups_have_prescribed_maximum_points(rules: RuleSet) -> None:
    lines = sheet(rules).values()
    worth = [sum(line.most for line in lines if line.group == group) for group in FRAME]
    assert worth == [5, 5, 10, 40, 5, 30, 5]


@pytest.mark.parametrize(
    ("name", "whole", "points"),
    [
        ("length", 90, {200: 5, 90: 5, 89: 4, 75: 4, 74: 3, 60: 3, 59: 2, 45: 2, 44: 1}),
        ("present", 20, {18: 4, 17: 3, 15: 3, 14: 2, 13: 2, 12: 1}),
        ("speakers", 20, {11: 5, 10: 4, 8: 4, 7: 3, 6: 3, 5: 2}),
        ("tasks", 10, {9: 30, 8: 27, 7: 24, 6: 20, 5: 15, 4: 10}),
        ("papers", 3, {3: 2, 2: 0}),
    ],
)
def test_measured_session_criteria_earn_expected_points_at_scale_boundaries(
    rules: RuleSet, name: str, whole: int, points: dict[int, int]
) -> None:
    assert {n: sheet(rules, **{name: Measure(n, whole)})[name].points for n in points} == points


def test_total_score_maps_to_four_grades(rules: RuleSet) -> None:
    grades = [grade(total, rules) for total in (90, 89, 70, 69, 50, 49)]
    assert grades == ["good", "fair", "fair", "average", "average", "poor"]


def test_ruling_can_define_own_score_criteria(rules: RuleSet) -> None:
    local = rules.adjusted({"score.criteria.principles": "Dân chủ: 3; Kỷ luật: 2"}, "29-QĐ/TU")
    line = sheet(local)["principles.2"]
    assert (line.label, line.most) == ("Kỷ luật", 2)


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("criteria.principles", "Dân chủ: 3; Kỷ luật: 3"),
        ("criteria.principles", "Dân chủ"),
        ("scale.present", "90: 5; 0: 1"),
        ("scale.present", "90: 4; 50: 1"),
        ("scale.present", "90: 4; 0: 9"),
        ("scale.present", "Đủ: 4"),
    ],
)
def test_malformed_or_inflated_score_ruling_is_refused(rules: RuleSet, key: str, value: str):
    with pytest.raises(RuleNotAdjustable):
        rules.adjusted({f"score.{key}": value}, "29-QĐ/TU")


def test_criterion_that_is_neither_measured_nor_claimed_earns_nothing(rules: RuleSet) -> None:
    assert {line.points for line in sheet(rules).values()} == {0}


def test_forfeited_criterion_earns_the_lowest_step(rules: RuleSet) -> None:
    assert sheet(rules, present=Measure(19, 20, forfeited=True))["present"].points == 1
