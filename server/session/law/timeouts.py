"""The warning and the events with which the application ends a session that nobody has ended."""

from datetime import datetime

from server.base.times import to_text
from server.session.law.closing import closing_events
from server.session.law.context import CommandContext, Events
from server.session.law.idleness import JUST_USED, WARNING, idle_close_at, last_used_at
from server.session.law.leaderless import (
    automatic_end_at,
    leaderless_since,
    leaderless_timeout_events,
)
from server.session.log.state import State


def timeout_events(state: State, reachable_since: datetime, now: datetime) -> Events:
    """Returns the ending of a session that is idle after its approval, or leaderless."""
    close_at = idle_close_at(state, reachable_since)
    if close_at is None or now < close_at:
        return leaderless_timeout_events(state, reachable_since, now)
    since = leaderless_since(state)
    return closing_events(state, now, to_text(since) if since else None)


def warned_end(state: State, reachable_since: datetime | None, now: datetime) -> datetime | None:
    """Returns when the application ends the session, once it is time to warn its members."""
    ends_at = automatic_end_at(state, reachable_since)
    if ends_at is None or now < max(ends_at - WARNING, last_used_at(state) + JUST_USED):
        return None
    return ends_at


def is_end_near(context: CommandContext) -> bool:
    return warned_end(context.state, None, context.now) is not None
