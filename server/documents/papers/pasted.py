"""Reads pasted text, in which tabs or bars separate the cells of a table."""

import re
from collections.abc import Iterator
from itertools import groupby

from server.accounts.people.lists.legacy_fonts import detect_font, to_unicode
from server.base.user_text import paragraphs
from server.documents.papers.structure import text_block
from server.documents.papers.text import PaperText, TextBlock, TextCell, TextRun, within_limits

MAX_UNWRAPPED_LINE = 40  # characters; only a longer line is taken to have wrapped
_RULE_ROW = re.compile(r"[-:| ]+")  # under the header of a Markdown table
_MARKDOWN_HEADING = re.compile(r"#{1,4} ")
_MARKDOWN_BOLD = re.compile(r"\*\*(?=\S)([^*]+)\*\*")
_LETTER_MARK = re.compile(r"[a-zđ][).\/]")
_FOOTNOTE = re.compile(r"(\[\d+\]) (.+)")
_NUMBERED_ROW = re.compile(r"[\d.]+ ?\|")


def pasted_text(text: str) -> PaperText:
    if font := detect_font(lines := text.splitlines()):
        text = "\n".join(to_unicode(line, font, names=False) for line in lines)
    return within_limits("document", _blocks(paragraphs(text).split("\n")))


def _blocks(lines: list[str]) -> Iterator[TextBlock]:
    lines = [_MARKDOWN_BOLD.sub(r"\1", line) for line in lines]
    for is_table, places in groupby(range(len(lines)), lambda index: _is_row(lines, index)):
        group = [lines[index] for index in places]
        if is_table:
            yield _table(group)
        else:
            yield from filter(None, map(_paragraph, _join_wrapped_lines(group)))


def _is_row(lines: list[str], index: int) -> bool:
    """Whether a line has cells, or is a merged row before a numbered one."""
    is_merged_row = (
        0 < index < len(lines) - 1
        and "|" in lines[index - 1]
        and _NUMBERED_ROW.match(lines[index + 1])
    )
    return "|" in lines[index] or bool(is_merged_row)


def _paragraph(text: str) -> TextBlock | None:
    if note := _FOOTNOTE.fullmatch(text):
        runs = [TextRun(text=note[2])]
        return TextBlock(kind="paragraph", label=note[1], runs=runs, footnote=True)
    mark = heading[0] if (heading := _MARKDOWN_HEADING.match(text)) else ""
    return text_block([TextRun(text=text.removeprefix(mark))], heading=mark.count("#"))


def _table(lines: list[str]) -> TextBlock:
    lines = [line for line in lines if line and not _RULE_ROW.fullmatch(line)]
    if all(line[0] == line[-1] == "|" for line in lines):
        lines = [line[1:-1] for line in lines]
    rows = [[TextCell(text=cell.strip()) for cell in line.split("|")] for line in lines]
    width = max(map(len, rows), default=0)
    for row in rows:
        if len(row) == 1 or (len(row) == 2 and re.fullmatch(r"([IVX]+|[A-E])\.?", row[0].text)):
            row[-1] = TextCell(text=row[-1].text, columns=width - len(row) + 1)  # heads a group
    return TextBlock(kind="table", rows=rows)


def _join_wrapped_lines(lines: list[str]) -> Iterator[str]:
    """Joins the lines of a sentence that was copied from a PDF, and drops empty lines."""
    pieces: list[str] = []
    for line in (*lines, ""):
        is_unfinished = (
            pieces and len(pieces[-1]) > MAX_UNWRAPPED_LINE and pieces[-1][-1] not in ".;:!?"
        )
        if not (is_unfinished and line[:1].islower() and not _LETTER_MARK.match(line)):
            if pieces:
                yield " ".join(pieces)
            pieces = []
        if line:
            pieces.append(line)
