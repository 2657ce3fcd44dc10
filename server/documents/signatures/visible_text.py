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
from typing import Any, NamedTuple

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
MARK_TOLERANCE = 0.1  # points between a diacritic and the place where our renderer puts it
NEIGHBOURS = 4  # runs on each side of a mark among which its letter is looked for
_LIGATURES = {"fi": "\ufb01", "fl": "\ufb02"}


class Shades(NamedTuple):
    """Two shades of grey, from 0 (black) to 255, by which two pictures are compared.

    Where one picture is darker than `ink`, the other must be darker than `match` within a pixel.
    """

    ink: int
    match: int


FADED = Shades(ink=60, match=170)  # finds letters that the page shows too faintly
ADDED = Shades(ink=235, match=255)  # finds ink that the page's letters do not account for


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
    fault = SignatureFault("disguised", page=str(index + 1))
    width, height = page.get_size()
    runs = list(_runs(page))
    is_legible = all(run.face in faces and _is_legible(run, width, height) for run in runs)
    if not is_legible or max(width, height) > LONGEST_SIDE:
        raise fault
    boxes = list(_annotation_boxes(page))
    spans = tuple(run.stretch(boxes) for run in _with_marks_attached(runs))
    for path in page.get_objects([raw.FPDF_PAGEOBJ_PATH], max_depth=1):
        if _is_rule(path, spans):
            raw.FPDFPageObj_SetIsActive(path, False)
    redrawn_page = copy.new_page(width, height)
    for run in runs:
        _draw(run, faces[run.face], redrawn_page)
    is_unsigned = raw.FPDF_GetSignatureCount(document) == 0
    actual_picture = _picture(page, is_unsigned)
    expected_picture = _picture(redrawn_page, False)
    if _has_more(actual_picture, expected_picture, ADDED) or _has_more(
        expected_picture, actual_picture, FADED
    ):
        raise fault
    page.close()
    redrawn_page.close()
    return spans


def _runs(page: Any) -> Iterator[Run]:
    text = page.get_textpage()
    x = ctypes.c_double()
    y = ctypes.c_double()
    name = ctypes.create_string_buffer(100)
    signs = [chr(raw.FPDFText_GetUnicode(text, n)) for n in range(text.count_chars())]
    letter_indices = (n for n, sign in enumerate(signs) if not sign.isspace())
    for _, group in groupby(letter_indices, lambda n: bytes(raw.FPDFText_GetTextObject(text, n))):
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
    mark_indices = [n for n, run in enumerate(runs) if is_mark(run.letters[0].text)]
    attached_indices: set[int] = set()
    for n in (
        mark_indices * MAX_MARKS
    ):  # pdfium orders them from left to right, not as they were set
        nearby_runs = runs[max(n - NEIGHBOURS, 0) : n + NEIGHBOURS + 1]
        if n not in attached_indices and any(_attach(runs[n], base) for base in nearby_runs):
            attached_indices.add(n)
    return [run for n, run in enumerate(runs) if n not in attached_indices]


def _attach(run: Run, base: Run) -> bool:
    """Attaches a diacritic to the last letter of `base` if it is where our renderer puts it.

    Anywhere else, a mark could hide in a letter's ink.
    """
    mark = run.letters[0]
    letter = base.letters[-1]
    if len(run.letters) > 1 or not is_mark(mark.text) or run.face not in TEXT_FACES:
        return False
    combined_text = letter.text + letter.marks + mark.text
    has_same_font = (run.face, run.size) == (base.face, base.size)
    if (
        not has_same_font
        or not combined_text[0].isalpha()
        or not printable_characters().issuperset(combined_text)
    ):
        return False
    offset_x, offset_y = mark_offsets(run.face, combined_text)[-1]
    if (
        math.dist(
            (mark.x, mark.y), (letter.x + offset_x * run.size, letter.y + offset_y * run.size)
        )
        > MARK_TOLERANCE
    ):
        return False
    letter.marks += mark.text
    return True


def _is_legible(run: Run, width: float, height: float) -> bool:
    """Returns whether text lies on the page, on one line, in order and in a legible size."""
    first, last = run.letters[0], run.letters[-1]
    is_on_page = first.x >= 0 and last.right <= width and 0 <= first.y <= height - run.size
    in_order = all(
        letter.y == next_letter.y
        and max(letter.x, (letter.left + letter.right) / 2) < next_letter.x
        for letter, next_letter in pairwise(run.letters)
    )
    return is_on_page and in_order and SMALLEST <= run.size <= LARGEST


def _is_rule(path: Any, spans: tuple[TextSpan, ...]) -> bool:
    """Returns whether a path is a thin table line or underline that crosses no text."""
    left, bottom, right, top = box = path.get_bounds()
    return min(right - left, top - bottom) <= THICKEST_RULE and not any(
        _overlap(box, (span.left, span.y + 1, span.right, span.y + SMALLEST)) for span in spans
    )


def _annotation_boxes(page: Any) -> Iterator[Box]:
    for n in range(raw.FPDFPage_GetAnnotCount(page)):
        annotation = raw.FPDFPage_GetAnnot(page, n)
        box = raw.FS_RECTF()
        raw.FPDFAnnot_GetRect(annotation, box)
        raw.FPDFPage_CloseAnnot(annotation)
        xs = (box.left, box.right)
        ys = (box.bottom, box.top)
        yield min(xs), min(ys), max(xs), max(ys)


def _overlap(box: Box, other: Box) -> bool:
    return all(max(box[n], other[n]) < min(box[n + 2], other[n + 2]) for n in (0, 1))


def _draw(run: Run, face: Any, page: Any) -> None:
    for letter in run.letters:
        glyph = raw.FPDFPageObj_CreateTextObj(page.pdf, face, run.size)
        utf16_text = (_LIGATURES.get(letter.text, letter.text) + "\0").encode("utf-16-le")
        raw.FPDFText_SetText(glyph, ctypes.cast(ctypes.c_char_p(utf16_text), raw.FPDF_WIDESTRING))
        raw.FPDFPageObj_Transform(glyph, 1, 0, 0, 1, letter.x, letter.y)
        raw.FPDFPage_InsertObject(page, glyph)


def _picture(page: Any, with_annotations: bool) -> Any:
    return page.render(SCALE, grayscale=True, draw_annots=with_annotations)


def _has_more(picture: Any, other: Any, shades: Shades) -> bool:
    """Whether `picture` has ink where `other` has none."""
    ink = _mask_darker_than(picture, shades.ink)
    other_ink = _mask_darker_than(other, shades.match)
    # Shifting the bit mask by a pixel and by a row widens it by one pixel in every direction.
    for step in (1, other.stride):
        other_ink |= other_ink << step | other_ink >> step
    return bool(ink & ~other_ink)


def _mask_darker_than(picture: Any, shade: int) -> int:
    """Returns a bit mask of the pixels that are darker than `shade`."""
    return int(bytes(picture.buffer).translate(b"1" * shade + b"0" * (256 - shade)), 2)
