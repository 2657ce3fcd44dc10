"""Finds the member table in a sheet, below any titles.

Its header may span three rows or merged columns.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from itertools import islice, pairwise
from typing import NamedTuple

from server.accounts.people.lists import cells as lists_cells
from server.accounts.people.lists import party_cells, remarks
from server.accounts.people.lists.legacy_fonts import (
    CONVERT,
    Font,
    detect_font,
    is_mostly_unicode,
    is_strange,
    to_unicode,
)
from server.accounts.people.lists.sheets import Sheet
from server.accounts.people.lists.titles import (
    PLACE_FIELDS,
    STANDING_TITLES,
    Field,
    field_of,
    organisation_field_of,
)
from server.base.names import fold_for_matching, normalise_name, normalized

HEADER_SEARCH_ROWS = 60  # rows in which the header is looked for
SAMPLE_SIZE = 50  # values by which a column is judged
MAX_COLUMNS = 100
MAX_TEXT_LENGTH = 300  # characters of a spreadsheet cell that are examined
_COLUMN_NUMBER = re.compile(r"\(?(\d{1,2}|[a-hA-H])\)?")  # the numbers or letters below a header
_DIGITS = re.compile(r"\d")
_MEMBERSHIP = re.compile(r"\b(dang vien|dv|dang tich)\b")
# Each of these fields is read from one column only, even if several titles suggest it.
_SINGLE_COLUMN_FIELDS: tuple[Field, ...] = (
    *PLACE_FIELDS,
    "name",
    "phone",
    "email",
    "kind",
    "official",
    "probationary",
    "dates",
)

NumberedRows = list[tuple[int, list[str]]]  # each row's line number and its values


class _Header(NamedTuple):
    titles: list[str]
    first_data_index: int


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
    guessed: bool = False  # the file's encoding had to be guessed
    twice: str = ""  # the name column's title if two columns have it, otherwise empty
    font: Font | None = None
    samples: list[tuple[str, str]] = field(default_factory=list)  # (original, converted) names
    titles_above: tuple[str, ...] = ()
    merged: frozenset[Field] = frozenset()  # columns whose merged cells were written into each row


def find_table(sheet: Sheet) -> Table | None:
    """Finds the table of people in a sheet by its header row. Returns None if there is none."""
    rows = sheet.rows
    for index in range(min(HEADER_SEARCH_ROWS, len(rows))):
        for font in (None, *CONVERT):
            header = _header_at(rows, index, font)
            if header is None:
                continue
            titles_above = tuple(
                _decode_text(text, font) for _, row in rows[:index] for text in row[:MAX_COLUMNS]
            )
            data_rows = rows[header.first_data_index :]
            table = _read_table(sheet, header.titles, data_rows, font)
            return replace(table, titles_above=titles_above)
    return None


def _header_at(rows: NumberedRows, index: int, font: Font | None) -> _Header | None:
    """Returns the header that begins in the row at `index`, or None if none begins there."""
    titles = [_decode_text(title, font) for title in rows[index][1][:MAX_COLUMNS]]
    if not any(titles):
        return None
    next_index = index + 1
    # The second row of a header needs at least one title, and the third at least two.
    for min_titles, (_, row) in enumerate(rows[next_index : next_index + 2], 1):
        lower_titles = [_decode_text(title, font) for title in row[:MAX_COLUMNS]]
        lower_titles = _without_repeated_titles(titles, lower_titles)
        if sum(map(bool, lower_titles)) < min_titles or not _continues_header(titles, lower_titles):
            break
        titles = _join_header_rows(titles, lower_titles)
        next_index = next_index + 1
    fields = {_field_of(title) for title in titles} - {None}
    has_name = "name" in fields or "given" in fields
    if not has_name or len(fields) < 2:
        return None
    return _Header(titles, next_index)


def _without_repeated_titles(titles: list[str], lower_titles: list[str]) -> list[str]:
    """Blanks each lower title that repeats the one above it.

    Some programs write a merged title into each of the rows that it spans.
    """
    return [
        "" if index < len(titles) and title == titles[index] else title
        for index, title in enumerate(lower_titles)
    ]


def _field_of(title: str) -> Field | None:
    return organisation_field_of(title) or field_of(title)


def _decode_text(text: str, font: Font | None) -> str:
    text = text[:MAX_TEXT_LENGTH].strip()
    return CONVERT[font](text) if font and not text.isascii() else text


def _continues_header(titles: list[str], lower_row: list[str]) -> bool:
    """Returns whether `lower_row` is a further row of the header rather than a person."""
    title_pairs = [
        (titles[n] if n < len(titles) else "", text) for n, text in enumerate(lower_row) if text
    ]
    standing_titles = _standing_subtitles(lower_row)
    other_upper_titles = [
        titles[n]
        for n, text in enumerate(lower_row[: len(titles)])
        if text and n not in standing_titles
    ]
    if any(field_of(upper_title) in ("name", "number") for upper_title in other_upper_titles):
        return False
    if standing_titles:
        return True
    pairs_with_digits = [
        (upper_title, text) for upper_title, text in title_pairs if _DIGITS.search(text)
    ]
    if pairs_with_digits and not any(field_of(title) in ("name", "given") for title in titles):
        return False
    # “Dưới 30” or “2025” is a title, unless it stands where a member's value belongs.
    if any(field_of(upper_title) and not field_of(text) for upper_title, text in pairs_with_digits):
        return False
    return any(not upper_title or field_of(text) for upper_title, text in title_pairs)


def _standing_subtitles(row: list[str]) -> dict[int, str]:
    """Finds neighbouring subtitles for the two standings, such as “CT” and “DB”.

    Returns each one's plain title by its column, since the heading above them may say anything.
    """
    kinds = [lists_cells.KINDS.get(fold_for_matching(text)) for text in row]
    for index, (left, right) in enumerate(pairwise(kinds)):
        if left and right and left != right:
            return {index: STANDING_TITLES[left], index + 1: STANDING_TITLES[right]}
    return {}


def _join_header_rows(titles: list[str], subtitles: list[str]) -> list[str]:
    """Joins a two-row header into one, repeating a merged title over its sub-columns."""
    width = max(len(titles), len(subtitles))
    titles = titles + [""] * (width - len(titles))
    subtitles = subtitles + [""] * (width - len(subtitles))
    parent_title = ""
    joined_titles = []
    for title, subtitle in zip(titles, subtitles, strict=True):
        parent_title = title or (parent_title if subtitle else "")
        joined_titles.append(f"{parent_title} {subtitle}".strip())
    for index, plain_title in _standing_subtitles(subtitles).items():
        if field_of(joined_titles[index]) != "left":
            joined_titles[index] = plain_title
    return joined_titles


def _read_table(
    sheet: Sheet,
    titles: list[str],
    rows: NumberedRows,
    font: Font | None,
) -> Table:
    while rows and _numbers_the_columns(rows[0]):
        rows = rows[1:]
    remark_lines = remarks.lines_of_remarks(
        (line, [_decode_text(text, font) for text in row[:MAX_COLUMNS]]) for line, row in rows
    )
    other_rows = [(line, row) for line, row in rows if line not in remark_lines]
    fields, repeated_title = _fields(titles, other_rows, font)
    merged_fields = _fill_merged(sheet, fields, rows)
    ignored_titles = [
        " ".join(title.split())
        for title, column in zip(titles, fields, strict=True)
        if title and column is None
    ]
    name_values = _name_values(fields, rows)
    font = font or detect_font(name_values)
    has_mixed_fonts = font is not None and is_mostly_unicode(name_values)
    samples: list[tuple[str, str]] = []
    table_rows = []
    for line, row in rows:
        # In a list that is mostly Unicode, only the rows with garbled text are converted.
        is_unicode_row = has_mixed_fonts and not any(map(is_strange, row))
        row_font = None if is_unicode_row else font
        row_fields: list[Field | None] = [None for _ in row] if line in remark_lines else fields
        table_rows.append(_read_row(line, row, row_fields, row_font, samples))
    found_fields = frozenset(column for column in fields if column is not None)
    return Table(
        sheet.name,
        found_fields,
        table_rows,
        ignored_titles,
        guessed=sheet.guessed,
        twice=repeated_title,
        font=font if samples else None,
        samples=samples,
        merged=merged_fields,
    )


def _numbers_the_columns(numbered_row: tuple[int, list[str]]) -> bool:
    """Returns whether a row holds nothing but column numbers, such as “(1)”, “(2)” or “A”."""
    _, values = numbered_row
    return all(_COLUMN_NUMBER.fullmatch(value.strip()) for value in values if value.strip())


def _name_values(fields: list[Field | None], rows: NumberedRows) -> list[str]:
    """Returns the values of all columns that hold a name or a part of one."""
    name_columns = [n for n, column in enumerate(fields) if column in ("name", "family", "given")]
    return [row[n] for _, row in rows for n in name_columns if n < len(row)]


def _filled_values(rows: NumberedRows, index: int) -> list[str]:
    """Returns the values in the column at `index` that are not blank."""
    return [row[index] for _, row in rows if index < len(row) and row[index].strip()]


def _fill_merged(sheet: Sheet, fields: list[Field | None], rows: NumberedRows) -> frozenset[Field]:
    """Copies the values of merged spreadsheet cells into every row they span, in the columns for
    Party bodies, cells and codes.

    Returns the columns filled.
    """
    lines = [line for line, _ in rows]
    filled_fields = set[Field]()
    last_lines: dict[int, int] = {}  # by column; a crafted file may have ranges that overlap
    for column, first, last in sorted(sheet.merged):
        name = fields[column] if column < len(fields) else None
        if name is None or name not in PLACE_FIELDS or first <= last_lines.get(column, 0):
            continue
        last_lines[column] = last
        spanned_rows = rows[bisect_left(lines, first) : bisect_right(lines, last)]
        if _copy_top_value(spanned_rows, column, first):
            filled_fields.add(name)
    return frozenset(filled_fields)


def _copy_top_value(spanned_rows: NumberedRows, column: int, first_line: int) -> bool:
    """Copies a merged cell's value from its top row into the others. Returns whether it did.

    Nothing is copied if the top row is not among the rows, or if a row lacks the column.
    """
    if not spanned_rows:
        return False
    top_line, top_row = spanned_rows[0]
    if top_line != first_line or any(column >= len(row) for _, row in spanned_rows):
        return False
    for _, row in spanned_rows:
        row[column] = top_row[column]
    return True


def _fields(
    titles: list[str], rows: NumberedRows, font: Font | None
) -> tuple[list[Field | None], str]:
    """Maps a member list's columns to fields, by their titles and the values beneath them.

    Also returns the name column's title if it occurs twice, and otherwise an empty string.
    """
    fields = [_field_of(title) for title in titles]
    _correct_by_values(fields, titles, rows, font)
    repeated_title = _drop_duplicate_columns(fields, titles, rows, font)
    return _settle_name_columns(fields, titles, rows), repeated_title


def _column_holds(rows: NumberedRows, index: int, column: Field, font: Font | None) -> bool:
    """Returns whether most of the first values in the column at `index` fit the field."""
    values = (row[index] for _, row in rows if index < len(row) and row[index].strip())
    matches = [_fits(column, _decode_text(value, font)) for value in islice(values, SAMPLE_SIZE)]
    return sum(matches) * 2 > len(matches)


def _correct_by_values(
    fields: list[Field | None], titles: list[str], rows: NumberedRows, font: Font | None
) -> None:
    """Changes `fields` in place where a column's values show that its title was misread."""
    for index, title in enumerate(titles):
        mentions_membership = _MEMBERSHIP.search(fold_for_matching(title))
        may_hold_kind = mentions_membership or fields[index] in ("official", "probationary")
        is_doubtful_name = mentions_membership and fields[index] == "name" and "given" in fields
        if may_hold_kind and _column_holds(rows, index, "kind", font):
            fields[index] = "kind"
        elif is_doubtful_name and not _column_holds(rows, index, "name", font):
            fields[index] = None
        may_hold_cells = (
            "party_cell" not in fields and fields[index] in (None, "temporary") and title
        )
        if may_hold_cells and party_cells.is_column_of_cells(title, _filled_values(rows, index)):
            fields[index] = "party_cell"


def _drop_duplicate_columns(
    fields: list[Field | None], titles: list[str], rows: NumberedRows, font: Font | None
) -> str:
    """Keeps only the best column of each single-column field, changing `fields` in place.

    Returns the name column's title if a dropped column has it too, and otherwise an empty string.
    """
    repeated_title = ""
    for column in _SINGLE_COLUMN_FIELDS:
        indexes = [index for index, candidate in enumerate(fields) if candidate == column]
        indexes.sort(
            key=lambda n: (
                not _column_holds(rows, n, column, font),
                _rank(titles[n]),
                len(titles[n]),
            )
        )
        for index in indexes[1:]:
            best_title = fold_for_matching(titles[indexes[0]])
            if column == "name" and fold_for_matching(titles[index]) == best_title:
                repeated_title = titles[index]
            fields[index] = None
    return repeated_title


def _settle_name_columns(
    fields: list[Field | None], titles: list[str], rows: NumberedRows
) -> list[Field | None]:
    """Decides whether names are read from one column, or from a family and a given name."""
    if "name" not in fields and "given" in fields and "family" not in fields:
        fields[fields.index("given")] = "name"
    if "name" in fields:
        fields = [None if column in ("family", "given") else column for column in fields]
        index = fields.index("name")
        # The title “Họ và tên” may be merged over two columns, with the given name in the second.
        if (
            index + 1 < len(titles)
            and not titles[index + 1]
            and _holds_given_names(rows, index + 1)
        ):
            fields[index : index + 2] = ["family", "given"]
    return fields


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


def _holds_given_names(rows: NumberedRows, index: int) -> bool:
    """Returns whether at least a third of the rows have a single word in this column."""
    values = (normalized("NFC", value.strip()) for value in _filled_values(rows, index))
    word_count = sum(value.isalpha() for value in values)
    return word_count > 0 and word_count * 3 >= len(rows)


def _read_row(
    line: int,
    row: list[str],
    fields: list[Field | None],
    font: Font | None,
    samples: list[tuple[str, str]],
) -> Row:
    cells: dict[str, str] = {}
    other_values = []
    for column, value in zip(fields, row, strict=False):
        original_value = value.strip()
        is_name = column in ("name", "family", "given")
        value = to_unicode(original_value, font, names=is_name) if font else original_value
        if column is None:
            other_values.append(value)
        elif column == "left":
            cells[column] = cells.get(column, "") or value
        elif column == "office":  # may fill several columns, and may state a member's standing
            cells[column] = "\n".join(filter(None, (cells.get(column), value)))
            other_values.append(value)
        else:
            cells[column] = value
            if value != original_value and is_name:
                samples.append((original_value, value))
    has_extra_values = any(value.strip() for value in row[len(fields) :])
    return Row(line, cells, tuple(value for value in other_values if value), has_extra_values)
