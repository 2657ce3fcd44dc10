"""A page as positioned words, from a PDF's text layer or from Tesseract's output."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import groupby
from statistics import mean, median

WIDTH = 595.0  # points: every page is measured as if it were A4
SURE_LINE, SURE_PAGE = 45, 60  # minimum mean OCR confidence; less is a stamp or handwriting


@dataclass(slots=True)
class Word:
    """A word and its position, in points from the page's upper left corner."""

    text: str
    left: float
    right: float
    baseline: float
    size: float
    bold: bool = False
    paragraph: int | None = None  # by the page's tags, in reading order
    heading: int = 0  # by the page's tags


@dataclass(frozen=True, slots=True)
class Rule:
    """A horizontal or vertical line drawn on a page, such as a table border."""

    at: float
    start: float
    end: float


@dataclass(slots=True)
class Page:
    number: int
    width: float
    height: float
    words: list[Word] = field(default_factory=list)  # in reading order, as far as it is known
    horizontal: list[Rule] = field(default_factory=list)
    vertical: list[Rule] = field(default_factory=list)
    unread: bool = False  # it shows something, but has no text that can be trusted


class Line:
    """Words on one baseline without a wide gap between them."""

    def __init__(self, words: list[Word]) -> None:
        self.words = words
        self.text = " ".join(word.text for word in words)
        self.left, self.right = words[0].left, words[-1].right
        self.middle = (self.left + self.right) / 2
        typical = sorted(words, key=lambda word: word.size)[len(words) // 2]
        self.size, self.baseline = typical.size, typical.baseline
        self.bold = all(word.bold for word in words if any(map(str.isalnum, word.text)))

    def is_beside(self, other: "Line") -> bool:
        return abs(self.baseline - other.baseline) < 0.6 * max(self.size, other.size)


def lines_of(words: Iterable[Word]) -> Iterator[Line]:
    line: list[Word] = []
    for word in words:
        if line:
            last = line[-1]
            size, gap = max(word.size, last.size), word.left - last.right
            if abs(word.baseline - last.baseline) > 0.6 * size or not -size < gap < 1.8 * size:
                yield Line(line)
                line = []
        line.append(word)
    if line:
        yield Line(line)


def recognised_page(number: int, table: str) -> Page:
    """Parses Tesseract's TSV into a page, marked unread if the confidence is low."""
    rows = [row for line in table.splitlines()[1:] if len(row := line.split("\t")) == 12]
    if not rows:
        return Page(number, WIDTH, WIDTH, unread=True)
    scale = WIDTH / int(rows[0][8])
    page = Page(number, WIDTH, int(rows[0][9]) * scale)
    words = [row for row in rows if row[0] == "5" and row[11].strip(" |_")]
    if not words or mean(float(row[10]) for row in words) < SURE_PAGE:
        page.unread = True
        return page
    # Heights vary with the tone marks, so only a line that differs much has a size of its own.
    usual = median(int(row[9]) for row in words)
    for _, group in groupby(words, lambda row: row[2:5]):
        line = list(group)
        if mean(float(row[10]) for row in line) < SURE_LINE:
            continue
        height = median(int(row[9]) for row in line)
        size = (height if height > 1.6 * usual else usual) * scale * 1.1
        baseline = median(int(row[7]) + int(row[9]) for row in line) * scale
        for row in line:
            left, width = int(row[6]) * scale, int(row[8]) * scale
            page.words.append(Word(row[11].strip(" |_"), left, left + width, baseline, size))
    return page
