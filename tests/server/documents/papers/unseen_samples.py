"""Files that hide words in every ordinary way. Each such word begins with HIDDEN."""

import base64
import io
import zlib
from collections.abc import Sequence
from functools import cache

import docx
import pypdfium2
import xlsxwriter
from docx.enum.dml import MSO_THEME_COLOR
from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_COLOR_INDEX
from docx.oxml import parse_xml
from docx.shared import Cm, RGBColor
from PIL import Image, ImageDraw

from tests.server.documents.papers.office_samples import W, flat
from tests.server.documents.papers.small_pdfs import drawn

HIDDEN = "Giau"
WHITE = RGBColor(255, 255, 255)
BLACK = RGBColor(0, 0, 0)
WORD_STAYS = (
    *("Tiêu đề trắng", "Chữ tự đổi màu", "Dòng tổng", "Chữ nhạt", "Chữ xám", "Chữ tô vàng"),
    *("Đầu bảng", "Lò Văn An"),
)
SHEET_STAYS = ("Đầu bảng", "Chữ xám", "Chữ tô vàng", "Một dòng dài quá ô của nó")
SLIDE_STAYS = ("Tiêu đề trắng", "Chữ xám")
_BOX = (
    f'<w:r {W} xmlns:v="urn:schemas-microsoft-com:vml"><w:pict><v:rect fillcolor="black"'
    ' style="position:absolute;margin-left:-4pt;margin-top:-2pt;width:150pt;height:20pt;'
    'z-index:5"/></w:pict></w:r>'
)


def _shade(properties, fill: str) -> None:
    properties.append(parse_xml(f'<w:shd {W} w:val="clear" w:color="auto" w:fill="{fill}"/>'))


def word_file(*, with_box: bool = True) -> bytes:
    document = docx.Document()

    def named(way: str):
        paragraph = document.add_paragraph("Đồng chí ")
        run = paragraph.add_run(f"{HIDDEN}{way} Thị")
        paragraph.add_run(" bị nhắc nhở.")
        return run

    def band(words: str, fill: str, colour: RGBColor | None) -> None:
        paragraph = document.add_paragraph()
        paragraph.add_run(words).font.color.rgb = colour
        _shade(paragraph._p.get_or_add_pPr(), fill)

    band("Tiêu đề trắng", "1F3864", WHITE)
    band("Chữ tự đổi màu", "000000", None)
    band("Dòng tổng", "404040", BLACK)
    document.add_paragraph().add_run("Chữ nhạt").font.color.rgb = RGBColor(217, 217, 217)
    document.add_paragraph().add_run("Chữ xám").font.color.rgb = RGBColor(191, 191, 191)
    document.add_paragraph().add_run("Chữ tô vàng").font.highlight_color = WD_COLOR_INDEX.YELLOW
    named("highlight").font.highlight_color = WD_COLOR_INDEX.BLACK
    for dark in ("1F1F1F", "262626", "333333", "002060", "1F3864"):
        font = named(dark).font
        font.color.rgb = RGBColor.from_string(dark)
        font.highlight_color = WD_COLOR_INDEX.BLACK
    named("pale").font.color.rgb = RGBColor(238, 238, 238)
    _shade(named("shading")._r.get_or_add_rPr(), "000000")
    named("white").font.color.rgb = WHITE
    themed = named("theme").font.color
    themed.rgb = WHITE
    themed.theme_color = MSO_THEME_COLOR.BACKGROUND_1
    style = document.styles.add_style("Trắng", WD_STYLE_TYPE.CHARACTER)
    style.font.color.rgb = WHITE
    named("style").style = style
    band(f"{HIDDEN}paragraph", "000000", BLACK)
    if with_box:
        document.add_paragraph(f"{HIDDEN}box")._p.append(parse_xml(_BOX))
    # The same name is visible once and hidden once.
    document.add_paragraph("Khen thưởng Lò Văn An.")
    document.add_paragraph("Kỷ luật: ").add_run("Lò Văn An").font.color.rgb = WHITE
    table = document.add_table(2, 2, "Table Grid")
    for at, (words, colour) in enumerate((("Đầu bảng", WHITE), (f"{HIDDEN}cell", BLACK))):
        table.cell(at, 0).paragraphs[0].add_run(words).font.color.rgb = colour
        _shade(table.cell(at, 0)._tc.get_or_add_tcPr(), "000000")
        table.cell(at, 1).text = f"Tổ {at + 1}"
    document.add_paragraph("Hết.")
    document.save(file := io.BytesIO())
    return file.getvalue()


def _floating(content: str) -> str:
    return f"<w:drawing><x:anchor><x:graphicData>{content}</x:graphicData></x:anchor></w:drawing>"


def _shape(kind: str, look: str = "") -> str:
    return _floating(f'<x:wsp><x:spPr><x:prstGeom prst="{kind}"/>{look}</x:spPr></x:wsp>')


def _old_shape(tag: str, look: str = "") -> str:
    return f'<w:pict><x:{tag} style="position:absolute" {look}/></w:pict>'


COVERS = {
    "box": _shape("rect"),
    "thick line": _shape("line", '<x:ln w="152400"/>'),
    "picture": _floating("<x:pic><x:spPr><x:noFill/></x:spPr></x:pic>"),
    "chart": _floating("<x:chart/>"),
    "old box": _old_shape("rect"),
    "old thick line": _old_shape("line", 'strokeweight="12pt"'),
}
OUTLINES = (
    _shape("straightConnector1", '<x:ln w="9525"/>'),
    _shape("rect", "<x:noFill/>"),
    _old_shape("line", 'strokeweight=".5pt"'),
    _old_shape("rect", 'filled="f"'),
)


def word_file_with(*drawings: str) -> bytes:
    document = docx.Document()
    paragraph = document.add_paragraph("Báo cáo")
    for drawing in drawings:
        paragraph._p.append(parse_xml(f'<w:r {W} xmlns:x="urn:drawing">{drawing}</w:r>'))
    document.save(file := io.BytesIO())
    return file.getvalue()


def _halves() -> bytes:
    """A picture of 4 inches, blue above and with red words below."""
    image = Image.new("RGB", (384, 384), "white")
    pen = ImageDraw.Draw(image)
    pen.rectangle((0, 0, 384, 150), "blue")
    pen.text((20, 270), NAME, "red", font_size=70)
    image.save(file := io.BytesIO(), "PNG", dpi=(96, 96))
    return file.getvalue()


def cropped_word_file() -> bytes:
    document = docx.Document()
    document.add_paragraph("Báo cáo")
    shape = document.add_picture(io.BytesIO(_halves()), Cm(10), Cm(5))
    drawing = "http://schemas.openxmlformats.org/drawingml/2006/main"
    (source,) = shape._inline.iter(f"{{{drawing}}}blip")
    source.addnext(parse_xml(f'<srcRect xmlns="{drawing}" b="50000"/>'))
    document.save(file := io.BytesIO())
    return file.getvalue()


def cropped_slide() -> bytes:
    style = (
        '<style:style style:name="crop" style:family="graphic">'
        '<style:graphic-properties fo:clip="rect(0in, 0in, 2in, 0in)"/></style:style>'
    )
    frame = (
        '<draw:frame draw:style-name="crop" svg:x="2cm" svg:y="2cm" svg:width="10cm"'
        ' svg:height="5cm"><draw:image><office:binary-data>'
        f"{base64.b64encode(_halves()).decode()}</office:binary-data></draw:image></draw:frame>"
    )
    return flat("presentation", f"<draw:page>{frame}</draw:page>", style)


def workbook() -> bytes:
    with xlsxwriter.Workbook(file := io.BytesIO(), {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        sheet.set_column(0, 0, 18)
        for row, (words, look) in enumerate(
            (
                ("Đầu bảng", {"font_color": "white", "bg_color": "navy"}),
                ("Chữ xám", {"font_color": "silver"}),
                ("Chữ tô vàng", {"bg_color": "yellow"}),
                ("Một dòng dài quá ô của nó", {}),
                (f"{HIDDEN}white", {"font_color": "white"}),
                (f"{HIDDEN}black", {"bg_color": "black"}),
                (f"{HIDDEN}rule", {}),
                (f"{HIDDEN}dark", {"bg_color": "#262626"}),
                (
                    f"Một câu trắng rất dài, bị ô bên cắt mất tên {HIDDEN}cut",
                    {"font_color": "white"},
                ),
            )
        ):
            sheet.write(row, 0, words, book.add_format(look))
            sheet.write_row(row, 1, [row, "đủ"])
        white = book.add_format({"font_color": "white"})
        sheet.conditional_format("A7", {"type": "formula", "criteria": "=B7=6", "format": white})
    return file.getvalue()


def flat_slides() -> bytes:
    def box(y: int, fill: str, words: str = "", colour: str = "000000") -> str:
        return (
            f'<draw:rect draw:style-name="{fill}" svg:x="2cm" svg:y="{y}cm" svg:width="20cm"'
            f' svg:height="2cm"><text:p><text:span text:style-name="c{colour}">{words}'
            "</text:span></text:p></draw:rect>"
        )

    styles = "".join(
        f'<style:style style:name="{name}" style:family="graphic"><style:graphic-properties'
        f' draw:fill="solid" draw:fill-color="#{fill}" draw:stroke="none"/></style:style>'
        f'<style:style style:name="c{fill}" style:family="text">'
        f'<style:text-properties fo:color="#{fill}"/></style:style>'
        for name, fill in (("white", "ffffff"), ("black", "000000"), ("grey", "bfbfbf"))
    )
    shapes = (
        box(1, "black", "Tiêu đề trắng", "ffffff"),
        box(4, "white", "Chữ xám", "bfbfbf"),
        box(7, "white", f"{HIDDEN}white", "ffffff"),
        box(10, "white", f"{HIDDEN}box"),
        box(10, "grey"),
    )
    return flat("presentation", f"<draw:page>{''.join(shapes)}</draw:page>", styles)


def line(words: str, y: int = 700, state: str = "") -> str:
    return f"q {state} BT /T 14 Tf 72 {y} Td ({words}) Tj ET Q\n"


OPENING = line("Bao cao thang muoi", 750)
NAME = f"{HIDDEN}ten"
SENTENCE = line(f"Dong chi {NAME} bi nhac nho")
OVER_NAME = "125 695 47 17 re f\n"


@cache
def _scan_object(content: str) -> str:
    image = pypdfium2.PdfDocument(drawn(content))[0].render(1.5).to_pil().convert("L")
    pixels = zlib.compress(image.tobytes()).decode("latin-1")
    return (
        f"<</Subtype/Image/Width {image.width}/Height {image.height}/ColorSpace/DeviceGray"
        f"/BitsPerComponent 8/Filter/FlateDecode/Length {len(pixels)}>>stream\n{pixels}\nendstream"
    )


def top_of(page: bytes) -> bytes:
    """Cuts a page of `pdf` below its first lines, so that it has a quarter of the pixels."""
    return page.replace(b"/MediaBox[0 0 595 842]", b"/MediaBox[0 630 595 842]")


def pdf(content: str, annotation: str = "", scan: str = "", more: Sequence[str] = ()) -> bytes:
    """A page that can draw `scan` as the picture /Scan. Objects of `more` begin at number 7."""
    objects = [
        "<</Type/Catalog/Pages 2 0 R>>",
        "<</Type/Pages/Kids[3 0 R]/Count 1/MediaBox[0 0 595 842]>>",
        f"<</Type/Page/Parent 2 0 R/Contents 4 0 R/Annots[{'5 0 R' if annotation else ''}]"
        "/Resources<</Font<</T<</Type/Font/Subtype/Type1/BaseFont/Times-Roman>>>>"
        "/XObject<</Scan 6 0 R>>/ExtGState<</Clear<</ca 0>>/Pale<</ca 0.4>>"
        "/Dense<</ca 0.8>>/Denser<</ca 0.92>>>>>>>>",
        f"<</Length {len(content)}>>stream\n{content}\nendstream",
        f"<</Type/Annot/F 4/Rect[125 695 172 712]{annotation}>>",
        _scan_object(scan),
        *more,
    ]
    body = "".join(f"{n} 0 obj\n{text}\nendobj\n" for n, text in enumerate(objects, 1))
    return f"%PDF-1.7\n{body}trailer<</Root 1 0 R>>\n%%EOF\n".encode("latin-1")


def signed(content: str) -> bytes:
    """The sentence with a signature field, whose red seal covers the name."""
    seal = "<</Subtype/Form/BBox[0 0 47 17]/Length 24>>stream\n1 0 0 rg 0 0 47 17 re f\n\nendstream"
    field = "/Subtype/Widget/FT/Sig/T(a)/V<</Type/Sig>>/AP<</N 7 0 R>>"
    data = pdf(SENTENCE + content, field, more=[seal])
    return data.replace(b"/Catalog", b"/Catalog/AcroForm<</Fields[5 0 R]>>")
