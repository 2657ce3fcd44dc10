"""Parses an author's label, such as `Điều 2.` or `đ)`, into a style and a number, and back."""

import re
from dataclasses import dataclass
from functools import lru_cache

from server.base.names import ETH

BULLETS = "-–—+*•●○◦▪■·"
_ONES = ("", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX")
_TENS = ("", "X", "XX", "XXX", "XL", "L", "LX", "LXX", "LXXX", "XC")
_UNITS = ("một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín")
_WORDS = (*_UNITS, "mười", *(f"mười {unit}".replace("năm", "lăm") for unit in _UNITS))


def roman(number: int) -> str:
    return "C" * (number // 100) + _TENS[number // 10 % 10] + _ONES[number % 10]


def _alphabet(letters: str) -> tuple[str, ...]:
    return (*letters, *(letter * 2 for letter in letters))


# Each system's numerals from 1. Of two that give a label the same number, the first is preferred.
NUMERALS = {
    "arabic": tuple(map(str, range(1, 1000))),
    "padded": tuple(f"{number:02}" for number in range(1, 100)),
    "roman": tuple(roman(number).lower() for number in range(1, 400)),
    "vietnamese": _alphabet("abcdđeghiklmnopqrstuvxy"),
    "latin": _alphabet("abcdefghijklmnopqrstuvwxyz"),
    "common_letters": _alphabet("abcdeghiklmnopqrstuvxy"),
    "ordinal": ("nhất", "hai", "ba", "tư", *_WORDS[4:]),
    "cardinal": _WORDS,
}
_NOUN = r"(?:phần|chương|tiểu mục|mục|[đð]iều|khoản|điểm|phụ lục)"
_LABEL = re.compile(
    rf"(?P<before>{_NOUN} (?:thứ |số )?|thứ |[(\[]|)(?P<outer>(?:(?:\d\d?|[IVX]+|[a-zđ])\.)*)"
    r"(?P<numeral>\d+|(?:mười (?!là))?[^\W\d_]+)(?P<after>(?: là)? ?[.)\]/:,–-]{0,2})",
    re.I,
)
_ENDING = r"(?:\.[/)-]?|[)/]| ?[–-](?= ))"
# "1.500 hộ", "2/3 số hộ", "2 - 3 hộ", "đ/c" and "Điều 5 của Điều lệ" begin with no label.
_MARK = re.compile(
    rf"(?:[{BULLETS}]|\[\d+\]|\(\w{{1,3}}\)|(?i:{_NOUN} (?:thứ )?)\w+(?:[.:]| ?[–-])"
    rf"|\d\d?(?:\.\d\d?)+(?:{_ENDING}|(?= (?P<initial>\w)))"
    rf"|(?!\d+(?: [/–-] ?|[/–-])\d)(?:\d\d?|[IVX]+|[ivx]+|[a-zđðA-ZĐÐ]){_ENDING})"
    r"(?=\s+\S|[^\W\d_]{2})"
)


@dataclass(frozen=True, slots=True)
class Style:
    """What the labels of one list have in common."""

    system: str  # a key of NUMERALS, or "bullet"
    before: str = ""  # "Điều ", "Phần thứ ", "[", or the bullet
    after: str = ""  # ".", ")", "/"
    case: str = "lower"  # or "upper", "title"
    depth: int = 0  # how many outer numbers precede the numeral: 1 in "2.1"

    @property
    def noun(self) -> str:
        """The word that names such a part, in lower case: "điều". Empty if the label has none."""
        match = re.match(_NOUN, self.before.lower())
        return match[0] if match else ""

    @property
    def level(self) -> tuple[object, ...]:
        """Equal for styles that differ only in punctuation, which authors vary within a list."""
        return self.system, self.noun or self.before, self.case, self.depth


@dataclass(frozen=True, slots=True)
class Label:
    """`str(label)` is the label as written."""

    style: Style
    number: int  # from 1; 0 for a bullet
    outer: str = ""  # "2." in "2.1"

    @property
    def numeral(self) -> str:
        """Without noun and punctuation: "2.1", "đ", "II". Past a system's end, it is in digits."""
        if not self.number:
            return ""
        numerals = NUMERALS[self.style.system]
        own = numerals[self.number - 1] if self.number <= len(numerals) else str(self.number)
        cased = {"lower": own, "upper": own.upper(), "title": own.capitalize()}
        return self.outer + cased[self.style.case]

    def __str__(self) -> str:
        return f"{self.style.before}{self.numeral}{self.style.after}"


@lru_cache(maxsize=2048)
def readings(label: str) -> tuple[Label, ...]:
    """Returns each way to read a label, lowest number first: `I.` is 1, or a later letter."""
    if len(label) == 1 and label in BULLETS:
        return (Label(Style("bullet", label), 0),)
    if not (match := _LABEL.fullmatch(label.translate(ETH))):
        return ()
    before, outer, numeral, after = match.groups()
    case = "upper" if numeral.isupper() else "title" if numeral[0].isupper() else "lower"
    found = (
        Label(
            Style(system=system, before=before, after=after, case=case, depth=outer.count(".")),
            number,
            outer,
        )
        for system, numerals in NUMERALS.items()
        if numeral.lower() in numerals and (number := numerals.index(numeral.lower()) + 1)
    )
    return tuple(sorted(found, key=lambda reading: reading.number))


def parse_label(label: str, after: str = "") -> Label | None:
    """Returns the reading that continues the label `after`, else the likeliest; None if none."""
    return _next_reading(label, after) or next(iter(readings(label)), None)


def follows(label: str, previous: str) -> bool:
    """Whether `label` is the next one in the list of `previous`."""
    return _next_reading(label, previous) is not None


@lru_cache(maxsize=4096)
def _next_reading(label: str, previous: str) -> Label | None:
    expected = {(old.style.level, old.number and old.number + 1) for old in readings(previous)}
    return next((new for new in readings(label) if (new.style.level, new.number) in expected), None)


def split_label(line: str) -> tuple[str, str]:
    """Divides a typed line into its label, which may be empty, and its words."""
    match = _MARK.match(line)
    if not match or not readings(match[0]) or not (match["initial"] or "A").isupper():
        return "", line  # "1.5 ha" is an amount
    return match[0], line[match.end() :].lstrip()
