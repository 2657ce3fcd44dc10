"""Why a voter has no ballot. Each such voter has exactly one outcome in a vote."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Literal, get_args

from server.session.log.sites import site_of
from server.session.log.state import Motion, Place, State
from server.session.log.telephone_hold import was_barred_at
from server.session.record.periods import Period, duration, within
from server.session.record.restarts import is_lost_in, is_unlinked_since_outage
from server.session.record.whereabouts import REQUESTS, Span, periods_of, span_at, whereabouts
from voting.electorate import Exclusion

# The voter lacked the fair time with a link. `late_drop`: the loss was logged just after the close.
# `barred_call`: the call was on hold because callers may not hear the matter.
# `late`: the voter first connected with less than the fair time left, and has been checked in.
Hindrance = Literal[
    "disconnected",
    "outage",
    "on_hold",
    "barred_call",
    "waiting",
    "recovery",
    "late_drop",
    "no_time",
    "late",
    "site_cut_off",
]
# `silent` could have voted. `remote` attended online, where no ballot paper is handed out.
Outcome = Hindrance | Literal["silent", "remote", "left", "absent"]
HINDRANCES: tuple[Hindrance, ...] = get_args(Hindrance)
_AWAITING_ROLL = ("unreached", "site_cut_off")


@dataclass(frozen=True, slots=True)
class MissingBallot:
    person: str
    outcome: Outcome
    fair_at: datetime | None = None  # if present: when they will have had the fair time
    stopped_waiting: bool = False  # their wait ended before the close, and they were not counted

    @property
    def hindered(self) -> bool:
        return self.outcome in HINDRANCES

    @property
    def waits(self) -> bool:
        """Whether the voter asks to take part, and is not counted yet."""
        is_uncounted = self.outcome in ("waiting", "recovery") and self.fair_at is None
        return is_uncounted and not self.stopped_waiting


def fair_time(state: State) -> timedelta:
    return timedelta(seconds=state.rules.number("vote.fair_seconds"))


def missing_ballots(state: State, motion: Motion, end: datetime) -> list[MissingBallot]:
    """Returns the voters without a ballot, for a vote that ended or would end at `end`."""
    if motion.base is None or motion.opened_at is None:
        return []
    voting = Period(motion.opened_at, end)
    has_voted = motion.counting.voters.__contains__ if motion.on_paper else motion.has_voted
    non_voters = [person for person in motion.base.members if not has_voted(person)]
    # Where the majority is of those present, whoever misses the opening gets no ballot.
    absent_voters = [person for person, why in motion.base.excluded if why is Exclusion.ABSENT]
    opening = Period(motion.opened_at, motion.opened_at)
    missing = [
        *(_missing_ballot(state, motion, person, voting) for person in non_voters),
        *(_missing_ballot(state, motion, person, opening) for person in absent_voters),
    ]
    return [
        replace(row, outcome="barred_call")
        if row.outcome == "on_hold" and was_barred_at(state, motion)
        else row
        for row in missing
    ]


def missing_from_count(state: State, motion: Motion, end: datetime) -> list[MissingBallot]:
    """Returns the missing ballots that the count waits for: in its base, and not on paper."""
    if motion.base is None or motion.on_paper:
        return []
    return [row for row in missing_ballots(state, motion, end) if row.person in motion.base]


def kept_from_voting(state: State, motion: Motion, now: datetime) -> list[MissingBallot]:
    """Returns those whom a lost link or a wait would cost their ballot if the vote closed now."""
    missing = missing_from_count(state, motion, now)
    return [row for row in missing if row.hindered and row.outcome != "no_time"]


def _missing_ballot(state: State, motion: Motion, person: str, voting: Period) -> MissingBallot:
    noticed_by = voting.end + timedelta(seconds=state.rules.number("vote.drop_noticed_seconds"))
    # A lost link may be noted as leaving at any later time.
    spans = whereabouts(state, person, max(noticed_by, state.time))
    at_close = span_at(spans, voting.end)
    assert at_close is not None
    stays = [stay for stay in periods_of(spans, "present") if stay.start <= voting.end]
    was_there = any(stay.end > voting.start for stay in stays)
    if not was_there and (kept_out := _kept_out(state, person, spans, at_close, voting)):
        return kept_out
    if at_close.presence == "absent":
        return MissingBallot(person, "left" if was_there else "absent")
    is_online = _last_place(state, person, voting.end) is Place.REMOTE
    is_barred = _hindrance(at_close) == "on_hold" and was_barred_at(state, motion)
    if motion.on_paper and is_online and not is_barred and state.convened.under_law(5):
        return MissingBallot(person, "remote")  # with a link or without
    if at_close.presence != "present":
        is_outage = _lost_to_outage(state, stays, voting) and at_close.presence == "unreachable"
        return MissingBallot(person, "outage" if is_outage else _hindrance(at_close))
    if state.convened.under_law(5) and _was_missed_by_roll(state, person, voting):
        return MissingBallot(person, "waiting", stopped_waiting=True)
    if motion.on_paper:
        return MissingBallot(person, "remote")
    # Somebody in the hall stays present without its link or the server, but cannot be counted.
    hall_changes = _hall_link_changes(state, person, voting.end)
    if len(hall_changes) % 2 == 1:
        return MissingBallot(person, "disconnected")
    restarts = [back for _, back in state.history.outages if back <= voting.end]
    linked_since = max(voting.start, stays[-1].start, *restarts, *hall_changes)
    fair_at = linked_since + fair_time(state)
    if fair_at <= voting.end:
        drop_times = (span.period.start for span in spans if _is_drop(span))
        has_dropped = any(voting.end < at < noticed_by for at in drop_times)
        return MissingBallot(person, "late_drop" if has_dropped else "silent", fair_at)
    if linked_since == voting.start:
        return MissingBallot(person, "no_time", fair_at)
    if linked_since in restarts or _lost_to_outage(state, stays, voting):
        return MissingBallot(person, "outage", fair_at)
    if linked_since in hall_changes:
        return MissingBallot(person, "disconnected", fair_at)
    before_return = next(span for span in spans if span.period.end == linked_since)
    if _came_too_late(state, spans, before_return, voting):
        return MissingBallot(person, "late", fair_at)
    return MissingBallot(person, _hindrance(before_return), fair_at)


def _kept_out(
    state: State, person: str, spans: Sequence[Span], at_close: Span, voting: Period
) -> MissingBallot | None:
    """Returns the outcome of a voter who tried to take part, and was never present in the vote."""
    if not state.convened.under_law(5):
        return None
    if _stopped_waiting(spans, at_close, voting):
        return MissingBallot(person, "waiting", stopped_waiting=True)
    if _hung_up_on_hold(spans, at_close, voting):
        return MissingBallot(person, "on_hold")
    is_still_to_come = at_close.cause in ("never_came", "late") and not state.convened.one_room
    if is_still_to_come and is_unlinked_since_outage(state, state.members[person], voting.end):
        return MissingBallot(person, "outage")
    return None


def _last_place(state: State, person: str, at: datetime) -> Place | None:
    arrivals = reversed(state.members[person].arrivals)
    return next((arrival.place for arrival in arrivals if arrival.at <= at), None)


def _was_missed_by_roll(state: State, person: str, voting: Period) -> bool:
    """Whether a correction of the roll shows the voter present, but came too late for the vote."""
    member = state.members[person]
    last_chance = max(voting.start, voting.end - fair_time(state))
    return member.was_missed_by_roll and member.arrivals[0].at > last_chance


def _stopped_waiting(spans: Sequence[Span], at_close: Span, voting: Period) -> bool:
    """Whether the voter asked to take part during the vote, and is away or unlinked at its end."""
    causes = (span.cause for span in spans if span.period.overlaps(voting))
    has_waited = any(cause in (*REQUESTS, *_AWAITING_ROLL) for cause in causes)
    return has_waited and (at_close.presence == "absent" or at_close.cause == "disconnected")


def _hung_up_on_hold(spans: Sequence[Span], at_close: Span, voting: Period) -> bool:
    """Whether the voter's call was on hold during the vote, and they are away at its end."""
    was_held = any(span.cause == "on_hold" and span.period.overlaps(voting) for span in spans)
    return was_held and at_close.presence == "absent"


def _came_too_late(state: State, spans: Sequence[Span], wait: Span, voting: Period) -> bool:
    """Whether a latecomer would have lacked the fair time even without a wait for the check-in."""
    earlier_spans = spans[: spans.index(wait)]
    is_first_link = all(span.cause == "late" for span in earlier_spans)
    last_chance = max(voting.start, voting.end - fair_time(state))
    return wait.cause == "awaiting_check_in" and is_first_link and wait.period.start > last_chance


def _hall_link_changes(state: State, person: str, end: datetime) -> list[datetime]:
    """When the chair's hall lost and regained its link, alternately, if the person sits there."""
    if _last_place(state, person, end) is not Place.IN_ROOM:
        return []
    chair = next(step.chair for step in reversed(state.history.steps) if step.at <= end)
    if site_of(state, person) != site_of(state, chair):  # the members of other sites drop out
        return []
    return [at for at in state.history.hall_link if at <= end]


def _lost_to_outage(state: State, stays: Sequence[Period], voting: Period) -> bool:
    """Whether the voter was there when the server stopped, and has lacked the fair time since."""
    outages = [Period(*outage) for outage in state.history.outages]
    outage = next((outage for outage in reversed(outages) if outage.overlaps(voting)), None)
    if outage is None or not any(stay.start <= outage.start <= stay.end for stay in stays):
        return False
    losses = (stay.end for stay in stays if outage.end <= stay.end <= voting.end)
    has_own_loss = not all(is_lost_in(state, outage, lost_at) for lost_at in losses)
    # The documents of earlier laws were sealed with the outage as the cause of these too.
    if has_own_loss and state.convened.under_law(5):
        return False
    return duration(within(stays, [Period(outage.end, voting.end)])) < fair_time(state)


def _is_drop(span: Span) -> bool:
    return (span.presence, span.source) == ("unreachable", "device")


def _hindrance(span: Span) -> Hindrance:
    if span.source == "outage":
        return "outage"
    if span.cause in ("on_hold", "call_ended"):
        return "on_hold"
    if span.cause == "site_cut_off":
        return "site_cut_off"
    if span.cause == "awaiting_recovery":
        return "recovery"
    if span.presence == "waiting":
        return "waiting"
    return "disconnected" if span.presence == "unreachable" else "no_time"
