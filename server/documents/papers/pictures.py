"""Turns uploaded pictures into the pages of a PDF, as a picture viewer shows them on white.

The files are untrusted, so this code runs only in the rendering subprocess.
"""

import io
import math
from collections.abc import Iterator
from contextlib import contextmanager, suppress

import pillow_heif
import pypdfium2
from PIL import ExifTags, Image, ImageChops, ImageCms, ImageOps, UnidentifiedImageError

from server.documents.papers.limits import MAX_PAGES, MAX_PDF, MAX_PIXELS
from server.documents.papers.pdf.page_pictures import cut_into_pages

FORMATS = ("JPEG", "PNG", "WEBP", "AVIF", "HEIF", "TIFF", "BMP", "GIF")
# Further frames of other formats are no pages: an animation, or a phone's preview in an MPO file.
PAGED_FORMATS = ("TIFF", "HEIF")
MAX_TOTAL_PIXELS = 2_000_000_000  # 200 pages of A4 at 300 dots an inch
PAGE_PIXELS = (1754, 2339)  # a larger page is reduced to this area: A4 at 200 dots an inch
MAX_SIDE = 16_000  # pixels of a page
LONG = 3  # a picture is cut into pages if one side is more than this many times the other
MIN_CUT_LENGTH = 1100  # pixels, so that a narrow picture is not cut into tiny pages
A4 = (595, 842)  # points
_TAG = ExifTags.Base
_PREVIEW_OR_MASK = 0b101  # bits of a TIFF's NewSubfileType


class RejectedFile(Exception):
    """The file is refused; the message is the error code."""


def pictures_to_pdf(files: list[bytes]) -> bytes:
    """Converts images to one PDF, checking all headers before decoding. Raises RejectedFile."""
    pillow_heif.register_heif_opener()
    pdf = pypdfium2.PdfDocument.new()
    size = 0
    with _translate_errors():
        _check_limits(files)
        for frame in _frames(files):
            for page in _pages(frame):
                size += len(page)
                if len(pdf) == MAX_PAGES or size > MAX_PDF:
                    raise RejectedFile("pictures_too_long")
                pdf.import_pages(pypdfium2.PdfDocument(page))
    buffer = io.BytesIO()
    pdf.save(buffer)
    return buffer.getvalue()


@contextmanager
def _translate_errors() -> Iterator[None]:
    try:
        yield
    except RejectedFile:
        raise
    except UnidentifiedImageError:
        raise RejectedFile("pdf_not") from None
    except MemoryError, Image.DecompressionBombError:
        raise RejectedFile("picture_too_large") from None
    except Exception:  # Pillow's readers raise many types for a damaged file
        raise RejectedFile("picture_broken") from None


def _check_limits(files: list[bytes]) -> None:
    pages = 0
    pixels = 0
    for frame in _frames(files):
        width, height = _square_size(frame.size, _pixel_aspect(frame))
        if width * height > MAX_PIXELS:
            raise RejectedFile("picture_too_large")
        pages += math.ceil(max(width, height) / _cut_length(width, height))
        pixels += width * height
        if pages > MAX_PAGES or pixels > MAX_TOTAL_PIXELS:
            raise RejectedFile("pictures_too_long")


def _frames(files: list[bytes]) -> Iterator[Image.Image]:
    """Yields each image of the files undecoded; it is valid only until the next is yielded."""
    for data in files:
        with Image.open(io.BytesIO(data), formats=FORMATS) as file:
            if file.format in PAGED_FORMATS:
                yield from _frames_of_paged(file)
            else:
                scale = min(1, min(PAGE_PIXELS) / min(file.size))  # JPEG can decode at less
                file.draft(None, (math.ceil(file.width * scale), math.ceil(file.height * scale)))
                yield file


def _frames_of_paged(file: Image.Image) -> Iterator[Image.Image]:
    pages = []
    for number in range(getattr(file, "n_frames", 1)):
        file.seek(number)
        if not getattr(file, "tag_v2", {}).get(_TAG.NewSubfileType, 0) & _PREVIEW_OR_MASK:
            pages.append(number)
    for number in pages or [0]:
        file.seek(number)
        yield file


def _pages(frame: Image.Image) -> Iterator[bytes]:
    """Converts a picture into single-page PDFs."""
    aspect = _pixel_aspect(frame)
    profile = frame.info.get("icc_profile")
    turned = frame.getexif().get(_TAG.Orientation) in (5, 6, 7, 8)
    if turned and frame.format != "TIFF":
        aspect = 1 / aspect
    frame.load()
    ImageOps.exif_transpose(frame, in_place=True)
    image = _on_white(_to_8_bits(frame))
    if aspect != 1:
        image = image.resize(_square_size(image.size, aspect))
    upright = image.height > image.width
    for part in _parts(image):
        page = _to_srgb(_downscale(part), profile)
        buffer = io.BytesIO()
        quality = {} if page.mode == "1" else {"quality": 80}
        page.save(buffer, "PDF", resolution=72 * page.width / A4[0 if upright else 1], **quality)
        yield buffer.getvalue()


def _pixel_aspect(frame: Image.Image) -> float:
    """Returns a pixel's height-to-width ratio along the axes of `frame.size`; about 2 for a fax."""
    if tags := getattr(frame, "tag_v2", None):
        x_resolution = tags.get(_TAG.XResolution)
        y_resolution = tags.get(_TAG.YResolution)
        if tags.get(_TAG.Orientation) in (5, 6, 7, 8):  # Pillow reports a TIFF's upright size
            x_resolution, y_resolution = y_resolution, x_resolution
    else:
        info = frame.info
        x_resolution, y_resolution = (
            info.get("jfif_density") or info.get("dpi") or info.get("aspect") or (1, 1)
        )
    aspect = float(x_resolution) / float(y_resolution) if x_resolution and y_resolution else 1
    return aspect if 1.01 < aspect < 5 or 0.2 < aspect < 0.99 else 1  # beyond: a wrong header


def _square_size(size: tuple[int, int], aspect: float) -> tuple[int, int]:
    return round(size[0] / min(aspect, 1)), round(size[1] * max(aspect, 1))


def _to_8_bits(frame: Image.Image) -> Image.Image:
    """Scales high-bit-depth greyscale to 8 bits; Pillow's conversion would clip it to white."""
    if not frame.mode.startswith(("I", "F")):
        return frame
    tags = getattr(frame, "tag_v2", {})
    if frame.mode.startswith("I;16"):
        white = 2 ** tags.get(_TAG.BitsPerSample, (16,))[0] - 1
        greys = [min(255, round(255 * value / white)) for value in range(2**16)]
        if "transparency" in frame.info:
            greys[frame.info.pop("transparency")] = 255
        image = frame.convert("I").point(greys, "L")
    else:  # floats and 32-bit integers have no fixed range
        min_value, max_value = frame.getextrema()
        assert not isinstance(min_value, tuple)
        assert not isinstance(max_value, tuple)
        black = min(min_value, 0)
        span = max(max_value, 1) - min(min_value, 0)
        image = frame.convert("F").point(lambda value: (value - black) * (255 / span)).convert("L")
    white_is_zero = tags.get(_TAG.PhotometricInterpretation) == 0
    return ImageChops.invert(image) if white_is_zero else image


def _on_white(image: Image.Image) -> Image.Image:
    """Flattens transparency onto white and returns the image in mode 1, L, RGB or CMYK."""
    if image.has_transparency_data:
        mode = "L" if image.mode in ("1", "L", "LA") else "RGB"
        layer = image if image.mode == f"{mode}A" else image.convert(f"{mode}A")
        paper = Image.new(mode, image.size, "white")
        paper.paste(layer, mask=layer)
        return paper
    return image if image.mode in ("1", "L", "RGB", "CMYK") else image.convert("RGB")


def _to_srgb(image: Image.Image, profile: bytes | None) -> Image.Image:
    if profile and image.mode != "1":
        with suppress(ImageCms.PyCMSError):  # viewers also ignore a profile that does not fit
            srgb = ImageCms.createProfile("sRGB")
            srgb_image = ImageCms.profileToProfile(
                image, io.BytesIO(profile), srgb, outputMode="RGB"
            )
            return srgb_image or image
    return image.convert("RGB") if image.mode == "CMYK" else image


def _downscale(image: Image.Image) -> Image.Image:
    """Downscales an image to page size. A 1-bit scan compresses well and keeps its resolution."""
    area = 1 if image.mode == "1" else math.prod(PAGE_PIXELS) / math.prod(image.size)
    scale = min(math.sqrt(area), MAX_SIDE / max(image.size))
    if scale >= 1:
        return image
    size = math.ceil(image.width * scale), math.ceil(image.height * scale)
    return image.resize(size, Image.Resampling.LANCZOS, reducing_gap=2)


def _cut_length(width: int, height: int) -> int:
    """How much of the longer side goes on one page, in pixels."""
    short_side, long_side = sorted((width, height))
    if long_side <= LONG * short_side or height < width <= max(PAGE_PIXELS):
        return long_side
    return max(round(short_side * A4[1] / A4[0]), MIN_CUT_LENGTH)


def _parts(image: Image.Image) -> Iterator[Image.Image]:
    """Splits a tall image into pages. A panorama is yielded whole, then in slices."""
    length = _cut_length(*image.size)
    if length >= max(image.size):
        yield image
    elif image.height > image.width:
        yield from cut_into_pages(image, length)
    else:
        yield image
        flip = Image.Transpose.TRANSPOSE
        yield from (part.transpose(flip) for part in cut_into_pages(image.transpose(flip), length))
