"""Finds the remarks in and below a member table. They name neither people nor Party cells."""

import re
from collections.abc import Iterable, Sequence

from server.accounts.people.lists import cells as lists_cells
from server.base.names import fold_for_matching, normalized

_LABEL = re.compile(r"\W*(ghi ch[úu]|l[ưu]u [ýy]|chú (ý|thích|giải)|nguồn|nơi nhận)\s*(:|$)", re.I)
_FOOTNOTE_MARK = re.compile(r"\(?\*")
_WORDS_IN_A_NAME = range(2, 7)


def lines_of_remarks(rows: Iterable[tuple[int, Sequence[str]]]) -> set[int]:
    """Returns the lines of remarks. Each runs from its label to the next row with a person."""
    lines = set[int]()
    is_in_remark = False
    for line, row in rows:
        is_in_remark = _opens_remark(row) or (is_in_remark and not _may_be_person(row))
        if is_in_remark:
            lines.add(line)
    return lines


def _opens_remark(row: Sequence[str]) -> bool:
    first_text = normalized("NFC", next(filter(None, row), ""))
    if _LABEL.match(first_text):
        return not _has_member_data(row)
    has_later_label = any(_LABEL.match(text) for text in row if text.endswith(":"))
    is_marked = has_later_label or bool(_FOOTNOTE_MARK.match(first_text))
    return is_marked and not _may_be_person(row)


def _may_be_person(row: Sequence[str]) -> bool:
    return _has_member_data(row) or any(map(_looks_like_name, row))


def _has_member_data(row: Sequence[str]) -> bool:
    return any(
        fold_for_matching(text) in lists_cells.KINDS or lists_cells.phones(text)
        for text in row
        if len(text.split()) <= max(_WORDS_IN_A_NAME)
    )


def _looks_like_name(text: str) -> bool:
    words = normalized("NFC", text).strip("* ").split()
    is_capitalised = all(word.isalpha() and word[0].isupper() for word in words)
    return is_capitalised and len(words) in _WORDS_IN_A_NAME
