"""Renders a document as DOCX for editing in Word: the PDF's text, with named styles."""

import io
from collections.abc import Iterable
from datetime import datetime
from typing import Any

from docx import Document as new_file
from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH as Align
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Mm, Pt

from server.base.texts import say
from server.documents.render.glyphs import printable
from server.documents.render.pdf import footer_of
from server.session.minutes.document import (
    Aside,
    Block,
    Document,
    Heading,
    Paragraph,
    Signature,
    Table,
)

WIDTH = 165  # mm between the margins
SHORT = 300  # characters of a cell that surely fits on one page
# Points, cut (bold, italic, underlined), alignment, points before and after; as in page.typ.
STYLES = {
    "Normal": (14, "", Align.LEFT, 0, 0),
    "Body Text": (14, "", Align.JUSTIFY, 3, 3),
    "Heading 1": (14, "b", Align.JUSTIFY, 6, 3),
    "Enacting": (14, "b", Align.CENTER, 9, 9),
    "Title": (16, "b", Align.CENTER, 18, 0),
    "Subtitle": (14, "b", Align.CENTER, 0, 6),
    "Header": (13, "", Align.CENTER, 0, 0),
    "Footer": (8, "", Align.CENTER, 0, 0),
    "Letterhead": (13, "", Align.CENTER, 0, 0),
    "Issuer": (13, "b", Align.CENTER, 0, 0),
    "Party": (14, "bu", Align.CENTER, 0, 0),
    "Date": (14, "i", Align.CENTER, 6, 6),
    "Salutation": (14, "i", Align.CENTER, 6, 6),
    "Table Head": (11, "b", Align.LEFT, 2, 2),
    "Table Text": (11, "", Align.LEFT, 2, 2),
    "Later Head": (13, "b", Align.CENTER, 4, 4),
    "Later Label": (13, "b", Align.LEFT, 4, 0),
    "Later Text": (13, "i", Align.LEFT, 2, 4),
    "Recipients Head": (12, "iu", Align.LEFT, 0, 0),
    "Recipients": (12, "", Align.LEFT, 0, 0),
    "Signature": (14, "b", Align.CENTER, 0, 0),
    "Signer": (14, "b", Align.CENTER, 57, 0),
}
Line = tuple[str, str]  # text, style


def render_docx(document: Document, at: datetime) -> bytes:
    file = new_file()
    about = file.core_properties
    about.title = _text(f"{document.title} {document.subject}")[:255]
    about.author = _text(document.issuer)[:255]
    about.comments = ""
    about.created = about.modified = at
    _styles(file)
    # Otherwise Word stretches a justified line that ends in a break across the page.
    file.settings.element.find(qn("w:compat")).insert(0, OxmlElement("w:doNotExpandShiftReturn"))
    _pages(file.sections[0], footer_of(document))
    issuer = [(document.superior, "Letterhead"), (document.issuer, "Issuer")]
    issuer += [("*", "Letterhead"), (document.number, "Letterhead")]
    _beside(file, issuer, [(say("reports.party"), "Party"), (document.place_date, "Date")], 115)
    for words, style in (
        (document.title, "Title"),
        (document.subject, "Subtitle"),
        ("-----" if document.place_date else "", "Letterhead"),
        (document.addressee, "Salutation"),
    ):
        if words:
            file.add_paragraph(_text(words), style)
    for before, block in zip((None, *document.blocks), document.blocks, strict=False):
        if isinstance(before, Table | Aside) and isinstance(block, Table | Aside):
            file.add_paragraph()  # otherwise Word merges adjacent tables
        _block(file, block, "Enacting" if document.kind == "decision" else "Heading 1")
    last = file.paragraphs[-1].paragraph_format
    last.keep_with_next = True  # signatures never stand alone
    last.space_after = Pt(18)
    left = [(line, "Recipients Head") for line in document.recipients[:1]]
    left += [(line, "Recipients") for line in document.recipients[1:]]
    _beside(file, left or _signature(document.left), _signature(document.right), 100)
    for n, block in enumerate(document.annex):
        _block(file, block, "Heading 1")
        if n == 0:
            file.paragraphs[-1].paragraph_format.page_break_before = True
    buffer = io.BytesIO()
    file.save(buffer)
    return buffer.getvalue()


def _text(words: str) -> str:
    """Returns the printable text without NUL, which the font has but XML forbids."""
    return str(printable(words)).replace("\0", "")


def _styles(file: Any) -> None:
    for name, (size, cut, alignment, before, after) in STYLES.items():
        if name not in file.styles:
            file.styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH)
        style = file.styles[name]
        for themed in style.element.xpath("w:rPr | w:pPr/w:pBdr"):  # the template's colour and font
            themed.getparent().remove(themed)
        font = style.font
        form = style.paragraph_format
        font.name = "Times New Roman"
        font.size = Pt(size)
        font.bold, font.italic, font.underline = (mark in cut for mark in "biu")
        style.element.rPr.append(OxmlElement("w:lang", {qn("w:val"): "vi-VN"}))
        form.alignment = alignment
        form.space_before = Pt(before)
        form.space_after = Pt(after)
        form.line_spacing = 1
        if alignment == Align.JUSTIFY:
            form.first_line_indent = Mm(10)
            form.line_spacing = Pt(18)
    file.styles["Enacting"].paragraph_format.keep_with_next = True
    # Word's own 1.9 mm leave too little of a narrow column, and it breaks words to fit.
    for margin in file.styles["Table Grid"].element.xpath(".//w:tblCellMar/*[@w:w != 0]"):
        margin.set(qn("w:w"), str(Mm(0.8).twips))


def _pages(section: Any, footer: str) -> None:
    section.page_width, section.page_height = Mm(210), Mm(297)
    section.top_margin = section.bottom_margin = Mm(20)
    section.left_margin = Mm(30)
    section.right_margin = Mm(15)
    section.header_distance = section.footer_distance = Mm(9)
    section.different_first_page_header_footer = True  # numbered from the second page on
    section.header.paragraphs[0]._p.append(OxmlElement("w:fldSimple", {qn("w:instr"): "PAGE"}))
    for foot in (section.footer, section.first_page_footer):
        foot.paragraphs[0].text = _text(footer)


def _block(file: Any, block: Block, heading: str) -> None:
    match block:
        case Paragraph(runs):
            paragraph = file.add_paragraph(style="Body Text")
            for run in runs:
                style = "Strong" if run.bold else "Emphasis" if run.italic else None
                paragraph.add_run(_text(run.text), style)
        case Heading(words, note, centred):
            paragraph = file.add_paragraph(_text(words), "Enacting" if centred else heading)
            if note:
                paragraph.add_run(("\n" if centred else " ") + _text(note), "Emphasis").bold = False
        case Aside(words, paragraphs):
            table = _table(file, (1,))
            table.style = "Table Grid"
            runs = tuple(run for line in paragraphs for run in line.runs)
            _row(table, [[(words, "Later Head")]], "w:tblHeader")
            _row(table, [[(run.text, "Later Label" if run.bold else "Later Text") for run in runs]])
        case Table(weights, head, rows):
            table = _table(file, weights)
            table.style = "Table Grid"
            if head:
                _row(table, ([(cell, "Table Head")] for cell in head), "w:tblHeader")
            for row in rows:
                whole = ["w:cantSplit"] if max(map(len, row)) < SHORT else []
                _row(table, ([(cell, "Table Text")] for cell in row), *whole)
            for y, x, height, width in block.merged:
                last = table.rows[y + height - 1].cells[x + width - 1]
                merged = table.rows[y].cells[x].merge(last)
                for empty in merged.paragraphs[1:]:
                    merged._tc.remove(empty._p)


def _table(file: Any, weights: tuple[int, ...]) -> Any:
    table = file.add_table(0, len(weights))
    table.autofit = False
    for column, weight in zip(table.columns, weights, strict=True):
        column.width = Mm(WIDTH * weight / sum(weights))
    return table


def _row(table: Any, cells: Iterable[list[Line]], *marks: str) -> None:
    row = table.add_row()
    row._tr.get_or_add_trPr().extend(OxmlElement(mark) for mark in marks)
    for cell, lines in zip(row.cells, cells, strict=True):
        for index, (words, style) in enumerate(lines):
            paragraph = cell.add_paragraph() if index else cell.paragraphs[0]
            paragraph.text = _text(words)
            # By its id: looking a style up by name would take most of a long list's time.
            paragraph._p.style = style.replace(" ", "")


def _beside(file: Any, left: list[Line], right: list[Line], weight: int) -> None:
    _row(_table(file, (100, weight)), (left, right), "w:cantSplit")


def _signature(signature: Signature | None) -> list[Line]:
    if signature is None:
        return []
    return [*((line, "Signature") for line in signature.lines), (signature.name, "Signer")]
