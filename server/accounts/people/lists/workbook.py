"""The confined process that reads an untrusted workbook's visible sheets.

Its arguments are the limits of sheets, rows and unpacked bytes. It reads the file from standard
input and writes one JSON value: the sheets, or the code of a refusal.
"""

import io
import json
import sys
import zipfile
from datetime import date, datetime
from itertools import islice

import python_calamine

MAX_WIDTH = 1000  # columns
MAX_PARTS = 10_000  # of an archive


def format_cell(value: object) -> str:
    """Formats a cell value as a spreadsheet shows it: 900000401, not 900000401.0; 03/02/1994."""
    match value:
        case bool():
            return "x" if value else ""
        case float() if value.is_integer() and abs(value) < 1e15:
            return str(int(value))
        case datetime() | date():
            return f"{value:%d/%m/%Y}"
    return str(value)


def sheets(data: bytes, max_sheets: int, max_rows: int) -> list[dict[str, object]]:
    book = python_calamine.load_workbook(io.BytesIO(data))
    visible_sheets: list[dict[str, object]] = []
    for metadata in book.sheets_metadata:
        if len(visible_sheets) == max_sheets:
            break
        if metadata.visible != python_calamine.SheetVisibleEnum.Visible:
            continue
        if metadata.typ != python_calamine.SheetTypeEnum.WorkSheet:
            continue
        sheet = _load_sheet(book, metadata.name)
        visible_sheets.append(_read_sheet(sheet, metadata.name, max_rows))
    return visible_sheets


def _load_sheet(book: python_calamine.CalamineWorkbook, name: str) -> python_calamine.CalamineSheet:
    try:
        return book.get_sheet_by_name(name, load_merged_cells=True)
    except python_calamine.MergedCellsNotSupported:  # in ODS
        return book.get_sheet_by_name(name, load_merged_cells=False)


def _read_sheet(
    sheet: python_calamine.CalamineSheet, name: str, max_rows: int
) -> dict[str, object]:
    """Returns a sheet's non-empty rows and the cells merged across rows. Lines count from 1."""
    rows = sheet.to_python(skip_empty_area=False)
    filled_rows = ((line, row[:MAX_WIDTH]) for line, row in enumerate(rows, 1) if any(row))
    cells = [
        (line, [format_cell(value) for value in row]) for line, row in islice(filled_rows, max_rows)
    ]
    merged_ranges = [
        (left, top + 1, bottom + 1)
        for (top, left), (bottom, _) in (sheet.merged_cell_ranges or [])
        if bottom > top
    ]
    return {"name": name, "rows": cells, "merged": merged_ranges}


def _fits(data: bytes, max_unpacked: int) -> bool:
    """Checks the sizes that an archive declares. The process's limits stop one that lies."""
    if not data.startswith(b"PK"):
        return True
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        parts = archive.infolist()
    return len(parts) <= MAX_PARTS and sum(part.file_size for part in parts) <= max_unpacked


def main() -> None:
    max_sheets, max_rows, max_unpacked = map(int, sys.argv[1:])
    data = sys.stdin.buffer.read()
    answer: object = "too_large"
    try:
        if _fits(data, max_unpacked):
            answer = sheets(data, max_sheets, max_rows)
    except python_calamine.PasswordError:
        answer = "locked"
    except python_calamine.CalamineError as error:
        answer = "too_large" if str(error).startswith("Cell limit exceeded") else "not_a_table"
    except zipfile.BadZipFile, NotImplementedError, UnicodeError:
        answer = "not_a_table"
    sys.stdout.write(json.dumps(answer))
