"""Recognises the names of Party cells in a member list: in titles, headings and columns."""

import re
from collections.abc import Iterable, Sequence

from server.base.names import canonical_spelling, fold_for_matching, normalized

_CELL = r"(?:chi b[ộo]|cb)\b[\s.:]*"
_NUMBERING = r"(?:(?:[IVX]+|\d+|[A-H])\s*[.)/-]?\s+)?"
_HEADING = re.compile(
    rf"{_NUMBERING}(?:(?:danh s[áa]ch|đảng viên|đơn vị|tên)\b.{{0,60}}?\b)?({_CELL}(.+))", re.I
)
# What may follow the name in a heading: a count, a year, a term, the body above.
_TAIL = re.compile(
    r"\s*(?:\(|[,;]|[:-]\s*\d+ (?:đảng|đ/c|đồng)|\b(?:(?:năm|tháng|quý) \d|nhiệm k[ỳì]"
    r"|(?:trực )?thuộc\b|đảng bộ|tính đến)).*",
    re.I,
)
_NO_NAME = re.compile(r"$|(xac nhan|co \d|gom \d|truc thuoc)")
_PREFIX = re.compile(rf"^(?:{_CELL})?(?:(?:bản|thôn|xóm|ấp) )?(?:số )?0*", re.I)
_USUAL_SHEET = re.compile(
    r"(sheet|trang|bang|table|danh sach|ds|dang vien|dv|nam|\d)|.*(chinh thuc|du bi)"
)
_OTHER_COLUMN = re.compile(r"\b(cu|truoc|chuyen|ket nap|vao dang|gioi thieu|ghi chu|cu tru)\b")


def named_in(heading: str) -> str:
    """Returns the name of the Party cell in a title or heading, as written there, or ""."""
    match = _HEADING.fullmatch(" ".join(normalized("NFC", heading[:300]).split()))
    if match is None or _NO_NAME.match(fold_for_matching(_TAIL.sub("", match[2]))):
        return ""
    return _TAIL.sub("", match[1]).strip(" :.-–")


def last_named_in(texts: Iterable[str]) -> str:
    lines = (line for text in texts for line in text[:1000].splitlines())
    return next(filter(None, map(named_in, reversed(list(lines)))), "")


def is_column_of_cells(title: str, values: Sequence[str]) -> bool:
    """Returns whether a column with a title such as “Đơn vị” gives each member's present cell."""
    cell_name_count = sum(1 for value in values if named_in(value))
    return cell_name_count * 2 > len(values) and not _OTHER_COLUMN.search(fold_for_matching(title))


def may_name_a_cell(sheet_name: str) -> bool:
    words = fold_for_matching(sheet_name)
    return bool(words) and not _USUAL_SHEET.match(words)


def key_of(name: str) -> str:
    """Returns a key to compare cell names: “CB Nà Lầu” equals “Nà Lầu”, but not “Nà Lâu”."""
    words = " ".join(re.sub(r"[-–.:_]", " ", normalized("NFC", name)).split())
    return canonical_spelling(_PREFIX.sub("", words) or words)
