"""What happened in a session: attendance, quorum, votes, recorded time and the end."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from functools import cached_property

from pydantic_core import core_schema

from server.base.times import VIETNAM, from_text, to_text
from server.session.log import events
from server.session.log.history import Headcount, Step
from server.session.log.state import Member, Motion, State
from server.session.record.people import Absence, Person, all_absences, with_distinct_names
from server.session.record.periods import (
    Period,
    duration,
    while_true,
    whole_minutes,
    within,
    without,
)

BRIEF = timedelta(minutes=2)  # a shorter interruption is mentioned only if it cost something
CLOSING_WORDS = timedelta(minutes=15)  # a later close was forgotten, and does not add time
_ENDING = (events.FloorEnded, events.VoteVoided, events.Abandoned, events.Closed)


@dataclass(frozen=True, slots=True)
class Vote:
    """A vote that was opened. `away` are the voters who were present at no time of it."""

    motion: Motion
    period: Period
    away: tuple[str, ...]
    not_cast: tuple[str, ...]  # they, and those who were present and did not vote

    @property
    def base(self) -> int:
        return self.motion.base.size if self.motion.base else 0

    @property
    def present(self) -> int:
        return self.base - len(self.away)


class SessionRecord:
    """The record of an opened session of any law, up to its end or its last entry."""

    def __init__(self, state: State) -> None:
        assert state.opened_at is not None
        self.state, self.opened_at = with_distinct_names(state), state.opened_at
        self.logged = state  # with the names as the roster has them
        self.running = state.ended_at is None

    @classmethod
    def __get_pydantic_core_schema__(cls, *_: object) -> core_schema.CoreSchema:
        return core_schema.is_instance_schema(cls)

    def steps(self, *kinds: type) -> list[Step]:
        return [step for step in self.state.history.steps if isinstance(step.event, kinds)]

    # Time

    @property
    def day(self) -> date:
        """The day on which the cell really met."""
        return self.opened_at.astimezone(VIETNAM).date()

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
        acts = (
            step.at
            for step in state.history.steps
            if step.actor in state.members
            and not isinstance(step.event, (*_ENDING, events.Left, events.ChairAsked))
        )
        if self.approval is None:
            since = state.leaderless_since
            return max([from_text(since), *acts]) if since else state.ended_at
        end = self.approval.at
        for at in (*acts, *([] if state.leaderless_since else [state.ended_at])):
            if end < at <= end + CLOSING_WORDS:
                end = at
        return end

    @cached_property
    def recesses(self) -> list[Period]:
        end = self.ended_at
        begun = (pause for pause in self.state.recesses if pause.start <= end)
        return [Period(pause.start, min(pause.end or end, end)) for pause in begun]

    @cached_property
    def working(self) -> list[Period]:
        return without([Period(self.opened_at, self.ended_at)], self.recesses)

    @property
    def minutes(self) -> int:
        return whole_minutes(self.working)

    # Quorum and votes

    def corrected(self, count: Headcount, at: datetime) -> Headcount:
        """Returns a headcount without those who turned out to have been entered by mistake."""
        wrong = {p for p, period in self.state.struck if period.start <= at < (period.end or at)}
        return replace(count, voters=count.voters - wrong)

    def count_at(self, step: Step) -> Headcount:
        assert step.count is not None
        return self.corrected(step.count, step.at)

    @cached_property
    def without_quorum(self) -> list[Period]:
        """Working time without the quorum, from the roll call to the approval of the minutes."""
        counts = self.state.history.counts
        changes = ((count.at, not self.corrected(count, count.at).quorate) for count in counts)
        end = self.approval.at if self.approval else self.ended_at
        return within(while_true(changes, end), self.working)

    @cached_property
    def votes(self) -> dict[str, Vote]:
        """The votes by motion, in the order in which they were opened."""
        motions = sorted(self.state.motions.values(), key=lambda motion: motion.opened_seq)
        return {m.id: self._vote(m, m.opened_at) for m in motions if m.opened_at}

    def _vote(self, motion: Motion, start: datetime) -> Vote:
        voided = (step.at for step in self.steps(events.VoteVoided) if step.seq > motion.opened_seq)
        end = motion.closed_at or next(voided, self.state.time)
        not_cast = tuple(
            person
            for person in (motion.base.members if motion.base else ())
            if not (
                person in motion.counting.voters if motion.on_paper else motion.has_voted(person)
            )
        )
        opening = next(s for s in self.steps(events.VoteOpened) if s.seq == motion.opened_seq)
        there = self.count_at(opening).voters if opening.count else frozenset()
        away = tuple(
            person
            for person in not_cast
            if person not in there
            and not any(
                stay.start <= end and (stay.end is None or stay.end > start)
                for stay in self.state.members[person].intervals
            )
        )
        return Vote(motion, Period(start, end), away, not_cast)

    def votes_during(self, *periods: Period) -> list[Vote]:
        return [vote for vote in self.votes.values() if any(map(vote.period.overlaps, periods))]

    # People

    @cached_property
    def people(self) -> dict[str, Person]:
        """Everybody on the roster, in its order."""
        return {person: self._person(member) for person, member in self.state.members.items()}

    @property
    def expected(self) -> list[Person]:
        return [person for person in self.people.values() if person.expected]

    @property
    def attendees(self) -> list[Person]:
        """The cell's own members who were present at any time."""
        return [person for person in self.expected if person.attended]

    @property
    def partly_present(self) -> list[Person]:
        """The attendees who missed some of the work before the minutes were approved."""
        end = self.approval.at if self.approval else self.ended_at
        return [p for p in self.attendees if any(a.period.start <= end for a in p.absences)]

    @cached_property
    def speakers(self) -> set[str]:
        """Those who had the floor, or whose words were noted, as they are in a hall."""
        notes = (note for note in self.state.notes if note.kind not in ("task", "conclusion"))
        spoke = {note.person for note in notes} | {turn.person for turn in self.state.turns}
        return {p for p, member in self.state.members.items() if member.attended and p in spoke}

    def _person(self, member: Member) -> Person:
        absences = tuple(self._absences(member))
        present = without(self.working, [absence.period for absence in absences])
        return Person(member, whole_minutes(present) if member.attended else 0, absences)

    def _absences(self, member: Member) -> Iterator[Absence]:
        person = member.line.id
        for absence in all_absences(self.state, member, self.ended_at):
            decided = (vote for vote in self.votes_during(absence.period) if vote.motion.result)
            missed = tuple(vote.motion.id for vote in decided if person in vote.not_cast)
            stated = replace(absence, missed=missed)
            if why := member.explanations.get(to_text(absence.period.start)):
                stated = replace(stated, cause=why.cause, reason=why.reason, explained=True)
            if stated.cause != "disconnected" or stated.explained or self._matters(person, stated):
                yield stated

    def _matters(self, person: str, lost: Absence) -> bool:
        """Whether to mention a lost connection. One that was read out stays mentioned."""
        period, read = lost.period, self.steps(events.MinutesRead)[-1:]
        moments = [*read, self.approval] if self.approval else read
        if lost.missed or any(period.start <= step.at <= period.end for step in moments):
            return True
        if self.approval and period.start >= self.approval.at:
            return False
        if (lost.lasting and self.running) or duration(within([period], self.working)) >= BRIEF:
            return True
        is_voter = any(person in count.voters for count in self.state.history.counts)
        return is_voter and any(map(period.overlaps, self.without_quorum))

    @cached_property
    def hall_outages(self) -> list[Period]:
        """When the hall had no link to those who attended remotely."""
        changes = ((at, n % 2 == 0) for n, at in enumerate(self.state.history.hall_link))
        outages = within(while_true(changes, self.ended_at), self.working)
        return [lost for lost in outages if duration([lost]) >= BRIEF or self.votes_during(lost)]

    # Recording

    def recorded(self, medium: events.Medium) -> list[Period]:
        """The working time for which the recorder confirmed this medium; none before law 4."""
        end = self.ended_at
        changes = ((at, medium in media) for at, media in self.state.history.media)
        gaps = [Period(gap.start, gap.end or end) for gap in self.state.recorder.gaps]
        return without(within(while_true(changes, end), self.working), gaps)
