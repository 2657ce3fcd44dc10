"""Months in Vietnam, as text (2026-12) or as a number counted from the year 0."""

from calendar import month_name
from datetime import date, datetime

from server.base.times import vietnam_day
from voting.translatable import Translatable


def month_number(when: date | str) -> int:
    if isinstance(when, str):
        return int(when[:4]) * 12 + int(when[5:]) - 1
    day = vietnam_day(when) if isinstance(when, datetime) else when
    return day.year * 12 + day.month - 1


def month_of(when: date | int) -> str:
    year, index = divmod(when if isinstance(when, int) else month_number(when), 12)
    return f"{year:04d}-{index + 1:02d}"


def month_vi(month: str) -> str:
    """Writes "2027-01" as "01/2027", which an English text shows as "January 2027"."""
    year = month[:4]
    number = month[5:]
    return Translatable.of(f"{number}/{year}", lambda: f"{month_name[int(number)]} {year}")


def month_of_year(number: int) -> str:
    """Writes a month of the year as its number, which an English text shows as its name."""
    return Translatable.of(str(number), lambda: month_name[number])


def fitting_month(month: str | None, starts_at: datetime) -> str | None:
    """Returns `month` if a session at that time can be for it: its own or an adjacent one."""
    own = month_number(starts_at)
    return month if month in [month_of(own + step) for step in (-1, 0, 1)] else None
