"""The rules in force on a day, each with its source, certainty and rulings."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from server.accounts.people.models import RuleChoice, RuleListed, RulesInForce, RulingListed
from server.base.texts import UnknownText, say
from server.store.accounts.rows import RulingRow
from server.store.accounts.rulings import cited, rules_on, standing_rulings, value_of
from server.store.database import Connection
from voting.eligibility import Circumstance
from voting.points import entries, scale
from voting.rules import Rule, RuleValue, rules_at
from voting.ruleset import DAY_LISTS


def rules_in_force(conn: Connection, day: date) -> RulesInForce:
    rules, rulings = rules_on(conn, day), standing_rulings(conn)
    built_in = {rule.key: rule for rule in rules_at(day).entries}
    return RulesInForce(
        version=rules.version,
        rules=[
            RuleListed(
                key=rule.key,
                value=serialise_value(rule.value),
                words=format_value(rule.key, rule.value),
                source=rule.source,
                confidence=rule.confidence.value,
                effective_from=rule.effective_from,
                note=rule.note_vi,
                **_open_to(built_in[rule.key]),
                rulings=_list_rulings(rule.key, rulings),
            )
            for rule in rules.entries
        ],
    )


def _list_rulings(key: str, rulings: Sequence[RulingRow]) -> list[RulingListed]:
    return [
        RulingListed(
            id=row.id,
            words=format_value(key, value_of(row)),
            source=cited(row),
            effective_from=row.effective_from,
        )
        for row in rulings
        if row.key == key
    ]


def _open_to(rule: Rule) -> dict[str, Any]:
    """What a body may decide about the rule as the documents, or we, left it."""
    kind, unit = None, ""
    choices: list[RuleValue] = []
    match rule.value:
        case _ if not rule.adjustable:
            kind = "confirmation" if rule.to_be_confirmed else None
        case bool():
            kind, choices = "one", [True, False]
        case tuple():
            kind, choices = "several", [(name,) for name in rule.value]
        case int():
            kind, unit = "number", say(f"rule_number.{rule.key}", n="").strip()
        case str() if rule.key in DAY_LISTS:
            kind = "days"
        case str() if entries(rule.value):
            kind = "points"
        case _:
            kind = "share"
    named = [
        RuleChoice(value=serialise_value(one), words=format_value(rule.key, one)) for one in choices
    ]
    return {"open_to": kind, "unit": unit, "choices": named}


def serialise_value(value: RuleValue) -> str:
    match value:
        case None:
            return ""
        case bool():
            return str(value).lower()
        case tuple():
            return ",".join(value)
        case int() | str():
            return str(value)


def parse_value(rule: Rule, text: str) -> RuleValue:
    """The inverse of `serialise_value` for that rule. Raises ValueError."""
    match rule.value:
        case _ if text == serialise_value(rule.value):
            return rule.value
        case bool():
            return {"true": True, "false": False}[text]
        case int():
            return int(text)
        case tuple():
            return tuple(text.split(",")) if text else ()
        case _:
            return text if rule.key in DAY_LISTS else text or None


def format_value(key: str, value: RuleValue) -> str:
    """A rule's value as people read it."""
    match value:
        case None | "":
            return say("rule_value.none")
        case bool():
            return say("rule_value.true" if value else "rule_value.false")
        case int():
            return _number_text(key, value)
        case tuple():
            return "; ".join(_value_text(key, name) for name in value) or say("rule_value.nothing")
        case str() if key in DAY_LISTS:
            return value
        case str() if steps := scale(value):
            return "; ".join(say("course.step", least=least, points=n) for least, n in steps)
        case str():
            return _value_text(key, value)


def _number_text(key: str, number: int) -> str:
    try:
        return say(f"rule_number.{key}", n=number)
    except UnknownText:
        return str(number)


def _value_text(key: str, name: str) -> str:
    if key.startswith("eligibility.special"):
        return Circumstance(name).text_vi
    if name == "election" and not key.endswith(".base"):
        return say("rule_value.elections")
    try:
        return say(f"rule_value.{name}")
    except UnknownText:
        return name  # a share that an administrator gave: 2/3
