"""Scores a session's quality out of 100, by guideline 42-HD/BTCTW and local criteria."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Literal

from voting.points import entries, scale
from voting.rules_english import rule_words
from voting.ruleset import RuleSet
from voting.texts import text_of

Grade = Literal["good", "fair", "average", "poor"]

# The seven groups of criteria, each with the name of its measure, or "" if it has none.
FRAME = {
    "time": "length",
    "attendance": "present",
    "preparation": "papers",
    "conduct": "speakers",
    "principles": "",
    "results": "tasks",
    "closing": "",
}
# The groups that have criteria which the session assesses itself.
JUDGED = ("attendance", "preparation", "conduct", "principles", "closing")


@dataclass(frozen=True, slots=True)
class Measure:
    part: int
    whole: int  # 0: there was nothing to measure
    forfeited: bool = False  # if true, the scale's lowest step applies whatever the share
    credit: int = 0  # earns points like `part`, but was not achieved and is not stated


@dataclass(frozen=True, slots=True)
class ScoreLine:
    """One criterion. `whole` is 0 where the session judges and nothing was measured."""

    key: str
    group: str
    label: str
    most: int
    points: int
    part: int = 0
    whole: int = 0
    forfeited: bool = False


def score_lines(
    rules: RuleSet, measures: Mapping[str, Measure], claimed: Mapping[str, int]
) -> Iterator[ScoreLine]:
    """Yields a session's points for each quality criterion, measured or else self-assessed."""
    for group, name in FRAME.items():
        if name:
            yield _measured_line(rules, group, name, measures[name], claimed.get(name, 0))
        criteria = entries(rules.text(f"score.criteria.{group}")) if group in JUDGED else ()
        for number, (label, top_points) in enumerate(criteria, 1):
            key = f"{group}.{number}"
            yield ScoreLine(key, group, rule_words(label), top_points, claimed.get(key, 0))


def _measured_line(
    rules: RuleSet, group: str, name: str, measure: Measure, claimed_points: int
) -> ScoreLine:
    steps = scale(rules.text(f"score.scale.{name}"))
    label = text_of(f"measure.{name}")
    _, top_points = steps[0]  # a scale runs from its highest step down
    if not measure.whole:
        return ScoreLine(name, group, label, top_points, claimed_points)
    reached_points = [
        points
        for least_percent, points in steps
        if (measure.part + measure.credit) * 100 >= least_percent * measure.whole
    ]
    points = reached_points[-1 if measure.forfeited else 0]
    return ScoreLine(
        name, group, label, top_points, points, measure.part, measure.whole, measure.forfeited
    )


def grade(total: int, rules: RuleSet) -> Grade:
    grades: tuple[Grade, ...] = ("good", "fair", "average")
    return next((name for name in grades if total >= rules.number(f"score.grade.{name}")), "poor")
