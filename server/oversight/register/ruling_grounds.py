"""Compares the rulings that a log cites with those of the body that oversees the cell. Pure."""

from collections import defaultdict
from collections.abc import Iterator

from server.accounts.people.rules_view import format_value
from server.base.texts import say
from server.oversight.register.roster_grounds import ground
from server.oversight.register.wording import listed
from server.verify.answers import Ground, Tone
from voting.rules import Confidence, Rule, RuleSet
from voting.rules_product import OUTSIDE_SESSIONS

NO_EFFECT_ON_SESSIONS = frozenset(rule.key for rule in OUTSIDE_SESSIONS)


def ruling_grounds(cited: RuleSet, own: RuleSet) -> Iterator[Ground]:
    """Compares the rules that a log cites with the committee's `own` on the session's day.

    Compares only values, because the two administrators typed the citations separately.
    """
    by_key = {rule.key: rule for rule in own.entries}
    grouped = defaultdict[tuple[Tone, str, str], list[str]](list)
    for rule in cited.entries:
        if (own_rule := by_key.get(rule.key)) and (result := _compare(rule, own_rule)):
            grouped[result].append(_both_values(rule, own_rule))
    for (tone, code, document), rules in grouped.items():
        yield ground(tone, code, document=document, count=len(rules), rules=listed(rules))


def _compare(cited: Rule, own: Rule) -> tuple[Tone, str, str] | None:
    """Compares a cited rule with ours. Returns a verdict note's tone, code and source, if any."""
    they_cite, we_ruled = (rule.confidence is Confidence.DECIDED for rule in (cited, own))
    binding = own.key not in NO_EFFECT_ON_SESSIONS
    if cited.value == own.value:
        if not they_cite:
            return None
        if we_ruled:
            return "good", "ruling_ours", own.source
        return "info", "ruling_unknown_same", cited.source
    if they_cite:
        code = "ruling_differs" if we_ruled else "ruling_unknown"
        return "doubt" if binding else "info", code, cited.source
    return ("doubt", "ruling_not_applied", own.source) if we_ruled and binding else None


def _both_values(cited: Rule, own: Rule) -> str:
    there, here = (format_value(own.key, rule.value) for rule in (cited, own))
    return say("register.rule", rule=own.note_vi.rstrip("."), there=there, here=here)
