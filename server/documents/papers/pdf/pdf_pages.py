"""Reads a PDF's words, borders, tags and unread areas with PDFium. Sandbox only."""

import ctypes
import math
import re
import zlib
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import count, islice, pairwise
from typing import Any

import numpy as np
import pypdfium2
from pypdfium2 import raw

from server.base.symbol_fonts import symbol
from server.documents.papers.pdf import ink
from server.documents.papers.pdf.page_words import (
    WIDTH,
    Box,
    Page,
    Rule,
    Word,
    in_blanks,
    lines_of,
    recognised_page,
)
from server.documents.papers.pdf.ruled_tables import MAX_RULES, joined_rules
from server.documents.papers.pdf.typed_words import (
    illegible,
    is_garbled,
    mark_struck,
    second_reading,
    words_of,
)

LONGEST = 40 * WIDTH  # points
MAX_PAGE_CHARACTERS = 40_000
MAX_OBJECTS = 20_000  # of a page, and elements of its tags
THICKEST_RULE = 3.0  # points
_PARAGRAPH_TAG = re.compile(r"P|H[1-6]?|Title|LI|TD|TH|Caption|TOCI|Note")
_BOLD_FONT = re.compile(rb"bold|black|heavy|-medi", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class _Style:
    scale: float
    bold: bool
    font: str
    angle: float  # degrees clockwise
    readable: bool  # upright and not invisible
    tag: tuple[int, int] | None  # paragraph and heading level


class _Space:
    """Converts PDF coordinates to those of the displayed, possibly rotated page."""

    def __init__(self, page: pypdfium2.PdfPage) -> None:
        self._box = page.get_bbox()
        self._turns = page.get_rotation() // 90
        self.scale = min(WIDTH / min(page.get_size()), LONGEST / max(page.get_size()))
        self.width, self.height = (side * self.scale for side in page.get_size())

    def point(self, x: float, y: float) -> tuple[float, float]:
        left, bottom, right, top = self._box
        edges = (x - left, y - bottom, right - x, top - y)
        return edges[self._turns] * self.scale, edges[self._turns - 1] * self.scale

    def box(self, left: float, bottom: float, right: float, top: float) -> Box:
        x0, y0 = self.point(left, bottom)
        x1, y1 = self.point(right, top)
        return Box(min(x0, x1), min(y0, y1), max(x0, x1), max(y0, y1))

    def angle(self, matrix: Any) -> float:
        x0, y0 = self.point(0, 0)
        x1, y1 = self.point(matrix.a, matrix.b)
        return math.degrees(math.atan2(y1 - y0, x1 - x0))


def read_page(
    pdf: pypdfium2.PdfDocument, number: int, ocr: tuple[int, str] | None, *, hurried: bool
) -> Page:
    """Reads a page, which it changes in memory. `ocr` is the turn and Tesseract's output.

    A hurried reading is not checked, and takes all its pictures as unread.
    """
    source = _flattened(pdf, number)
    turn = ocr[0] if ocr else _turn(source)
    source.set_rotation((source.get_rotation() + turn) % 360)
    page, objects = _typed_page(source, number, twice=not hurried)
    page.turn = turn
    pixels = None
    if not hurried and (ocr or page.words or not page.pictures):
        pixels = _hide(source, page, objects)
    page.read = [word.box for word in page.words]
    if ocr:
        _add_recognised(page, recognised_page(number, ocr[1]))
    page.words = in_blanks(page.words, page)
    page.seen = in_blanks(page.seen, page)
    if all(word.paragraph is not None for word in page.words):
        page.words.sort(key=lambda word: word.paragraph or 0)
    if pixels is None:
        page.unread = not page.words
        page.areas = dict.fromkeys(page.pictures[: ink.MAX_AREAS], 0)
    else:
        areas, seals = ink.unread_areas(page, pixels)
        page.unread = not (ocr and page.words) and ink.needs_ocr(page, areas)
        page.areas = {a.box: zlib.crc32(pixels[ink.window(a.box)].tobytes()) for a in areas}
        _settle_guesses(page, seals)
    page.areas |= dict.fromkeys(illegible([word for word in page.words if word.font]), 0)
    source.close()
    return page


def _settle_guesses(page: Page, seals: list[Box]) -> None:
    """Doubts what OCR guessed at a seal or signature if it is in a line of text, else drops it."""
    for line in list(lines_of(page.words)):
        covered = [w for w in line.words if w.guessed and any(map(w.box.meets, seals))]
        if sum(len(word.text) > 1 and not word.guessed for word in line.words) > 1:
            page.areas |= {word.box: 0 for word in covered}
        elif covered:
            page.words = [word for word in page.words if word not in covered]


def without_typed_text(pdf: pypdfium2.PdfDocument, number: int) -> pypdfium2.PdfPage:
    """The page for OCR. Else an upright stamp would be read, and a sideways scan not turned."""
    source = _flattened(pdf, number)
    for shape in _typed_page(source, number, twice=False)[1]:
        raw.FPDFPageObj_SetIsActive(shape, False)
    return source


def _flattened(pdf: pypdfium2.PdfDocument, number: int) -> pypdfium2.PdfPage:
    """Loads a page with its form fields, signatures and annotations as ordinary content."""
    source = pdf[number - 1]
    if not raw.FPDFPage_GetAnnotCount(source):
        return source
    box = source.get_bbox()  # flattening forgets a size that the page inherits
    source.set_mediabox(*box)
    source.set_cropbox(*box)
    raw.FPDFPage_Flatten(source, raw.FLAT_NORMALDISPLAY)
    source.close()
    return pdf[number - 1]


def _turn(source: pypdfium2.PdfPage) -> int:
    """The degrees clockwise that make most of the page's text upright."""
    text = source.get_textpage()
    space = _Space(source)
    matrix = raw.FS_MATRIX()
    turns = Counter({0: 0})
    for index in range(0, min(text.count_chars(), MAX_PAGE_CHARACTERS), 10):
        if not raw.FPDFText_IsGenerated(text, index):
            raw.FPDFText_GetMatrix(text, index, matrix)
            turns[round(-space.angle(matrix)) % 360] += 1
    return max((0, 90, 180, 270), key=lambda turn: turns[turn])


def _typed_page(source: pypdfium2.PdfPage, number: int, *, twice: bool) -> tuple[Page, list[Any]]:
    """The page by its text layer, and the text objects that this accounts for."""
    space = _Space(source)
    objects = list[Any]()
    page = Page(number, space.width, space.height)
    outer = {0: pypdfium2.PdfMatrix()}  # by depth in nested forms
    for shape in islice(source.get_objects(max_depth=8), MAX_OBJECTS):
        matrix = outer[shape.level]
        if shape.type == raw.FPDF_PAGEOBJ_FORM:
            outer[shape.level + 1] = shape.get_matrix().multiply(matrix)
        elif shape.type == raw.FPDF_PAGEOBJ_IMAGE:
            page.pictures.append(space.box(*matrix.on_rect(*shape.get_bounds())))
        elif shape.type == raw.FPDF_PAGEOBJ_PATH:
            _add_path(page, shape, shape.get_matrix().multiply(matrix), space)
    characters = dict(_characters(source, space, objects))
    rules = joined_rules(page.horizontal)[:MAX_RULES]
    mark_struck(list(characters), rules)
    if twice:
        page.seen = second_reading(
            list(characters), {c for c, guess in characters.items() if guess}
        )
    words = words_of(list(characters), rules)
    if is_garbled(words):
        page.seen = []
        return page, []
    page.words = words
    return page, objects


def _hide(source: pypdfium2.PdfPage, page: Page, objects: list[Any]) -> ink.Pixels:
    """Renders the page without its typed text, and drops the words that made no difference.

    Those are white, covered, or a scanner's own guess, mostly without Vietnamese letters.
    """
    whole = _render(source)
    if not objects:
        return whole
    for shape in objects:
        raw.FPDFPageObj_SetIsActive(shape, False)
    rest = _render(source)
    changed = whole != rest
    lines = list(lines_of(page.words))
    page.words = []
    for line in lines:
        seen = {
            w
            for w in line.words
            if changed[ink.window(w.box._replace(top=w.baseline - 0.7 * w.size))].any()
        }
        # The machine's fonts may lack a letter or a sign that the file does not embed.
        page.words += [
            w for w in line.words if w in seen or (seen and not re.search("[!-~]", w.text))
        ]
        page.omitted += [word.box for word in line.words if word not in seen]
    return rest


def _render(source: pypdfium2.PdfPage) -> ink.Pixels:
    bitmap = source.render(scale=_Space(source).scale * ink.SCALE, rev_byteorder=True)
    return np.array(bitmap.to_numpy()[..., :3])


def _add_recognised(page: Page, scan: Page) -> None:
    """Puts the typed lines, such as stamps, before or after the words that OCR has read."""
    if scan.words:
        top = scan.words[0].box.top
        above = [word for word in page.words if word.baseline < top]
        page.words = [*above, *scan.words, *(word for word in page.words if word.baseline >= top)]
        page.read += scan.read
        page.recognised = True


def _characters(
    source: pypdfium2.PdfPage, space: _Space, objects: list[Any]
) -> Iterator[tuple[Word, bool]]:
    """Yields each upright character, and whether PDFium sees a space before it.

    Adds their text objects, and those of slanted watermarks, to `objects`.
    """
    text = source.get_textpage()
    tags = _tags(source)
    styles: dict[bytes, _Style] = {}
    box = raw.FS_RECTF()
    x = ctypes.c_double()
    y = ctypes.c_double()
    advance = ctypes.c_float()
    spaced = False
    guessed = False
    handle = text.raw
    for index in range(min(text.count_chars(), MAX_PAGE_CHARACTERS)):
        code = raw.FPDFText_GetUnicode(handle, index)
        if 0xD800 <= code < 0xDC00:  # the first half of a surrogate pair
            code = (code - 0xD7C0) << 10 | raw.FPDFText_GetUnicode(handle, index + 1) & 0x3FF
        elif 0xDC00 <= code < 0xE000:
            continue
        char = "-" if code == 2 else chr(code) if 0 < code < 0x110000 else "\ufffd"
        if char in " \r\n\t\xa0":
            # PDFium guesses spaces, also within words whose letters come from two fonts.
            spaced = spaced or not raw.FPDFText_IsGenerated(handle, index)
            guessed = True
            continue
        owner = raw.FPDFText_GetTextObject(handle, index)
        if (style := styles.get(bytes(owner))) is None:
            style = styles[bytes(owner)] = _style(handle, index, owner, tags, space)
            if abs(style.angle) < 78:
                objects.append(owner)
        raw.FPDFText_GetCharOrigin(handle, index, x, y)
        left, baseline = space.point(x.value, y.value)
        if not style.readable or not (0 <= left <= space.width and 0 <= baseline <= space.height):
            continue
        raw.FPDFText_GetLooseCharBox(handle, index, box)
        width = space.box(box.left, box.bottom, box.right, box.top).right - left
        if code > 0x7F or char == "f":  # the box includes a horn or a hook that overhangs
            raw.FPDFFont_GetGlyphWidth(raw.FPDFTextObj_GetFont(owner), code, style.scale, advance)
            width = advance.value if 0 < width - advance.value < 0.2 * style.scale else width
        if 0xF020 < code <= 0xF0FF:
            char = symbol(code, re.sub("MT$|-Regular$", "", style.font))
        paragraph, heading = style.tag or (None, 0)
        rise = (
            _glyph_rise(space.box(*text.get_charbox(index)), baseline, style.scale)
            if "0" <= char <= "9"
            else 0
        )
        word = Word(
            text=char,
            left=left,
            right=left + width,
            baseline=baseline - rise,
            size=style.scale * (0.65 if rise else 1),
            bold=style.bold,
            paragraph=paragraph,
            heading=heading,
            font=style.font,
            attached=not spaced,
        )
        yield word, guessed
        spaced = guessed = False


def _glyph_rise(outline: Box, baseline: float, size: float) -> float:
    """How far a digit is raised or lowered by its shape alone, as OpenType superscripts are."""
    if not 0.2 < outline.height / size < 0.52:
        return 0
    rise = (baseline - outline.bottom) / size
    return size * (0.35 if rise > 0.2 else -0.15 if rise < -0.06 else 0)


def _style(
    text: Any, index: int, owner: Any, tags: dict[int, tuple[int, int]], space: _Space
) -> _Style:
    matrix = raw.FS_MATRIX()
    name = ctypes.create_string_buffer(128)
    raw.FPDFText_GetMatrix(text, index, matrix)
    raw.FPDFText_GetFontInfo(text, index, name, len(name), None)
    mode = raw.FPDFTextObj_GetTextRenderMode(owner)
    size = abs(raw.FPDFText_GetFontSize(text, index)) * math.hypot(matrix.a, matrix.b)
    return _Style(
        scale=max(1.0, size * space.scale),
        bold=bool(_BOLD_FONT.search(name.value)) or mode == raw.FPDF_TEXTRENDERMODE_FILL_STROKE,
        font=name.value.decode("latin-1").rpartition("+")[2],
        angle=(angle := space.angle(matrix)),
        readable=abs(angle) < 12 and mode != raw.FPDF_TEXTRENDERMODE_INVISIBLE,
        tag=tags.get(raw.FPDFPageObj_GetMarkedContentID(owner)),
    )


def _tags(page: pypdfium2.PdfPage) -> dict[int, tuple[int, int]]:
    """Maps each marked-content id of a tagged PDF page to its paragraph and heading level."""
    tree = raw.FPDF_StructTree_GetForPage(page)
    if not tree:
        return {}
    tags: dict[int, tuple[int, int]] = {}
    numbers = count()
    name = ctypes.create_string_buffer(128)

    def walk(element: Any, tag: tuple[int, int] | None, depth: int) -> None:
        number = next(numbers)
        if not element or depth > 30 or number > MAX_OBJECTS:
            return
        length = raw.FPDF_StructElement_GetType(element, name, len(name))
        kind = name.raw[: max(0, length - 2)].decode("utf-16-le", "replace")
        if _PARAGRAPH_TAG.fullmatch(kind):
            tag = number, 1 if kind in ("H", "Title") else int(kind[1]) if kind[0] == "H" else 0
        for child in range(raw.FPDF_StructElement_CountChildren(element)):
            content = raw.FPDF_StructElement_GetChildMarkedContentID(element, child)
            if content >= 0 and tag:
                tags[content] = tag
            elif content < 0:
                walk(raw.FPDF_StructElement_GetChildAtIndex(element, child), tag, depth + 1)

    for child in range(raw.FPDF_StructTree_CountChildren(tree)):
        walk(raw.FPDF_StructTree_GetChildAtIndex(tree, child), None, 0)
    raw.FPDF_StructTree_Close(tree)
    return tags


def _add_path(page: Page, path: Any, matrix: pypdfium2.PdfMatrix, space: _Space) -> None:
    """Adds a path's rules, which are strokes or thin boxes, and its filled rectangles."""
    fill = ctypes.c_int()
    stroked = ctypes.c_int()
    raw.FPDFPath_GetDrawMode(path, fill, stroked)
    x, y = ctypes.c_float(), ctypes.c_float()
    figures: list[list[tuple[float, float]]] = []
    for index in range(min(raw.FPDFPath_CountSegments(path), 2000)):
        segment = raw.FPDFPath_GetPathSegment(path, index)
        raw.FPDFPathSegment_GetPoint(segment, x, y)
        if not figures or raw.FPDFPathSegment_GetType(segment) != raw.FPDF_SEGMENT_LINETO:
            figures.append([])
        figures[-1].append(space.point(*matrix.on_point(x.value, y.value)))
    if sum(len(points) == 1 for points in figures) > 1:  # the control points of curves
        page.shapes.append(_around(point for points in figures for point in points))
    for points in figures:
        whole = _around(points)
        corners = len(points) > 3 and len({round(x) for x, _ in points}) == 2
        if fill.value and corners and min(whole.width, whole.height) > THICKEST_RULE:
            page.fills.append(whole)
        for box in map(_around, pairwise(points)) if stroked.value else [whole]:
            if box.height <= THICKEST_RULE < box.width:
                page.horizontal.append(Rule(box.top, box.left, box.right))
            elif box.width <= THICKEST_RULE < box.height:
                page.vertical.append(Rule(box.left, box.top, box.bottom))
            elif stroked.value and box.width > 20 and len(points) > 2:
                page.plots.append(box)


def _around(points: Iterable[tuple[float, float]]) -> Box:
    return Box.around(Box(x, y, x, y) for x, y in points)
