"""Parses the rows of a member table: who is a person, their fields, and what was ignored."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from itertools import islice

from server.accounts.people.lists import cells as lists_cells
from server.accounts.people.lists import party_cells
from server.accounts.people.lists.standing import (
    MemberKindResolver,
    month_first_date,
    party_dates,
    serial_date,
)
from server.accounts.people.lists.table import Row, Table
from server.accounts.people.lists.titles import field_of
from server.accounts.people.models import MemberBody, MemberKind
from server.base.names import (
    fold_for_matching,
    normalise_name,
    pasted_mail_address,
)
from server.base.settings.messages import mail_address
from server.base.texts import say
from server.base.user_text import shorten

SHOWN = 3  # examples quoted in one message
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

    member: MemberBody | None
    errors: tuple[str, ...]
    notes: tuple[str, ...]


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
    def __init__(self, table: Table, today: date, kind: MemberKind | None) -> None:
        self._table = table
        self._standing = MemberKindResolver(table, today, kind)
        self._today = today
        self._month_first = month_first_date(table)
        self._undated: list[str] = []

    @property
    def asks_kind(self) -> bool:
        return self._standing.asked

    def line(self, row: Row, section: MemberKind | None) -> ParsedLine:
        """Parses one person's row. `section` is the membership kind that its heading gives."""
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
        if errors:
            return ParsedLine(None, tuple(errors), tuple(notes))
        stated_values = {
            field: value for field, value in values.items() if self._tells(field, cells)
        }
        dates = {} if self._month_first else party_dates(row, self._today)
        if dates is None:
            self._undated.append(str(name))
        member = MemberBody.model_validate(stated_values | (dates or {}))
        return ParsedLine(member, (), (*notes, *hints))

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
