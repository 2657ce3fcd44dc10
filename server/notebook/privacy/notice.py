"""Words the privacy notice from the rules and settings in force. Pure."""

import hashlib
from collections.abc import Iterator, Sequence

from server.base.texts import say
from server.config import Config
from server.notebook.privacy.models import NoticePoint
from server.recordings.retention.rules import RetentionPeriod
from server.recordings.transcription import consent
from voting.ruleset import RuleSet
from voting.translatable import join


def notice_points(rules: RuleSet, config: Config, *, guest: bool) -> list[NoticePoint]:
    transcribed = config.words.recognises and rules.flag(consent.RULE)
    sentences = {
        "recorded": [say("privacy.recorded")],
        "players": [say("privacy.players"), say("privacy.operator")],
        "destroyed": list(_destruction(rules)),
        "log": list(_log(rules, guest)),
        "sign_ins": list(_security_log(config)),
    }
    if transcribed:
        summarised = config.words.language_model is not None
        sentences["recorded"].append(say("privacy.summarised" if summarised else "privacy.typed"))
        sentences["players"].insert(1, say("privacy.replayed"))
    return [
        NoticePoint(title=say(f"privacy.title.{key}"), text=join(texts))
        for key, texts in sentences.items()
    ]


def _destruction(rules: RuleSet) -> Iterator[str]:
    term = RetentionPeriod.from_rules(rules)
    code = "privacy.kept_months" if term.months else "privacy.kept_until_accepted"
    yield say(code, period=_period(term.months or 0), basis=_basis(term.uncertain))
    yield say("privacy.destruction")


def _log(rules: RuleSet, guest: bool) -> Iterator[str]:
    """A session's log is never destroyed, whatever period the rules give it."""
    yield say("privacy.guest_log" if guest else "privacy.log")
    if not guest:
        rule = rules.rule("archive.ballots_months")
        yield say(
            "privacy.ballots",
            period=_period(rules.number(rule.key)),
            basis=_basis(rule.to_be_confirmed),
        )


def _security_log(config: Config) -> Iterator[str]:
    days = config.upkeep.security_log_days
    yield say("privacy.sign_ins" if days else "privacy.sign_ins_unlimited", n=days)
    if config.upkeep.security_log_output:
        yield say("privacy.collected")


def _period(months: int) -> str:
    return say("privacy.months", n=months) if months % 12 else say("privacy.years", n=months // 12)


def _basis(uncertain: bool) -> str:
    return say("privacy.provisional") if uncertain else ""


def text_of(points: Sequence[NoticePoint]) -> str:
    return "\n".join(f"{point.title} {point.text}" for point in points)


def version_of(points: Sequence[NoticePoint]) -> str:
    return hashlib.sha256(text_of(points).encode()).hexdigest()[:12]
