"""Chooses the session that the checklist shows, and the date of the next one. Pure."""

from collections.abc import Sequence
from datetime import datetime, time, timedelta

from server.base.months import month_number
from server.base.times import VIETNAM
from server.meeting.followup.days_off import day_off
from server.session.log.stages import BROKEN_OFF, ENDED, GATHERING, RUNNING
from server.store.tables.meeting import SessionRow
from voting.kinds import REGULAR
from voting.ruleset import RuleSet

USUAL_HOUR = time(19, 30)  # proposed if the cell has no earlier session
IMMINENT = timedelta(days=1)


def was_held(session: SessionRow) -> bool:
    """Returns whether the session was opened and has ended, and so has minutes."""
    return session.stage in ENDED and session.opened_at is not None


def ahead(sessions: Sequence[SessionRow], now: datetime) -> list[SessionRow]:
    """Returns the unopened sessions, earliest first, without drafts of past months."""
    this_month = month_number(now)
    drafts = [
        row
        for row in sessions
        if row.stage == "draft" and month_number(row.starts_at) >= this_month
    ]
    convened_sessions = [row for row in sessions if row.stage in GATHERING]
    return sorted([*convened_sessions, *drafts], key=lambda row: row.starts_at)


def monthly_session(sessions: Sequence[SessionRow], month: int) -> SessionRow | None:
    """Returns the month's regular session that was not called off, preferring a convened one."""
    cell_sessions = (
        row for row in sessions if row.kind in REGULAR or row.round or row.is_round_draft
    )
    month_sessions = (row for row in cell_sessions if month_number(row.month) == month)
    candidates = (row for row in month_sessions if row.stage not in BROKEN_OFF)
    return min(candidates, key=lambda row: (row.stage == "draft", row.starts_at), default=None)


def session_at_hand(
    sessions: Sequence[SessionRow], being_signed: str | None, now: datetime
) -> SessionRow | None:
    """Chooses the session that the checklist shows.

    The order of preference is a running session, a convened one that starts within a day of
    now, the one being signed, the earliest unopened one, and this month's session.
    `being_signed` is the id of a session whose documents are unsigned and not yet overdue.
    """
    if running_sessions := [row for row in sessions if row.stage in RUNNING]:
        return running_sessions[-1]
    this_month = month_number(now)
    unopened_sessions = ahead(sessions, now)
    for session in unopened_sessions:
        if session.stage != "draft" and abs(session.starts_at - now) <= IMMINENT:
            return session
    if session_to_sign := next((row for row in sessions if row.id == being_signed), None):
        return session_to_sign
    this_month_session = monthly_session(sessions, this_month)
    next_month_session = monthly_session(sessions, this_month + 1)
    latest_month = this_month + 1 if next_month_session else this_month
    for session in unopened_sessions:
        month = month_number(session.month)
        is_regular_draft = session.stage == "draft" and session.kind in REGULAR
        is_superseded = is_regular_draft and monthly_session(sessions, month) is not session
        if month <= latest_month and not is_superseded:
            return session
    return this_month_session


def broken_off(sessions: Sequence[SessionRow], month: int) -> SessionRow | None:
    """Returns the month's last regular session if it was cancelled, adjourned or abandoned."""
    month_sessions = [
        row for row in sessions if row.kind in REGULAR and month_number(row.month) == month
    ]
    return month_sessions[-1] if month_sessions and not monthly_session(sessions, month) else None


def groups_to_reconvene(sessions: Sequence[SessionRow], month: int) -> list[SessionRow]:
    """Returns the last session of each group that the month's round still needs, if broken off."""
    month_sessions = [row for row in sessions if month_number(row.month) == month]
    standing_sessions = [row for row in month_sessions if row.stage not in BROKEN_OFF]
    if any(row.kind in REGULAR and row.stage != "draft" for row in standing_sessions):
        return []
    lines = [row.round for row in standing_sessions if row.round]
    round_ids = {line["id"] for line in lines}
    last_session_by_group = {
        row.round["group"]: row
        for row in month_sessions
        if row.round and row.round["id"] in round_ids and row.round not in lines
    }
    return list(last_session_by_group.values())


def last_regular(sessions: Sequence[SessionRow]) -> SessionRow | None:
    """Returns the latest regular session that was convened and not called off."""
    models = (
        row for row in sessions if row.kind in REGULAR and row.stage not in (*BROKEN_OFF, "draft")
    )
    return max(models, key=lambda row: row.starts_at, default=None)


def next_start(sessions: Sequence[SessionRow], rules: RuleSet, now: datetime) -> datetime:
    """Proposes a start time for the first monthly session that does not exist yet.

    It is on the first working day from the usual day on, for which papers can be sent in time.
    """
    today = now.astimezone(VIETNAM).date()
    day = today + timedelta(days=rules.number("materials.lead_days") + 1)
    usual_day = rules.number("session.regular_day")
    while (
        day.day < usual_day or monthly_session(sessions, month_number(day)) or day_off(day, rules)
    ):
        day += timedelta(days=1)
    model = broken_off(sessions, month_number(day)) or last_regular(sessions)
    hour = model.starts_at.astimezone(VIETNAM).time() if model else USUAL_HOUR
    return datetime.combine(day, time(hour.hour, hour.minute), VIETNAM)
