"""Kinds of value in evidence, with bounds that keep arithmetic on them from overflowing."""

import re
from base64 import b64decode
from datetime import date, datetime, timedelta, timezone
from typing import Any

from server.verify.schema import Format, Shape, one_of
from voting.rules import rules_of_log
from voting.signing import PublicKey

VIETNAM = timezone(timedelta(hours=7))

_USUAL_TIME = re.compile(r"\d{4}-\d\d-\d\dT([01]\d|2[0-3]):[0-5]\d:[0-5]\d\.\d{3}Z", re.ASCII)


def parse_log_time(text: str) -> datetime:
    if _USUAL_TIME.fullmatch(text):  # for these, it gives what the slow strptime gives
        return datetime.fromisoformat(text)
    time = datetime.strptime(text, "%Y-%m-%dT%H:%M:%S.%f%z")
    if time.tzinfo is None:  # `%z` also matches nothing
        raise ValueError(f"time {text!r} does not match the format: it has no zone")
    return time


def is_usable_time(time: datetime) -> bool:
    """Whether a time is far enough from the calendar's ends. A mistyped year may be honest."""
    return time.tzinfo is not None and 1000 <= time.year <= 9998


def _is_rule_set(data: dict[str, Any]) -> bool:
    return bool(rules_of_log(data).version)


NUMBER = Format(int, lambda number: abs(number) <= 10**9)
COUNT = Format(int, lambda number: 0 <= number <= 10**9)
MILLISECONDS = Format(int, lambda number: -(10**13) <= number <= 10**14)  # since 1970
TIME = Format(str, lambda text: is_usable_time(parse_log_time(text)))
ISO_TIME = Format(str, lambda text: is_usable_time(datetime.fromisoformat(text)))
# A chair may adjourn until the calendar's last day.
ANY_TIME = Format(str, lambda text: bool(parse_log_time(text).astimezone(VIETNAM)))
DATE = Format(str, lambda text: bool(date.fromisoformat(text)))
MONTH = Format(str, lambda text: bool(date.fromisoformat(f"{text}-01")))
BASE64 = Format(str, lambda text: isinstance(b64decode(text), bytes))
PUBLIC_KEY = Format(str, lambda text: bool(PublicKey.from_text(text)))
RULES = Format(dict, _is_rule_set)
TIME_OR_EMPTY: Shape = (TIME, one_of(""))
DATE_OR_EMPTY: Shape = (DATE, one_of(""))
