"""Normalises and shortens text that users enter, much of it pasted from Word or Excel.

The committee replays logged text through these functions. So whatever they return, in this
release or an earlier one, must pass through them unchanged.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import groupby
from typing import Annotated

from pydantic import ValidatorFunctionWrapHandler, WrapValidator

from server.base.names import normalized
from server.base.symbol_fonts import BULLETS, SIGNS, UNREADABLE

_WORD_HYPHENS = str.maketrans({"\x1e": "-", "\x1f": None})  # non-breaking, optional
_SYMBOL_BULLET = re.compile(rf"^\s*[{BULLETS}](?!\d)")
# Word's bullet of the second level. Before a single space, "o" is a word: aunt.
_SECOND_BULLET = re.compile(r"^\s*o(?:\t(?!.*\t)|[ \xa0]{2})(?=\s*\S)")
_BULLET = r"[-–—−•*+·▪■●○◦◆❖►➢➤]"
_ROMAN = r"(?=[IVX])X{0,2}(?:IX|IV|V?I{0,3})"
_ARABIC = r"\d{1,2}(?:\.\d{1,2})*"
_ORDINAL = rf"(?i:(?:số\s)?{_ARABIC}[a-z]?|thứ\s(?:\d\d?|nhất|hai|ba|tư|năm|sáu|bảy|tám|chín))"
_LETTER = r"[^\W\d_]"
# A year, a decimal, a date, a range, a signed number or an initial is no list mark.
_LIST_MARK = re.compile(
    rf"""(?:
        {_ARABIC}(?:\.?\)|\.[/-]?)\s+                         # 2.  1.2.  3)  4./
      | {_ARABIC}(?:\.?\)|\.[/-]?|\s?[/:–-])\s*(?={_LETTER}{{2}}|[“"ÝYỞ])  # 3.Đảng  2/ Thông
      | \d{{1,2}}/\s+(?=\d+\s+{_LETTER})(?!\d{{1,2}}\s+năm)   # 2/ 30 hộ
      | (?:{_ROMAN}\.|(?:{_ROMAN}|[A-EĐ])(?:[)/]|\s?[–-]))\s+(?!\w\.)  # IV.  IV-  B)
      | {_ROMAN}[.)/–-](?={_LETTER}{{2}})(?<![VX][.–-])       # II.Đảng
      | [a-zđ](?:\)|[./]\s)\s*                                # b)  c.
      | \((?:\d{{1,2}}|[a-zđ])\)\s*                           # (1)
      | (?i:mục|nội\ dung|phần)\ (?:{_ORDINAL}|{_ROMAN})\s?[.:)/–—-](?!\d)\s*  # Mục 2:
      | {_BULLET}(?:\s+|(?={_LETTER}))
    )(?=\S)""",
    re.VERBOSE,
)
_MARK_BEFORE_TAB = re.compile(
    rf"(?:{_ARABIC}[.)/]|\d\.\d|[IVX]+[.)/-]|[a-zđA-ZĐ][.)/]|\(\w{{1,2}}\)|[^\w\s]|.*:) *"
)
_JOINERS_AND_TAGS = r"\u200c\u200d\U000e0020-\U000e007f"
_JOINING = re.compile(f"[{_JOINERS_AND_TAGS}]")
# Group 1 is what stays: a region's flag, or one joiner after an emoji or a letter of a script
# that needs it, such as Arabic or Khmer.
_JOINED_OR_STRAY = re.compile(
    r"(\U0001f3f4[\U000e0030-\U000e007a]{3,7}\U000e007f"
    r"|[\u0600-\u1cff\u2190-\u2bff\ufe0f\U0001f000-\U0001faff][\u200c\u200d])"
    f"|[{_JOINERS_AND_TAGS}]"
)
_BLANK_LINES = re.compile(r"\n{3,}")
MARK = "…"


def one_line(text: str) -> str:
    """Normalises text to one line: NFC, single spaces, no control or invisible characters.

    A soft hyphen would split its word on display. Table cells are separated by bars.
    """
    lines = _lines(text)
    if sum(line.count("\t") for line in lines) > 1:
        return _clean_line(" ".join(_replace_tabs(lines)))
    return _clean_line(" ".join(lines))


def paragraphs(text: str) -> str:
    """Normalises text like `one_line`, but keeps the line breaks."""
    return _paragraphs(text, _clean_line)


def screen_text(text: str) -> str:
    """Normalises multi-line text but keeps joiners in emoji and scripts. Not for print."""
    return _paragraphs(text, _clean_line_keeping_joiners)


def without_number(title: str) -> str:
    """Strips a heading's numbers ("2.", "Mục 2:") and bullets, and a final comma or semicolon."""
    start = 0
    while mark := _LIST_MARK.match(title, start):
        start = mark.end()
    return re.sub(r"(?<=[^\s;,]) ?[;,]$", "", title[start:])


def _paragraphs(text: str, clean_line: Callable[[str], str]) -> str:
    return _BLANK_LINES.sub("\n\n", "\n".join(map(clean_line, _replace_tabs(_lines(text))))).strip()


def _lines(text: str) -> list[str]:
    lines = text.translate(_WORD_HYPHENS).splitlines()
    return [_SECOND_BULLET.sub("+ ", _SYMBOL_BULLET.sub("- ", line)) for line in lines]


def _replace_tabs(lines: list[str]) -> Iterator[str]:
    """Replaces tabs with bars in lines that form a table, and with spaces elsewhere."""
    for _, group in groupby(lines, lambda line: line.count("\t")):
        rows = [line.split("\t") for line in group]
        separator = " | " if any(map(_is_row, rows)) else " "
        yield from (separator.join(cells) for cells in rows)


def _is_row(cells: list[str]) -> bool:
    """Returns whether tab-separated parts are a table row, not an indent, list item or label."""
    filled_cells = [cell.strip() for cell in cells if cell.strip()]
    return len(filled_cells) > 2 or (
        len(filled_cells) == 2 and not _MARK_BEFORE_TAB.fullmatch(filled_cells[0])
    )


def _clean_line(text: str) -> str:
    return " ".join(normalized("NFC", "".join(map(_visible_char, text))).split())


def _clean_line_keeping_joiners(text: str) -> str:
    text = "".join(char if _JOINING.match(char) else _visible_char(char) for char in text)
    while True:  # composing may put another character before a joiner
        cleaned_text = " ".join(normalized("NFC", _JOINED_OR_STRAY.sub(r"\1", text)).split())
        if cleaned_text == text:
            return text
        text = cleaned_text


def _visible_char(char: str) -> str:
    category = unicodedata.category(char)
    is_noncharacter = ord(char) & 0xFFFE == 0xFFFE  # such as U+FFFF, which XML does not allow
    if category in ("Co", "Cs") or is_noncharacter:  # private use, or a lone surrogate
        return SIGNS.get(char, UNREADABLE)
    if category == "Cf":  # an invisible formatting character
        return ""
    if category == "Cc":  # a control character
        return " "
    # A character that this Python does not know yet, such as a new emoji, stays.
    return char


def _validator(tidy: Callable[[str], str]) -> WrapValidator:
    def validate(value: object, check: ValidatorFunctionWrapHandler) -> str:
        raw_text = check(value)
        text = tidy(raw_text)
        if len(text) > len(raw_text):
            check(text)  # a replay would refuse logged text that is longer than the field allows
        return text

    return WrapValidator(validate)


OneLine = Annotated[str, _validator(one_line)]
Paragraphs = Annotated[str, _validator(paragraphs)]
ScreenText = Annotated[str, _validator(screen_text)]


def shorten(text: str, limit: int, keep_end: int = 0) -> str:
    """Truncates text with an ellipsis, keeping up to `keep_end` of its final characters.

    The cut falls between words, unless that would lose more than half of a side.
    """
    if len(text) <= limit:
        return text
    head_length = limit - len(MARK) - keep_end
    tail_start = len(text) - keep_end
    if (space := text.rfind(" ", head_length // 2, head_length + 1)) > 0:
        head_length = space
    while head_length > 0 and unicodedata.combining(text[head_length]):
        head_length -= 1
    if (space := text.find(" ", tail_start - 1, tail_start + keep_end // 2)) > 0:
        tail_start = space
    while tail_start < len(text) and unicodedata.combining(text[tail_start]):
        tail_start += 1
    head = text[:head_length].rstrip(" ,;")
    tail = text[tail_start:]
    if len(head + MARK + tail) > limit:
        tail = tail[1:]  # the space before its first word
    return head + MARK + tail


def shorten_name(name: str, limit: int) -> str:
    """Shortens a name in the middle, because names of related files differ at the end."""
    return shorten(name, limit, keep_end=limit // 3)


def shorten_list(names: Sequence[str], most: int) -> str:
    return ", ".join([*names[:most], "…"] if names[most:] else names)


def distinct_name(name: str, taken: Iterable[str], limit: int) -> str:
    """Shortens a name and appends (2), (3) and so on while it is taken, ignoring case."""
    taken_names = {other.casefold() for other in taken}
    candidate = shorten_name(name, limit)
    number = 1
    while candidate.casefold() in taken_names:
        number += 1
        candidate = shorten_name(f"{name} ({number})", limit)
    return candidate
