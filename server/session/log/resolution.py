"""The text of a draft resolution: its structure, limits, numbering and hash.

docs/specifications/log-format.md specifies the hash.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Annotated, Any, Literal

from pydantic import Field, TypeAdapter

from server.session.log.resolution_labels import parse_label, roman
from voting.signing import statement_hash

MAX_TITLE = 300  # characters
MAX_PART = 4000
MAX_TASK = 1000
MAX_CHARACTERS = 40_000  # of the whole text: about 15 printed pages
MAX_PARTS = 300
MAX_TASKS = 50
MAX_LABEL = 40
MAX_DEPTH = 10
MAX_COLUMNS = 20
MAX_CELLS = 2000  # of all tables

PartKind = Literal["section", "paragraph", "point"]
OMITTED_IF_NONE = Field(exclude_if=lambda value: value is None)  # as earlier releases write it


@dataclass(frozen=True, slots=True)
class DraftCell:
    """As in HTML, the places that a merged cell covers are left out of their rows."""

    text: str
    columns: int = 1
    rows: int = 1


Rows = tuple[tuple[DraftCell, ...], ...]


@dataclass(frozen=True, slots=True)
class Part:
    """A node of the text, followed by its descendants. `id` is the same in all versions.

    A table is a paragraph with `rows`, and a footnote is one with a label such as `[1]`.
    Before law 3 texts are flat: their parts have none of the last three fields.
    """

    id: str
    kind: PartKind
    text: str  # for a table, this is `table_text(rows)`
    parent: Annotated[str | None, OMITTED_IF_NONE] = None
    label: Annotated[str | None, OMITTED_IF_NONE] = None  # the author's; "" if there is none
    rows: Annotated[Rows | None, OMITTED_IF_NONE] = None

    @property
    def wording(self) -> tuple[object, ...]:
        """What an amendment compares: a part that was only renumbered or moved is unchanged."""
        return self.kind, self.text, self.rows

    @property
    def footnote(self) -> bool:
        return bool(self.label and re.fullmatch(r"\[\S+\]", self.label))


def table_part(part_id: str, rows: Rows, parent: str | None = None) -> Part:
    return Part(
        id=part_id, kind="paragraph", text=table_text(rows), parent=parent, label="", rows=rows
    )


def with_cell(table: Part, at: tuple[int, int], words: str) -> Part:
    """The table with other words in one cell, given by its indexes in `rows`."""
    rows = tuple(
        tuple(replace(cell, text=words) if (y, x) == at else cell for x, cell in enumerate(row))
        for y, row in enumerate(table.rows or ())
    )
    return table_part(table.id, rows, table.parent)


def placed_cells(rows: Rows) -> Iterator[tuple[int, int, DraftCell]]:
    """Yields each cell after the row and the column in which it begins, both from 0."""
    first_free_row: dict[int, int] = {}  # by column, the first row that no cell covers
    for row, cells in enumerate(rows):
        column = 0
        for cell in cells:
            while first_free_row.get(column, 0) > row:
                column += 1
            yield row, column, cell
            covered_columns = range(column, min(column + cell.columns, MAX_COLUMNS))
            first_free_row |= dict.fromkeys(covered_columns, row + cell.rows)
            column += cell.columns


def table_text(rows: Rows) -> str:
    """A table as plain text: a line for each row, with `|` between its columns."""
    lines: list[list[str]] = [[] for _ in rows]
    for row, column, cell in placed_cells(rows):
        lines[row] += [*[""] * (column - len(lines[row])), cell.text]
    return "\n".join(" ".join(" | ".join(line).split()) for line in lines if any(line))


@dataclass(frozen=True, slots=True)
class DraftTask:
    """A row of the table of tasks. Only one with a member and a date becomes a task of the cell.

    From law 6 on, it may belong to a `part`, and then has no `text`.
    """

    id: str
    person: str | None  # in the log, a pseudonym
    text: str
    due: str | None  # ISO date
    part: Annotated[str | None, OMITTED_IF_NONE] = None
    unsettled: Annotated[bool | None, OMITTED_IF_NONE] = None  # true: a person must confirm it


@dataclass(frozen=True, slots=True)
class ResolutionText:
    title: str
    parts: tuple[Part, ...]
    tasks: tuple[DraftTask, ...] = ()

    def part(self, part_id: str | None) -> Part | None:
        return next((part for part in self.parts if part.id == part_id), None)

    def wording(self, part_id: str) -> tuple[object, ...] | None:
        part = self.part(part_id)
        return part.wording if part else None

    def words_of(self, task: DraftTask) -> str:
        part = self.part(task.part)
        return part.text if part else task.text

    @property
    def is_tree(self) -> bool:
        return any(part.label is not None for part in self.parts)

    @property
    def characters(self) -> int:
        texts = (self.title, *(row.text for row in self.parts), *(row.text for row in self.tasks))
        return sum(map(len, texts))


EMPTY = ResolutionText("", ())
_TEXT = TypeAdapter(ResolutionText)


def text_data(text: ResolutionText) -> dict[str, Any]:
    """The text as JSON values, without the fields that a part does not have."""
    data: dict[str, Any] = _TEXT.dump_python(text, mode="json")
    return data


def text_hash(text: ResolutionText) -> str:
    """SHA-256 of the canonical JSON of title, parts and tasks."""
    return statement_hash(text_data(text))


@dataclass(frozen=True, slots=True)
class Position:
    """A draft part's section, point or paragraph number, and its section's numeral."""

    kind: PartKind
    number: str
    section: str
    path: tuple[tuple[str, str], ...] = ()  # in a tree: noun and number, from the part outwards


def lineages(parts: Iterable[Part]) -> dict[str, tuple[Part, ...]]:
    """Returns by id each part followed by its ancestors, innermost first."""
    lines: dict[str, tuple[Part, ...]] = {}
    for part in parts:
        lines[part.id] = (part, *lines.get(part.parent or "", ()))
    return lines


def positions(parts: Sequence[Part]) -> dict[str, Position]:
    """Returns by id how each part is cited, such as point a of clause 2 of article 1."""
    by_id = _flat_positions(parts)
    counts = Counter[object]()
    for part in parts:
        if part.label is not None:
            parent_path = by_id[part.parent].path if part.parent in by_id else ()
            if (
                parent_path
                and parent_path[0][0] == "paragraph"
                and any(map(str.isdigit, part.label))
            ):
                # The sentence that introduces numbered points is not cited.
                parent_path = parent_path[1:]
            noun, number = _noun_and_number(part, parent_path[0][0] if parent_path else "")
            counts[part.parent, noun] += 1
            own_step = (noun, number or str(counts[part.parent, noun]))
            by_id[part.id] = replace(by_id[part.id], path=(own_step, *parent_path))
    return by_id


def _noun_and_number(part: Part, parent_noun: str) -> tuple[str, str]:
    """Returns a key of `drafts.place`, and the author's number if there is one."""
    label = parse_label(part.label or "")
    number = label.numeral if label else ""
    if label and label.style.noun:
        noun = "article" if label.style.noun == "điều" else "named"
        return noun, label.style.before.capitalize() + number
    if part.kind == "section":
        return "subdivision" if parent_noun else "division", number
    if part.rows or part.footnote:
        return "table" if part.rows else "footnote", number
    if not number:
        return "bullet" if label else "paragraph", ""
    if parent_noun == "article" and number.isdigit():
        return "clause", number
    return "item" if parent_noun in ("point", "item") else "point", number


def _flat_positions(parts: Iterable[Part]) -> dict[str, Position]:
    """Counts sections, and points and paragraphs anew in each section."""
    by_id = {}
    counts = Counter[PartKind]()
    section = ""
    for part in parts:
        counts[part.kind] += 1
        if part.kind == "section":
            section = roman(counts["section"])
            counts["point"] = 0
            counts["paragraph"] = 0
            by_id[part.id] = Position(part.kind, section, "")
        else:
            by_id[part.id] = Position(part.kind, str(counts[part.kind]), section)
    return by_id


def counted_labels(parts: Sequence[Part]) -> dict[str, str]:
    """The labels of a flat text, by id: `I.` for a section, `1.` for a point, else ""."""
    pairs = _flat_positions(parts).items()
    return {
        part_id: "" if position.kind == "paragraph" else f"{position.number}."
        for part_id, position in pairs
    }


def labels(parts: Sequence[Part]) -> dict[str, str]:
    return counted_labels(parts) | {part.id: part.label for part in parts if part.label is not None}


def with_part(text: ResolutionText, part: Part, after: Iterable[str] = ()) -> ResolutionText:
    """The text with `part` in place of the one with its id.

    A new part follows the first of the ids `after` that the text has, or else comes first.
    """
    places = {old_part.id: place for place, old_part in enumerate(text.parts)}
    if part.id in places:
        start = places[part.id]
        end = start + 1
    else:
        start = end = next((places[name] + 1 for name in after if name in places), 0)
    return replace(text, parts=(*text.parts[:start], part, *text.parts[end:]))


def ids_up_to(text: ResolutionText, part_id: str | None) -> list[str]:
    """Returns a paragraph's id and all ids before it in reverse order; [] if it is unknown."""
    ids = [part.id for part in text.parts]
    return ids[ids.index(part_id) :: -1] if part_id is not None and part_id in ids else []
