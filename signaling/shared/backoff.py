"""The wait before another try."""

from dataclasses import dataclass
from datetime import timedelta

_MOST_DOUBLINGS = 20  # keeps the product from overflowing after very many failures


@dataclass(frozen=True, slots=True)
class Backoff[Wait: (float, timedelta)]:
    """Doubles from `first` to `longest`. A number is in seconds."""

    first: Wait
    longest: Wait

    def after(self, failures: int) -> Wait:
        """Returns the wait after this many failures in a row, which is zero after none."""
        doublings = min(failures, _MOST_DOUBLINGS)
        factor = (1 << doublings) // 2
        return min(self.longest, self.first * factor)
