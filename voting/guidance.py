"""How binding rulings replace the guidance on online sessions, 03-HD/TW, by a later document."""

from dataclasses import replace
from datetime import date

from voting.rules_data import ENTRIES
from voting.rules_english import rule_words, without_remark
from voting.ruleset import Confidence, Rule, RuleSet, RuleValue
from voting.texts import text_of
from voting.threshold import parse_share
from voting.translatable import join

SHARE = "eligibility.threshold"
_ONLINE = (SHARE, "eligibility.special_nature", "eligibility.special_circumstances")
REPLACEABLE = frozenset(
    {*_ONLINE, "eligibility.party_group_min_members", "eligibility.party_group_max_per_year"}
)
_BUILT_IN = {rule.key: rule for rule in ENTRIES if rule.key in REPLACEABLE}


def is_replacement(key: str, value: RuleValue) -> bool:
    """Whether a binding ruling may set this value, and no other ruling may."""
    rule = _BUILT_IN.get(key)
    if rule is None or rule.accepts(value):
        return False
    if key != SHARE:
        return replace(rule, adjustable=True).accepts(value)
    try:
        parse_share(value if isinstance(value, str) else "")
    except ValueError:
        return False
    return True


def neutral_note(rule: Rule) -> str:
    """Returns a rule's note without the remark that holds only for the built-in guidance."""
    return rule_words(without_remark(rule.note_vi) if rule.key in REPLACEABLE else rule.note_vi)


def with_replacement(
    rules: RuleSet, key: str, value: RuleValue, source: str, since: date
) -> RuleSet:
    """Returns the rules with one of the guidance's set by the later document `source`.

    A document that sets the share replaces the guidance. The guidance's rules that no ruling sets
    keep their values, but become unconfirmed and no longer cite it.
    """

    def updated(rule: Rule) -> Rule:
        if rule.key == key:
            rule = replace(rule, value=value, note_vi=neutral_note(rule), effective_from=since)
            return replace(rule, source=source, confidence=Confidence.DECIDED)
        decided = rule.confidence is Confidence.DECIDED
        if key == SHARE and not decided and rule.source.startswith("03-HD/TW"):
            kept = text_of("source.kept", source=source)
            return replace(rule, source=kept, confidence=Confidence.INFERENCE)
        return rule

    return RuleSet.of(rules.label, map(updated, rules.entries))


def replaced_keys(rules: RuleSet) -> set[str]:
    """Returns the keys of the rules that a later document has set."""
    decided = (rule for rule in rules.entries if rule.confidence is Confidence.DECIDED)
    return {rule.key for rule in decided if is_replacement(rule.key, rule.value)}


def online_test_changed(rules: RuleSet) -> bool:
    return not replaced_keys(rules).isdisjoint(_ONLINE)


def online_test_source(rules: RuleSet) -> str:
    """Cites the document that sets the share, and any other that changed the circumstances."""
    cited = replaced_keys(rules) | {SHARE}
    sources = dict.fromkeys(rules.rule(key).source for key in _ONLINE if key in cited)
    return join(map(rule_words, sources), "; ")
