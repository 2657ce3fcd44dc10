"""Finds times, names and numbers in a document. A missing sentence reads as empty."""

import re
from typing import Any

CLOCK = r"\d\d giờ \d\d"
DAY = r" ngày \d\d/\d\d/\d{4}"
PERIOD = rf"(?:từ {CLOCK} đến {CLOCK}|trong chưa đầy một phút lúc {CLOCK})"


def every(pattern: str, text: str) -> list[Any]:
    return re.findall(pattern, text, re.MULTILINE)


def last(pattern: str, text: str) -> Any:
    """Returns the last match, since what is appended to the minutes replaces what was read."""
    return (every(pattern, text) or [""])[-1]


def number(pattern: str, text: str) -> int:
    return int(last(pattern, text) or 0)


def names(words: str) -> list[str]:
    bare = re.sub(r"(?i)(các )?đồng chí | \(“.*?”\)", "", words)
    return [] if bare in ("", "không") else sorted(re.split("[,;] ", bare))


def period(words: str) -> tuple[str, str]:
    start = last(rf"(?:(?<!vào lại )từ|một phút lúc) ({CLOCK})", words)
    return start, last("chưa đầy một phút", words) or last(
        rf"(?:đến|họp lúc|được điểm danh lúc) ({CLOCK})", words
    )


def periods(lead: str, text: str) -> set[tuple[str, str]]:
    return set(map(period, every(f"{lead} ({PERIOD})", text)))
