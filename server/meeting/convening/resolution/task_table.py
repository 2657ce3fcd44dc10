"""Reads a resolution's table of tasks: what, who and by when.

Whatever names no single member or no single day stays in the task's text, for a person to settle.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from server.base.names import canonical_spelling, fold_for_matching
from server.base.texts import say
from server.base.user_text import one_line
from server.meeting.convening.resolution.blocks import Table

# Column headings, folded, in the order in which they are tried.
_COLUMNS = {
    "ordinal": re.compile(r"(s?tt|so tt|so thu tu)$"),
    "result": re.compile(r"(ket qua thuc hien|tinh trang|danh gia)"),
    "due": re.compile(r"(thoi (han|gian)|han\b|ngay (hoan thanh|xong)|hoan thanh|tien do)"),
    "person": re.compile(
        r"(?!.*phoi hop)(nguoi|ho (va )?ten|dang vien|dong chi|phu trach|chu tri|giao cho"
        r"|(don vi|ca nhan|bo phan)\b|(phan cong )?thuc hien$|phan cong$)"
    ),
    "text": re.compile(r"(noi dung|nhiem vu|cong viec|viec|ten (cong viec|nhiem vu))"),
}
_ADDRESS = re.compile(r"(giao )?(đồng chí|đ/c|đ\.c|đc)\b[.:]?\s*", re.I)
_AFTER_NAME = re.compile(r"\s*[,(]|\s[-–]\s")
_DAY = re.compile(
    r"(?:(?:hoàn thành|xong|chậm nhất|trước|đến|hết|vào|ngày)\s+)*"
    r"(?:(?P<iso>\d{4}-\d\d-\d\d)"
    r"|(?P<day>\d{1,2})(?:\s?[/.-]\s?| tháng )(?P<month>\d{1,2})"
    r"(?:(?:\s?[/.-]\s?|,? năm )(?P<year>\d{4}))?)\.?",
    re.I,
)
NEAR = timedelta(days=183)  # a day without a year is taken only this soon after the session


@dataclass(frozen=True, slots=True)
class TaskRow:
    text: str
    person: str | None  # a key of the roster
    due: date | None
    notes: tuple[str, ...]  # what to check, as sentences


def read_tasks(table: Table, roster: Mapping[str, str], today: date) -> list[TaskRow] | None:
    """Parses a table into tasks with assignee and deadline; None if it is no task table."""
    headings = [one_line(cell) for cell in table.rows[0]]
    kinds = [_column_kind(heading) for heading in headings]
    rows = [[one_line(cell) for cell in row] for row in table.rows[1:] if any(row)]
    if "text" not in kinds or "person" not in kinds or "result" in kinds or not rows:
        return None
    if any(len(row) != len(kinds) for row in rows):  # merged cells: columns are not certain
        return None
    return [_task(headings, kinds, row, roster, today) for row in rows]


def _column_kind(heading: str) -> str:
    folded = fold_for_matching(heading)
    return next((kind for kind, pattern in _COLUMNS.items() if pattern.match(folded)), "")


def _task(
    headings: list[str], kinds: list[str], row: list[str], roster: Mapping[str, str], today: date
) -> TaskRow:
    used = {
        kind: kinds.index(kind) for kind in ("ordinal", "text", "person", "due") if kind in kinds
    }
    what, who, when = (
        row[used[kind]] if kind in used else "" for kind in ("text", "person", "due")
    )
    notes = []
    name, *more = _AFTER_NAME.split(_without_address(who), maxsplit=1)
    matches = _members_named(name, roster)
    person = matches[0] if len(matches) == 1 and not _names_somebody(more, roster) else None
    if person is None and who:
        notes.append(say(f"draft_import.{'several' if matches else 'nobody'}", who=who))
    elif person and canonical_spelling(name) != canonical_spelling(roster[person]):
        notes.append(say("draft_import.taken_for", who=who, name=roster[person]))
    if person is None or more:
        del used["person"]
    due = _day(when, today)
    if due is None and when:
        notes.append(say("draft_import.no_day", when=when))
        del used["due"]
    elif due and str(due.year) not in when:
        notes.append(say("draft_import.year", when=when, day=f"{due:%d/%m/%Y}"))
    rest = "; ".join(
        f"{heading}: {cell}" if heading else cell
        for at, (heading, cell) in enumerate(zip(headings, row, strict=True))
        if cell and at not in used.values()
    )
    return TaskRow(f"{what} ({rest})" if what and rest else what or rest, person, due, tuple(notes))


def _without_address(who: str) -> str:
    address = _ADDRESS.match(who)
    return who[address.end() if address else 0 :].rstrip(".")


def _members_named(name: str, roster: Mapping[str, str]) -> list[str]:
    """Returns the ids of the members whose name is, or ends with, `name`."""
    wanted = f" {canonical_spelling(name)}"
    return [id_ for id_, full in roster.items() if f" {canonical_spelling(full)}".endswith(wanted)]


def _names_somebody(texts: Sequence[str], roster: Mapping[str, str]) -> bool:
    """Returns whether the words after an assignee's name may name a second person, not a title."""
    words = {canonical_spelling(word) for text in texts for word in re.findall(r"\w+", text)}
    given_names = {canonical_spelling(name).rpartition(" ")[2] for name in roster.values()}
    return bool(words & given_names) or any(map(_ADDRESS.search, texts))


def _day(text: str, today: date) -> date | None:
    match = _DAY.fullmatch(text)
    if match is None:
        return None
    try:
        if match["iso"]:
            return date.fromisoformat(match["iso"])
        month, day = int(match["month"]), int(match["day"])
        if match["year"]:
            return date(int(match["year"]), month, day)
        due = date(today.year + ((month, day) < (today.month, today.day)), month, day)
    except ValueError:
        return None
    return due if due - today <= NEAR else None
