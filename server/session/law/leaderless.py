"""Ends a session that has nobody to chair it. It is closed if its minutes were approved.

A session is leaderless while nobody entitled to the chair attends. Two timeouts run
from the moment when the last such person was disconnected: after the first the session
secretary may end the session, after the second the application ends it, unless it is
still in use. Both are rules stored in the log; a log from before these rules has neither.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from math import ceil

from server.base.texts import say
from server.base.times import clock_vi, date_vi, hour_vi, to_text
from server.session.law.agenda import end_turn
from server.session.law.chair import answer_due, chair_away_since
from server.session.law.closing import closing_events, void_pending_vote
from server.session.law.context import CommandContext, Events, require_here
from server.session.law.idleness import idle_close_at, last_used_at
from server.session.law.refusal import Unlawful
from server.session.law.requests import Reason
from server.session.log.events import Abandoned
from server.session.log.stages import ENDED, GATHERING, RUNNING, Stage
from server.session.log.state import State
from voting.errors import RuleMissing
from voting.translatable import join

TIMED_STAGES = RUNNING | {Stage.WAITING}
STILL_IN_USE = timedelta(minutes=30)  # after the last use, whoever is missing
REHEARSAL_LENGTH = timedelta(hours=2)  # unless it is still in use


@dataclass(frozen=True, slots=True)
class LeaderlessDeadlines:
    """When a session lost its last chair, when its secretary may end it, and when it times out."""

    since: datetime
    secretary_at: datetime
    ends_at: datetime


def entitled_to_chair(state: State) -> tuple[str, ...]:
    """Returns who may preside: the current chair, the deputy and the chair first named."""
    people = dict.fromkeys((state.chair, state.deputy, state.convened.chair))
    return tuple(
        person for person in people if person is not None and not state.members[person].is_excluded
    )


def leaderless_since(state: State) -> datetime | None:
    """Returns since when nobody entitled to chair has been present, or None.

    Once the chair has been asked, a connected person counts only after doing something.
    """
    active_ids = state.question.heard if state.question else frozenset[str]()
    unanswered_since = answer_due(state)
    members = [state.members[person] for person in entitled_to_chair(state)]
    connected_leaders = [m for m in members if m.connected]
    absent_since = chair_away_since(state) or unanswered_since
    if state.stage in ENDED or absent_since is None:
        return None
    has_active_leader = any(m.line.id in active_ids for m in connected_leaders)
    if connected_leaders and (unanswered_since is None or has_active_leader):
        return None
    disconnection_times = [
        m.cut_off_at for m in members if not m.connected and m.cut_off_at is not None
    ]
    question_times = [unanswered_since] if connected_leaders and unanswered_since else []
    # Nobody is missing before the time for which the session was convened.
    start_times = [state.starts_at] if state.stage in GATHERING else []
    return max([absent_since, *disconnection_times, *question_times, *start_times])


def leaderless_deadlines(
    state: State, reachable_since: datetime | None = None
) -> LeaderlessDeadlines | None:
    """Returns when a session with no chair ends; the timeout restarts at `reachable_since`."""
    since = leaderless_since(state)
    if since is None:
        return None
    timeout_start = max(since, reachable_since or since)
    if state.stage is Stage.RECESS:
        secretary_rule = "leaderless.secretary_recess_minutes"
        timeout_rule = "leaderless.end_recess_minutes"
    elif state.stage in GATHERING:
        secretary_rule = "leaderless.secretary_minutes"
        timeout_rule = "leaderless.end_waiting_minutes"
    else:
        secretary_rule = "leaderless.secretary_minutes"
        timeout_rule = "leaderless.end_minutes"
    try:
        secretary_minutes = state.rules.number(secretary_rule)
        timeout_minutes = state.rules.number(timeout_rule)
    except RuleMissing:
        return None
    return LeaderlessDeadlines(
        since,
        since + timedelta(minutes=secretary_minutes),
        max(timeout_start + timedelta(minutes=timeout_minutes), last_used_at(state) + STILL_IN_USE),
    )


def require_leaderless_long_enough(context: CommandContext) -> None:
    """Raises Unlawful unless the session has long enough had no chair, and the actor is here."""
    state = context.state
    deadlines = leaderless_deadlines(state)
    if deadlines is None:
        raise Unlawful("leader_is_here")
    remaining_time = deadlines.secretary_at - context.now
    if remaining_time > timedelta():
        minutes = int((deadlines.secretary_at - deadlines.since).total_seconds()) // 60
        raise Unlawful(
            "leaderless_too_short", minutes=minutes, left=ceil(remaining_time.total_seconds() / 60)
        )
    require_here(state, context.actor)


def end_leaderless(context: CommandContext[Reason]) -> Events:
    """Lets the session secretary end a session that has nobody to chair it."""
    since = leaderless_since(context.state)
    assert since is not None  # require_leaderless_long_enough has checked this
    return _end(context.state, context.body.reason.strip(), since, context.now)


def rehearsal_end_at(state: State) -> datetime:
    """Returns when a rehearsal's time is up, if no member acts before then."""
    return max(state.starts_at + REHEARSAL_LENGTH, last_used_at(state) + STILL_IN_USE)


def automatic_end_at(state: State, reachable_since: datetime | None) -> datetime | None:
    """Returns when the application ends an idle or leaderless session, or a rehearsal; or None."""
    if state.stage not in TIMED_STAGES:
        return None
    deadlines = leaderless_deadlines(state, reachable_since)
    times = (
        idle_close_at(state, reachable_since),
        deadlines.ends_at if deadlines else None,
        rehearsal_end_at(state) if state.convened.rehearsal else None,
    )
    return min((time for time in times if time is not None), default=None)


def leaderless_timeout_events(state: State, reachable_since: datetime, now: datetime) -> Events:
    """Returns the events that end a leaderless session once its timeout has passed."""
    if state.stage not in TIMED_STAGES:
        return []
    deadlines = leaderless_deadlines(state, reachable_since)
    if deadlines is None or now < deadlines.ends_at:
        return []
    return _end(state, say("session.leaderless.reason"), deadlines.since, now)


def closes_without_chair(state: State) -> bool:
    """Whether ending the session for lack of a chair closes it, instead of breaking it off."""
    # Before law 4, such a session was broken off even if its minutes had been approved.
    return state.minutes_agreed and state.convened.under_law(4)


def _end(state: State, reason: str, since: datetime, now: datetime) -> Events:
    if closes_without_chair(state):
        return closing_events(state, now, to_text(since))
    return [
        *void_pending_vote(state, reason),
        *end_turn(state),
        Abandoned(reason, to_text(since)),
    ]


def leaderless_notice(state: State, reachable_since: datetime | None, now: datetime) -> str:
    """Returns the on-screen notice of when a leaderless session ends, or "" if it is led."""
    deadlines = leaderless_deadlines(state, reachable_since)
    if deadlines is None or now < deadlines.since:
        return ""
    ends_at = automatic_end_at(state, reachable_since) or deadlines.ends_at
    end = _moment(ends_at, deadlines)
    if state.stage in GATHERING:
        return say("session.leaderless.not_held", end=end)
    end_sentence = say("session.leaderless.ends", end=end)
    if state.secretary is None or ends_at <= deadlines.secretary_at:
        return end_sentence
    begin = _moment(deadlines.secretary_at, deadlines)
    return join((say("session.leaderless.secretary", begin=begin), end_sentence))


def _moment(time: datetime, deadlines: LeaderlessDeadlines) -> str:
    """Formats a time, with the date if it is not the day the session became leaderless."""
    day = date_vi(time)
    return clock_vi(time) if day == date_vi(deadlines.since) else hour_vi(time)
