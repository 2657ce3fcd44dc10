"""The types of rules as data: each rule has a source, a confidence and the days it is in force."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import StrEnum
from fractions import Fraction
from typing import Any, Self

from voting.errors import RuleMissing, RuleNotAdjustable
from voting.points import worth_the_same
from voting.signing import statement_hash

# Rules whose value is a share such as "2/3", or None for no requirement.
_SHARES = frozenset({"quorum.attendance_floor", "kind.committee.quorum", "kind.group.quorum"})
_SHARE = re.compile(r"[0-9]{1,3}(/[1-9][0-9]{0,2})?")
DAY_LISTS = frozenset({"session.added_days_off"})  # settings such as "03/02/2028; 04/02/2028"
_MOST_DAYS = 60
_DIGEST_LENGTH = 12  # characters of the rules' hash in a version's name
# This is two hours in seconds, or five days in minutes. No adjustable number needs more.
_LARGEST_NUMBER = 7200

RuleValue = int | str | bool | tuple[str, ...] | None


class Confidence(StrEnum):
    """How well a rule's value is backed by a source, from most to least certain."""

    DECIDED = "decided"  # the body that runs the installation set or confirmed it by a document
    SEEN = "seen"  # the document's words were read in a text that reproduces it
    REPORTED = "reported"  # the press or teaching material cites the document
    MEMORY = "memory"  # no text at hand
    INFERENCE = "inference"  # our reading; no source states it
    DEFAULT = "default"  # the product's choice


@dataclass(frozen=True, slots=True)
class Rule:
    """One rule. `effective_to` is its last day. `adjustable`: an administrator may set it."""

    key: str
    value: RuleValue
    source: str
    confidence: Confidence
    effective_from: date
    effective_to: date | None
    note_vi: str
    adjustable: bool = False

    def in_force(self, day: date) -> bool:
        return self.effective_from <= day and (
            self.effective_to is None or day <= self.effective_to
        )

    @property
    def to_be_confirmed(self) -> bool:
        """Whether the rule has no documented source, so that a Party officer must confirm it."""
        return self.confidence in (Confidence.MEMORY, Confidence.INFERENCE, Confidence.DEFAULT)

    def accepts(self, value: RuleValue) -> bool:
        """Returns whether a Party body's ruling may set or confirm this value."""
        if self.adjustable:
            return _fits(self, value)
        return self.to_be_confirmed and _is_same_value(self.value, value)


def dated(
    key: str,
    value: RuleValue,
    source: str,
    confidence: Confidence,
    since: date,
    note_vi: str,
    adjustable: bool = False,
) -> Rule:
    """Builds a rule that is in force from `since`, with no end date."""
    return Rule(key, value, source, confidence, since, None, note_vi, adjustable)


@dataclass(frozen=True, slots=True)
class RuleSet:
    """The rules in force together. Events name `version`; equal versions mean equal rules."""

    label: str
    version: str
    entries: tuple[Rule, ...]

    @classmethod
    def of(cls, label: str, entries: Iterable[Rule]) -> Self:
        sorted_rules = tuple(sorted(entries, key=lambda rule: rule.key))
        keys = [rule.key for rule in sorted_rules]
        if len(set(keys)) != len(keys):
            raise ValueError("a rule set holds each key once")
        return cls(label, f"{label}-{_digest(sorted_rules)}", sorted_rules)

    def rule(self, key: str) -> Rule:
        for entry in self.entries:
            if entry.key == key:
                return entry
        raise RuleMissing(f"no rule {key} in {self.version}")

    def number(self, key: str) -> int:
        value = self.rule(key).value
        if isinstance(value, bool) or not isinstance(value, int):
            raise RuleMissing(f"{key} is not a number")
        return value

    def flag(self, key: str) -> bool:
        value = self.rule(key).value
        if not isinstance(value, bool):
            raise RuleMissing(f"{key} is not a flag")
        return value

    def text(self, key: str) -> str:
        value = self.rule(key).value
        if not isinstance(value, str):
            raise RuleMissing(f"{key} is not text")
        return value

    def share(self, key: str) -> Fraction | None:
        """Returns a rule's value as a fraction above 0 and at most 1, or None if it is unset."""
        value = self.rule(key).value
        if value is None:
            return None
        if (share := _parse_share(value)) is None:
            raise RuleMissing(f"{key} is not a share")
        return share

    def names(self, key: str) -> tuple[str, ...]:
        value = self.rule(key).value
        if not isinstance(value, tuple):
            raise RuleMissing(f"{key} is not a list")
        return value

    def days(self, key: str) -> frozenset[date]:
        if (days := _parse_days(self.rule(key).value)) is None:
            raise RuleMissing(f"{key} is not a list of days")
        return days

    def adjusted(
        self, settings: Mapping[str, RuleValue], source: str, since: date | None = None
    ) -> Self:
        """Returns a copy with a body's settings, from its document `source` and day `since`.

        An adjustable rule takes any valid value. An unconfirmed one takes only its current value,
        which confirms it. Raises RuleNotAdjustable otherwise.
        """
        entries = {rule.key: rule for rule in self.entries}
        for key, value in settings.items():
            old_rule = self.rule(key)
            if not old_rule.adjustable and not old_rule.to_be_confirmed:
                raise RuleNotAdjustable(f"{key} is set by {old_rule.source}")
            if not old_rule.accepts(value):
                raise RuleNotAdjustable(f"{key} cannot take that value")
            entries[key] = replace(
                old_rule,
                value=value,
                source=source,
                confidence=Confidence.DECIDED,
                effective_from=since or old_rule.effective_from,
            )
        return type(self).of(self.label, entries.values())

    def completed(self, entries: Iterable[Rule]) -> Self:
        """Adds the entries whose keys are missing, keeping the version; used for older logs."""
        known_keys = {rule.key for rule in self.entries}
        missing_rules = [rule for rule in entries if rule.key not in known_keys]
        sorted_rules = sorted((*self.entries, *missing_rules), key=lambda rule: rule.key)
        return replace(self, entries=tuple(sorted_rules))

    def to_data(self) -> dict[str, Any]:
        """Serialises the rules for the session's log, so that a recount needs nothing else."""
        return {
            "label": self.label,
            "version": self.version,
            "rules": [_rule_to_data(rule) for rule in self.entries],
        }

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Self:
        """Parses `to_data`'s output. The version is recomputed, so the caller should compare it."""
        return cls.of(data["label"], (_rule_from_data(row) for row in data["rules"]))


def _fits(rule: Rule, value: RuleValue) -> bool:
    if rule.key in _SHARES:
        return value is None or _parse_share(value) is not None
    if rule.key in DAY_LISTS:
        return _parse_days(value) is not None
    if type(value) is not type(rule.value):
        return False
    match value:
        case bool():
            return True
        case int():
            return 0 < value <= _LARGEST_NUMBER
        case str():
            return worth_the_same(str(rule.value), value)
        case tuple():
            return isinstance(rule.value, tuple) and set(value) <= set(rule.value)
        case _:
            return False


def _is_same_value(old: RuleValue, value: RuleValue) -> bool:
    return type(old) is type(value) and old == value  # 1 is not True


def _parse_share(value: RuleValue) -> Fraction | None:
    if not isinstance(value, str) or not _SHARE.fullmatch(value):
        return None
    numerator, _, denominator = value.partition("/")
    share = Fraction(int(numerator), int(denominator or 1))
    return share if 0 < share <= 1 else None


def _parse_days(value: RuleValue) -> frozenset[date] | None:
    if not isinstance(value, str):
        return None
    day_texts = re.findall(r"[^;,\s]+", value)
    try:
        days = frozenset(
            datetime.strptime(f"{day} +0700", "%d/%m/%Y %z").date() for day in day_texts
        )
    except ValueError:
        return None
    return days if len(day_texts) <= _MOST_DAYS else None


def _digest(entries: tuple[Rule, ...]) -> str:
    # Notes, confidence and the last day may be completed later without changing what applied.
    content = [
        [rule.key, _json_value(rule.value), rule.source, rule.effective_from.isoformat()]
        for rule in entries
    ]
    return statement_hash(content)[:_DIGEST_LENGTH]


def _json_value(value: RuleValue) -> Any:
    return list(value) if isinstance(value, tuple) else value


def _rule_to_data(rule: Rule) -> dict[str, Any]:
    return {
        "key": rule.key,
        "value": _json_value(rule.value),
        "source": rule.source,
        "confidence": rule.confidence.value,
        "effective_from": rule.effective_from.isoformat(),
        "effective_to": rule.effective_to.isoformat() if rule.effective_to else None,
        "note_vi": rule.note_vi,
        "adjustable": rule.adjustable,
    }


def _rule_from_data(row: Mapping[str, Any]) -> Rule:
    value = row["value"]
    last_day = row["effective_to"]
    return Rule(
        key=row["key"],
        value=tuple(value) if isinstance(value, list) else value,
        source=row["source"],
        confidence=Confidence(row["confidence"]),
        effective_from=date.fromisoformat(row["effective_from"]),
        effective_to=date.fromisoformat(last_day) if last_day else None,
        note_vi=row["note_vi"],
        adjustable=row["adjustable"],
    )
