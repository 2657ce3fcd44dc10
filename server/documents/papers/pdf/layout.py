"""Groups the text lines of PDF pages into headings, paragraphs, lists and tables. Pure.

Each page is taken apart in this order: its footnotes, the stamp of a digital signature, its
tables with borders, its letterhead and signature block, and its tables without borders. The
remaining lines become paragraphs. Stamps, letterheads and signature blocks are marked `aside`.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, zip_longest

from server.documents.papers.formatting import Formatted, written_out
from server.documents.papers.pdf.letterheads import split_at_frames
from server.documents.papers.pdf.page_breaks import (
    continues_paragraph,
    rejoin_table_rows,
    with_runs_appended,
)
from server.documents.papers.pdf.page_notes import Note, take_out_notes
from server.documents.papers.pdf.page_words import Line, Page, Word, lines_of, wrapped_addresses
from server.documents.papers.pdf.paragraph_breaks import (
    TextColumn,
    begins_paragraph,
    begins_paragraph_in_cell,
)
from server.documents.papers.pdf.ruled_tables import Grid, grids_of
from server.documents.papers.structure import text_block, tidy
from server.documents.papers.text import TextBlock, TextCell, TextRun

MAX_STAMP_LINES = 11
# Lines that stand side by side are a table without borders from this size on.
MIN_BORDERLESS_COLUMNS = 3
MIN_BORDERLESS_ROWS = 2
# A short paragraph is a heading if its font exceeds the page's usual size by this factor.
HEADING_SIZE_RATIO = 1.3
MAX_HEADING_LINES = 3

_DIVIDER_CHARACTERS = " *_-–—"
# The stamp of a digital signature names the signer, and ends with the time of signing.
_STAMP = re.compile(
    r"(?:Người ký|Ký bởi|Cơ quan|Email|Digitally signed)\b.*(?:gian ký|Ngày ký|Date)"
)
_STAMP_END = re.compile(r"\d:\d\d:\d\d[-+:' \d]*$")


def blocks_of(pages: Sequence[Page]) -> list[TextBlock]:
    """Converts pages to text blocks, joining what a page break cuts in two."""
    document = _Document()
    for page in pages:
        document.add_page(page)
    return rejoin_table_rows(document.blocks)


class _Document:
    """Collects the blocks of consecutive pages.

    A page's stamp and footnotes follow its body, so the block that the next page continues is
    not always the last one. The positions of the last body block and footnote are remembered.
    """

    def __init__(self) -> None:
        self.blocks: list[TextBlock] = []
        self._last_page_number = 0
        self._last_body_index: int | None = None
        self._last_note_index: int | None = None

    def add_page(self, page: Page) -> None:
        page, notes = take_out_notes(page)
        stamp_lines = _stamp_lines(page)
        follows_last_page = page.number == self._last_page_number + 1
        for index, block in enumerate(_page_blocks(_without_lines(page, stamp_lines))):
            self._add_body_block(block, may_continue=index == 0 and follows_last_page)
        if stamp_lines:
            runs = _runs_of(stamp_lines)
            self.blocks.append(TextBlock(kind="paragraph", runs=runs, page=page.number, aside=True))
        for note in notes:
            self._add_note(note, page.number)
        self._last_page_number = page.number

    def _add_body_block(self, block: TextBlock, *, may_continue: bool) -> None:
        index = self._last_body_index
        if may_continue and index is not None and continues_paragraph(self.blocks[index], block):
            self.blocks[index] = with_runs_appended(self.blocks[index], block.runs)
            return
        self._last_body_index = len(self.blocks)
        self.blocks.append(block)

    def _add_note(self, note: Note, page_number: int) -> None:
        """Adds a footnote. One without a label is the rest of the previous footnote."""
        runs = _runs_of(list(lines_of(note.words)))
        index = self._last_note_index
        if not note.label and index is not None:
            self.blocks[index] = with_runs_appended(self.blocks[index], runs)
            return
        self._last_note_index = len(self.blocks)
        self.blocks.append(
            TextBlock(
                kind="paragraph", label=note.label, runs=runs, page=page_number, footnote=True
            )
        )


def _stamp_lines(page: Page) -> list[Line]:
    """The lines of a digital signature's stamp, which may stand anywhere on the page."""
    typed_lines = [line for line in lines_of(page.words) if all(word.font for word in line.words)]
    if page.recognised:
        # Words from OCR have no font, so the typed lines of a scan are checked as a whole.
        return typed_lines if _STAMP.match(_text_of(typed_lines)) else []
    for _, group in groupby(typed_lines, lambda line: (round(line.left), round(line.size))):
        aligned_lines = list(group)
        text = _text_of(aligned_lines)
        if len(aligned_lines) <= MAX_STAMP_LINES and _STAMP.match(text) and _STAMP_END.search(text):
            return aligned_lines
    return []


def _without_lines(page: Page, lines: list[Line]) -> Page:
    removed_words = {word for line in lines for word in line.words}
    return replace(page, words=[word for word in page.words if word not in removed_words])


def _page_blocks(page: Page) -> Iterator[TextBlock]:
    parts = _split_at_tables(page)
    if not parts:
        return
    column = TextColumn.measure(list(lines_of(page.words)))
    for part in parts:
        if isinstance(part, Grid):
            yield _bordered_table(part, page.number)
            continue
        for group in split_at_frames(list(lines_of(part)), page):
            if group.is_frame:
                yield from _frame_blocks(group.lines, page.number)
            else:
                yield from _body_blocks(group.lines, column, page.number)


def _split_at_tables(page: Page) -> list[Grid | list[Word]]:
    """The page's bordered tables, filled with their words, and the words between the tables."""
    grids = list(grids_of(page))
    parts: list[Grid | list[Word]] = []
    for word in page.words:
        grid = next((grid for grid in grids if grid.cell_of(word)), None)
        if grid and (cell := grid.cell_of(word)):
            cell.words.append(word)
            if grid not in parts:
                parts.append(grid)
        elif parts and isinstance(parts[-1], list):
            parts[-1].append(word)
        else:
            parts.append([word])
    return parts


def _bordered_table(grid: Grid, page_number: int) -> TextBlock:
    rows = [[_text_cell(cell.words, cell.columns, cell.rows) for cell in row] for row in grid.rows]
    return TextBlock(kind="table", rows=rows, page=page_number)


def _text_cell(words: list[Word], columns: int = 1, rows: int = 1) -> TextCell:
    paragraphs: list[list[Line]] = []
    for line in lines_of(words):
        if paragraphs and not begins_paragraph_in_cell(paragraphs[-1][-1], line):
            paragraphs[-1].append(line)
        else:
            paragraphs.append([line])
    texts = ["".join(run.text for run in _runs_of(lines)) for lines in paragraphs]
    is_bold = bool(words) and all(word.bold for word in words)
    return TextCell(text="\n".join(texts), columns=columns, rows=rows, bold=is_bold)


def _frame_blocks(lines: list[Line], page_number: int) -> Iterator[TextBlock]:
    """Yields a block for each line of a letterhead or a signature block."""
    for line in lines:
        if block := text_block(_runs_of([line]), aside=True, page=page_number):
            yield block


def _body_blocks(lines: list[Line], column: TextColumn, page_number: int) -> Iterator[TextBlock]:
    """Yields paragraphs, and the tables between them that have no borders or were scanned."""
    paragraph_lines: list[Line] = []
    for column_count, group in groupby(_side_by_side(lines), len):
        rows = list(group)
        if column_count >= MIN_BORDERLESS_COLUMNS and len(rows) >= MIN_BORDERLESS_ROWS:
            yield from _paragraphs(paragraph_lines, column, page_number)
            paragraph_lines = []
            cells = [[_text_cell(line.words) for line in row] for row in rows]
            yield TextBlock(kind="table", rows=cells, page=page_number)
        else:
            paragraph_lines += map(_as_one_line, rows)
    yield from _paragraphs(paragraph_lines, column, page_number)


def _side_by_side(lines: list[Line]) -> list[list[Line]]:
    """Groups the lines that stand beside each other into rows, leaving out dividers ("***")."""
    rows: list[list[Line]] = []
    for line in lines:
        if not line.text.strip(_DIVIDER_CHARACTERS):
            continue
        previous_line = rows[-1][-1] if rows else None
        if previous_line and line.is_beside(previous_line) and line.left > previous_line.left:
            rows[-1].append(line)
        else:
            rows.append([line])
    return rows


def _as_one_line(row: list[Line]) -> Line:
    return Line([word for line in row for word in line.words])


def _paragraphs(lines: list[Line], column: TextColumn, page_number: int) -> Iterator[TextBlock]:
    paragraphs: list[list[Line]] = []
    for line in lines:
        if paragraphs and not begins_paragraph(paragraphs[-1], line, column):
            paragraphs[-1].append(line)
        else:
            paragraphs.append([line])
    for paragraph in paragraphs:
        block = text_block(
            _runs_of(paragraph),
            heading=_heading_level(paragraph, column),
            centred=any(map(column.is_centred, paragraph)),
            aside=bool(_STAMP.match(_text_of(paragraph))),
            page=page_number,
        )
        if block:
            yield block


def _heading_level(paragraph: list[Line], column: TextColumn) -> int:
    """The level that the PDF's tags give, or else 1 for a few lines in large print, or else 0."""
    first_line = paragraph[0]
    if tagged_level := first_line.words[0].heading:
        return tagged_level
    is_large = first_line.size > HEADING_SIZE_RATIO * column.size
    return 1 if is_large and len(paragraph) <= MAX_HEADING_LINES else 0


def _text_of(lines: list[Line]) -> str:
    return " ".join(line.text for line in lines)


def _runs_of(lines: list[Line]) -> list[TextRun]:
    """The lines' text, with web addresses and words that were split after a hyphen rejoined."""
    pieces = []
    wrapped_address_parts = wrapped_addresses(lines)
    for line in lines:
        for word, next_word in zip_longest(line.words, line.words[1:]):
            joins_next = _joins_next_word(word, next_word) or word in wrapped_address_parts
            text = word.text if joins_next else f"{word.text} "
            pieces.append(Formatted(text, word.bold, word.struck))
    return tidy(written_out(pieces))


def _joins_next_word(word: Word, next_in_line: Word | None) -> bool:
    """Whether no space follows the word. At the end of a line, that is so after a hyphen."""
    if next_in_line:
        return next_in_line.attached
    return len(word.text) > 1 and word.text.endswith("-")
