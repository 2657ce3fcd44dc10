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
Cells = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Row:
    cells: Cells
    head: Cells = ()  # its table's header row, repeated on each page
    signed_on: bool = False  # a signature may lie over it


class Page:
    """The text spans of a PDF page that have not been matched yet."""

    def __init__(self, stretches: Sequence[TextSpan]) -> None:
        self.unread = deque(stretches)
        self.floor = math.inf
        self.columns: list[list[TextSpan]] = []  # the cells of the last row that had no head

    def take(self, wanted: Sequence[str], row: Row) -> list[str]:
        """Matches as much of a row as this page has; returns each cell's unmatched text."""
        rest = list(wanted)
        cells = list[list[TextSpan]]()
        edge = -math.inf
        for n in range(len(rest)):
            cell: list[TextSpan] = []
            while self.unread and rest[n].startswith((span := self.unread[0]).text):
                placed = edge < span.left and span.y < self.floor - LINE and _follows(cell, span)
                hidden = span.covered and not row.signed_on
                if hidden or not placed or (row.head and not self._in_column(span, n)):
                    break
                cell.append(self.unread.popleft())
                rest[n] = rest[n][len(span.text) :]
            cells.append(cell)
            edge = max((span.right for span in cell), default=edge)
        self.floor = min((span.y for cell in cells for span in cell), default=self.floor)
        if not row.head:
            self.columns = cells
        return rest

    def _in_column(self, span: TextSpan, n: int) -> bool:
        """Whether the span lies in column `n`, so that no number can shift to an empty cell."""
        after = all(head.right < span.left for cell in self.columns[:n] for head in cell)
        return after and all(
            span.right < head.left for cell in self.columns[n + 1 :] for head in cell
        )


def first_difference(document: Document, printed: VisibleText) -> str | None:
    """Returns the document's first passage that the PDF omits, alters or misplaces, or None."""
    bodies = _bodies(document, printed)
    if not bodies:
        return document.footer
    pages = deque(map(Page, bodies))
    for row in _rows(document):
        rest = [_letters(cell) for cell in row.cells]
        while any(rest := pages[0].take(rest, row)):
            if pages.popleft().unread or not pages:
                return next(cell for cell, left in zip(row.cells, rest, strict=True) if left)
            if any(pages[0].take([_letters(cell) for cell in row.head], Row(row.head))):
                return " ".join(row.head)
    return document.right.name if len(pages) > 1 or pages[0].unread else None


def lacks_words(document: Document, printed: VisibleText, words: str) -> bool:
    """Whether these words are in the expected document but certainly missing from the PDF."""
    wanted = _latin(_letters(words))
    bodies = _bodies(document, printed)
    paragraphs = (row.cells[0] for row in _rows(document) if len(row.cells) == 1 and not row.head)
    if not bodies or wanted in _latin("".join(span.text for body in bodies for span in body)):
        return False
    return any(wanted in _latin(_letters(paragraph)) for paragraph in paragraphs)


def letter_balance(document: Document, printed: VisibleText) -> tuple[int, int]:
    """Counts the (missing, extra) letters and digits in a PDF compared with the document.

    Both are 0 for the document's own text, however it is set or ordered, and for pages that are
    not recognised as the document's.
    """
    rows = list(_rows(document))
    bodies = _bodies(document, printed)
    expected = _latin(_letters("".join(cell for row in rows for cell in row.cells)))
    shown = _latin("".join(span.text for body in bodies for span in body)) if bodies else expected
    wanted = Counter(expected)
    actual = Counter(shown)
    for head in {_latin(_letters("".join(row.head))) for row in rows if row.head}:
        actual -= Counter(head * (shown.count(head) - expected.count(head)))  # again on later pages
    return (wanted - actual).total(), (actual - wanted).total()


def altered_table_row(document: Document, printed: VisibleText, cell: str) -> Cells | None:
    """Returns the table row containing `cell` if the PDF certainly prints it differently.

    A row may be split by a page break, so in a table of several pages only missing letters count as
    proof.
    """
    bodies = _bodies(document, printed)
    lacking = letter_balance(document, printed)[0]
    shown = _latin("".join(span.text for body in bodies for span in body))
    for row in _rows(document) if bodies else ():
        if len(row.head) > 1 and cell in row.cells:
            head, words = (_latin(_letters("".join(cells))) for cells in (row.head, row.cells))
            if words not in shown and (lacking or shown.count(head) == 1):
                return row.cells
    return None


def _latin(words: str) -> str:
    """Keeps only letters, diacritics and digits, as pdfium may alter or reorder other signs."""
    return re.sub(r"[^0-9A-Za-zĐđ\u0300-\u0323]", "", unicodedata.normalize("NFKD", words))


def _follows(cell: Sequence[TextSpan], span: TextSpan) -> bool:
    if not cell or span.y < cell[-1].y - LINE:
        return True
    return abs(span.y - cell[-1].y) < 0.1 and span.left > cell[-1].right - KERNING


def _bodies(document: Document, printed: VisibleText) -> list[list[TextSpan]]:
    """Returns each PDF page's text without page number and footer; [] if a footer is wrong."""
    footers = {_letters(document.footer + more) for more in ("", say("reports.unprintable"))}
    bodies = []
    for number, page in enumerate(printed, 1):
        body = [span._replace(text=_plain(span.text)) for span in page]
        downwards = sorted(body, key=lambda span: (-span.y, span.left))
        footer = ""
        while downwards and footer not in footers:
            footer = downwards.pop().text + footer
        if not downwards:
            return []
        top, *below = downwards
        numbered = top.text == str(number) and all(span.y < top.y - LINE for span in below)
        wanted = set(below if numbered else downwards)
        bodies.append([span for span in body if span in wanted])
    return bodies


def _rows(document: Document) -> Iterator[Row]:
    """Yields the document's text as rows, in the order of the Party's prescribed layout."""
    issuer = f"{document.superior} {document.issuer} * {document.number}"
    yield Row((issuer, f"{say('reports.party')} {document.place_date}"))
    yield Row((f"{document.title} {document.subject}" + " -----" * bool(document.place_date),))
    yield Row((document.addressee,))
    yield from _block_rows(document.blocks)
    left = " ".join(document.recipients) or _signed(document.left)
    yield Row((left, _signed(document.right)), signed_on=True)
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


def _signed(signature: Signature | None) -> str:
    return " ".join((*signature.lines, signature.name)) if signature else ""


def _letters(words: str) -> str:
    return _plain(printable(words))


def _plain(words: str) -> str:
    """Normalises Unicode and ligatures, and removes whitespace and invisible characters."""
    words = unicodedata.normalize("NFD", words).replace("\ufb01", "fi").replace("\ufb02", "fl")
    return "".join(char for char in "".join(words.split()) if unicodedata.category(char) != "Cf")
