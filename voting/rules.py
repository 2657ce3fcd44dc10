"""Selects the rule set in force: for a day, with a body's rulings applied, or for a session log."""

import json
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from functools import cache, lru_cache
from typing import Any

from voting.errors import RuleMissing, RuleNotAdjustable
from voting.guidance import is_replacement, with_replacement
from voting.rules_ballots import BALLOTS_UNSAID
from voting.rules_boxes import BOXES
from voting.rules_course import COURSE
from voting.rules_data import ENTRIES, LABEL
from voting.rules_open import BEFORE
from voting.rules_product import FROM_LAW_5, NO_WORDS, ONCE_FIXED, OUTSIDE_SESSIONS
from voting.rules_roster import ROSTER
from voting.rules_telephone import TELEPHONE
from voting.ruleset import Confidence, Rule, RuleSet, RuleValue

__all__ = [
    "UNSAID",
    "Confidence",
    "Rule",
    "RuleSet",
    "RuleValue",
    "Ruling",
    "rules_at",
    "rules_for",
    "rules_of_log",
]


# The rules assumed for older logs that lack these entries.
UNSAID = (
    NO_WORDS,
    *ONCE_FIXED,
    *FROM_LAW_5,
    *OUTSIDE_SESSIONS,
    *COURSE,
    *BEFORE,
    *BALLOTS_UNSAID,
    *ROSTER,
    *BOXES,
    *TELEPHONE,
)


@cache
def rules_at(day: date) -> RuleSet:
    """Returns the built-in rules in force on that day, in Vietnam's calendar."""
    return RuleSet.of(LABEL, (entry for entry in ENTRIES if entry.in_force(day)))


@dataclass(frozen=True, slots=True)
class Ruling:
    """A Party body's decision that sets or confirms one rule's value from a given day.

    `source` is the document it rests on, as people cite it. The bodies below may rule otherwise,
    but under a `binding` ruling only more strictly.
    """

    key: str
    value: RuleValue
    effective_from: date
    source: str
    binding: bool = False

    @property
    def changes_guidance(self) -> bool:
        return self.binding and is_replacement(self.key, self.value)

    def fits(self, rule: Rule) -> bool:
        """Whether this ruling is about that built-in rule, and may give it this value."""
        return rule.key == self.key and (rule.accepts(self.value) or self.changes_guidance)


@lru_cache(maxsize=256)
def rules_for(day: date, rulings: tuple[Ruling, ...]) -> RuleSet:
    """Returns a day's rules with these rulings, given oldest first, applied.

    The ruling with the latest first day wins, and of one day's the last. A ruling lapses when a
    newer document replaces the rule that it was about.
    """
    rules = rules_at(day)
    began = [ruling for ruling in rulings if ruling.effective_from <= day]
    latest = {r.key: r for r in sorted(began, key=lambda ruling: ruling.effective_from)}
    for ruling in latest.values():
        with suppress(RuleMissing, RuleNotAdjustable):
            key = ruling.key
            since = ruling.effective_from
            if since < rules.rule(key).effective_from:
                continue
            if ruling.changes_guidance:
                rules = with_replacement(rules, key, ruling.value, ruling.source, since)
            elif not is_replacement(key, ruling.value):
                rules = rules.adjusted({key: ruling.value}, ruling.source, since)
    return rules


def rules_of_log(data: Mapping[str, Any]) -> RuleSet:
    """Reads the rules stored in a session log, filling in those that older logs lack."""
    return _parsed_rules(json.dumps(dict(data)))


@lru_cache(maxsize=8)  # one verdict reads them a dozen times, and most logs have the same
def _parsed_rules(text: str) -> RuleSet:
    return RuleSet.from_data(json.loads(text)).completed(UNSAID)
