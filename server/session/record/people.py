"""Each member's attendance: when they were away, why, and which votes they missed."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import zip_longest
from typing import Annotated, Literal

from pydantic import Field

from server.base.short_names import short_names
from server.base.texts import say
from server.base.times import to_text
from server.session.log.call_state import CallStep
from server.session.log.history import BRIEF
from server.session.log.state import Attendance, Member, Place, State, Status
from server.session.record.periods import Period

# `permitted` and `unpermitted` are leaving with and without permission, as the chair states it.
Cause = Literal[
    "late",
    "unreached",
    "disconnected",
    "on_hold",
    "call_ended",
    "left",
    "permitted",
    "unpermitted",
    "removed",
    "barred",
]
# A call that is not yet counted, a page that is not checked in, an account that is being
# recovered, and any of these while the server is down.
WaitCause = Literal["awaiting_admission", "awaiting_check_in", "awaiting_recovery", "server_down"]
_EXCLUDED = ("removed", "barred")


@dataclass(frozen=True, slots=True)
class Absence:
    """A period after the roll call, or after the check-in, in which an attendee was away."""

    period: Period
    cause: Cause
    reason: str = ""
    lasting: bool = False  # to the end of the session, or until now
    explained: bool = False  # the chair or the minute-taker has stated its cause
    readmitted_at: datetime | None = None  # after a removal or a suspension
    # The server's outage cut the link; from law 5 on. The data of earlier releases lacks the key.
    by_outage: Annotated[bool, Field(exclude_if=lambda is_set: not is_set)] = False
    # The rest of an absence after a wait, which is no new departure or loss; from law 5 on.
    follows_wait: Annotated[bool, Field(exclude_if=lambda is_set: not is_set)] = False
    missed: tuple[str, ...] = ()  # motions on which the member had a vote and cast none


@dataclass(frozen=True, slots=True)
class Wait:
    """A period in which a member asked to take part, and was not counted."""

    period: Period
    cause: WaitCause
    lasting: bool  # until the room closed or now; an attendee's, until the minutes were approved


@dataclass(frozen=True, slots=True)
class Person:
    member: Member
    minutes: int  # of working time in which they were present
    absences: tuple[Absence, ...]  # without the short reconnects that cost nothing
    reconnects: tuple[Period, ...]  # those, if they add up to much
    waits: tuple[Wait, ...] = ()  # from law 5 on
    is_ahead_of_summons: bool = False  # the session's work ended before anybody was late
    was_server_down: bool = False  # while members could come
    stated_absences: tuple[Absence, ...] = ()  # the parts of `absences` that were no wait
    # Connections lost after the approval of the minutes. They cost minutes, and nothing else.
    closing_losses: tuple[Absence, ...] = ()
    came_after_end: datetime | None = None  # when an absent member came, after the approval
    is_recess_only: bool = False  # they attended, but only during recesses
    # When a member was checked in only after the work had ended. Their waits come before it.
    stays_after_end: tuple[Period, ...] = ()

    @property
    def id(self) -> str:
        return self.member.line.id

    @property
    def name(self) -> str:
        return self.member.line.name

    @property
    def attended(self) -> bool:
        return self.member.attended

    @property
    def expected(self) -> bool:
        """Whether this is one of the cell's own members, who came or had to come."""
        return self.member.attendee.expected

    @property
    def excused(self) -> bool:
        return not self.attended and self.member.attendance is Attendance.ABSENT_REASON

    @property
    def kept_out(self) -> bool:
        """Whether the member was marked absent, but asked to take part and was never counted."""
        return self._marked_absent and (bool(self.waits or self.stays_after_end) or self.unreached)

    @property
    def checked_in_too_late(self) -> bool:
        """Whether a member who was kept out did get checked in, after the work had ended."""
        return self.kept_out and not self.unreached and bool(self.stays_after_end)

    @property
    def unreached(self) -> bool:
        """Whether the member's site had no link at the roll call, and was not called in time.

        Whoever was unreached during a vote may have sat there, and left before the call.
        """
        may_have_left = self.member.was_unreached_in_vote and not self.stays_after_end
        return self._marked_absent and (self.member.is_unreached or may_have_left)

    @property
    def not_yet_due(self) -> bool:
        """Whether the member was marked absent, but the work ended before they were late."""
        return self._marked_absent and not self.kept_out and self.is_ahead_of_summons

    @property
    def excused_by_outage(self) -> bool:
        """Whether the member was marked absent, but may have come while the server was down."""
        has_other_cause = self.kept_out or self.not_yet_due
        return self._marked_absent and self.was_server_down and not has_other_cause

    @property
    def absence_waived(self) -> bool:
        return self.not_yet_due or self.excused_by_outage

    @property
    def unexcused(self) -> bool:
        return self._marked_absent and not (self.kept_out or self.absence_waived)

    @property
    def _marked_absent(self) -> bool:
        return not self.attended and self.member.attendance is Attendance.ABSENT


def distinct_names(roster: Sequence[str]) -> list[str]:
    """Puts the roster number after each name that several members have."""
    counts = Counter(roster)
    return [
        say("ballots.minutes.namesake", name=name, n=number) if counts[name] > 1 else name
        for number, name in enumerate(roster, 1)
    ]


def with_distinct_names(state: State) -> State:
    names = [member.line.name for member in state.members.values()]
    if len(set(names)) == len(names):
        return state
    members = {
        person: replace(member, line=replace(member.line, name=name))
        for (person, member), name in zip(state.members.items(), distinct_names(names), strict=True)
    }
    by_id = {member.line.member_id: member.line.name for member in members.values()}
    tasks = (replace(row, name=by_id.get(row.member_id, row.name)) for row in state.convened.tasks)
    return replace(state, members=members, convened=replace(state.convened, tasks=tuple(tasks)))


def short_names_of(state: State) -> dict[str, str]:
    """Returns the short name of each member and guest, by their id in the session."""
    named = with_distinct_names(state)
    names = {person: member.line.name for person, member in named.members.items()}
    names |= {person: guest.name for person, guest in state.guests.items()}
    shortened = short_names(names.values())
    return {person: shortened[name] for person, name in names.items()}


def all_absences(state: State, member: Member, end: datetime) -> Iterator[Absence]:
    """Yields every absence of an attendee up to `end`, however short."""
    if state.opened_at and (came := _late_arrival(state, member, state.opened_at)):
        last_said = [status for status in member.statuses if status.at < came][-1:]
        excuses = (s.reason for s in last_said if s.attendance is Attendance.ABSENT_REASON)
        # The log cannot know since when an unreached member sat at their site.
        cause: Cause = "unreached" if member.unreached else "late"
        yield Absence(Period(state.opened_at, came), cause, next(excuses, ""))
    for stay, following in zip_longest(member.intervals, member.intervals[1:]):
        if stay.end is None or stay.end > end or (member.present and following is None):
            continue
        lasting = following is None or following.start > end
        until = end if lasting else following.start
        parts = _by_cause(member, Period(stay.end, until))
        if CallStep("ended_by_chair", member.line.id, stay.end) in state.call_steps:
            parts[0] = replace(parts[0], cause="call_ended")
        yield from (*parts[:-1], replace(parts[-1], lasting=lasting))


def with_explanation(member: Member, absence: Absence) -> Absence:
    """Returns the absence with the cause that the chair or the minute-taker stated for it."""
    explanation = member.explanations.get(to_text(absence.period.start))
    # An explanation of a lost connection is out of date if the member has since been noted as
    # having left.
    if explanation is None or (explanation.cause, absence.cause) == ("disconnected", "left"):
        return absence
    reason = explanation.reason or absence.reason
    return replace(absence, cause=explanation.cause, reason=reason, explained=True)


def _late_arrival(state: State, member: Member, opened_at: datetime) -> datetime | None:
    """When a member came who missed the roll call, or connected well after the opening."""
    if state.came_late(member):
        return member.intervals[0].start
    if not member.arrivals or (first := member.arrivals[0]).place is Place.IN_ROOM:
        return None
    came = first.at if first.how == "telephone" else member.came_at
    return came if came and opened_at + BRIEF <= came <= first.at else None


def _by_cause(member: Member, away: Period) -> list[Absence]:
    parts: list[Absence] = []
    for status in member.statuses:
        if not away.start <= status.at <= away.end or (cause := _cause(status)) is None:
            continue
        if parts and (parts[-1].cause, cause) == ("disconnected", "left"):  # noted afterwards
            parts[-1] = replace(parts[-1], cause=cause, reason=status.reason, explained=True)
            continue
        if parts and parts[-1].cause in _EXCLUDED and cause not in _EXCLUDED:
            parts[-1] = replace(parts[-1], readmitted_at=parts[-1].readmitted_at or status.at)
            continue
        if parts:
            parts[-1] = replace(parts[-1], period=Period(parts[-1].period.start, status.at))
        parts.append(Absence(Period(status.at, away.end), cause, status.reason))
    return parts or [Absence(away, "disconnected")]


def _cause(status: Status) -> Cause | None:
    causes: dict[Attendance, Cause] = {
        Attendance.DROPPED: "on_hold" if status.on_hold else "disconnected",
        Attendance.LEFT: "barred" if status.barred else "left",
        Attendance.REMOVED: "removed",
    }
    return causes.get(status.attendance)
