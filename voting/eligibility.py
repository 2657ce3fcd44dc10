"""The eligibility test for meeting online (03-HD/TW II.1.1, or a later document)."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from voting.electorate import MemberStanding
from voting.ruleset import RuleSet
from voting.texts import text_of
from voting.threshold import Comparison, parse_share


class Circumstance(StrEnum):
    """Why a member cannot come to one place. Which of them count is a rule, not this list."""

    NONE = "none"
    ABROAD = "abroad"
    OFFICES_IN_SEVERAL_PROVINCES = "offices_in_several_provinces"
    WORK_FAR_FROM_HOME = "work_far_from_home"
    STUDENT_SUMMER_BREAK = "student_summer_break"
    ARMED_FORCES_DUTY = "armed_forces_duty"
    HEALTH_DUTY = "health_duty"
    FOREST_RANGER_DUTY = "forest_ranger_duty"
    SHIP_SEA_OR_ISLAND = "ship_sea_or_island"
    EPIDEMIC = "epidemic"
    DISASTER = "disaster"
    EMERGENCY = "emergency"

    @property
    def text_vi(self) -> str:
        return text_of(f"circumstance.{self}")


@dataclass(frozen=True, slots=True)
class MemberCircumstance:
    standing: MemberStanding
    circumstance: Circumstance = Circumstance.NONE


class NotCounted(StrEnum):
    """Why a member is outside the denominator of the test."""

    TEMPORARY_HERE = "temporary_here"
    EXEMPT = "exempt"
    SUSPENDED = "suspended"
    PROBATIONARY = "probationary"


@dataclass(frozen=True, slots=True)
class Eligibility:
    """The result of the test for meeting online: how many members cannot meet in one place."""

    total: int
    excluded: tuple[tuple[str, NotCounted], ...]
    cannot_meet_members: tuple[str, ...]
    arithmetic: Comparison

    @property
    def denominator(self) -> int:
        return self.arithmetic.base

    @property
    def cannot_meet(self) -> int:
        return self.arithmetic.count

    @property
    def eligible(self) -> bool:
        return self.arithmetic.met

    @property
    def sentence_vi(self) -> str:
        return text_of(
            "eligibility.met" if self.eligible else "eligibility.unmet",
            total=self.total,
            excluded=len(self.excluded),
            base=self.denominator,
            count=self.cannot_meet,
            needed=self.arithmetic.needed,
        )


def eligibility(members: Iterable[MemberCircumstance], rules: RuleSet, day: date) -> Eligibility:
    """Checks whether a cell may meet online: enough of its members must be unable to gather.

    Raises ValueError when a member is named twice.
    """
    roster = sorted(members, key=lambda entry: entry.standing.member)
    if len({entry.standing.member for entry in roster}) != len(roster):
        raise ValueError("a member is named twice")
    is_summer_break = str(day.month) in rules.names("eligibility.student_break_months")
    excluded: list[tuple[str, NotCounted]] = []
    cannot_meet: list[str] = []
    for entry in roster:
        reason = _not_counted(entry.standing, rules)
        if reason is not None:
            excluded.append((entry.standing.member, reason))
        elif is_hindered(entry, rules) and (
            is_summer_break or entry.circumstance is not Circumstance.STUDENT_SUMMER_BREAK
        ):
            cannot_meet.append(entry.standing.member)
    threshold = parse_share(rules.text("eligibility.threshold"))
    return Eligibility(
        total=len(roster),
        excluded=tuple(excluded),
        cannot_meet_members=tuple(cannot_meet),
        arithmetic=threshold.compare(len(cannot_meet), len(roster) - len(excluded)),
    )


def is_hindered(member: MemberCircumstance, rules: RuleSet) -> bool:
    """Whether a counted member has a circumstance that the rules accept, whatever the month."""
    accepted = {
        *rules.names("eligibility.special_nature"),
        *rules.names("eligibility.special_circumstances"),
    }
    return member.circumstance.value in accepted and _not_counted(member.standing, rules) is None


def _not_counted(member: MemberStanding, rules: RuleSet) -> NotCounted | None:
    if member.temporary_here and not rules.flag("eligibility.counts_temporary_here"):
        return NotCounted.TEMPORARY_HERE
    if member.exempt:
        return NotCounted.EXEMPT
    if member.suspended:
        return NotCounted.SUSPENDED
    if not member.official and not rules.flag("eligibility.counts_probationary"):
        return NotCounted.PROBATIONARY
    return None
