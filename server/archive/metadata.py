"""A session's archival metadata and its retention schedule. Pure."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.texts import say
from server.base.times import VIETNAM
from server.recordings.retention.rules import RetentionPeriod
from server.session.minutes.numbers import term_began
from server.verify.chain import VerifiedEntry
from server.verify.files.enclosed import attachments_of, metadata_from_log
from voting.rules_english import rule_words
from voting.ruleset import RuleSet

PROFILE = "chibo-dc/1"
KINDS = ("record", "documents", "papers")


class Retention(Model):
    kind: str
    label: InterfaceText
    words: InterfaceText
    until: date | None  # None: for ever; a recording has a day of its own
    source: InterfaceText
    uncertain: bool


def retention_schedule(rules: RuleSet, ended: datetime) -> list[Retention]:
    """Returns how long each kind of record is kept, counting from the session year's end."""
    terms = []
    for kind in KINDS:
        rule = rules.rule(f"archive.{kind}_permanent")
        until = None
        words = say("archive.permanent")
        if not rule.value:
            rule = rules.rule(f"archive.{kind}_years")
            until = last_day_after_years(ended, rules.number(rule.key))
            words = say("archive.years", n=rule.value, year=until.year)
        terms.append(retention_of(kind, words, until, rule.source, rule.to_be_confirmed))
    term = RetentionPeriod.from_rules(rules)
    words = say("archive.months", n=term.months) if term.months else say("archive.until_accepted")
    return [*terms, retention_of("recording", words, None, term.source, term.uncertain)]


def last_day_after_years(ended: datetime, years: int) -> date:
    """Returns the last day of a period that counts from the end of the year of `ended`."""
    return date(min(ended.astimezone(VIETNAM).year + years, date.max.year), 12, 31)


def retention_of(
    kind: str, words: str, until: date | None, source: str, uncertain: bool
) -> Retention:
    label = say(f"archive.kind.{kind}")
    return Retention(
        kind=kind,
        label=label,
        words=words,
        until=until,
        source=rule_words(source),
        uncertain=uncertain,
    )


def session_times(metadata: Mapping[str, Any]) -> tuple[datetime, datetime]:
    began, ended = map(datetime.fromisoformat, metadata["date"].split("/"))
    return began, ended


def metadata_of(
    log: Sequence[VerifiedEntry], keeper: str, then: RuleSet, now: RuleSet
) -> dict[str, Any]:
    """Builds a session's archival metadata.

    The Party's term of office follows the rules at the time (`then`), the retention periods today's
    (`now`).
    """
    from_log = metadata_from_log(log)
    ended = session_times(from_log)[1]
    return {
        **from_log,
        "conformsTo": PROFILE,
        "publisher": keeper,
        "language": "vi",
        "temporal": _term(then, ended),
        "accessRights": say("archive.internal"),
        "hasPart": {part: attachment["name"] for part, attachment in attachments_of(log).items()},
        "retention": [term.model_dump(mode="json") for term in retention_schedule(now, ended)],
    }


def _term(rules: RuleSet, at: datetime) -> str:
    began = term_began(rules, at)
    return f"{began // 12}-{(began + rules.number('numbers.term_months')) // 12}"
