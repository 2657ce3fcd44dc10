"""Small PDFs made in code: typeset by typst, or from PDF operators."""

import io
from functools import cache
from pathlib import Path

import pypdfium2
import typst

from server.documents import render

_FONTS = [str(Path(render.__file__).parent / "fonts")]
_SET_UP = '#set text(font: "Tinos", size: 14pt, lang: "vi")\n'


@cache
def _compiler() -> typst.Compiler:
    return typst.Compiler(font_paths=_FONTS, ignore_system_fonts=True)


def typeset(source: str) -> bytes:
    pdf: bytes = _compiler().compile((_SET_UP + source).encode())
    return pdf


def picture(source: str, page: str = "width: 12cm, height: auto, margin: 2mm") -> str:
    """Typst code that shows the source as a bitmap."""
    sheet, out = pypdfium2.PdfDocument(typeset(f"#set page({page})\n{source}"))[0], io.BytesIO()
    sheet.render(scale=2).to_pil().convert("1", dither=0).save(out, "PNG")
    return f"image(bytes({tuple(out.getvalue())}), width: {sheet.get_width()}pt)"


def drawn(content: str, field: str = "") -> bytes:
    """A page with the fonts /T (Times), /V (.VnTime) and /H (.VnTimeH), and one form field."""
    fonts = "".join(
        f"/{key}<</Type/Font/Subtype/Type1/BaseFont/{name}/Encoding/WinAnsiEncoding>>"
        for key, name in {"T": "Times-Roman", "V": "VnTime", "H": "VnTimeH"}.items()
    )
    fields = "[5 0 R]" if field else "[]"
    objects = [
        f"<</Type/Catalog/Pages 2 0 R/AcroForm<</Fields{fields}/DR<</Font<<{fonts}>>>>>>>>",
        "<</Type/Pages/Kids[3 0 R]/Count 1/MediaBox[0 0 595 842]>>",
        f"<</Type/Page/Parent 2 0 R/Contents 4 0 R/Annots{fields}/Resources<</Font<<{fonts}>>>>>>",
        f"<</Length {len(content)}>>stream\n{content}\nendstream",
        f"<</Type/Annot/Subtype/Widget/FT/Tx/T(a)/F 4/DA(/T 14 Tf 0 g){field}>>",
    ]
    body = "".join(f"{n} 0 obj\n{text}\nendobj\n" for n, text in enumerate(objects, 1))
    return f"%PDF-1.7\n{body}trailer<</Root 1 0 R>>\n%%EOF".encode("latin-1")
