"""A page as positioned words, from a PDF's text layer or from Tesseract's output."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import groupby, pairwise
from statistics import mean, median
from typing import NamedTuple

from server.accounts.people.lists.syllables import is_syllable

WIDTH = 595.0  # points: every page is measured as if its shorter side were that of A4
SURE_LINE = 45  # minimum mean OCR confidence; less is a stamp or handwriting
SURE_PAGE = 60  # likewise
# With less confidence, a Vietnamese word, or a number or anything else, is shown as a picture.
SURE_WORD = 40
SURE_OTHER = 88
_BEFORE_BLANK = re.compile(r"(?:[:/…_]|\.\.|số|ngày|tháng|năm)$", re.IGNORECASE)
_ADDRESS_REST = re.compile(r"(?!.*(?:://|@))[!-~]*(?:[a-z][/?=_&.]\w|[a-z][A-Z\d])[!-~]*")
_MISREAD_DIGIT = re.compile(r"\b(?:[A-Z]h|[lIO])\d|\d[lIO]\b|\d[lIOo]\d")  # Th10 for 7h10
_DATE_WITH_GAP = re.compile(r"ngày(?:\D{1,5}tháng.{1,5}|.{1,6}tháng\D{1,4})năm \d")


class Box(NamedTuple):
    left: float
    top: float
    right: float
    bottom: float

    @classmethod
    def around(cls, boxes: Iterable["Box"]) -> "Box":
        lefts, tops, rights, bottoms = zip(*boxes, strict=True)
        return cls(min(lefts), min(tops), max(rights), max(bottoms))

    @property
    def width(self) -> float:
        return self.right - self.left

    @property
    def height(self) -> float:
        return self.bottom - self.top

    @property
    def area(self) -> float:
        return self.width * self.height

    def grown(self, by: float) -> "Box":
        return Box(self.left - by, self.top - by, self.right + by, self.bottom + by)

    def meets(self, other: "Box", gap: float = 0) -> bool:
        level = self.top < other.bottom + gap and other.top < self.bottom + gap
        return level and self.left < other.right + gap and other.left < self.right + gap

    def holds(self, other: "Box") -> bool:
        return Box.around([self, other]) == self


def merged(boxes: Iterable[Box], gap: float) -> list[Box]:
    """Replaces boxes that are less than `gap` apart by the box around them."""
    apart: list[Box] = []
    for box in boxes:
        whole = box
        while near := [other for other in apart if whole.meets(other, gap)]:
            apart = [other for other in apart if other not in near]
            whole = Box.around([whole, *near])
        apart.append(whole)
    return apart


@dataclass(slots=True, eq=False)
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
    font: str = ""
    attached: bool = False  # no space stands before it
    struck: bool = False
    guessed: bool = False  # OCR read it with little confidence

    @property
    def box(self) -> Box:
        return Box(self.left, self.baseline - self.size, self.right, self.baseline + self.size / 4)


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
    recognised: bool = False  # read by OCR
    turn: int = 0  # degrees clockwise by which it was turned for reading
    seen: list[Word] = field(default_factory=list)  # a second reading, to check the result
    omitted: list[Box] = field(default_factory=list)  # words that were left out on purpose
    read: list[Box] = field(default_factory=list)  # the words that can be trusted
    pictures: list[Box] = field(default_factory=list)
    fills: list[Box] = field(default_factory=list)  # filled rectangles
    shapes: list[Box] = field(default_factory=list)  # with curved outlines
    plots: list[Box] = field(default_factory=list)  # sloping parts of lines, as in a chart
    areas: dict[Box, int] = field(default_factory=dict)  # that gave no text, with their checksums

    def shares(self, box: Box) -> tuple[float, float, float, float]:
        """The box as parts of the width and the height of the page, before it was turned."""
        edges = zip(box, (self.width, self.height) * 2, strict=True)
        left, top, right, bottom = (min(1, max(0, edge / size)) for edge, size in edges)
        for _ in range(self.turn // 90):
            left, top, right, bottom = top, 1 - right, bottom, 1 - left
        return round(left, 4), round(top, 4), round(right, 4), round(bottom, 4)


class Line:
    """Words on one baseline without a wide gap between them."""

    def __init__(self, words: list[Word]) -> None:
        self.words = words
        self.text = " ".join(word.text for word in words)
        self.left, self.right = words[0].left, words[-1].right
        self.middle = (self.left + self.right) / 2
        typical = sorted(words, key=lambda word: word.size)[len(words) // 2]
        self.size = typical.size
        self.baseline = typical.baseline
        self.bold = all(word.bold for word in words if any(map(str.isalnum, word.text)))

    @property
    def box(self) -> Box:
        return Box(self.left, self.baseline - self.size, self.right, self.baseline + self.size / 4)

    def is_beside(self, other: "Line") -> bool:
        return abs(self.baseline - other.baseline) < 0.6 * max(self.size, other.size)


def lines_of(words: Iterable[Word], widest_gap: float = 1.8) -> Iterator[Line]:
    line: list[Word] = []
    for word in words:
        if line:
            last = line[-1]
            size = max(word.size, last.size)
            gap = word.left - last.right
            motto = word.text in ("CỘNG", "ĐẢNG")  # a letterhead's right half
            widest = min(0.8, widest_gap) if motto else widest_gap
            if abs(word.baseline - last.baseline) > 0.6 * size or not -1 < gap / size < widest:
                yield Line(line)
                line = []
        line.append(word)
    if line:
        yield Line(line)


def wrapped_addresses(lines: Iterable[Line]) -> dict[Word, Word]:
    """Maps each part of a web address that ends a line to the part that begins the next."""
    rests: dict[Word, Word] = {}
    for line, below in pairwise(lines):
        end = line.words[-1]
        rest = below.words[0]
        address = "://" in end.text or end in rests.values()
        if address and not line.is_beside(below) and _ADDRESS_REST.fullmatch(rest.text[:200]):
            rests[end] = rest
    return rests


def in_blanks(words: list[Word], page: Page) -> list[Word]:
    """Moves words that were added to a finished page, such as its date, into their line."""
    lines: list[list[Word]] = []
    for line in lines_of(words):
        level = [n for n in lines if abs(n[0].baseline - line.baseline) < 0.6 * line.size]
        borders = [r.at for r in page.vertical if r.start < line.baseline < r.end] if level else []
        numbers = all(re.search(r"\d", word.text) for word in line.words)
        rest = []
        for word in line.words:
            hosts = (n for n in level if _fits(word, n, at_end=numbers))
            host = next(
                (n for n in hosts if not any(n[-1].left < x < word.left for x in borders)), None
            )
            if host and len(line.words) < 9:
                word.baseline = host[0].baseline
                word.paragraph = host[0].paragraph
                word.attached = False
                host.insert(sum(other.left < word.left for other in host), word)
            else:
                rest.append(word)
        if rest:
            lines.append(rest)
    return [word for line in lines for word in line]


def _fits(word: Word, line: list[Word], *, at_end: bool) -> bool:
    at = sum(other.left < word.left for other in line)
    neighbours = line[max(0, at - 1) : at + 1]
    if any(abs(w.baseline - word.baseline) > 0.8 * max(w.size, word.size) for w in neighbours):
        return False  # vertically centred cells form a line whose baseline changes
    middle = (word.left + word.right) / 2
    last = line[-1]
    reach = 3 if _BEFORE_BLANK.search(last.text) else 0.5
    return line[0].left < word.left < last.right + at_end * reach * last.size and not any(
        w.left < middle < w.right and not re.search(r"\.\.|…|__", w.text) for w in line
    )


def recognised_page(number: int, table: str) -> Page:
    """Parses Tesseract's TSV into a page, marked unread if the confidence is low."""
    rows = [row for line in table.splitlines()[1:] if len(row := line.split("\t")) == 12]
    words = [row for row in rows if row[0] == "5" and row[11].strip(" |_")]
    if not words or mean(float(row[10]) for row in words) < SURE_PAGE:
        return Page(number, WIDTH, WIDTH, unread=True)
    width, height = float(rows[0][8]), float(rows[0][9])
    scale = WIDTH / min(width, height)
    page = Page(number, width * scale, height * scale, recognised=True)
    # Heights vary with the tone marks, so only a line that differs much has a size of its own.
    usual = median(int(row[9]) for row in words)
    for _, group in groupby(words, lambda row: row[2:5]):
        line = list(group)
        if mean(float(row[10]) for row in line) < SURE_LINE:
            continue
        height = median(int(row[9]) for row in line)
        size = (height if height > 1.6 * usual else usual) * scale * 1.1
        baseline = median(int(row[7]) + int(row[9]) for row in line) * scale
        gap = _DATE_WITH_GAP.search(" ".join(row[11] for row in line))  # filled in by hand
        for row in line:
            left = int(row[6]) * scale
            width = int(row[8]) * scale
            text = row[11].strip(" |_")
            top = int(row[7]) * scale
            odd = len(text) < 2 or not is_syllable(text.strip('.,;:()“”"'))
            sure = float(row[10]) >= (SURE_OTHER if odd else SURE_WORD)
            if sure or re.search(r"[\w%+=<>/–-]|^—$", text):  # else a speck
                page.words.append(Word(text, left, left + width, baseline, size, guessed=not sure))
            # "II." is read as "I.", which is then too wide for its letters.
            wide = re.fullmatch(r"I+\.", text) and int(row[8]) > 0.56 * len(text) * int(row[9])
            in_date = gap and re.match(r"ngày|tháng|năm|\d{4}$", text)
            if sure and not (wide or in_date or _MISREAD_DIGIT.search(text)):
                page.read.append(Box(left, top, left + width, top + int(row[9]) * scale))
    return page
