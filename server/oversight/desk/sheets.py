"""CSV and XLSX export of statistics, safe against formula injection. Pure."""

import csv
import io
from collections.abc import Callable, Sequence
from datetime import date
from typing import NamedTuple

from server.base.texts import say
from server.base.times import VIETNAM, stamp_vi
from server.base.user_text import one_line
from server.oversight.desk.models import SessionFigures, SessionSummary
from server.store.federation.verdicts import StoredMarks

Value = str | int | float | date | None
Rows = Sequence[Sequence[Value]]
APPENDED = ("partly_present", "month")  # last, so that released columns keep their places
FIGURES = tuple(name for name in SessionFigures.model_fields if name not in APPENDED)
QUESTIONS = ("lawful", "intact", "witnesses")
WIDTHS = (30, 12, 40, *(13 for _ in FIGURES), 90, *(50 for _ in QUESTIONS), 20, 13, 13)
FORMULA_PREFIXES = tuple("=+-@＝＋－＠")


def rows_of(sessions: Sequence[SessionSummary], marks: Sequence[StoredMarks]) -> Rows:
    names = ("cell", "day", "title", *FIGURES, "anomalies", *QUESTIONS, "checked", *APPENDED)
    stored = {(row.peer_id, row.session_id): row for row in marks}
    rows = (
        [
            *_row(session),
            *_answers(stored.get((session.peer_id, session.session_id)), session.readable),
            session.figures.partly_present if session.figures else None,
            session.month,
        ]
        for session in sessions
    )
    return [[say(f"desk.column.{name}") for name in names], *rows]


def _answers(stored: StoredMarks | None, readable: bool) -> list[Value]:
    """Returns a verdict's spreadsheet columns. Details may name members, so only if `readable`."""
    if stored is None:
        return [*(say("desk.unchecked") for _ in QUESTIONS), None]
    answers = (
        one_line(f"{mark['headline']}. {mark['sentence']}" if readable else mark["headline"])
        for mark in stored.marks
    )
    return [*answers, stamp_vi(stored.checked_at)]


def _row(row: SessionSummary) -> list[Value]:
    return [
        one_line(f"{row.cell_name}, {row.body_name}" if row.body_name else row.cell_name),
        (row.opened_at or row.starts_at).astimezone(VIETNAM).date(),
        one_line(row.title),
        *(getattr(row.figures, name, None) for name in FIGURES),
        " ".join(anomaly.sentence for anomaly in row.anomalies),
    ]


def as_csv(rows: Rows) -> bytes:
    """Encodes as CSV with a byte order mark, by which Excel recognises UTF-8."""
    out = io.StringIO()
    csv.writer(out, quoting=csv.QUOTE_NONNUMERIC).writerows(
        map(_escape_formula, row) for row in rows
    )
    return out.getvalue().encode("utf-8-sig")


def _escape_formula(value: Value) -> Value:
    """Escapes formulas, also after semicolons, where a Vietnamese Excel splits cells."""
    if not isinstance(value, str):
        return value
    parts = value.split(";")
    return ";".join(
        f"'{part}" if part.lstrip(' "').startswith(FORMULA_PREFIXES) else part for part in parts
    )


class Sheet(NamedTuple):
    """One worksheet of a workbook. Its first row is the header."""

    name: str
    rows: Rows
    widths: Sequence[int]


def as_xlsx(rows: Rows, widths: Sequence[int] = WIDTHS) -> bytes:
    return as_workbook([Sheet(say("desk.sheet"), rows, widths)])


def as_workbook(sheets: Sequence[Sheet]) -> bytes:
    import xlsxwriter  # few requests need it

    out = io.BytesIO()
    options = {"in_memory": True, "default_date_format": "dd/mm/yyyy"}
    with xlsxwriter.Workbook(out, options) as book:
        head = book.add_format({"bold": True, "text_wrap": True, "valign": "top"})
        for name, rows, widths in sheets:
            sheet = book.add_worksheet(name)
            sheet.set_row(0, 48, head)
            for column, width in enumerate(widths):
                sheet.set_column(column, column, width)
            for number, row in enumerate(rows):
                for column, value in enumerate(row):
                    if isinstance(value, str):
                        # The library takes what stands between <r> and </r> for its own markup.
                        sheet.write_string(number, column, value + " " * value.endswith("</r>"))
                    else:
                        sheet.write(number, column, value)
            sheet.freeze_panes(1, 1)
            sheet.autofilter(0, 0, len(rows) - 1, len(rows[0]) - 1)
    return out.getvalue()


SHEET_FORMATS: dict[str, tuple[str, Callable[[Rows], bytes]]] = {
    "csv": ("text/csv; charset=utf-8", as_csv),
    "xlsx": ("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", as_xlsx),
}
