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
MAX_AREAS = 1000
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
    """The inked areas outside the page's words: passages, and apart from them seals and such."""
    ink, borders = _edges(np.ascontiguousarray(pixels[..., 1]))
    for box in page.read:
        ink[window(box.grown(1.5))] = False
    upright = [Box(rule.at, rule.start, rule.at, rule.end) for rule in page.vertical]
    upright += [Box(x, b.top, x, b.bottom) for b in page.fills for x in (b.left, b.right)]
    for box in upright:
        ink[window(box.grown(3))] = borders[window(box.grown(3))] = False
    spots = [b for b in spots_of(ink) if b.height > 4 and ink[window(b)].sum() >= LEAST_INK]
    spots = [box for box in spots[:MAX_AREAS] if not _in_margin(box, page)]
    rows = [box for box in spots if _is_writing(box, ink[window(box)])]
    shapes = [box for box in page.shapes[:MAX_AREAS] if not _in_margin(box, page)]
    frames = [box for box in shapes if _is_frame(box, page)]
    pasted = [box for box in page.pictures[:MAX_AREAS] if not _is_background(box, page)]
    pasted += [box for box in shapes if box not in frames]
    pasted = [b for b in pasted if any(map(b.meets, spots)) or borders[window(b.grown(-6))].any()]
    spots = [b for b in spots if b in rows or not any(f.grown(4).holds(b) for f in frames)]
    areas = [
        Area(box, sum(row.width for row in rows if row.meets(box)), _is_stamped(box, pixels, ink))
        for box in merged([*spots, *pasted, *(box.grown(20) for box in page.plots[:MAX_AREAS])], 6)
    ]
    lines = list(lines_of(page.words))
    ordinary = [area.box for area in areas if _is_ordinary(area, page, lines)]
    areas = [a for a in areas if a.box not in ordinary and not _is_decoration(a, page, pixels)]
    for box in ordinary:
        borders[window(box.grown(6))] = False
    drawn = [*_bar_charts(page), *(_scanned_tables(page, borders) if page.recognised else ())]
    return areas + [Area(box, 0, False) for box in drawn], ordinary


def needs_ocr(page: Page, areas: list[Area]) -> bool:
    """Whether the page is a scan, or shows far more writing than its text layer has."""
    if not page.words:
        return bool(areas or page.pictures)
    if sum(box.area for box in page.pictures) > 0.7 * page.width * page.height:
        slide = median(word.size for word in page.words) > 16
        if not slide and sum(area.box.area for area in areas if not area.stamped) > 1000:
            return True
    typed = sum(word.right - word.left for word in page.words)
    return sum(area.writing for area in areas) > max(2000, 3 * typed)


def _edges(grey: Pixels) -> tuple[Mask, Mask]:
    """The short upright edges, and the long ones."""
    edges = np.zeros(grey.shape, np.bool_)
    left = grey[:, :-2]
    right = grey[:, 2:]
    edges[:, 1:-1] = np.maximum(left, right) - np.minimum(left, right) > CONTRAST
    borders = upright_runs(widened(edges, 1), BORDER)
    return upright_runs(edges & ~widened(borders, 1), 4), borders


def widened(mask: Mask, by: int) -> Mask:
    wide = mask.copy()
    for step in range(1, by + 1):
        wide[:, step:] |= mask[:, :-step]
        wide[:, :-step] |= mask[:, step:]
    return wide


def upright_runs(mask: Mask, length: int) -> Mask:
    """Keeps the vertical runs of at least `length` pixels."""
    kept = mask.copy()
    steps = [min(1 << n, length - (1 << n)) for n in range((length - 1).bit_length())]
    for step in steps:
        kept[:-step] &= kept[step:]
    for step in steps:
        kept[step:] |= kept[:-step]
    return kept


def spots_of(mask: Mask) -> list[Box]:
    """The boxes of the connected parts, with gaps as wide as a space closed."""
    height, width = (size // CELL * CELL for size in mask.shape)
    cells = np.logical_or.reduce(
        [mask[y:height:CELL, x:width:CELL] for y in range(CELL) for x in range(CELL)]
    )
    if not cells.any():
        return []
    done: list[Box] = []
    growing: list[Box] = []
    for y, row in enumerate(np.diff(widened(np.pad(cells, ((0, 1), (3, 3))), 2))):
        runs = [Box(a, y, b - 4, y + 1) for a, b in np.flatnonzero(row).reshape(-1, 2).tolist()]
        joined: list[Box] = []
        for box in sorted(growing + runs):
            touches = joined and box.left <= joined[-1].right + 4
            joined.append(Box.around([joined.pop(), box]) if touches else box)
        done += [box for box in joined if box.bottom <= y]
        growing = [box for box in joined if box.bottom > y]
    return [Box(*(edge * CELL / SCALE for edge in box)) for box in done]


def _is_writing(box: Box, ink: Mask) -> bool:
    return box.height < 32 and box.width > 4 * box.height and bool(ink.mean() > 0.08)


def _is_stamped(box: Box, pixels: Pixels, ink: Mask) -> bool:
    red, green, blue = pixels[window(box)][ink[window(box)]].astype(np.int16).T
    return bool((np.maximum(red, blue) - green > 30).sum() > 0.4 * len(green))


def _in_margin(box: Box, page: Page) -> bool:
    return not box.meets(Box(0, 0, page.width, page.height).grown(-MARGIN))


def _is_background(picture: Box, page: Page) -> bool:
    large = picture.area > 0.7 * page.width * page.height
    return sum(map(picture.meets, page.read)) > (0 if large else 12)


def _is_frame(shape: Box, page: Page) -> bool:
    return shape.width > 20 and any(w.text.isalpha() and shape.meets(w.box, -3) for w in page.words)


def _is_paper(pixels: Pixels) -> bool:
    return bool((pixels[::8, ::8].min(axis=2) > 130).mean() > 0.7)


def _is_decoration(area: Area, page: Page, pixels: Pixels) -> bool:
    """Whether the area belongs to a photograph behind typed text, or to a slide's edge."""
    if area.writing or page.recognised or not page.words:
        return False
    if pictures := [picture for picture in page.pictures if picture.meets(area.box)]:
        return all(_is_background(box, page) for box in pictures) and not _is_paper(pixels)
    return not Box(0, 0, page.width, page.height).grown(-4).holds(area.box)


def _is_ordinary(area: Area, page: Page, lines: list[Line]) -> bool:
    """Whether the area is a bullet, an emblem, a seal or a signature."""
    box = area.box
    if box.height < 40 and box.width < 70 and not page.recognised:
        ends = (line.words[-1].box for line in lines if _INITIALLED.search(line.text))
        if any(box.meets(end, 20) for end in ends):
            return True
    if max(box.width, box.height) <= 10 and not page.recognised:
        before = Box(box.left - 40, box.top, box.left, box.bottom)
        after = Box(box.right, box.top, box.right + 30, box.bottom)
        return any(after.meets(n.box) for n in lines) and not any(
            before.meets(n.box) for n in lines
        )
    if box.height > SEAL or box.width > 2 * SEAL:
        return False
    if any(_is_signed_under(line, page) and _signing_space(line).holds(box) for line in lines):
        return True
    if area.stamped and box.height > 60 and (box.left > page.width - 100 or box.right < 100):
        return True  # part of a seal across the edges of the sheets
    in_line = any(line.box.meets(box, 6) for line in lines)  # such as a handwritten date
    round_ = box.height > (50 if in_line else 28) and 0.6 < box.width / box.height < 1.6
    emblem = box.height < 100 and box.bottom < page.height / 4 and not area.writing
    return round_ and (emblem or (area.stamped and box.height < 135))


def _is_signed_under(line: Line, page: Page) -> bool:
    title = (line.text.isupper() or line.text[0] == "(") and line.box.width < page.width / 2
    return title and bool(_SIGNER.match(strip_diacritics(line.text)))


def _signing_space(title: Line) -> Box:
    return Box(title.middle - 200, title.baseline - 60, title.middle + 170, title.baseline + 150)


def _bar_charts(page: Page) -> Iterator[Box]:
    """Separate bars of one thickness and different lengths that start from one axis."""
    groups: dict[tuple[bool, int, int], set[Box]] = defaultdict(set)
    for box in page.fills[:MAX_AREAS]:
        groups[True, round(box.bottom), round(box.width)].add(box)
        groups[False, round(box.left), round(box.height)].add(box)
    for group in groups.values():
        if len({round(max(b.width, b.height) / 4) for b in group}) < 2:
            continue
        bars = sorted(group)
        shading = any(any(map(bar.grown(-2).meets, page.read)) for bar in bars)
        if not shading and not all(a.meets(b, 2) for a, b in pairwise(bars)):
            yield Box.around(bars).grown(30)


def _scanned_tables(page: Page, borders: Mask) -> Iterator[Box]:
    """Ruled tables, whose columns and merged cells OCR does not keep apart."""
    lines = [b for b in spots_of(borders)[:MAX_AREAS] if b.height > 5 * b.width]
    lines = [box for box in lines if not _in_margin(box, page)]
    for band in merged([Box(0, box.top, page.width, box.bottom) for box in lines], 6):
        inside = [box for box in lines if band.meets(box)]
        if len(inside) > 2 and Box.around(inside).width > page.width / 3:
            yield band
