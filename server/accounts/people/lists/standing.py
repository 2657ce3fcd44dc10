"""Infers official or probationary membership from a list's words, marks or dates."""

from collections.abc import Iterator
from datetime import date, timedelta

from server.accounts.people.lists import cells as lists_cells
from server.accounts.people.lists.table import Row, Table
from server.accounts.people.models import MemberKind
from server.accounts.people.party_dates import PARTY_FOUNDED
from server.base.names import fold_for_matching
from server.base.texts import say
from server.base.user_text import shorten

# Probation lasts a year, and the decision may take months. If a member was admitted longer ago
# than this, the list is taken to lack their date of official membership.
PROBATION = timedelta(days=2 * 365)
_DATE_COLUMNS = {
    "dates": ("admitted_on", "official_on"),
    "probationary": ("admitted_on",),
    "official": ("official_on",),
}


class MemberKindResolver:
    def __init__(self, table: Table, today: date, unsaid: MemberKind | None) -> None:
        self._today = today
        self._default_kind = unsaid
        self._fields = table.fields
        self.asked = False  # somebody's kind is not in the list

        def has_dates(field: str, min_dates: int = 1) -> bool:
            # An entirely empty column says nothing about anybody's membership.
            values = [row.cells.get(field, "") for row in table.rows]
            return any(
                len(lists_cells.days(value)) >= min_dates
                or (min_dates == 1 and lists_cells.is_mark(value))
                for value in values
            )

        self._has_official_dates = has_dates("official")
        self._has_date_pairs = has_dates("dates", 2)

        def has_marks(field: str) -> bool:
            return any(lists_cells.is_mark(row.cells.get(field, "")) for row in table.rows)

        # If both standings are marked, a person without a mark may have either.
        self._marks_only_probation = has_marks("probationary") and not has_marks("official")
        self.by_date = self._has_official_dates or self._has_date_pairs

    def resolve(self, row: Row, section: MemberKind | None, errors: list[str]) -> MemberKind | None:
        """Returns whether the person is official or probationary; if unclear, None and an error."""
        kind_text = row.cells.get("kind", "")
        if kind_text:
            if (kind := lists_cells.KINDS.get(fold_for_matching(kind_text))) is None:
                errors.append(say("csv.bad_kind", value=shorten(kind_text, 40)))
            return kind
        kind = self._infer_kind(row, section, errors)
        if kind and _stated_kinds(row, section) - {kind}:
            errors.append(say("csv.kind_unclear"))
            return None
        return kind

    def _infer_kind(
        self, row: Row, section: MemberKind | None, errors: list[str]
    ) -> MemberKind | None:
        official_on, admitted_on = self._days(row)
        has_become_official = official_on is not None and official_on <= self._today
        if lists_cells.is_mark(row.cells.get("official", "")) or has_become_official:
            return "official"
        if lists_cells.is_mark(row.cells.get("probationary", "")) or official_on:
            return "probationary"
        has_other_source = section or self._marks_only_probation or self._default_kind
        depends_on_dates = self.by_date or not has_other_source
        if depends_on_dates and (unreadable_date := _unread_date(row)):
            self.asked |= not self.by_date
            errors.append(say("csv.bad_date", value=shorten(unreadable_date, 40)))
            return None
        if self.by_date and admitted_on:
            if self._today - admitted_on > PROBATION:
                errors.append(say("csv.official_day_missing", day=f"{admitted_on:%d/%m/%Y}"))
                return None
            return "probationary"
        if self.by_date and not {"probationary", "dates"} & self._fields:
            return "probationary"
        return self._kind_without_dates(row, section, errors)

    def _kind_without_dates(
        self, row: Row, section: MemberKind | None, errors: list[str]
    ) -> MemberKind | None:
        """Returns the kind that the section, the marks or the default give, or adds an error."""
        stated_kind = next(iter(_stated_kinds(row, section)), None)
        kind = stated_kind or ("official" if self._marks_only_probation else self._default_kind)
        if kind is None:
            self.asked = True
            errors.append(say("csv.kind_missing"))
        return kind

    def _days(self, row: Row) -> tuple[date | None, date | None]:
        """Returns the row's dates of official membership and of admission."""
        combined_dates = lists_cells.days(row.cells.get("dates", ""))
        official_days = lists_cells.days(row.cells.get("official", "")) or combined_dates[1:2]
        admission_days = lists_cells.days(row.cells.get("probationary", "")) or combined_dates[:1]
        return next(iter(official_days), None), next(iter(admission_days), None)


def _stated_kinds(row: Row, section: MemberKind | None) -> set[MemberKind]:
    """Returns what a row's section, mark and remarks say about its membership kind."""
    stated_kinds = {section} if section else set()
    remarks = set(map(fold_for_matching, row.others))
    is_marked_probationary = lists_cells.is_mark(row.cells.get("probationary", ""))
    if is_marked_probationary or remarks & {"du bi", "dang vien du bi", "dv du bi"}:
        stated_kinds.add("probationary")
    return stated_kinds


def _date_cells(*rows: Row) -> Iterator[str]:
    return (row.cells.get(column, "") for row in rows for column in _DATE_COLUMNS)


def _unread_date(row: Row) -> str:
    """Returns a value of the row that looks like a date and cannot be read as one, or ""."""
    date_texts = filter(lists_cells.written_dates, _date_cells(row))
    return next((text for text in date_texts if not lists_cells.days(text)), "")


def serial_date(table: Table) -> str:
    """Returns a date of the table that is written as a spreadsheet's day number, or ""."""
    return next(filter(lists_cells.serial_day, _date_cells(*table.rows)), "")


def month_first_date(table: Table) -> str:
    """Returns a month-first date from the table, or "". One makes all its dates ambiguous."""
    return next(filter(None, map(lists_cells.month_first, _date_cells(*table.rows))), "")


def party_dates(row: Row, today: date) -> dict[str, date] | None:
    """Returns the row's dates of admission and official membership, or None if one is invalid.

    A month or a year alone is invalid: it would give a wrong anniversary.
    """
    dates: dict[str, date] = {}
    for column, names in _DATE_COLUMNS.items():
        text = row.cells.get(column, "")
        days = lists_cells.exact_days(text)
        if len(days) < lists_cells.written_dates(text):
            return None
        dates |= dict(zip(names, days, strict=False))
    admitted_on = dates.get("admitted_on")
    official_on = dates.get("official_on")
    if official_on and official_on > today:  # the day on which probation will end
        del dates["official_on"]
    is_in_order = not (admitted_on and official_on and official_on < admitted_on)
    return (
        dates
        if is_in_order and all(PARTY_FOUNDED <= day <= today for day in dates.values())
        else None
    )
