"""Replacing the guidance on online sessions by a binding ruling."""

from datetime import date, timedelta
from itertools import permutations

import pytest

from voting.guidance import REPLACEABLE, SHARE, online_test_source, replaced_keys
from voting.precedence import resolve
from voting.rules import RuleValue, Ruling, rules_at, rules_for
from voting.threshold import parse_share

DAY, LATER = date(2027, 1, 5), "999-QĐ/TW"
SPECIAL = "eligibility.special_circumstances"
VALUES: dict[str, RuleValue] = {
    SHARE: "1/3",
    SPECIAL: ("epidemic",),
    "eligibility.special_nature": ("abroad",),
    "eligibility.party_group_min_members": 30,
    "eligibility.party_group_max_per_year": 6,
}


def binding(key: str, value: RuleValue) -> Ruling:
    return Ruling(key, value, DAY, LATER, binding=True)


@pytest.mark.parametrize(
    ("share", "needed"),
    [
        ("more_than_half", [1, 5, 6]),
        ("1/2", [1, 5, 5]),
        ("1/3", [1, 3, 4]),
        (">1/3", [1, 4, 4]),
        ("30/100", [1, 3, 3]),
        ("1/1", [1, 9, 10]),
        ("0", [0, 0, 0]),
    ],
)
def test_members_needed_among_0_9_and_10(share: str, needed: list[int]) -> None:
    assert [parse_share(share).needed(base) for base in (0, 9, 10)] == needed
    assert [n for n in range(10) if not parse_share(share).compare(n, 9).met] == [*range(needed[1])]


@pytest.mark.parametrize("key", sorted(REPLACEABLE))
def test_only_a_binding_ruling_applies_and_only_from_its_day(key: str) -> None:
    ruling, eve = binding(key, VALUES[key]), DAY - timedelta(days=1)
    rule = resolve(DAY, [[ruling], []]).rules.rule(key)
    assert (rule.value, rule.source, rule.effective_from) == (VALUES[key], LATER, DAY)
    assert resolve(eve, [[ruling]]).rules == rules_at(eve)
    assert resolve(DAY, [[Ruling(key, VALUES[key], DAY, LATER)]]).rules == rules_at(DAY)


@pytest.mark.parametrize(
    ("key", "value"),
    [
        *((SHARE, bad) for bad in ("4/3", ">1/1", "1/0", "0/3", "-1/2", "", "٢/٣", None, 0)),
        (SPECIAL, ("none",)),
        ("eligibility.party_group_min_members", 0),
        ("decision.resolution.threshold", "1/3"),
    ],
)
def test_invalid_replacement_has_no_effect(key: str, value: RuleValue) -> None:
    assert resolve(DAY, [[binding(key, value)]]).rules == rules_at(DAY)


def test_no_rule_cites_the_replaced_guidance() -> None:
    rules = rules_for(DAY, (binding(SHARE, "1/3"),))
    assert not [rule.key for rule in rules.entries if "03-HD" in rule.source + rule.note_vi]
    assert "nửa" not in rules.rule(SHARE).note_vi
    assert all(rules.rule(key).to_be_confirmed for key in REPLACEABLE - {SHARE})
    assert online_test_source(rules) == LATER


def test_order_of_entry_does_not_matter() -> None:
    confirmed = Ruling("eligibility.counts_probationary", True, DAY, "03-HD/TW")
    rulings = (binding(SHARE, "1/3"), binding(SPECIAL, ()), confirmed)
    assert len({rules_for(DAY, order) for order in permutations(rulings)}) == 1


def test_document_on_the_circumstances_alone_is_cited_beside_the_guidance() -> None:
    rules = rules_for(DAY, (binding(SPECIAL, ()),))
    assert online_test_source(rules) == "03-HD/TW mục II.1.1; 999-QĐ/TW"


def test_binding_confirmation_replaces_nothing() -> None:
    value = rules_at(DAY).names(SPECIAL)
    rules = rules_for(DAY, (binding(SPECIAL, value),))
    assert rules == rules_at(DAY).adjusted({SPECIAL: value}, LATER, DAY)
    assert not replaced_keys(rules)
