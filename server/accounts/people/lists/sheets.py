"""Reads the cells of a workbook, an HTML page, delimited text or a pasted table."""

import csv
import io
import json
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from html.parser import HTMLParser

from server.accounts.people.lists import workbook
from server.accounts.people.lists.decoding import decode, fix_mojibake

MAX_FILE = 5 * 1024 * 1024  # bytes; a list of three hundred people with a picture has one or two
MAX_TEXT = 1024 * 1024  # characters
TIMEOUT_SECONDS = 20  # seconds of wall clock for a workbook
SEPARATORS = ";\t,|"
_WORKBOOKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")  # XLSX and ODS; XLS


class UnreadableSheet(Exception):
    """The file is no table that can be read; the message is the code of a sentence."""


@dataclass(frozen=True, slots=True)
class Sheet:
    rows: list[tuple[int, list[str]]]  # those that hold anything, with the line each begins on
    name: str = ""
    guessed: bool = False  # its letters were repaired, so a person must review them


def sheets_of_file(data: bytes) -> list[Sheet]:
    """Every way to read the file as a table. Raises UnreadableSheet."""
    if len(data) > MAX_FILE:
        raise UnreadableSheet("too_large")
    if data.startswith(_WORKBOOKS):
        return _workbook(data)
    if data.startswith((b"%PDF", b"\xff\xd8\xff", b"\x89PNG")):
        raise UnreadableSheet("not_a_table")
    text, guessed = decode(data)
    return sheets_of_text(text, guessed)


def sheets_of_text(text: str, guessed: bool = False) -> list[Sheet]:
    if len(text) > MAX_TEXT:
        raise UnreadableSheet("too_large")
    given = text.removeprefix("\ufeff")
    text = fix_mojibake(given)
    guessed = guessed or text != given
    if text.lstrip()[:1] == "<" and re.search(r"<(?:\w+:)?(?:table|workbook)\b", text, re.I):
        page = _Page()
        page.feed(text)
        return [_sheet(enumerate(rows, 1), "", guessed) for rows in page.tables]
    declared = re.match(r"sep=(.)\r?\n", text, re.I)
    separators = declared[1] if declared else [one for one in SEPARATORS if one in text] or ";"
    found = []
    for separator in separators:
        try:
            found.append(_sheet(_separated(text, separator), "", guessed))
        except csv.Error:
            continue
    if not found:
        raise UnreadableSheet("unreadable")
    return found


def _workbook(data: bytes) -> list[Sheet]:
    try:
        child = subprocess.run(
            [sys.executable, "-I", workbook.__file__],
            input=data,
            capture_output=True,
            timeout=TIMEOUT_SECONDS,
            env={"LANG": "C.UTF-8"},  # none of our secrets
        )
    except subprocess.TimeoutExpired:
        raise UnreadableSheet("too_large") from None
    if child.returncode != 0:
        raise UnreadableSheet("too_large")
    answer = json.loads(child.stdout)
    if isinstance(answer, dict):
        raise UnreadableSheet(answer["error"])
    return [_sheet(one["rows"], one["name"], False) for one in answer]


def _sheet(rows: Iterable[tuple[int, list[str]]], name: str, guessed: bool) -> Sheet:
    held: list[tuple[int, list[str]]] = []
    for line, row in rows:
        if len(held) == workbook.MAX_ROWS:
            break  # far more than the people that are taken
        if any(value.strip() for value in row):
            repaired = [fix_mojibake(value) for value in row]
            guessed = guessed or repaired != row
            held.append((line, repaired))
    return Sheet(held, name, guessed)


def _separated(text: str, separator: str) -> Iterator[tuple[int, list[str]]]:
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True)
    begins = 1
    for row in reader:
        if not (begins == 1 and len(row) <= 2 and row and row[0].lower().startswith("sep=")):
            yield begins, row
        begins = reader.line_num + 1


class _Page(HTMLParser):
    """Tables of a web page, which many programs name .xls, and of Excel's own XML of 2003."""

    def __init__(self) -> None:
        super().__init__()
        self.tables: list[list[list[str]]] = []
        self._cell: list[str] | None = None  # the pieces of the one that is open
        self._wider = 0  # columns that it takes beside its own
        self._rows = 0

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = {name.rpartition(":")[2]: _number(value) for name, value in attrs}
        match tag.rpartition(":")[2]:
            case "table":
                self.tables.append([])
            case "tr" | "row" if self.tables and self._rows < workbook.MAX_ROWS:
                self._rows += 1
                self.tables[-1].append([])
            case "td" | "th" | "cell" if self.tables and self.tables[-1]:
                self._close()
                self._pad(given.get("index", 0) - 1)
                self._cell = []
                self._wider = max(given.get("colspan", 0) - 1, given.get("mergeacross", 0))
            case "br" if self._cell is not None:
                self._cell.append("\n")

    def handle_endtag(self, tag: str) -> None:
        if tag.rpartition(":")[2] in ("td", "th", "cell", "tr", "row", "table"):
            self._close()

    def handle_data(self, data: str) -> None:
        if self._cell is not None:
            self._cell.append(data)

    def _close(self) -> None:
        if self._cell is not None:
            row = self.tables[-1][-1]
            row.append("".join(self._cell).strip())
            self._cell = None
            self._pad(len(row) + self._wider)

    def _pad(self, width: int) -> None:
        row = self.tables[-1][-1]
        row += [""] * (min(width, workbook.MAX_WIDTH) - len(row))


def _number(value: str | None) -> int:
    return int(value) if value and re.fullmatch(r"[0-9]{1,5}", value) else 0
