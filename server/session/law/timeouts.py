"""The events with which the application ends a session that nobody has ended."""

from datetime import datetime

from server.base.times import to_text
from server.session.law.closing import closing_events, idle_close_at
from server.session.law.context import Events
from server.session.law.leaderless import leaderless_since, leaderless_timeout_events
from server.session.log.state import State


def timeout_events(state: State, reachable_since: datetime, now: datetime) -> Events:
    """Returns the ending of a session that is idle after its approval, or leaderless."""
    close_at = idle_close_at(state, reachable_since)
    if close_at is None or now < close_at:
        return leaderless_timeout_events(state, reachable_since, now)
    since = leaderless_since(state)
    return closing_events(state, now, to_text(since) if since else None)
