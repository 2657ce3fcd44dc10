"""Enters and withdraws rulings on rules: one transaction each, audited and notified."""

from datetime import date
from typing import Any

from server.accounts.people.cited_documents import validate_document
from server.accounts.people.models import RuleSetting, RulingBody
from server.accounts.people.rules_view import format_value, parse_value, serialise_value
from server.base.errors import BadInput, Conflict, NotFound
from server.base.texts import say
from server.base.user_text import one_line
from server.store.accounts import accounts
from server.store.accounts import people as store
from server.store.accounts import rulings as kept
from server.store.accounts.rows import RulingRow
from server.store.bodies.tree import own_body
from server.store.caller import Actor
from server.store.database import Connection
from server.store.oversight import verdicts
from voting.errors import RuleMissing, RuleNotAdjustable
from voting.rules import Rule, RuleSet, RuleValue, rules_at
from voting.ruleset import DAY_LISTS


def rule_on(conn: Connection, actor: Actor, body: RulingBody) -> None:
    """All that one document decides, or nothing of it."""
    document, since = validate_document(body, actor.today), body.effective_from
    if since < body.date:
        raise BadInput("ruling_backwards", day=f"{body.date:%d/%m/%Y}")
    decided = [_parse_ruling(setting, rules_at(since)) for setting in body.settings]
    for rule, value in decided:
        row = RulingRow(
            id=actor.new_id(),
            key=rule.key,
            value=value,
            effective_from=since,
            **document,
            account_id=actor.account_id or "",
            created_at=actor.now,
            body_id=own_body(conn),
        )
        _enter(conn, actor, rule, row)
    verdicts.mark_undecided_stale(conn)


def _enter(conn: Connection, actor: Actor, rule: Rule, row: RulingRow) -> None:
    before = _value_on(conn, actor, row)
    kept.create_ruling(conn, row)
    words = _notice_params(rule, row)
    actor.audit(conn, "rule.decide", say("people.ruling_audit", **words))
    if _value_on(conn, actor, row) != before:
        _notify_leaders(
            conn, actor, "rule_changed", {**words, "before": format_value(rule.key, before)}
        )


def withdraw(conn: Connection, actor: Actor, ruling_id: str, reason: str) -> None:
    """For a ruling that was entered by mistake; both entries stay."""
    reason = one_line(reason)
    if not 3 <= len(reason) <= 500:
        raise BadInput("bad_reason")
    row = kept.lock_ruling(conn, ruling_id)
    if row is None:
        raise NotFound()
    before = _value_on(conn, actor, row)
    line = {"ruling_id": ruling_id, "reason": reason, "account_id": actor.account_id}
    kept.withdraw_ruling(conn, {**line, "created_at": actor.now})
    verdicts.mark_undecided_stale(conn)
    rule = rules_at(row.effective_from).rule(row.key)
    words = {**_notice_params(rule, row), "reason": reason}
    actor.audit(conn, "rule.withdraw", say("people.ruling_withdrawn_audit", **words))
    if (now := _value_on(conn, actor, row)) != before:
        day = f"{_first_effective_day(actor, row):%d/%m/%Y}"
        _notify_leaders(
            conn,
            actor,
            "rule_restored",
            {**words, "day": day, "value": format_value(rule.key, now)},
        )


def _parse_ruling(setting: RuleSetting, rules: RuleSet) -> tuple[Rule, RuleValue]:
    """The rule and its new value. Raises Refused for what no body may decide."""
    try:
        rule = rules.rule(setting.key)
    except RuleMissing:
        raise BadInput("rule_not_in_force") from None
    if not rule.adjustable and not rule.to_be_confirmed:
        raise Conflict("rule_fixed", source=rule.source)
    if not rule.adjustable and setting.value != serialise_value(rule.value):
        words = format_value(rule.key, rule.value)
        raise Conflict("rule_value_changed", rule=rule.note_vi, value=words)
    try:
        value = parse_value(rule, setting.value.strip())
        rules.adjusted({rule.key: value}, rule.source)
    except (LookupError, ValueError, RuleNotAdjustable):
        raise BadInput("rule_days_unfit" if rule.key in DAY_LISTS else "rule_value_unfit") from None
    return rule, value


def _first_effective_day(actor: Actor, row: RulingRow) -> date:
    """The first day, from today on, on which the ruling applies."""
    return max(actor.today, row.effective_from)


def _value_on(conn: Connection, actor: Actor, row: RulingRow) -> RuleValue:
    return kept.rules_on(conn, _first_effective_day(actor, row)).rule(row.key).value


def _notice_params(rule: Rule, row: RulingRow) -> dict[str, Any]:
    return {
        "rule": rule.note_vi,
        "value": format_value(rule.key, kept.value_of(row)),
        "day": f"{row.effective_from:%d/%m/%Y}",
        "document": kept.cited(row),
    }


def _notify_leaders(conn: Connection, actor: Actor, code: str, words: dict[str, Any]) -> None:
    """Notify all cell leaders and administrators except the actor, on their next screen."""
    accounts.notify(
        conn,
        [
            {
                "id": actor.new_id(),
                "account_id": account_id,
                "code": code,
                "params": words,
                "created_at": actor.now,
            }
            for account_id in store.leading_accounts(conn)
            if account_id != actor.account_id
        ],
    )
