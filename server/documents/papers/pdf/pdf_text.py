"""Extracts an attachment's text from its PDF, or finds a text's pages in it. Sandbox only."""

from bisect import bisect
from collections.abc import Mapping, Sequence
from itertools import accumulate
from time import process_time

from server.documents.papers.comparison import compared
from server.documents.papers.limits import MAX_PAGES
from server.documents.papers.pdf.layout import blocks_of
from server.documents.papers.pdf.page_doubts import (
    letters,
    seen_lines,
    with_scanned_pages,
    with_unread_areas,
)
from server.documents.papers.pdf.page_pictures import as_pictured
from server.documents.papers.pdf.page_words import Page
from server.documents.papers.pdf.pdf_pages import read_page
from server.documents.papers.pdf.running_headers import without_headers
from server.documents.papers.text import PaperText, TextBlock, TextSource, within_limits

INK_SECONDS = 35  # of processor time, after which pages are no longer checked
TICK = 14  # points: the greatest size of the cross in a form's check box
OPENING = 30  # a block is searched for in the PDF by this many of its first letters
MIN_SEARCHED_LETTERS = 9  # a shorter block is not searched for
SEARCH_REACH = 3000  # letters beyond the place where a block is expected


def pdf_text(data: bytes, recognised: Mapping[int, tuple[int, str]] | None = None) -> PaperText:
    """Extracts and checks the text. `recognised` is the turn and the OCR output by page."""
    pages = _read_pages(data, recognised or {})
    readable_pages = list(without_headers([page for page in pages if not page.unread]))
    source: TextSource = "ocr" if any(page.recognised for page in readable_pages) else "pdf"
    blocks = blocks_of(readable_pages)
    blocks = with_unread_areas(blocks, readable_pages)
    blocks = with_scanned_pages(blocks, readable_pages)
    text = within_limits(source, blocks)
    text = compared(text, (line for page in readable_pages for line in seen_lines(page)))
    return text.model_copy(update={"unread": [page.number for page in pages if page.unread]})


def located(text: str, data: bytes) -> PaperText:
    """Parses a PaperText from JSON and adds its blocks' pages and the PDF's unread areas."""
    paper = PaperText.model_validate_json(text)
    pages = _read_pages(data, {})
    paper_text = " ".join(block.labelled_text for block in paper.blocks)
    printed_text = "".join(word.text for page in pages for word in page.words)
    _drop_drawn_ticks(paper_text, printed_text, pages)
    _drop_root_signs(paper_text, printed_text, pages)
    return _with_pages(paper, pages)


def _drop_drawn_ticks(text: str, printed_text: str, pages: Sequence[Page]) -> None:
    """Removes the smallest unread areas if the text has a ticked box for each of them."""
    small_areas = [
        (page, box) for page in pages for box in page.areas if max(box.width, box.height) <= TICK
    ]
    drawn_tick_count = text.count("☒") - printed_text.count("☒")
    if len(small_areas) <= drawn_tick_count:
        for page, box in small_areas:
            del page.areas[box]


def _drop_root_signs(text: str, printed_text: str, pages: Sequence[Page]) -> None:
    """Removes the unread areas at root signs if the text has all the roots that are printed."""
    if not 0 < printed_text.count("√") <= text.count("√"):
        return
    for page in pages:
        root_boxes = [word.box for word in page.words if "√" in word.text]
        for box, checksum in list(page.areas.items()):
            if not checksum and box not in page.pictures and any(map(box.meets, root_boxes)):
                del page.areas[box]


def _read_pages(data: bytes, recognised: Mapping[int, tuple[int, str]]) -> list[Page]:
    pdf = as_pictured(data)
    deadline = process_time() + INK_SECONDS
    return [
        read_page(pdf, number, recognised.get(number), hurried=process_time() > deadline)
        for number in range(1, min(len(pdf), MAX_PAGES) + 1)
    ]


def _with_pages(text: PaperText, pages: Sequence[Page]) -> PaperText:
    blocks = _blocks_with_pages(text.blocks, pages)
    if text.unread or any(block.page > 1 for block in text.blocks):
        blocks = text.blocks  # slides know their pages
    pages_without_text = [page.number for page in pages if page.unread and not page.words]
    unread_numbers = sorted({*text.unread, *pages_without_text})
    readable_pages = [page for page in pages if page.number not in unread_numbers]
    blocks = with_unread_areas(blocks, readable_pages)
    return text.model_copy(update={"blocks": blocks, "unread": unread_numbers})


def _blocks_with_pages(blocks: Sequence[TextBlock], pages: Sequence[Page]) -> list[TextBlock]:
    """Finds each block's page by searching the PDF for its first letters, from front to back.

    A block that is not found, an aside and a footnote take the page of the previous block.
    """
    page_texts = [letters(" ".join(word.text for word in page.words)) for page in pages]
    printed_text = "".join(page_texts)
    page_ends = list(accumulate(map(len, page_texts)))
    result = []
    search_start = 0
    skipped_letters = 0  # in the blocks since the last one that was found
    page_number = 1
    for block in blocks:
        block_text = letters(block.text)
        search_end = search_start + skipped_letters + SEARCH_REACH
        position = printed_text.find(block_text[:OPENING], search_start, search_end)
        is_searchable = len(block_text) >= MIN_SEARCHED_LETTERS and not (
            block.aside or block.footnote
        )
        if is_searchable and position >= 0:
            page_number = bisect(page_ends, position) + 1
            search_start = position + len(block_text) * 3 // 4
            skipped_letters = 0
        else:
            skipped_letters += len(block_text)
        result.append(block.model_copy(update={"page": page_number}))
    return result
