"""Finds pictures of which a PDF page shows only a part. Sandbox only.

A cropped picture is usually stored whole, and cut by a clipping path or by the page's edge.
"""

import math
from collections.abc import Iterator

import numpy as np
import pypdfium2
from numpy.typing import NDArray
from PIL import Image, ImageDraw
from pypdfium2 import raw

from server.documents.papers.pdf.visibility import (
    INK_CONTRAST,
    LEAST_COVERED_INK,
    MAX_FORM_DEPTH,
    SCALE,
    Polygon,
    clip_paths,
)

MAX_SIDE = 3000  # pixels
TOLERANCE = 2 * SCALE  # pixels by which a picture may exceed its frame
LEAST_SIDE = 8  # pixels; a smaller picture is a fill

type Frame = list[Polygon]  # in the page's points; it shows what is in any of them


def has_cropped_picture(page: pypdfium2.PdfPage) -> bool:
    left, bottom, right, top = page.get_bbox()
    edge = [(left, bottom), (right, bottom), (right, top), (left, top)]
    matrices = {0: pypdfium2.PdfMatrix()}  # by depth in nested forms
    outer_frames: dict[int, list[Frame]] = {0: [[edge]]}
    for item in page.get_objects(max_depth=MAX_FORM_DEPTH):
        if item.type not in (raw.FPDF_PAGEOBJ_FORM, raw.FPDF_PAGEOBJ_IMAGE):
            continue
        frames = [*outer_frames[item.level], *_frames(item, matrices[item.level])]
        matrix = item.get_matrix().multiply(matrices[item.level])
        if item.type == raw.FPDF_PAGEOBJ_FORM:
            matrices[item.level + 1] = matrix
            outer_frames[item.level + 1] = frames
        elif _loses_ink(item, matrix, frames):
            return True
    return False


def _frames(item: pypdfium2.PdfObject, matrix: pypdfium2.PdfMatrix) -> Iterator[Frame]:
    for polygons in clip_paths(item):
        yield [[matrix.on_point(x, y) for x, y in polygon] for polygon in polygons]


def _loses_ink(
    picture: pypdfium2.PdfImage, matrix: pypdfium2.PdfMatrix, frames: list[Frame]
) -> bool:
    a, b, c, d, _, _ = matrix.get()
    if not a * d - b * c or min(picture.get_px_size()) < LEAST_SIDE:
        return False
    size = _pixels(math.hypot(a, b)), _pixels(math.hypot(c, d))
    is_cut_off = ~np.all([_inside(frame, matrix, size) for frame in frames], axis=0)
    if is_cut_off.sum() < LEAST_COVERED_INK:
        return False
    grey = np.array(picture.get_bitmap().to_pil().convert("L").resize(size), np.int16)
    if not np.ptp(grey):  # whatever it shows is in its mask
        return True
    padded = np.pad(grey, (2, 0), "edge")
    steps = np.maximum(np.abs(grey - padded[2:, :-2]), np.abs(grey - padded[:-2, 2:]))
    return bool((is_cut_off & (steps >= INK_CONTRAST)).sum() >= LEAST_COVERED_INK)


def _pixels(points: float) -> int:
    return min(math.ceil(points * SCALE), MAX_SIDE)


def _inside(frame: Frame, matrix: pypdfium2.PdfMatrix, size: tuple[int, int]) -> NDArray[np.bool_]:
    """Which pixels of a picture lie in a frame. `matrix` puts its unit square on the page."""
    a, b, c, d, e, f = matrix.get()
    to_square = np.linalg.inv([[a, b], [c, d]])
    width, height = size
    mask = Image.new("1", size)
    pen = ImageDraw.Draw(mask)
    for polygon in frame:
        square = (np.array([*polygon, polygon[0]]) - (e, f)) @ to_square
        points = [(x * width, (1 - y) * height) for x, y in square.tolist()]
        pen.polygon(points, fill=1)
        pen.line(points, fill=1, width=2 * TOLERANCE)
    return np.array(mask)
