"""Which matters a member on the telephone may not hear."""

from collections.abc import Iterable

from voting.decision import BallotForm, DecisionKind, decision_rule
from voting.ruleset import RuleSet


def barred_from_telephone(
    decisions: Iterable[str], contents: Iterable[str], rules: RuleSet
) -> bool:
    """Whether any of these kinds of decision or declared contents is barred."""
    decision_rules = [decision_rule(DecisionKind(kind), rules) for kind in decisions]
    subjects = {*contents, *(content for rule in decision_rules for content in rule.contents)}
    barred_subjects = {
        *rules.names("online.barred_by_law"),
        *rules.names("telephone.barred_contents"),
    }
    return bool(subjects & barred_subjects) or any(
        rule.ballot is BallotForm.SECRET for rule in decision_rules
    )
