"""Renders a PDF's pages at a phone's width, and cuts very tall ones. Sandbox only."""

from collections.abc import Iterator
from itertools import accumulate, groupby, pairwise

import pypdfium2
from PIL import Image, ImageChops

from server.documents.papers.limits import MAX_PAGES

WIDTH = 780  # pixels: a phone's width at twice its density
TALLEST = 4  # times the width; a longer page is cut, or else drawn smaller
LONGEST_CUT = 40  # times the width; a longer page would take too much memory
EDGE_CONTRAST = 24  # of 255: neighbouring pixels that differ by more form an edge
EXTRA_EDGES_IN_GAP = 4  # beyond those of the emptiest row
LAST_PART_ALLOWANCE = 1.1  # the last part of a cut page may be longer by this factor
CUT_LENGTH = 1100  # pixels: about A4's shape


def pictures_of(page: pypdfium2.PdfPage, spare: int) -> list[Image.Image]:
    """Renders a page as one picture, or as up to `spare` more. Raises ValueError."""
    width, height = page.get_size()
    if width <= 0 or height <= 0:
        raise ValueError("the page has no area")
    # Each part is at least two thirds of CUT_LENGTH.
    max_aspect_ratio = min(LONGEST_CUT, (spare + 1) * (CUT_LENGTH * 2 // 3) / WIDTH)
    scale = WIDTH / width
    if height / width > max(max_aspect_ratio, TALLEST):
        scale = (TALLEST * WIDTH - 1) / height  # the renderer rounds up
    image = page.render(scale=scale, rev_byteorder=True).to_pil().convert("RGB")
    return [image] if image.height <= TALLEST * WIDTH else list(cut_into_pages(image, CUT_LENGTH))


def as_pictured(data: bytes) -> pypdfium2.PdfDocument:
    """Opens a PDF with one page for each page picture, so that both have the same numbers."""
    pdf = pypdfium2.PdfDocument(data)
    original = pypdfium2.PdfDocument(data)
    pdf.init_forms()
    for index in range(min(len(original), MAX_PAGES)):
        width, height = original.get_page_size(index)
        if height > TALLEST * width:
            current_index = index + len(pdf) - len(original)
            heights = [
                part.height for part in pictures_of(pdf[current_index], MAX_PAGES - len(pdf))
            ]
            if len(heights) > 1:
                pdf.import_pages(original, [index] * (len(heights) - 1), current_index + 1)
            cuts = [height * cut / sum(heights) for cut in accumulate(heights, initial=0)]
            for part, (top, bottom) in enumerate(pairwise(cuts), current_index):
                _crop(pdf[part], top, height - bottom)
    return pdf


def _crop(page: pypdfium2.PdfPage, top_margin: float, bottom_margin: float) -> None:
    """Cuts off the top and the bottom of the page as it is displayed, which may be rotated."""
    margins = [0.0] * 4  # left, bottom, right and top of the unrotated page
    turns = page.get_rotation() // 90
    margins[turns - 1] = top_margin
    margins[turns - 3] = bottom_margin
    left, bottom, right, top = page.get_bbox()
    cut_left, cut_bottom, cut_right, cut_top = margins
    page.set_cropbox(left + cut_left, bottom + cut_bottom, right - cut_right, top - cut_top)
    page.close()


def cut_into_pages(image: Image.Image, length: int) -> Iterator[Image.Image]:
    """Cuts a tall image into pages, at a gap in the text in the last third of each page."""
    cuts = [0]
    while image.height - cuts[-1] > length * LAST_PART_ALLOWANCE:
        top = cuts[-1] + length * 2 // 3
        cuts.append(top + _emptiest_row(image.crop((0, top, image.width, cuts[-1] + length))))
    for top, bottom in pairwise([*cuts, image.height]):
        yield image.crop((0, top, image.width, bottom))


def _emptiest_row(band: Image.Image) -> int:
    """The middle of the tallest gap between lines of text.

    A row of text has many edges from left to right. A gap has few, whatever its colour, even if
    a frame or a table's lines cross it. The gap between a letter and its accent is too low to win.
    """
    grey = band.convert("L")
    steps = ImageChops.difference(grey, ImageChops.offset(grey, 1, 0))
    edges = steps.point(lambda step: step > EDGE_CONTRAST).tobytes()
    counts = [edges.count(1, at, at + band.width) for at in range(0, len(edges), band.width)]
    max_edges_in_gap = min(counts) + EXTRA_EDGES_IN_GAP
    rows = groupby(range(band.height), lambda row: counts[row] <= max_edges_in_gap)
    gap = max((list(run) for is_gap, run in rows if is_gap), key=lambda run: (len(run), run[0]))
    return gap[-1] if len(gap) == band.height else gap[len(gap) // 2]
