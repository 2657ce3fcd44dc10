"""Counts the changes in a cell's own membership during a year. Pure."""

from collections import Counter
from collections.abc import Iterable
from datetime import date, timedelta

from server.store.accounts.member_history import MEMBER, MemberHistory

CHANGES = ("admitted", "arrived", "official", "transferred", "left")


def review_day(year: int, today: date) -> date:
    """Returns the day as of which a year is reviewed: 31 December once the year has ended."""
    return min(today, date(year, 12, 31))


def count_changes(histories: Iterable[MemberHistory], year: int) -> Counter[str]:
    """Counts each of `CHANGES` by comparing a member's standing with that of the day before."""
    counts = Counter[str]()
    for history in histories:
        days = {
            history.member.admitted_on,
            *history.timeline("membership").days,
            *history.timeline("temporary").days,
            *history.timeline("kind").days,
        }
        changes = (_change(history, day) for day in days if day and day.year == year)
        counts.update(filter(None, changes))
    return counts


def _change(history: MemberHistory, day: date) -> str | None:
    before = _own_kind(history, day - timedelta(days=1))
    after = _own_kind(history, day)
    if after and not before:
        admitted = history.member.admitted_on
        same_month = admitted and day.replace(day=1) <= admitted <= day
        return "admitted" if same_month else "arrived"
    if before and not after:
        reason = history.timeline("membership").on(day)
        return "transferred" if reason in ("transferred", MEMBER) else "left"
    return "official" if (before, after) == ("probationary", "official") else None


def _own_kind(history: MemberHistory, day: date) -> str | None:
    standing = history.on(day)
    return standing.kind if standing and standing.is_own else None
