"""Lists the procedural rules in force on a day, with their sources and local decisions."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from server.accounts.people.models import (
    RetentionWarning,
    RuleChoice,
    RuleLimit,
    RuleListed,
    RuleQuestion,
    RuleReplacement,
    RulesInForce,
    RulingListed,
)
from server.accounts.people.retention_warnings import shortening_warning
from server.accounts.people.rule_questions import (
    QUESTIONS,
    TECHNICAL,
    USUAL_ANSWERS,
    USUAL_SHARES,
    WITH_COST,
)
from server.base.texts import UnknownText, say
from server.base.tree import Tree
from server.store.accounts.rulings import Level, RuleBook, resolve_levels
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.federation import peers
from voting.eligibility import Circumstance
from voting.guidance import REPLACEABLE, SHARE, is_replacement, replaced_keys
from voting.points import entries, scale
from voting.precedence import Placed, Resolution
from voting.rules import Rule, RuleValue, Ruling, rules_at
from voting.rules_english import rule_words
from voting.rules_strictness import OF_INSTALLATION, STRICTER
from voting.ruleset import DAY_LISTS
from voting.translatable import join, transform


def rules_in_force(conn: Connection, day: date, body_id: str | None = None) -> RulesInForce:
    """Lists the rules and rulings in force on a day for a body, by default the root."""
    levels = RuleBook(conn).levels(body_id, day)
    tree = tree_on(conn, day)
    resolution = resolve_levels(levels, day)
    upper_resolution = resolve_levels(levels[:-1], day)
    own_body_id = levels[-1].body_id
    names = [row.name or tree.bodies[row.body_id].name for row in levels] if levels[1:] else [""]
    built_in_rules = {rule.key: rule for rule in rules_at(day).entries}
    rulings = _list_rulings(levels, names, resolution, day)
    may_replace = may_replace_guidance(conn, tree)
    replaced_rule_keys = replaced_keys(resolution.rules)
    own_rulings = levels[-1].rulings.values()
    withdrawable_keys = {ruling.key for ruling in own_rulings if ruling.changes_guidance}

    def describe_rule(rule: Rule) -> RuleListed:
        holding = resolution.holding.get(rule.key)
        limit = upper_resolution.limits.get(rule.key)
        open_to = _open_to(built_in_rules[rule.key])
        is_set_by_root = rule.key in OF_INSTALLATION and own_body_id != tree.root
        if rule.key in replaced_rule_keys or is_set_by_root:
            open_to["open_to"] = None
        is_replaceable = rule.key in REPLACEABLE and (may_replace or rule.key in withdrawable_keys)
        replacement = _replacement(built_in_rules[rule.key], rule.value) if is_replaceable else None
        return RuleListed(
            key=rule.key,
            value=serialise_value(rule.value),
            words=format_value(rule.key, rule.value),
            source=rule_words(rule.source),
            confidence=rule.confidence.value,
            effective_from=rule.effective_from,
            note=rule_words(rule.note_vi),
            **open_to,
            rulings=rulings[rule.key],
            body_name=names[holding.level] if holding else "",
            binding=bool(holding and holding.ruling.binding),
            limit=_limit(limit.ruling, names[limit.level]) if limit else None,
            replacement=replacement,
            technical=rule.key in TECHNICAL,
            unconfirmed=rule.to_be_confirmed and rule.key not in TECHNICAL,
            retention_warning=_retention_warning(built_in_rules[rule.key], day),
        )

    has_lower_levels = _has_lower_levels(conn, tree, own_body_id)
    rules = [describe_rule(rule) for rule in resolution.rules.entries]
    return RulesInForce(
        version=resolution.rules.version,
        rules=rules,
        can_bind=has_lower_levels or own_body_id != tree.root,
        questions=tuple(_questions(rules)),
    )


def _has_lower_levels(conn: Connection, tree: Tree, body_id: str) -> bool:
    """Whether a body has bodies below it, or paired installations that report to it."""
    if tree.children(body_id):
        return True
    return any(
        peer.kind != "committee" and not peer.removed_at and (peer.body_id or tree.root) == body_id
        for peer in peers.peers(conn)
    )


def may_replace_guidance(conn: Connection, tree: Tree) -> bool:
    """Whether this installation is above its cells: others report to it, or it has several bodies
    and reports to nobody. Any other receives the later guidance from its committee.
    """
    paired_peers = [peer for peer in peers.peers(conn) if not peer.removed_at]
    if not paired_peers:
        return len(tree.bodies) > 1
    return any(peer.kind != "committee" for peer in paired_peers)


def _retention_warning(built_in: Rule, day: date) -> RetentionWarning | None:
    text = shortening_warning(built_in, rules_at(day))
    return RetentionWarning(below=serialise_value(built_in.value), text=text) if text else None


def _replacement(built_in: Rule, current: RuleValue) -> RuleReplacement:
    if built_in.key != SHARE:
        return RuleReplacement(**_open_to(replace(built_in, adjustable=True)))
    shares: list[RuleValue] = [*USUAL_SHARES, current]
    choices = [_choice(SHARE, share) for share in dict.fromkeys(shares)]
    return RuleReplacement(open_to="one", unit="", choices=choices)


def _questions(rules: Sequence[RuleListed]) -> Iterator[RuleQuestion]:
    open_rules = {rule.key: rule for rule in rules if rule.open_to}
    for topic, keys in QUESTIONS.items():
        for rule in (open_rules[key] for key in keys if key in open_rules):
            usual = [_choice(rule.key, value) for value in USUAL_ANSWERS.get(rule.key, ())]
            current = RuleChoice(value=rule.value, words=rule.words)
            yield RuleQuestion(
                key=rule.key,
                topic=say(f"rule_topic.{topic}"),
                text=say(f"rule_question.{rule.key}"),
                cost=say(f"rule_cost.{rule.key}") if rule.key in WITH_COST else "",
                choices=rule.choices or list(dict.fromkeys([*usual, current])),
            )


def _choice(key: str, value: RuleValue) -> RuleChoice:
    return RuleChoice(value=serialise_value(value), words=format_value(key, value))


def _limit(ruling: Ruling, body_name: str) -> RuleLimit:
    words = format_value(ruling.key, ruling.value)
    return RuleLimit(body_name=body_name, words=words, stricter=ruling.key in STRICTER)


def _list_rulings(
    levels: Sequence[Level], names: Sequence[str], resolved: Resolution, day: date
) -> defaultdict[str, list[RulingListed]]:
    """Groups Party bodies' decisions by the rule they set, omitting higher bodies' decisions that
    this release cannot apply.
    """
    ruling_lists = defaultdict[str, list[RulingListed]](list)
    for n, level in enumerate(levels):
        for ruling_id, ruling in level.rulings.items():
            if level is levels[-1] or is_applicable(ruling):
                ruling_lists[ruling.key].append(
                    RulingListed(
                        id=ruling_id,
                        words=format_value(ruling.key, ruling.value),
                        source=ruling.source,
                        effective_from=ruling.effective_from,
                        body_name=names[n],
                        binding=ruling.binding,
                        inherited=level is not levels[-1],
                        yields=Placed(n, ruling) in resolved.yielding,
                        coming=ruling.effective_from > day,
                    )
                )
    return ruling_lists


def is_applicable(ruling: Ruling) -> bool:
    """Returns whether this release knows the rule that a decision sets, and accepts its value."""
    rules = rules_at(ruling.effective_from).entries
    return any(ruling.fits(rule) for rule in rules)


def _open_to(rule: Rule) -> dict[str, Any]:
    """Returns the kind of value, the unit and the choices that a body may set for a rule."""
    kind = None
    unit = ""
    choices: list[RuleValue] = []
    match rule.value:
        case _ if not rule.adjustable:
            kind = "confirmation" if rule.to_be_confirmed else None
        case bool():
            kind = "one"
            choices = [True, False]
        case tuple():
            kind = "several"
            choices = [(name,) for name in rule.value]
        case int():
            kind = "number"
            unit = transform(say(f"rule_number.{rule.key}", n=""), str.strip)
        case str() if rule.key in DAY_LISTS:
            kind = "days"
        case str() if entries(rule.value):
            kind = "points"
        case _:
            kind = "share"
    options = [_choice(rule.key, value) for value in choices]
    return {"open_to": kind, "unit": unit, "choices": options}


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
    """Parses text from `serialise_value` as a value of this rule. Raises ValueError."""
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
    match value:
        case None | "":
            return say("rule_value.none")
        case bool():
            return say("rule_value.true" if value else "rule_value.false")
        case int():
            return _number_text(key, value)
        case tuple():
            names = [_value_text(key, name) for name in value]
            return join(names, "; ") or say("rule_value.nothing")
        case str() if key in DAY_LISTS:
            return value
        case str() if steps := scale(value):
            return join((say("course.step", least=least, points=n) for least, n in steps), "; ")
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
    if key == SHARE and name == "0":
        return say("rule_value.no_share")
    if "/" in name and is_replacement(key, name):
        code = "rule_value.more_than" if name.startswith(">") else "rule_value.at_least"
        return say(code, share=name.removeprefix(">"))
    if name == "election" and not key.endswith(".base"):
        return say("rule_value.elections")
    try:
        return say(f"rule_value.{name}")
    except UnknownText:
        return rule_words(name)  # score criteria, or a share such as 2/3
