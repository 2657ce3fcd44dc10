"""Lenient parser of member lists: each line with its errors, and what was skipped."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import islice

from server.accounts.people.lists import cells as lists_cells
from server.accounts.people.lists import party_cells
from server.accounts.people.lists.decoding import is_lossy
from server.accounts.people.lists.sheets import (
    Sheet,
    UnreadableSheet,
    opening_texts,
    sheets_of_file,
    sheets_of_text,
)
from server.accounts.people.lists.standing import (
    MemberKindResolver,
    month_first_date,
    party_dates,
    serial_date,
)
from server.accounts.people.lists.table import MAX_COLUMNS, Row, Table, find_table
from server.accounts.people.lists.titles import field_of
from server.accounts.people.models import CsvLine, MemberBody, MemberKind
from server.base.names import (
    fold_for_matching,
    normalise_name,
    normalized,
    pasted_mail_address,
    same_name,
)
from server.base.settings.messages import mail_address
from server.base.texts import say
from server.base.user_text import shorten

MAX_LINES = 300  # three times the largest cells; all are one transaction, of about a second
SHOWN = 3  # examples quoted in one message
NAMED_CELLS = 12  # cells named in one message
SELDOM = ("exempt", "suspended", "temporary", "circumstance")  # what few lists have a column for
_SUM = re.compile(r"\s*(tổng (cộng|số)|cộng)\b", re.I)
_SECTION = re.compile(
    r"((phan |muc )?([ivx]+|\d+|[a-h]) )?(danh sach )?(cac )?(dang vien |dv |dong chi )?"
    r"(?P<kind>chinh thuc|du bi)( (gom |co |tong so )?\d+( dong chi| d ?c| dang vien| dv| nguoi)?)?"
)
_SIGNED = re.compile(
    r"\b(người lập|bí thư|t/m|tm\.|ký tên|ký, ghi|xác nhận|chi ủy|chi uỷ|đảng ủy|đảng uỷ)"
    r"|ngày.*tháng.*năm",
    re.I,
)


@dataclass(frozen=True, slots=True)
class ParsedLine:
    """One parsed line of an imported member list; `member` is None if it has errors.

    The member's phone is empty if the list gives none.
    """

    line: int
    cells: Mapping[str, str]
    errors: tuple[str, ...] = ()
    member: MemberBody | None = None
    notes: tuple[str, ...] = ()
    told: tuple[str, ...] = ()  # notes on the member's standing, as the list gives it
    shares_with: int | None = None  # the line above that has the same telephone

    def to_csv_line(self, more: tuple[str, ...] = (), notes: tuple[str, ...] = ()) -> CsvLine:
        return CsvLine(
            line=self.line,
            name=shorten(self.cells.get("name", ""), 80),
            phone=shorten(self.cells.get("phone", ""), 30),
            kind=shorten(self.cells.get("kind", ""), 30),
            errors=[*self.errors, *more],
            notes=[*self.notes, *self.told, *notes],
        )


@dataclass(frozen=True, slots=True)
class ParsedList:
    """A parsed member list. `guesses` describes what a person must review before the import."""

    lines: list[ParsedLine]
    notes: list[str] = field(default_factory=list)
    guesses: list[str] = field(default_factory=list)
    asks_kind: bool = False  # the list does not say who is official
    party_cells: list[str] = field(default_factory=list)  # to choose from, if not the open one


def read_list(
    source: str | bytes,
    today: date,
    kind: MemberKind | None = None,
    open_cell: str = "",
    only_cell: str = "",
) -> ParsedList:
    """Parses a member list. An error in the file as a whole becomes a line without a name.

    `kind` applies to people whom the list calls neither official nor probationary. A list naming
    several cells, or one other than `open_cell`, is refused unless `only_cell` chooses one.
    """
    try:
        sheets = sheets_of_text(source) if isinstance(source, str) else sheets_of_file(source)
    except UnreadableSheet as error:
        return _refusal(1, str(error))
    if not any(sheet.rows for sheet in sheets):
        return _refusal(1, "empty")
    tables = [table for sheet in sheets if (table := find_table(sheet)) is not None]
    if not tables:
        return _refusal_without_table(sheets)
    tables_by_cell = _split_by_cell(tables, open_cell)
    names = list(tables_by_cell)
    open_cell_key = party_cells.key_of(open_cell)
    names_other_cell = bool(open_cell) and any(
        name and party_cells.key_of(name) != open_cell_key for name in names
    )
    if len(names) < 2 and not names_other_cell:
        return _read_largest(tables, today, kind)
    choices = {name or say("csv.no_cell"): parts for name, parts in tables_by_cell.items()}
    if only_cell in choices:
        reading = _read_largest(choices[only_cell], today, kind)
        reading.notes.insert(0, say("csv.only_cell", cell=only_cell, open=open_cell))
    else:
        cell_names = ", ".join(f"“{name}”" for name in list(choices)[:NAMED_CELLS])
        cell_names += "…" * (len(names) > NAMED_CELLS)
        code = "several_cells" if len(names) > 1 else "other_cell"
        reading = _refusal(1, code, n=len(names), cells=cell_names, open=open_cell)
    return replace(reading, party_cells=list(choices))


def _refusal_without_table(sheets: list[Sheet]) -> ParsedList:
    """Explains why no header was found in sheets of which at least one has rows."""
    line, first_row = next(sheet.rows[0] for sheet in sheets if sheet.rows)
    if is_lossy(opening_texts(sheets)):
        return _refusal(line, "letters_lost")
    if len(first_row) > MAX_COLUMNS:
        return _refusal(line, "too_many_columns", most=MAX_COLUMNS)
    return _refusal(line, "no_header")


def _read_largest(tables: list[Table], today: date, kind: MemberKind | None) -> ParsedList:
    table = max(tables, key=lambda candidate: (len(candidate.fields), len(candidate.rows)))
    other_tables = [other for other in tables if other is not table and other.rows]
    return TableReader(table, other_tables, today, kind).read()


def _split_by_cell(tables: list[Table], open_cell: str) -> dict[str, list[Table]]:
    """Splits the tables by Party cell name. Rows without a cell go under ""."""
    open_cell_key = party_cells.key_of(open_cell)
    sheets_are_cells = sum(party_cells.may_name_a_cell(table.sheet) for table in tables) > 1
    names: dict[str, str] = {}  # as first written, by key
    tables_by_cell: dict[str, list[Table]] = {}
    for table in tables:
        cell_name = party_cells.named_in(table.sheet) or table.party_cell
        if not cell_name and sheets_are_cells and party_cells.may_name_a_cell(table.sheet):
            cell_name = table.sheet
        for name, rows in _rows_by_cell(table, cell_name, names).items():
            tables_by_cell.setdefault(name, []).append(replace(table, rows=rows))
    if open_cell_key and tables_by_cell.keys() == {"", names.get(open_cell_key)}:
        return {"": tables}  # nobody is said to be of another cell
    return tables_by_cell


def _rows_by_cell(table: Table, cell_name: str, names: dict[str, str]) -> dict[str, list[Row]]:
    """Groups rows by Party cell. A heading or merged cell applies until the next one."""
    rows_by_cell: dict[str, list[Row]] = {}
    pending_rows: list[Row] = []
    for row in table.rows:
        pending_rows.append(row)
        cell_text = row.cells.get("party_cell", "")
        if is_person(with_name(row), table):
            # "nt" (như trên) means "as above".
            if not (lists_cells.has_no_phone(cell_text) or cell_text == "nt"):
                cell_name = cell_text
            cell_name = " ".join(normalized("NFC", cell_name).split())[:120]
            name = names.setdefault(party_cells.key_of(cell_name), cell_name)
            rows_by_cell.setdefault(name, []).extend(pending_rows)
            pending_rows = []
        else:
            cell_name = _cell_named_by_heading(row) or cell_name
    return rows_by_cell


def _cell_named_by_heading(row: Row) -> str:
    """Returns the Party cell that a heading row names, or an empty string if it names none.

    The text in the Party cell column is taken as a name if the row holds no other text.
    """
    texts = (*row.cells.values(), *row.others)
    if cell_name := party_cells.last_named_in(texts):
        return cell_name
    cell_text = row.cells.get("party_cell", "")
    has_other_text = any(text for text in texts if text != cell_text)
    return "" if has_other_text else cell_text


def _read_standings(row: Row, cells: dict[str, str], notes: list[str], hints: list[str]) -> None:
    """Marks in `cells` each standing that the row's remarks state, and adds a note about it.

    Adds a hint for a standing that has its own column, and for a remark that was not understood.
    """
    for flag, pattern in lists_cells.STANDINGS.items():
        if not cells.get(flag) and any(
            pattern.fullmatch(fold_for_matching(text)) for text in row.others
        ):
            cells[flag] = "x"
            notes.append(say(f"csv.{flag}"))
        elif lists_cells.FLAGS.get(fold_for_matching(cells.get(flag, ""))):
            hints.append(say(f"csv.{flag}"))
    for remark in row.others:
        folded_remark = fold_for_matching(remark)
        is_understood = any(
            pattern.fullmatch(folded_remark) for pattern in lists_cells.STANDINGS.values()
        )
        if lists_cells.REMARK.search(folded_remark) and not is_understood:
            hints.append(say("csv.remark", remark=shorten(" ".join(remark.split()), 40)))


def is_person(row: Row, table: Table) -> bool:
    """Returns whether a row is a person rather than a total, a heading or a signature."""
    name = row.cells.get("name", "")
    phone = row.cells.get("phone", "")
    is_numbered = any(char.isdigit() for char in row.cells.get("number", ""))
    has_member_data = (
        bool(lists_cells.phones(phone))
        or fold_for_matching(row.cells.get("kind", "")) in lists_cells.KINDS
    )
    if _SUM.match(name) or _SUM.match(row.cells.get("number", "")):
        return False
    if not has_member_data and (party_cells.named_in(name) or _is_header(row)):
        return False
    if has_member_data or (is_numbered and name and not _names_standing(name)):
        return True
    words = [value for value in row.cells.values() if value]
    if not name or _names_standing(name) or any(_SIGNED.search(value) for value in words):
        return False
    return len(words) > 1 or "number" not in table.fields


def _is_header(row: Row) -> bool:
    """Returns whether the row repeats the table's header."""
    return sum(field_of(value) == column for column, value in row.cells.items()) > 1


class TableReader:
    def __init__(
        self, table: Table, others: list[Table], today: date, kind: MemberKind | None
    ) -> None:
        self._table = table
        self._other_tables = others  # lists on other sheets of the file
        self._standing = MemberKindResolver(table, today, kind)
        self._today = today
        self._month_first = month_first_date(table)
        self._undated: list[str] = []
        self._former_members: list[str] = []
        self._skipped_rows: list[str] = []

    def read(self) -> ParsedList:
        table = self._table
        if table.twice:
            return _refusal(1, "column_twice", column=shorten(" ".join(table.twice.split()), 40))
        people = list(self._people())
        if not people:
            return _refusal(1, "empty")
        if len(people) > MAX_LINES:
            return _refusal(1, "too_many_lines", most=MAX_LINES)
        if is_lossy(row.cells.get("name", "") for row, _ in people):
            return _refusal(people[0][0].line, "letters_lost")
        first_lines: dict[str, tuple[int, str]] = {}
        lines = [self.line(row, section, first_lines) for row, section in people]
        return ParsedList(lines, self._notes(lines), self.guesses(), self.asks_kind)

    @property
    def asks_kind(self) -> bool:
        return self._standing.asked

    def _people(self) -> Iterator[tuple[Row, MemberKind | None]]:
        """Yields each current member's row, with the membership kind from its section heading."""
        section: MemberKind | None = None
        for row in map(with_name, self._table.rows):
            if not is_person(row, self._table):
                text = " ".join((*row.cells.values(), *row.others)).strip()
                self._skipped_rows.append(shorten(" ".join(text.split()), 60))
                section = section_after(row, section)
            elif not lists_cells.has_no_phone(row.cells.get("left", "")):
                self._former_members.append(shorten(row.cells["name"], 60))
            else:
                yield row, section

    def line(
        self, row: Row, section: MemberKind | None, first_lines: dict[str, tuple[int, str]]
    ) -> ParsedLine:
        """Parses one person's row. Adds its phone to `first_lines`, which detects duplicates."""
        errors: list[str] = []
        notes: list[str] = []
        hints: list[str] = []
        cells = dict(row.cells)

        def require_value[T](code: str, field: str, value: T | None) -> T | None:
            if value is None:
                errors.append(say(f"csv.{code}", value=shorten(cells.get(field, ""), 40)))
            return value

        def look_up_word[T](code: str, field: str, words: Mapping[str, T]) -> T | None:
            return require_value(code, field, words.get(fold_for_matching(cells.get(field, ""))))

        if row.beyond:
            errors.append(say("csv.too_many_values"))
        name_error_code = "bad_name" if cells.get("name") else "name_missing"
        name = require_value(name_error_code, "name", normalise_name(cells.get("name", "")))
        phone = self._phone(cells.get("phone", ""), errors, notes)
        kind = self._standing.resolve(row, section, errors)
        _read_standings(row, cells, notes, hints)
        values = {
            "name": name,
            "phone": phone,
            "email": mail_address(pasted_mail_address(cells.get("email", ""))),
            "kind": kind,
            "exempt": look_up_word("bad_flag", "exempt", lists_cells.FLAGS),
            "suspended": look_up_word("bad_flag", "suspended", lists_cells.FLAGS),
            "temporary": look_up_word("bad_place", "temporary", lists_cells.TEMPORARY),
            "circumstance": look_up_word(
                "bad_circumstance", "circumstance", lists_cells.CIRCUMSTANCES
            ),
        }
        shares_with = _line_sharing_phone(row.line, name, phone, first_lines, errors)
        display_values = {
            "name": name or cells.get("name", ""),
            "phone": phone or cells.get("phone", ""),
            "kind": say(f"kind.{kind}") if kind else cells.get("kind", ""),
        }
        if errors:
            return ParsedLine(row.line, display_values, tuple(errors), None, tuple(notes))
        stated_values = {
            field: value for field, value in values.items() if self._tells(field, cells)
        }
        dates = {} if self._month_first else party_dates(row, self._today)
        if dates is None:
            self._undated.append(display_values["name"])
        member = MemberBody.model_validate(stated_values | (dates or {}))
        return ParsedLine(
            line=row.line,
            cells=display_values,
            errors=(),
            member=member,
            notes=tuple(notes),
            told=tuple(hints),
            shares_with=shares_with,
        )

    def _tells(self, field: str, cells: Mapping[str, str]) -> bool:
        """Returns whether the list gives a value for the field, even as an empty cell."""
        return field not in SELDOM or field in self._table.fields or bool(cells.get(field))

    def _phone(self, text: str, errors: list[str], notes: list[str]) -> str:
        """Returns the first valid phone number in the text, or "". Appends errors and notes."""
        if lists_cells.has_no_phone(text):
            return ""
        if lists_cells.is_rounded(text):
            errors.append(say("csv.phone_rounded", value=shorten(text, 40)))
            return ""
        phones = lists_cells.phones(text)
        if not phones:
            errors.append(say("csv.bad_phone", value=shorten(" ".join(text.split()), 40)))
            return ""
        if len(phones) > 1:
            notes.append(say("csv.phone_first", others=shorten(", ".join(phones[1:]), 60)))
        return phones[0]

    def _notes(self, lines: list[ParsedLine]) -> list[str]:
        table = self._table
        sheet_note = say("csv.in_sheet", sheet=shorten(table.sheet, 40)) if table.sheet else ""
        notes = [say("csv.found", people=len(lines), where=sheet_note, first=lines[0].line)]
        notes += [
            say("csv.other_sheet", sheet=shorten(tab.sheet, 40)) for tab in self._other_tables[:10]
        ]
        if self._standing.by_date:
            notes.append(say("csv.kind_by_date"))
        notes += self.passed_over()
        if self._former_members:
            notes.append(say("csv.left_passed", names=", ".join(self._former_members[:30])))
        if self._skipped_rows:
            rows = ", ".join(f"“{text}”" for text in self._skipped_rows[:10])
            notes.append(say("csv.rows_passed", n=len(self._skipped_rows), rows=rows))
        return notes

    def passed_over(self) -> list[str]:
        """Returns notes on the columns and values that were ignored so far."""
        table = self._table
        notes = []
        if table.passed:
            columns = ", ".join(f"“{shorten(title, 40)}”" for title in table.passed[:30])
            notes.append(say("csv.columns_passed", columns=columns))
        emails = [pasted_mail_address(row.cells.get("email", "")) for row in table.rows]
        invalid_emails = [
            shorten(email, 40) for email in emails if "@" in email and mail_address(email) is None
        ]
        if invalid_emails:
            notes.append(say("csv.emails_passed", emails=", ".join(invalid_emails[:10])))
        if self._month_first:
            notes.append(say("csv.month_first", example=self._month_first))
        if self._undated:
            notes.append(say("csv.dates_passed", names=", ".join(self._undated[:30])))
        return notes

    def guesses(self) -> list[str]:
        guesses = []
        if self._table.font:
            samples = self._table.samples[:SHOWN]
            sample_text = "; ".join(
                f"“{shorten(old, 40)}” → “{shorten(new, 40)}”" for old, new in samples
            )
            guesses.append(say("csv.old_font", font=self._table.font, samples=sample_text))
        elif self._table.guessed:
            people = (
                row for row in map(with_name, self._table.rows) if is_person(row, self._table)
            )
            names = (row.cells["name"] for row in people if not row.cells["name"].isascii())
            sample_text = ", ".join(f"“{shorten(name, 40)}”" for name in islice(names, SHOWN))
            guesses.append(say("csv.old_encoding", samples=sample_text))
        if serial := serial_date(self._table):
            day = f"{lists_cells.serial_day(serial):%d/%m/%Y}"
            guesses.append(say("csv.serial_dates", value=shorten(serial, 20), day=day))
        return guesses


def _line_sharing_phone(
    line: int,
    name: str | None,
    phone: str,
    first_lines: dict[str, tuple[int, str]],
    errors: list[str],
) -> int | None:
    """Returns the earlier line on which a person of another name has the same phone, if any.

    `first_lines` maps each phone to the line and name with which it first occurred, and a new
    phone is added to it. A phone that recurs with the same name or no valid name is an error.
    """
    if not phone:
        return None
    first_line, owner_name = first_lines.setdefault(phone, (line, name or ""))
    if first_line == line:
        return None
    if name is None or same_name(owner_name, name):
        errors.append(say("csv.phone_twice", line=first_line))
        return None
    return first_line


def with_name(row: Row) -> Row:
    """Returns the row with a single name value, joining family and given name if separate."""
    family = row.cells.get("family", "")
    given_name = row.cells.get("given", "")
    name = lists_cells.name_in(row.cells.get("name", "") or f"{family} {given_name}".strip())
    return replace(row, cells={**row.cells, "name": name})


def _names_standing(text: str) -> bool:
    return re.search(r"\b(chinh thuc|du bi)\b", fold_for_matching(text)) is not None


def section_after(row: Row, section: MemberKind | None) -> MemberKind | None:
    """Returns the membership kind of the people below a row that is no person.

    Only a heading such as “II. Đảng viên dự bị” gives one. After any other mention of a
    standing it is unknown, so that the user is asked.
    """
    parts = (text for field, text in row.cells.items() if field not in ("family", "given"))
    text = " ".join((*parts, *row.others))
    if heading := _SECTION.fullmatch(fold_for_matching(text)):
        return lists_cells.KINDS[heading["kind"]]
    is_unclear = _names_standing(text) and not _SUM.match(text) and not _is_header(row)
    return None if is_unclear else section


def _refusal(line: int, code: str, **params: int | str) -> ParsedList:
    return ParsedList([ParsedLine(line, {}, (say(f"csv.{code}", **params),))])
