"""The picture that Tesseract reads."""

import numpy as np
import pypdfium2
from PIL import Image

from server.documents.papers.pdf.ocr_picture import for_ocr
from tests.server.documents.papers.small_pdfs import typeset


def dark_pixels(source: str) -> int:
    page = pypdfium2.PdfDocument(typeset(source))[0].render(scale=2).to_pil()
    return int((np.asarray(for_ocr(page.convert("RGB"))) < 170).sum())


def test_red_seal_is_removed_but_not_the_words_below_it_or_red_text() -> None:
    seal = "#place(circle(radius: 18mm, stroke: 2pt + red))"
    assert dark_pixels(seal) == 0
    assert dark_pixels(f"{seal} #v(1cm) PHÓ BÍ THƯ") > 500
    assert dark_pixels("#text(red)[PHÓ BÍ THƯ]") > 500


def test_tone_mark_is_joined_to_its_letter_but_not_to_the_line_above() -> None:
    page = Image.new("RGB", (100, 100), "white")
    for top, bottom in ((10, 30), (40, 45), (48, 70)):
        page.paste("black", (40, top, 60, bottom))
    assert [for_ocr(page).getpixel((50, y)) for y in (35, 42, 46, 70)] == [254, 0, 127, 254]


def test_upright_rule_is_removed_but_not_a_large_letter() -> None:
    assert dark_pixels("#line(angle: 89.7deg, length: 8cm)") == 0
    assert dark_pixels("#text(30pt)[I]") > 100
