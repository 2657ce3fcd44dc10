"""Reads one cell of a table of tasks as a member or as a day."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from server.base.names import canonical_spelling
from server.base.texts import say

_ADDRESS = re.compile(r"(giao )?(đồng chí|đ/c|đ\.c|đc)\b[.:]?\s*", re.I)
_AFTER_NAME = re.compile(r"\s*[,(]|\s[-–]\s")
_DAY = re.compile(
    r"(?:(?:hoàn thành|xong|chậm nhất|trước|đến|hết|vào|ngày)\s+)*"
    r"(?:(?P<iso>\d{4}-\d\d-\d\d)"
    r"|(?P<day>\d{1,2})(?:\s?[/.-]\s?| tháng )(?P<month>\d{1,2})"
    r"(?:(?:\s?[/.-]\s?|,? năm )(?P<year>\d{4}))?)\.?",
    re.I,
)
NEAR = timedelta(days=183)  # a day without a year is taken only this soon after the session


@dataclass(frozen=True, slots=True)
class CellValue:
    value: str | None = None  # a member id or an ISO date
    note: str = ""  # what to check, as a sentence
    complete: bool = False  # the value says all that the cell says


def read_person(who: str, roster: Mapping[str, str]) -> CellValue:
    """Finds the only member whom a cell names. `roster` maps member ids to names."""
    name, *more = _AFTER_NAME.split(_without_address(who), maxsplit=1)
    matches = _members_named(name, roster)
    if len(matches) != 1 or _names_somebody(more, roster):
        return CellValue(note=say(f"draft_import.{'several' if matches else 'nobody'}", who=who))
    exact = canonical_spelling(name) == canonical_spelling(roster[matches[0]])
    note = "" if exact else say("draft_import.taken_for", who=who, name=roster[matches[0]])
    return CellValue(matches[0], note, complete=not more)


def read_day(when: str, today: date) -> CellValue:
    if (due := _day(when, today)) is None:
        return CellValue(note=say("draft_import.no_day", when=when))
    guessed = str(due.year) not in when
    note = say("draft_import.year", when=when, day=f"{due:%d/%m/%Y}") if guessed else ""
    return CellValue(due.isoformat(), note, complete=True)


def _without_address(who: str) -> str:
    address = _ADDRESS.match(who)
    return who[address.end() if address else 0 :].rstrip(".")


def _members_named(name: str, roster: Mapping[str, str]) -> list[str]:
    """Returns the ids of the members whose name is, or ends with, `name`."""
    name_suffix = f" {canonical_spelling(name)}"
    return [
        id_ for id_, full in roster.items() if f" {canonical_spelling(full)}".endswith(name_suffix)
    ]


def _names_somebody(texts: Sequence[str], roster: Mapping[str, str]) -> bool:
    """Returns whether the words after an assignee's name may name a second person, not a title."""
    words = {canonical_spelling(word) for text in texts for word in re.findall(r"\w+", text)}
    given_names = {canonical_spelling(name).rpartition(" ")[2] for name in roster.values()}
    return bool(words & given_names) or any(map(_ADDRESS.search, texts))


def _day(text: str, today: date) -> date | None:
    match = _DAY.fullmatch(text)
    if match is None:
        return None
    try:
        if match["iso"]:
            return date.fromisoformat(match["iso"])
        month = int(match["month"])
        day = int(match["day"])
        if match["year"]:
            return date(int(match["year"]), month, day)
        due_date = date(today.year + ((month, day) < (today.month, today.day)), month, day)
    except ValueError:
        return None
    return due_date if due_date - today <= NEAR else None
