"""Imports a resolution, and writes its tree as indented lines."""

import io
from datetime import date

from docx.document import Document

from server.documents.papers.pasted import pasted_text
from server.documents.papers.word.docx import docx_text
from server.meeting.convening.resolution.outline import Outline, read_outline

DAY = date(2026, 12, 17)
ROSTER = {"men": "Hà Thị Mến", "binh": "Cà Văn Bình", "binh2": "Lò Thị Bình", "hoa": "Vi Văn Hòa"}
HEAD = "TT\tNội dung công việc\tNgười thực hiện\tThời hạn\n"


def read(text: str) -> Outline:
    return read_outline(pasted_text(text), ROSTER, DAY)


def read_word(document: Document) -> Outline:
    document.save(data := io.BytesIO())
    return read_outline(docx_text(data.getvalue()), ROSTER, DAY)


def shown(outline: Outline) -> list[str]:
    depths: dict[str | None, int] = {None: -1}
    for part in outline.text.parts:
        depths[part.id] = depths[part.parent] + 1
    return [f"{' ' * depths[part.id]}[{part.label}] {part.text}" for part in outline.text.parts]


def add_table(document: Document, *lines: str) -> None:
    """Bars separate the cells. `<` merges a cell with the one to its left, `^` with that above."""
    rows = [line.split("|") for line in lines]
    table = document.add_table(len(rows), len(rows[0]))
    for y, row in enumerate(rows):
        for x, text in enumerate(row):
            if text in ("<", "^"):
                table.cell(y - (text == "^"), x - (text == "<")).merge(table.cell(y, x))
            else:
                table.cell(y, x).text = text
