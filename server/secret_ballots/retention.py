"""The period for which all counted ballots are kept, and after which a classification's expire."""

from datetime import date, datetime

from server.base.times import vietnam_day
from server.secret_ballots.queries import ballots
from server.store.accounts.rulings import rules_of_session
from server.store.database import Connection
from server.verify.recording.destruction import months_after

MONTHS_RULE = "archive.ballots_months"


def has_expired(conn: Connection, session_id: str, voted_at: datetime, today: date) -> bool:
    months = rules_of_session(conn, session_id, today).number(MONTHS_RULE)
    return months_after(voted_at, months) < today


def sessions_with_expired_ballots(conn: Connection, now: datetime) -> dict[str, datetime]:
    """Returns the sessions whose ballots of a classification have expired, with the vote's time."""
    return {
        session_id: voted_at
        for session_id, voted_at in ballots.expiring_sessions(conn).items()
        if has_expired(conn, session_id, voted_at, vietnam_day(now))
    }
