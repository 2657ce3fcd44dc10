"""What happened in a session: attendance, quorum, votes, recorded time and the end."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from functools import cached_property
from itertools import pairwise

from pydantic_core import core_schema

from server.base.times import from_text, vietnam_day
from server.session.log import events
from server.session.log.attendance import base_now
from server.session.log.history import BRIEF, Headcount, Step
from server.session.log.state import Attendance, Member, Motion, Place, State
from server.session.record.early_quorum import first_on_record, marked_in_room_at, too_few_there
from server.session.record.missing_ballots import MissingBallot, Outcome, missing_ballots
from server.session.record.opinions import opinions
from server.session.record.passing_links import joined_absences
from server.session.record.people import (
    Absence,
    Person,
    Wait,
    all_absences,
    with_distinct_names,
    with_explanation,
)
from server.session.record.periods import (
    Period,
    duration,
    merged,
    while_true,
    whole_minutes,
    within,
    without,
)
from server.session.record.restarts import is_within_restart, with_outage_noted
from server.session.record.waits import (
    attempts_to_attend,
    attendees_waits,
    first_arrival,
    is_deliberate,
    stated_absences,
)
from server.session.record.whereabouts import (
    Span,
    before_opening,
    is_reconnection,
    may_have_kept_out,
    whereabouts,
)
from voting.electorate import Exclusion

IDLE = timedelta(hours=4)  # longer than a half-day's work on one item
_ENDING = (events.FloorEnded, events.VoteVoided, events.Abandoned, events.Closed)


@dataclass(frozen=True, slots=True)
class Vote:
    """A vote that was opened. `away` are the voters without a ballot who were gone at its close."""

    motion: Motion
    period: Period
    present: int  # the number of voters present when the vote opened
    joined: int  # further voters who cast a ballot or were present at the close
    away: tuple[str, ...]
    not_cast: tuple[str, ...]  # all voters without a ballot, whether away or present
    base: int  # all voters, even if the majority is one of those present
    at_close: Headcount
    missing: tuple[MissingBallot, ...]  # the voters of `not_cast`, each with their one outcome

    def those(self, *outcomes: Outcome) -> list[str]:
        return [missing.person for missing in self.missing if missing.outcome in outcomes]


def left_out(motion: Motion, why: Exclusion) -> list[str]:
    return [p for p, reason in motion.base.excluded if reason is why] if motion.base else []


class SessionRecord:
    """The record of an opened session of any law, up to its end or its last entry."""

    def __init__(self, state: State, attempts_until: datetime | None = None) -> None:
        assert state.opened_at is not None
        self.state = with_distinct_names(state)
        self.opened_at = state.opened_at
        self.logged = state  # with the names as the roster has them
        self._steps: dict[tuple[type, ...], list[Step]] = {}
        self._whereabouts: dict[str, list[Span]] = {}
        self.running = state.ended_at is None
        self._attempts_until = attempts_until or state.ended_at or state.time

    @classmethod
    def __get_pydantic_core_schema__(cls, *_: object) -> core_schema.CoreSchema:
        return core_schema.is_instance_schema(cls)

    def steps(self, *kinds: type) -> list[Step]:
        if kinds not in self._steps:
            self._steps[kinds] = [s for s in self.state.history.steps if isinstance(s.event, kinds)]
        return self._steps[kinds]

    # Time

    def _limit(self, rule: str) -> timedelta:
        return timedelta(minutes=self.state.rules.number(rule))

    @property
    def day(self) -> date:
        """The day on which the cell really met."""
        return vietnam_day(self.opened_at)

    @cached_property
    def approval(self) -> Step | None:
        """The approval of the minutes, unless they were read again or an item was reopened."""
        return self.steps(events.MinutesAgreed)[-1] if self.state.minutes_agreed else None

    @cached_property
    def ended_at(self) -> datetime:
        """When the work ended. The last entry comes later if the session was left open."""
        state = self.state
        if state.ended_at is None:
            return state.time
        act_times = (
            step.at
            for step in state.history.steps
            if step.actor in state.members
            and not isinstance(step.event, (*_ENDING, events.Left, events.ChairAsked))
        )
        if self.approval is None:
            since = state.leaderless_since
            return max([from_text(since), *act_times]) if since else state.ended_at
        end = self.approval.at
        closing_times = [] if state.leaderless_since else [state.ended_at]
        for act_time in (*act_times, *closing_times):
            if end < act_time <= end + self._limit("closing.words_minutes"):
                end = act_time
        return end

    @property
    def business_ended_at(self) -> datetime:
        """When the minutes were approved; without an approval, the end."""
        return self.approval.at if self.approval else self.ended_at

    @cached_property
    def ended_ahead(self) -> bool:
        """Whether the work ended before anybody was late. Before law 5, that excused nobody.

        The conclusion counts as the end, so that the minutes do not change while they are read.
        """
        last_steps = self.steps(events.Concluded, events.ItemReopened, events.ItemAdded)[-1:]
        conclusions = (step.at for step in last_steps if isinstance(step.event, events.Concluded))
        end = next(conclusions, self.ended_at)
        return self.state.convened.under_law(5) and end < self.state.starts_at + BRIEF

    def _recesses_until(self, end: datetime) -> list[Period]:
        begun_recesses = (pause for pause in self.state.recesses if pause.start <= end)
        return [Period(pause.start, min(pause.end or end, end)) for pause in begun_recesses]

    @cached_property
    def recesses(self) -> list[Period]:
        return self._recesses_until(self.ended_at)

    def idle_until(self, end: datetime) -> list[Period]:
        """The hours without a step of the proceedings, as in a room left open overnight."""
        act_times = (
            step.at for step in self.state.history.steps if step.actor in self.state.members
        )
        times = sorted(
            at for at in {self.opened_at, *act_times, end} if self.opened_at <= at <= end
        )
        quiet_periods = (
            Period(start, stop) for start, stop in pairwise(times) if stop - start >= IDLE
        )
        return without(quiet_periods, self._recesses_until(end))

    @cached_property
    def idle(self) -> list[Period]:
        return self.idle_until(self.ended_at)

    def outages_until(self, end: datetime) -> list[Period]:
        """The time outside recesses in which the server was down."""
        downtimes = (Period(*outage) for outage in self.state.history.outages)
        return without(within(downtimes, [Period(self.opened_at, end)]), self._recesses_until(end))

    @cached_property
    def outages(self) -> list[Period]:
        return self.outages_until(self.ended_at)

    def is_reconnection(self, absence: Absence) -> bool:
        return is_reconnection(self.state, absence)

    @cached_property
    def _reconnections(self) -> list[Period]:
        """When voters were reconnecting after a restart. The periods may overlap."""
        voters = (self.state.members[p] for p in self._voters if self.state.history.outages)
        absences = (a for m in voters for a in all_absences(self.state, m, self.ended_at))
        return sorted(
            (a.period for a in absences if self.is_reconnection(a)), key=lambda p: p.start
        )

    @cached_property
    def working(self) -> list[Period]:
        periods_in_session = without([Period(self.opened_at, self.ended_at)], self.recesses)
        return without(without(periods_in_session, self.idle), self.outages)

    @property
    def minutes(self) -> int:
        return whole_minutes(self.working)

    @property
    def outage_minutes(self) -> int:
        """How many more whole minutes it would have without our outages, from law 5 on."""
        if not self.state.convened.under_law(5):
            return 0
        return whole_minutes(merged([*self.working, *self.outages])) - self.minutes

    # Quorum and votes

    def corrected(self, count: Headcount, at: datetime) -> Headcount:
        """Returns a headcount with the mistakes corrected that were noticed later."""
        if not (self.state.struck or self._overlooked_voters):
            return count
        struck_voters = {
            p for p, period in self.state.struck if period.start <= at < (period.end or at)
        }
        overlooked_voters = {p for p, until in self._overlooked_voters.items() if at < until}
        return replace(count, voters=(count.voters - struck_voters) | overlooked_voters)

    @cached_property
    def _voters(self) -> frozenset[str]:
        return frozenset().union(*(count.voters for count in self.state.history.counts))

    @cached_property
    def _overlooked_voters(self) -> dict[str, datetime]:
        """The voters in the base whom the roll call wrongly marked absent, and until when."""
        voters = (self.state.members[person] for person in self._voters)
        until = self.state.absence_corrected_at
        return {m.line.id: at for m in voters if not m.line.exempt and (at := until(m))}

    def count_at(self, step: Step) -> Headcount:
        """Returns the headcount after a step; nobody is counted before the roll call ends."""
        return self.corrected(step.count or Headcount(step.at, frozenset(), 0, 1), step.at)

    @property
    def lacks_quorum_now(self) -> bool:
        counts = self.state.history.counts
        return bool(counts) and not self.corrected(counts[-1], counts[-1].at).quorate

    @cached_property
    def without_quorum(self) -> list[Period]:
        """Working time without the quorum, from the opening to the approval of the minutes."""
        counts = self.state.history.counts
        periods = self._too_few_until(self.business_ended_at)
        # The documents of earlier laws were sealed with the time after the roll call alone.
        if counts and self.state.convened.under_law(5):
            periods = merged([*self._too_few_before(counts[0]), *periods])
        return within(periods, self.working)

    @cached_property
    def minutes_without_quorum(self) -> int:
        """The working minutes that do not count towards the session's length, from law 5 on.

        The time for reconnecting after the server's own outage does count.
        """
        if not self.state.convened.under_law(5):
            return 0
        closing_time = within(self.working, [Period(self.business_ended_at, self.ended_at)])
        closing_periods = within(self._too_few_until(self.ended_at), closing_time)
        periods = [*self.without_quorum, *(p for p in closing_periods if duration([p]) >= BRIEF)]
        restarts = merged(Period(end, end + BRIEF) for _, end in self.state.history.outages)
        return whole_minutes(without(merged([*periods, *self._before_quorum_on_record]), restarts))

    @cached_property
    def late_quorum_at(self) -> datetime | None:
        """The end of the first minutes that do not count, because the quorum in them is unknown.

        That is when a long roll call first showed the quorum, or else when a late one began.
        """
        counts = self.state.history.counts
        roll_starts = self.steps(events.RollCallStarted)
        if not (counts and roll_starts and self.state.convened.under_law(5)):
            return None
        roll = counts[0]
        at = first_on_record(self.state, self._voters_whereabouts, roll.needed, roll.at)
        waited_until = min(at, roll_starts[0].at)
        for period in (Period(waited_until, at), Period(self.opened_at, waited_until)):
            is_long = duration(within(self.working, [period])) > self._roll_call_limit
            if is_long and without(self._working_until(period.end), self.without_quorum):
                return period.end
        return None

    @property
    def is_roll_call_late(self) -> bool:
        """Whether `late_quorum_at` ends the wait for the roll call, and not a long roll call."""
        at = self.late_quorum_at
        return at is not None and at <= self.steps(events.RollCallStarted)[0].at

    @property
    def _roll_call_limit(self) -> timedelta:
        return self._limit("opening.roll_call_minutes")

    @property
    def _before_quorum_on_record(self) -> list[Period]:
        return self._working_until(self.late_quorum_at) if self.late_quorum_at else []

    def _working_until(self, end: datetime) -> list[Period]:
        return within(self.working, [Period(self.opened_at, end)])

    @property
    def has_late_marks(self) -> bool:
        """Whether somebody counts from the opening whom the roll call marked long after it."""
        members = (m for m in self.state.members.values() if not self.state.came_late(m))
        marks = filter(None, map(marked_in_room_at, members))
        return any(at - self.opened_at > self._roll_call_limit for at in marks)

    def _too_few_until(self, end: datetime) -> list[Period]:
        counts = self.state.history.counts
        changes = ((count.at, not self.corrected(count, count.at).quorate) for count in counts)
        return while_true(changes, end)

    def _too_few_before(self, roll: Headcount) -> list[Period]:
        return too_few_there(list(self._voters_whereabouts.values()), roll.needed, roll.at)

    @cached_property
    def _voters_whereabouts(self) -> dict[str, list[Span]]:
        voters = {*base_now(self.state).members, *self._voters}
        return {person: self.whereabouts(person) for person in voters}

    @cached_property
    def quorum_lost(self) -> list[Period]:
        """The periods without the quorum that reconnecting after a restart does not explain."""
        return [period for period in self.without_quorum if not self._is_rejoining(period)]

    def _is_rejoining(self, period: Period) -> bool:
        # Whoever is still to be checked in has no absence that would show their reconnection.
        is_in_roll_call = period.start < self.state.history.counts[0].at
        if is_in_roll_call and self.is_restart_gap(period):
            return True
        return not without([period], self._reconnections)

    @property
    def rejoining(self) -> list[Period]:
        """The periods without the quorum in which voters were reconnecting after a restart."""
        return without(self.without_quorum, self.quorum_lost)

    @property
    def rejoining_to_note(self) -> list[Period]:
        """Those that are points. Every restart is followed by some seconds without the quorum."""
        return [p for p in self.rejoining if whole_minutes([p]) or self.votes_during(p)]

    @property
    def lowest_count(self) -> Headcount | None:
        """The fewest voters present at work, from the roll call to the approval of the minutes.

        If the record states an outage, the time for reconnecting is left out too.
        """
        counts = self.state.history.counts
        end = self.business_ended_at
        spans = pairwise((*(min(count.at, end) for count in counts), end))
        periods = zip(counts, (Period(*span) for span in spans), strict=True)
        counted_periods = (
            without(self.working, self._reconnections) if self.outages else self.working
        )
        working_counts = [
            count for count, period in periods if duration(within([period], counted_periods))
        ]
        corrected_counts = (
            self.corrected(count, count.at) for count in working_counts or counts[:1]
        )
        return min(corrected_counts, key=lambda count: count.present - count.needed, default=None)

    @cached_property
    def votes(self) -> dict[str, Vote]:
        """The votes by motion, in the order in which they were opened."""
        motions = sorted(self.state.motions.values(), key=lambda motion: motion.opened_seq)
        steps = self.steps(events.VoteOpened, events.VoteClosed, events.VoteVoided)
        return {m.id: self._vote(m, steps) for m in motions if m.opened_at}

    def _vote(self, motion: Motion, steps: list[Step]) -> Vote:
        opening, *later_steps = (step for step in steps if step.seq >= motion.opened_seq)
        at_close = self.count_at(later_steps[0] if later_steps else opening)
        opening_voters = self.count_at(opening).voters
        closing_voters = at_close.voters
        absent_voters = left_out(motion, Exclusion.ABSENT)  # they get no ballot when they return
        base = (*(motion.base.members if motion.base else ()), *absent_voters)
        closing_voters = closing_voters - set(absent_voters)
        ballot_casters = (
            motion.counting.voters if motion.on_paper else set(filter(motion.has_voted, base))
        )
        not_cast = tuple(person for person in base if person not in ballot_casters)
        away_voters = tuple(person for person in not_cast if person not in closing_voters)
        period = Period(opening.at, later_steps[0].at if later_steps else self.state.time)
        joined_count = len(set(base) - opening_voters - set(away_voters))
        present_count = len(opening_voters.intersection(base))
        return Vote(
            motion=motion,
            period=period,
            present=present_count,
            joined=joined_count,
            away=away_voters,
            not_cast=not_cast,
            base=len(base),
            at_close=at_close,
            missing=tuple(missing_ballots(self.state, motion, period.end)),
        )

    @cached_property
    def vote_periods(self) -> dict[str, Period]:
        return {motion: vote.period for motion, vote in self.votes.items()}

    def votes_during(self, period: Period) -> list[Vote]:
        return [vote for vote in self.votes.values() if vote.period.overlaps(period)]

    # People

    def whereabouts(self, person: str) -> list[Span]:
        """Where a member or guest was, from the opening to the end of the work."""
        if person not in self._whereabouts:
            self._whereabouts[person] = whereabouts(self.state, person, self.ended_at)
        return self._whereabouts[person]

    def is_connected_uncalled(self, person: Person) -> bool:
        """Whether a member had connected or rung, and the roll call stopped before their turn."""
        if self.state.roll_at or person.member.attendance is not Attendance.EXPECTED:
            return False
        causes = {span.cause for span in self.whereabouts(person.id)}
        return bool(causes & {"awaiting_check_in", "awaiting_admission"})

    def waited_uncalled(self, person: Person) -> bool:
        """Whether a member asked to take part, and the sitting ended before their turn came."""
        if self.running or self.state.roll_at or not self.state.convened.under_law(5):
            return False
        is_uncalled = person.member.attendance is Attendance.EXPECTED
        return is_uncalled and bool(person.stays_after_end or self._attempts(person))

    @cached_property
    def people(self) -> dict[str, Person]:
        """Everybody on the roster, in its order."""
        return {person: self.person(member) for person, member in self.state.members.items()}

    def person(self, member: Member) -> Person:
        return replace(
            self._with_waits(self._without_waits(member)),
            is_ahead_of_summons=self.ended_ahead,
            was_server_down=may_have_kept_out(self.state),
            is_recess_only=self._is_recess_only(member),
        )

    def _is_recess_only(self, member: Member) -> bool:
        if not self.recesses or (self.running and member.present):
            return False
        end = self.ended_at
        stays = [
            Period(stay.start, min(stay.end or end, end))
            for stay in member.intervals
            if stay.start < end
        ]
        return bool(duration(stays)) and not duration(without(stays, self.recesses))

    @cached_property
    def expected(self) -> list[Person]:
        return [person for person in self.people.values() if person.expected]

    @cached_property
    def attendees(self) -> list[Person]:
        """The cell's own members who were present at any time."""
        return [person for person in self.expected if person.attended]

    @cached_property
    def partly_present(self) -> list[Person]:
        """The attendees who missed a vote, or more than a moment of work before the approval.

        Nothing before the summoned time counts.
        """
        due_work = self.working
        if self.state.convened.under_law(5) and self.opened_at < self.state.starts_at:
            due_work = without(due_work, [Period(self.opened_at, self.state.starts_at)])
        work = within(due_work, [Period(self.opened_at, self.business_ended_at)])

        def has_missed_much(person: Person) -> bool:
            absences = [away for away in person.absences if not self.is_before_summons(away.period)]
            lost_time = duration(within((absence.period for absence in absences), work))
            missed_votes = (self.vote_periods[vote] for away in absences for vote in away.missed)
            has_missed_vote = not all(map(self.is_before_summons, missed_votes))
            has_dropped_often = self._add_up(within(person.reconnects, due_work))
            return lost_time >= BRIEF or has_missed_vote or has_dropped_often

        return list(filter(has_missed_much, self.attendees))

    @property
    def missed_early_opening(self) -> list[Person]:
        """Those without an excuse who were not there when the session opened before its time."""
        if not self.state.opened_well_ahead:
            return []

        def is_from_opening(absence: Absence) -> bool:
            return absence.period.start == self.opened_at

        return [
            person
            for person in self.expected
            if not person.excused
            and (not person.attended or any(map(is_from_opening, person.absences)))
        ]

    def is_before_summons(self, period: Period) -> bool:
        """Whether the period was over by the summoned time, so that it marks nobody."""
        # Before law 5, no point states the early opening.
        return self.state.convened.under_law(5) and period.end <= self.state.starts_at

    def came_in_time(self, absence: Absence) -> bool:
        """Whether this is an arrival after an early opening, and by the summoned time."""
        return absence.cause == "late" and self.is_before_summons(absence.period)

    def absences_to_note(self, person: Person) -> list[Absence]:
        """Returns the member's absences that are points of the report and the verdict."""
        return [
            absence
            for absence in filter(self.before_approval, person.stated_absences)
            # An exclusion is the chair's act, and a point at any time.
            if absence.cause in ("removed", "barred") or not self.is_before_summons(absence.period)
        ]

    def before_approval(self, absence: Absence) -> bool:
        return self.approval is None or absence.period.start <= self.approval.at

    @cached_property
    def speakers(self) -> set[str]:
        """The attendees who have an opinion on record."""
        speaker_ids = {opinion.person for opinion in opinions(self.state)}
        return {
            p for p, member in self.state.members.items() if member.attended and p in speaker_ids
        }

    def _without_waits(self, member: Member) -> Person:
        if member.attended and member.intervals[0].start > self.ended_at:  # the room was left open
            last_status = [
                member.statuses[0],
                *(s for s in member.statuses if s.at <= self.ended_at),
            ][-1]
            member = replace(member, attendance=last_status.attendance, reason=last_status.reason)
            return Person(replace(member, intervals=()), 0, (), ())
        every_absence = list(self._absences(member))
        absences = tuple(
            absence
            for absence in every_absence
            if self._is_worth_mentioning(member.line.id, absence)
        )
        short_periods = tuple(
            a.period
            for a in every_absence
            if a not in absences and self.before_approval(a) and not self._is_due_to_restart(a)
        )
        reconnects = short_periods if self._add_up(within(short_periods, self.working)) else ()
        closing_losses = tuple(
            a for a in every_absence if a not in absences and self._is_closing_loss(a)
        )
        away_periods = merged([*(a.period for a in (*absences, *closing_losses)), *reconnects])
        minutes = whole_minutes(without(self.working, away_periods)) * member.attended
        return Person(member, minutes, absences, reconnects, closing_losses=closing_losses)

    def _add_up(self, short_losses: list[Period]) -> bool:
        """Whether a member's short losses of connection are long enough together to be stated."""
        return duration(short_losses) >= self._limit("absence.short_losses_minutes")

    def _is_due_to_restart(self, absence: Absence) -> bool:
        # The documents of earlier laws were sealed with these as the member's own.
        is_reconnecting = self.state.convened.under_law(5) and self.is_reconnection(absence)
        return absence.by_outage or is_reconnecting

    def is_restart_gap(self, period: Period) -> bool:
        """Whether a link was lacking only in the time for reconnecting after a restart."""
        return self.state.convened.under_law(5) and is_within_restart(self.state, period)

    def _is_closing_loss(self, absence: Absence) -> bool:
        # The documents of earlier laws were sealed without these.
        if self.before_approval(absence) or not self.state.convened.under_law(5):
            return False
        return duration(within([absence.period], self.working)) >= BRIEF

    def _with_waits(self, person: Person) -> Person:
        # Before law 5, a member who was never counted was absent like any other.
        if not self.state.convened.under_law(5) or (person.attended and not person.absences):
            return replace(person, stated_absences=person.absences)
        if not person.attended:
            is_uncalled = person.member.attendance is Attendance.EXPECTED
            attempts = (
                self._requests_in_roll_call(person) if is_uncalled else self._attempts(person)
            )
            came_after_end = None if attempts else self._arrival_after_approval(person.id)
            # Whoever first comes after the approval stays absent.
            stays = self._stays_after_end(person.id) if attempts or not self.approval else ()
            if stays:  # the moment that any check-in takes is no wait
                attempts = tuple(wait for wait in attempts if not _is_check_in(wait, stays[0]))
            return replace(
                person, waits=attempts, came_after_end=came_after_end, stays_after_end=stays
            )
        spans = self.whereabouts(person.id)
        # Those who were there at the opening lost nothing by its delay.
        if person.absences[0].cause == "late":
            spans = [*before_opening(self.state, person.id), *spans]
        missed_votes = [
            vote.period
            for vote in self.votes.values()
            if person.id in vote.not_cast and person.id not in vote.those("late")
        ]
        waits = attendees_waits(person.member, spans, missed_votes, self.business_ended_at)
        absences = stated_absences(self.state, person.absences, waits, spans, self.vote_periods)
        return replace(
            person, waits=waits, stated_absences=tuple(joined_absences(self.state, absences))
        )

    def _stays_after_end(self, person: str) -> tuple[Period, ...]:
        stays = self.state.members[person].intervals
        return tuple(Period(stay.start, stay.end or self._attempts_until) for stay in stays)

    def _attempts(self, person: Person) -> tuple[Wait, ...]:
        """A member may be kept out after the work has ended, while nobody presides."""
        stays = self.state.members[person.id].intervals
        end = stays[0].start if stays else self._attempts_until
        spans = [*before_opening(self.state, person.id), *whereabouts(self.state, person.id, end)]
        is_approved = self.approval is not None
        votes = self.vote_periods.values()
        return attempts_to_attend(spans, votes, self.business_ended_at, is_approved, end)

    def _requests_in_roll_call(self, person: Person) -> tuple[Wait, ...]:
        """Returns the unanswered calls and recoveries of a roll call that never ended."""
        if not self.waited_uncalled(person):
            return ()
        return tuple(wait for wait in self._attempts(person) if is_deliberate(wait))

    def _arrival_after_approval(self, person: str) -> datetime | None:
        if self.approval is None:
            return None
        spans = whereabouts(self.state, person, self._attempts_until)
        return first_arrival(spans, self.approval.at)

    def _absences(self, member: Member) -> Iterator[Absence]:
        def has_missed_vote(vote: Vote, absence_period: Period) -> bool:
            # The documents of earlier laws were sealed with the judgement below.
            if self.state.convened.under_law(5):
                was_there = vote.those("silent", "remote", "late_drop")
                excused_voters = left_out(vote.motion, Exclusion.EXCUSED_THROUGHOUT)
                without_ballot = (*vote.not_cast, *excused_voters)
                return member.line.id in without_ballot and member.line.id not in was_there
            gets_ballot = not vote.motion.on_paper or member.place is Place.IN_ROOM
            was_mostly_away = 2 * duration(within([absence_period], [vote.period])) > duration(
                [vote.period]
            )
            return member.line.id in (
                vote.not_cast if gets_ballot and was_mostly_away else vote.away
            )

        for absence in all_absences(self.state, member, self.ended_at):
            # The passage on the vote names our outage as the cause, and not the member's line.
            if self.state.convened.under_law(5) and is_reconnection(self.state, absence):
                yield with_explanation(member, absence)
                continue
            # The documents of earlier laws were sealed without this cause.
            is_noted = self.state.convened.under_law(5)
            noted = with_outage_noted(self.state, member, absence) if is_noted else absence
            decided_votes = (
                vote for vote in self.votes_during(absence.period) if vote.motion.result
            )
            missed_motions = tuple(
                vote.motion.id for vote in decided_votes if has_missed_vote(vote, absence.period)
            )
            explained = with_explanation(member, absence)
            yield replace(explained if explained.explained else noted, missed=missed_motions)

    def _is_worth_mentioning(self, person: str, absence: Absence) -> bool:
        """Whether to mention an absence. One that was read out stays mentioned."""
        if absence.cause != "disconnected" or absence.explained:
            return True
        # A new reading need not repeat what the one before it said.
        period = absence.period
        last_reading = [] if self.running else self.steps(events.MinutesRead)[-1:]
        moments = [*last_reading, self.approval] if self.approval else last_reading
        if absence.missed or any(period.start <= step.at <= period.end for step in moments):
            return True
        if self.approval and period.start >= self.approval.at:
            return False
        if (absence.lasting and self.running) or duration(within([period], self.working)) >= BRIEF:
            return True
        cost_quorum = person in self._voters and any(map(period.overlaps, self.without_quorum))
        is_back_after_outage = absence.by_outage and not absence.lasting
        return cost_quorum and not (is_back_after_outage or self.is_reconnection(absence))

    @cached_property
    def hall_outages(self) -> list[Period]:
        """When the hall had no link to those who attended remotely."""
        # `hall_link` alternates between the times at which the link was lost and restored.
        changes = ((at, n % 2 == 0) for n, at in enumerate(self.state.history.hall_link))
        gaps = (gap for gap in while_true(changes, self.ended_at) if not self.is_restart_gap(gap))
        outages = within(gaps, self.working)
        return [
            outage for outage in outages if duration([outage]) >= BRIEF or self.votes_during(outage)
        ]

    # Recording

    def recorded(self, medium: events.Medium) -> list[Period]:
        """The working time for which the recorder confirmed this medium; none before law 4."""
        return within(confirmed_periods(self.state, medium, self.ended_at), self.working)


def _is_check_in(wait: Wait, stay: Period) -> bool:
    return wait.period.end == stay.start and duration([wait.period]) < BRIEF


def confirmed_periods(state: State, medium: events.Medium, end: datetime) -> list[Period]:
    """Returns when the recorder ran, and its last checkpoint named this medium."""
    changes = ((at, medium in media) for at, media in state.history.media)
    gaps = [Period(gap.start, gap.end or end) for gap in state.recorder.gaps]
    return without(while_true(changes, end), gaps)
