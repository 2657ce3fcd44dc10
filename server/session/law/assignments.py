"""Reads from a point's words whom it gives work to, and by when. In doubt it reads nothing.

From law 6 on, what is read here is written into the log, so reading otherwise needs a new law.
"""

import re
from calendar import monthrange
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache
from typing import NamedTuple

from server.base.names import canonical_spelling

NEAR = timedelta(days=183)  # a day without a year is taken only this soon after the session
_LONGEST_NAME = 6  # words

_COMRADE = r"\b(?:đồng chí|đ/c|đ\.c|đc)\b[.:]?\s*"
_ADDRESS = re.compile(_COMRADE, re.I)
# With `other`, it is a handover, or an assignment that is past or denied.
_ASSIGNS = re.compile(
    r"(?P<other>\b(?:bàn|chuyển|đã|không|chưa|thôi)\s+)?\b(?:giao|phân công)"
    rf"(?:\s+nhiệm vụ)?(?:\s+cho)?(?P<several>\s+các)?:?\s+{_COMRADE}",
    re.I,
)
_OFFICE = re.compile(r"(bí thư|phó|trưởng|tổ trưởng|chủ tịch|thư ký|chi (ủy|uỷ|hội))\b", re.I)
_NEXT_WORD = re.compile(r"\s*(?:(?:[,;&]|\bvà\b|\bcùng\b|\bvới\b|\bhoặc\b)\s*)*(\w)")
DAY = (
    r"(?:(?P<iso>\d{4}-\d\d-\d\d)"
    r"|(?P<day>\d{1,2})(?:\s?[/.-]\s?| tháng )(?P<month>\d{1,2})"
    r"(?:(?:\s?[/.-]\s?|,? năm )(?P<year>\d{4}))?)"
)
_BY = r"\b(?:trước|hạn(?: chót| cuối)?|chậm nhất|xong|hoàn thành):?(?: là| vào| đến| hết| trong)*"
_BY_DAY = re.compile(rf"{_BY} (?:ngày )?{DAY}(?![/.-]?\d)", re.I)
_BY_MONTH = re.compile(
    rf"{_BY}(?: cuối|(?<=trong)|(?<=hết)) tháng "
    r"(?:(?P<month>\d{1,2})(?:(?:/| năm )(?P<year>\d{4}))?|(?P<relative>này|sau))\b(?![/.-]?\d)",
    re.I,
)
_LUNAR = re.compile(r"\bâm lịch\b|\bÂL\b", re.I)
_TIME = re.compile(
    r"\d[/.-]\d{1,2}\b|\b(ngày|tuần|tháng|quý|năm|tết|trước|sau|hạn|ngay|kỳ|vụ|dịp)\b", re.I
)


class Terms(NamedTuple):
    """Who does a task and by when. Each is None where the words leave it open."""

    person: str | None
    due: str | None  # ISO date


@dataclass(frozen=True, slots=True)
class Reader:
    """Reads points for one session."""

    names: tuple[tuple[str, str], ...]  # each member's id and name
    day: date  # of the session

    def terms(self, words: str) -> Terms:
        return _terms(self, " ".join(words.split()))


@lru_cache(maxsize=1024)
def _terms(reader: Reader, words: str) -> Terms:
    due = _deadline(words, reader.day)
    return Terms(assignee(words, reader.names), due.isoformat() if due else None)


def assigns(words: str) -> bool:
    """Whether the words give work to a comrade, even to one who cannot be identified."""
    return any(not match["other"] for match in _ASSIGNS.finditer(words))


def names_somebody(words: str) -> bool:
    return _ADDRESS.search(words) is not None


def speaks_of_time(words: str) -> bool:
    return _TIME.search(words) is not None


@lru_cache(maxsize=1024)
def work_words(words: str) -> frozenset[str]:
    """Returns the syllables that say what is to be done, without who does it and by when."""
    work, *assigned = _ASSIGNS.sub("\0", words).split("\0")
    for passage in assigned:
        syllables = passage.split()
        while syllables and syllables[0][0].isupper():
            del syllables[0]
        work = " ".join((work, *syllables))
    work = _BY_MONTH.sub(" ", _BY_DAY.sub(" ", work))
    return frozenset(re.findall(r"\w+", work.casefold()))


def members_named(name: str, names: Iterable[tuple[str, str]]) -> list[str]:
    """Returns the ids of the members whose name is, or ends with, `name`."""
    suffix = f" {canonical_spelling(name)}"
    return [member for member, full in names if f" {canonical_spelling(full)}".endswith(suffix)]


def assignee(words: str, names: tuple[tuple[str, str], ...]) -> str | None:
    """Returns the member who is given the work, if the words address nobody else."""
    match = _ASSIGNS.search(words)
    if match is None or match["other"] or match["several"] or len(_ADDRESS.findall(words)) > 1:
        return None
    rest = words[match.end() :]
    if not rest[:1].isupper() or _OFFICE.match(rest):
        return None
    ends = [word.end() for word in re.finditer(r"\w+", rest)][:_LONGEST_NAME]
    for end in reversed(ends):
        if members := members_named(rest[:end], names):
            following = _NEXT_WORD.match(rest, end)
            has_second_name = following is not None and following[1].isupper()
            return None if has_second_name or len(members) > 1 else members[0]
    return None


def _deadline(words: str, today: date) -> date | None:
    """Returns the day by which the work is due, if the words set exactly one."""
    days = [day_of(match, today) for match in _BY_DAY.finditer(words) if not _is_amount(match)]
    days += [_end_of_month(match, today) for match in _BY_MONTH.finditer(words)]
    return days[0] if len(days) == 1 and not _LUNAR.search(words) else None


def _is_amount(match: re.Match[str]) -> bool:
    """Whether a match of `_BY_DAY` may be a share or a length: "hoàn thành 2/3", "xong 1.5 km"."""
    return not match["year"] and bool(re.fullmatch(r"(xong|hoàn thành) [\d/.]+", match[0], re.I))


def day_of(match: re.Match[str], today: date) -> date | None:
    """Returns the day that a match of `DAY` names; None if there is no such day."""
    try:
        if match["iso"]:
            return date.fromisoformat(match["iso"])
        month = int(match["month"])
        day = int(match["day"])
        if match["year"]:
            return date(int(match["year"]), month, day)
        due = date(today.year + ((month, day) < (today.month, today.day)), month, day)
    except ValueError:
        return None
    return due if due - today <= NEAR else None


def _end_of_month(match: re.Match[str], today: date) -> date | None:
    if match["relative"]:
        month = today.month if match["relative"].lower() == "này" else today.month % 12 + 1
    else:
        month = int(match["month"])
    year = int(match["year"] or today.year + (month < today.month))
    try:
        due = date(year, month, monthrange(year, month)[1])
    except ValueError:
        return None
    return due if match["year"] or due - today <= NEAR else None
