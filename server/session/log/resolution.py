"""The text of a draft resolution: its structure, limits, numbering and hash.

docs/specifications/log-format.md specifies the hash.
"""

from collections import Counter
from collections.abc import Iterable
from dataclasses import asdict, dataclass, replace
from typing import Literal

from voting.signing import statement_hash

MAX_TITLE = 300  # characters
MAX_PART = 4000
MAX_TASK = 1000
MAX_CHARACTERS = 40_000  # of the whole text: about 15 printed pages
MAX_PARTS = 300
MAX_TASKS = 50

PartKind = Literal["section", "paragraph", "point"]
_ROMAN = ((100, "C"), (90, "XC"), (50, "L"), (40, "XL"), (10, "X"), (9, "IX"), (5, "V"), (4, "IV"))


@dataclass(frozen=True, slots=True)
class Part:
    """A heading, an unnumbered paragraph or a numbered point. `id` is the same in all versions."""

    id: str
    kind: PartKind
    text: str


@dataclass(frozen=True, slots=True)
class DraftTask:
    """A row of the table of tasks. Only one with a member and a date becomes a task of the cell."""

    id: str
    person: str | None  # in the log, a pseudonym
    text: str
    due: str | None  # ISO date


@dataclass(frozen=True, slots=True)
class ResolutionText:
    title: str
    parts: tuple[Part, ...]
    tasks: tuple[DraftTask, ...] = ()

    def part(self, part_id: str | None) -> Part | None:
        return next((part for part in self.parts if part.id == part_id), None)

    @property
    def characters(self) -> int:
        texts = (self.title, *(row.text for row in self.parts), *(row.text for row in self.tasks))
        return sum(map(len, texts))


EMPTY = ResolutionText("", ())


def text_hash(text: ResolutionText) -> str:
    """SHA-256 of the canonical JSON of title, parts and tasks. Labels follow from the order."""
    parts, tasks = list(map(asdict, text.parts)), list(map(asdict, text.tasks))
    return statement_hash({"title": text.title, "parts": parts, "tasks": tasks})


@dataclass(frozen=True, slots=True)
class Position:
    """A draft part's section, point or paragraph number, and its section's numeral."""

    kind: PartKind
    number: str
    section: str


def positions(parts: Iterable[Part]) -> dict[str, Position]:
    """Returns each part's number and section by id. Numbering restarts in each section."""
    by_id, counted, section = {}, Counter[PartKind](), ""
    for part in parts:
        counted[part.kind] += 1
        if part.kind == "section":
            section, counted["point"], counted["paragraph"] = _roman(counted["section"]), 0, 0
            by_id[part.id] = Position(part.kind, section, "")
        else:
            by_id[part.id] = Position(part.kind, str(counted[part.kind]), section)
    return by_id


def labels(parts: Iterable[Part]) -> dict[str, str]:
    """Returns each part's label by id: `I.` for a section, `1.` for a point, else ""."""
    pairs = positions(parts).items()
    return {name: "" if at.kind == "paragraph" else f"{at.number}." for name, at in pairs}


def _roman(number: int) -> str:
    digits = ""
    for value, letters in (*_ROMAN, (1, "I")):
        times, number = divmod(number, value)
        digits += letters * times
    return digits


def without_part(text: ResolutionText, part_id: str) -> ResolutionText:
    return replace(text, parts=tuple(part for part in text.parts if part.id != part_id))


def with_part(text: ResolutionText, part: Part, after: Iterable[str] = ()) -> ResolutionText:
    """The text with `part` in place of the one with its id.

    A new part follows the first of the ids `after` that the text has, or else comes first.
    """
    places = {old.id: place for place, old in enumerate(text.parts)}
    if part.id in places:
        start, end = places[part.id], places[part.id] + 1
    else:
        start = end = next((places[name] + 1 for name in after if name in places), 0)
    return replace(text, parts=(*text.parts[:start], part, *text.parts[end:]))


def ids_up_to(text: ResolutionText, part_id: str | None) -> list[str]:
    """Returns a paragraph's id and all ids before it in reverse order; [] if it is unknown."""
    ids = [part.id for part in text.parts]
    return ids[ids.index(part_id) :: -1] if part_id is not None and part_id in ids else []
