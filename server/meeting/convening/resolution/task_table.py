"""Reads a resolution's table of tasks: what, who and by when.

Whatever names no single member or no single day stays in the task's text, for a person to settle.
So do all columns that could hold the assignee or the deadline, unless one certainly does.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cache
from typing import Literal

from server.base.user_text import one_line, shorten
from server.documents.papers.text import GridCell, TextCell, full_rows
from server.meeting.convening.resolution.task_cells import CellValue, read_day, read_person
from server.meeting.convening.resolution.task_columns import Role, column_role
from server.session.log.resolution import MAX_COLUMNS, MAX_TASK, MAX_TASKS, DraftTask

TaskField = Literal["person", "due"]
Row = list[GridCell]
_DECIMAL = re.compile(r"\d+\.\d+")  # a day only under a heading that says so


@dataclass(frozen=True, slots=True)
class ColumnOption:
    heading: str
    example: str  # one of its cells
    values: dict[str, CellValue]  # by task id


@dataclass(frozen=True, slots=True)
class ColumnQuestion:
    """Asks which column holds a field. The tasks leave that field empty until it is answered."""

    field: TaskField
    options: list[ColumnOption]


@dataclass(slots=True)
class TaskTable:
    headings: str
    tasks: list[DraftTask] = field(default_factory=list)
    remarks: list[str] = field(default_factory=list)  # rows that are no tasks: captions, totals
    converted: list[str] = field(default_factory=list)  # cells that became number, person or day
    notes: list[tuple[int, str]] = field(default_factory=list)  # with the number of their task
    questions: list[ColumnQuestion] = field(default_factory=list)


def has_task_headings(cells: Sequence[Sequence[TextCell]]) -> bool:
    """Whether a reader might expect tasks from this table."""
    roles = {column_role(cell.text) for row in cells[:2] for cell in row}
    return ("text" in roles and bool(roles & {"person", "due"})) or {"person", "due"} <= roles


def has_short_rows(cells: Sequence[Sequence[TextCell]]) -> bool:
    """Whether a row lacks cells. Pasting drops merged cells, which shifts the ones after them."""
    places = ({cell for cell in row if cell.row == at} for at, row in enumerate(full_rows(cells)))
    return any(len(typed) < len(row) for typed, row in zip(cells, places, strict=True))


def read_tasks(
    cells: Sequence[Sequence[TextCell]], roster: Mapping[str, str], today: date, first: int = 1
) -> TaskTable | None:
    """Parses a table into tasks, numbered from `first`. Returns None if it has to stay a table."""
    grid = [[replace(cell, text=one_line(cell.text)) for cell in row] for row in full_rows(cells)]
    captions, head, body = _split_head([row for row in grid if _texts(row)])
    headings = [" ".join(_texts(column)) for column in zip(*head, strict=True)]
    roles = [column_role(heading) for heading in headings]
    if "text" not in roles or "result" in roles or len(roles) > MAX_COLUMNS:
        return None
    repeated = [row for row in body if _repeats_head(row, head)]
    grouped, remarks = _grouped([row for row in body if not _repeats_head(row, head)], roles)
    if not 0 < len(grouped) <= MAX_TASKS - first + 1:
        return None
    table = TaskTable(" | ".join(_texts([cell for row in (*head, *repeated) for cell in row])))
    table.remarks = [" ".join(_texts(row)) for row in (*captions, *remarks)]
    rows = {f"t{number}": row for number, (row, _) in enumerate(grouped, first)}
    readers: dict[TaskField, Callable[[str], CellValue]] = {
        "person": cache(lambda text: read_person(text, roster)),
        "due": lambda text: read_day(text, today),
    }
    certain: dict[TaskField, tuple[int, ColumnOption]] = {}
    for name, read in readers.items():
        options = dict(_options(name, headings, roles, rows, read))
        if name == "person" and not options:
            return None
        if [roles[at] for at in options] == [name]:
            certain[name] = options.popitem()
        elif options:
            table.questions.append(ColumnQuestion(name, list(options.values())))
    for number, (row, groups) in enumerate(grouped, first):
        id_ = f"t{number}"
        what = row[roles.index("text")]
        values = {name: option.values[id_] for name, (_, option) in certain.items()}
        used = [row[at] for name, (at, _) in certain.items() if values[name].complete]
        if _ordinal(row, roles).lstrip("0") == str(number):
            used.append(row[roles.index("ordinal")])
        rest = "; ".join([*groups, *_with_headings(row, headings, [what, *used])])
        text = f"{what.text} ({rest})" if what.text and rest else what.text or rest
        person, due = (values.get(name, CellValue()).value for name in readers)
        table.tasks.append(DraftTask(id_, person, text, due))
        table.converted += _texts(used)
        table.notes += [(number, value.note) for value in values.values() if value.note]
    return table if all(0 < len(task.text) <= MAX_TASK for task in table.tasks) else None


def _texts(cells: Sequence[GridCell]) -> list[str]:
    """Returns the texts of the filled cells, a merged cell's only once."""
    return [cell.text for cell in dict.fromkeys(cells) if cell.text]


def _split_head(rows: list[Row]) -> tuple[list[Row], list[Row], list[Row]]:
    """Splits a table into captions, heading rows and the rest."""
    start = next((at for at, row in enumerate(rows) if len(_texts(row)) > 1), len(rows))
    end = start + 1
    while end < len(rows) and _continues_head(rows[end], rows[end - 1]):
        end += 1
    return rows[:start], rows[start:end], rows[end:]


def _continues_head(row: Row, above: Row) -> bool:
    merged_down = any(cell == upper for cell, upper in zip(row, above, strict=True))
    subdivides = len(_texts(above)) < len(above) and len(_texts(row)) > 1
    return merged_down or (subdivides and "unknown" not in map(column_role, _texts(row)))


def _repeats_head(row: Row, head: list[Row]) -> bool:
    """Whether a row repeats the headings on a new page, or numbers the columns."""
    numbers = all(re.fullmatch(r"\(?(\d\d?|[A-E])\)?", text) for text in _texts(row))
    return numbers or _texts(row) in map(_texts, head)


def _ordinal(row: Row, roles: list[Role]) -> str:
    return row[roles.index("ordinal")].text.rstrip(".") if "ordinal" in roles else ""


def _grouped(rows: list[Row], roles: list[Role]) -> tuple[list[tuple[Row, list[str]]], list[Row]]:
    """Returns the rows of tasks with the headings of their groups, and all remaining rows."""
    tasks = []
    groups: list[tuple[str, int]] = []  # the open ones: style of the number, and row
    remarks: dict[int, Row] = {}
    for at, row in enumerate(rows):
        following = _ordinal(rows[at + 1], roles) if at + 1 < len(rows) else ""
        if re.fullmatch(r"(tổng( cộng| số)?|cộng):?", _texts(row)[0], re.I):
            remarks[at] = row
        elif _heads_group(row, roles, following):
            style = _number_style(_texts(row)[0])
            del groups[[*dict(groups), style].index(style) :]
            groups.append((style, at))
            remarks[at] = row
        else:
            tasks.append((row, [" ".join(_texts(rows[place])) for _, place in groups]))
            for _, place in groups:
                remarks.pop(place, None)
    return tasks, list(remarks.values())


def _heads_group(row: Row, roles: list[Role], next_ordinal: str) -> bool:
    filled = [c for c, role in zip(row, roles, strict=True) if c.text and role != "ordinal"]
    if len(set(filled)) != 1:
        return not filled
    ordinal = _ordinal(row, roles)
    has_subtasks = next_ordinal.startswith(f"{ordinal}.")
    return len(filled) > 1 or filled[0].bold or ordinal.isupper() or has_subtasks


def _number_style(text: str) -> str:
    styles = (r"[IVX]+\b", r"[A-HĐ]\b", r"\d+\.\d", r"\d")
    return next((style for style in styles if re.match(style, text)), "")


def _options(
    name: TaskField,
    headings: list[str],
    roles: list[Role],
    rows: dict[str, Row],
    read: Callable[[str], CellValue],
) -> Iterator[tuple[int, ColumnOption]]:
    """Yields the columns that could hold a field: by their heading, or else by their cells."""
    for at, role in enumerate(roles):
        same_as_last = at and all(row[at] == row[at - 1] for row in rows.values())
        if role not in (name, "unknown") or same_as_last:
            continue
        texts = {id_: row[at].text for id_, row in rows.items()}
        values = {id_: read(text) if text else CellValue() for id_, text in texts.items()}
        fitting = (texts[id_] for id_, value in values.items() if value.value)
        if role == name or not all(map(_DECIMAL.fullmatch, fitting)):
            example = shorten(next(filter(None, texts.values()), ""), 40)
            yield at, ColumnOption(headings[at], example, values)


def _with_headings(row: Row, headings: list[str], without: list[GridCell]) -> Iterator[str]:
    for cell in dict.fromkeys(row):
        if cell.text and cell not in without:
            above = (heading for heading, at in zip(headings, row, strict=True) if at == cell)
            heading = ", ".join(filter(None, dict.fromkeys(above)))
            yield f"{heading}: {cell.text}" if heading else cell.text
