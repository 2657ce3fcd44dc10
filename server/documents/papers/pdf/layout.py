"""Groups the text lines of PDF pages into headings, paragraphs, lists and tables. Pure."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby, pairwise
from statistics import median

from server.base.search_terms import strip_diacritics
from server.documents.papers.formatting import Formatted, written_out
from server.documents.papers.pdf.page_notes import without_notes
from server.documents.papers.pdf.page_words import Line, Page, Word, lines_of, wrapped_addresses
from server.documents.papers.pdf.ruled_tables import Grid, grids_of
from server.documents.papers.structure import is_frame, label_of, text_block, tidy
from server.documents.papers.text import TextBlock, TextCell, TextRun

EDGE = 0.1  # of the page's height: where headers and footers stand
SMALL_PRINT = 8.5  # points: the size of stamps
_STAMP = re.compile(
    r"(?:Người ký|Ký bởi|Cơ quan|Email|Digitally signed)\b.*(?:gian ký|Ngày ký|Date)"
)
_STAMP_END = re.compile(r"\d:\d\d:\d\d[-+:' \d]*$")
_MOTTO = ("cong hoa xa hoi chu nghia", "dang cong san viet nam")  # OCR loses tone marks
_PAGE_NUMBER = re.compile(r"[-–— ]*(?:trang |page )?\d{1,3}(?: ?/ ?\d{1,3})?[-–— ]*", re.IGNORECASE)
_LAST_OF_LETTERHEAD = re.compile(r"^Số\b|ngày.*tháng.*năm")
_SUBJECT = re.compile(r"V/v|Về\b")
_ARTICLE = re.compile(r"Điều \d+[a-z]?[.:] ")
_BEFORE_NUMBER = re.compile(r"(?i)\b(?:điều|khoản|điểm|mục|số|tháng|quý|tại|theo|và)$")
_SENTENCE_END = (".", ":", ";", "!", "?", "…", ".”", ".)", './.')  # fmt: skip


@dataclass(frozen=True, slots=True)
class _Column:
    """The margins, font size and line spacing of a page's text."""

    left: float
    right: float
    size: float
    leading: float  # line spacing, as a multiple of the font size

    @classmethod
    def of(cls, lines: Sequence[Line]) -> "_Column":
        steps = [(b.baseline - a.baseline) / a.size for a, b in pairwise(lines)]
        usual = sorted(step for step in steps if 0.8 < step < 2.6) or [1.2]
        lefts = sorted(line.left for line in lines)
        rights = sorted(line.right for line in lines)
        few = len(lines) // 12  # a stamp or a note in the margin
        sizes = [word.size for line in lines for word in line.words]
        size = median([size for size in sizes if size > SMALL_PRINT] or sizes)
        return cls(lefts[few], rights[-1 - few], size, usual[len(usual) // 4])

    def centres(self, line: Line) -> bool:
        before = line.left - self.left
        after = self.right - line.right
        return before > 0.5 * line.size and abs(before - after) < 1.6 * line.size


def blocks_of(pages: Sequence[Page]) -> list[TextBlock]:
    """Converts pages to text blocks, joining a paragraph that spans a page break."""
    blocks: list[TextBlock] = []
    previous = 0
    last = -1  # the index of the block that may go on
    last_note = -1  # the index of the note that may go on
    for page, notes in map(without_notes, pages):
        body, stamps = _without_stamp(page)
        for index, block in enumerate(_page_blocks(body)):
            if (
                index == 0
                and page.number == previous + 1
                and last >= 0
                and _goes_on(blocks[last], block)
            ):
                blocks[last] = _extended(blocks[last], block.runs)
            else:
                last = len(blocks)
                blocks.append(block)
        blocks += stamps
        previous = page.number
        for note in notes:
            runs = tidy(_pieces(list(lines_of(note.words))))
            if not note.label and last_note >= 0:
                blocks[last_note] = _extended(blocks[last_note], runs)
            else:
                last_note = len(blocks)
                blocks.append(
                    TextBlock(
                        kind="paragraph",
                        label=note.label,
                        runs=runs,
                        page=page.number,
                        footnote=True,
                    )
                )
    return _with_whole_rows(blocks)


def _without_stamp(page: Page) -> tuple[Page, list[TextBlock]]:
    """Takes a digital signature's typed words out of a page, where they may stand anywhere."""
    typed = [line for line in lines_of(page.words) if all(word.font for word in line.words)]
    if not page.recognised:
        typed = _stamp_lines(typed)
    if not _STAMP.match(" ".join(line.text for line in typed)):
        return page, []
    taken = {word for line in typed for word in line.words}
    stamp = TextBlock(kind="paragraph", runs=tidy(_pieces(typed)), page=page.number, aside=True)
    return replace(page, words=[word for word in page.words if word not in taken]), [stamp]


def _stamp_lines(lines: list[Line]) -> list[Line]:
    """A few aligned lines of one size that name a signer and end with a time."""
    for _, group in groupby(lines, lambda line: (round(line.left), round(line.size))):
        aligned = list(group)
        text = " ".join(line.text for line in aligned)
        if len(aligned) < 12 and _STAMP.match(text) and _STAMP_END.search(text):
            return aligned
    return []


def _with_whole_rows(blocks: list[TextBlock]) -> list[TextBlock]:
    """Rejoins the table rows that a page break cuts in the middle of a sentence."""
    whole: list[TextBlock] = []
    for block in blocks:
        above = whole[-1].rows if whole and whole[-1].page < block.page else []
        rows = block.rows
        at = next((n for n, row in enumerate(rows) if row not in above[:3]), None)  # after headings
        if not above or at is None or not _is_rest_of(above[-1], rows[at]):
            whole.append(block)
            continue
        row = [
            cell.model_copy(update={"text": f"{cell.text} {rest.text}".strip()})
            for cell, rest in zip(above[-1], rows[at], strict=True)
        ]
        whole[-1] = whole[-1].model_copy(update={"rows": [*above[:-1], row]})
        if left := rows[:at] + rows[at + 1 :]:
            whole.append(block.model_copy(update={"rows": left}))
    return whole


def _is_rest_of(row: list[TextCell], rest: list[TextCell]) -> bool:
    if not row or [(c.columns, 1) for c in row] != [(c.columns, c.rows) for c in rest]:
        return False
    texts = [cell.text for cell in rest if cell.text]
    if rest[0].text or not texts or not all(any(map(str.isalpha, text)) for text in texts):
        return False
    return texts[0][0].islower() and not label_of(texts[0])[0]


def _extended(block: TextBlock, more: list[TextRun]) -> TextBlock:
    runs = [*block.runs, TextRun(text=" "), *more]
    return block.model_copy(update={"runs": tidy((run.text, run.bold) for run in runs)})


def _goes_on(last: TextBlock, block: TextBlock) -> bool:
    if last.kind not in ("paragraph", "item") or block.kind != "paragraph":
        return False
    if last.aside or block.aside:
        return False
    open_ended = len(last.text) > 60 and not last.text.endswith(_SENTENCE_END)
    return open_ended or block.text[:1].islower()


def without_headers(pages: Sequence[Page]) -> Iterator[Page]:
    """Yields the pages without page numbers and running headers or footers."""

    def key(line: Line) -> str:
        """Ignores a page number, but not the number in a heading such as "Phụ lục 2"."""
        return re.sub(r"(?i)(?:trang|page|\|) ?\d+|\d+ ?/ ?\d{1,3}$", "", line.text)

    edges = [list(_edge_lines(page)) for page in pages]
    seen = Counter(text for lines in edges for text in set(map(key, lines)))
    for page, lines in zip(pages, edges, strict=True):
        dropped = {
            word
            for line in lines
            if _PAGE_NUMBER.fullmatch(line.text)
            or (seen[key(line)] > max(1, len(pages) / 2) and page is not pages[0])
            or (seen[key(line)] > max(1, len(pages) / 2) and line.baseline > page.height / 2)
            for word in line.words
        }
        words = [word for word in page.words if word not in dropped]
        yield replace(page, words=words, omitted=page.omitted + [word.box for word in dropped])


def _edge_lines(page: Page) -> Iterator[Line]:
    """Yields a page's top and bottom lines if they are near the edge and outside tables."""
    lines = list(lines_of(page.words))
    grids = list(grids_of(page))
    if not lines:
        return
    ends = [pick(lines, key=lambda line: line.baseline) for pick in (min, max)]
    for line in lines:
        outer = not EDGE < line.baseline / page.height < 1 - EDGE
        free = not any(grid.cell_of(line.words[0]) for grid in grids)
        motto = strip_diacritics(line.text).startswith(_MOTTO)  # begins an enclosed form
        if outer and free and not motto and any(map(line.is_beside, ends)):
            yield line


def _page_blocks(page: Page) -> Iterator[TextBlock]:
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
    if not parts:
        return
    column = _Column.of(list(lines_of(page.words)))
    for part in parts:
        if isinstance(part, Grid):
            rows = [[_cell(c.words, c.columns, c.rows) for c in row] for row in part.rows]
            yield TextBlock(kind="table", rows=rows, page=page.number)
            continue
        for lines, aside in _frames_apart(list(lines_of(part)), page):
            if aside:
                runs = (tidy(_pieces([line])) for line in lines)
                blocks = (text_block(line, aside=True, page=page.number) for line in runs)
                yield from filter(None, blocks)
            else:
                yield from _body(lines, column, page.number)


def _cell(words: list[Word], columns: int = 1, rows: int = 1) -> TextCell:
    paragraphs: list[list[Line]] = []
    for line in lines_of(words):
        if paragraphs and not _begins_in_cell(paragraphs[-1][-1], line):
            paragraphs[-1].append(line)
        else:
            paragraphs.append([line])
    texts = ("".join(run.text for run in tidy(_pieces(lines))) for lines in paragraphs)
    bold = bool(words) and all(word.bold for word in words)
    return TextCell(text="\n".join(texts), columns=columns, rows=rows, bold=bold)


def _begins_in_cell(last: Line, line: Line) -> bool:
    if last.is_beside(line):
        return False
    tagged = last.words[-1].paragraph != line.words[0].paragraph
    return tagged or (bool(label_of(line.text)[0]) and not line.text[0].isdigit())


def _frames_apart(lines: list[Line], page: Page) -> Iterator[tuple[list[Line], bool]]:
    """Splits lines into groups, each flagged True if it is a letterhead or signature block."""
    while anchor := next((line for line in lines if _is_anchor(line, page)), None):
        zone = [anchor]
        # The signer's titles may begin higher than the recipients beside them.
        titles = [
            n for n in lines if n.text.isupper() and n.left > max(anchor.right, page.width / 2)
        ]
        near = (
            n
            for n in lines
            if anchor.baseline - n.baseline < (4 if n in titles else 1.5) * anchor.size
        )
        for line in sorted(near, key=lambda line: line.baseline):
            if not _is_off_centre(line, page):
                if line.baseline > anchor.baseline:
                    break
            elif line is not anchor:
                zone.append(line)
        ends = [line for line in zone[:12] if _LAST_OF_LETTERHEAD.search(line.text)]
        if ends and anchor.baseline < page.height / 4:
            subject = next((n.baseline for n in zone if _SUBJECT.match(n.text)), page.height)
            zone = [
                n
                for n in zone
                if n is anchor
                or (
                    n.baseline < ends[-1].baseline + n.size
                    and (n.baseline < subject or n.middle > page.width / 2)
                )
            ]
        first = min(map(lines.index, zone))
        yield lines[:first], False
        yield sorted(zone, key=lambda line: (line.middle > page.width / 2, line.baseline)), True
        lines = [line for line in lines[first:] if line not in zone]
    yield lines, False


def _is_anchor(line: Line, page: Page) -> bool:
    stands_out = line.text.isupper() or line.text.startswith("Nơi nhận")
    framing = stands_out and (
        is_frame([line.text]) or strip_diacritics(line.text).startswith(_MOTTO)
    )
    return framing and _is_off_centre(line, page)


def _is_off_centre(line: Line, page: Page) -> bool:
    narrow = line.right - line.left < 0.56 * page.width
    return narrow and abs(line.middle / page.width - 0.52) > 0.08


def _body(lines: list[Line], column: _Column, page: int) -> Iterator[TextBlock]:
    rows: list[list[Line]] = []
    for line in lines:
        if not line.text.strip(" *_-–—"):
            continue
        if rows and line.is_beside(rows[-1][-1]) and line.left > rows[-1][-1].left:
            rows[-1].append(line)
        else:
            rows.append([line])
    plain: list[Line] = []
    for width, group in groupby(rows, len):
        alike = list(group)
        if width > 2 and len(alike) > 1:  # a table without borders, or a scanned one
            yield from _paragraphs(plain, column, page)
            cells = [[_cell(line.words) for line in row] for row in alike]
            yield TextBlock(kind="table", rows=cells, page=page)
            plain = []
        else:
            plain += [Line([word for line in row for word in line.words]) for row in alike]
    yield from _paragraphs(plain, column, page)


def _paragraphs(lines: list[Line], column: _Column, page: int) -> Iterator[TextBlock]:
    groups: list[list[Line]] = []
    for line in lines:
        if groups and not _begins_paragraph(groups[-1], line, column):
            groups[-1].append(line)
        else:
            groups.append([line])
    for group in groups:
        large = group[0].size > 1.3 * column.size and len(group) <= 3
        block = text_block(
            tidy(_pieces(group)),
            heading=group[0].words[0].heading or int(large),
            centred=any(map(column.centres, group)),
            aside=bool(_STAMP.match(" ".join(line.text for line in group))),
            page=page,
        )
        if block:
            yield block


def _begins_paragraph(before: list[Line], line: Line, column: _Column) -> bool:
    last = before[-1]
    first = line.words[0]
    # Whether the first word would have fitted on the line before.
    short = column.right - last.right > first.right - first.left + 1.5 * line.size
    if first.paragraph is not None and last.words[-1].paragraph is not None:
        broken = short and bool(label_of(line.text)[0])
        return first.paragraph != last.words[-1].paragraph or broken
    step = (line.baseline - last.baseline) / max(line.size, last.size)
    ended = last.text.endswith(_SENTENCE_END)
    if step > 1.6 * column.leading or not 0.75 < line.size / last.size < 1.33:
        return True
    sibling = first.text == before[0].words[0].text and abs(line.left - before[0].left) < 2
    if label_of(line.text)[0] and (ended or short or sibling or last.bold or last.text.isupper()):
        return True
    if _begins_clause(before, line, column) or (
        last.text.isupper() != line.text.isupper() and short
    ):
        return True
    if line.text[0].islower():
        return False
    if step < 0:
        return ended or len(before) == 1 or last.bold != line.bold  # the next column
    if column.centres(last) and column.centres(line) and not ended:
        return last.bold != line.bold or step > 1.2 * column.leading
    indented = line.left > (last.left if len(before) > 1 else column.left) + line.size
    spaced = step > 1.2 * column.leading
    return short or ((ended or last.bold != line.bold) and (indented or spaced))


def _begins_clause(before: list[Line], line: Line, column: _Column) -> bool:
    """Whether a numbered line begins a paragraph even after a full, unpunctuated line."""
    label = label_of(line.text)[0]
    last = before[-1]
    numbered = any(map(str.isalnum, label)) or _ARTICLE.match(line.text)
    if not numbered or _BEFORE_NUMBER.search(last.text):
        return False
    if label == "1." and _ARTICLE.match(before[0].text):
        return True
    if len(before) > 1:
        return last.left + line.size < line.left < last.left + 5 * line.size
    # A second line that is indented further than the first may be a hanging indent.
    indent = line.left - column.left
    return line.size < indent < 5 * line.size and abs(line.left - last.left) < 2


def _pieces(lines: list[Line]) -> Iterator[tuple[str, bool]]:
    """Yields (word, bold) pairs, rejoining web addresses and words split after a hyphen."""
    runs = []
    wrapped = wrapped_addresses(lines)
    for line in lines:
        for word, after in zip(line.words, [*line.words[1:], None], strict=True):
            joined = after.attached if after else len(word.text) > 1 and word.text.endswith("-")
            joined = joined or word in wrapped
            runs.append(Formatted(word.text + ("" if joined else " "), word.bold, word.struck))
    return written_out(runs)
