"""Computes who counts towards a majority, and the quorum.

The source is 208-QĐ/TW, whose wording we know from 24-QĐ/TW §9.3.2.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from enum import StrEnum
from fractions import Fraction

from voting.decision import BaseKind
from voting.errors import RuleMissing
from voting.ruleset import RuleSet
from voting.texts import text_of
from voting.threshold import Threshold


class Category(StrEnum):
    OFFICIAL = "official"
    PROBATIONARY = "probationary"


@dataclass(frozen=True, slots=True)
class MemberStanding:
    """A member's status for voting on a given day. `member` is any stable id."""

    member: str
    category: Category = Category.OFFICIAL
    exempt: bool = False  # miễn công tác và sinh hoạt
    suspended: bool = False  # đình chỉ sinh hoạt
    prosecuted: bool = False  # prosecuted, indicted or detained
    temporary_elsewhere: bool = False  # introduced to temporary activities in another cell
    temporary_here: bool = False  # of another cell, here on temporary activities

    @property
    def official(self) -> bool:
        return self.category is Category.OFFICIAL


class Exclusion(StrEnum):
    """A reason why a member is not counted among the eligible voters."""

    PROBATIONARY = "probationary"
    TEMPORARY_HERE = "temporary_here"
    TEMPORARY_ELSEWHERE = "temporary_elsewhere"
    SUSPENDED = "suspended"
    PROSECUTED = "prosecuted"
    EXEMPT = "exempt"
    EXEMPT_ABSENT = "exempt_absent"
    EXCUSED_THROUGHOUT = "excused_throughout"
    ABSENT = "absent"

    @property
    def text_vi(self) -> str:
        return text_of(f"exclusion.{self}")


@dataclass(frozen=True, slots=True)
class Base:
    """The members over whom a majority is counted, and the excluded ones with their reasons.

    Members in `if_voting` count only if they vote.
    """

    members: tuple[str, ...]
    excluded: tuple[tuple[str, Exclusion], ...]
    if_voting: tuple[str, ...] = ()

    @property
    def size(self) -> int:
        return len(self.members)

    def __contains__(self, member: object) -> bool:
        return member in self.members


def exclusion_always(member: MemberStanding, rules: RuleSet) -> Exclusion | None:
    """Returns why this member may not vote even when present, or None."""
    if not member.official:
        return Exclusion.PROBATIONARY
    if member.temporary_here:
        return Exclusion.TEMPORARY_HERE
    if member.temporary_elsewhere:
        return Exclusion.TEMPORARY_ELSEWHERE
    if member.suspended:
        return Exclusion.SUSPENDED
    if member.prosecuted:
        return Exclusion.PROSECUTED
    if member.exempt and not rules.flag("base.exempt_present_counted"):
        return Exclusion.EXEMPT
    return None


def barred_from_attending(member: MemberStanding, rules: RuleSet) -> Exclusion | None:
    """Returns why this member may be neither summoned nor checked in, or None.

    Exempt members are summoned: they need not come, and count when they do. Rule sets from before
    the rule was written down bar nobody.
    """
    try:
        barred_standings = rules.names("attendance.barred")
    except RuleMissing:
        return None
    if member.suspended and Exclusion.SUSPENDED.value in barred_standings:
        return Exclusion.SUSPENDED
    if member.prosecuted and Exclusion.PROSECUTED.value in barred_standings:
        return Exclusion.PROSECUTED
    return None


def not_expected(member: MemberStanding) -> Exclusion | None:
    """Returns why a member is not expected to attend, or None.

    Probationary members and those here on temporary activities are expected, without a vote.
    """
    standings = (
        (member.exempt, Exclusion.EXEMPT),
        (member.suspended, Exclusion.SUSPENDED),
        (member.prosecuted, Exclusion.PROSECUTED),
        (member.temporary_elsewhere, Exclusion.TEMPORARY_ELSEWHERE),
    )
    return next((reason for holds, reason in standings if holds), None)


def may_vote(member: MemberStanding, rules: RuleSet) -> bool:
    """Whether this member, being present, may vote in this cell on an ordinary motion."""
    return exclusion_always(member, rules) is None


def voting_base(
    members: Iterable[MemberStanding],
    present: Collection[str],
    rules: RuleSet,
    kind: BaseKind = BaseKind.OFFICIAL,
    excused_throughout: Collection[str] = (),
    came: Collection[str] = (),
) -> Base:
    """Computes who counts towards a motion's majority. Call it when the motion opens and keep it.

    `present` are the ids of those here now; an official member who is absent stays in the base.
    `excused_throughout` are members absent for the whole sitting with a reason that was accepted;
    clause (e) takes them out in elections, and elsewhere only when the rule set says so.
    `came` are members who were counted as here and have not left of their own will: their line
    broke, or they were removed. Clause (b) leaves out exempt members who do not attend, and these
    attend, where the rule set says so.
    Raises ValueError when a member is named twice.
    """
    present_ids = frozenset(present)
    attending_ids = present_ids | frozenset(came) if _until_left(rules) else present_ids
    clause_e = kind is BaseKind.ELECTION or rules.flag("base.clause_e_ordinary")
    excused_ids = frozenset(excused_throughout) - present_ids if clause_e else frozenset()
    counts_silent_exempt = rules.flag("base.exempt_silent_counted")
    counted_members: list[MemberStanding] = []
    exclusions: list[tuple[str, Exclusion]] = []
    for member in _in_order(members):
        reason = _exclusion(member, present_ids, attending_ids, excused_ids, kind, rules)
        if reason is None:
            counted_members.append(member)
        else:
            exclusions.append((member.member, reason))
    return Base(
        tuple(m.member for m in counted_members),
        tuple(exclusions),
        tuple(m.member for m in counted_members if m.exempt and not counts_silent_exempt),
    )


def _until_left(rules: RuleSet) -> bool:
    """Returns whether disconnected exempt members still count as attending; old rules say no."""
    try:
        return rules.flag("base.exempt_attends_until_left")
    except RuleMissing:
        return False


def _exclusion(
    member: MemberStanding,
    present_ids: frozenset[str],
    attending_ids: frozenset[str],
    excused_ids: frozenset[str],
    kind: BaseKind,
    rules: RuleSet,
) -> Exclusion | None:
    if (standing_exclusion := exclusion_always(member, rules)) is not None:
        return standing_exclusion
    if member.exempt and kind is BaseKind.OFFICIAL_NOT_EXEMPT:
        return Exclusion.EXEMPT
    if member.exempt and member.member not in attending_ids:
        return Exclusion.EXEMPT_ABSENT
    if member.member in excused_ids:
        return Exclusion.EXCUSED_THROUGHOUT
    if kind is BaseKind.PRESENT and member.member not in present_ids:
        return Exclusion.ABSENT
    return None


def _in_order(members: Iterable[MemberStanding]) -> list[MemberStanding]:
    sorted_members = sorted(members, key=lambda member: member.member)
    if len({member.member for member in sorted_members}) != len(sorted_members):
        raise ValueError("a member is named twice")
    return sorted_members


def official_members(members: Iterable[MemberStanding], rules: RuleSet) -> int:
    """Counts the cell's own official members; barred ones count only if the rules say so."""
    counts_barred = rules.flag("cell.min_counts_barred")
    return sum(
        member.official
        and not member.temporary_here
        and (counts_barred or not (member.suspended or member.prosecuted))
        for member in _in_order(members)
    )


def can_decide(members: Iterable[MemberStanding], rules: RuleSet) -> bool:
    """Whether the cell is large enough to meet and decide (Điều lệ art. 24.1)."""
    return official_members(members, rules) >= rules.number("cell.min_official_members")


@dataclass(frozen=True, slots=True)
class Quorum:
    """The number of voters present, compared with what each kind of majority needs.

    `floor_needed` is the attendance that the kind of session or a ruling asks for, if any.
    """

    present: int
    base: int
    needed_half: int
    needed_two_thirds: int
    half_met: bool
    two_thirds_met: bool
    floor_needed: int | None
    floor_met: bool

    def can_pass(self, threshold: Threshold) -> bool:
        """Whether a motion with that threshold could still pass with those who are here."""
        if not self.floor_met:
            return False
        match threshold:
            case Threshold.MORE_THAN_HALF:
                return self.half_met
            case Threshold.AT_LEAST_TWO_THIRDS:
                return self.two_thirds_met


def quorum(base: Base, present: Iterable[str], rules: RuleSet) -> Quorum:
    """Computes whether enough eligible voters are present, ignoring others and duplicates."""
    present_count = len(frozenset(present) & frozenset(base.members))
    half = Threshold.MORE_THAN_HALF.compare(present_count, base.size)
    two_thirds = Threshold.AT_LEAST_TWO_THIRDS.compare(present_count, base.size)
    floor = rules.share("quorum.attendance_floor")
    floor_needed = None if floor is None else _at_least(floor, base.size)
    if share := rules.share("quorum.of_summoned"):
        # An excuse takes a member out of a congress's base, but not out of those summoned.
        absence_reasons = (Exclusion.EXCUSED_THROUGHOUT, Exclusion.ABSENT)
        summoned_count = base.size + sum(reason in absence_reasons for _, reason in base.excluded)
        floor_needed = max(floor_needed or 0, _at_least(share, summoned_count))
    return Quorum(
        present=present_count,
        base=base.size,
        needed_half=half.needed,
        needed_two_thirds=two_thirds.needed,
        half_met=half.met,
        two_thirds_met=two_thirds.met,
        floor_needed=floor_needed,
        floor_met=floor_needed is None or present_count >= floor_needed,
    )


def _at_least(share: Fraction, base: int) -> int:
    """Returns the share of `base`, rounded up, and at least 1."""
    return max(1, -(-share.numerator * base // share.denominator))
