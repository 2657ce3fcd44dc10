"""Renders a PDF's pages at a phone's width, and cuts very tall ones. Sandbox only."""

from collections.abc import Iterator
from itertools import accumulate, groupby, pairwise

import pypdfium2
from PIL import Image, ImageChops

from server.documents.papers.limits import MAX_PAGES

WIDTH = 780  # pixels: a phone's width at twice its density
TALLEST = 4  # times the width; a longer page is cut, or else drawn smaller
LONGEST_CUT = 40  # times the width; a longer page would take too much memory
CUT_LENGTH = 1100  # pixels: about A4's shape


def pictures_of(page: pypdfium2.PdfPage, spare: int) -> list[Image.Image]:
    """Renders a page as one picture, or as up to `spare` more. Raises ValueError."""
    width, height = page.get_size()
    if width <= 0 or height <= 0:
        raise ValueError("the page has no area")
    # Each part is at least two thirds of CUT_LENGTH.
    room = min(LONGEST_CUT, (spare + 1) * (CUT_LENGTH * 2 // 3) / WIDTH)
    scale = WIDTH / width
    if height / width > max(room, TALLEST):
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
            at = index + len(pdf) - len(original)
            heights = [part.height for part in pictures_of(pdf[at], MAX_PAGES - len(pdf))]
            if len(heights) > 1:
                pdf.import_pages(original, [index] * (len(heights) - 1), at + 1)
            cuts = [height * cut / sum(heights) for cut in accumulate(heights, initial=0)]
            for part, (top, bottom) in enumerate(pairwise(cuts), at):
                _crop(pdf[part], top, height - bottom)
    return pdf


def _crop(page: pypdfium2.PdfPage, above: float, below: float) -> None:
    margins = [0.0] * 4
    turns = page.get_rotation() // 90
    margins[turns - 1] = above
    margins[turns - 3] = below
    left, bottom, right, top = page.get_bbox()
    page.set_cropbox(left + margins[0], bottom + margins[1], right - margins[2], top - margins[3])
    page.close()


def cut_into_pages(image: Image.Image, length: int) -> Iterator[Image.Image]:
    """Cuts a tall image into pages, at a gap in the text in the last third of each page."""
    cuts = [0]
    while image.height - cuts[-1] > length * 1.1:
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
    edges = steps.point(lambda step: step > 24).tobytes()
    counts = [edges.count(1, at, at + band.width) for at in range(0, len(edges), band.width)]
    few = min(counts) + 4
    rows = groupby(range(band.height), lambda row: counts[row] <= few)
    gap = max((list(run) for empty, run in rows if empty), key=lambda run: (len(run), run[0]))
    return gap[-1] if len(gap) == band.height else gap[len(gap) // 2]
