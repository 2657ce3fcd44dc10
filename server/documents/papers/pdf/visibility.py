"""Finds what a PDF page holds but does not show, by drawing it with and without. Sandbox only.

Pages must be unrotated, with their annotations as ordinary content.
"""

import ctypes
import math
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import groupby
from typing import Any

import numpy as np
import pypdfium2
from numpy.typing import NDArray
from pypdfium2 import raw

from server.documents.papers.contrast import BLUE_DIVISOR, ON_LIGHT, least_contrast
from server.documents.papers.pdf.pdf_pages import character_of, code_point

SCALE = 2  # pixels per point
MAX_PIXELS = 12_000_000
FAINT_CONTRAST = 16  # of 255: enough for an edge in a picture, or for a watermark
LEAST_SIZE = 2  # points
WATERMARK_SIZE = 36  # points
THIN_STROKE = 0.5  # of a word's contrast: what is left of it in a stroke finer than a pixel
MARGIN = 0.3  # of a letter's height: the accents and tails that a box often leaves uncovered
MAX_LAYERS = 8
MAX_FORM_DEPTH = 64  # as PDFium draws them
INK_CONTRAST = 40  # of 255, between pixels that are two apart
LEAST_COVERED_INK = 40  # pixels: about one letter
PAPER = 200  # of 255: a lighter place looks empty
_LEAST_CONTRASTS = np.array([least_contrast(level) for level in range(256)], np.float32)

type Rectangle = tuple[float, float, float, float]  # left, bottom, right, top, in points
type Polygon = list[tuple[float, float]]
type Pixels = NDArray[np.uint8]  # by row and column: red, green, blue and an unused byte


@dataclass(slots=True)
class Letter:
    text: str
    index: int  # in the page's text
    owner: bytes  # identifies its text object
    box: Rectangle
    strength: float = 0  # its contrast, as a multiple of the least that a reader sees
    is_drawn: bool = True  # it makes a visible difference to the page
    is_unseen: bool = False  # it belongs to words that a reader cannot see
    is_blotted: bool = False  # its place is dark or coloured


@dataclass(frozen=True, slots=True)
class Shape:
    item: pypdfium2.PdfObject
    box: Rectangle
    matrix: pypdfium2.PdfMatrix  # from its own points to the page's


class PageView:
    """A page's objects and letters, with what a reader sees of them.

    With `keep_overflow`, letters that only do not fit into their cell or page count as seen.
    """

    def __init__(self, page: pypdfium2.PdfPage, *, keep_overflow: bool = False) -> None:
        self.page = page
        self.text = page.get_textpage()
        self.shapes = list(_shapes(page))
        self.text_objects = {
            bytes(shape.item.raw): shape
            for shape in self.shapes
            if shape.item.type == raw.FPDF_PAGEOBJ_TEXT
        }
        self.letters = list(self._letters())
        self._box: Rectangle = page.get_bbox()
        self._scale = min(SCALE, math.sqrt(MAX_PIXELS / math.prod(page.get_size())))
        pictures = (shape for shape in self.shapes if shape.item.type == raw.FPDF_PAGEOBJ_IMAGE)
        self.is_scan = any(_area(picture.box) > _area(self._box) / 2 for picture in pictures)
        if self.letters:
            self._judge_letters(keep_overflow)

    def draw(self, page: pypdfium2.PdfPage | None = None) -> Pixels:
        """Renders this page, or another of the same size."""
        source = self.page if page is None else page
        bitmap = source.render(scale=self._scale, rev_byteorder=True, prefer_bgrx=True)
        return np.asarray(bitmap.to_numpy())

    def window(self, box: Rectangle) -> tuple[slice, slice]:
        """The pixels of a box: at least one, unless it lies beside the page."""
        left, bottom, right, top = box
        page_left, _, _, page_top = self._box
        return (
            self._span(page_top - top, page_top - bottom),
            self._span(left - page_left, right - page_left),
        )

    def _span(self, start: float, end: float) -> slice:
        first = round(start * self._scale)
        last = round(end * self._scale)
        if first >= last:
            first = math.floor((start + end) / 2 * self._scale)
            last = first + 1
        return slice(max(first, 0), max(last, 0))

    def _letters(self) -> Iterator[Letter]:
        for index in range(self.text.count_chars()):
            code = code_point(self.text.raw, index)
            owner = bytes(raw.FPDFText_GetTextObject(self.text.raw, index))
            if code is not None and owner in self.text_objects:
                yield Letter(character_of(code), index, owner, self.text.get_charbox(index))

    def _judge_letters(self, keep_overflow: bool) -> None:
        letters = [letter for letter in self.letters if not letter.text.isspace()]
        with without(self.text_objects.values()):
            background = self.draw()
        for layer in self._layers():
            others = [shape for key, shape in self.text_objects.items() if key not in layer]
            with without(others):
                strengths = _strengths(self.draw(), background)
            for owner, group in groupby(letters, lambda letter: letter.owner):
                if owner in layer:
                    self._measure_object(list(group), strengths)
        for is_space, group in groupby(self.letters, lambda letter: letter.text.isspace()):
            if not is_space:
                _judge_word(list(group))
        for word in self._undrawn_words():
            if self._repeats_scan(word, background):
                continue
            for letter in word:
                letter.is_unseen = True
                place = background[self.window(letter.box)][..., :3]
                letter.is_blotted = bool(place.size and place.mean() < PAPER)
        if keep_overflow:
            self._keep_overflow(letters)
        for _, group in groupby(letters, lambda letter: letter.is_unseen):
            if not any(map(self._is_evidence, stretch := list(group))):
                for letter in stretch:
                    letter.is_unseen = False

    def _layers(self) -> list[set[bytes]]:
        """Groups the text objects so that none overlaps another, whose ink could pass for its."""
        width, height = (math.ceil(side * self._scale) for side in self.page.get_size())
        taken = np.zeros((MAX_LAYERS, height, width), bool)
        layers: list[set[bytes]] = [set() for _ in taken]
        for key, shape in self.text_objects.items():
            rows, columns = self.window(_core(shape.box))
            free = (n for n in range(MAX_LAYERS) if not taken[n, rows, columns].any())
            number = next(free, MAX_LAYERS - 1)
            taken[number, rows, columns] = True
            layers[number].add(key)
        return [layer for layer in layers if layer]

    def _measure_object(self, letters: list[Letter], strengths: NDArray[np.floating]) -> None:
        size = self.size(letters[0])
        if 0 < size < LEAST_SIZE:
            return
        gain = ON_LIGHT / FAINT_CONTRAST if size >= WATERMARK_SIZE else 1
        is_level = self.is_level(letters[0])
        for letter in letters:
            is_latin = letter.text.isalnum() and letter.text < "\u2000"
            box = _middle(letter.box) if is_level and is_latin else letter.box
            letter.strength = gain * float(strengths[self.window(box)].max(initial=0))

    def size(self, letter: Letter) -> float:
        matrix = self.matrix(letter)
        size: float = raw.FPDFText_GetFontSize(self.text.raw, letter.index)
        return abs(size) * math.hypot(matrix.c, matrix.d)

    def is_level(self, letter: Letter) -> bool:
        matrix = self.matrix(letter)
        return bool(abs(matrix.b) < abs(matrix.a) / 10)

    def matrix(self, letter: Letter) -> Any:
        matrix = raw.FS_MATRIX()
        raw.FPDFText_GetMatrix(self.text.raw, letter.index, matrix)
        return matrix

    def _undrawn_words(self) -> Iterator[list[Letter]]:
        for is_drawn, word in groupby(self.letters, lambda letter: letter.is_drawn):
            if not is_drawn:
                yield list(word)

    def _repeats_scan(self, word: list[Letter], background: Pixels) -> bool:
        """Whether a word only repeats ink that is visible in its place, as OCR's words do."""
        is_overlay = _has_no_ink(self.text_objects[word[0].owner].item)
        if not (self.is_scan or is_overlay):
            return False
        count = sum(letter.text.isalnum() for letter in word)
        if count < 2 and is_overlay:
            return True  # scanners read dirt as single letters
        boxes = [self.text.get_charbox(letter.index, loose=True) for letter in word]
        place = background[self.window(_around(boxes))][..., :3].mean(axis=2)
        if not place.size or np.ptp(place) < max(INK_CONTRAST, least_contrast(int(place.max()))):
            return False
        # A line through a word crosses its strokes, but a box has only two edges.
        is_dark = place < (place.min() + place.max()) / 2
        crossings = max(np.diff(is_dark, axis=axis).sum(axis=axis).max() for axis in (0, 1))
        return bool(crossings > min(count, 2))

    def _keep_overflow(self, letters: list[Letter]) -> None:
        """Letters that a cell or the page cuts off are unseen only if the nearest within it is."""
        frames = {key: (self._box, *_clips(shape.item)) for key, shape in self.text_objects.items()}
        for boxes, group in groupby(letters, lambda letter: frames[letter.owner]):
            framed = [(one, all(_holds(box, one.box) for box in boxes)) for one in group]
            nearest = next((letter for letter, fits in framed if fits), None)
            for letter, fits in framed:
                if fits:
                    nearest = letter
                elif letter.is_unseen:
                    letter.is_unseen = nearest is not None and nearest.is_unseen
                    letter.is_blotted = nearest is not None and nearest.is_blotted

    def _is_evidence(self, letter: Letter) -> bool:
        """Dots are no words, and this machine may lack a letter that the file does not embed."""
        return letter.text.isalnum() and not self.may_lack_glyph(letter)

    def may_lack_glyph(self, letter: Letter) -> bool:
        font = raw.FPDFTextObj_GetFont(self.text_objects[letter.owner].item)
        return not letter.text.isascii() and not raw.FPDFFont_GetIsEmbedded(font)

    def has_covered_picture(self) -> bool:
        """Whether a shape or a smaller picture hides ink of a picture, such as a scanned name."""
        covers = []
        pictures: list[Shape] = []
        for shape in self.shapes:
            if any(_may_cover(shape, picture) for picture in pictures):
                covers.append(shape)
            elif shape.item.type == raw.FPDF_PAGEOBJ_IMAGE:
                pictures.append(shape)
        if not covers:
            return False
        with without(self.text_objects.values()), without(covers):
            bare = self.draw()
        with without(self.text_objects.values()):
            shown = self.draw()
        hidden = _edges(bare, 2 * INK_CONTRAST) & _is_plain(shown)
        return any(hidden[self.window(p.box)].sum() >= LEAST_COVERED_INK for p in pictures)


@contextmanager
def without(shapes: Iterable[Shape]) -> Iterator[None]:
    """Leaves the shapes out of whatever is drawn in the meantime."""
    items = [shape.item for shape in shapes]
    for item in items:
        raw.FPDFPageObj_SetIsActive(item, False)
    yield
    for item in items:
        raw.FPDFPageObj_SetIsActive(item, True)


def difference(one: Pixels, other: Pixels) -> Pixels:
    """The greatest difference of the three colours, for each pixel."""
    return _greatest(_distances(one, other))


def _strengths(drawn: Pixels, background: Pixels) -> NDArray[np.float32]:
    """Each pixel's contrast with the background, as a multiple of the least that a reader sees."""
    # Letters change few of a page's pixels, so only those are computed.
    changed = np.flatnonzero(drawn.view(np.uint32) != background.view(np.uint32))
    before = background.reshape(-1, 4).take(changed, axis=0)
    changes = _distances(drawn.reshape(-1, 4).take(changed, axis=0), before)
    changes[..., 2] //= BLUE_DIVISOR
    strengths = np.zeros(drawn.shape[:2], np.float32)
    strengths.put(changed, _greatest(changes) / _LEAST_CONTRASTS[_greatest(before)])
    return strengths


def _distances(one: Pixels, other: Pixels) -> Pixels:
    distances: Pixels = np.maximum(one, other)
    distances -= np.minimum(one, other)
    return distances


def _greatest(pixels: Pixels) -> Pixels:
    red, green, blue, _ = np.moveaxis(pixels, -1, 0)
    greatest: Pixels = np.maximum(np.maximum(red, green), blue)
    return greatest


def _judge_word(letters: list[Letter]) -> None:
    """A letter that is too faint alone is drawn if it is a thin one in a word that is seen."""
    strongest = max(letter.strength for letter in letters)
    least = min(1, THIN_STROKE * strongest) if strongest >= 1 else 1
    for letter in letters:
        letter.is_drawn = letter.strength >= least


def _edges(pixels: Pixels, contrast: int) -> NDArray[np.bool_]:
    return difference(pixels, np.roll(pixels, 2, axis=1)) >= contrast


def _is_plain(pixels: Pixels) -> NDArray[np.bool_]:
    """Where no edge is near. The thin strokes of a seal or a signature hide nothing."""
    edges = _edges(pixels, FAINT_CONTRAST)
    near = [np.roll(edges, shift, axis) for shift in (-3, -1, 1, 3) for axis in (0, 1)]
    is_plain: NDArray[np.bool_] = ~np.any([edges, *near], axis=0)
    return is_plain


def _shapes(page: pypdfium2.PdfPage) -> Iterator[Shape]:
    """Yields the page's objects in the order in which they are drawn."""
    matrices = {0: pypdfium2.PdfMatrix()}  # by depth in nested forms
    for item in page.get_objects(max_depth=MAX_FORM_DEPTH):
        matrix = matrices[item.level]
        if item.type == raw.FPDF_PAGEOBJ_FORM:
            matrices[item.level + 1] = item.get_matrix().multiply(matrix)
        else:
            own = item.get_matrix() if item.type == raw.FPDF_PAGEOBJ_PATH else pypdfium2.PdfMatrix()
            yield Shape(item, matrix.on_rect(*item.get_bounds()), own.multiply(matrix))


def _has_no_ink(text: pypdfium2.PdfObject) -> bool:
    *colour, opacity = (ctypes.c_uint(1) for _ in "RGBA")
    raw.FPDFPageObj_GetFillColor(text, *colour, opacity)
    mode = raw.FPDFTextObj_GetTextRenderMode(text)
    return not opacity.value or mode == raw.FPDF_TEXTRENDERMODE_INVISIBLE


def clip_paths(item: pypdfium2.PdfObject) -> Iterator[list[Polygon]]:
    """Yields an object's clipping paths. A curve is taken as the polygon of its control points."""
    clip = raw.FPDFPageObj_GetClipPath(item)
    x = ctypes.c_float()
    y = ctypes.c_float()
    for path in range(raw.FPDFClipPath_CountPaths(clip)):
        polygons: list[Polygon] = []
        for index in range(raw.FPDFClipPath_CountPathSegments(clip, path)):
            segment = raw.FPDFClipPath_GetPathSegment(clip, path, index)
            raw.FPDFPathSegment_GetPoint(segment, x, y)
            if not polygons or raw.FPDFPathSegment_GetType(segment) == raw.FPDF_SEGMENT_MOVETO:
                polygons.append([])
            polygons[-1].append((x.value, y.value))
        yield polygons


def _clips(item: pypdfium2.PdfObject) -> Iterator[Rectangle]:
    for polygons in filter(None, clip_paths(item)):
        yield _around([(x, y, x, y) for polygon in polygons for x, y in polygon])


def _may_cover(shape: Shape, picture: Shape) -> bool:
    is_patch = (
        shape.item.type == raw.FPDF_PAGEOBJ_IMAGE and _area(shape.box) < _area(picture.box) / 2
    )
    left, bottom, right, top = shape.box
    a, b, c, d = picture.box
    overlaps = left < c and a < right and bottom < d and b < top
    return overlaps and (is_patch or shape.item.type == raw.FPDF_PAGEOBJ_PATH)


def _middle(box: Rectangle) -> Rectangle:
    left, bottom, right, top = box
    margin = MARGIN * (top - bottom)
    return left, bottom + margin, right, top - margin


def _core(box: Rectangle) -> Rectangle:
    """A box without the edges at which neighbours in a text touch."""
    left, bottom, right, top = box
    margin = min(right - left, top - bottom) / 4
    return left + margin, bottom + margin, right - margin, top - margin


def _holds(frame: Rectangle, box: Rectangle) -> bool:
    left, bottom, right, top = _core(box)
    return frame[0] <= left and frame[1] <= bottom and right <= frame[2] and top <= frame[3]


def _around(boxes: list[Rectangle]) -> Rectangle:
    lefts, bottoms, rights, tops = zip(*boxes, strict=True)
    return min(lefts), min(bottoms), max(rights), max(tops)


def _area(box: Rectangle) -> float:
    left, bottom, right, top = box
    return (right - left) * (top - bottom)
