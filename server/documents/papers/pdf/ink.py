"""Finds the areas of a page that have ink but gave no text. Pure.

Ink is measured as short upright edges. Letters, charts and photographs have many. Rules, borders,
shading, dotted lines and pale watermarks have none.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise
from statistics import median

import numpy as np
from numpy.typing import NDArray

from server.base.search_terms import strip_diacritics
from server.documents.papers.pdf.page_words import Box, Line, Page, lines_of, merged

Pixels = NDArray[np.uint8]  # rows, columns, and red, green and blue
Mask = NDArray[np.bool_]

SCALE = 1.5  # pixels per point
CONTRAST = 70  # of 255
CELL = 3  # pixels: the precision of an area's box
LEAST_INK = 24  # pixels of edge: a small digit has more, a speck of dust fewer
BORDER = 36  # pixels: a longer upright edge is not a letter's
MARGIN = 36  # points
SEAL = 170  # points: the greatest height of a seal, a signature or an emblem
MAX_AREAS = 1000  # of each kind on one page; further ones are not examined
FULL_PAGE_SHARE = 0.7  # pictures that cover more of a page are a scan or a background
MAX_WORDS_ON_PICTURE = 12  # a picture under more typed words is a background
SLIDE_FONT_SIZE = 16  # points: a page whose usual font is larger is a slide
MIN_SCANNED_AREA = 1000  # square points of unread ink that make a full-page picture a scan
# A page needs OCR if its unread writing exceeds this length in points, and this multiple of the
# length of its typed words.
MIN_UNREAD_WRITING = 2000
UNREAD_TO_TYPED_RATIO = 3
# A spot looks like a line of text if it is low, long and dense.
MAX_WRITING_HEIGHT = 32  # points
MIN_WRITING_ASPECT = 4
MIN_WRITING_DENSITY = 0.08
# An area is stamped if, in this share of its ink, red or blue exceeds green by this much (of 255).
MIN_COLOURED_SHARE = 0.4
MIN_COLOUR_EXCESS = 30
# A page is paper if this share of its pixels is brighter than this in every colour (of 255).
MIN_PAPER_SHARE = 0.7
MIN_PAPER_BRIGHTNESS = 130
# These sizes are in points.
MAX_INITIALS_HEIGHT = 40
MAX_INITIALS_WIDTH = 70
MAX_BULLET_SIZE = 10
MIN_EDGE_SEAL_HEIGHT = 60
EDGE_SEAL_REACH = 100  # from the left or right edge of the page
MIN_ROUND_HEIGHT = 28
MIN_ROUND_HEIGHT_IN_LINE = 50  # a smaller area in a line of text may be a handwritten date
MAX_EMBLEM_HEIGHT = 100
MAX_ROUND_SEAL_HEIGHT = 135
_INITIALLED = re.compile(r"\./\.$|^Nơi nhận|^- ?Lưu\b")
_SIGNER = re.compile(
    r"(?:t/?m|k/?t|t/?l|tuq|q)\b|(?:pho )?(?:bi thu|chu t(?:ich|oa|ri)|thu k[iy]|chanh|nguoi)\b"
    r"|truong (?:ban|phong|thon)\b|(?:\w+ ){0,2}(?:truong|giam doc|thu tuong)$|\((?:da )?ky"
)


@dataclass(frozen=True, slots=True)
class Area:
    box: Box
    writing: float  # the length in points of what looks like lines of text
    stamped: bool  # mostly red or blue


def window(box: Box) -> tuple[slice, slice]:
    left, top, right, bottom = (max(0, round(edge * SCALE)) for edge in box)
    return slice(top, bottom + 1), slice(left, right + 1)


def unread_areas(page: Page, pixels: Pixels) -> tuple[list[Area], list[Box]]:
    """Finds the ink outside the page's words.

    Returns the areas that may hold content, and the boxes of bullets, seals and signatures.
    """
    ink, borders = _edges(np.ascontiguousarray(pixels[..., 1]))
    _erase_words_and_rules(page, ink, borders)
    areas = _inked_areas(page, pixels, ink, borders)
    lines = list(lines_of(page.words))
    ordinary_boxes = [area.box for area in areas if _is_ordinary(area, page, lines)]
    content_areas = [
        area
        for area in areas
        if area.box not in ordinary_boxes and not _is_decoration(area, page, pixels)
    ]
    for box in ordinary_boxes:
        borders[window(box.grown(6))] = False
    figures = list(_bar_charts(page))
    if page.recognised:
        figures += _scanned_tables(page, borders)
    content_areas += [Area(box, writing=0, stamped=False) for box in figures]
    return content_areas, ordinary_boxes


def _erase_words_and_rules(page: Page, ink: Mask, borders: Mask) -> None:
    """Clears the edges that trusted words, vertical rules and the sides of fills account for."""
    for box in page.read:
        ink[window(box.grown(1.5))] = False
    upright_lines = [Box(rule.at, rule.start, rule.at, rule.end) for rule in page.vertical]
    for fill in page.fills:
        upright_lines += [Box(x, fill.top, x, fill.bottom) for x in (fill.left, fill.right)]
    for box in upright_lines:
        ink[window(box.grown(3))] = borders[window(box.grown(3))] = False


def _inked_areas(page: Page, pixels: Pixels, ink: Mask, borders: Mask) -> list[Area]:
    """Merges neighbouring spots of ink, pictures, shapes and chart lines into areas."""
    spots = [box for box in spots_of(ink) if box.height > 4 and ink[window(box)].sum() >= LEAST_INK]
    spots = [box for box in spots[:MAX_AREAS] if not _in_margin(box, page)]
    text_rows = [box for box in spots if _is_writing(box, ink[window(box)])]
    shapes = [box for box in page.shapes[:MAX_AREAS] if not _in_margin(box, page)]
    frames = [box for box in shapes if _is_frame(box, page)]

    graphics = [box for box in page.pictures[:MAX_AREAS] if not _is_background(box, page)]
    graphics += [box for box in shapes if box not in frames]
    inked_graphics = [
        box
        for box in graphics
        if any(map(box.meets, spots)) or borders[window(box.grown(-6))].any()
    ]
    # Within a frame around typed text, only writing counts.
    content_spots = [
        box
        for box in spots
        if box in text_rows or not any(frame.grown(4).holds(box) for frame in frames)
    ]
    plots = [box.grown(20) for box in page.plots[:MAX_AREAS]]

    areas = []
    for box in merged([*content_spots, *inked_graphics, *plots], gap=6):
        writing_length = sum(row.width for row in text_rows if row.meets(box))
        areas.append(Area(box, writing_length, _is_stamped(box, pixels, ink)))
    return areas


def needs_ocr(page: Page, areas: list[Area]) -> bool:
    """Whether the page is a scan, or shows far more writing than its text layer has."""
    if not page.words:
        return bool(areas or page.pictures)
    if sum(box.area for box in page.pictures) > FULL_PAGE_SHARE * page.width * page.height:
        is_slide = median(word.size for word in page.words) > SLIDE_FONT_SIZE
        unread_area = sum(area.box.area for area in areas if not area.stamped)
        if not is_slide and unread_area > MIN_SCANNED_AREA:
            return True
    typed_length = sum(word.right - word.left for word in page.words)
    return sum(area.writing for area in areas) > max(
        MIN_UNREAD_WRITING, UNREAD_TO_TYPED_RATIO * typed_length
    )


def _edges(grey: Pixels) -> tuple[Mask, Mask]:
    """The short upright edges, and the long ones."""
    edges = np.zeros(grey.shape, np.bool_)
    left = grey[:, :-2]
    right = grey[:, 2:]
    edges[:, 1:-1] = np.maximum(left, right) - np.minimum(left, right) > CONTRAST
    borders = upright_runs(widened(edges, 1), BORDER)
    return upright_runs(edges & ~widened(borders, 1), 4), borders


def widened(mask: Mask, by: int) -> Mask:
    result = mask.copy()
    for step in range(1, by + 1):
        result[:, step:] |= mask[:, :-step]
        result[:, :-step] |= mask[:, step:]
    return result


def upright_runs(mask: Mask, length: int) -> Mask:
    """Keeps the vertical runs of at least `length` pixels.

    The first loop shortens every run by `length - 1` pixels, which removes the shorter runs. The
    second grows the others back. The steps double, so that few passes over the image are needed.
    """
    runs = mask.copy()
    steps = [min(1 << n, length - (1 << n)) for n in range((length - 1).bit_length())]
    for step in steps:
        runs[:-step] &= runs[step:]
    for step in steps:
        runs[step:] |= runs[:-step]
    return runs


def spots_of(mask: Mask) -> list[Box]:
    """The boxes of the connected parts, with gaps as wide as a space closed.

    The mask is reduced to cells and scanned row by row. A box grows while the next row has ink
    that touches it, and is finished at the first row that has none.
    """
    height, width = (size // CELL * CELL for size in mask.shape)
    cells = np.logical_or.reduce(
        [mask[y:height:CELL, x:width:CELL] for y in range(CELL) for x in range(CELL)]
    )
    if not cells.any():
        return []
    finished_boxes: list[Box] = []
    growing_boxes: list[Box] = []
    for y, row in enumerate(np.diff(widened(np.pad(cells, ((0, 1), (3, 3))), 2))):
        runs = [
            Box(start, y, end - 4, y + 1)
            for start, end in np.flatnonzero(row).reshape(-1, 2).tolist()
        ]
        row_boxes: list[Box] = []
        for box in sorted(growing_boxes + runs):
            touches = row_boxes and box.left <= row_boxes[-1].right + 4
            row_boxes.append(Box.around([row_boxes.pop(), box]) if touches else box)
        finished_boxes += [box for box in row_boxes if box.bottom <= y]
        growing_boxes = [box for box in row_boxes if box.bottom > y]
    return [Box(*(edge * CELL / SCALE for edge in box)) for box in finished_boxes]


def _is_writing(box: Box, ink: Mask) -> bool:
    return (
        box.height < MAX_WRITING_HEIGHT
        and box.width > MIN_WRITING_ASPECT * box.height
        and bool(ink.mean() > MIN_WRITING_DENSITY)
    )


def _is_stamped(box: Box, pixels: Pixels, ink: Mask) -> bool:
    red, green, blue = pixels[window(box)][ink[window(box)]].astype(np.int16).T
    is_coloured = np.maximum(red, blue) - green > MIN_COLOUR_EXCESS
    return bool(is_coloured.sum() > MIN_COLOURED_SHARE * len(green))


def _in_margin(box: Box, page: Page) -> bool:
    return not box.meets(Box(0, 0, page.width, page.height).grown(-MARGIN))


def _is_background(picture: Box, page: Page) -> bool:
    fills_page = picture.area > FULL_PAGE_SHARE * page.width * page.height
    return sum(map(picture.meets, page.read)) > (0 if fills_page else MAX_WORDS_ON_PICTURE)


def _is_frame(shape: Box, page: Page) -> bool:
    return shape.width > 20 and any(w.text.isalpha() and shape.meets(w.box, -3) for w in page.words)


def _is_paper(pixels: Pixels) -> bool:
    return bool((pixels[::8, ::8].min(axis=2) > MIN_PAPER_BRIGHTNESS).mean() > MIN_PAPER_SHARE)


def _is_decoration(area: Area, page: Page, pixels: Pixels) -> bool:
    """Whether the area belongs to a photograph behind typed text, or to a slide's edge."""
    if area.writing or page.recognised or not page.words:
        return False
    if pictures := [picture for picture in page.pictures if picture.meets(area.box)]:
        return all(_is_background(box, page) for box in pictures) and not _is_paper(pixels)
    return not Box(0, 0, page.width, page.height).grown(-4).holds(area.box)


def _is_ordinary(area: Area, page: Page, lines: list[Line]) -> bool:
    """Whether the area is someone's initials, a bullet, an emblem, a seal or a signature."""
    box = area.box
    if not page.recognised:
        if _is_initials(box, lines):
            return True
        if max(box.width, box.height) <= MAX_BULLET_SIZE:
            return _precedes_line(box, lines)
    if box.height > SEAL or box.width > 2 * SEAL:
        return False
    if any(_is_signed_under(line, page) and _signing_space(line).holds(box) for line in lines):
        return True
    return _is_edge_seal(area, page) or _is_emblem_or_round_seal(area, page, lines)


def _is_initials(box: Box, lines: list[Line]) -> bool:
    """Whether the box is small and stands at the end of a line that officials initial."""
    if box.height >= MAX_INITIALS_HEIGHT or box.width >= MAX_INITIALS_WIDTH:
        return False
    line_ends = (line.words[-1].box for line in lines if _INITIALLED.search(line.text))
    return any(box.meets(line_end, gap=20) for line_end in line_ends)


def _precedes_line(box: Box, lines: list[Line]) -> bool:
    """Whether the box has text close to its right and none to its left, as a bullet does."""
    left_side = Box(box.left - 40, box.top, box.left, box.bottom)
    right_side = Box(box.right, box.top, box.right + 30, box.bottom)
    has_text_on_right = any(right_side.meets(line.box) for line in lines)
    return has_text_on_right and not any(left_side.meets(line.box) for line in lines)


def _is_edge_seal(area: Area, page: Page) -> bool:
    """Whether the area is part of a seal that was stamped across the edges of the sheets."""
    box = area.box
    is_at_edge = box.left > page.width - EDGE_SEAL_REACH or box.right < EDGE_SEAL_REACH
    return area.stamped and box.height > MIN_EDGE_SEAL_HEIGHT and is_at_edge


def _is_emblem_or_round_seal(area: Area, page: Page, lines: list[Line]) -> bool:
    box = area.box
    is_in_line = any(line.box.meets(box, gap=6) for line in lines)
    min_height = MIN_ROUND_HEIGHT_IN_LINE if is_in_line else MIN_ROUND_HEIGHT
    is_round = box.height > min_height and 0.6 < box.width / box.height < 1.6
    is_emblem = box.height < MAX_EMBLEM_HEIGHT and box.bottom < page.height / 4 and not area.writing
    is_seal = area.stamped and box.height < MAX_ROUND_SEAL_HEIGHT
    return is_round and (is_emblem or is_seal)


def _is_signed_under(line: Line, page: Page) -> bool:
    looks_like_title = (
        line.text.isupper() or line.text[0] == "("
    ) and line.box.width < page.width / 2
    return looks_like_title and bool(_SIGNER.match(strip_diacritics(line.text)))


def _signing_space(title: Line) -> Box:
    return Box(title.middle - 200, title.baseline - 60, title.middle + 170, title.baseline + 150)


def _bar_charts(page: Page) -> Iterator[Box]:
    """Separate bars of one thickness and different lengths that start from one axis."""
    # Fills are grouped by direction, by the position of the axis, and by thickness.
    groups: dict[tuple[str, int, int], set[Box]] = defaultdict(set)
    for box in page.fills[:MAX_AREAS]:
        groups["upright", round(box.bottom), round(box.width)].add(box)
        groups["sideways", round(box.left), round(box.height)].add(box)
    for group in groups.values():
        if len({round(max(b.width, b.height) / 4) for b in group}) < 2:
            continue
        bars = sorted(group)
        is_shading_of_text = any(any(map(bar.grown(-2).meets, page.read)) for bar in bars)
        if not is_shading_of_text and not all(a.meets(b, 2) for a, b in pairwise(bars)):
            yield Box.around(bars).grown(30)


def _scanned_tables(page: Page, borders: Mask) -> Iterator[Box]:
    """Ruled tables, whose columns and merged cells OCR does not keep apart."""
    lines = [b for b in spots_of(borders)[:MAX_AREAS] if b.height > 5 * b.width]
    lines = [box for box in lines if not _in_margin(box, page)]
    for band in merged([Box(0, box.top, page.width, box.bottom) for box in lines], 6):
        band_lines = [box for box in lines if band.meets(box)]
        if len(band_lines) > 2 and Box.around(band_lines).width > page.width / 3:
            yield band
