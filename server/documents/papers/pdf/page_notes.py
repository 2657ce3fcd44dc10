"""Separates the footnotes of a PDF page from its text.

Positions are in points from the upper left corner of the page, so a larger baseline is lower.
"""

import re
import unicodedata
from dataclasses import dataclass, replace

from server.documents.papers.pdf.page_words import Line, Page, Rule, Word, lines_of

# These sizes and distances are in points.
MAX_LARGER_FONT_BELOW = 1.5  # no line below a footnote has a font that is larger by more than this
MIN_LARGER_BODY_FONT = 1  # a line is body text if its font exceeds the footnote's by more
MIN_SEPARATOR_LENGTH = 60
MAX_SEPARATOR_INDENT = 20
MIN_GAP_BELOW_TABLE = 4
MAX_UNDERLINE_DEPTH = 3

# A mark is the raised number in the text; the footnote itself begins with the same number.
_MARK = re.compile(r"[⁽\[]?([⁰¹²³⁴-⁹]{1,3})[⁾\]]?")
# The number that begins a footnote may be raised ("¹", "⁽¹⁾"). In plain digits it must be the whole
# word ("1", "1)", "[1]") or run into a capital letter ("1Theo"), so "1." and "15kg" do not match.
_NUMBER = re.compile(r"[(\[⁽]?([⁰¹²³⁴-⁹]{1,3}|\d{1,3}(?=[)\]]?$|[A-ZĐ]))[.)\]⁾]?")
_UNIT = re.compile(r"(?<![^\W\d])[kcdm]?m[²³]")  # "m²" only looks like a mark


@dataclass(slots=True)
class Note:
    label: str  # "[1]"; empty for the rest of a note that began on the previous page
    words: list[Word]


def take_out_notes(page: Page) -> tuple[Page, list[Note]]:
    """Takes the footnotes out of a page, and rewrites their raised marks in the text as "[1]".

    It changes the given page: the marks are rewritten in its words, and the boxes of the footnotes'
    numbers are added to `page.omitted`. Only the returned page lacks the footnotes' words.
    """
    lines = list(lines_of(page.words))
    marks = _marks_by_label(lines)
    note_numbers = {
        line: number for line in lines if (number := _note_number(line, marks, lines, page))
    }
    if not note_numbers:
        return page, []
    first_line = min(note_numbers, key=lambda line: line.baseline)
    notes_top = (
        _separator_position(first_line, lines, page) or first_line.baseline - first_line.size
    )
    note_lines = [line for line in lines if line.baseline > notes_top]

    notes = [Note("", [])]
    for line in note_lines:
        first_word, *other_words = line.words
        number = note_numbers.get(line)
        if number and (label := _label(number)) in marks:
            _rewrite_mark(marks.pop(label), label)
            page.omitted.append(first_word.box)
            notes.append(Note(label, []))
            first_word = replace(first_word, text=first_word.text[number.end() :])
        notes[-1].words += [first_word, *other_words]

    note_words = {word for line in note_lines for word in line.words}
    body_words = [word for word in page.words if word not in note_words]
    return replace(page, words=body_words), [note for note in notes if note.words]


def _marks_by_label(lines: list[Line]) -> dict[str, Word]:
    """The first word that carries each mark. A unit such as "m²" gives way to a later word."""
    marks: dict[str, Word] = {}
    for line in lines:
        for word in line.words:
            # A raised number at the very start of a line begins a footnote, and is not a mark.
            search_start = 1 if word is line.words[0] else 0
            for label in map(_label, _MARK.finditer(word.text, search_start)):
                if label not in marks or _UNIT.search(marks[label].text):
                    marks[label] = word
    return marks


def _rewrite_mark(word: Word, label: str) -> None:
    mark = next(match for match in _MARK.finditer(word.text) if _label(match) == label)
    word.text = word.text[: mark.start()] + label + word.text[mark.end() :]


def _label(number: re.Match[str]) -> str:
    return f"[{unicodedata.normalize('NFKC', number[1])}]"


def _note_number(
    line: Line, marks: dict[str, Word], lines: list[Line], page: Page
) -> re.Match[str] | None:
    """The number with which the line begins, if the line is the first of a footnote."""
    number = _NUMBER.match(line.words[0].text)
    if not number:
        return None
    mark = marks.get(_label(number))
    if not mark or mark.baseline >= line.baseline:
        return None
    lines_below = (other for other in lines if other.baseline > line.baseline)
    if any(other.size > line.size + MAX_LARGER_FONT_BELOW for other in lines_below):
        return None
    is_raised = not number[1].isascii()
    return number if _separator_position(line, lines, page) or is_raised else None


def _separator_position(note: Line, lines: list[Line], page: Page) -> float | None:
    """Returns how far down the page the rule over the footnotes is, or None if there is none.

    Underlines and the borders of tables do not count as such a rule.
    """
    body_baselines = [
        line.baseline
        for line in lines
        if line.size > note.size + MIN_LARGER_BODY_FONT and line.baseline < note.baseline
    ]
    table_bottoms = [rule.end + MIN_GAP_BELOW_TABLE for rule in page.vertical]
    body_bottom = max([*body_baselines, *table_bottoms, page.height / 3])
    max_start = min(line.left for line in lines) + MAX_SEPARATOR_INDENT
    rule_positions = [
        rule.at
        for rule in page.horizontal
        if rule.start < max_start
        and rule.end - rule.start > MIN_SEPARATOR_LENGTH
        and not _touches_text(rule, lines)
    ]
    positions_above_note = (y for y in rule_positions if body_bottom < y < note.baseline)
    return max(positions_above_note, default=None)


def _touches_text(rule: Rule, lines: list[Line]) -> bool:
    return any(-line.size / 2 < rule.at - line.baseline < MAX_UNDERLINE_DEPTH for line in lines)
