"""Makes a new PDF page that holds only what another page shows. Sandbox only.

The new page is a picture of everything but the text, with the visible letters typed over it.
"""

import ctypes
import io
import math
from collections.abc import Collection, Iterator
from itertools import groupby, pairwise

import pypdfium2
from pypdfium2 import raw

from server.documents.papers.pdf.pdf_pages import polylines
from server.documents.papers.pdf.visibility import Letter, PageView, Shape, difference, without
from server.documents.papers.unseen_words import BLOT

SCALE = 200 / 72  # pixels per point
MAX_PIXELS = 8_000_000
QUALITY = 70
WRONG_CONTRAST = 128  # of 255: a greater difference is more than a picture's blur
WRONG_SHARE = 0.08  # of a letter's box
LEAST_BORDER = 10  # points
BLOT_WIDTH = 1.556  # of its size, in Helvetica
BLOT_COLOUR = (255, 255, 255, 12)  # too faint to see, but text is read only if it is drawn


def append_flat_page(pdf: pypdfium2.PdfDocument, view: PageView) -> None:
    """Appends the copy to the page's own document, whose fonts it uses.

    A text object whose letters come out differently when they are typed stays in the picture.
    """
    _append(pdf, view, ())
    wrong = difference(view.draw(), view.draw(copy := pdf[len(pdf) - 1])) > WRONG_CONTRAST
    copy.close()
    pictured = {
        letter.owner
        for letter in view.letters
        if letter.is_drawn
        and not letter.text.isspace()
        and wrong[view.window(letter.box)].mean() > WRONG_SHARE
    }
    if pictured:
        pdf.del_page(len(pdf) - 1)
        _append(pdf, view, pictured)


def _append(pdf: pypdfium2.PdfDocument, view: PageView, pictured: Collection[bytes]) -> None:
    page = pdf.new_page(*view.page.get_size())
    page.set_mediabox(*view.page.get_bbox())
    for shape in view.shapes:
        _repeat_borders(page, shape)
    with without(shape for key, shape in view.text_objects.items() if key not in pictured):
        page.insert_obj(_picture(pdf, view.page))
    blots = _blots(view)
    for owner, group in groupby(
        _typable(view), lambda letter: _is_shown(view, letter) and letter.owner
    ):
        run = list(group)
        if owner and owner not in pictured:
            _type_run(pdf, page, view, run)
        for letter in run:
            if letter.index in blots:
                _type_blot(pdf, page, view, blots[letter.index])
    page.gen_content()
    page.close()


def _typable(view: PageView) -> Iterator[Letter]:
    """The letters without the spaces and line ends that PDFium has guessed."""
    return (one for one in view.letters if not raw.FPDFText_IsGenerated(view.text, one.index))


def _is_shown(view: PageView, letter: Letter) -> bool:
    return not letter.is_unseen and (letter.is_drawn or view.may_lack_glyph(letter))


def _blots(view: PageView) -> dict[int, list[Letter]]:
    """The unseen letters of each dark place in a line of typed text, by the last one's index."""
    letters = (letter for letter in view.letters if not letter.text.isspace())
    groups = groupby(
        letters, lambda letter: (_is_blot(view, letter), round(_origin(view, letter)[1]))
    )
    blots = [list(group) for (is_blot, _), group in groups if is_blot]
    return {blot[-1].index: blot for blot in blots}


def _is_blot(view: PageView, letter: Letter) -> bool:
    if not (letter.is_unseen and letter.is_blotted):
        return False
    return view.is_level(letter) and not view.is_scan


def _type_blot(
    pdf: pypdfium2.PdfDocument, page: pypdfium2.PdfPage, view: PageView, letters: list[Letter]
) -> None:
    """Types BLOT at the end of the letters' place, next to any comma that follows."""
    last = letters[-1]
    left, _ = _origin(view, letters[0])
    _, baseline = _origin(view, last)
    right = view.text.get_charbox(last.index, loose=True)[2]
    size = min(view.size(last), (right - left) / BLOT_WIDTH)
    typed = raw.FPDFPageObj_NewTextObj(pdf, b"Helvetica", size)
    _set_text(typed, BLOT)
    raw.FPDFPageObj_Transform(typed, 1, 0, 0, 1, right - size * BLOT_WIDTH, baseline)
    raw.FPDFPageObj_SetFillColor(typed, *BLOT_COLOUR)
    raw.FPDFPage_InsertObject(page, typed)


def _set_text(typed: raw.FPDF_PAGEOBJECT, text: str) -> None:
    wide_text = ctypes.create_string_buffer(f"{text}\0".encode("utf-16-le", "replace"))
    raw.FPDFText_SetText(typed, ctypes.cast(wide_text, raw.FPDF_WIDESTRING))


def _repeat_borders(page: pypdfium2.PdfPage, shape: Shape) -> None:
    """Repeats lines and rectangles under the picture, because tables are read by them."""
    left, bottom, right, top = shape.box
    if shape.item.type != raw.FPDF_PAGEOBJ_PATH or max(right - left, top - bottom) < LEAST_BORDER:
        return
    fill = ctypes.c_int()
    stroke = ctypes.c_int()
    raw.FPDFPath_GetDrawMode(shape.item, fill, stroke)
    figures = polylines(shape.item, shape.matrix.on_point)
    if not all(map(_is_rectangular, figures)):
        return
    for start, *points in figures:
        path = raw.FPDFPageObj_CreateNewPath(*start)
        for point in points:
            raw.FPDFPath_LineTo(path, *point)
        raw.FPDFPath_SetDrawMode(path, fill.value, stroke.value)
        raw.FPDFPage_InsertObject(page, path)


def _is_rectangular(points: list[tuple[float, float]]) -> bool:
    steps = [min(abs(x1 - x0), abs(y1 - y0)) for (x0, y0), (x1, y1) in pairwise(points)]
    return bool(steps) and max(steps) < 1


def _picture(pdf: pypdfium2.PdfDocument, page: pypdfium2.PdfPage) -> pypdfium2.PdfImage:
    left, bottom, right, top = page.get_bbox()
    scale = min(SCALE, math.sqrt(MAX_PIXELS / math.prod(page.get_size())))
    drawn = page.render(scale=scale, rev_byteorder=True).to_pil().convert("RGB")
    drawn.save(jpeg := io.BytesIO(), "JPEG", quality=QUALITY, optimize=True)
    picture = pypdfium2.PdfImage.new(pdf)
    picture.load_jpeg(jpeg, inline=True)
    picture.set_matrix(pypdfium2.PdfMatrix(right - left, 0, 0, top - bottom, left, bottom))
    return picture


def _type_run(
    pdf: pypdfium2.PdfDocument, page: pypdfium2.PdfPage, view: PageView, run: list[Letter]
) -> None:
    """Types letters of one text object, each at its own place."""
    source = view.text_objects[run[0].owner].item
    matrix = view.matrix(run[0])
    squared_scale = matrix.a**2 + matrix.b**2
    text = "".join(letter.text for letter in run)
    if text.isspace() or not squared_scale:
        return
    size = raw.FPDFText_GetFontSize(view.text, run[0].index)
    typed = raw.FPDFPageObj_CreateTextObj(pdf, raw.FPDFTextObj_GetFont(source), size)
    _set_text(typed, text)
    (left, baseline), *origins = (_origin(view, letter) for letter in run)
    offsets = [
        ((x - left) * matrix.a + (y - baseline) * matrix.b) / squared_scale for x, y in origins
    ]
    raw.FPDFText_SetPositions(typed, (ctypes.c_float * len(offsets))(*offsets), len(offsets))
    raw.FPDFPageObj_Transform(typed, matrix.a, matrix.b, matrix.c, matrix.d, left, baseline)
    colour = [ctypes.c_uint() for _ in "RGBA"]
    raw.FPDFPageObj_GetFillColor(source, *colour)
    raw.FPDFPageObj_SetFillColor(typed, *(part.value for part in colour))
    raw.FPDFPage_InsertObject(page, typed)


def _origin(view: PageView, letter: Letter) -> tuple[float, float]:
    x = ctypes.c_double()
    y = ctypes.c_double()
    raw.FPDFText_GetCharOrigin(view.text, letter.index, x, y)
    return x.value, y.value
