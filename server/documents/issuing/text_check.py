"""Compares the visible text of PDF pages with a document, ignoring layout. Pure.

A document is treated as rows from top to bottom, each with cells from left to right; a
paragraph is a row of one cell. Sizes, margins, spaces, line breaks and page breaks are
ignored.
"""

import math
import re
import unicodedata
from collections import Counter, deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from server.base.texts import say
from server.documents.render.glyphs import printable
from server.documents.signatures.messages import TextSpan, VisibleText
from server.session.minutes.document import Aside, Block, Document, Signature, Table, plain

LINE = 7  # points; lines are further apart
KERNING = 2  # points; neighbouring letters overlap less
BASELINE_TOLERANCE = 0.1  # points; spans of one line differ less in height
Cells = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Row:
    cells: Cells
    head: Cells = ()  # its table's header row, repeated on each page
    signed_on: bool = False  # a signature may lie over it


class Page:
    """The text spans of a PDF page that have not been matched yet."""

    def __init__(self, spans: Sequence[TextSpan]) -> None:
        self.unread = deque(spans)
        self.floor = math.inf  # the height of the lowest matched line; y grows upwards
        self.columns: list[list[TextSpan]] = []  # the cells of the last row that had no head

    def take(self, cell_texts: Sequence[str], row: Row) -> list[str]:
        """Matches as much of a row as this page has; returns each cell's unmatched text."""
        unmatched_texts = []
        cells = list[list[TextSpan]]()
        left_edge = -math.inf
        for column, text in enumerate(cell_texts):
            cell = self._take_cell(text, row, column, left_edge)
            matched_length = sum(len(span.text) for span in cell)
            unmatched_texts.append(text[matched_length:])
            cells.append(cell)
            left_edge = max((span.right for span in cell), default=left_edge)
        self.floor = min((span.y for cell in cells for span in cell), default=self.floor)
        if not row.head:
            self.columns = cells
        return unmatched_texts

    def _take_cell(self, text: str, row: Row, column: int, left_edge: float) -> list[TextSpan]:
        """Takes the next spans while they spell `text` and stand where the cell should be."""
        cell: list[TextSpan] = []
        while self.unread and text.startswith((span := self.unread[0]).text):
            is_in_place = (
                left_edge < span.left and span.y < self.floor - LINE and _follows(cell, span)
            )
            is_hidden = span.covered and not row.signed_on
            if is_hidden or not is_in_place or (row.head and not self._in_column(span, column)):
                break
            cell.append(self.unread.popleft())
            text = text.removeprefix(span.text)
        return cell

    def _in_column(self, span: TextSpan, column: int) -> bool:
        """Whether the span lies in the column, so that no number can shift to an empty cell."""
        headings_to_left = (head for cell in self.columns[:column] for head in cell)
        headings_to_right = (head for cell in self.columns[column + 1 :] for head in cell)
        clears_left = all(head.right < span.left for head in headings_to_left)
        return clears_left and all(span.right < head.left for head in headings_to_right)


def first_difference(document: Document, printed: VisibleText) -> str | None:
    """Returns the document's first passage that the PDF omits, alters or misplaces, or None."""
    bodies = _page_bodies(document, printed)
    if not bodies:
        return document.footer
    pages = deque(map(Page, bodies))
    for row in _rows(document):
        unmatched_texts = [_comparable_text(cell) for cell in row.cells]
        while any(unmatched_texts := pages[0].take(unmatched_texts, row)):
            # The row must continue on the next page, below its table's repeated header row.
            finished_page = pages.popleft()
            if finished_page.unread or not pages:
                return next(
                    cell
                    for cell, unmatched_text in zip(row.cells, unmatched_texts, strict=True)
                    if unmatched_text
                )
            if any(pages[0].take([_comparable_text(cell) for cell in row.head], Row(row.head))):
                return " ".join(row.head)
    return document.right.name if len(pages) > 1 or pages[0].unread else None


def lacks_words(document: Document, printed: VisibleText, words: str) -> bool:
    """Whether these words are in the expected document but certainly missing from the PDF."""
    sought_letters = _letters_and_digits(_comparable_text(words))
    bodies = _page_bodies(document, printed)
    paragraphs = (row.cells[0] for row in _rows(document) if len(row.cells) == 1 and not row.head)
    if not bodies or sought_letters in _letters_and_digits(
        "".join(span.text for body in bodies for span in body)
    ):
        return False
    return any(
        sought_letters in _letters_and_digits(_comparable_text(paragraph))
        for paragraph in paragraphs
    )


def letter_balance(document: Document, printed: VisibleText) -> tuple[int, int]:
    """Counts the (missing, extra) letters and digits in a PDF compared with the document.

    Both are 0 for the document's own text, however it is set or ordered, and for pages that are
    not recognised as the document's.
    """
    rows = list(_rows(document))
    bodies = _page_bodies(document, printed)
    expected_letters = _letters_and_digits(
        _comparable_text("".join(cell for row in rows for cell in row.cells))
    )
    printed_letters = (
        _letters_and_digits("".join(span.text for body in bodies for span in body))
        if bodies
        else expected_letters
    )
    expected_counts = Counter(expected_letters)
    printed_counts = Counter(printed_letters)
    for head in {
        _letters_and_digits(_comparable_text("".join(row.head))) for row in rows if row.head
    }:
        # A table's header row is printed again on each later page.
        repetitions = printed_letters.count(head) - expected_letters.count(head)
        printed_counts -= Counter(head * repetitions)
    return (expected_counts - printed_counts).total(), (printed_counts - expected_counts).total()


def altered_table_row(document: Document, printed: VisibleText, cell: str) -> Cells | None:
    """Returns the table row containing `cell` if the PDF certainly prints it differently.

    A row may be split by a page break, so in a table of several pages only missing letters count as
    proof.
    """
    bodies = _page_bodies(document, printed)
    missing_count, _extra_count = letter_balance(document, printed)
    printed_letters = _letters_and_digits("".join(span.text for body in bodies for span in body))
    if not bodies:
        return None
    for row in _rows(document):
        if len(row.head) > 1 and cell in row.cells:
            head, words = (
                _letters_and_digits(_comparable_text("".join(cells)))
                for cells in (row.head, row.cells)
            )
            if words not in printed_letters and (missing_count or printed_letters.count(head) == 1):
                return row.cells
    return None


def _letters_and_digits(words: str) -> str:
    """Keeps only letters, diacritics and digits, as pdfium may alter or reorder other signs."""
    return re.sub(r"[^0-9A-Za-zĐđ\u0300-\u0323]", "", unicodedata.normalize("NFKD", words))


def _follows(cell: Sequence[TextSpan], span: TextSpan) -> bool:
    if not cell or span.y < cell[-1].y - LINE:
        return True
    return abs(span.y - cell[-1].y) < BASELINE_TOLERANCE and span.left > cell[-1].right - KERNING


def _page_bodies(document: Document, printed: VisibleText) -> list[list[TextSpan]]:
    """Returns each PDF page's text without page number and footer; [] if a footer is wrong."""
    footers = {
        _comparable_text(document.footer + suffix) for suffix in ("", say("reports.unprintable"))
    }
    bodies = []
    for number, page in enumerate(printed, 1):
        body = [span._replace(text=_normalise(span.text)) for span in page]
        spans_from_top = sorted(body, key=lambda span: (-span.y, span.left))
        footer = ""
        while spans_from_top and footer not in footers:
            footer = spans_from_top.pop().text + footer
        if not spans_from_top:
            return []
        top_span, *lower_spans = spans_from_top
        has_page_number = top_span.text == str(number) and all(
            span.y < top_span.y - LINE for span in lower_spans
        )
        body_spans = set(lower_spans if has_page_number else spans_from_top)
        bodies.append([span for span in body if span in body_spans])
    return bodies


def _rows(document: Document) -> Iterator[Row]:
    """Yields the document's text as rows, in the order of the Party's prescribed layout."""
    issuer = f"{document.superior} {document.issuer} * {document.number}"
    yield Row((issuer, f"{say('reports.party')} {document.place_date}"))
    yield Row((f"{document.title} {document.subject}" + " -----" * bool(document.place_date),))
    yield Row((document.addressee,))
    yield from _block_rows(document.blocks)
    left_column = " ".join(document.recipients) or _signature_text(document.left)
    yield Row((left_column, _signature_text(document.right)), signed_on=True)
    yield from _block_rows(document.annex)


def _block_rows(blocks: Sequence[Block]) -> Iterator[Row]:
    for block in blocks:
        if isinstance(block, Table):
            yield Row(block.head)
            yield from (Row(cells, block.head) for cells in block.rows)
        elif isinstance(block, Aside):
            yield Row((block.heading,))
            yield from (Row((plain(line),), (block.heading,)) for line in block.paragraphs)
        else:
            yield Row((plain(block),))


def _signature_text(signature: Signature | None) -> str:
    return " ".join((*signature.lines, signature.name)) if signature else ""


def _comparable_text(words: str) -> str:
    return _normalise(printable(words))


def _normalise(words: str) -> str:
    """Normalises Unicode and ligatures, and removes whitespace and invisible characters."""
    words = unicodedata.normalize("NFD", words).replace("\ufb01", "fi").replace("\ufb02", "fl")
    return "".join(char for char in "".join(words.split()) if unicodedata.category(char) != "Cf")
