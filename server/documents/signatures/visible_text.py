"""Extracts the visible text of a PDF, with its positions.

A PDF's text layer proves nothing: letters may be white, covered, or set in a font whose
3 looks like an 8, and words may be an image. So each letter is rendered again at its
position in our own font, and the page must match that rendering.
"""

import ctypes
import math
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import groupby, pairwise
from typing import Any

import pypdfium2
from pypdfium2 import raw

from server.documents.render.glyphs import (
    MAX_MARKS,
    SYMBOL_FACE,
    TEXT_FACES,
    font_file,
    is_mark,
    mark_offsets,
    printable_characters,
)
from server.documents.signatures.messages import SignatureFault, TextSpan, VisibleText
from server.documents.signatures.placement import Box

MAX_PAGES = 200
LONGEST_SIDE = 1200  # A3 has 1191 points
SMALLEST = 7  # points
LARGEST = 24  # points
THICKEST_RULE = 2.5  # points; pdfium doubles the width of a stroke
SCALE = 3  # pixels a point: the dot under a letter has several
# Shades of 255: where one picture is darker than the first of a pair, the other must be darker
# than the second, within a pixel.
FADED = (60, 170)
ADDED = (235, 255)
NEIGHBOURS = 4  # runs on each side of a mark among which its letter is looked for
_LIGATURES = {"fi": "\ufb01", "fl": "\ufb02"}


@dataclass(slots=True)
class Letter:
    text: str
    x: float
    y: float
    left: float
    right: float
    marks: str = ""  # set on their own, above or below it


@dataclass(frozen=True, slots=True)
class Run:
    """The letters of one PDF text object, in one font and size."""

    face: str
    size: float
    letters: list[Letter]

    def stretch(self, boxes: list[Box]) -> TextSpan:
        left = self.letters[0].left
        right = self.letters[-1].right
        y = self.letters[0].y
        covered = any(_overlap(box, (left, y, right, y + self.size)) for box in boxes)
        text = "".join(letter.text + letter.marks for letter in self.letters)
        return TextSpan(text, left, right, y, covered)


def extract_visible_text(pdf: bytes, bare: bool = False) -> VisibleText:
    """Extracts a PDF's visible text; `bare` forbids form fields. Raises SignatureFault."""
    with pypdfium2.PdfDocument(pdf) as document, pypdfium2.PdfDocument.new() as copy:
        if len(document) > MAX_PAGES or (bare and raw.FPDF_GetFormType(document)):
            raise SignatureFault("unreadable")
        faces = {
            name: _face(copy, font_file(name).read_bytes()) for name in (*TEXT_FACES, SYMBOL_FACE)
        }
        try:
            return tuple(_page(document, n, copy, faces) for n in range(len(document)))
        finally:
            for face in faces.values():
                raw.FPDFFont_Close(face)


def _face(copy: Any, data: bytes) -> Any:
    buffer = (ctypes.c_uint8 * len(data)).from_buffer_copy(data)
    return raw.FPDFText_LoadFont(copy, buffer, len(data), raw.FPDF_FONT_TRUETYPE, True)


def _page(document: Any, index: int, copy: Any, faces: dict[str, Any]) -> tuple[TextSpan, ...]:
    page = document[index]
    disguised = SignatureFault("disguised", page=str(index + 1))
    width, height = page.get_size()
    runs = list(_runs(page))
    legible = all(run.face in faces and _legible(run, width, height) for run in runs)
    if not legible or max(width, height) > LONGEST_SIDE:
        raise disguised
    boxes = list(_annotated(page))
    spans = tuple(run.stretch(boxes) for run in _with_marks_attached(runs))
    for path in page.get_objects([raw.FPDF_PAGEOBJ_PATH], max_depth=1):
        if _is_rule(path, spans):
            raw.FPDFPageObj_SetIsActive(path, False)
    redrawn = copy.new_page(width, height)
    for run in runs:
        _draw(run, faces[run.face], redrawn)
    unsigned = raw.FPDF_GetSignatureCount(document) == 0
    shown = _picture(page, unsigned)
    expected = _picture(redrawn, False)
    if _has_more(shown, expected, ADDED) or _has_more(expected, shown, FADED):
        raise disguised
    page.close()
    redrawn.close()
    return spans


def _runs(page: Any) -> Iterator[Run]:
    text = page.get_textpage()
    x = ctypes.c_double()
    y = ctypes.c_double()
    name = ctypes.create_string_buffer(100)
    signs = [chr(raw.FPDFText_GetUnicode(text, n)) for n in range(text.count_chars())]
    inked = (n for n, sign in enumerate(signs) if not sign.isspace())
    for _, group in groupby(inked, lambda n: bytes(raw.FPDFText_GetTextObject(text, n))):
        letters: list[Letter] = []
        for n in group:
            sign = signs[n].replace("\x02", "-")  # as pdfium gives a hyphen at the end of a line
            raw.FPDFText_GetCharOrigin(text, n, x, y)
            if letters and (letters[-1].x, letters[-1].y) == (x.value, y.value):
                letters[-1].text = unicodedata.normalize("NFC", letters[-1].text + sign)
            else:
                letters.append(Letter(sign, x.value, y.value, *text.get_charbox(n)[::2]))
        raw.FPDFText_GetFontInfo(text, n, name, len(name), None)
        face = name.value.decode("latin-1").rpartition("+")[2].removesuffix("-Regular")
        yield Run(face, raw.FPDFText_GetFontSize(text, n), letters)


def _with_marks_attached(runs: list[Run]) -> list[Run]:
    """Moves separately set diacritics onto their letters, and returns the remaining runs."""
    loose = [n for n, run in enumerate(runs) if is_mark(run.letters[0].text)]
    attached: set[int] = set()
    for n in loose * MAX_MARKS:  # pdfium orders them from left to right, not as they were set
        near = runs[max(n - NEIGHBOURS, 0) : n + NEIGHBOURS + 1]
        if n not in attached and any(_attach(runs[n], base) for base in near):
            attached.add(n)
    return [run for n, run in enumerate(runs) if n not in attached]


def _attach(run: Run, base: Run) -> bool:
    """Attaches a diacritic to the last letter of `base` if it is where our renderer puts it.

    Anywhere else, a mark could hide in a letter's ink.
    """
    mark = run.letters[0]
    letter = base.letters[-1]
    if len(run.letters) > 1 or not is_mark(mark.text) or run.face not in TEXT_FACES:
        return False
    whole = letter.text + letter.marks + mark.text
    same_font = (run.face, run.size) == (base.face, base.size)
    if not same_font or not whole[0].isalpha() or not printable_characters().issuperset(whole):
        return False
    right, up = mark_offsets(run.face, whole)[-1]
    if math.dist((mark.x, mark.y), (letter.x + right * run.size, letter.y + up * run.size)) > 0.1:
        return False
    letter.marks += mark.text
    return True


def _legible(run: Run, width: float, height: float) -> bool:
    """Returns whether text lies on the page, on one line, in order and in a legible size."""
    first, last = run.letters[0], run.letters[-1]
    inside = first.x >= 0 and last.right <= width and 0 <= first.y <= height - run.size
    in_order = all(
        letter.y == after.y and max(letter.x, (letter.left + letter.right) / 2) < after.x
        for letter, after in pairwise(run.letters)
    )
    return inside and in_order and SMALLEST <= run.size <= LARGEST


def _is_rule(path: Any, spans: tuple[TextSpan, ...]) -> bool:
    """Returns whether a path is a thin table line or underline that crosses no text."""
    left, bottom, right, top = box = path.get_bounds()
    return min(right - left, top - bottom) <= THICKEST_RULE and not any(
        _overlap(box, (span.left, span.y + 1, span.right, span.y + SMALLEST)) for span in spans
    )


def _annotated(page: Any) -> Iterator[Box]:
    for n in range(raw.FPDFPage_GetAnnotCount(page)):
        annotation = raw.FPDFPage_GetAnnot(page, n)
        box = raw.FS_RECTF()
        raw.FPDFAnnot_GetRect(annotation, box)
        raw.FPDFPage_CloseAnnot(annotation)
        across = (box.left, box.right)
        up = (box.bottom, box.top)
        yield min(across), min(up), max(across), max(up)


def _overlap(box: Box, other: Box) -> bool:
    return all(max(box[n], other[n]) < min(box[n + 2], other[n + 2]) for n in (0, 1))


def _draw(run: Run, face: Any, page: Any) -> None:
    for letter in run.letters:
        glyph = raw.FPDFPageObj_CreateTextObj(page.pdf, face, run.size)
        wide = (_LIGATURES.get(letter.text, letter.text) + "\0").encode("utf-16-le")
        raw.FPDFText_SetText(glyph, ctypes.cast(ctypes.c_char_p(wide), raw.FPDF_WIDESTRING))
        raw.FPDFPageObj_Transform(glyph, 1, 0, 0, 1, letter.x, letter.y)
        raw.FPDFPage_InsertObject(page, glyph)


def _picture(page: Any, annotated: bool) -> Any:
    return page.render(SCALE, grayscale=True, draw_annots=annotated)


def _has_more(picture: Any, other: Any, shades: tuple[int, int]) -> bool:
    ink = _darker(picture, shades[0])
    near = _darker(other, shades[1])
    for step in (1, other.stride):
        near |= near << step | near >> step
    return bool(ink & ~near)


def _darker(picture: Any, shade: int) -> int:
    """Returns a bit mask of the pixels that are darker than `shade`."""
    return int(bytes(picture.buffer).translate(b"1" * shade + b"0" * (256 - shade)), 2)
