"""Every rule that can shorten the retention of evidence carries a warning."""

from datetime import date

from server.accounts.people.retention_warnings import shortening_warning
from server.store.archive.gate import RETENTION_RULES
from voting.rules import rules_at
from voting.translatable import translate

RULES = rules_at(date(2026, 12, 1))


def test_exactly_the_retention_rules_have_a_warning():
    warned = {rule.key for rule in RULES.entries if shortening_warning(rule, RULES)}
    assert warned == {*RETENTION_RULES, "archive.record_permanent", "archive.record_years"}


def test_warning_names_the_period_and_its_source():
    warning = shortening_warning(RULES.rule("archive.election_ballots_years"), RULES)
    assert "10-year period for election ballots (24-HD/VPTW annex 2" in translate(warning, "en")


def test_no_warning_cites_a_guidance_before_its_day():
    earlier = rules_at(date(2026, 10, 2))
    assert shortening_warning(earlier.rule("archive.papers_permanent"), earlier) == ""
