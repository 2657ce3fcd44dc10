"""Removes page numbers and running headers and footers from PDF pages. Pure."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from server.documents.papers.pdf.letterheads import is_motto
from server.documents.papers.pdf.page_words import Line, Page, Word, lines_of
from server.documents.papers.pdf.ruled_tables import grids_of

EDGE_SHARE = 0.1  # headers and footers stand within this share of the page's height from its edge
_PAGE_NUMBER = re.compile(r"[-–— ]*(?:trang |page )?\d{1,3}(?: ?/ ?\d{1,3})?[-–— ]*", re.IGNORECASE)
# This matches "Trang 2" or "2/5" in a header, but not the number of a heading such as "Phụ lục 2".
_PAGE_NUMBER_IN_HEADER = re.compile(r"(?i)(?:trang|page|\|) ?\d+|\d+ ?/ ?\d{1,3}$")


def without_headers(pages: Sequence[Page]) -> Iterator[Page]:
    """Yields the pages without page numbers and running headers or footers.

    A line is a running header or footer if it stands at the edge of more than half of the pages,
    and of two at least. The top of the first page keeps such a line, so its text appears once.
    """
    edge_lines_by_page = [list(_edge_lines(page)) for page in pages]
    page_counts = Counter[str]()
    for edge_lines in edge_lines_by_page:
        page_counts.update({_without_page_number(line) for line in edge_lines})

    for page, edge_lines in zip(pages, edge_lines_by_page, strict=True):
        header_words = set[Word]()
        for line in edge_lines:
            is_repeated = page_counts[_without_page_number(line)] > max(1, len(pages) / 2)
            opens_document = page is pages[0] and line.baseline <= page.height / 2
            if _PAGE_NUMBER.fullmatch(line.text) or (is_repeated and not opens_document):
                header_words.update(line.words)
        body_words = [word for word in page.words if word not in header_words]
        header_boxes = [word.box for word in header_words]
        yield replace(page, words=body_words, omitted=page.omitted + header_boxes)


def _without_page_number(line: Line) -> str:
    return _PAGE_NUMBER_IN_HEADER.sub("", line.text)


def _edge_lines(page: Page) -> Iterator[Line]:
    """Yields a page's top and bottom lines if they are near the edge and outside tables."""
    lines = list(lines_of(page.words))
    grids = list(grids_of(page))
    if not lines:
        return
    top_line = min(lines, key=lambda line: line.baseline)
    bottom_line = max(lines, key=lambda line: line.baseline)
    for line in lines:
        is_outermost = line.is_beside(top_line) or line.is_beside(bottom_line)
        is_near_edge = not EDGE_SHARE < line.baseline / page.height < 1 - EDGE_SHARE
        is_in_table = any(grid.cell_of(line.words[0]) for grid in grids)
        # A motto is never a running header: it begins a form that is enclosed in the document.
        if is_outermost and is_near_edge and not is_in_table and not is_motto(line):
            yield line
