"""Which rulings apply to a Party body that has higher bodies above it."""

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


def test_ruling_is_inherited_unless_lower_body_overrides_it() -> None:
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
def test_binding_ruling_allows_only_stricter_overrides(
    key: str, fixed: RuleValue, stricter: RuleValue, looser: RuleValue
) -> None:
    above = [ruling(key, fixed, binding=True)]
    assert value_of(key, above, [], [ruling(key, stricter)]) == stricter
    resolved = resolve(DAY, [above, [], [earlier := ruling(key, looser, days=-30)]])
    assert resolved.rules.rule(key).value == fixed
    assert resolved.yielding == {Placed(2, earlier)}


def test_lower_body_may_ban_secret_ballots_but_not_lift_binding_ban() -> None:
    assert value_of(SECRET, [ruling(SECRET, True, binding=True)], [ruling(SECRET, False)]) is False
    assert value_of(SECRET, [ruling(SECRET, False, binding=True)], [ruling(SECRET, True)]) is False


@pytest.mark.parametrize("seconds", [200, 400])
def test_binding_ruling_on_rule_with_no_strictness_order_cannot_be_overridden(seconds: int) -> None:
    assert value_of(TURN, [ruling(TURN, 240, binding=True)], [ruling(TURN, seconds)]) == 240


def test_lower_ruling_applies_again_when_binding_ruling_ends() -> None:
    above = [ruling(LENGTH, 120, binding=True), ruling(LENGTH, 120, days=10)]
    values = [value_of(LENGTH, above, [ruling(LENGTH, 60, days=-5)], days=n) for n in (-1, 9, 10)]
    assert values == [60, 120, 60]


def test_ruling_with_unknown_key_or_invalid_value_is_ignored() -> None:
    above = [ruling("later.rule", 1, binding=True), ruling(LENGTH, "long", binding=True)]
    assert value_of(LENGTH, above, [ruling(LENGTH, 60)]) == 60


def test_rules_with_strictness_order_or_installation_scope_are_all_adjustable() -> None:
    assert {*STRICTER, *OF_INSTALLATION} <= {rule.key for rule in ENTRIES if rule.adjustable}


def test_single_body_resolves_to_same_rules_as_without_hierarchy() -> None:
    rulings = (ruling(LENGTH, 60, days=-900), ruling(FLOOR, "2/3"), ruling(FLOOR, None, days=40))
    changes = {rule.effective_from for rule in ENTRIES} | {
        decision.effective_from for decision in rulings
    }
    for day in {day + timedelta(days=n) for day in changes for n in (-1, 0, 1)}:
        assert resolve(day, [rulings]).rules == rules_for(day, rulings)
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
def test_random_hierarchy_never_loosens_binding_ruling(seed: int) -> None:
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
            for key, placed in resolve(DAY, chain[: n + 1]).holding.items():
                if placed.ruling.binding:
                    assert RULES[key][1](rules.rule(key).value, placed.ruling.value)
                    checked += 1
    assert checked > 20


@pytest.mark.parametrize(("day", "minutes"), [(27, 60), (28, 120)])
def test_ruling_binds_only_if_it_is_not_older_than_its_rule(day: int, minutes: int) -> None:
    """A document of 28/10/2025 reset the session length."""
    above = Ruling(LENGTH, 120, date(2025, 10, day), "tỉnh ủy", binding=True)
    assert value_of(LENGTH, [above], [ruling(LENGTH, 60)]) == minutes
