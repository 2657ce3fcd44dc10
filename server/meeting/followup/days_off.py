"""Days off, on which the monthly session may be moved: weekends, public holidays and a body's own.

The `holidays` library follows art. 112 of the Labour Code 2019, with lunar dates for UTC+7. The
government settles the days around Tết and 2 September each year; until the library has that
decision, they are its estimate.
"""

from datetime import date, timedelta
from functools import cache
from typing import TYPE_CHECKING

from server.base.texts import say
from voting.ruleset import RuleSet
from voting.translatable import Translatable

if TYPE_CHECKING:
    from holidays import HolidayBase


def day_off(day: date, rules: RuleSet) -> str | None:
    """Returns why the day is a day off, in words, or None for a working day."""
    calendar = _calendar(day.year)
    if name := calendar.get(day):
        bilingual_name = Translatable.of(name, lambda: _calendar(day.year, "en_US")[day])
        return say("days_off.holiday", name=bilingual_name)
    if day in rules.days("session.added_days_off"):
        return say("days_off.added")
    return None if calendar.is_working_day(day) else say("days_off.weekend")


def working_days_after(day: date, count: int, rules: RuleSet) -> date:
    while count:
        day += timedelta(days=1)
        count -= day_off(day, rules) is None
    return day


@cache
def _calendar(year: int, language: str = "vi") -> HolidayBase:
    from holidays import country_holidays  # takes 0.1 s to import, and most processes need none

    return country_holidays("VN", years=year, language=language)
