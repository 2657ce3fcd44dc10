"""Kinds of decision: the majority and voting base of each, its ballot, and whether it may be taken
online."""

from collections.abc import Collection
from dataclasses import dataclass
from enum import StrEnum

from voting.ruleset import RuleSet
from voting.texts import text_of
from voting.threshold import Threshold


class DecisionKind(StrEnum):
    ORDINARY = "ordinary"  # agenda, minutes, conclusions, programmes
    RESOLUTION = "resolution"
    ADMIT_MEMBER = "admit_member"
    RECOGNISE_OFFICIAL = "recognise_official"
    STRIKE_PROBATIONARY = "strike_probationary"
    RECOGNISE_PROGRESS = "recognise_progress"  # of a member under screening
    CLASSIFY_MEMBER = "classify_member"
    DISCIPLINE = "discipline"  # reprimand, warning, removal from post
    EXPULSION = "expulsion"
    ELECT_PRESIDIUM = "elect_presidium"  # and secretary of session, counting board
    ELECT_COMMITTEE = "elect_committee"  # chi ủy, secretary, deputy, delegates


class BaseKind(StrEnum):
    """Which members a majority is counted over; computed by `electorate.voting_base`."""

    OFFICIAL = "official"  # base B, 24-QĐ/TW §9.3.2
    OFFICIAL_NOT_EXEMPT = "official_not_exempt"  # B without exempt members, present or not
    ELECTION = "election"  # base E, 190-QĐ/TW art. 30: B with clause (e)
    PRESENT = "present"  # those of B who are here


class BallotForm(StrEnum):
    OPEN = "open"
    SECRET = "secret"


class Content(StrEnum):
    """The subject of an agenda item or motion, as far as it matters for meeting online."""

    STATE_SECRET = "state_secret"
    CONGRESS = "congress"
    ELECTION = "election"
    DISCIPLINE = "discipline"
    PERSONNEL = "personnel"


class OnlineBar(StrEnum):
    """Why something may not be decided online."""

    STATE_SECRET = "state_secret"
    CONGRESS = "congress"
    ELECTION = "election"
    DISCIPLINE = "discipline"
    PERSONNEL = "personnel"
    SECRET_BALLOT = "secret_ballot"

    @property
    def text_vi(self) -> str:
        return text_of(f"online_bar.{self}")


@dataclass(frozen=True, slots=True)
class DecisionRule:
    """How one kind of decision is taken under one rule set."""

    kind: DecisionKind
    threshold: Threshold
    base: BaseKind
    ballot: BallotForm
    contents: frozenset[Content]
    rule_version: str


def decision_rule(kind: DecisionKind, rules: RuleSet) -> DecisionRule:
    """Returns a decision type's majority, electorate and ballot form. Raises RuleMissing."""
    prefix = f"decision.{kind.value}"
    return DecisionRule(
        kind=kind,
        threshold=Threshold(rules.text(f"{prefix}.threshold")),
        base=BaseKind(rules.text(f"{prefix}.base")),
        ballot=BallotForm(rules.text(f"{prefix}.ballot")),
        contents=frozenset(Content(name) for name in rules.names(f"{prefix}.contents")),
        rule_version=rules.version,
    )


def online_bars(contents: Collection[Content], rules: RuleSet) -> tuple[OnlineBar, ...]:
    """Returns which of these subjects the rules bar from online sessions."""
    names = (*rules.names("online.barred_by_law"), *rules.names("online.barred_contents"))
    barred = {Content(name) for name in names}  # an unknown name raises rather than bars nothing
    return tuple(OnlineBar(content.value) for content in sorted(barred & set(contents)))


def motion_bars(
    kind: DecisionKind, contents: Collection[Content], rules: RuleSet
) -> tuple[OnlineBar, ...]:
    """Returns the reasons, if any, why a motion may not be voted on online."""
    rule = decision_rule(kind, rules)
    if rule.ballot is BallotForm.SECRET:
        return device_bars(kind, contents, rules)
    return online_bars(frozenset(contents) | rule.contents, rules)


def device_bars(
    kind: DecisionKind, contents: Collection[Content], rules: RuleSet
) -> tuple[OnlineBar, ...]:
    """Returns the reasons why a motion may not use encrypted ballots, even if hybrid."""
    bars = online_bars(frozenset(contents) | decision_rule(kind, rules).contents, rules)
    allowed = rules.flag("online.secret_ballot_allowed")
    if allowed and kind not in rules.names("online.paper_only"):
        return bars
    return (*bars, OnlineBar.SECRET_BALLOT)


def bars_in(
    mode: str, kind: DecisionKind, contents: Collection[Content], rules: RuleSet
) -> tuple[OnlineBar, ...]:
    """Returns the reasons why a motion may not be voted on in a session of this mode.

    A hybrid session has a room for paper, but is still heard over the network; nothing is barred
    where all sit in one room.
    """
    if mode not in ("online", "hybrid"):
        return ()
    lifted = (OnlineBar.SECRET_BALLOT, *rules.names("hybrid.paper_contents"))
    bars = motion_bars(kind, contents, rules)
    return tuple(bar for bar in bars if mode == "online" or bar not in lifted)
