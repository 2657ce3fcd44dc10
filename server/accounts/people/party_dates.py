"""What follows from the day of a member's admission. Pure."""

from calendar import monthrange
from datetime import date

from server.store.accounts.rows import MemberRow

PROBATION_MONTHS = 12  # Điều lệ art. 5.1


def months_after(day: date, months: int) -> date:
    """The same day of the month, or the last day of a shorter month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def probation_ends(member: MemberRow) -> date | None:
    """None for an official member, and if the day of admission is unknown."""
    if member.kind != "probationary" or member.admitted_on is None:
        return None
    return months_after(member.admitted_on, PROBATION_MONTHS)
