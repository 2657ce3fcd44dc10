"""What follows from the day of a member's admission. Pure."""

from calendar import monthrange
from datetime import date

from server.store.accounts.rows import MemberRow
from voting.rules import rules_at
from voting.rules_roster import SINCE


def months_after(day: date, months: int) -> date:
    """The same day of the month, or the last day of a shorter month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def probation_ends(member: MemberRow) -> date | None:
    """None for an official member, and if the day of admission is unknown."""
    if member.kind != "probationary" or member.admitted_on is None:
        return None
    rules = rules_at(max(member.admitted_on, SINCE))
    return months_after(member.admitted_on, rules.number("probation.months"))


def next_anniversary(member: MemberRow, today: date) -> tuple[date, int] | None:
    """The day, today or later, and the Party age then. Only an official member has a Party age."""
    if member.kind != "official" or member.admitted_on is None:
        return None
    years = max(1, today.year - member.admitted_on.year)
    years += months_after(member.admitted_on, 12 * years) < today
    return months_after(member.admitted_on, 12 * years), years
