"""Reports logged rules that a Party body set itself or that differ from the defaults."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Findings
from server.verify.log.laws import under_law
from voting.guidance import neutral_note, replaced_keys
from voting.matter import OFFICES, PROCEDURE
from voting.rules import UNSAID, Confidence, RuleSet, RuleValue, rules_at
from voting.rules_english import rule_title, rule_words
from voting.translatable import join

# In logs of this law version or later, a rule in `replaced_keys` may differ from its default.
FIRST_LAW_WITH_REPLACED_RULES = 4


def note_rule_differences(rules: RuleSet, day: date, findings: Findings, law: int = 0) -> None:
    """Notes where the log's rules differ from the built-in ones; people must check the source."""
    decided_rules = [rule for rule in rules.entries if rule.confidence is Confidence.DECIDED]
    for document, number in Counter(rule.source for rule in decided_rules).items():
        findings.add("log_rules.decided", count=number, document=document)
    default_rules = {rule.key: rule for rule in rules_at(day).entries}
    stated_keys = {rule.key for rule in (*rules.entries, *UNSAID)}
    unstated_titles = dict.fromkeys(
        rule_title(default_rules[key]) for key in sorted(default_rules.keys() - stated_keys)
    )
    if unstated_titles:
        findings.add("log_rules.unstated", rules=join(unstated_titles, "; "))
    replaced_rule_keys = replaced_keys(rules) if law >= FIRST_LAW_WITH_REPLACED_RULES else set()
    for rule in rules.entries:
        default = default_rules.get(rule.key, rule)
        if rule.value == default.value or rule in UNSAID:
            continue
        is_permitted = rule.key in replaced_rule_keys or (
            rule in decided_rules and default.adjustable
        )
        findings.add(
            "log_rules.adjusted" if is_permitted else "log_rules.differs",
            rule=neutral_note(default) if is_permitted else rule_words(default.note_vi),
            values=_comparison_text(rule.value, default.value),
        )


def note_decision_mismatches(
    log: Iterable[VerifiedEntry], rules: RuleSet, findings: Findings
) -> None:
    """Flags items that were decided by another majority than planned, or only prepared."""
    payloads = [entry.data or {} for entry in log if entry.type in ("convened", "motion-proposed")]
    results = (entry for entry in log if entry.type in ("vote-announced", "count-announced"))
    result_seqs = {(entry.data or {}).get("motion"): entry.seq for entry in results}
    motions = [motion for motion in payloads[1:] if motion.get("motion") in result_seqs]
    agenda = payloads[0].get("items", ()) if payloads else ()
    for item in agenda:
        item_motions = [motion for motion in motions if motion["item"] == item["id"]]
        kinds = _kinds_voted_on(payloads[0], item_motions)
        planned_kind = item.get("decision") or ""
        if not planned_kind or not kinds or planned_kind in kinds:
            continue
        last_seq = result_seqs[item_motions[-1]["motion"]]
        deciding_motions = [motion for motion in item_motions if not _is_preliminary(motion)]
        if deciding_motions and _is_unplanned_draft(
            payloads[0], planned_kind, deciding_motions[-1]
        ):
            continue
        if deciding_motions:
            findings.add(
                "log_rules.other_majority",
                last_seq,
                item=item["number"],
                planned=_majority_title(rules, planned_kind),
                used=_majority_title(rules, deciding_motions[-1]["decision"]),
            )
        elif any(motion.get("draft") for motion in item_motions):
            findings.add("log_rules.draft_undecided", last_seq, item=item["number"])
        else:
            findings.add("log_rules.preliminary_majority", last_seq, item=item["number"])


def _kinds_voted_on(terms: Mapping[str, Any], motions: Sequence[Mapping[str, Any]]) -> list[str]:
    """Leaves out the votes on how another motion is voted, if that one was decided."""
    purposes = [(motion.get("matter") or {}).get("purpose") for motion in motions]
    is_decided = not all(map(_is_preliminary, motions))
    # Before law 5 they counted as an ordinary decision, and those sessions keep their verdict.
    ignored = PROCEDURE if is_decided and under_law(terms, 5) else ()
    pairs = zip(motions, purposes, strict=True)
    return [motion["decision"] for motion, purpose in pairs if purpose not in ignored]


def _is_unplanned_draft(terms: Mapping[str, Any], planned: str, motion: Mapping[str, Any]) -> bool:
    """Whether an ordinary item ended with a draft, which is always put as a resolution."""
    # Before law 5 this was doubted, and those sessions keep their verdict.
    return under_law(terms, 5) and planned == "ordinary" and bool(motion.get("draft"))


def _is_preliminary(motion: Mapping[str, Any]) -> bool:
    """Whether a motion only prepares the item's decision: procedure, or part of a draft."""
    matter = motion.get("matter") or {}
    draft = motion.get("draft") or {}
    on_part = bool(draft.get("amendment") or draft.get("part"))
    return on_part or matter.get("purpose") in (*OFFICES, *PROCEDURE)


def _majority_title(rules: RuleSet, decision: str) -> str:
    key = f"decision.{decision}.threshold"
    return next((rule_title(rule) for rule in rules.entries if rule.key == key), decision)


_WORDS: Mapping[RuleValue, str] = {
    None: phrase("log_rules.unset"),
    True: phrase("log_rules.yes"),
    False: phrase("log_rules.no"),
    "official": phrase("log_rules.official"),
    "official_not_exempt": phrase("log_rules.official_not_exempt"),
    "present": phrase("log_rules.present"),
    "election": phrase("log_rules.election"),
    "more_than_half": phrase("log_rules.more_than_half"),
    "at_least_two_thirds": phrase("log_rules.at_least_two_thirds"),
    "open": phrase("log_rules.open"),
    "secret": phrase("log_rules.secret"),
}


def _comparison_text(logged: RuleValue, default: RuleValue) -> str:
    """Returns a sentence comparing a logged rule value with the default; "" for lists."""
    if isinstance(default, tuple) or isinstance(logged, tuple):
        return ""
    return phrase("log_rules.values", logged=_value_text(logged), default=_value_text(default))


def _value_text(value: RuleValue) -> str:
    has_name = value is None or isinstance(value, bool | str)
    return _WORDS.get(value, str(value)) if has_name else str(value)
