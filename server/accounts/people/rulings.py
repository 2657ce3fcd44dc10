"""Records and withdraws rulings: a Party body's decisions that set a procedural rule."""

from contextlib import suppress
from datetime import date
from typing import Any

from server.accounts.bodies.queries import leaders_and_administrators
from server.accounts.bodies.rules import existing_body, locked_tree
from server.accounts.identity.access_grants import notify_accounts
from server.accounts.people.cited_documents import validate_document
from server.accounts.people.models import RuleSetting, RulingBody
from server.accounts.people.rules_view import (
    format_value,
    may_replace_guidance,
    parse_value,
    serialise_value,
)
from server.accounts.people.ruling_notices import RuleNotice, notify_of_document
from server.base.errors import BadInput, Conflict, NotFound
from server.base.texts import say
from server.base.tree import Tree
from server.base.user_text import one_line
from server.store.accounts import rulings
from server.store.caller import Actor
from server.store.database import Connection
from server.store.federation import verdicts
from server.store.tables.bodies import RulingRow
from voting.errors import RuleMissing, RuleNotAdjustable
from voting.guidance import REPLACEABLE, is_replacement, neutral_note
from voting.rules import Rule, RuleSet, RuleValue, rules_at
from voting.rules_english import rule_words
from voting.rules_strictness import OF_INSTALLATION, STRICTER, is_within
from voting.ruleset import DAY_LISTS


def rule_on(conn: Connection, actor: Actor, body: RulingBody, body_id: str | None = None) -> None:
    """Records the rule values that one document sets for a Party body, by default the root."""
    tree, body_id = _locked_body(conn, actor, body_id)
    record(conn, actor, tree, body_id, body)


def record(conn: Connection, actor: Actor, tree: Tree, body_id: str, body: RulingBody) -> None:
    """The same for a caller who has locked the tree and checked who may rule for the body."""
    document = validate_document(body, actor.today)
    since = body.effective_from
    if since < body.date:
        raise BadInput("ruling_backwards", day=f"{body.date:%d/%m/%Y}")
    new_rulings = [
        _parse_ruling(setting, rules_at(since), body.binding) for setting in body.settings
    ]
    day = max(since, actor.today)
    _require_open(conn, tree, body_id, day, new_rulings)
    before = rulings.rules_on(conn, day, body_id)
    entered = []
    for rule, value in new_rulings:
        row = RulingRow(
            id=actor.new_id(),
            key=rule.key,
            value=value,
            effective_from=since,
            **document,
            account_id=actor.required_account_id,
            created_at=actor.now,
            body_id=body_id,
            binding=body.binding,
        )
        _enter(conn, actor, tree, rule, row)
        entered.append((rule, row))
    after = rulings.rules_on(conn, day, body_id)
    notices = [notice for rule, row in entered if (notice := _notice(rule, row, before, after))]
    notify_of_document(conn, _recipients(conn, actor, tree, body_id), notices, actor.now)
    verdicts.mark_undecided_stale(conn)


def _locked_body(conn: Connection, actor: Actor, body_id: str | None) -> tuple[Tree, str]:
    managed_tree = locked_tree(conn, actor)
    return managed_tree.tree, existing_body(
        managed_tree, body_id
    ).id if body_id else managed_tree.tree.root


def _require_open(
    conn: Connection, tree: Tree, body_id: str, day: date, decided: list[tuple[Rule, RuleValue]]
) -> None:
    """Raises Conflict if a new rule value violates a higher Party body's binding decision, or if
    only the root body or the committee above may set that rule.
    """
    above = rulings.RuleBook(conn).levels(body_id, day)[:-1]
    limits = rulings.resolve_levels(above, day).limits
    for rule, value in decided:
        if is_replacement(rule.key, value) and not may_replace_guidance(conn, tree):
            raise Conflict("guidance_from_above")
        if rule.key in OF_INSTALLATION and body_id != tree.root:
            raise Conflict("rule_of_installation", rule=rule_words(rule.note_vi))
        if (limit := limits.get(rule.key)) and not is_within(rule.key, value, limit.ruling.value):
            raise Conflict(
                "ruling_looser" if rule.key in STRICTER else "ruling_other",
                rule=neutral_note(rule),
                body=above[limit.level].name or tree.bodies[above[limit.level].body_id].name,
                value=format_value(rule.key, limit.ruling.value),
                document=limit.ruling.source,
            )


def _enter(conn: Connection, actor: Actor, tree: Tree, rule: Rule, row: RulingRow) -> None:
    """Stores and logs one rule's ruling."""
    rulings.create_ruling(conn, row)
    subject = _audit_subject(tree, row, say("people.ruling_audit", **_notice_params(rule, row)))
    actor.audit(
        conn, "rule.decide", say("ruling.binding", subject=subject) if row.binding else subject
    )


def _notice(rule: Rule, row: RulingRow, before: RuleSet, after: RuleSet) -> RuleNotice | None:
    """Returns what leaders must be told of a ruling, given the rules around its document."""
    words = _notice_params(rule, row)
    old_value = before.rule(row.key).value
    if after.rule(row.key).value != old_value:
        return RuleNotice("rule_changed", words | {"before": format_value(rule.key, old_value)})
    # A binding ruling may change the value of a body below.
    return RuleNotice("ruling_received", words) if row.binding else None


def withdraw(
    conn: Connection, actor: Actor, ruling_id: str, reason: str, body_id: str | None = None
) -> None:
    """Withdraws a ruling entered by mistake. Both the ruling and the withdrawal stay on record."""
    reason = one_line(reason)
    if not 3 <= len(reason) <= 500:
        raise BadInput("bad_reason")
    tree, body_id = _locked_body(conn, actor, body_id)
    row = rulings.lock_ruling(conn, ruling_id)
    if row is None or row.body_id != body_id:
        raise NotFound()
    before = _value_on(conn, actor, row)
    line = {"ruling_id": ruling_id, "reason": reason, "account_id": actor.account_id}
    rulings.withdraw_ruling(conn, {**line, "created_at": actor.now})
    verdicts.mark_undecided_stale(conn)
    rule = rules_at(row.effective_from).rule(row.key)
    words = {**_notice_params(rule, row), "reason": reason}
    subject = _audit_subject(tree, row, say("people.ruling_withdrawn_audit", **words))
    actor.audit(conn, "rule.withdraw", subject)
    recipients = _recipients(conn, actor, tree, body_id)
    if (now := _value_on(conn, actor, row)) != before:
        day = f"{_first_effective_day(actor, row):%d/%m/%Y}"
        words |= {"day": day, "value": format_value(rule.key, now)}
        notify_accounts(conn, "rule_restored", recipients, words, actor.now)
    elif row.binding:
        notify_accounts(conn, "ruling_lifted", recipients, words, actor.now)


def _parse_ruling(setting: RuleSetting, rules: RuleSet, binding: bool) -> tuple[Rule, RuleValue]:
    """Returns the rule and its parsed new value. Raises Refused if no body may set that value."""
    try:
        rule = rules.rule(setting.key)
    except RuleMissing:
        raise BadInput("rule_not_in_force") from None
    if binding and rule.key in REPLACEABLE:
        return rule, _parse_replacement(rule, setting.value.strip())
    if not rule.adjustable and not rule.to_be_confirmed:
        fixed_rule_error = Conflict("rule_fixed", source=rule.source)
        raise (
            fixed_rule_error.with_message("guidance_from_above")
            if rule.key in REPLACEABLE
            else fixed_rule_error
        )
    if not rule.adjustable and setting.value != serialise_value(rule.value):
        words = format_value(rule.key, rule.value)
        raise Conflict("rule_value_changed", rule=rule_words(rule.note_vi), value=words)
    try:
        value = parse_value(rule, setting.value.strip())
        rules.adjusted({rule.key: value}, rule.source)
    except LookupError, ValueError, RuleNotAdjustable:
        raise BadInput("rule_days_unfit" if rule.key in DAY_LISTS else "rule_value_unfit") from None
    return rule, value


def _parse_replacement(rule: Rule, text: str) -> RuleValue:
    with suppress(ValueError):
        value = parse_value(rule, text)
        if rule.accepts(value) or is_replacement(rule.key, value):
            return value
    raise BadInput("guidance_value_unfit", rule=neutral_note(rule))


def _first_effective_day(actor: Actor, row: RulingRow) -> date:
    """Returns the first day, from today on, on which the ruling applies."""
    return max(actor.today, row.effective_from)


def _value_on(conn: Connection, actor: Actor, row: RulingRow) -> RuleValue:
    return rulings.rules_on(conn, _first_effective_day(actor, row), row.body_id).rule(row.key).value


def _notice_params(rule: Rule, row: RulingRow) -> dict[str, Any]:
    return {
        "key": rule.key,
        "rule": neutral_note(rule),
        "value": format_value(rule.key, rulings.value_of(row)),
        "day": f"{row.effective_from:%d/%m/%Y}",
        "document": rulings.cited(row),
    }


def _audit_subject(tree: Tree, row: RulingRow, subject: str) -> str:
    if row.body_id != tree.root:
        subject = say("ruling.of_body", body=tree.bodies[row.body_id].name, subject=subject)
    return subject


def _recipients(conn: Connection, actor: Actor, tree: Tree, body_id: str) -> set[str]:
    """Returns the leaders and administrators at and below the body, except the actor."""
    recipients = leaders_and_administrators(conn, tree.subtree([body_id]), actor.today)
    return set(recipients) - {actor.account_id}
