"""Reads the cells of a workbook, an HTML page, delimited text or a pasted table."""

import csv
import io
import json
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from types import ModuleType
from typing import Literal

from pydantic import TypeAdapter, ValidationError

from server.accounts.people.lists import web_page, workbook
from server.accounts.people.lists.decoding import decode, fix_mojibake
from server.base.confined import runner
from server.base.sizes import MB

SAMPLE = 100_000  # characters from which the separator of a large text is chosen
SEPARATORS = ";\t,|"
_WORKBOOKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")  # XLSX and ODS; XLS
SAMPLE_ROWS = 20
SAMPLE_COLUMNS = 50


class UnreadableSheet(Exception):
    """The file cannot be read as a table. The message is the code of the error text."""


@dataclass(frozen=True, slots=True)
class Limits:
    """Limits on an imported file. Extra sheets and rows are ignored; other excesses fail."""

    file: int  # bytes
    sheets: int
    rows: int  # non-empty rows per sheet, including those around the list
    memory: int  # bytes of address space for a workbook, and of its unpacked parts
    seconds: int  # of processor time for a workbook; twice as many of wall clock


@dataclass(frozen=True, slots=True)
class Sheet:
    rows: list[tuple[int, list[str]]]  # non-empty rows, each with its first line number
    name: str = ""
    guessed: bool = False  # its letters were repaired, so a person must review them
    merged: Sequence[tuple[int, int, int]] = ()  # column, first and last line of a merged cell
    delimited: bool = False  # the same text, by one of its possible separators


_Answer = list[Sheet] | Literal["locked", "not_a_table", "too_large"]
_ANSWER = TypeAdapter[_Answer](_Answer)


def sheets_of_file(data: bytes, limits: Limits) -> list[Sheet]:
    """Returns a file's sheets; for text, one per possible separator. Raises UnreadableSheet."""
    if len(data) > limits.file:
        raise UnreadableSheet("too_large")
    if data.startswith(_WORKBOOKS):
        return _read_confined(workbook, data, limits)
    if data.startswith((b"%PDF", b"\xff\xd8\xff", b"\x89PNG")):
        raise UnreadableSheet("not_a_table")
    try:
        text, is_encoding_guessed = decode(data)
    except UnicodeError:
        raise UnreadableSheet("letters_lost") from None
    return _sheets_of_text(text, is_encoding_guessed, limits)


def opening_texts(sheets: list[Sheet]) -> Iterator[str]:
    """Yields the texts in the top left corner of each sheet, as a sample of the file."""
    for sheet in sheets:
        for _, row in sheet.rows[:SAMPLE_ROWS]:
            yield from row[:SAMPLE_COLUMNS]


def _sheets_of_text(original: str, guessed: bool, limits: Limits) -> list[Sheet]:
    text = fix_mojibake(original)
    guessed = guessed or text != original
    if text.lstrip()[:1] == "<" and re.search(r"<(?:\w+:)?(?:table|workbook)\b", text, re.I):
        return _read_confined(web_page, text.encode(), limits, guessed)
    sheets = []
    for separator in _possible_separators(text):
        try:
            sheets.append(
                replace(_sheet(_split_rows(text, separator), limits, guessed), delimited=True)
            )
        except csv.Error:
            continue
    if not sheets:
        raise UnreadableSheet("unreadable")
    return sheets


def _possible_separators(text: str) -> list[str]:
    """Returns the separator that a first line such as "sep=;" declares, or else those to try."""
    if declaration := re.match(r"sep=(.)\r?\n", text, re.I):
        return [declaration[1]]
    separators = [char for char in SEPARATORS if char in text] or [";"]
    if len(text) > MB:  # too large to try every separator
        return [max(separators, key=text[:SAMPLE].count)]
    return separators


def _read_confined(
    reader: ModuleType, data: bytes, limits: Limits, guessed: bool = False
) -> list[Sheet]:
    """Reads a file in a resource-limited process, as a small file may unpack to any size."""
    command = [reader.__name__, str(limits.sheets), str(limits.rows), str(limits.memory)]
    job_limits = runner.Limits(
        limits.seconds, 2 * limits.seconds, limits.memory, limits.memory // 4
    )
    try:
        job_result = runner.run_blocking(runner.Job(command, job_limits, data, background=False))
        answer = _ANSWER.validate_json(job_result.output)
    except runner.LimitExceeded, ValidationError:
        raise UnreadableSheet("too_large") from None
    if isinstance(answer, str):
        raise UnreadableSheet(answer)
    return [_repaired(sheet, limits, guessed) for sheet in answer[: limits.sheets]]


def _repaired(sheet: Sheet, limits: Limits, guessed: bool) -> Sheet:
    """Repairs a sheet as one text, since a single cell is often too short to tell."""
    original = json.dumps(sheet.rows, ensure_ascii=False)
    repaired = fix_mojibake(original)
    cleaned = _sheet(json.loads(repaired), limits, guessed or repaired != original)
    return replace(cleaned, name=sheet.name, merged=sheet.merged)


def _sheet(rows: Iterable[tuple[int, list[str]]], limits: Limits, guessed: bool) -> Sheet:
    filled_rows: list[tuple[int, list[str]]] = []
    repair = cache(fix_mojibake)  # most values of a large list repeat
    for line, row in rows:
        if len(filled_rows) == limits.rows:
            break  # far more rows than can be imported
        if any(value.strip() for value in row):
            repaired_row = [repair(value) for value in row]
            guessed = guessed or repaired_row != row
            filled_rows.append((line, repaired_row))
    return Sheet(filled_rows, guessed=guessed)


def _split_rows(text: str, separator: str) -> Iterator[tuple[int, list[str]]]:
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True)
    first_line = 1
    for row in reader:
        if not (first_line == 1 and len(row) <= 2 and row and row[0].lower().startswith("sep=")):
            yield first_line, row
        first_line = reader.line_num + 1
