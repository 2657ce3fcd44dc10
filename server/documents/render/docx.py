"""Renders a document as DOCX for editing in Word: the PDF's text, with named styles."""

import io
from collections.abc import Iterable
from datetime import datetime
from functools import cache
from typing import Any, NamedTuple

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
    Run,
    Signature,
    Table,
)

WIDTH = 165  # mm between the margins
SHORT = 300  # characters of a cell that surely fits on one page
MAX_PROPERTY_LENGTH = 255  # characters of the file's title or author


class Style(NamedTuple):
    """A paragraph style. Its size and spaces are in points."""

    size: int
    alignment: Align
    space_before: int = 0
    space_after: int = 0
    bold: bool = False
    italic: bool = False
    underline: bool = False


# These follow the PDF's layout in page.typ.
STYLES = {
    "Normal": Style(14, Align.LEFT),
    "Body Text": Style(14, Align.JUSTIFY, space_before=3, space_after=3),
    "Heading 1": Style(14, Align.JUSTIFY, space_before=6, space_after=3, bold=True),
    "Enacting": Style(14, Align.CENTER, space_before=9, space_after=9, bold=True),
    "Title": Style(16, Align.CENTER, space_before=18, bold=True),
    "Subtitle": Style(14, Align.CENTER, space_after=6, bold=True),
    "Header": Style(13, Align.CENTER),
    "Footer": Style(8, Align.CENTER),
    "Letterhead": Style(13, Align.CENTER),
    "Issuer": Style(13, Align.CENTER, bold=True),
    "Party": Style(14, Align.CENTER, bold=True, underline=True),
    "Date": Style(14, Align.CENTER, space_before=6, space_after=6, italic=True),
    "Salutation": Style(14, Align.CENTER, space_before=6, space_after=6, italic=True),
    "Table Head": Style(11, Align.LEFT, space_before=2, space_after=2, bold=True),
    "Table Text": Style(11, Align.LEFT, space_before=2, space_after=2),
    "Later Head": Style(13, Align.CENTER, space_before=4, space_after=4, bold=True),
    "Later Label": Style(13, Align.LEFT, space_before=4, bold=True),
    "Later Text": Style(13, Align.LEFT, space_before=2, space_after=4, italic=True),
    "Recipients Head": Style(12, Align.LEFT, italic=True, underline=True),
    "Recipients": Style(12, Align.LEFT),
    "Signature": Style(14, Align.CENTER, bold=True),
    "Signer": Style(14, Align.CENTER, space_before=57, bold=True),
}
Line = tuple[str, str]  # text, style


def render_docx(document: Document, at: datetime) -> bytes:
    file = new_file(io.BytesIO(_template()))
    properties = file.core_properties
    properties.title = _text(f"{document.title} {document.subject}")[:MAX_PROPERTY_LENGTH]
    properties.author = _text(document.issuer)[:MAX_PROPERTY_LENGTH]
    properties.comments = ""
    properties.created = properties.modified = at
    _set_up_pages(file.sections[0], footer_of(document))
    _add_heading_part(file, document)
    _add_body(file, document)
    _add_signatures(file, document)
    _add_annex(file, document)
    return _saved(file)


@cache
def _template() -> bytes:
    """An empty document with our styles."""
    file = new_file()
    _remove_unused_styles(file)
    _define_styles(file)
    # Otherwise Word stretches a justified line that ends in a break across the page.
    file.settings.element.find(qn("w:compat")).insert(0, OxmlElement("w:doNotExpandShiftReturn"))
    return _saved(file)


def _saved(file: Any) -> bytes:
    buffer = io.BytesIO()
    file.save(buffer)
    return buffer.getvalue()


def _add_heading_part(file: Any, document: Document) -> None:
    """Adds the letterhead, the title and the addressee."""
    issuer = [(document.superior, "Letterhead"), (document.issuer, "Issuer")]
    issuer += [("*", "Letterhead"), (document.number, "Letterhead")]
    _add_side_by_side(
        file, issuer, [(say("reports.party"), "Party"), (document.place_date, "Date")], 115
    )
    title_rule = "-----" if document.place_date else ""
    for words, style in (
        (document.title, "Title"),
        (document.subject, "Subtitle"),
        (title_rule, "Letterhead"),
        (document.addressee, "Salutation"),
    ):
        if words:
            _add_paragraph(file, words, style)


def _add_body(file: Any, document: Document) -> None:
    for previous_block, block in zip((None, *document.blocks), document.blocks, strict=False):
        if isinstance(previous_block, Table | Aside) and isinstance(block, Table | Aside):
            file.add_paragraph()  # otherwise Word merges adjacent tables
        _add_block(file, block, "Enacting" if document.kind == "decision" else "Heading 1")


def _add_signatures(file: Any, document: Document) -> None:
    last = file.paragraphs[-1].paragraph_format
    last.keep_with_next = True  # signatures never stand alone
    last.space_after = Pt(18)
    left = [(line, "Recipients Head") for line in document.recipients[:1]]
    left += [(line, "Recipients") for line in document.recipients[1:]]
    _add_side_by_side(file, left or _signature(document.left), _signature(document.right), 100)


def _add_annex(file: Any, document: Document) -> None:
    for n, block in enumerate(document.annex):
        _add_block(file, block, "Heading 1")
        if n == 0:
            file.paragraphs[-1].paragraph_format.page_break_before = True


def _text(words: str) -> str:
    """Returns the printable text without NUL, which the font has but XML forbids."""
    return str(printable(words)).replace("\0", "")


def _remove_unused_styles(file: Any) -> None:
    """Removes 800 KB of the library's template: table styles, and a second list for Word 2010."""
    for style in list(file.styles):
        if style.type == WD_STYLE_TYPE.TABLE and style.name not in ("Normal Table", "Table Grid"):
            style.delete()
    for key, relation in list(file.part.rels.items()):
        if relation.reltype.endswith("/stylesWithEffects"):
            del file.part.rels[key]


def _define_styles(file: Any) -> None:
    for name, definition in STYLES.items():
        if name not in file.styles:
            file.styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH)
        style = file.styles[name]
        for template_setting in style.element.xpath(
            "w:rPr | w:pPr/w:pBdr"
        ):  # the template's colour and font
            template_setting.getparent().remove(template_setting)
        font = style.font
        form = style.paragraph_format
        font.name = "Times New Roman"
        font.size = Pt(definition.size)
        font.bold = definition.bold
        font.italic = definition.italic
        font.underline = definition.underline
        style.element.rPr.append(OxmlElement("w:lang", {qn("w:val"): "vi-VN"}))
        form.alignment = definition.alignment
        form.space_before = Pt(definition.space_before)
        form.space_after = Pt(definition.space_after)
        form.line_spacing = 1
        if definition.alignment == Align.JUSTIFY:
            form.first_line_indent = Mm(10)
            form.line_spacing = Pt(18)
    file.styles["Enacting"].paragraph_format.keep_with_next = True
    # Word's own 1.9 mm leave too little of a narrow column, and it breaks words to fit.
    for margin in file.styles["Table Grid"].element.xpath(".//w:tblCellMar/*[@w:w != 0]"):
        margin.set(qn("w:w"), str(Mm(0.8).twips))


def _set_up_pages(section: Any, footer: str) -> None:
    section.page_width, section.page_height = Mm(210), Mm(297)
    section.top_margin = section.bottom_margin = Mm(20)
    section.left_margin = Mm(30)
    section.right_margin = Mm(15)
    section.header_distance = section.footer_distance = Mm(9)
    section.different_first_page_header_footer = True  # numbered from the second page on
    section.header.paragraphs[0]._p.append(OxmlElement("w:fldSimple", {qn("w:instr"): "PAGE"}))
    for foot in (section.footer, section.first_page_footer):
        foot.paragraphs[0].text = _text(footer)


def _add_block(file: Any, block: Block, heading: str) -> None:
    match block:
        case Paragraph(runs):
            paragraph = _add_paragraph(file, "", "Body Text")
            for run in runs:
                _add_run(paragraph, _text(run.text), _character_style(run))
            if block.leads_in:
                paragraph.paragraph_format.keep_with_next = True
        case Heading(words, note, centred):
            paragraph = _add_paragraph(file, words, "Enacting" if centred else heading)
            if note:
                separator = "\n" if centred else " "
                _add_run(paragraph, separator + _text(note), "Emphasis").bold = False
        case Aside(words, paragraphs):
            table = _new_table(file, (1,))
            table._tbl.tblStyle_val = _style_id("Table Grid")
            runs = tuple(run for line in paragraphs for run in line.runs)
            _add_row(table, [[(words, "Later Head")]], "w:tblHeader")
            _add_row(
                table, [[(run.text, "Later Label" if run.bold else "Later Text") for run in runs]]
            )
        case Table():
            _add_table(file, block)


def _add_paragraph(file: Any, words: str, style: str) -> Any:
    paragraph = file.add_paragraph(_text(words))
    paragraph._p.style = _style_id(style)
    return paragraph


def _add_run(paragraph: Any, text: str, style: str | None) -> Any:
    run = paragraph.add_run(text)
    if style:
        run._r.style = _style_id(style)
    return run


def _style_id(name: str) -> str:
    """Styles are set by id, because looking one up by name reads all the others."""
    return name.replace(" ", "")


def _character_style(run: Run) -> str | None:
    if run.bold:
        return "Strong"
    return "Emphasis" if run.italic else None


def _add_table(file: Any, block: Table) -> None:
    table = _new_table(file, block.weights)
    table._tbl.tblStyle_val = _style_id("Table Grid")
    if block.head:
        _add_row(table, ([(cell, "Table Head")] for cell in block.head), "w:tblHeader")
    for row in block.rows:
        row_marks = ["w:cantSplit"] if max(map(len, row)) < SHORT else []
        _add_row(table, ([(cell, "Table Text")] for cell in row), *row_marks)
    for y, x, height, width in block.merged:
        last = table.rows[y + height - 1].cells[x + width - 1]
        merged_cell = table.rows[y].cells[x].merge(last)
        for empty_paragraph in merged_cell.paragraphs[1:]:
            merged_cell._tc.remove(empty_paragraph._p)


def _new_table(file: Any, weights: tuple[int, ...]) -> Any:
    table = file.add_table(0, len(weights))
    table.autofit = False
    for column, weight in zip(table.columns, weights, strict=True):
        column.width = Mm(WIDTH * weight / sum(weights))
    return table


def _add_row(table: Any, cells: Iterable[list[Line]], *marks: str) -> None:
    row = table.add_row()
    row._tr.get_or_add_trPr().extend(OxmlElement(mark) for mark in marks)
    for cell, lines in zip(row.cells, cells, strict=True):
        for index, (words, style) in enumerate(lines):
            paragraph = cell.add_paragraph() if index else cell.paragraphs[0]
            paragraph.text = _text(words)
            paragraph._p.style = _style_id(style)


def _add_side_by_side(file: Any, left: list[Line], right: list[Line], weight: int) -> None:
    _add_row(_new_table(file, (100, weight)), (left, right), "w:cantSplit")


def _signature(signature: Signature | None) -> list[Line]:
    if signature is None:
        return []
    return [*((line, "Signature") for line in signature.lines), (signature.name, "Signer")]
