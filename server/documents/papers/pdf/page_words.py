"""A page as positioned words, from a PDF's text layer or from Tesseract's output."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import groupby, pairwise
from statistics import mean, median
from typing import NamedTuple

from server.accounts.people.lists.syllables import is_syllable

WIDTH = 595.0  # points: every page is measured as if its shorter side were that of A4
# These four are OCR confidences, out of 100. A line or a page whose mean is lower is taken for a
# stamp or handwriting. A word whose confidence is lower is shown as a picture.
SURE_LINE = 45
SURE_PAGE = 60
SURE_WORD = 40  # for a Vietnamese syllable
SURE_OTHER = 88  # for a number or anything else
BASELINE_TOLERANCE = 0.6  # of the font size: words whose baselines are closer share a line
MAX_FILLED_IN_WORDS = 8  # a longer line is not taken for the content of a blank
TALL_LINE_RATIO = 1.6  # a scanned line that exceeds the usual height by this has its own font size
FONT_SIZE_PER_HEIGHT = 1.1
MAX_ROMAN_ONE_WIDTH = 0.56  # per character of "I." or "II.", as a share of the height
_TSV_COLUMNS = 12
_TSV_WORD_LEVEL = "5"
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
    def around(cls, boxes: Iterable[Box]) -> Box:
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

    def grown(self, by: float) -> Box:
        return Box(self.left - by, self.top - by, self.right + by, self.bottom + by)

    def meets(self, other: Box, gap: float = 0) -> bool:
        overlaps_vertically = self.top < other.bottom + gap and other.top < self.bottom + gap
        return (
            overlaps_vertically and self.left < other.right + gap and other.left < self.right + gap
        )

    def holds(self, other: Box) -> bool:
        return Box.around([self, other]) == self


def merged(boxes: Iterable[Box], gap: float) -> list[Box]:
    """Replaces boxes that are less than `gap` apart by the box around them."""
    separate_boxes: list[Box] = []
    for box in boxes:
        merged_box = box
        while neighbours := [other for other in separate_boxes if merged_box.meets(other, gap)]:
            separate_boxes = [other for other in separate_boxes if other not in neighbours]
            merged_box = Box.around([merged_box, *neighbours])
        separate_boxes.append(merged_box)
    return separate_boxes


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
    areas: dict[Box, int] = field(default_factory=dict)  # ink that gave no text, and its checksum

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

    def is_beside(self, other: Line) -> bool:
        return abs(self.baseline - other.baseline) < BASELINE_TOLERANCE * max(self.size, other.size)


def lines_of(words: Iterable[Word], widest_gap: float = 1.8) -> Iterator[Line]:
    """Groups consecutive words into lines. `widest_gap` is a multiple of the font size."""
    line: list[Word] = []
    for word in words:
        if line and _begins_line(line[-1], word, widest_gap):
            yield Line(line)
            line = []
        line.append(word)
    if line:
        yield Line(line)


def _begins_line(previous_word: Word, word: Word, widest_gap: float) -> bool:
    size = max(word.size, previous_word.size)
    if abs(word.baseline - previous_word.baseline) > BASELINE_TOLERANCE * size:
        return True
    if word.text in ("CỘNG", "ĐẢNG"):  # a letterhead's right half may stand close to its left half
        widest_gap = min(0.8, widest_gap)
    gap = word.left - previous_word.right
    return not -1 < gap / size < widest_gap


def wrapped_addresses(lines: Iterable[Line]) -> dict[Word, Word]:
    """Maps each part of a web address that ends a line to the part that begins the next."""
    continuations: dict[Word, Word] = {}
    for line, next_line in pairwise(lines):
        last_word = line.words[-1]
        next_word = next_line.words[0]
        is_address = "://" in last_word.text or last_word in continuations.values()
        if (
            is_address
            and not line.is_beside(next_line)
            and _ADDRESS_REST.fullmatch(next_word.text[:200])
        ):
            continuations[last_word] = next_word
    return continuations


def in_blanks(words: list[Word], page: Page) -> list[Word]:
    """Moves words that were added to a finished page, such as its date, into their line."""
    lines: list[list[Word]] = []
    for line in lines_of(words):
        if remaining_words := _move_into_blanks(line, lines, page):
            lines.append(remaining_words)
    return [word for line in lines for word in line]


def _move_into_blanks(line: Line, earlier_lines: list[list[Word]], page: Page) -> list[Word]:
    """Inserts each word into an earlier line that has a blank for it; returns the other words."""
    tolerance = BASELINE_TOLERANCE * line.size
    hosts = [host for host in earlier_lines if abs(host[0].baseline - line.baseline) < tolerance]
    if not hosts or len(line.words) > MAX_FILLED_IN_WORDS:
        return list(line.words)
    borders = [rule.at for rule in page.vertical if rule.start < line.baseline < rule.end]
    is_all_numbers = all(re.search(r"\d", word.text) for word in line.words)
    remaining_words = []
    for word in line.words:
        for host in hosts:
            is_in_other_cell = any(host[-1].left < border < word.left for border in borders)
            if not is_in_other_cell and _fits(word, host, at_end=is_all_numbers):
                _insert_word(word, host)
                break
        else:
            remaining_words.append(word)
    return remaining_words


def _insert_word(word: Word, line: list[Word]) -> None:
    word.baseline = line[0].baseline
    word.paragraph = line[0].paragraph
    word.attached = False
    line.insert(sum(other.left < word.left for other in line), word)


def _fits(word: Word, line: list[Word], *, at_end: bool) -> bool:
    """Whether the word stands in a gap or on dots of the line, or (`at_end`) just after it."""
    position = sum(other.left < word.left for other in line)
    neighbours = line[max(0, position - 1) : position + 1]
    if any(abs(w.baseline - word.baseline) > 0.8 * max(w.size, word.size) for w in neighbours):
        return False  # vertically centred cells form a line whose baseline changes
    middle = (word.left + word.right) / 2
    last_word = line[-1]
    reach = 3 if _BEFORE_BLANK.search(last_word.text) else 0.5
    line_end = last_word.right + reach * last_word.size if at_end else last_word.right
    if not line[0].left < word.left < line_end:
        return False
    covered_words = (other for other in line if other.left < middle < other.right)
    return all(re.search(r"\.\.|…|__", other.text) for other in covered_words)


class _TsvRow(NamedTuple):
    """A row of Tesseract's TSV output. Positions are in pixels; the first row is the page."""

    level: str
    page: str
    block: str
    paragraph: str
    line: str
    word: str
    left: str
    top: str
    width: str
    height: str
    confidence: str
    text: str


def recognised_page(number: int, table: str) -> Page:
    """Parses Tesseract's TSV into a page, marked unread if the confidence is low."""
    records = [line.split("\t") for line in table.splitlines()[1:]]
    rows = [_TsvRow(*record) for record in records if len(record) == _TSV_COLUMNS]
    words = [row for row in rows if row.level == _TSV_WORD_LEVEL and row.text.strip(" |_")]
    if not words or _mean_confidence(words) < SURE_PAGE:
        return Page(number, WIDTH, WIDTH, unread=True)
    width, height = float(rows[0].width), float(rows[0].height)
    scale = WIDTH / min(width, height)
    page = Page(number, width * scale, height * scale, recognised=True)
    usual_height = median(int(row.height) for row in words)
    for _, group in groupby(words, lambda row: (row.block, row.paragraph, row.line)):
        line = list(group)
        if _mean_confidence(line) >= SURE_LINE:
            _add_recognised_line(page, line, usual_height, scale)
    return page


def _mean_confidence(rows: list[_TsvRow]) -> float:
    return mean(float(row.confidence) for row in rows)


def _add_recognised_line(
    page: Page, line: list[_TsvRow], usual_height: float, scale: float
) -> None:
    """Adds a line's words to the page, and the boxes of the trustworthy ones to `page.read`."""
    # Heights vary with the tone marks, so only a line that differs much has a size of its own.
    line_height = median(int(row.height) for row in line)
    height = line_height if line_height > TALL_LINE_RATIO * usual_height else usual_height
    size = height * scale * FONT_SIZE_PER_HEIGHT
    baseline = median(int(row.top) + int(row.height) for row in line) * scale
    has_handwritten_date = _DATE_WITH_GAP.search(" ".join(row.text for row in line))
    for row in line:
        text = row.text.strip(" |_")
        left = int(row.left) * scale
        right = left + int(row.width) * scale
        top = int(row.top) * scale
        is_sure = float(row.confidence) >= _required_confidence(text)
        is_speck = not is_sure and not re.search(r"[\w%+=<>/–-]|^—$", text)
        if not is_speck:
            page.words.append(Word(text, left, right, baseline, size, guessed=not is_sure))
        is_in_date = has_handwritten_date and re.match(r"ngày|tháng|năm|\d{4}$", text)
        if is_sure and not is_in_date and not _looks_misread(text, row):
            page.read.append(Box(left, top, right, top + int(row.height) * scale))


def _required_confidence(text: str) -> int:
    is_vietnamese_word = len(text) >= 2 and is_syllable(text.strip('.,;:()“”"'))
    return SURE_WORD if is_vietnamese_word else SURE_OTHER


def _looks_misread(text: str, row: _TsvRow) -> bool:
    # "II." is read as "I.", which is then too wide for its letters.
    is_too_wide = int(row.width) > MAX_ROMAN_ONE_WIDTH * len(text) * int(row.height)
    return bool((is_too_wide and re.fullmatch(r"I+\.", text)) or _MISREAD_DIGIT.search(text))
