"""Passages of Word files, each with the lines that its author means."""

import io
import zipfile
from functools import cache

from PIL import Image

_OOXML = "http://schemas.openxmlformats.org"
_RELATIONS = f"{_OOXML}/officeDocument/2006/relationships"
_NAMESPACES = (
    f'xmlns:w="{_OOXML}/wordprocessingml/2006/main" xmlns:m="{_OOXML}/officeDocument/2006/math"'
    f' xmlns:r="{_RELATIONS}" xmlns:a="{_OOXML}/drawingml/2006/main"'
    f' xmlns:wp="{_OOXML}/drawingml/2006/wordprocessingDrawing"'
    ' xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office"'
)


def word(body: str, **parts: str) -> bytes:
    """Builds a DOCX from the XML of its body and of other parts, such as `styles`."""

    def relations(targets: dict[str, str]) -> str:
        links = "".join(
            f'<Relationship Id="{kind}" Type="{_RELATIONS}/{kind}" Target="{target}"/>'
            for kind, target in targets.items()
        )
        return f'<Relationships xmlns="{_OOXML}/package/2006/relationships">{links}</Relationships>'

    with zipfile.ZipFile(out := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name, xml in {"document": f"<w:body>{body}</w:body>", **parts}.items():
            archive.writestr(f"word/{name}.xml", f"<w:{name} {_NAMESPACES}>{xml}</w:{name}>")
        archive.writestr("word/image.png", _image())
        archive.writestr("_rels/.rels", relations({"officeDocument": "word/document.xml"}))
        targets = {"image": "image.png", **{name: f"{name}.xml" for name in parts}}
        archive.writestr("word/_rels/document.xml.rels", relations(targets))
        archive.writestr(
            "[Content_Types].xml",
            f'<Types xmlns="{_OOXML}/package/2006/content-types">'
            '<Override PartName="/word/document.xml" ContentType="application/vnd.openxmlformats'
            '-officedocument.wordprocessingml.document.main+xml"/></Types>',
        )
    return out.getvalue()


@cache
def _image() -> bytes:
    Image.new("RGB", (8, 8), "red").save(out := io.BytesIO(), "PNG")
    return out.getvalue()


def r(text: str, properties: str = "") -> str:
    return f'<w:r><w:rPr>{properties}</w:rPr><w:t xml:space="preserve">{text}</w:t></w:r>'


def p(content: str, properties: str = "") -> str:
    runs = content if content.startswith("<") else r(content)
    return f"<w:p><w:pPr>{properties}</w:pPr>{runs}</w:p>"


def table(*rows: list[str]) -> str:
    cells = ("".join(f"<w:tc>{cell}</w:tc>" for cell in row) for row in rows)
    grid = '<w:gridCol w:w="2000"/>' * max(map(len, rows))
    body = "".join(f"<w:tr>{row}</w:tr>" for row in cells)
    return f"<w:tbl><w:tblGrid>{grid}</w:tblGrid>{body}</w:tbl>"


def font(name: str) -> str:
    return f'<w:rFonts w:ascii="{name}" w:hAnsi="{name}"/>'


def m(tag: str, *content: str, **named: str) -> str:
    parts = [part if part.startswith("<") else f"<m:r><m:t>{part}</m:t></m:r>" for part in content]
    return f"<m:{tag}>{''.join([*parts, *map(m, named, named.values(), strict=True)])}</m:{tag}>"


def field(code: str, data: str = "") -> str:
    return (
        f'<w:r><w:fldChar w:fldCharType="begin">{data}</w:fldChar></w:r>'
        f'<w:r><w:instrText>{code}</w:instrText></w:r><w:r><w:fldChar w:fldCharType="end"/></w:r>'
    )


def shape(content: str, style: str) -> str:
    return f'<w:r><w:pict><v:rect style="{style}">{content}</v:rect></w:pict></w:r>'


def box(text: str, style: str = "") -> str:
    content = f"<v:textbox><w:txbxContent>{p(text)}</w:txbxContent></v:textbox>"
    return shape(content, f"position:absolute;margin-left:9cm;width:6cm;height:1cm;{style}")


def picture(width: float, height: float) -> str:
    return shape('<v:imagedata r:id="image"/>', f"width:{width}cm;height:{height}cm")


def graphic(kind: str) -> str:
    data = f'<a:graphic><a:graphicData uri="{_OOXML}/drawingml/2006/{kind}"/></a:graphic>'
    return f"<w:r><w:drawing><wp:inline>{data}</wp:inline></w:drawing></w:r>"


def _style(name: str, kind: str, properties: str) -> str:
    about = f'<w:name w:val="{name}"/><w:rPr>{properties}</w:rPr>'
    return f'<w:style w:type="{kind}" w:styleId="{name}">{about}</w:style>'


def _notes(tag: str, text: str) -> str:
    kinds = ('w:type="separator"', 'w:type="continuationSeparator"', "")
    return "".join(
        f'<w:{tag} {kind} w:id="{n}">{p("" if kind else text)}</w:{tag}>'
        for n, kind in enumerate(kinds)
    )


TWO_THIRDS = m("f", num="2", den="3")
TCVN3, VNI = font(".VnTime"), font("VNI-Times")
_RAISED = '<w:vertAlign w:val="superscript"/>'
_TICKED = '<w:ffData><w:checkBox><w:default w:val="0"/><w:checked/></w:checkBox></w:ffData>'
_CHOICE = (
    '<w:ffData><w:ddList><w:result w:val="1"/><w:listEntry w:val="Có"/>'
    '<w:listEntry w:val="Không"/></w:ddList></w:ffData>'
)
PARTS = {
    "styles": _style("old", "paragraph", TCVN3)
    + _style("up", "character", _RAISED)
    + _style("out", "character", "<w:strike/>"),
    "footnotes": _notes("footnote", "Trừ hộ nghèo."),
    "endnotes": _notes("endnote", "Theo giá năm trước."),
}
# fmt: off
READABLE: dict[str, tuple[str, list[str]]] = {
    "stamp": (p(box("DỰ THẢO (lần 2)") + r("NGHỊ QUYẾT")), ["DỰ THẢO (lần 2)", "NGHỊ QUYẾT"]),
    "box": (
        p(r("Cấy ") + box("Giống do xã cấp.", "margin-top:2cm") + r("lúa.")),
        ["Cấy lúa.", "Giống do xã cấp."],
    ),
    "fraction": (p(r("Ít nhất ") + m("oMath", TWO_THIRDS) + r(" số hộ")), ["Ít nhất 2/3 số hộ"]),
    "mixed number": (p(m("oMathPara", m("oMath", "1", TWO_THIRDS))), ["1 2/3"]),
    "typed whole part": (p(r("Góp 1") + m("oMath", TWO_THIRDS) + r("tạ")), ["Góp 1 2/3 tạ"]),
    "sum in a fraction": (p(m("oMath", m("f", num="a+b", den=TWO_THIRDS))), ["(a+b)/(2/3)"]),
    "powers": (
        p(m("oMath", m("sSup", e="10", sup="3"), "+", m("sSup", e=m("d", e="1+r"), sup="n"))),
        ["10³+(1+r)^n"],
    ),
    "root": (p(m("oMath", "2", m("rad", deg="3", e="x+1"))), ["2 ³√(x+1)"]),
    "EQ field": (p(r("Đạt 1") + field(r"eq \f(2,3)")), ["Đạt 1 2/3"]),
    "EQ field with decimals": (p(field(r"EQ \F(1,5;\r(2))")), ["1,5/(√2)"]),
    "styles": (
        p(r("300", '<w:rStyle w:val="out"/>') + r(" 150 m") + r("2", '<w:rStyle w:val="up"/>')),
        ["[gạch bỏ: 300] 150 m²"],
    ),
    "raised by position": (p(r("Trồng 12") + r("1", '<w:position w:val="8"/>')), ["Trồng 12¹"]),
    "raised letter": (p(r("Gấp 2") + r("n", _RAISED)), ["Gấp 2^n"]),
    "symbol fonts": (
        p(r("þ", font("Wingdings")) + r(" Tuổi ") + r("³", font("Symbol")) + r(" 18 ")
          + '<w:r><w:sym w:font="Wingdings 2" w:char="F0A3"/></w:r>'),
        ["☑ Tuổi ≥ 18 ☐"],
    ),
    "check box": (p(r("Đồng ý ") + field("FORMCHECKBOX", _TICKED)), ["Đồng ý ☒"]),
    "drop-down list": (p(r("Miễn: ") + field("FORMDROPDOWN", _CHOICE)), ["Miễn: Không"]),
    "Unicode name in TCVN3": (
        p(r("Giao ®ång chÝ ") + r("Lò Thị Hà", font("Arial")) + r(" kiÓm tra"),
          '<w:pStyle w:val="old"/>'),
        ["Giao đồng chí Lò Thị Hà kiểm tra"],
    ),
    "Unicode name in VNI": (
        p(r("Ñoàng chí ", VNI) + r("Lò Văn An") + r(" phu", VNI) + r("ï traùch", VNI + "<w:b/>")),
        ["Đồng chí Lò Văn An phụ trách"],
    ),
    "Unicode in a legacy font": (p(r("Lò Văn An có ý kiến", TCVN3)), ["Lò Văn An có ý kiến"]),
    "both in one run": (p(r("Mỗi sè hé gãp, Lò Văn An", TCVN3)), ["Mỗi số hộ góp, Lò Văn An"]),
    "capital fonts": (
        p(r("nhiÖm vô ", font(".VnTimeH")) + r("n¨m tíi", font(".VnArial NarrowH"))),
        ["NHIỆM VỤ NĂM TỚI"],
    ),
    "ư as optional hyphen": (
        p(f"<w:r><w:rPr>{TCVN3}</w:rPr><w:t>Lµm ®</w:t><w:softHyphen/><w:t>êng</w:t></w:r>"),
        ["Làm đường"],
    ),
    "nested table": (
        table([p("Tổ"), p("Quỹ")],
              [p("-"), table([p("Thu"), p("Chi")], [p(""), p("5")]) + p("")]) + p(""),
        ["Tổ; Quỹ\n-; Thu | Chi\n| 5"],
    ),
    "small table that names the youth union": (
        table([p("Việc"), p("Giao")], [p("Dọn mương"), p("Đoàn TNCS Hồ Chí Minh")]) + p(""),
        ["Việc; Giao\nDọn mương; Đoàn TNCS Hồ Chí Minh"],
    ),
    "small table with a column of recipients": (
        table([p("Hàng"), p("Tạ"), p("Nơi nhận")], [p("Gạo"), p("4"), p("Tổ hai")]),
        ["Hàng; Tạ; Nơi nhận\nGạo; 4; Tổ hai"],
    ),
    "notes": (
        p(r("Góp 12") + '<w:r><w:footnoteReference w:id="2"/></w:r>' + r(" công")
          + '<w:r><w:endnoteReference w:id="2"/></w:r>'),
        ["Góp 12[1] công[2]", "[1] Trừ hộ nghèo.", "[2] Theo giá năm trước."],
    ),
}
# Each with the name that its placeholder gives it.
UNREADABLE = {
    "matrix": (p(m("oMath", m("m", m("mr", e="1"), m("mr", e="2")))), "công thức"),
    "EQ array": (p(field(r"EQ \a\co2(1,2,3,4)")), "công thức"),
    "Equation 3.0": (
        p('<w:r><w:object><o:OLEObject ProgID="Equation.3"/></w:object></w:r>'), "công thức"
    ),
    "chart": (p(graphic("chart")), "biểu đồ"),
    "SmartArt": (p(graphic("diagram")), "sơ đồ"),
    "inserted file": ("<w:altChunk/>", "phần chèn"),
    "unknown element": (p("<w:r><w:dayLong/></w:r>"), "phần chèn"),
    "large picture": (p(picture(15, 9)), "hình"),
    "small picture in the body": (p(picture(6, 1)), "hình"),
    "picture in a cell": (table([p("Tổ"), p("Mức")], [p("Một"), p(picture(1, 1))]), "hình"),
}
# fmt: on
