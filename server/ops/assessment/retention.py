"""Describes how long each kind of data is kept. Pure."""

from collections.abc import Iterator, Sequence

from server.archive.ballot_periods import DISCIPLINE_RULE, ELECTION_RULE
from server.archive.metadata import KINDS
from server.base.texts import say
from server.config import Config
from server.notebook.opinions import exchange
from server.notebook.review import assessments
from server.ops.backup.schedule import MONTHS, WEEKS
from server.recordings.retention.rules import RetentionPeriod
from server.store.accounts.sign_ins import IDLE, LONGEST
from voting.ruleset import RuleSet
from voting.translatable import join


def by_rules(bodies: Sequence[tuple[str, RuleSet]]) -> Iterator[str]:
    """Yields the first body's periods, then those in which another body differs from it."""
    general = list(_periods(bodies[0][1]))
    yield from general
    for name, rules in bodies[1:]:
        for period in _periods(rules):
            if period not in general:
                yield say("description.kept.of_body", body=name, period=period)
    yield say("description.kept.destruction")


def _periods(rules: RuleSet) -> Iterator[str]:
    for kind in KINDS:
        rule = rules.rule(f"archive.{kind}_permanent")
        words = say("archive.permanent")
        if not rule.value:
            rule = rules.rule(f"archive.{kind}_years")
            words = say("description.kept.years", n=rule.value)
        yield _period(f"archive.kind.{kind}", words, rule.source, rule.to_be_confirmed)
    term = RetentionPeriod.from_rules(rules)
    words = say("archive.months", n=term.months) if term.months else say("archive.until_accepted")
    yield _period("archive.kind.recording", words, term.source, term.uncertain)
    rule = rules.rule("archive.ballots_months")
    words = say("description.kept.then_destroyed", n=rule.value)
    yield _period("description.kept.ballots", words, rule.source, rule.to_be_confirmed)
    words = say("archive.months", n=rule.value)
    yield _period("description.kept.other_ballots", words, rule.source, rule.to_be_confirmed)
    for rule in rules.entries:
        if rule.key in (ELECTION_RULE, DISCIPLINE_RULE) and not rule.to_be_confirmed:
            label = f"description.kept.{rule.key.removeprefix('archive.')}"
            yield _period(label, say("description.kept.years", n=rule.value), rule.source, False)


def _period(label_code: str, words: str, source: str, uncertain: bool) -> str:
    basis = say("description.kept.default") if uncertain else source
    return join([say(label_code), ": ", words, " (", basis, ")."], "")


def by_program(config: Config) -> Iterator[str]:
    """Yields the periods that no ruling changes."""
    if config.installation_kind == "cell":
        yield say("description.kept.opinions", n=exchange.RETENTION.days)
        yield say("description.kept.assessments", n=assessments.RETENTION.days)
    if (upkeep := config.upkeep).backup_dir:
        yield say("description.kept.backups", days=upkeep.backup_keep, weeks=WEEKS, months=MONTHS)
    else:
        yield say("description.kept.no_backups")
    if days := upkeep.security_log_days:
        yield say("description.kept.security_log", n=days)
    else:
        yield say("description.kept.security_log_unlimited")
    yield say("description.kept.sign_ins", hours=IDLE.seconds // 3600, days=LONGEST.days)
    if config.staff_idle_minutes:
        yield say("description.kept.idle_lock", n=config.staff_idle_minutes)
    yield say("description.kept.unlimited")
