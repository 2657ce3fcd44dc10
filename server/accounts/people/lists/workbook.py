"""A resource-limited child process that reads an untrusted workbook's visible sheets.

It reads the file from standard input and writes one JSON value: the sheets, or
{"error": code}. It imports nothing of ours and sets its limits first: a small file may
unpack to more than any machine holds, or name a cell in the last of a million rows.
"""

import io
import json
import resource
import sys
from datetime import date, datetime
from itertools import islice

import python_calamine

MEMORY = 768 * 1024**2  # bytes of address space
CPU = 10  # seconds
MAX_SHEETS = 20
MAX_ROWS = 2000  # that hold anything: a list of people with all that stands above and below it
MAX_WIDTH = 1000  # columns


def format_cell(value: object) -> str:
    """A cell as its reader sees it: 900000401, not 900000401.0; 03/02/1994."""
    match value:
        case bool():
            return "x" if value else ""
        case float() if value.is_integer() and abs(value) < 1e15:
            return str(int(value))
        case datetime() | date():
            return f"{value:%d/%m/%Y}"
    return str(value)


def sheets(data: bytes) -> list[dict[str, object]]:
    book = python_calamine.load_workbook(io.BytesIO(data))
    found: list[dict[str, object]] = []
    for about in book.sheets_metadata[:MAX_SHEETS]:
        if about.visible != python_calamine.SheetVisibleEnum.Visible:
            continue
        if about.typ != python_calamine.SheetTypeEnum.WorkSheet:
            continue
        rows = book.get_sheet_by_name(about.name).to_python(skip_empty_area=False)
        held = ((line, row[:MAX_WIDTH]) for line, row in enumerate(rows, 1) if any(row))
        cells = [
            (line, [format_cell(value) for value in row]) for line, row in islice(held, MAX_ROWS)
        ]
        found.append({"name": about.name, "rows": cells})
    return found


def main() -> None:
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))
    resource.setrlimit(resource.RLIMIT_CPU, (CPU, CPU))
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    try:
        answer: object = sheets(sys.stdin.buffer.read())
    except python_calamine.PasswordError:
        answer = {"error": "locked"}
    except python_calamine.CalamineError:
        answer = {"error": "not_a_table"}
    sys.stdout.write(json.dumps(answer))


if __name__ == "__main__":
    main()
