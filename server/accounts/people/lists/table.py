"""Finds the member table in a sheet, below any titles.

Its header may span three rows or merged columns.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from itertools import islice

from server.accounts.people.lists import cells as lists_cells
from server.accounts.people.lists import party_cells
from server.accounts.people.lists.legacy_fonts import (
    CONVERT,
    Font,
    detect_font,
    is_mostly_unicode,
    is_strange,
    to_unicode,
)
from server.accounts.people.lists.sheets import Sheet
from server.accounts.people.lists.titles import PLACE_FIELDS, Field, field_of, organisation_field_of
from server.base.names import fold_for_matching, normalise_name

SEARCHED = 60  # rows in which the header is looked for
SAMPLED = 50  # values by which a column is judged
MAX_COLUMNS = 100
_HEADING = re.compile(r"\(?(\d{1,2}|[a-hA-H])\)?")  # the numbers or letters below a header
_DIGITS = re.compile(r"\d")
_MEMBERSHIP = re.compile(r"\b(dang vien|dv|dang tich)\b")


@dataclass(frozen=True, slots=True)
class Row:
    line: int
    cells: Mapping[str, str]  # by field
    others: tuple[str, ...]  # values of ignored columns
    beyond: bool  # the row has values to the right of the last title


@dataclass(frozen=True, slots=True)
class Table:
    sheet: str
    fields: frozenset[Field]
    rows: list[Row]
    passed: list[str]  # titles of the columns that are not needed
    guessed: bool = False  # as in Sheet
    twice: str = ""  # a title that two columns have
    font: Font | None = None
    samples: list[tuple[str, str]] = field(default_factory=list)  # names before and after
    party_cell: str = ""  # the Party cell named in the titles above the header
    titles_above: tuple[str, ...] = ()
    merged: frozenset[Field] = frozenset()  # columns whose merged cells were written into each row


def find_table(sheet: Sheet, *, organisation: bool = False) -> Table | None:
    """Finds the table of people in a sheet by its header row. Returns None if there is none.

    With `organisation`, the columns of bodies, codes and offices are read too.
    """
    rows = sheet.rows
    for at in range(min(SEARCHED, len(rows))):
        for font in (None, *CONVERT):
            if (header := _header(rows, at, font, organisation)) is not None:
                titles, below = header
                above = tuple(
                    _read(text, font) for _, row in rows[:at] for text in row[:MAX_COLUMNS]
                )
                table = _table(sheet, titles, rows[below:], font, organisation)
                return replace(
                    table, party_cell=party_cells.last_named_in(above), titles_above=above
                )
    return None


def _header(
    rows: list[tuple[int, list[str]]], at: int, font: Font | None, organisation: bool
) -> tuple[list[str], int] | None:
    """Returns the column titles and first data row's index if row `at` is a header, else None."""
    titles = [_read(title, font) for title in rows[at][1][:MAX_COLUMNS]]
    if not any(titles):
        return None
    below = at + 1
    for least, (_, row) in enumerate(rows[below : below + 2], 1):
        lower = [_read(title, font) for title in row[:MAX_COLUMNS]]
        # Some programs write a merged title into each of its rows.
        lower = ["" if [title] == titles[n : n + 1] else title for n, title in enumerate(lower)]
        if sum(map(bool, lower)) < least or not _continues_header(titles, lower):
            break
        titles = _joined(titles, lower)
        below = below + 1
    fields = {_field_of(title, organisation) for title in titles} - {None}
    has_name = "name" in fields or "given" in fields
    if not has_name or len(fields) < 2:
        return None
    return titles, below


def _field_of(title: str, organisation: bool) -> Field | None:
    return (organisation_field_of(title) if organisation else None) or field_of(title)


def _read(text: str, font: Font | None) -> str:
    text = text[:300].strip()
    return CONVERT[font](text) if font and not text.isascii() else text


def _continues_header(titles: list[str], lower: list[str]) -> bool:
    """Returns whether `lower` is a further row of the header rather than a person."""
    own = [(titles[n] if n < len(titles) else "", text) for n, text in enumerate(lower) if text]
    if any(field_of(above) in ("name", "number") for above, _ in own):
        return False
    figures = [(above, text) for above, text in own if _DIGITS.search(text)]
    if figures and not any(field_of(title) in ("name", "given") for title in titles):
        return False
    # “Dưới 30” or “2025” is a title, unless it stands where a member's value belongs.
    if any(field_of(above) and not field_of(text) for above, text in figures):
        return False
    return any(not above or field_of(text) for above, text in own)


def _joined(titles: list[str], second: list[str]) -> list[str]:
    """Joins a two-row header into one, repeating a merged title over its sub-columns."""
    wide = max(len(titles), len(second))
    titles = titles + [""] * (wide - len(titles))
    second = second + [""] * (wide - len(second))
    above = ""
    joined = []
    for title, own in zip(titles, second, strict=True):
        above = title or (above if own else "")
        joined.append(f"{above} {own}".strip())
    return joined


def _table(
    sheet: Sheet,
    titles: list[str],
    rows: list[tuple[int, list[str]]],
    font: Font | None,
    organisation: bool,
) -> Table:
    while rows and all(_HEADING.fullmatch(cell.strip()) for cell in rows[0][1] if cell.strip()):
        rows = rows[1:]
    fields, twice = _fields(titles, rows, font, organisation)
    merged = _fill_merged(sheet, fields, rows) if organisation else frozenset()
    passed = [
        " ".join(title.split())
        for title, column in zip(titles, fields, strict=True)
        if title and column is None
    ]
    names = [n for n, column in enumerate(fields) if column in ("name", "family", "given")]
    written = [row[n] for _, row in rows for n in names if n < len(row)]
    font = font or detect_font(written)
    mixed = font is not None and is_mostly_unicode(written)
    samples: list[tuple[str, str]] = []
    read = [
        _row(line, row, fields, None if mixed and not any(map(is_strange, row)) else font, samples)
        for line, row in rows
    ]
    known = frozenset(column for column in fields if column is not None)
    return Table(
        sheet.name,
        known,
        read,
        passed,
        guessed=sheet.guessed,
        twice=twice,
        font=font if samples else None,
        samples=samples,
        merged=merged,
    )


def _fill_merged(
    sheet: Sheet, fields: list[Field | None], rows: list[tuple[int, list[str]]]
) -> frozenset[Field]:
    """Copies the values of merged spreadsheet cells into every row they span, in the columns for
    Party bodies, cells and codes.

    Returns the columns filled.
    """
    lines = [line for line, _ in rows]
    filled = set[Field]()
    ends: dict[int, int] = {}  # by column; a crafted file may have ranges that overlap
    for column, first, last in sorted(sheet.merged):
        name = fields[column] if column < len(fields) else None
        if name is None or name not in PLACE_FIELDS or first <= ends.get(column, 0):
            continue
        ends[column] = last
        covered = rows[bisect_left(lines, first) : bisect_right(lines, last)]
        if covered and covered[0][0] == first and all(column < len(row) for _, row in covered):
            filled.add(name)
            for _, row in covered:
                row[column] = covered[0][1][column]
    return frozenset(filled)


def _fields(
    titles: list[str], rows: list[tuple[int, list[str]]], font: Font | None, organisation: bool
) -> tuple[list[Field | None], str]:
    """Maps a member list's columns to fields, by their titles and the values beneath them.

    Also returns the name column's title if it occurs twice.
    """
    fields = [_field_of(title, organisation) for title in titles]
    twice = ""

    def holds(n: int, column: Field) -> bool:
        filled = (row[n] for _, row in rows if n < len(row) and row[n].strip())
        fitting = [_fits(column, _read(value, font)) for value in islice(filled, SAMPLED)]
        return sum(fitting) * 2 > len(fitting)

    for n, title in enumerate(titles):
        of_membership = _MEMBERSHIP.search(fold_for_matching(title))
        if (of_membership or fields[n] in ("official", "probationary")) and holds(n, "kind"):
            fields[n] = "kind"
        elif of_membership and fields[n] == "name" and "given" in fields and not holds(n, "name"):
            fields[n] = None
        if "party_cell" not in fields and fields[n] in (None, "temporary") and title:
            values = [row[n] for _, row in rows if n < len(row) and row[n].strip()]
            if party_cells.is_column_of_cells(title, values):
                fields[n] = "party_cell"
    for column in (
        *PLACE_FIELDS,
        "name",
        "phone",
        "email",
        "kind",
        "official",
        "probationary",
        "dates",
    ):
        same = [n for n, other in enumerate(fields) if other == column]
        same.sort(key=lambda n: (not holds(n, column), _rank(titles[n]), len(titles[n])))
        for n in same[1:]:
            if column == "name" and fold_for_matching(titles[n]) == fold_for_matching(
                titles[same[0]]
            ):
                twice = titles[n]
            fields[n] = None
    if "name" not in fields and "given" in fields and "family" not in fields:
        fields[fields.index("given")] = "name"
    if "name" in fields:
        fields = [None if column in ("family", "given") else column for column in fields]
        at = fields.index("name")
        # “Họ và tên” merged over two columns, the given name in the second.
        if at + 1 < len(titles) and not titles[at + 1] and _holds_given_names(rows, at + 1):
            fields[at : at + 2] = ["family", "given"]
    return fields, twice


def _fits(column: Field, value: str) -> bool:
    """Returns whether a value can stand in a column of this field."""
    match column:
        case "name":
            return " " in (normalise_name(lists_cells.name_in(value)) or "")
        case "kind":
            return fold_for_matching(value) in lists_cells.KINDS
        case "phone":
            return bool(lists_cells.phones(value)) or lists_cells.is_rounded(value)
        case "email":
            return "@" in value
        case "official" | "probationary" | "dates":
            return bool(lists_cells.days(value)) or lists_cells.is_mark(value)
        case _:
            return True


def _rank(title: str) -> int:
    """Returns a sort key that puts a mobile phone first, and the vague “Đảng viên” last."""
    words = fold_for_matching(title)
    if words == "dang vien":
        return 2
    return 0 if re.search(r"\b(di dong|dtdd|mobile)\b", words) else 1


def _holds_given_names(rows: list[tuple[int, list[str]]], at: int) -> bool:
    values = [row[at].strip() for _, row in rows if at < len(row) and row[at].strip()]
    words = sum(1 for value in values if value.isalpha())
    return words > 0 and words * 3 >= len(rows)


def _row(
    line: int,
    row: list[str],
    fields: list[Field | None],
    font: Font | None,
    samples: list[tuple[str, str]],
) -> Row:
    cells: dict[str, str] = {}
    others = []
    for column, value in zip(fields, row, strict=False):
        before = value.strip()
        value = to_unicode(before, font) if font else before
        if column is None:
            others.append(value)
        elif column == "left":
            cells[column] = cells.get(column, "") or value
        elif column == "office":  # it may be given in several columns, and may tell a standing
            cells[column] = "\n".join(filter(None, (cells.get(column), value)))
            others.append(value)
        else:
            cells[column] = value
            if value != before and column in ("name", "family", "given"):
                samples.append((before, value))
    beyond = any(value.strip() for value in row[len(fields) :])
    return Row(line, cells, tuple(value for value in others if value), beyond)
