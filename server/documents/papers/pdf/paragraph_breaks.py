"""Decides at which lines of a PDF page a new paragraph begins. Pure.

A tagged PDF says which paragraph a word belongs to. In any other, the breaks are inferred from
spacing, indents, punctuation and list labels. Distances are in ems (multiples of the font size)
unless a name says otherwise.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise
from statistics import median

from server.documents.papers.pdf.page_words import Line
from server.documents.papers.structure import label_of

SENTENCE_ENDS = (".", ":", ";", "!", "?", "…", ".”", ".)", "./.")
SMALL_PRINT_POINTS = 8.5  # the size of stamps, which do not count towards the usual font size
LINES_PER_OUTLIER = 12  # one line in so many may be a stamp or a note outside the margins
# Only a step between these two is taken for the spacing of consecutive lines.
MIN_LEADING = 0.8
MAX_LEADING = 2.6
DEFAULT_LEADING = 1.2
MIN_CENTRED_INDENT = 0.5
MAX_CENTRED_ASYMMETRY = 1.6  # the difference between the space left and right of a centred line
SPARE_ROOM = 1.5  # what a line must have free, beyond the next word's width, to count as short
MAX_CLAUSE_INDENT = 5
ALIGNMENT_POINTS = 2  # lines whose left edges differ by less are aligned
# These two are multiples of the page's usual line spacing. A wide step always begins a
# paragraph, and a loose step does so together with another sign.
WIDE_STEP = 1.6
LOOSE_STEP = 1.2
# The font sizes of consecutive lines of one paragraph have a ratio between these two.
MIN_SIZE_RATIO = 0.75
MAX_SIZE_RATIO = 1.33

_ARTICLE = re.compile(r"Điều \d+[a-z]?[.:] ")
# After one of these words, a number on the next line continues the sentence: "theo khoản / 2."
_WORD_BEFORE_NUMBER = re.compile(r"(?i)\b(?:điều|khoản|điểm|mục|số|tháng|quý|tại|theo|và)$")


@dataclass(frozen=True, slots=True)
class TextColumn:
    """The margins and font size (in points) and the line spacing (in ems) of a page's text."""

    left: float
    right: float
    size: float
    leading: float

    @classmethod
    def measure(cls, lines: Sequence[Line]) -> TextColumn:
        left_edges = sorted(line.left for line in lines)
        right_edges = sorted(line.right for line in lines)
        outlier_count = len(lines) // LINES_PER_OUTLIER
        sizes = [word.size for line in lines for word in line.words]
        body_sizes = [size for size in sizes if size > SMALL_PRINT_POINTS]
        return cls(
            left=left_edges[outlier_count],
            right=right_edges[-1 - outlier_count],
            size=median(body_sizes or sizes),
            leading=_usual_leading(lines),
        )

    def is_centred(self, line: Line) -> bool:
        left_space = line.left - self.left
        right_space = self.right - line.right
        is_indented = left_space > MIN_CENTRED_INDENT * line.size
        return is_indented and abs(left_space - right_space) < MAX_CENTRED_ASYMMETRY * line.size


def _usual_leading(lines: Sequence[Line]) -> float:
    """The lower quartile of the steps between lines; the larger steps separate paragraphs."""
    steps = [(lower.baseline - upper.baseline) / upper.size for upper, lower in pairwise(lines)]
    leadings = sorted(step for step in steps if MIN_LEADING < step < MAX_LEADING)
    return leadings[len(leadings) // 4] if leadings else DEFAULT_LEADING


def has_label(text: str) -> bool:
    """Whether the text begins with a list label such as "1.", "a)" or a dash."""
    label, _level = label_of(text)
    return bool(label)


def begins_paragraph_in_cell(previous_line: Line, line: Line) -> bool:
    """In a table cell, only the PDF's tags or a label that is not a number begin a paragraph."""
    if previous_line.is_beside(line):
        return False
    if previous_line.words[-1].paragraph != line.words[0].paragraph:
        return True
    return has_label(line.text) and not line.text[0].isdigit()


def begins_paragraph(paragraph: list[Line], line: Line, column: TextColumn) -> bool:
    """Whether `line` begins a new paragraph instead of continuing `paragraph`."""
    previous_line = paragraph[-1]
    follows_short_line = _first_word_fits_above(previous_line, line, column)
    previous_tag = previous_line.words[-1].paragraph
    tag = line.words[0].paragraph
    if tag is not None and previous_tag is not None:
        return tag != previous_tag or (follows_short_line and has_label(line.text))

    changes_size = not MIN_SIZE_RATIO < line.size / previous_line.size < MAX_SIZE_RATIO
    if changes_size or _step(previous_line, line) > WIDE_STEP * column.leading:
        return True
    if _begins_list_item(paragraph, line, column) or _begins_clause(paragraph, line, column):
        return True
    changes_case = previous_line.text.isupper() != line.text.isupper()
    if changes_case and follows_short_line:
        return True
    if line.text[0].islower():
        return False
    return _is_set_apart(paragraph, line, column)


def _step(previous_line: Line, line: Line) -> float:
    """The distance between two baselines; negative if `line` stands higher on the page."""
    return (line.baseline - previous_line.baseline) / max(line.size, previous_line.size)


def _first_word_fits_above(previous_line: Line, line: Line, column: TextColumn) -> bool:
    """Whether the previous line had room for this line's first word, and so did not wrap."""
    first_word = line.words[0]
    free_width = column.right - previous_line.right
    return free_width > first_word.right - first_word.left + SPARE_ROOM * line.size


def _are_aligned(line: Line, other_line: Line) -> bool:
    return abs(line.left - other_line.left) < ALIGNMENT_POINTS


def _begins_list_item(paragraph: list[Line], line: Line, column: TextColumn) -> bool:
    """Whether the line has a label, and follows a finished line or an item with the same label."""
    if not has_label(line.text):
        return False
    first_line = paragraph[0]
    previous_line = paragraph[-1]
    repeats_label = line.words[0].text == first_line.words[0].text
    return (
        previous_line.text.endswith(SENTENCE_ENDS)
        or _first_word_fits_above(previous_line, line, column)
        or (repeats_label and _are_aligned(line, first_line))
        or previous_line.bold
        or previous_line.text.isupper()
    )


def _begins_clause(paragraph: list[Line], line: Line, column: TextColumn) -> bool:
    """Whether a numbered line begins a paragraph even after a full, unpunctuated line."""
    label, _level = label_of(line.text)
    previous_line = paragraph[-1]
    is_numbered = any(map(str.isalnum, label)) or _ARTICLE.match(line.text)
    if not is_numbered or _WORD_BEFORE_NUMBER.search(previous_line.text):
        return False
    if label == "1." and _ARTICLE.match(paragraph[0].text):
        return True
    max_indent = MAX_CLAUSE_INDENT * line.size
    if len(paragraph) > 1:
        return previous_line.left + line.size < line.left < previous_line.left + max_indent
    # A second line that is indented further than the first may be a hanging indent, so here
    # both lines must have the same indent.
    indent = line.left - column.left
    return line.size < indent < max_indent and _are_aligned(line, previous_line)


def _is_set_apart(paragraph: list[Line], line: Line, column: TextColumn) -> bool:
    """Whether position and weight show a break before a line whose own text does not."""
    previous_line = paragraph[-1]
    step = _step(previous_line, line)
    follows_sentence_end = previous_line.text.endswith(SENTENCE_ENDS)
    changes_weight = previous_line.bold != line.bold
    has_space_above = step > LOOSE_STEP * column.leading

    if step < 0:  # the line is at the top of the next column
        return follows_sentence_end or len(paragraph) == 1 or changes_weight
    if column.is_centred(previous_line) and column.is_centred(line) and not follows_sentence_end:
        return changes_weight or has_space_above
    if _first_word_fits_above(previous_line, line, column):
        return True
    # A paragraph's first line may itself be indented, so it does not show the margin.
    margin = previous_line.left if len(paragraph) > 1 else column.left
    is_indented = line.left > margin + line.size
    return (follows_sentence_end or changes_weight) and (is_indented or has_space_above)
