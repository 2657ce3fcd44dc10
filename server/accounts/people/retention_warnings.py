"""Warns of a ruling that keeps evidence for less time than central guidance appears to. Pure."""

from server.base.texts import say
from voting.rules import Rule, RuleSet
from voting.rules_english import rule_words

_ELECTION = "archive.election_ballots_years"
_DISCIPLINE = "archive.discipline_ballots_years"
_DOSSIERS = "archive.dossiers_permanent"
_RECORDING = "archive.recording_in_dossier"

# For each rule that sets a period, the rule that states the guidance on it.
GUIDANCE = {
    _ELECTION: _ELECTION,
    _DISCIPLINE: _DISCIPLINE,
    "archive.ballots_months": _ELECTION,
    "archive.record_permanent": _DOSSIERS,
    "archive.record_years": _DOSSIERS,
    "archive.documents_permanent": _DOSSIERS,
    "archive.documents_years": _DOSSIERS,
    "archive.papers_permanent": _DOSSIERS,
    "archive.papers_years": _DOSSIERS,
    "recording.kept_months": _RECORDING,
    "recording.kept_for_term": _RECORDING,
}


def shortening_warning(rule: Rule, built_in: RuleSet) -> str:
    """Returns the warning for a value below the rule's built-in one; empty if it needs none."""
    key = GUIDANCE.get(rule.key)
    guidance = next((entry for entry in built_in.entries if entry.key == key), None)
    if guidance is None:
        return ""
    code = f"retention_warning.{guidance.key.removeprefix('archive.')}"
    return say(code, n=guidance.value, source=rule_words(guidance.source))
