"""A member's Party dates and transfer destination, which only the cell's leaders see."""

from calendar import monthrange
from datetime import date

from server.store.tables.people import MemberRow
from voting.rules import rules_at
from voting.rules_roster import SINCE


def months_after(day: date, months: int) -> date:
    """Adds months to a date, clamping to the last day of a shorter month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def probation_ends(member: MemberRow) -> date | None:
    """Returns the day probation ends, or None for an official member or unknown admission."""
    if member.kind != "probationary" or member.admitted_on is None:
        return None
    rules = rules_at(max(member.admitted_on, SINCE))
    return months_after(member.admitted_on, rules.number("probation.months"))


def next_anniversary(member: MemberRow, today: date) -> tuple[date, int] | None:
    """Returns an official member's next anniversary of admission, and their Party age then."""
    if member.kind != "official" or member.admitted_on is None:
        return None
    years = max(1, today.year - member.admitted_on.year)
    years += months_after(member.admitted_on, 12 * years) < today
    return months_after(member.admitted_on, 12 * years), years
