"""How long ballots whose destruction needs approval are kept, and what the approver is told. Pure.

The periods of 24-HD/VPTW only inform the approver until a body confirms them. Then they bind.
"""

from collections.abc import Collection, Iterator, Mapping
from datetime import date, datetime

from server.archive.metadata import Retention, last_day_after_years, retention_of
from server.base.texts import say
from server.secret_ballots.queries.ballots import EXPIRING_FORM
from server.secret_ballots.retention import MONTHS_RULE
from server.verify.recording.destruction import months_after
from voting.rules_english import rule_words
from voting.ruleset import Rule, RuleSet

ELECTION_RULE = "archive.election_ballots_years"
DISCIPLINE_RULE = "archive.discipline_ballots_years"
_RULES_BY_FORM: dict[str, tuple[str, ...]] = {
    "election": (ELECTION_RULE,),
    "question": (DISCIPLINE_RULE,),
    EXPIRING_FORM: (),
}
_RULES_OF_UNKNOWN_FORM = (ELECTION_RULE, DISCIPLINE_RULE)


def _year_keys(forms: Collection[str]) -> set[str]:
    return {key for form in forms for key in _RULES_BY_FORM.get(form, _RULES_OF_UNKNOWN_FORM)}


def _year_rules(rules: RuleSet, forms: Collection[str]) -> list[Rule]:
    keys = _year_keys(forms)
    return [rule for rule in rules.entries if rule.key in keys]


def required_periods(rules: RuleSet) -> dict[str, int]:
    """Returns, by rule, the periods before whose end these rules let no ballots be destroyed."""
    confirmed = [rule.key for rule in _year_rules(rules, [""]) if not rule.to_be_confirmed]
    return {key: rules.number(key) for key in (MONTHS_RULE, *confirmed)}


def last_required_day(
    periods: Mapping[str, int], forms: Collection[str], held_at: datetime, since: datetime
) -> date:
    """Returns the last day of the longest of the `required_periods` that covers these forms."""
    years = [periods[key] for key in _year_keys(forms) if key in periods]
    last_days = [last_day_after_years(held_at, count) for count in years]
    return max([months_after(since, periods.get(MONTHS_RULE, 0)), *last_days])


def ballot_retention(
    rules: RuleSet, forms: Collection[str], held_at: datetime, since: datetime
) -> Retention:
    """Returns the longest binding period of a session's ballots of these forms.

    Months count from `since`, and years from the end of the year of `held_at`.
    """
    rule = rules.rule(MONTHS_RULE)
    until = months_after(since, rules.number(MONTHS_RULE))
    words = say("archive.months", n=rule.value)
    for longer in _year_rules(rules, forms):
        last_day = _last_day(rules, longer, held_at)
        if not longer.to_be_confirmed and last_day > until:
            rule = longer
            until = last_day
            words = say("archive.years", n=longer.value, year=last_day.year)
    return retention_of("ballots", words, until, rule.source, rule.to_be_confirmed)


def considerations(rules: RuleSet, forms: Collection[str], held_at: datetime) -> Iterator[str]:
    """Yields the reasons for keeping a session's ballots, then the reason for destroying them."""
    for rule in _year_rules(rules, forms):
        yield say(
            "archive.ballots.unconfirmed" if rule.to_be_confirmed else "archive.ballots.confirmed",
            what=say(f"archive.ballots.{'election' if rule.key == ELECTION_RULE else 'question'}"),
            n=rule.value,
            year=_last_day(rules, rule, held_at).year,
            source=rule_words(rule.source),
        )
    yield say("archive.ballots.secrecy")


def _last_day(rules: RuleSet, rule: Rule, held_at: datetime) -> date:
    return last_day_after_years(held_at, rules.number(rule.key))
