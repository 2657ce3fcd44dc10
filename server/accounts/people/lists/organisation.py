"""Reads the list of a whole organisation: its bodies, cells, members and offices. Pure."""

import re
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Literal

from server.accounts.people.lists import cells as lists_cells
from server.accounts.people.lists import party_cells
from server.accounts.people.lists.decoding import is_lossy, is_undecoded
from server.accounts.people.lists.offices import Office, OfficeAnswer, offices_in
from server.accounts.people.lists.places import (
    Place,
    PlaceTracker,
    Unit,
    are_namesakes,
    normalise_code,
)
from server.accounts.people.lists.rows import TableReader, is_person, section_after, with_name
from server.accounts.people.lists.sheets import (
    Limits,
    Sheet,
    UnreadableSheet,
    opening_texts,
    sheets_of_file,
)
from server.accounts.people.lists.table import MAX_TEXT_LENGTH, Row, Table, find_table
from server.accounts.people.lists.titles import field_of
from server.accounts.people.models import MemberBody, MemberKind
from server.base.names import fold_for_matching
from server.base.sizes import MB
from server.base.texts import say
from server.base.user_text import one_line, shorten

Severity = Literal["error", "skipped", "proposed", "changed", "note"]  # the gravest first

MAX_FILE = 30 * MB
MAX_SHEETS = 300
MAX_ROWS = 150_000
MAX_CELL = 1000  # members; more means that the list's cells were not recognised
# One sheet and one row more are read, to tell that the list has too many.
LIMITS = Limits(MAX_FILE, MAX_SHEETS + 1, MAX_ROWS + 1, memory=2048 * MB, seconds=120)
_FORMULA_ERROR = re.compile(r"#(?:N/A|NAME\?|(?:REF|VALUE|DIV/0|NUM|NULL)!)")


@dataclass(frozen=True, slots=True)
class Source:
    """A position in the imported file: sheet, line and the person's name."""

    sheet: str = ""
    line: int = 0
    name: str = ""

    def __str__(self) -> str:
        return say(f"list.{'sheet_' * bool(self.sheet)}line", sheet=self.sheet, line=self.line)


@dataclass(frozen=True, slots=True)
class Finding:
    severity: Severity
    source: Source
    text: str


@dataclass(frozen=True, slots=True)
class Person:
    """A person in the imported list. `details` holds the other member fields that it gives."""

    source: Source
    place: Place
    name: str
    phone: str
    email: str
    office: Office
    has_left: bool
    details: dict[str, object]


@dataclass(slots=True)
class Organisation:
    places: dict[Place, Source] = field(default_factory=dict)  # parents before children
    codes: dict[Place, str] = field(default_factory=dict)
    people: list[Person] = field(default_factory=list)
    findings: list[Finding] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)  # about the file as a whole
    asks_kind: bool = False
    asks_cell: bool = False  # it has members, and names no cell at all
    unclear_offices: Counter[str] = field(default_factory=Counter)  # rows by title, as written
    passed: int = 0  # rows of people whom this kind of installation does not store


def read_organisation(
    data: bytes,
    today: date,
    kind: MemberKind | None = None,
    *,
    officers: bool = False,
    answers: Mapping[str, OfficeAnswer] | None = None,
    cell_name: str = "",
) -> Organisation:
    """Parses an organisation's list, keeping its officers if `officers`, else its members.

    Members whose rows name no cell belong to `cell_name`, if it is given.
    """
    try:
        tables, unread_sheets = _tables(sheets_of_file(data, LIMITS))
    except UnreadableSheet as error:
        return _refusal(str(error))
    reading = _Reading(today, kind, officers, answers or {}, cell_name)
    sheets_are_units = sum(party_cells.may_name_a_cell(table.sheet) for table in tables) > 1
    for table in tables:
        reading.read(table, PlaceTracker(table, sheets_are_units=sheets_are_units))
    listing = reading.listing
    if reading.has_row_without_cell and not any(place.cell for place in listing.places):
        return replace(_refusal("names_no_cell"), asks_cell=True)
    if unread_sheets:
        listing.notes.append(
            say("list.sheets_passed", sheets=shorten(", ".join(unread_sheets), 300))
        )
    listing.notes = list(dict.fromkeys(listing.notes))[:20]
    if not officers:
        reading.refuse_oversized_cells()
    return listing if listing.places or listing.people or listing.findings else _refusal("empty")


def _tables(sheets: list[Sheet]) -> tuple[list[Table], list[str]]:
    """Returns the member tables and the names of the other sheets. Raises UnreadableSheet."""
    sizes = [len(sheet.rows) for sheet in sheets]
    is_delimited = any(sheet.delimited for sheet in sheets)
    row_count = max(sizes) if is_delimited else sum(sizes)
    if len(sheets) > MAX_SHEETS or row_count > MAX_ROWS:
        raise UnreadableSheet("too_large")
    tables = []
    unread_sheets = []
    for sheet in sheets:
        table = find_table(sheet)
        if table is not None:
            tables.append(table)
        elif sheet.rows and sheet.name:
            unread_sheets.append(sheet.name)
    if not tables:
        if is_undecoded(opening_texts(sheets)):
            raise UnreadableSheet("letters_lost")
        raise UnreadableSheet("no_header" if any(sizes) else "empty")
    if is_delimited:
        return [max(tables, key=lambda table: (len(table.fields), len(table.rows)))], []
    return tables, unread_sheets


def _refusal(code: str) -> Organisation:
    limits = {"mb": MAX_FILE // MB, "sheets": MAX_SHEETS, "rows": f"{MAX_ROWS:,}".replace(",", ".")}
    has_own_text = code in ("too_large", "no_header", "not_a_table", "names_no_cell")
    text = say(f"list.{code}", **limits) if has_own_text else say(f"csv.{code}")
    return Organisation(findings=[Finding("error", Source(), text)])


class _Reading:
    def __init__(
        self,
        today: date,
        kind: MemberKind | None,
        officers: bool,
        answers: Mapping[str, OfficeAnswer],
        cell_name: str,
    ) -> None:
        self.listing = Organisation()
        self.has_row_without_cell = False
        self._cell = Unit(party_cells.key_of(cell_name), cell_name) if cell_name else None
        self._today = today
        self._kind = kind
        self._officers = officers
        self._answers = answers  # by unclear title
        self._owners: dict[str, Place] = {}  # by code
        self._first: dict[Place, Place] = {}  # as it was first written

    def read(self, table: Table, tracker: PlaceTracker) -> None:
        listing = self.listing
        sheet = shorten(table.sheet, 40)
        if table.twice:
            text = say("csv.column_twice", column=shorten(table.twice, 40))
            listing.findings.append(Finding("error", Source(sheet), text))
            return
        reader = TableReader(table, self._today, self._kind)
        section: MemberKind | None = None
        for row in map(with_name, table.rows):
            source = Source(sheet, row.line, shorten(row.cells["name"], 80))
            previous_place = tracker.place
            if _is_person(row, table):
                place = tracker.follow_person(row)
                if previous_place.cell is not None and place != previous_place:
                    section = None
                if self._cell and place.cell is None:
                    place = replace(place, cell=self._cell)
                self._add_place(place, row, source)
                self._add_person(reader, row, source, place, section)
            elif not _repeats_header(row) and tracker.follow_heading(row):
                section = None
                self._add_place(tracker.place, row, source)
            else:
                text = " ".join(" ".join((*row.cells.values(), *row.others)).split())
                section = section_after(row, section)
                text = say("list.row_passed", text=shorten(text, 60))
                listing.findings.append(Finding("note", replace(source, name=""), text))
        listing.notes += [*reader.guesses(), *reader.passed_over()]
        listing.asks_kind |= reader.asks_kind

    def refuse(self, source: Source, code: str, /, **words: object) -> None:
        self.listing.findings.append(Finding("error", source, say(f"list.{code}", **words)))

    def refuse_oversized_cells(self) -> None:
        member_counts = Counter(person.place for person in self.listing.people)
        for place, member_count in member_counts.items():
            if member_count > MAX_CELL:
                source = self.listing.places[place]
                self.refuse(source, "cell_too_large", place=str(place), most=MAX_CELL)

    def _add_place(self, place: Place, row: Row, source: Source) -> None:
        commune = Place(place.commune)
        base = Place(place.commune, place.base)
        for level in (commune, base, place):
            if level not in self.listing.places and level != Place():
                self._add_level(level, source)
        first_spelling = self._first.setdefault(place, place)
        if are_namesakes(first_spelling.cell, place.cell) or are_namesakes(
            first_spelling.commune, place.commune
        ):
            self.refuse(source, "alike", one=str(first_spelling), other=str(place))
        for column, level in (("commune_code", commune), ("base_code", base), ("code", place)):
            text = row.cells.get(column, "")
            is_level_named = place.base if column == "base_code" else level != Place()
            if is_level_named and text and text != self.listing.codes.get(level) and text != "nt":
                self._add_code(level, text, source)

    def _add_level(self, level: Place, source: Source) -> None:
        """Records a commune, committee or cell when it first occurs, and checks its name."""
        self.listing.places[level] = replace(source, name="")
        if is_lossy([str(level)]):
            self.listing.findings.append(Finding("error", source, say("csv.letters_lost")))
        unit = level.cell or level.base or level.commune
        if unit and _FORMULA_ERROR.search(unit.name):
            self.refuse(source, "formula_error", value=shorten(unit.name, 40))

    def _add_code(self, place: Place, text: str, source: Source) -> None:
        if lists_cells.has_no_phone(text):
            return
        if (code := normalise_code(text)) is None:
            self.refuse(source, "bad_code", value=shorten(text, 40))
        elif (other := self._owners.setdefault(code, place)) != place:
            self.refuse(source, "code_twice", value=code, other=str(other))
        elif (first := self.listing.codes.setdefault(place, code)) != code:
            self.refuse(source, "two_codes", place=str(place), one=first, other=code)

    def _add_person(
        self, reader: TableReader, row: Row, source: Source, place: Place, kind: MemberKind | None
    ) -> None:
        listing = self.listing
        office_text = row.cells.get("office", "")[:MAX_TEXT_LENGTH]
        offices = offices_in(office_text)
        is_only_officer = _is_only_officer(row, place, offices)
        has_left = not lists_cells.has_no_phone(row.cells.get("left", ""))
        if place.cell is None and not self._officers and "officer" not in offices:
            self.has_row_without_cell = True
        if self._officers:
            if has_left or not (is_only_officer or "officer" in offices):
                listing.passed += 1
                return
            place = Place(place.commune, place.base)
            offices = frozenset(["officer"])
        elif is_only_officer:
            listing.passed += 1
            return
        elif place.cell is None:
            self.refuse(source, "no_cell")
            return
        if self._officers or has_left:  # their standing does not matter
            cells = {key: row.cells.get(key, "") for key in ("name", "phone", "email")}
            row = Row(row.line, cells | {"kind": "ct"}, (), row.beyond)
        member = self._read_member(reader, row, source, kind)
        if member is None:
            return
        office = self._highest_office(offices)
        if "unclear" in offices and office != "secretary" and not has_left:
            office = self._answer_for(one_line(office_text), source)
        person = Person(
            source=source,
            place=place,
            name=member.name,
            phone=member.phone,
            email=member.email or "",
            office=office,
            has_left=has_left,
            details=_member_details(member),
        )
        listing.people.append(person)

    def _read_member(
        self, reader: TableReader, row: Row, source: Source, kind: MemberKind | None
    ) -> MemberBody | None:
        """Parses a person's row and records its errors and notes. Returns None if it is invalid."""
        parsed_line = reader.line(row, kind)
        errors = [say("csv.letters_lost")] if is_lossy([source.name]) else parsed_line.errors
        self.listing.findings += [Finding("error", source, text) for text in errors]
        self.listing.findings += [Finding("note", source, text) for text in parsed_line.notes]
        return parsed_line.member

    def _highest_office(self, offices: Collection[str]) -> Office:
        """Returns the highest of the offices that this kind of import stores."""
        stored_offices: tuple[Office, ...] = (
            ("officer",) if self._officers else ("secretary", "deputy")
        )
        return next((name for name in stored_offices if name in offices), "")

    def _answer_for(self, title: str, source: Source) -> Office:
        """Returns the importer's answer for an unclear title; without one, records the question."""
        if answer := self._answers.get(title):
            return "" if answer == "none" else answer
        self.listing.unclear_offices[title] += 1
        text = say("list.office_unclear", title=shorten(title, 60))
        self.listing.findings.append(Finding("skipped", source, text))
        return "unclear"


def _is_only_officer(row: Row, place: Place, offices: Collection[str]) -> bool:
    """Returns whether a row lists a person for their office only, not as a member of a cell."""
    if "officer" in offices:
        has_blank_cell_column = row.cells.get("party_cell") == ""
        return place.cell is None or has_blank_cell_column
    return bool(row.cells.get("office")) and place.cell is None


def _member_details(member: MemberBody) -> dict[str, object]:
    """Returns the fields that the list gives for a member, other than name, phone and e-mail."""
    details = member.model_dump(
        mode="python", exclude_unset=True, exclude={"name", "phone", "email"}
    )
    if "circumstance" in details:
        details["circumstance"] = member.circumstance.value
    return details


def _is_person(row: Row, table: Table) -> bool:
    """Returns whether a row is a person rather than a heading, a total or a signature line."""
    name = row.cells["name"]
    if not lists_cells.phones(row.cells.get("phone", "")):
        if not name or _names_a_body(name):
            return fold_for_matching(row.cells.get("kind", "")) in lists_cells.KINDS
        if offices_in(row.cells.get("office", "")[:MAX_TEXT_LENGTH]) - {"unclear"}:
            row = replace(row, cells={**row.cells, "office": "x"})
    return is_person(row, table)


def _repeats_header(row: Row) -> bool:
    """Returns whether the row repeats the header, as in lists that were pasted together."""
    titled = any(row.cells.get(column) for column in ("commune", "base", "party_cell"))
    return titled and field_of(row.cells["name"][:MAX_TEXT_LENGTH]) in ("name", "family", "given")


def _names_a_body(name: str) -> bool:
    """Returns whether the name is that of a body or cell. “Xa” without diacritics is a surname."""
    folded_name = fold_for_matching(name[:MAX_TEXT_LENGTH])
    committee = re.match(r"(\w{1,4} )?(dang (bo|uy)|(cac |khoi )?chi bo) ", folded_name)
    return bool(committee or re.match(r"(\S{1,5} )?(xã|phường|đặc khu) ", name[:20], re.I))
