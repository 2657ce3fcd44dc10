"""Reads one cell of a table of tasks as a member or as a day."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from server.base.names import canonical_spelling
from server.base.texts import say
from server.session.law.assignments import DAY, day_of, members_named
from server.session.law.tasks import deadline_fits_day

_ADDRESS = re.compile(r"(giao )?(đồng chí|đ/c|đ\.c|đc)\b[.:]?\s*", re.I)
_AFTER_NAME = re.compile(r"\s*[,(]|\s[-–]\s")
_DAY = re.compile(rf"(?:(?:hoàn thành|xong|chậm nhất|trước|đến|hết|vào|ngày)\s+)*{DAY}\.?", re.I)


@dataclass(frozen=True, slots=True)
class CellValue:
    value: str | None = None  # a member id or an ISO date
    note: str = ""  # what to check, as a sentence
    complete: bool = False  # the value says all that the cell says


def read_person(who: str, roster: Mapping[str, str]) -> CellValue:
    """Finds the only member whom a cell names. `roster` maps member ids to names."""
    name, *more = _AFTER_NAME.split(_without_address(who), maxsplit=1)
    matches = members_named(name, roster.items())
    if len(matches) != 1 or _names_somebody(more, roster):
        return CellValue(note=say(f"draft_import.{'several' if matches else 'nobody'}", who=who))
    exact = canonical_spelling(name) == canonical_spelling(roster[matches[0]])
    note = "" if exact else say("draft_import.taken_for", who=who, name=roster[matches[0]])
    return CellValue(matches[0], note, complete=not more)


def read_day(when: str, today: date) -> CellValue:
    match = _DAY.fullmatch(when)
    if match is None or (due := day_of(match, today)) is None:
        return CellValue(note=say("draft_import.no_day", when=when))
    guessed = str(due.year) not in when
    note = say("draft_import.year", when=when, day=f"{due:%d/%m/%Y}") if guessed else ""
    return CellValue(due.isoformat(), deadline_note(due, today) or note, complete=True)


def deadline_note(due: date, session_day: date) -> str:
    """Says so if the session could not give a task with this deadline."""
    if deadline_fits_day(due, session_day):
        return ""
    code = "past_day" if due < session_day else "distant_day"
    return say(f"draft_import.{code}", day=f"{due:%d/%m/%Y}")


def _without_address(who: str) -> str:
    address = _ADDRESS.match(who)
    return who[address.end() if address else 0 :].rstrip(".")


def _names_somebody(texts: Sequence[str], roster: Mapping[str, str]) -> bool:
    """Returns whether the words after an assignee's name may name a second person, not a title."""
    words = {canonical_spelling(word) for text in texts for word in re.findall(r"\w+", text)}
    given_names = {canonical_spelling(name).rpartition(" ")[2] for name in roster.values()}
    return bool(words & given_names) or any(map(_ADDRESS.search, texts))
