"""Computes which of a cell's recurring duties are met, due or missed, without any I/O.

They concern the monthly session day, a theme each quarter, absences and reports. The
time before the cell's first session on this installation is not assessed, because those
sessions were held elsewhere.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from server.base.months import month_number, month_vi
from server.base.texts import say
from server.base.times import VIETNAM, stamp_vi
from server.meeting.followup.days_off import day_off
from server.meeting.followup.models import Duty, Topic, Urgency
from server.meeting.followup.session_summary import Roll
from server.meeting.rounds.month import RoundPart, sessions_meeting_month
from server.session.log.stages import BROKEN_OFF, ENDED
from voting.kinds import MONTHLY, REGULAR, THEMATIC
from voting.ruleset import RuleSet
from voting.translatable import join

MONTHS_BACK = 12  # how many past months are assessed
JULY = 7  # the annual review of a year is held from its July to the next June


@dataclass(frozen=True, slots=True)
class CalendarSession:
    """A session that was convened."""

    title: str
    kind: str  # empty at the upper committee until the session's report arrives
    meets_at: datetime
    stage: str
    received: bool  # whether the upper committee has received its report
    roll: Roll | None  # None until the session has ended and its log has been read
    id: str | None = None
    for_month: str | None = None
    part: RoundPart | None = None
    first_sitting_id: str | None = None  # if it continues a session that was broken off

    @property
    def month(self) -> int:
        return month_number(self.for_month or self.meets_at)

    @property
    def day(self) -> date:
        began_at = self.roll.began_at if self.roll else None
        return (began_at or self.meets_at).astimezone(VIETNAM).date()


@dataclass(frozen=True, slots=True)
class _Month:
    """The days on which a month's session is expected, and how they relate to today."""

    usual_date: date
    last_date: date
    is_usual_date_off: bool
    is_over: bool
    is_late: bool  # the last regular day has passed
    params: dict[str, object]  # for the sentences about this month


class _Absences:
    """Collects each member's absences from the rolls of sessions, which are added in order."""

    def __init__(self) -> None:
        self.names: dict[str, str] = {}  # of everybody who was ever absent, by member id
        self.streaks: dict[str, int] = {}  # consecutive absences up to the latest session
        self._unexcused_months = defaultdict[str, set[int]](set)
        self._attended_months = defaultdict[str, set[int]](set)

    def add(self, session: CalendarSession, roll: Roll) -> None:
        self.streaks = _next_streaks(self.streaks, roll, is_whole_cell=session.kind in REGULAR)
        for member_id in roll.came:
            self._attended_months[member_id].add(session.month)
        for member_id, absence in roll.absent.items():
            self.names[member_id] = absence.name
            if not absence.excused:
                self._unexcused_months[member_id].add(session.month)

    def missed_months(self, member_id: str) -> set[int]:
        """Returns the months in which the member was absent without excuse and never attended."""
        return self._unexcused_months[member_id] - self._attended_months[member_id]


def calendar_duties(
    sessions: Sequence[CalendarSession], rules: RuleSet, now: datetime
) -> list[Duty]:
    today = now.astimezone(VIETNAM).date()
    sorted_sessions = sorted(sessions, key=lambda session: session.meets_at)
    closed_sessions = [session for session in sorted_sessions if session.stage == "closed"]
    upcoming_sessions = [
        session
        for session in sorted_sessions
        if session.stage not in ENDED and session.day >= today
    ]
    # A session that was called off before it opened has no roll.
    broken_off = [
        session for session in sorted_sessions if session.stage in BROKEN_OFF and session.roll
    ]
    first_month = min([month_number(today), *(session.month for session in closed_sessions)])
    months = range(max(first_month, month_number(today) - MONTHS_BACK), month_number(today) + 1)
    return [
        *_monthly_duties([*closed_sessions, *upcoming_sessions], broken_off, months, rules, today),
        *_theme_duties(closed_sessions, months, rules),
        *_absence_duties(closed_sessions, rules, today),
        *_report_duties(sorted_sessions, rules, now),
    ]


def next_congress(
    sessions: Sequence[CalendarSession], rules: RuleSet, today: date
) -> Iterator[Duty]:
    """Yields when the next congress is due, counted from the last one held here."""
    days = [row.day for row in sessions if (row.kind, row.stage) == ("congress", "closed")]
    if not days:
        return
    due_month = month_number(max(days)) + rules.number("election.term_months")
    leeway = rules.number("election.term_leeway_months")
    months_overdue = month_number(today) - due_month
    months = {"earliest": due_month - leeway, "due": due_month, "latest": due_month + leeway}
    month_texts = {name: f"{month % 12 + 1:02}/{month // 12}" for name, month in months.items()}
    yield Duty(
        topic="congress",
        urgency=_congress_urgency(months_overdue, leeway),
        sentence=say("ballots.congress", last=f"{max(days):%d/%m/%Y}", **month_texts),
    )


def _congress_urgency(months_overdue: int, leeway: int) -> Urgency:
    if months_overdue > leeway:
        return "missed"
    return "due" if months_overdue >= -leeway else "met"


def _duty(
    topic: Topic,
    urgency: Urgency,
    key: str,
    session: CalendarSession | None = None,
    /,
    **params: object,
) -> Duty:
    sentence = say(f"course.duty.{key}", **params)
    return Duty(
        topic=topic, urgency=urgency, sentence=sentence, session_id=session.id if session else None
    )


def _monthly_duties(
    sessions: Sequence[CalendarSession],
    broken_off: Sequence[CalendarSession],
    months: range,
    rules: RuleSet,
    today: date,
) -> Iterator[Duty]:
    """Yields whether the duty to meet monthly is met, due or missed, for this month and the next.

    Past months are included only if something was irregular.
    """
    for month_index in (months.stop, *reversed(months)):
        month = _describe_month(month_index, rules, today)
        month_sessions = [row for row in sessions if row.month == month_index]
        unfinished_sessions = [
            row for row in broken_off if row.month == month_index and row.kind in MONTHLY
        ]
        session = _month_session(month_sessions)
        if session is None:
            yield _unmet_month_duty(month, month_sessions, unfinished_sessions)
        elif duty := _session_day_duty(month, session, unfinished_sessions):
            yield duty


def _describe_month(month_index: int, rules: RuleSet, today: date) -> _Month:
    usual_day = rules.number("session.regular_day")
    last_day = rules.number("session.last_regular_day")
    usual_date = date(month_index // 12, month_index % 12 + 1, usual_day)
    is_over = month_index < month_number(today)
    holiday = day_off(usual_date, rules)
    return _Month(
        usual_date=usual_date,
        last_date=usual_date + timedelta(days=last_day - usual_day),
        is_usual_date_off=bool(holiday),
        is_over=is_over,
        is_late=is_over or (month_index == month_number(today) and today.day > last_day),
        params={
            "month": month_vi(f"{usual_date:%Y-%m}"),
            "usual": usual_day,
            "last": last_day,
            "off": holiday,
        },
    )


def _first_day(session: CalendarSession, broken_off: Sequence[CalendarSession]) -> date:
    """Returns the day on which a session began, also if its log has not been read yet."""
    if session.roll or session.first_sitting_id is None:
        return session.day
    days = (
        row.day
        for row in broken_off
        if session.first_sitting_id in (row.id, row.first_sitting_id)
        and row.kind == session.kind
        and row.roll
        and row.roll.began_at
    )
    return min(days, default=session.day)


def _session_day_duty(
    month: _Month, session: CalendarSession, broken_off: Sequence[CalendarSession]
) -> Duty | None:
    """Assesses the day of the month's session. Returns None for a past month that met in time."""
    is_closed = session.stage == "closed"
    day = _first_day(session, broken_off)
    status = say(f"course.duty.{'held' if is_closed else 'convened'}", day=f"{day:%d/%m}")
    if not is_closed and day != session.day:
        days = {"day": f"{day:%d/%m}", "next": f"{session.day:%d/%m}"}
        key = "continues_late" if day > month.last_date else "continues"
        urgency: Urgency = "missed" if day > month.last_date else "due"
        return _duty("month", urgency, key, session, **month.params, **days)
    group_note = say("course.duty.by_groups") if session.kind == "group" else ""
    params = {**month.params, "what": join((status, group_note), "")}
    if day > month.last_date:
        return _duty("month", "missed", "late_day", session, **params)
    if month.is_over:
        return None
    if day == month.usual_date:
        key = "usual_day"
    elif month.is_usual_date_off:
        key = "moved"
    else:
        key = "other_day"
    return _duty("month", "met" if is_closed else "due", key, session, **params)


def _unmet_month_duty(
    month: _Month, sessions: Sequence[CalendarSession], broken_off: Sequence[CalendarSession]
) -> Duty:
    """Explains why no session counts as the month's session yet."""
    params = month.params
    urgency: Urgency = "missed" if month.is_late else "due"
    month_text = month_vi(f"{month.usual_date:%Y-%m}")
    if round_duty := _round_duty([*sessions, *broken_off], month.is_late, month_text):
        return round_duty
    if unreported_session := next((row for row in sessions if not row.kind), None):
        return _duty("month", "due", "unreported", **params, day=f"{unreported_session.day:%d/%m}")
    if broken_off:
        last_attempt = broken_off[-1]
        day = f"{last_attempt.day:%d/%m}"
        return _duty("month", urgency, "broken_off", last_attempt, **params, day=day)
    if group_session := next((row for row in sessions if row.kind == "group"), None):
        day = f"{group_session.day:%d/%m}"
        return _duty("month", urgency, "lone_group", group_session, **params, day=day)
    if month.is_late:
        return _duty("month", "missed", "not_held", **params)
    return _duty("month", "due", "day_off" if month.is_usual_date_off else "ahead", **params)


def _month_session(sessions: Sequence[CalendarSession]) -> CalendarSession | None:
    """Returns the session with which the month was met, or else its convened regular one."""
    counted_sessions = [
        row for row in sessions if row.stage == "closed" and (row.received or not row.part)
    ]
    completing_sessions = (
        row
        for n, row in enumerate(counted_sessions, 1)
        if sessions_meeting_month(counted_sessions[:n])
    )
    return next(completing_sessions, None) or next(
        (row for row in sessions if row.kind in REGULAR), None
    )


def _round_duty(sessions: Sequence[CalendarSession], is_late: bool, month: str) -> Duty | None:
    """Returns how many groups have reported, if these sessions of a month include a round."""
    first_session = next((row for row in sessions if row.part), None)
    if first_session is None or first_session.part is None:
        return None
    key, _, groups = first_session.part
    closed_sessions = [row for row in sessions if row.stage == "closed"]
    round_sessions = [row for row in closed_sessions if row.part and row.part.key == key]
    # A group that has met, and whose report is on its way, has missed nothing.
    has_missing_group = len(round_sessions) + sum(not row.kind for row in closed_sessions) < groups
    counts = {"n": len({row.part for row in round_sessions if row.received}), "groups": groups}
    return _duty(
        "month",
        "missed" if is_late and has_missing_group else "due",
        "round",
        first_session,
        month=month,
        **counts,
    )


def _theme_duties(
    closed_sessions: Sequence[CalendarSession], months: range, rules: RuleSet
) -> Iterator[Duty]:
    minimum = rules.number("session.thematic_per_quarter")
    this_quarter = months[-1] // 3
    session_counts = Counter(
        session.month // 3 for session in closed_sessions if session.kind in THEMATIC
    )
    full_quarters = {month // 3 for month in months if month % 3 == 0}
    for quarter in sorted(full_quarters | {this_quarter}, reverse=True):
        params = {"quarter": quarter % 4 + 1, "year": quarter // 4, "n": session_counts[quarter]}
        if session_counts[quarter] < minimum:
            yield _duty(
                "theme",
                "due" if quarter == this_quarter else "missed",
                "theme",
                **params,
                least=minimum,
            )
        elif quarter == this_quarter:
            yield _duty("theme", "met", "theme", **params, least=minimum)


def _years_to_review(closed_sessions: Sequence[CalendarSession], today: date) -> list[int]:
    """Returns this year, and also last year while its annual review can still be held."""
    last_year = today.year - 1
    is_reviewed = any(
        row.kind == "review" and row.day >= date(last_year, JULY, 1) for row in closed_sessions
    )
    return [today.year] if is_reviewed or today.month >= JULY else [last_year, today.year]


def _absence_duties(
    closed_sessions: Sequence[CalendarSession], rules: RuleSet, today: date
) -> Iterator[Duty]:
    """Yields the members who missed too many months of a year, or too many sessions in a row."""
    absences = _Absences()
    # Two logs that continue the same sitting are one session.
    sessions = {row.first_sitting_id or n: row for n, row in enumerate(closed_sessions)}
    for session in sessions.values():
        if session.roll is not None and session.kind in MONTHLY:
            absences.add(session, session.roll)
    streaks = absences.streaks
    years = _years_to_review(closed_sessions, today)
    for member_id, name in absences.names.items():
        absent_months = absences.missed_months(member_id)
        for year in years:
            months = sorted(month % 12 + 1 for month in absent_months if month // 12 == year)
            if len(months) >= rules.number("absence.months_per_year"):
                month_list = ", ".join(map(str, months))
                yield _duty("absence", "missed", "months", name=name, months=month_list, year=year)
        if streaks.get(member_id, 0) >= rules.number("absence.unbroken_limit"):
            yield _duty("absence", "due", "running", name=name, n=streaks[member_id])


def _next_streaks(streaks: dict[str, int], roll: Roll, *, is_whole_cell: bool) -> dict[str, int]:
    """Returns each member's number of consecutive absences after a session with this roll."""
    new_streaks = {member_id: streaks.get(member_id, 0) + 1 for member_id in roll.absent}
    if is_whole_cell:
        return new_streaks
    # A group's roll says nothing about the members of other groups, so their counts stay.
    unbroken_streaks = {
        member_id: count for member_id, count in streaks.items() if member_id not in roll.came
    }
    return unbroken_streaks | new_streaks


def _report_duties(
    sessions: Sequence[CalendarSession], rules: RuleSet, now: datetime
) -> Iterator[Duty]:
    for session in sessions:
        if session.stage != "closed" and session.roll is None:
            continue
        ended_at = session.roll.ended_at if session.roll else session.meets_at
        deadline = ended_at + timedelta(days=rules.number("report.deadline_days"))
        params = {"title": session.title, "due": stamp_vi(deadline)}
        if not session.received:
            yield _duty(
                "report", "missed" if now > deadline else "due", "unreceived", session, **params
            )
        elif now <= deadline:
            yield _duty("report", "due", "to_post", session, **params)
