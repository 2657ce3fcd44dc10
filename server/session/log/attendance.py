"""Attendance, voting base and quorum, computed from the session's state."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from server.session.log.history import Headcount
from server.session.log.state import Attendance, Member, Motion, MotionStage, Place, State
from voting.decision import BaseKind, DecisionKind, DecisionRule, decision_rule
from voting.electorate import Base, Quorum, quorum, voting_base
from voting.methods import OpenBallot
from voting.tally import Origin, Tally, Vote
from voting.threshold import Threshold


def present(state: State) -> tuple[str, ...]:
    """Returns the members who are checked in and either connected or in the meeting room."""
    return tuple(person for person, m in state.members.items() if m.present)


def in_room_without_device(state: State) -> frozenset[str]:
    """Returns in-room members with no connected device, whose leaving cannot be detected."""
    return frozenset(
        person
        for person, m in state.members.items()
        if m.present and m.place is Place.IN_ROOM and not m.connected
    )


def base_now(state: State, kind: BaseKind = BaseKind.OFFICIAL) -> Base:
    """Returns the members over whom a majority would be computed if a vote opened now."""
    excused_ids = [
        person
        for person, m in state.members.items()
        if m.attendance is Attendance.ABSENT_REASON and not m.attended
    ]
    cut_off_ids = [
        person
        for person, m in state.members.items()
        if m.attended and m.attendance in (Attendance.DROPPED, Attendance.REMOVED)
    ]
    # A member whom the chair removed stays in the base: the chair must not choose who counts.
    standings = [m.standing for m in state.members.values()]
    return voting_base(standings, present(state), state.rules, kind, excused_ids, cut_off_ids)


def quorum_now(state: State, kind: BaseKind = BaseKind.OFFICIAL) -> Quorum:
    return quorum(base_now(state, kind), present(state), state.rules)


def needed_for_roll(state: State, base: int) -> int:
    """Returns how many of the voting base must be present to finish the roll call."""
    needs_half = state.rules.flag("quorum.roll_call_half")
    return Threshold.MORE_THAN_HALF.needed(base) if needs_half else 1


def headcount(state: State, now: datetime) -> Headcount:
    """Counts the voters present against the session's quorum and any set minimum."""
    base = base_now(state)
    present_ids = present(state)
    floor = quorum(base, present_ids, state.rules).floor_needed or 0
    needed_count = max(needed_for_roll(state, base.size), floor)
    return Headcount(
        now, frozenset(base.members).intersection(present_ids), base.size, needed_count
    )


def needed_now(state: State) -> int:
    """Returns how many must be present to decide the current item, at least the roll's quorum."""
    count = quorum_now(state)
    rule = _rule_at_hand(state)
    needed_for_vote = rule.threshold.needed(base_now(state, rule.base).size) if rule else 0
    return max(needed_for_roll(state, count.base), count.floor_needed or 0, needed_for_vote)


def _rule_at_hand(state: State) -> DecisionRule | None:
    """Returns the decision rule of the current or next motion; None if there is no vote."""
    if state.current is None:
        return None
    line = state.items[state.current].line
    motions = state.motions_on(state.current)
    undecided_motions = [
        m for m in motions if m.stage is not MotionStage.ANNOUNCED and not m.repeated_by
    ]
    if undecided_motions:
        return undecided_motions[-1].rule
    if motions or line.kind != "vote":
        return None
    return decision_rule(DecisionKind(line.decision), state.rules)


def tally_of(motion: Motion) -> Tally:
    """Counts an open ballot's votes so far. Raises ValueError if the vote never opened."""
    if motion.base is None:
        raise ValueError("a motion without a base")
    votes = [
        Vote(person, cast.choice, Origin.HAND, cast.seq) for person, cast in motion.hands.items()
    ] + [
        Vote(
            member=person,
            choice=cast.choice,
            origin=Origin.TELEPHONE if cast.by_telephone else Origin.DEVICE,
            order=cast.seq,
            ballot_hash=cast.ballot_hash,
        )
        for person, cast in motion.ballots.items()
    ]
    return OpenBallot().count(motion.base, motion.rule.threshold, votes)


def not_voted_and_dropped(state: State, motion: Motion) -> tuple[str, ...]:
    """Returns the checked-in voters who have not voted and are now disconnected."""
    members = motion.base.members if motion.base and not motion.on_paper else ()
    return tuple(
        person
        for person in members
        if not motion.has_voted(person) and state.members[person].attendance is Attendance.DROPPED
    )


@dataclass(frozen=True, slots=True)
class AttendanceFigures:
    """Membership and attendance counts for a subset of the roster."""

    members: int
    official: int
    probationary: int
    exempt: int
    attended: int
    absent_with_reason: int
    absent: int


@dataclass(frozen=True, slots=True)
class AttendanceCounts:
    """A session's attendance figures for its minutes and report, including visiting members.

    Everybody attended, or stands in one of the lists: marked absent, never called because the
    roll was broken off, or removed before having been counted.
    """

    members: int
    official: int
    probationary: int
    exempt: int
    guests: int  # of another cell, here on temporary activities
    attended: int
    absent_with_reason: tuple[str, ...]
    absent: tuple[str, ...]
    uncalled: tuple[str, ...]
    turned_away: tuple[str, ...]
    own: AttendanceFigures  # of this cell's members, whom guests do not add to

    @property
    def other_absentees(self) -> int:
        """The number who neither attended nor were excused, even if they were kept out."""
        return self.members - self.attended - len(self.absent_with_reason)


def count_attendance(state: State) -> AttendanceCounts:
    """Counts attendance over the whole session; anybody present at some time attended."""
    members = state.members.values()
    absentees = [m for m in members if not m.attended]

    def absent_as(kind: Attendance) -> tuple[str, ...]:
        return tuple(m.line.id for m in absentees if m.attendance is kind)

    return AttendanceCounts(
        members=len(members),
        official=sum(m.line.official for m in members),
        probationary=sum(not m.line.official for m in members),
        exempt=sum(m.line.exempt for m in members),
        guests=sum(m.line.temporary == "here" for m in members),
        attended=len(members) - len(absentees),
        absent_with_reason=absent_as(Attendance.ABSENT_REASON),
        absent=absent_as(Attendance.ABSENT),
        uncalled=absent_as(Attendance.EXPECTED),
        turned_away=absent_as(Attendance.REMOVED),
        own=_figures([m for m in members if m.line.temporary != "here"]),
    )


def _figures(members: Sequence[Member]) -> AttendanceFigures:
    absentees = [m.attendance for m in members if not m.attended]
    return AttendanceFigures(
        members=len(members),
        official=sum(m.line.official for m in members),
        probationary=sum(not m.line.official for m in members),
        exempt=sum(m.line.exempt for m in members),
        attended=len(members) - len(absentees),
        absent_with_reason=absentees.count(Attendance.ABSENT_REASON),
        absent=absentees.count(Attendance.ABSENT),
    )


def seconds_present(member: Member, until: datetime) -> int:
    """Returns the whole seconds for which a member was present."""
    return sum(int(((i.end or until) - i.start).total_seconds()) for i in member.intervals)
