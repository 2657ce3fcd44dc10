"""Parses pasted text or a Word file into lines and tables, to import a draft resolution."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from server.accounts.people.lists.legacy_fonts import detect_font, to_unicode
from server.base.user_text import paragraphs
from server.documents.papers.text import PaperText, TextCell

_RULE_ROW = re.compile(r"[-:| ]+")  # under the header of a Markdown table
_MARKDOWN_HEADING = re.compile(r"#{1,4} ")
_MARKDOWN_BOLD = re.compile(r"\*\*(?=\S)([^*]+)\*\*")
_LETTER_MARK = re.compile(r"[a-zđ][).\/]")


@dataclass(frozen=True, slots=True)
class Line:
    """A paragraph, with its list mark in front as if it had been typed."""

    text: str
    heading: bool = False  # by its style


@dataclass(frozen=True, slots=True)
class Table:
    rows: tuple[tuple[str, ...], ...]

    @property
    def lines(self) -> list[str]:
        return [" | ".join(row) for row in self.rows if any(row)]

    @property
    def text(self) -> str:
        return "\n".join(self.lines)


Block = Line | Table


def pasted_blocks(text: str) -> list[Block]:
    """Parses pasted text into lines and tables, whose cells are separated by tabs or bars."""
    if font := detect_font(lines := text.splitlines()):
        text = "\n".join(to_unicode(line, font, names=False) for line in lines)
    blocks: list[Block] = []
    for is_table, group in groupby(paragraphs(text).split("\n"), lambda line: "|" in line):
        if is_table:
            blocks.append(_table(list(group)))
        else:
            blocks += map(_line, _unwrapped(list(group)))
    return blocks


def _line(text: str) -> Line:
    heading = _MARKDOWN_HEADING.match(text)
    return Line(_MARKDOWN_BOLD.sub(r"\1", text[heading.end() if heading else 0 :]), bool(heading))


def _table(lines: list[str]) -> Table:
    lines = [_MARKDOWN_BOLD.sub(r"\1", line) for line in lines if not _RULE_ROW.fullmatch(line)]
    if all(line[0] == line[-1] == "|" for line in lines):
        lines = [line[1:-1] for line in lines]
    return Table(tuple(tuple(cell.strip() for cell in line.split("|")) for line in lines))


def _unwrapped(lines: list[str]) -> Iterator[str]:
    """Joins the lines of a sentence that was copied from a PDF, and drops empty lines."""
    pieces: list[str] = []
    for line in (*lines, ""):
        unfinished = pieces and len(pieces[-1]) > 40 and pieces[-1][-1] not in ".;:!?"
        if not (unfinished and line[:1].islower() and not _LETTER_MARK.match(line)):
            if pieces:
                yield " ".join(pieces)
            pieces = []
        if line:
            pieces.append(line)


def paper_blocks(paper: PaperText) -> list[Block]:
    blocks: list[Block] = []
    for block in paper.blocks:
        if block.kind == "table":
            blocks.append(Table(tuple(_full_rows(block.rows))))
        else:
            lines = paragraphs(block.labelled_text).split("\n")
            blocks += [Line(line, block.kind == "heading") for line in lines if line]
    return [block for block in blocks if block.text]


def _full_rows(rows: Sequence[Sequence[TextCell]]) -> Iterator[tuple[str, ...]]:
    """Yields a table's rows, repeating a vertically merged cell in each row that it spans."""
    covered: dict[tuple[int, int], str] = {}
    for at, cells in enumerate(rows):
        row: list[str] = []
        for cell in (*cells, None):
            while (at, len(row)) in covered:
                row.append(covered.pop((at, len(row))))
            if cell is not None:
                text = paragraphs(cell.text)
                covered |= {(at + down, len(row)): text for down in range(1, cell.rows)}
                row.append(text)
        if any(row):
            yield tuple(row)
