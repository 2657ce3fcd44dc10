"""Scheduling of messages about a session: reminders, quiet hours and retries. Pure."""

from datetime import datetime, timedelta

from server.base.times import VIETNAM

QUIET_FROM = 22  # hour of the day in Vietnam
QUIET_UNTIL = 6  # hour of the day in Vietnam
SOON = timedelta(minutes=10)
RECENTLY_NOTIFIED = timedelta(hours=1)  # a member notified this recently needs no reminder
LINK_LIFETIME = timedelta(days=14)  # of the committee's link to confirm a session
INVITATION_LASTS = timedelta(days=7)  # the link for a first password
NEWS_LIFETIME = timedelta(days=3)  # of a message that a notice or an answer waits


def reminders(starts_at: datetime, now: datetime) -> dict[str, datetime]:
    """Returns when each kind of reminder is due for a session that is announced now."""
    due_times = {"day": starts_at - timedelta(days=1), "soon": starts_at - SOON}
    return {kind: time for kind, time in due_times.items() if time - now >= RECENTLY_NOTIFIED}


def defer_past_quiet_hours(time: datetime, starts_at: datetime) -> datetime:
    """Moves a send time at night to the next morning, unless the session starts too soon."""
    local = time.astimezone(VIETNAM)
    if QUIET_UNTIL <= local.hour < QUIET_FROM:
        return time
    morning = local.replace(hour=QUIET_UNTIL, minute=0, second=0, microsecond=0)
    if local.hour >= QUIET_FROM:
        morning += timedelta(days=1)
    return morning if morning + timedelta(hours=3) <= starts_at else time


def is_too_late(kind: str, starts_at: datetime, now: datetime) -> bool:
    """Returns whether the message is no longer of use to its recipient."""
    match kind:
        case "day":  # superseded by the next reminder
            return now >= starts_at - SOON
        case "cancelled":  # members may still be travelling or trying to join
            return now >= starts_at + timedelta(hours=1)
        case _:
            return now >= starts_at


def retry_backoff(due_at: datetime, now: datetime) -> timedelta:
    """Returns the delay before a retry: the time waited so far, from a minute to an hour."""
    return min(max(now - due_at, timedelta(minutes=1)), timedelta(hours=1))
