"""Resolves conflicts between the rulings of a Party body and the bodies above it."""

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache

from voting.rules import Rule, RuleSet, Ruling, rules_at, rules_for
from voting.rules_data import ENTRIES
from voting.rules_strictness import is_within

# The days on which the built-in rules change.
_EDITIONS = sorted(
    {date.min}
    | {entry.effective_from for entry in ENTRIES}
    | {entry.effective_to + timedelta(days=1) for entry in ENTRIES if entry.effective_to}
)


@dataclass(frozen=True, slots=True)
class Placed:
    """A ruling with the rank of the Party body that issued it; 0 is the highest."""

    level: int
    ruling: Ruling


@dataclass(frozen=True, slots=True)
class Resolution:
    """The rules in force for a body after applying its own rulings and those above it.

    `holding` has the ruling in force for each rule key, and `limits` the binding ruling that a body
    further below would have to keep.
    """

    rules: RuleSet
    holding: Mapping[str, Placed]
    limits: Mapping[str, Placed]
    yielding: frozenset[Placed]


def resolve(day: date, levels: Sequence[Sequence[Ruling]]) -> Resolution:
    """Resolves a day's rules from each body's rulings (highest body first, each oldest first).

    Within one body, `rules_for` says which ruling holds. That ruling replaces those of the bodies
    above, unless it is looser than a binding one of theirs: then it yields, whichever came first.
    """
    edition = _EDITIONS[bisect_right(_EDITIONS, day) - 1]
    holding: dict[str, Placed] = {}
    limits: dict[str, Placed] = {}
    yielding = set()
    for level, rulings in enumerate(levels):
        for ruling in _current(rulings, day, _built_in(edition)):
            placed = Placed(level, ruling)
            limit = limits.get(ruling.key)
            if limit and not is_within(ruling.key, ruling.value, limit.ruling.value):
                yielding.add(placed)
                continue
            holding[ruling.key] = placed
            if ruling.binding:
                limits[ruling.key] = placed
    in_force = tuple(winner.ruling for winner in holding.values())
    # All days since the last change have the same rules, and so share one entry of the cache.
    changed = max([edition, *(ruling.effective_from for ruling in in_force)])
    return Resolution(rules_for(changed, in_force), holding, limits, frozenset(yielding))


def _current(rulings: Sequence[Ruling], day: date, rules: Mapping[str, Rule]) -> list[Ruling]:
    """Returns a Party body's latest override of each rule, if it is still valid on that day."""
    began = sorted((r for r in rulings if r.effective_from <= day), key=lambda r: r.effective_from)
    return [
        ruling
        for key, ruling in {entry.key: entry for entry in began}.items()
        if (rule := rules.get(key))
        and rule.effective_from <= ruling.effective_from
        and ruling.fits(rule)
    ]


@lru_cache
def _built_in(edition: date) -> Mapping[str, Rule]:
    return {rule.key: rule for rule in rules_at(edition).entries}
