"""Calendar months in Vietnam, written 2027-01. Pure."""

import re
from datetime import date, datetime, time, timedelta

from server.base.times import VIETNAM

MONTH_PATTERN = r"^20[0-9]{2}-(0[1-9]|1[0-2])$"


def is_month(text: str) -> bool:
    """Checks for a `YYYY-MM` month from 2001 on, so that the preceding months are valid too."""
    return re.fullmatch(MONTH_PATTERN, text) is not None and text >= "2001"


def month_of(day: date) -> str:
    return f"{day.year}-{day.month:02d}"


def first_day(month: str) -> date:
    return date(int(month[:4]), int(month[5:]), 1)


def last_day(month: str) -> date:
    return first_day(shifted(month, 1)) - timedelta(days=1)


def shifted(month: str, by: int) -> str:
    year, index = divmod(int(month[:4]) * 12 + int(month[5:]) - 1 + by, 12)
    return f"{year}-{index + 1:02d}"


def midnight(day: date) -> datetime:
    return datetime.combine(day, time(), VIETNAM)


def month_span(month: str) -> tuple[datetime, datetime]:
    return midnight(first_day(month)), midnight(first_day(shifted(month, 1)))


def month_vi(month: str) -> str:
    return f"{month[5:]}/{month[:4]}"
