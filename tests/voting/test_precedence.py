"""Which rulings hold for a body that has others above it."""

import random
from datetime import date, timedelta
from fractions import Fraction

import pytest

from voting.precedence import Placed, resolve
from voting.rules import RuleValue, Ruling, rules_at, rules_for
from voting.rules_data import ENTRIES
from voting.rules_strictness import OF_INSTALLATION, STRICTER

DAY = date(2027, 1, 5)
LENGTH, FLOOR, SECRET = (
    "session.min_minutes",
    "quorum.attendance_floor",
    "online.secret_ballot_allowed",
)
BARRED, TURN, LAST_DAY = "online.barred_contents", "floor.seconds", "session.last_regular_day"


def ruling(key: str, value: RuleValue, binding: bool = False, days: int = 0) -> Ruling:
    return Ruling(key, value, DAY + timedelta(days=days), f"{key} {value}", binding)


def value_of(key: str, *levels: list[Ruling], days: int = 0) -> RuleValue:
    return resolve(DAY + timedelta(days=days), levels).rules.rule(key).value


def test_a_ruling_reaches_down_until_a_lower_body_rules_otherwise() -> None:
    assert value_of(LENGTH, [ruling(LENGTH, 120)], [], []) == 120
    assert value_of(LENGTH, [ruling(LENGTH, 120)], [ruling(LENGTH, 60, days=-9)], []) == 60


@pytest.mark.parametrize(
    ("key", "fixed", "stricter", "looser"),
    [
        (LENGTH, 100, 101, 99),
        (LAST_DAY, 5, 4, 6),
        (FLOOR, "2/3", "3/4", None),
        (FLOOR, "2/3", "4/6", "3/5"),
        (
            BARRED,
            ("congress", "election"),
            ("congress", "election", "personnel"),
            ("congress", "personnel"),
        ),
    ],
)
def test_under_a_binding_ruling_only_a_stricter_value_holds(
    key: str, fixed: RuleValue, stricter: RuleValue, looser: RuleValue
) -> None:
    above = [ruling(key, fixed, binding=True)]
    assert value_of(key, above, [], [ruling(key, stricter)]) == stricter
    found = resolve(DAY, [above, [], [earlier := ruling(key, looser, days=-30)]])
    assert found.rules.rule(key).value == fixed
    assert found.yielding == {Placed(2, earlier)}


def test_a_lower_body_may_forbid_secret_ballots_but_not_allow_them() -> None:
    assert value_of(SECRET, [ruling(SECRET, True, binding=True)], [ruling(SECRET, False)]) is False
    assert value_of(SECRET, [ruling(SECRET, False, binding=True)], [ruling(SECRET, True)]) is False


@pytest.mark.parametrize("seconds", [200, 400])
def test_a_rule_without_a_stricter_direction_takes_no_other_value(seconds: int) -> None:
    assert value_of(TURN, [ruling(TURN, 240, binding=True)], [ruling(TURN, seconds)]) == 240


def test_a_lower_ruling_returns_when_the_body_above_no_longer_binds() -> None:
    above = [ruling(LENGTH, 120, binding=True), ruling(LENGTH, 120, days=10)]
    held = [value_of(LENGTH, above, [ruling(LENGTH, 60, days=-5)], days=n) for n in (-1, 9, 10)]
    assert held == [60, 120, 60]


def test_an_unknown_rule_or_an_unfit_value_binds_nobody() -> None:
    above = [ruling("later.rule", 1, binding=True), ruling(LENGTH, "long", binding=True)]
    assert value_of(LENGTH, above, [ruling(LENGTH, 60)]) == 60


def test_directions_are_given_only_for_adjustable_rules() -> None:
    assert {*STRICTER, *OF_INSTALLATION} <= {one.key for one in ENTRIES if one.adjustable}


def test_a_single_body_has_the_rules_and_the_version_that_it_had_without_a_tree() -> None:
    made = (ruling(LENGTH, 60, days=-900), ruling(FLOOR, "2/3"), ruling(FLOOR, None, days=40))
    changes = {one.effective_from for one in ENTRIES} | {one.effective_from for one in made}
    for day in {day + timedelta(days=n) for day in changes for n in (-1, 0, 1)}:
        assert resolve(day, [made]).rules == rules_for(day, made)
        assert resolve(day, []).rules == rules_at(day)


# For each rule: values to choose from, and whether the first is no looser than the second.
RULES = {
    LENGTH: ([60, 90, 120], lambda ours, theirs: ours >= theirs),
    LAST_DAY: ([3, 7, 10], lambda ours, theirs: ours <= theirs),
    FLOOR: (
        [None, "3/5", "2/3"],
        lambda ours, theirs: Fraction(ours or 0) >= Fraction(theirs or 0),
    ),
    SECRET: ([True, False], lambda ours, theirs: theirs or not ours),
    BARRED: (
        [(), ("congress",), ("election",), ("congress", "election")],
        lambda ours, theirs: set(theirs) <= set(ours),
    ),
    TURN: ([120, 300], lambda ours, theirs: ours == theirs),
}


@pytest.mark.parametrize("seed", range(5))
def test_no_value_in_a_random_tree_is_looser_than_a_binding_one_above(seed: int) -> None:
    chance, checked = random.Random(seed), 0
    chains: list[list[list[Ruling]]] = [[]]
    for _ in range(25):
        keys = chance.choices(list(RULES), k=chance.randrange(7))
        own = [
            ruling(key, chance.choice(RULES[key][0]), chance.random() < 0.4, chance.randint(-3, 2))
            for key in keys
        ]
        chains.append([*chance.choice(chains), own])
    for chain in chains:
        rules = resolve(DAY, chain).rules
        for n in range(len(chain)):
            for key, held in resolve(DAY, chain[: n + 1]).holding.items():
                if held.ruling.binding:
                    assert RULES[key][1](rules.rule(key).value, held.ruling.value)
                    checked += 1
    assert checked > 20
