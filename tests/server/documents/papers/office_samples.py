"""Sample office files with a marker word in every place that must not be published."""

import io
import struct
import zipfile
from collections.abc import Mapping
from itertools import count
from typing import Any

import docx
import xlsxwriter
from docx.oxml import parse_xml
from docx.oxml.ns import qn
from PIL import Image

from server.documents.papers.opendocument.odf import NAMESPACES

SECRET = "KÍN"
W = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"'
CHANGE = f'w:author="{SECRET}" w:date="2026-01-01T00:00:00Z"'


def word_file(words: str = "Chi bộ họp ngày mùng ba.") -> bytes:
    document = docx.Document()
    document.core_properties.author = document.core_properties.title = f"{SECRET} tác giả"
    document.add_heading("Báo cáo tháng mười", 1)
    paragraph = document.add_paragraph(words)
    document.add_comment(paragraph.runs, text=f"{SECRET} góp ý", author=SECRET)
    paragraph = document.add_paragraph("Mỗi người góp ")
    for change in (
        f'<w:del {W} w:id="7" {CHANGE}><w:r><w:delText>{SECRET} xóa</w:delText></w:r></w:del>',
        f'<w:ins {W} w:id="8" {CHANGE}><w:r><w:t>năm nghìn</w:t></w:r></w:ins>',
    ):
        paragraph._p.append(parse_xml(change))
    paragraph.add_run(f"{SECRET} ẩn").font.hidden = True
    paragraph.add_run(" đồng.")
    hidden = document.styles.add_style("Ghi chú riêng", docx.enum.style.WD_STYLE_TYPE.PARAGRAPH)
    hidden.font.hidden = True
    document.add_paragraph(f"{SECRET} kiểu ẩn", hidden)
    for font, old in (
        (".VnTimeH", "nghÞ quyÕt"),
        (".VnTime", "§¶ng viªn g\xad¬ng mÉu"),
        ("VNI-Times", "Sinh hoaït ñònh kyø"),
    ):
        document.add_paragraph().add_run(old).font.name = font
    table = document.add_table(2, 2, "Table Grid")
    for at, text in enumerate(("Tổ", "Số người", "Tổ một", "12")):
        table.cell(*divmod(at, 2)).text = text
    document.save(file := io.BytesIO())
    return file.getvalue()


def revised_word_file() -> bytes:
    """Builds a DOCX with tracked deletions of paragraphs, a list item, a picture and a row."""
    document, numbers = docx.Document(), count(1)

    def deletion() -> Any:
        return parse_xml(f'<w:del {W} w:id="{next(numbers)}" {CHANGE}/>')

    def delete(paragraph: Any, run: Any, end_too: bool = False) -> None:
        for text in run._r.findall(qn("w:t")):
            text.tag = qn("w:delText")
        run._r.addprevious(change := deletion())
        change.append(run._r)
        if end_too:
            paragraph._p.get_or_add_pPr().append(mark := parse_xml(f"<w:rPr {W}/>"))
            mark.append(deletion())

    header = document.sections[0].header.paragraphs[0]
    header.add_run("Đầu trang")
    delete(header, header.add_run(SECRET))
    for words in ("Câu đầu nối ", ""):
        paragraph = document.add_paragraph(words)
        delete(paragraph, paragraph.add_run(SECRET), end_too=True)
    paragraph = document.add_paragraph("câu cuối.")
    Image.new("RGB", (50, 50), "red").save(picture := io.BytesIO(), "PNG")
    (run := paragraph.add_run()).add_picture(picture)
    delete(paragraph, run)
    items = [document.add_paragraph(words, "List Number") for words in ("Một", SECRET, "Hai")]
    delete(items[1], items[1].runs[0], end_too=True)
    gone, kept = document.add_table(2, 1).rows
    kept.cells[0].text, gone.cells[0].text = "Hàng còn", SECRET
    gone._tr.get_or_add_trPr().append(deletion())
    delete(paragraph := gone.cells[0].paragraphs[0], paragraph.runs[0], end_too=True)
    document.save(file := io.BytesIO())
    return file.getvalue()


def workbook() -> bytes:
    """Builds an XLSX with hidden content, whose first sheet is four pages wide."""
    with xlsxwriter.Workbook(file := io.BytesIO(), {"in_memory": True}) as book:
        book.set_properties({"author": SECRET, "title": SECRET})
        sheet, hidden, printed = map(book.add_worksheet, ("Đảng phí", f"{SECRET} lương", "Quỹ"))
        sheet.set_column(0, 30, 12)
        sheet.write(0, 0, "Bảng thu đảng phí")
        sheet.write_row(1, 0, ["Họ tên", f"{SECRET} cột", *(f"Kỳ{n}" for n in range(1, 29))])
        sheet.write_row(2, 0, ["Lò Văn An", f"{SECRET} cột"])
        amount = book.add_format({"num_format": "#,##0"})
        sheet.write_formula(2, 2, f"='{SECRET} lương'!B1/100", amount, 52000)
        sheet.write_row(3, 0, [f"{SECRET} hàng"] * 3)
        sheet.set_column(1, 1, options={"hidden": True})
        sheet.set_row(3, options={"hidden": True})
        sheet.write_comment(2, 0, f"{SECRET} góp ý", {"visible": True})
        hidden.write_row(0, 0, [SECRET, 5200000])
        hidden.hide()
        printed.write_row(0, 0, ["Tồn quỹ", "còn đủ", f"{SECRET} nháp"])
        printed.write(1, 1, 123456789000, amount)  # wider than its column
        printed.print_area(0, 0, 1, 1)
    return file.getvalue()


def flat(kind: str, body: str, styles: str = "", masters: str = "") -> bytes:
    """Builds a flat OpenDocument file; `kind` is text, spreadsheet or presentation."""
    names = " ".join(f'xmlns:{prefix}="{url}"' for prefix, url in NAMESPACES.items())
    return (
        f'<?xml version="1.0" encoding="UTF-8"?><office:document {names} office:version="1.3"'
        f' office:mimetype="application/vnd.oasis.opendocument.{kind}">'
        f"<office:automatic-styles>{styles}</office:automatic-styles>"
        f"<office:master-styles>{masters}</office:master-styles>"
        f"<office:body><office:{kind}>{body}</office:{kind}></office:body></office:document>"
    ).encode()


def flat_slides() -> bytes:
    def box(role: str, text: str, x: int = 2, y: int = 2) -> str:
        kind = f'presentation:class="{role}" presentation:style-name="shape"' if role else ""
        return (
            f'<draw:frame {kind} svg:x="{x}cm" svg:y="{y}cm" svg:width="20cm" svg:height="3cm">'
            f"<draw:text-box><text:p>{text}</text:p></draw:text-box></draw:frame>"
        )

    def slide(content: str, style: str = "") -> str:
        return f'<draw:page draw:master-page-name="Default" {style}>{content}</draw:page>'

    notes = f"<presentation:notes>{box('notes', f'{SECRET} lời dẫn')}</presentation:notes>"
    first = box("", "Học tập và làm theo", y=8) + box("title", "Chuyên đề quý bốn")
    return flat(
        "presentation",
        slide(first + box("", f"{SECRET} bên lề", x=60) + notes)
        + slide(box("title", f"{SECRET} trang ẩn"), 'draw:style-name="hidden"')
        + slide(box("title", "Xin cảm ơn")),
        '<style:style style:name="hidden" style:family="drawing-page">'
        '<style:drawing-page-properties presentation:visibility="hidden"/></style:style>'
        '<style:style style:name="shape" style:family="presentation"/>'
        '<style:page-layout style:name="page"><style:page-layout-properties'
        ' fo:page-width="28cm" fo:page-height="21cm"/></style:page-layout>',
        '<style:master-page style:name="Default" style:page-layout-name="page"/>',
    )


def with_parts(archive: bytes, parts: Mapping[str, bytes]) -> bytes:
    """Returns a copy of a ZIP archive with the given files added or replaced."""
    with zipfile.ZipFile(io.BytesIO(archive)) as old:
        everything = {name: old.read(name) for name in old.namelist()} | dict(parts)
    with zipfile.ZipFile(file := io.BytesIO(), "w", zipfile.ZIP_DEFLATED, compresslevel=1) as new:
        for name, data in everything.items():
            new.writestr(name, data)
    return file.getvalue()


def ole_file(streams: Mapping[str, bytes]) -> bytes:
    """Builds an OLE compound file ([MS-CFB]) with up to three streams of eight sectors."""
    free, end = 0xFFFFFFFF, 0xFFFFFFFE

    def entry(name: str, kind: int, right: int, child: int, start: int, size: int) -> bytes:
        links = (2 * len(name) + 2, kind, 1, free, right, child, start, size)
        return struct.pack("<64sHBBIII36xIQ", name.encode("utf-16-le"), *links)

    table, directory = [0xFFFFFFFD, end], entry("Root Entry", 5, free, 1, end, 0)
    for number, name in enumerate(streams, 1):
        directory += entry(
            name, 2, number + 1 if number < len(streams) else free, free, len(table), 4096
        )
        table += [*range(len(table) + 1, len(table) + 8), end]
    fields = (0x3E, 3, 0xFFFE, 9, 6, 0, 1, 1, 0, 4096, end, 0, end, 0, 0)
    header = bytes.fromhex("d0cf11e0a1b11ae1") + struct.pack("<16x5H6x10I", *fields)
    sectors = header.ljust(512, b"\xff") + struct.pack(f"<{len(table)}I", *table).ljust(
        512, b"\xff"
    )
    content = b"".join(data.ljust(4096, b"\0") for data in streams.values())
    return sectors + directory.ljust(512, b"\0") + content
