"""Extracts an attachment's text from its PDF or its original Word file. Sandbox only."""

from bisect import bisect
from collections.abc import Mapping, Sequence
from contextlib import suppress
from itertools import accumulate

import pypdfium2

from server.base.user_text import one_line
from server.documents.papers.docx import docx_text
from server.documents.papers.layout import blocks_of
from server.documents.papers.page_words import Page, recognised_page
from server.documents.papers.pdf_pages import read_page
from server.documents.papers.text import PaperText, UnreadableText, within_limits

MAX_PAGES = 200
OPENING = 30  # letters by which a block is found on a page


def pdf_text(
    data: bytes, docx: bytes = b"", recognised: Mapping[int, str] | None = None
) -> PaperText:
    """Extracts the text from the DOCX, else the PDF. `recognised` is OCR output by page."""
    pages = _read_pages(data)
    with suppress(UnreadableText):
        if docx and (text := docx_text(docx)).blocks:
            return _with_pages(text, pages)
    by_machine = False
    for number, table in (recognised or {}).items():
        pages[number - 1] = recognised_page(number, table)
        by_machine = by_machine or not pages[number - 1].unread
    text = within_limits("ocr" if by_machine else "pdf", blocks_of(pages))
    return text.model_copy(update={"unread": [page.number for page in pages if page.unread]})


def located(text: str, data: bytes) -> PaperText:
    """Parses a PaperText from JSON and adds each block's page number in the PDF."""
    return _with_pages(PaperText.model_validate_json(text), _read_pages(data))


def _read_pages(data: bytes) -> list[Page]:
    pdf = pypdfium2.PdfDocument(data)
    return [read_page(pdf, n) for n in range(1, min(len(pdf), MAX_PAGES) + 1)]


def _letters(text: str) -> str:
    return "".join(filter(str.isalnum, one_line(text).casefold()))


def _with_pages(text: PaperText, pages: Sequence[Page]) -> PaperText:
    """Sets each block's page by searching for its first letters; else the previous block's."""
    letters = [_letters(" ".join(word.text for word in page.words)) for page in pages]
    whole, ends = "".join(letters), list(accumulate(map(len, letters)))
    blocks, at, missed, page = [], 0, 0, 1
    for block in text.blocks:
        own = _letters(block.text)
        match = whole.find(own[:OPENING], at, at + missed + 3000) if len(own) > 8 else -1
        if match >= 0 and not (block.aside or block.footnote):
            page, at, missed = bisect(ends, match) + 1, match + len(own) * 3 // 4, 0
        else:
            missed += len(own)
        blocks.append(block.model_copy(update={"page": page}))
    unread = [page.number for page in pages if page.unread]
    return text.model_copy(update={"blocks": blocks, "unread": unread})
