"""Computes which of a cell's recurring duties are met, due or missed, without any I/O.

They concern the monthly session day, a theme each quarter, absences and reports. The
time before the cell's first session on this installation is not assessed, because those
sessions were held elsewhere.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from server.base.months import month_number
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

MONTHS_BACK = 12


@dataclass(frozen=True, slots=True)
class CalendarSession:
    """A session that was convened."""

    title: str
    kind: str  # empty at the upper committee until its report has come
    meets_at: datetime
    stage: str
    received: bool  # its report, by the upper committee
    roll: Roll | None  # once it has ended and its log was read
    id: str | None = None
    for_month: str | None = None
    part: RoundPart | None = None

    @property
    def month(self) -> int:
        return month_number(self.for_month or self.meets_at)

    @property
    def day(self) -> date:
        return self.meets_at.astimezone(VIETNAM).date()


def calendar_duties(
    sittings: Sequence[CalendarSession], rules: RuleSet, now: datetime
) -> list[Duty]:
    today = now.astimezone(VIETNAM).date()
    ordered = sorted(sittings, key=lambda session: session.meets_at)
    closed = [session for session in ordered if session.stage == "closed"]
    ahead = [session for session in ordered if session.stage not in ENDED and session.day >= today]
    # One that was called off before it opened has no roll.
    broken_off = [session for session in ordered if session.stage in BROKEN_OFF and session.roll]
    first = min([month_number(today), *(session.month for session in closed)])
    months = range(max(first, month_number(today) - MONTHS_BACK), month_number(today) + 1)
    return [
        *_monthly([*closed, *ahead], broken_off, months, rules, today),
        *_themes(closed, months, rules),
        *_absences(closed, rules, today),
        *_reports(ordered, rules, now),
    ]


def next_congress(
    sittings: Sequence[CalendarSession], rules: RuleSet, today: date
) -> Iterator[Duty]:
    """Yields when the next congress is due, counted from the last one held here."""
    days = [row.day for row in sittings if (row.kind, row.stage) == ("congress", "closed")]
    if not days:
        return
    due = month_number(max(days)) + rules.number("election.term_months")
    leeway = rules.number("election.term_leeway_months")
    late = month_number(today) - due
    months = {"earliest": due - leeway, "due": due, "latest": due + leeway}
    month_texts = {name: f"{month % 12 + 1:02}/{month // 12}" for name, month in months.items()}
    yield Duty(
        topic="congress",
        urgency="missed" if late > leeway else "due" if late >= -leeway else "met",
        sentence=say("ballots.congress", last=f"{max(days):%d/%m/%Y}", **month_texts),
    )


def _duty(
    topic: Topic, urgency: Urgency, key: str, of: CalendarSession | None = None, /, **params: object
) -> Duty:
    sentence = say(f"course.duty.{key}", **params)
    return Duty(topic=topic, urgency=urgency, sentence=sentence, session_id=of.id if of else None)


def _monthly(
    held: Sequence[CalendarSession],
    broken_off: Sequence[CalendarSession],
    months: range,
    rules: RuleSet,
    today: date,
) -> Iterator[Duty]:
    """Yields whether the duty to meet monthly is met, due or missed, for this month and the next.

    Past months are included only if something was irregular.
    """
    usual = rules.number("session.regular_day")
    last = rules.number("session.last_regular_day")
    for month in (months.stop, *reversed(months)):
        due = date(month // 12, month % 12 + 1, usual)
        over = month < month_number(today)
        off = day_off(due, rules)
        params = {"month": f"{due:%m/%Y}", "usual": usual, "last": last, "off": off}
        within = [row for row in held if row.month == month]
        session = _month_session(within)
        begun = [row for row in broken_off if row.month == month and row.kind in MONTHLY]
        late = over or (month == month_number(today) and today.day > last)
        if session is not None:
            done = session.stage == "closed"
            what = say(f"course.duty.{'held' if done else 'convened'}", day=f"{session.day:%d/%m}")
            what = join((what, say("course.duty.by_groups") if session.kind == "group" else ""), "")
            if session.day > due + timedelta(days=last - usual):
                yield _duty("month", "missed", "late_day", session, **params, what=what)
            elif not over:
                key = "usual_day" if session.day == due else "moved" if off else "other_day"
                yield _duty("month", "met" if done else "due", key, session, **params, what=what)
        elif unfinished := _round_duty([*within, *begun], late, f"{due:%m/%Y}"):
            yield unfinished
        elif unknown := next((row for row in within if not row.kind), None):
            yield _duty("month", "due", "unreported", **params, day=f"{unknown.day:%d/%m}")
        elif begun:
            day = f"{begun[-1].day:%d/%m}"
            yield _duty(
                "month", "missed" if late else "due", "broken_off", begun[-1], **params, day=day
            )
        elif lone := next((row for row in within if row.kind == "group"), None):
            day = f"{lone.day:%d/%m}"
            yield _duty("month", "missed" if late else "due", "lone_group", lone, **params, day=day)
        elif late:
            yield _duty("month", "missed", "not_held", **params)
        else:
            yield _duty("month", "due", "day_off" if off else "ahead", **params)


def _month_session(within: Sequence[CalendarSession]) -> CalendarSession | None:
    """Returns the session with which the month was met, or else its convened regular one."""
    done = [row for row in within if row.stage == "closed" and (row.received or not row.part)]
    completing = (row for n, row in enumerate(done, 1) if sessions_meeting_month(done[:n]))
    return next(completing, None) or next((row for row in within if row.kind in REGULAR), None)


def _round_duty(sessions: Sequence[CalendarSession], late: bool, month: str) -> Duty | None:
    """Returns how many groups have reported, if these sessions of a month include a round."""
    first = next((row for row in sessions if row.part), None)
    if first is None or first.part is None:
        return None
    key, _, groups = first.part
    closed = [row for row in sessions if row.stage == "closed"]
    own = [row for row in closed if row.part and row.part.key == key]
    # A group that has met, and whose report is on its way, has missed nothing.
    unmet = len(own) + sum(not row.kind for row in closed) < groups
    counts = {"n": len({row.part for row in own if row.received}), "groups": groups}
    return _duty(
        "month", "missed" if late and unmet else "due", "round", first, month=month, **counts
    )


def _themes(closed: Sequence[CalendarSession], months: range, rules: RuleSet) -> Iterator[Duty]:
    least = rules.number("session.thematic_per_quarter")
    this = months[-1] // 3
    held = Counter(session.month // 3 for session in closed if session.kind in THEMATIC)
    whole = {month // 3 for month in months if month % 3 == 0}
    for quarter in sorted(whole | {this}, reverse=True):
        params = {"quarter": quarter % 4 + 1, "year": quarter // 4, "n": held[quarter]}
        if held[quarter] < least:
            yield _duty(
                "theme", "due" if quarter == this else "missed", "theme", **params, least=least
            )
        elif quarter == this:
            yield _duty("theme", "met", "theme", **params, least=least)


def _years_to_review(closed: Sequence[CalendarSession], today: date) -> list[int]:
    """Returns this year, and the last one until its review, which is held from July to June."""
    last = today.year - 1
    reviewed = any(row.kind == "review" and row.day >= date(last, 7, 1) for row in closed)
    return [today.year] if reviewed or today.month >= 7 else [last, today.year]


def _absences(closed: Sequence[CalendarSession], rules: RuleSet, today: date) -> Iterator[Duty]:
    running: dict[str, int] = {}
    names: dict[str, str] = {}
    missed = defaultdict[str, set[int]](set)
    attended = defaultdict[str, set[int]](set)
    for session in closed:
        if (roll := session.roll) is None or session.kind not in MONTHLY:
            continue
        # A group's roll says nothing of those who belong to another group.
        others = {} if session.kind in REGULAR else running
        running = {who: n for who, n in others.items() if who not in roll.came} | {
            who: running.get(who, 0) + 1 for who in roll.absent
        }
        names |= {who: absent.name for who, absent in roll.absent.items()}
        for who in roll.came:
            attended[who].add(session.month)
        for who in (who for who, absent in roll.absent.items() if not absent.excused):
            missed[who].add(session.month)
    years = _years_to_review(closed, today)
    for who, name in names.items():
        for year in years:
            months = sorted(m % 12 + 1 for m in missed[who] - attended[who] if m // 12 == year)
            if len(months) >= rules.number("absence.months_per_year"):
                month_list = ", ".join(map(str, months))
                yield _duty("absence", "missed", "months", name=name, months=month_list, year=year)
        if running.get(who, 0) >= rules.number("absence.unbroken_limit"):
            yield _duty("absence", "due", "running", name=name, n=running[who])


def _reports(sittings: Sequence[CalendarSession], rules: RuleSet, now: datetime) -> Iterator[Duty]:
    for session in sittings:
        if session.stage != "closed" and session.roll is None:
            continue
        ended = session.roll.ended_at if session.roll else session.meets_at
        due = ended + timedelta(days=rules.number("report.deadline_days"))
        params = {"title": session.title, "due": stamp_vi(due)}
        if not session.received:
            yield _duty("report", "missed" if now > due else "due", "unreceived", session, **params)
        elif now <= due:
            yield _duty("report", "due", "to_post", session, **params)
