"""Reads a PDF's words, borders, tags and unread areas with PDFium. Sandbox only."""

import ctypes
import math
import re
import sys
import zlib
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from itertools import count, islice, pairwise
from typing import Any, NamedTuple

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
MAX_TAG_DEPTH = 30
MAX_PATH_SEGMENTS = 2000
THICKEST_RULE = 3.0  # points
MIN_PLOT_WIDTH = 20  # points: a wider sloping stroke may be a line of a chart
MAX_UPRIGHT_ANGLE = 12  # degrees: text with a greater slant is not read
MAX_WATERMARK_ANGLE = 78  # degrees: slanted text up to this angle is taken for a watermark
# The rest are shares of the font size.
MAX_OVERHANG = 0.2
RAISED_DIGIT_SIZE = 0.65
MIN_SMALL_DIGIT_HEIGHT = 0.2
MAX_SMALL_DIGIT_HEIGHT = 0.52
MIN_SUPERSCRIPT_OFFSET = 0.2
MIN_SUBSCRIPT_OFFSET = 0.06
SUPERSCRIPT_RISE = 0.35
SUBSCRIPT_RISE = -0.15

_Point = tuple[float, float]
_HIGH_SURROGATES = range(0xD800, 0xDC00)
_LOW_SURROGATES = range(0xDC00, 0xE000)
_SYMBOL_FONT_CODES = range(0xF021, 0xF100)
_PDFIUM_HYPHEN = 2  # the code that PDFium gives a hyphen at the end of a line
_PARAGRAPH_TAG = re.compile(r"P|H[1-6]?|Title|LI|TD|TH|Caption|TOCI|Note")
_BOLD_FONT = re.compile(rb"bold|black|heavy|-medi", re.IGNORECASE)


class _Tag(NamedTuple):
    paragraph: int  # its number in the page's reading order
    heading_level: int  # 0 for body text


@dataclass(frozen=True, slots=True)
class _Style:
    scale: float
    bold: bool
    font: str
    angle: float  # degrees clockwise
    readable: bool  # upright and not invisible
    tag: _Tag | None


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
    """Reads a page, and changes it in memory while doing so.

    For a page that OCR has read, `ocr` is the rotation in degrees and Tesseract's output.

    A hurried reading is not checked, and takes all its pictures as unread.
    """
    source = load_flattened(pdf, number)
    turn, ocr_table = ocr or (_upright_turn(source), None)
    source.set_rotation((source.get_rotation() + turn) % 360)
    page, objects = _typed_page(source, number, with_second_reading=not hurried)
    page.turn = turn
    pixels = None
    if not hurried and (ocr or page.words or not page.pictures):
        pixels = _render_without_text(source, page, objects)
    page.read = [word.box for word in page.words]
    if ocr_table is not None:
        _add_recognised(page, recognised_page(number, ocr_table))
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
        page.areas = {
            area.box: zlib.crc32(pixels[ink.window(area.box)].tobytes()) for area in areas
        }
        _settle_guesses(page, seals)
    page.areas |= dict.fromkeys(illegible([word for word in page.words if word.font]), 0)
    source.close()
    return page


def _settle_guesses(page: Page, seals: list[Box]) -> None:
    """Doubts what OCR guessed at a seal or signature if it is in a line of text, else drops it."""
    for line in list(lines_of(page.words)):
        guesses_at_seals = [w for w in line.words if w.guessed and any(map(w.box.meets, seals))]
        sure_word_count = sum(len(word.text) > 1 and not word.guessed for word in line.words)
        if sure_word_count > 1:
            page.areas |= {word.box: 0 for word in guesses_at_seals}
        elif guesses_at_seals:
            page.words = [word for word in page.words if word not in guesses_at_seals]


def without_typed_text(pdf: pypdfium2.PdfDocument, number: int) -> pypdfium2.PdfPage:
    """The page for OCR, with its typed text hidden.

    Otherwise OCR would read an upright stamp, and would not turn a sideways scan.
    """
    source = load_flattened(pdf, number)
    _page, text_objects = _typed_page(source, number, with_second_reading=False)
    for shape in text_objects:
        raw.FPDFPageObj_SetIsActive(shape, False)
    return source


def load_flattened(pdf: pypdfium2.PdfDocument, number: int) -> pypdfium2.PdfPage:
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


def _upright_turn(source: pypdfium2.PdfPage) -> int:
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


def _typed_page(
    source: pypdfium2.PdfPage, number: int, *, with_second_reading: bool
) -> tuple[Page, list[Any]]:
    """The page by its text layer, and the text objects that this accounts for."""
    space = _Space(source)
    objects = list[Any]()
    page = Page(number, space.width, space.height)
    form_matrices = {0: pypdfium2.PdfMatrix()}  # by depth in nested forms
    for shape in islice(source.get_objects(max_depth=8), MAX_OBJECTS):
        matrix = form_matrices[shape.level]
        if shape.type == raw.FPDF_PAGEOBJ_FORM:
            form_matrices[shape.level + 1] = shape.get_matrix().multiply(matrix)
        elif shape.type == raw.FPDF_PAGEOBJ_IMAGE:
            page.pictures.append(space.box(*matrix.on_rect(*shape.get_bounds())))
        elif shape.type == raw.FPDF_PAGEOBJ_PATH:
            _add_path(page, shape, shape.get_matrix().multiply(matrix), space)
    characters = dict(_characters(source, space, objects))
    rules = joined_rules(page.horizontal)[:MAX_RULES]
    mark_struck(list(characters), rules)
    if with_second_reading:
        word_starts = {char for char, follows_space in characters.items() if follows_space}
        page.seen = second_reading(list(characters), word_starts)
    words = words_of(list(characters), rules)
    if is_garbled(words):
        page.seen = []
        return page, []
    page.words = words
    return page, objects


def _render_without_text(source: pypdfium2.PdfPage, page: Page, objects: list[Any]) -> ink.Pixels:
    """Renders the page without its typed text, and drops the words that made no difference.

    Those are white, covered, or a scanner's own guess, mostly without Vietnamese letters.
    """
    full_pixels = _render(source)
    if not objects:
        return full_pixels
    for shape in objects:
        raw.FPDFPageObj_SetIsActive(shape, False)
    background_pixels = _render(source)
    _drop_invisible_words(page, full_pixels != background_pixels)
    return background_pixels


def _drop_invisible_words(page: Page, text_mask: ink.Mask) -> None:
    lines = list(lines_of(page.words))
    page.words = []
    for line in lines:
        visible_words = {word for word in line.words if _is_visible(word, text_mask)}
        for word in line.words:
            # The machine's fonts may lack a letter or a sign that the file does not embed, so a
            # word without ASCII characters stays if other words of its line are visible.
            may_lack_glyphs = visible_words and not re.search("[!-~]", word.text)
            if word in visible_words or may_lack_glyphs:
                page.words.append(word)
            if word not in visible_words:
                page.omitted.append(word.box)


def _is_visible(word: Word, text_mask: ink.Mask) -> bool:
    letter_box = word.box._replace(top=word.baseline - 0.7 * word.size)
    return bool(text_mask[ink.window(letter_box)].any())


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
    follows_typed_space = False
    follows_any_space = False
    handle = text.raw
    for index in range(min(text.count_chars(), MAX_PAGE_CHARACTERS)):
        code = code_point(handle, index)
        if code is None:
            continue
        char = character_of(code)
        if char in " \r\n\t\xa0":
            # PDFium guesses spaces, also within words whose letters come from two fonts.
            follows_typed_space = follows_typed_space or not raw.FPDFText_IsGenerated(handle, index)
            follows_any_space = True
            continue
        owner = raw.FPDFText_GetTextObject(handle, index)
        if (style := styles.get(bytes(owner))) is None:
            style = styles[bytes(owner)] = _style(handle, index, owner, tags, space)
            if abs(style.angle) < MAX_WATERMARK_ANGLE:
                objects.append(owner)
        raw.FPDFText_GetCharOrigin(handle, index, x, y)
        left, baseline = space.point(x.value, y.value)
        if not style.readable or not (0 <= left <= space.width and 0 <= baseline <= space.height):
            continue
        raw.FPDFText_GetLooseCharBox(handle, index, box)
        width = space.box(box.left, box.bottom, box.right, box.top).right - left
        if code > 0x7F or char == "f":  # the box includes a horn or a hook that overhangs
            raw.FPDFFont_GetGlyphWidth(raw.FPDFTextObj_GetFont(owner), code, style.scale, advance)
            if 0 < width - advance.value < MAX_OVERHANG * style.scale:
                width = advance.value
        if code in _SYMBOL_FONT_CODES:
            char = symbol(code, re.sub("MT$|-Regular$", "", style.font))
        word = _styled_word(char, left, left + width, baseline, style)
        word.attached = not follows_typed_space
        if "0" <= char <= "9":
            _shift_small_digit(word, space.box(*text.get_charbox(index)))
        yield word, follows_any_space
        follows_typed_space = follows_any_space = False


def code_point(handle: Any, index: int) -> int | None:
    """The character's code, read from both halves of a surrogate pair; None for a second half."""
    code: int = raw.FPDFText_GetUnicode(handle, index)
    if code in _HIGH_SURROGATES:
        low_half: int = raw.FPDFText_GetUnicode(handle, index + 1)
        return 0x10000 + ((code - _HIGH_SURROGATES.start) << 10) + (low_half & 0x3FF)
    return None if code in _LOW_SURROGATES else code


def character_of(code: int) -> str:
    if code == _PDFIUM_HYPHEN:
        return "-"
    return chr(code) if 0 < code <= sys.maxunicode else "\ufffd"


def _styled_word(char: str, left: float, right: float, baseline: float, style: _Style) -> Word:
    paragraph, heading = style.tag or (None, 0)
    return Word(
        text=char,
        left=left,
        right=right,
        baseline=baseline,
        size=style.scale,
        bold=style.bold,
        paragraph=paragraph,
        heading=heading,
        font=style.font,
    )


def _shift_small_digit(digit: Word, outline: Box) -> None:
    """Moves and shrinks a digit that only its glyph raises or lowers, as OpenType's scripts do."""
    if not MIN_SMALL_DIGIT_HEIGHT < outline.height / digit.size < MAX_SMALL_DIGIT_HEIGHT:
        return
    offset = (digit.baseline - outline.bottom) / digit.size
    if offset > MIN_SUPERSCRIPT_OFFSET:
        rise = SUPERSCRIPT_RISE
    elif offset < -MIN_SUBSCRIPT_OFFSET:
        rise = SUBSCRIPT_RISE
    else:
        return
    digit.baseline -= digit.size * rise
    digit.size *= RAISED_DIGIT_SIZE


def _style(text: Any, index: int, owner: Any, tags: dict[int, _Tag], space: _Space) -> _Style:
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
        readable=abs(angle) < MAX_UPRIGHT_ANGLE and mode != raw.FPDF_TEXTRENDERMODE_INVISIBLE,
        tag=tags.get(raw.FPDFPageObj_GetMarkedContentID(owner)),
    )


def _tags(page: pypdfium2.PdfPage) -> dict[int, _Tag]:
    """Maps each marked-content id of a tagged PDF page to its paragraph and heading level."""
    tree = raw.FPDF_StructTree_GetForPage(page)
    if not tree:
        return {}
    tags: dict[int, _Tag] = {}
    numbers = count()
    name = ctypes.create_string_buffer(128)

    def walk(element: Any, tag: _Tag | None, depth: int) -> None:
        number = next(numbers)
        if not element or depth > MAX_TAG_DEPTH or number > MAX_OBJECTS:
            return
        length = raw.FPDF_StructElement_GetType(element, name, len(name))
        kind = name.raw[: max(0, length - 2)].decode("utf-16-le", "replace")
        if _PARAGRAPH_TAG.fullmatch(kind):
            tag = _Tag(number, _heading_level(kind))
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


def _heading_level(tag_name: str) -> int:
    if tag_name in ("H", "Title"):
        return 1
    return int(tag_name.removeprefix("H")) if tag_name.startswith("H") else 0


def _add_path(page: Page, path: Any, matrix: pypdfium2.PdfMatrix, space: _Space) -> None:
    """Adds a path's rules, which are strokes or thin boxes, and its filled rectangles."""
    fill_mode = ctypes.c_int()
    stroke_mode = ctypes.c_int()
    raw.FPDFPath_GetDrawMode(path, fill_mode, stroke_mode)
    figures = polylines(path, lambda x, y: space.point(*matrix.on_point(x, y)))
    if sum(len(points) == 1 for points in figures) > 1:  # the control points of curves
        page.shapes.append(_bounding_box(point for points in figures for point in points))
    for points in figures:
        _add_polyline(
            page, points, is_filled=bool(fill_mode.value), is_stroked=bool(stroke_mode.value)
        )


def polylines(path: Any, place: Callable[[float, float], _Point]) -> list[list[_Point]]:
    """Splits a path into runs of points that straight lines connect."""
    x, y = ctypes.c_float(), ctypes.c_float()
    figures: list[list[_Point]] = []
    for index in range(min(raw.FPDFPath_CountSegments(path), MAX_PATH_SEGMENTS)):
        segment = raw.FPDFPath_GetPathSegment(path, index)
        raw.FPDFPathSegment_GetPoint(segment, x, y)
        if not figures or raw.FPDFPathSegment_GetType(segment) != raw.FPDF_SEGMENT_LINETO:
            figures.append([])
        figures[-1].append(place(x.value, y.value))
    return figures


def _add_polyline(page: Page, points: list[_Point], *, is_filled: bool, is_stroked: bool) -> None:
    outline = _bounding_box(points)
    is_rectangle = len(points) >= 4 and len({round(x) for x, _ in points}) == 2
    if is_filled and is_rectangle and min(outline.width, outline.height) > THICKEST_RULE:
        page.fills.append(outline)
    boxes = map(_bounding_box, pairwise(points)) if is_stroked else [outline]
    for box in boxes:
        if box.height <= THICKEST_RULE < box.width:
            page.horizontal.append(Rule(box.top, box.left, box.right))
        elif box.width <= THICKEST_RULE < box.height:
            page.vertical.append(Rule(box.left, box.top, box.bottom))
        elif is_stroked and box.width > MIN_PLOT_WIDTH and len(points) > 2:
            page.plots.append(box)


def _bounding_box(points: Iterable[_Point]) -> Box:
    return Box.around(Box(x, y, x, y) for x, y in points)
