"""Reads a resolution's table of tasks: what, who and by when.

A cell that does not name exactly one member or one day stays in the task's text, for a person to
settle. If it is uncertain which column holds the assignee or the deadline, all candidate columns
stay in the text too.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cache
from typing import Literal, NamedTuple

from server.base.user_text import one_line, shorten
from server.documents.papers.text import GridCell, TextCell, full_rows
from server.meeting.convening.resolution.task_cells import CellValue, read_day, read_person
from server.meeting.convening.resolution.task_columns import Role, column_role
from server.session.log.resolution import MAX_COLUMNS, MAX_TASK, MAX_TASKS, DraftTask

TaskField = Literal["person", "due"]
Row = list[GridCell]
_DECIMAL = re.compile(r"\d+\.\d+")  # "15.3" counts as a day only under a deadline heading
MAX_EXAMPLE_LENGTH = 40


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


class _TaskRow(NamedTuple):
    cells: Row
    group_headings: list[str]  # outermost first


class _Group(NamedTuple):
    number_style: str
    heading_index: int  # of the row that heads the group


class _Column(NamedTuple):
    position: int
    option: ColumnOption


class _TableSections(NamedTuple):
    captions: list[Row]
    head: list[Row]
    body: list[Row]


def has_task_headings(cells: Sequence[Sequence[TextCell]]) -> bool:
    """Whether a reader might expect tasks from this table."""
    roles = {column_role(cell.text) for row in cells[:2] for cell in row}
    return ("text" in roles and bool(roles & {"person", "due"})) or {"person", "due"} <= roles


def has_short_rows(cells: Sequence[Sequence[TextCell]]) -> bool:
    """Whether a row lacks cells. Pasting drops merged cells, which shifts the ones after them."""
    places = (
        {cell for cell in row if cell.row == index} for index, row in enumerate(full_rows(cells))
    )
    return any(len(pasted_row) < len(row) for pasted_row, row in zip(cells, places, strict=True))


def read_tasks(
    cells: Sequence[Sequence[TextCell]], roster: Mapping[str, str], today: date, first: int = 1
) -> TaskTable | None:
    """Parses a table into tasks, numbered from `first`. Returns None if it has to stay a table."""
    captions, head, body = _split_head(_filled_rows(cells))
    headings = [" ".join(_texts(column)) for column in zip(*head, strict=True)]
    roles = [column_role(heading) for heading in headings]
    if "text" not in roles or "result" in roles or len(roles) > MAX_COLUMNS:
        return None
    repeated_heads = [row for row in body if _repeats_head(row, head)]
    content_rows = [row for row in body if not _repeats_head(row, head)]
    task_rows, remarks = _separate_tasks(content_rows, roles)
    if not 0 < len(task_rows) <= MAX_TASKS - first + 1:
        return None
    heading_cells = [cell for row in (*head, *repeated_heads) for cell in row]
    table = TaskTable(" | ".join(_texts(heading_cells)))
    table.remarks = [" ".join(_texts(row)) for row in (*captions, *remarks)]
    rows = {f"t{number}": row for number, (row, _) in enumerate(task_rows, first)}
    columns = _find_columns(table, headings, roles, rows, roster, today)
    if columns is None:
        return None
    for number, task_row in enumerate(task_rows, first):
        _add_task(table, number, task_row, headings, roles, columns)
    return table if all(0 < len(task.text) <= MAX_TASK for task in table.tasks) else None


def _filled_rows(cells: Sequence[Sequence[TextCell]]) -> list[Row]:
    """Returns the rows that hold any text, with each cell's text on one line."""
    grid = [[replace(cell, text=one_line(cell.text)) for cell in row] for row in full_rows(cells)]
    return [row for row in grid if _texts(row)]


def _find_columns(
    table: TaskTable,
    headings: list[str],
    roles: list[Role],
    rows: dict[str, Row],
    roster: Mapping[str, str],
    today: date,
) -> dict[TaskField, _Column] | None:
    """Returns the columns that certainly hold the assignee and the deadline.

    Adds a question to `table` for each field whose column is uncertain. Returns None if no column
    could hold the assignee.
    """
    readers: dict[TaskField, Callable[[str], CellValue]] = {
        "person": cache(lambda text: read_person(text, roster)),
        "due": lambda text: read_day(text, today),
    }
    columns: dict[TaskField, _Column] = {}
    for name, read in readers.items():
        options = dict(_options(name, headings, roles, rows, read))
        if name == "person" and not options:
            return None
        if [roles[index] for index in options] == [name]:
            columns[name] = _Column(*options.popitem())
        elif options:
            table.questions.append(ColumnQuestion(name, list(options.values())))
    return columns


def _add_task(
    table: TaskTable,
    number: int,
    task_row: _TaskRow,
    headings: list[str],
    roles: list[Role],
    columns: dict[TaskField, _Column],
) -> None:
    """Adds a row's task to `table`. Cells that fill no field follow its text in parentheses."""
    task_id = f"t{number}"
    row = task_row.cells
    text_cell = row[roles.index("text")]
    values = {name: column.option.values[task_id] for name, column in columns.items()}
    used_cells = [row[column.position] for name, column in columns.items() if values[name].complete]
    if _ordinal(row, roles).lstrip("0") == str(number):
        used_cells.append(row[roles.index("ordinal")])
    remaining_texts = _with_headings(row, headings, [text_cell, *used_cells])
    details = "; ".join([*task_row.group_headings, *remaining_texts])
    if text_cell.text and details:
        text = f"{text_cell.text} ({details})"
    else:
        text = text_cell.text or details
    assignee = values.get("person", CellValue()).value
    deadline = values.get("due", CellValue()).value
    table.tasks.append(DraftTask(task_id, assignee, text, deadline))
    table.converted += _texts(used_cells)
    table.notes += [(number, value.note) for value in values.values() if value.note]


def _texts(cells: Sequence[GridCell]) -> list[str]:
    """Returns the texts of the filled cells, a merged cell's only once."""
    return [cell.text for cell in dict.fromkeys(cells) if cell.text]


def _split_head(rows: list[Row]) -> _TableSections:
    """Splits a table into captions, heading rows and the rest."""
    start = next((index for index, row in enumerate(rows) if len(_texts(row)) > 1), len(rows))
    end = start + 1
    while end < len(rows) and _continues_head(rows[end], rows[end - 1]):
        end += 1
    return _TableSections(rows[:start], rows[start:end], rows[end:])


def _continues_head(row: Row, upper_row: Row) -> bool:
    is_merged_down = any(
        cell == upper_cell for cell, upper_cell in zip(row, upper_row, strict=True)
    )
    subdivides = len(_texts(upper_row)) < len(upper_row) and len(_texts(row)) > 1
    return is_merged_down or (subdivides and "unknown" not in map(column_role, _texts(row)))


def _repeats_head(row: Row, head: list[Row]) -> bool:
    """Whether a row repeats the headings on a new page, or numbers the columns."""
    is_column_numbering = all(re.fullmatch(r"\(?(\d\d?|[A-E])\)?", text) for text in _texts(row))
    return is_column_numbering or _texts(row) in map(_texts, head)


def _ordinal(row: Row, roles: list[Role]) -> str:
    return row[roles.index("ordinal")].text.rstrip(".") if "ordinal" in roles else ""


def _separate_tasks(rows: list[Row], roles: list[Role]) -> tuple[list[_TaskRow], list[Row]]:
    """Returns the rows of tasks with the headings of their groups, and all remaining rows."""
    tasks = []
    groups: list[_Group] = []  # those that enclose the current row, outermost first
    remarks: dict[int, Row] = {}
    for index, row in enumerate(rows):
        next_ordinal = _ordinal(rows[index + 1], roles) if index + 1 < len(rows) else ""
        if re.fullmatch(r"(tổng( cộng| số)?|cộng):?", _texts(row)[0], re.I):
            remarks[index] = row
        elif _heads_group(row, roles, next_ordinal):
            _open_group(groups, _Group(_number_style(_texts(row)[0]), index))
            remarks[index] = row
        else:
            group_headings = [" ".join(_texts(rows[group.heading_index])) for group in groups]
            tasks.append(_TaskRow(row, group_headings))
            # A group heading with a task below it is kept in that task, and so is no remark.
            for group in groups:
                remarks.pop(group.heading_index, None)
    return tasks, list(remarks.values())


def _open_group(groups: list[_Group], new_group: _Group) -> None:
    """Adds a group, after closing the one that is numbered in the same style and those inside it.

    For example, the heading "II" closes both the group "I" and its subgroup "1".
    """
    open_styles = [group.number_style for group in groups]
    if new_group.number_style in open_styles:
        del groups[open_styles.index(new_group.number_style) :]
    groups.append(new_group)


def _heads_group(row: Row, roles: list[Role], next_ordinal: str) -> bool:
    filled_cells = [
        cell for cell, role in zip(row, roles, strict=True) if cell.text and role != "ordinal"
    ]
    if len(set(filled_cells)) != 1:
        return not filled_cells
    ordinal = _ordinal(row, roles)
    has_subtasks = next_ordinal.startswith(f"{ordinal}.")
    return len(filled_cells) > 1 or filled_cells[0].bold or ordinal.isupper() or has_subtasks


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
    for index, role in enumerate(roles):
        if role not in (name, "unknown") or _is_merged_with_previous(rows, index):
            continue
        texts = {task_id: row[index].text for task_id, row in rows.items()}
        values = {task_id: read(text) if text else CellValue() for task_id, text in texts.items()}
        recognised_texts = (texts[task_id] for task_id, value in values.items() if value.value)
        if role == name or not all(map(_DECIMAL.fullmatch, recognised_texts)):
            example = shorten(next(filter(None, texts.values()), ""), MAX_EXAMPLE_LENGTH)
            yield index, ColumnOption(headings[index], example, values)


def _is_merged_with_previous(rows: dict[str, Row], index: int) -> bool:
    """Whether a column shares its cell with the column to its left in every row."""
    return index > 0 and all(row[index] == row[index - 1] for row in rows.values())


def _with_headings(row: Row, headings: list[str], excluded_cells: list[GridCell]) -> Iterator[str]:
    for cell in dict.fromkeys(row):
        if cell.text and cell not in excluded_cells:
            cell_headings = (
                heading
                for heading, candidate in zip(headings, row, strict=True)
                if candidate == cell
            )
            heading = ", ".join(filter(None, dict.fromkeys(cell_headings)))
            yield f"{heading}: {cell.text}" if heading else cell.text
