"""The subprocess that validates untrusted uploads and renders each page as WebP.

Standard input carries the files, each prefixed by its length in 4 bytes: one PDF, or
photographs, which become the pages of a PDF. Standard output carries, framed in the same
way, the code of a refusal alone, or the PDF (empty if it is the uploaded one) and each page.
The argument is the number of page images to make, or 0 for as many as suit the pages.
"""

import io
import sys
from collections.abc import Iterator
from functools import partial

import numpy as np
import pypdfium2
import pypdfium2.raw
from numpy.typing import NDArray
from PIL import Image, WebPImagePlugin

from server.base.confined.frames import pack, unpack
from server.base.confined.machine_errors import machine_error
from server.documents.papers.contrast import ON_LIGHT
from server.documents.papers.limits import MAX_PAGES, MAX_PHOTOS
from server.documents.papers.pdf.page_pictures import CUT_LENGTH, WIDTH, pictures_of
from server.documents.papers.pictures import (
    RejectedFile,
    pictures_to_pdf,
)

MAX_BYTES = 60 * 1024  # of a page's picture
# For pages of text: sharp letters in half the bytes of a lossy picture. Of the first palette, a
# black-and-white page uses only 16 greys.
COLOURS = (256, 16, 8, 4)
SMALL_ERROR = 12  # of 255: a change of colour that erases no word
GREAT_ERROR = 64  # of 255: a change to another colour
REACH = 3  # pixels from a stroke to its background
QUALITIES = (70, 45, 25)  # for scans and photographs
FLAT = 0.5  # share of one colour, the paper's, from which a page counts as text
_OCTREE = Image.Quantize.FASTOCTREE  # keeps rare colours, a red stamp's, that median cut greys
# What Word, Excel and PowerPoint write: a ZIP archive now, an OLE file before 2007.
OFFICE = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")


def open_pdf(data: bytes) -> pypdfium2.PdfDocument:
    """Opens a PDF. Raises RejectedFile if it is invalid, empty, too long or needs a password."""
    if not is_pdf(data):
        raise RejectedFile("paper_office" if data.startswith(OFFICE) else "pdf_not")
    try:
        pdf = pypdfium2.PdfDocument(data)
    except pypdfium2.PdfiumError as error:
        locked = error.err_code == pypdfium2.raw.FPDF_ERR_PASSWORD
        raise RejectedFile("pdf_locked" if locked else "pdf_broken") from None
    if len(pdf) == 0:
        raise RejectedFile("pdf_broken")
    if len(pdf) > MAX_PAGES:
        raise RejectedFile("pdf_too_long")
    pdf.init_forms()  # else what people typed into a form is not drawn
    return pdf


def is_pdf(data: bytes) -> bool:
    return b"%PDF-" in data[:1024]


def photos_to_pdf(files: list[bytes]) -> bytes:
    """Combines photographs into a PDF. Raises RejectedFile unless all files are images."""
    if any(is_pdf(data) for data in files):
        raise RejectedFile("papers_mixed")
    if any(data.startswith(OFFICE) for data in files):
        raise RejectedFile("paper_office")
    if len(files) > MAX_PHOTOS:
        raise RejectedFile("too_many_photos")
    return pictures_to_pdf(files)


def render_pages(pdf: pypdfium2.PdfDocument, most: int = MAX_PAGES) -> Iterator[Image.Image]:
    """Renders each page as an image. Very tall pages are split, up to `most` images in all."""
    spare = most - len(pdf)
    try:
        for page in pdf:
            parts = pictures_of(page, spare)
            page.close()
            spare -= len(parts) - 1
            yield from parts
    except (pypdfium2.PdfiumError, ValueError) as error:
        raise RejectedFile("pdf_broken") from error


class PageCompressor:
    """Reduces colours or quality, then size, until a page image fits in MAX_BYTES.

    The pages of a file are much alike, and each try takes a fifth of a second: the next page
    begins one step before the one at which the last page fitted.
    """

    def __init__(self) -> None:
        self._begin = {TEXT: TEXT, SCAN: SCAN}

    def compress(self, image: Image.Image) -> bytes:
        kind = _kind(image)
        begin = self._begin[kind]
        while True:
            for step in range(begin, len(STEPS)):
                data = STEPS[step](image)
                if len(data) <= MAX_BYTES:
                    self._begin[kind] = max(kind, step - 1)
                    return data
            begin = kind
            image = image.resize((max(1, image.width * 3 // 4), max(1, image.height * 3 // 4)))


def _kind(image: Image.Image) -> int:
    """Returns TEXT if the page is mostly one background colour, else SCAN."""
    dominant = max(count for count, _ in image.quantize(16, _OCTREE).getcolors() or [(0, 0)])
    return TEXT if dominant >= FLAT * image.width * image.height else SCAN


def _few_colours(image: Image.Image, colours: int) -> bytes:
    """Encodes the page in so many colours, and in more only where these would spoil words."""
    reduced = _quantised(image, colours)
    if colours < COLOURS[0]:
        spoilt = _spoilt(_planes(image), _planes(reduced))
        reduced.paste(_quantised(image, COLOURS[0]), mask=Image.fromarray(spoilt))
    return _webp(reduced, lossless=True, quality=75)


def _quantised(image: Image.Image, colours: int) -> Image.Image:
    return image.quantize(colours, _OCTREE, dither=Image.Dither.NONE).convert("RGB")


def _planes(image: Image.Image) -> NDArray[np.uint8]:
    """The pixels by colour, row and column: the order in which NumPy compares colours fastest."""
    return np.stack([np.asarray(band) for band in image.split()])


def _spoilt(page: NDArray[np.uint8], reduced: NDArray[np.uint8]) -> NDArray[np.bool_]:
    """The pixels that have got another colour, or have changed in a faint stroke or a fill."""
    change = page.astype(np.int16) - reduced
    error = np.abs(change).astype(np.uint8)
    contrast = _local_contrast(page)
    is_faint = (contrast >= ON_LIGHT) & (contrast < 2 * GREAT_ERROR)
    is_fill = contrast == 0  # unlike the paper of a scan, whose grain takes many bytes
    is_blurred = (is_faint | is_fill) & (error > SMALL_ERROR) & (error > contrast // 3)
    has_other_hue = np.abs(change - np.roll(change, 1, axis=0)) > 2 * SMALL_ERROR
    is_spoilt = is_blurred | has_other_hue | (error > GREAT_ERROR)
    return np.asarray(is_spoilt.any(axis=0))


def _local_contrast(pixels: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """The range of each colour within REACH of each pixel."""
    lightest = darkest = pixels
    for axis in (1, 2):
        for shift in (-1, 1) * REACH:
            lightest = np.maximum(lightest, np.roll(lightest, shift, axis))
            darkest = np.minimum(darkest, np.roll(darkest, shift, axis))
    return lightest - darkest


def _webp(image: Image.Image, **options: object) -> bytes:
    buffer = io.BytesIO()
    # Unless the plugin is imported, Pillow loads all its formats to find it.
    image.save(buffer, WebPImagePlugin.WebPImageFile.format, method=4, **options)
    return buffer.getvalue()


STEPS = (
    *(partial(_few_colours, colours=colours) for colours in COLOURS),
    *(partial(_webp, quality=quality) for quality in QUALITIES),
)
TEXT = 0  # the first step for a page of text
SCAN = len(COLOURS)  # the first step for a scanned page


def main() -> None:
    Image.MAX_IMAGE_PIXELS = None  # `pictures` has its own limit, which a JPEG meets when reduced
    output = sys.stdout.buffer
    count = int(sys.argv[1])
    try:
        files = unpack(sys.stdin.buffer.read())
        combined_pdf = b"" if len(files) == 1 and is_pdf(files[0]) else photos_to_pdf(files)
        pdf = open_pdf(combined_pdf or files[0])
        packer = PageCompressor()
        most = len(pdf) if combined_pdf else count or MAX_PAGES
        pictures = [packer.compress(page) for page in render_pages(pdf, most)]
    except RejectedFile as refusal:
        if machine_error(refusal):
            raise
        output.write(pack([str(refusal).encode()]))
        return
    while len(pictures) < count:
        pictures.append(packer.compress(Image.new("RGB", (WIDTH, CUT_LENGTH), "white")))
    output.write(pack([combined_pdf, *pictures]))
