"""Chooses the session that the checklist shows, and the date of the next one. Pure."""

from collections.abc import Sequence
from datetime import date, datetime, time, timedelta

from server.base.months import month_number
from server.base.times import VIETNAM
from server.meeting.followup.days_off import day_off
from server.session.log.stages import BROKEN_OFF, ENDED, GATHERING, RUNNING
from server.store.tables.meeting import SessionRow
from voting.kinds import REGULAR
from voting.ruleset import RuleSet

USUAL_HOUR = time(19, 30)  # until the cell has met once
IMMINENT = timedelta(days=1)


def day_of(month: int, day: int = 1) -> date:
    return date(month // 12, month % 12 + 1, day)


def was_held(session: SessionRow) -> bool:
    """Returns whether the session was opened and has ended, and so has minutes."""
    return session.stage in ENDED and session.opened_at is not None


def ahead(sessions: Sequence[SessionRow], now: datetime) -> list[SessionRow]:
    """Returns the unopened sessions, earliest first, without drafts of past months."""
    this = month_number(now)
    drafts = [s for s in sessions if s.stage == "draft" and month_number(s.starts_at) >= this]
    convened = [s for s in sessions if s.stage in GATHERING]
    return sorted([*convened, *drafts], key=lambda s: s.starts_at)


def monthly_session(sessions: Sequence[SessionRow], month: int) -> SessionRow | None:
    """Returns the month's regular session that was not called off, preferring a convened one."""
    for_cell = (s for s in sessions if s.kind in REGULAR or s.round or s.is_round_draft)
    own = (s for s in for_cell if month_number(s.month) == month)
    standing = (s for s in own if s.stage not in BROKEN_OFF)
    return min(standing, key=lambda s: (s.stage == "draft", s.starts_at), default=None)


def session_at_hand(
    sessions: Sequence[SessionRow], being_signed: str | None, now: datetime
) -> SessionRow | None:
    """Chooses the session that the checklist shows.

    `being_signed` is the id of a session whose documents are unsigned and not yet overdue.
    """
    if running := [s for s in sessions if s.stage in RUNNING]:
        return running[-1]
    this = month_number(now)
    coming = ahead(sessions, now)
    for session in coming:
        if session.stage != "draft" and abs(session.starts_at - now) <= IMMINENT:
            return session
    if signing := next((s for s in sessions if s.id == being_signed), None):
        return signing
    own = monthly_session(sessions, this)
    following = monthly_session(sessions, this + 1)
    last_month = this + 1 if following else this
    for session in coming:
        month = month_number(session.month)
        spare = session.stage == "draft" and session.kind in REGULAR
        if month <= last_month and not (spare and monthly_session(sessions, month) is not session):
            return session
    return own


def broken_off(sessions: Sequence[SessionRow], month: int) -> SessionRow | None:
    """Returns the month's last regular session if it was cancelled, adjourned or abandoned."""
    own = [s for s in sessions if s.kind in REGULAR and month_number(s.month) == month]
    return own[-1] if own and not monthly_session(sessions, month) else None


def groups_to_reconvene(sessions: Sequence[SessionRow], month: int) -> list[SessionRow]:
    """Returns the last session of each group that the month's round still needs, if broken off."""
    own = [s for s in sessions if month_number(s.month) == month]
    standing = [s for s in own if s.stage not in BROKEN_OFF]
    if any(s.kind in REGULAR and s.stage != "draft" for s in standing):
        return []
    lines = [s.round for s in standing if s.round]
    rounds = {line["id"] for line in lines}
    last = {
        s.round["group"]: s
        for s in own
        if s.round and s.round["id"] in rounds and s.round not in lines
    }
    return list(last.values())


def last_regular(sessions: Sequence[SessionRow]) -> SessionRow | None:
    """Returns the latest regular session that was convened and not called off."""
    models = (s for s in sessions if s.kind in REGULAR and s.stage not in (*BROKEN_OFF, "draft"))
    return max(models, key=lambda s: s.starts_at, default=None)


def due_day(month: int, rules: RuleSet) -> date:
    """Returns the month's usual meeting day or, on a day off, the next allowed working day."""
    usual = rules.number("session.regular_day")
    last = rules.number("session.last_regular_day")
    days = (day_of(month, day) for day in range(usual, last + 1))
    return next((day for day in days if not day_off(day, rules)), day_of(month, usual))


def next_start(sessions: Sequence[SessionRow], rules: RuleSet, now: datetime) -> datetime:
    """Proposes a start time for the first monthly session that does not exist yet.

    On the usual day, or else as soon as papers can still be sent in time.
    """
    model = last_regular(sessions)
    today = now.astimezone(VIETNAM).date()
    earliest = today + timedelta(days=rules.number("materials.lead_days") + 1)
    month = month_number(earliest)
    while monthly_session(sessions, month):
        month += 1
    model = broken_off(sessions, month) or model
    hour = model.starts_at.astimezone(VIETNAM).time() if model else USUAL_HOUR
    return datetime.combine(
        max(due_day(month, rules), earliest), time(hour.hour, hour.minute), VIETNAM
    )
