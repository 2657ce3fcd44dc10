"""Majority thresholds in whole numbers. A rounded percentage never decides anything."""

import re
from dataclasses import dataclass
from enum import StrEnum


class Threshold(StrEnum):
    """The majority of eligible voters that a decision needs (Điều lệ art. 4, 5, 9.5)."""

    MORE_THAN_HALF = "more_than_half"
    AT_LEAST_TWO_THIRDS = "at_least_two_thirds"

    def needed(self, base: int) -> int:
        """Returns the votes needed among `base` eligible voters; at least 1, so 0 of 0 fails."""
        if base < 0:
            raise ValueError("a base cannot be negative")
        match self:
            case Threshold.MORE_THAN_HALF:
                return base // 2 + 1
            case Threshold.AT_LEAST_TWO_THIRDS:
                return max(1, (2 * base + 2) // 3)

    def compare(self, count: int, base: int) -> Comparison:
        """Checks `count` out of `base` against this threshold."""
        if not 0 <= count <= base:
            raise ValueError("the count must lie between 0 and the base")
        needed_count = self.needed(base)
        return Comparison(self, count, base, needed_count, count >= needed_count)


@dataclass(frozen=True, slots=True)
class Share:
    """A share of the members that a count must reach or, if `strict`, exceed."""

    numerator: int
    denominator: int
    strict: bool = False

    def needed(self, base: int) -> int:
        if not self.numerator:
            return 0
        quotient, remainder = divmod(base * self.numerator, self.denominator)
        return max(1, quotient + 1 if self.strict or remainder else quotient)

    def compare(self, count: int, base: int) -> Comparison:
        needed_count = self.needed(base)
        return Comparison(self, count, base, needed_count, count >= needed_count)


def parse_share(text: str) -> Threshold | Share:
    """Parses "1/3" (at least), ">1/3", "0" or a threshold's name. Raises ValueError."""
    if text == "0":
        return Share(0, 1)
    if not (parts := re.fullmatch(r"(>?)([1-9][0-9]{0,2})/([1-9][0-9]{0,2})", text)):
        return Threshold(text)
    greater_sign, numerator, denominator = parts.groups()
    share = Share(int(numerator), int(denominator), strict=bool(greater_sign))
    if share.needed(share.denominator) > share.denominator:
        raise ValueError("no count reaches this share")
    return share


@dataclass(frozen=True, slots=True)
class Comparison:
    """A count out of a total, with the number needed for a majority and whether it is met."""

    threshold: Threshold | Share
    count: int
    base: int
    needed: int
    met: bool
