"""Reads a PDF's words, table borders and structure tags with PDFium. Sandbox only."""

import ctypes
import math
import re
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import count, islice, pairwise
from typing import Any

import pypdfium2
from pypdfium2 import raw

from server.accounts.people.lists.legacy_fonts import detect_font, to_unicode
from server.accounts.people.lists.syllables import is_syllable
from server.documents.papers.page_words import Page, Rule, Word, lines_of

MAX_PAGE_CHARACTERS = 40_000
MAX_OBJECTS = 20_000  # of a page, and elements of its tags
THICKEST_RULE = 3.0  # points
_PARAGRAPH_TAG = re.compile(r"P|H[1-6]?|Title|LI|TD|TH|Caption|TOCI|Note")
_BOLD_FONT = re.compile(rb"bold|black|heavy|-medi", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class _Style:
    scale: float
    bold: bool
    invisible: bool
    tag: tuple[int, int] | None  # paragraph and heading level


class _Space:
    """Converts PDF coordinates to those of the displayed, possibly rotated page."""

    def __init__(self, page: pypdfium2.PdfPage) -> None:
        self._box, self._turns = page.get_bbox(), page.get_rotation() // 90

    def point(self, x: float, y: float) -> tuple[float, float]:
        left, bottom, right, top = self._box
        edges = (x - left, y - bottom, right - x, top - y)
        return edges[self._turns], edges[self._turns - 1]

    def box(self, left: float, bottom: float, right: float, top: float) -> tuple[float, ...]:
        (x0, y0), (x1, y1) = self.point(left, bottom), self.point(right, top)
        return min(x0, x1), min(y0, y1), max(x0, x1), max(y0, y1)


def read_page(pdf: pypdfium2.PdfDocument, number: int) -> Page:
    source = pdf[number - 1]
    page, space = Page(number, *source.get_size()), _Space(source)
    page.words = list(_words(source, space, page))
    if all(word.paragraph is not None for word in page.words):
        page.words.sort(key=lambda word: word.paragraph or 0)
    pictured = drawn = 0.0
    for shape in islice(source.get_objects(max_depth=1), MAX_OBJECTS):
        left, top, right, bottom = space.box(*shape.get_bounds())
        drawn += 1
        if shape.type in (raw.FPDF_PAGEOBJ_IMAGE, raw.FPDF_PAGEOBJ_FORM):
            pictured += (right - left) * (bottom - top)
        elif shape.type == raw.FPDF_PAGEOBJ_PATH:
            _add_rules(page, shape, space)
    _convert_legacy_font(page.words)
    # A scan may bear a few words of real text, such as its digital signature.
    scanned = pictured > 0.7 * page.width * page.height and len(page.words) < 40
    landscape = page.width > page.height and bool(page.words)  # a slide with a background
    page.unread = (scanned and not landscape) or _is_garbled(page.words)
    page.unread = page.unread or bool(drawn and not page.words)
    if page.unread:
        page.words = []
    source.close()
    return page


def _words(source: pypdfium2.PdfPage, space: _Space, page: Page) -> Iterator[Word]:
    text, tags = source.get_textpage(), _tags(source)
    styles: dict[int | None, _Style] = {}
    box, x, y = raw.FS_RECTF(), ctypes.c_double(), ctypes.c_double()
    word: Word | None = None
    spaced = False
    for index in range(min(text.count_chars(), MAX_PAGE_CHARACTERS)):
        code = raw.FPDFText_GetUnicode(text, index)
        char = "-" if code == 2 else chr(code) if 0 < code < 0x110000 else "\ufffd"
        if char in " \r\n\t\xa0":
            # PDFium guesses spaces, also within words whose letters come from two fonts.
            spaced = spaced or not raw.FPDFText_IsGenerated(text, index)
            continue
        owner = raw.FPDFText_GetTextObject(text, index)
        key = ctypes.cast(owner, ctypes.c_void_p).value
        if key not in styles:
            styles[key] = _style(text, index, owner, tags, space)
        style = styles[key]
        raw.FPDFText_GetLooseCharBox(text, index, box)
        raw.FPDFText_GetCharOrigin(text, index, x, y)
        _, _, right, _ = space.box(box.left, box.bottom, box.right, box.top)
        left, baseline = space.point(x.value, y.value)
        if style.invisible or not (0 <= left <= page.width and 0 <= baseline <= page.height):
            continue
        near = word and -word.size < left - word.right < 0.14 * word.size
        if word and not spaced and near and abs(baseline - word.baseline) < 0.6 * word.size:
            word.text, word.right = word.text + char, max(word.right, right)
        else:
            if word:
                yield word
            word = Word(char, left, right, baseline, style.scale, style.bold, *(style.tag or ()))
        spaced = False
    if word:
        yield word


def _style(
    text: Any, index: int, owner: Any, tags: dict[int, tuple[int, int]], space: _Space
) -> _Style:
    matrix, name = raw.FS_MATRIX(), ctypes.create_string_buffer(128)
    raw.FPDFText_GetMatrix(text, index, matrix)
    raw.FPDFText_GetFontInfo(text, index, name, len(name), None)
    mode = raw.FPDFTextObj_GetTextRenderMode(owner)
    (x0, y0), (x1, y1) = space.point(0, 0), space.point(matrix.a, matrix.b)
    slanted = 0.2 < abs(math.atan2(y1 - y0, x1 - x0)) % (math.pi / 2) < 1.37  # a watermark
    return _Style(
        scale=max(1.0, abs(raw.FPDFText_GetFontSize(text, index)) * math.hypot(matrix.a, matrix.b)),
        bold=bool(_BOLD_FONT.search(name.value)) or mode == raw.FPDF_TEXTRENDERMODE_FILL_STROKE,
        # Scanners lay their own guess over the picture, mostly without Vietnamese letters.
        invisible=slanted or mode == raw.FPDF_TEXTRENDERMODE_INVISIBLE,
        tag=tags.get(raw.FPDFPageObj_GetMarkedContentID(owner)),
    )


def _tags(page: pypdfium2.PdfPage) -> dict[int, tuple[int, int]]:
    """Maps each marked-content id of a tagged PDF page to its paragraph and heading level."""
    tree = raw.FPDF_StructTree_GetForPage(page)
    if not tree:
        return {}
    tags: dict[int, tuple[int, int]] = {}
    numbers, name = count(), ctypes.create_string_buffer(128)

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


def _add_rules(page: Page, path: Any, space: _Space) -> None:
    """Adds a path's straight lines to the page as table borders: strokes or thin boxes."""
    fill, stroked = ctypes.c_int(), ctypes.c_int()
    raw.FPDFPath_GetDrawMode(path, fill, stroked)
    x, y, matrix = ctypes.c_float(), ctypes.c_float(), path.get_matrix()
    figures: list[list[tuple[float, float]]] = []
    for index in range(min(raw.FPDFPath_CountSegments(path), 2000)):
        segment = raw.FPDFPath_GetPathSegment(path, index)
        raw.FPDFPathSegment_GetPoint(segment, x, y)
        if not figures or raw.FPDFPathSegment_GetType(segment) != raw.FPDF_SEGMENT_LINETO:
            figures.append([])
        figures[-1].append(space.point(*matrix.on_point(x.value, y.value)))
    for points in figures:
        for part in pairwise(points) if stroked.value else [points]:
            xs, ys = [p[0] for p in part], [p[1] for p in part]
            wide, tall = max(xs) - min(xs), max(ys) - min(ys)
            if tall <= THICKEST_RULE < wide:
                page.horizontal.append(Rule(min(ys), min(xs), max(xs)))
            elif wide <= THICKEST_RULE < tall:
                page.vertical.append(Rule(min(xs), min(ys), max(ys)))


def _convert_legacy_font(words: list[Word]) -> None:
    font = detect_font(line.text.replace("μ", "µ") for line in lines_of(words))
    if font:
        for line in lines_of(words):
            converted = to_unicode(line.text.replace("μ", "µ"), font, names=False).split(" ")
            for word, text in zip(line.words, converted, strict=False):
                word.text = text


def _is_garbled(words: list[Word]) -> bool:
    """Whether the extracted text is gibberish, as from a font with a wrong encoding."""
    texts = [unicodedata.normalize("NFC", word.text) for word in words if len(word.text) > 1]
    unknown = sum(
        any(c == "\ufffd" or unicodedata.category(c) in ("Cc", "Co") for c in text[1:])
        for text in texts
    )
    latin = [
        run for text in texts for run in re.findall(r"[a-zA-Z\xa1-\u024f\u1e00-\u1eff]+", text)
    ]
    marked = [run for run in latin if not run.isascii() and not run.isupper()]
    strange = sum(not is_syllable(run) for run in marked)
    return unknown > 0.1 * len(texts) or strange > max(5, 0.4 * len(marked), 0.2 * len(latin))
