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
from server.documents.papers.text import PaperText, TextSource, within_limits

INK_SECONDS = 35  # of processor time, after which pages are no longer checked
TICK = 14  # points: the greatest size of the cross in a form's check box
OPENING = 30  # letters by which a block is found on a page


def pdf_text(data: bytes, recognised: Mapping[int, tuple[int, str]] | None = None) -> PaperText:
    """Extracts and checks the text. `recognised` is the turn and the OCR output by page."""
    pages = _read_pages(data, recognised or {})
    read = list(without_headers([page for page in pages if not page.unread]))
    source: TextSource = "ocr" if any(page.recognised for page in read) else "pdf"
    text = within_limits(source, with_scanned_pages(with_unread_areas(blocks_of(read), read), read))
    text = compared(text, (line for page in read for line in seen_lines(page)))
    return text.model_copy(update={"unread": [page.number for page in pages if page.unread]})


def located(text: str, data: bytes) -> PaperText:
    """Parses a PaperText from JSON and adds its blocks' pages and the PDF's unread areas."""
    paper = PaperText.model_validate_json(text)
    pages = _read_pages(data, {})
    _drop_read_signs(" ".join(block.labelled_text for block in paper.blocks), pages)
    return _with_pages(paper, pages)


def _drop_read_signs(text: str, pages: Sequence[Page]) -> None:
    """Removes the areas of roots and of drawn ticks, if the text accounts for all of them."""
    printed = "".join(word.text for page in pages for word in page.words)
    small = [(p, box) for p in pages for box in p.areas if max(box.width, box.height) <= TICK]
    if len(small) <= text.count("☒") - printed.count("☒"):
        for page, box in small:
            del page.areas[box]
    if 0 < printed.count("√") <= text.count("√"):
        for page in pages:
            roots = [word.box for word in page.words if "√" in word.text]
            for box, ink in list(page.areas.items()):
                if not ink and box not in page.pictures and any(map(box.meets, roots)):
                    del page.areas[box]


def _read_pages(data: bytes, recognised: Mapping[int, tuple[int, str]]) -> list[Page]:
    pdf = as_pictured(data)
    end = process_time() + INK_SECONDS
    return [
        read_page(pdf, number, recognised.get(number), hurried=process_time() > end)
        for number in range(1, min(len(pdf), MAX_PAGES) + 1)
    ]


def _with_pages(text: PaperText, pages: Sequence[Page]) -> PaperText:
    """Sets each block's page by searching for its first letters; else the previous block's."""
    texts = [letters(" ".join(word.text for word in page.words)) for page in pages]
    whole = "".join(texts)
    ends = list(accumulate(map(len, texts)))
    blocks = []
    at = 0
    missed = 0
    page = 1
    for block in text.blocks:
        own = letters(block.text)
        match = whole.find(own[:OPENING], at, at + missed + 3000) if len(own) > 8 else -1
        if match >= 0 and not (block.aside or block.footnote):
            page = bisect(ends, match) + 1
            at = match + len(own) * 3 // 4
            missed = 0
        else:
            missed += len(own)
        blocks.append(block.model_copy(update={"page": page}))
    if text.unread or any(block.page > 1 for block in text.blocks):
        blocks = text.blocks  # slides know their pages
    unread = sorted({*text.unread, *(p.number for p in pages if p.unread and not p.words)})
    blocks = with_unread_areas(blocks, [page for page in pages if page.number not in unread])
    return text.model_copy(update={"blocks": blocks, "unread": unread})
