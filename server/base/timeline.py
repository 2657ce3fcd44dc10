"""A value that changes on calendar days. Pure."""

from dataclasses import dataclass
from datetime import date
from typing import NamedTuple


class Period(NamedTuple):
    value: str
    until: date  # the first day of the next value


@dataclass(frozen=True, slots=True)
class Timeline:
    """The ended periods, oldest first, and the value since. The first value has no known start."""

    ended: tuple[Period, ...]
    current: str

    @property
    def days(self) -> list[date]:
        """The days on which the value changed, oldest first."""
        return [period.until for period in self.ended]

    def on(self, day: date) -> str:
        return next((value for value, until in self.ended if day < until), self.current)

    def changed(self, value: str, day: date) -> Timeline:
        """Returns a timeline with this value from `day` on, and the same values before."""
        kept = tuple(period for period in self.ended if period.until < day)
        before = self.ended[len(kept)].value if len(kept) < len(self.ended) else self.current
        return Timeline(kept if before == value else (*kept, Period(before, day)), value)

    def moved(self, day: date, to: date | None) -> Timeline:
        """Moves the change of `day`, dropping a period that becomes empty.

        `to` must not pass another change. None applies the change to all earlier days.
        """
        result = Timeline((), self.ended[0].value)
        for old in self.days:
            new = to if old == day else old
            result = result.changed(self.on(old), new) if new else Timeline((), self.on(old))
        return result
