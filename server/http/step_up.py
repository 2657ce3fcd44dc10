"""How long a second factor stays valid, by the rules in force on the day."""

from datetime import datetime, timedelta

from server.base.times import VIETNAM
from server.store.accounts.rulings import rules_on
from server.store.database import Connection


def factor_lifetime(conn: Connection, now: datetime) -> timedelta:
    """Returns how long a second factor counts for sign-in and roll call on its device."""
    return _minutes(conn, "factor.fresh_minutes", now)


def step_up_lifetime(conn: Connection, now: datetime) -> timedelta:
    """Returns how long a step-up allows opening recordings and managing others' credentials."""
    return _minutes(conn, "factor.step_up_minutes", now)


def playback_lifetime(conn: Connection, now: datetime) -> timedelta:
    """Returns how long an opened recording stays playable, since sessions outlast a step-up."""
    return _minutes(conn, "recording.watching_minutes", now)


def _minutes(conn: Connection, key: str, now: datetime) -> timedelta:
    return timedelta(minutes=rules_on(conn, now.astimezone(VIETNAM).date()).number(key))
