"""Converting uploaded images to PDF pages that look as they do in an image viewer."""

import io
import struct
from typing import Any

import pypdfium2
import pytest
from PIL import Image, ImageCms, ImageDraw, TiffImagePlugin

from server.base.errors import BadInput
from server.documents.papers import pictures
from server.documents.papers.page_images import render_attachment
from server.documents.papers.pictures import RejectedFile, pictures_to_pdf

WHITE, BLACK = (255, 255, 255), (0, 0, 0)


def saved(image: Image.Image, form: str, **options: Any) -> bytes:
    out = io.BytesIO()
    image.save(out, form, **options)
    return out.getvalue()


def tiff(*pages: tuple[Image.Image, dict[int, Any]]) -> bytes:
    """Builds a multi-page TIFF from pairs of image and tags."""
    out = io.BytesIO()
    with TiffImagePlugin.AppendingTiffWriter(out) as file:
        for image, tags in pages:
            image.save(file, "TIFF", tiffinfo=tags)
            file.newFrame()
    return out.getvalue()


def shown(data: bytes, width: int = 100) -> list[Image.Image]:
    pdf = pypdfium2.PdfDocument(pictures_to_pdf([data]))
    return [page.render(width / page.get_width()).to_pil().convert("RGB") for page in pdf]


def halves(mode: str, top: Any, bottom: Any, size: tuple[int, int] = (40, 60)) -> Image.Image:
    image = Image.new(mode, size, top)
    ImageDraw.Draw(image).rectangle((0, size[1] // 2, *size), bottom)
    return image


def colours(page: Image.Image) -> Any:
    """Returns a page's colours near its top and bottom, with a tolerance for JPEG loss."""
    top, bottom = (page.getpixel((page.width // 4, page.height * n // 8)) for n in (1, 7))
    return pytest.approx((*top, *bottom), abs=8)


def palette() -> Image.Image:
    image = halves("P", 0, 1)
    image.putpalette([0, 0, 0, 200, 0, 0])
    return image


def deep(top: int, bottom: int, order: str = "<") -> Image.Image:
    data = struct.pack(f"{order}2400H", *[top] * 1200, *[bottom] * 1200)
    return Image.frombytes("I;16" if order == "<" else "I;16B", (40, 60), data)


def red_and_blue_swapped() -> bytes:
    srgb = ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes()
    return srgb.replace(b"rXYZ", b"....").replace(b"bXYZ", b"rXYZ").replace(b"....", b"bXYZ")


GREYS = (200,) * 3 + (50,) * 3
LOOKS = {
    "alpha": (saved(halves("RGBA", (0, 0, 0, 0), (0, 0, 0, 255)), "PNG"), WHITE + BLACK),
    "half alpha": (saved(halves("RGBA", (0, 0, 0, 55), (0, 0, 0, 205)), "WEBP"), GREYS),
    "grey alpha": (saved(halves("LA", (0, 0), (0, 255)), "PNG"), WHITE + BLACK),
    "palette alpha": (saved(palette(), "PNG", transparency=0), (*WHITE, 200, 0, 0)),
    "gif": (saved(palette(), "GIF", transparency=0), (*WHITE, 200, 0, 0)),
    "grey key": (saved(halves("L", 9, 0), "PNG", transparency=9), WHITE + BLACK),
    "colour key": (saved(halves("RGB", "red", 0), "PNG", transparency=(255, 0, 0)), WHITE + BLACK),
    "16 bits": (saved(deep(51400, 12850), "PNG"), GREYS),
    "16 bits, key": (saved(deep(700, 0), "PNG", transparency=700), WHITE + BLACK),
    "16 bits, big-endian": (saved(deep(51400, 12850, ">"), "TIFF"), GREYS),
    "float": (saved(halves("F", 200 / 255, 50 / 255), "TIFF"), GREYS),
    "32 bits": (saved(halves("I", 10**6, 0), "TIFF"), WHITE + BLACK),
    "cmyk": (saved(halves("CMYK", (0, 0, 0, 0), (0, 255, 255, 0)), "JPEG"), (*WHITE, 255, 0, 0)),
    "profile": (
        saved(halves("RGB", "white", "red"), "PNG", icc_profile=red_and_blue_swapped()),
        (*WHITE, 0, 0, 255),
    ),
    "broken profile": (saved(halves("L", 200, 50), "JPEG", icc_profile=b"nonsense"), GREYS),
    "bmp": (saved(halves("L", 200, 50), "BMP"), GREYS),
    "avif": (saved(halves("L", 200, 50), "AVIF"), GREYS),
}


@pytest.mark.parametrize("name", LOOKS)
def test_image_conversion_keeps_colours_and_makes_transparency_white(name: str) -> None:
    data, expected = LOOKS[name]
    [page] = shown(data)
    assert expected == colours(page)


def test_tiff_pages_are_rotated_upright_and_thumbnails_skipped() -> None:
    sheet, turn = halves("L", 200, 50), Image.Transpose
    pages = shown(
        tiff(
            (sheet, {}),
            (sheet.resize((4, 6)), {254: 1}),
            (sheet.transpose(turn.ROTATE_90).convert("RGB"), {274: 6}),
            (sheet.transpose(turn.ROTATE_180), {274: 3}),
            (sheet, {}),
        )
    )
    assert [(round(page.height, -1), colours(page)) for page in pages] == [(150, GREYS)] * 4


@pytest.mark.parametrize("form", ["PNG", "WEBP", "GIF", "MPO"])
def test_animated_or_multi_frame_photo_gives_one_page(form: str) -> None:
    first, second = halves("RGB", "white", "black"), Image.new("RGB", (40, 60), "red")
    [page] = shown(saved(first, form, save_all=True, append_images=[second]))
    assert colours(page) == WHITE + BLACK


@pytest.mark.parametrize("form", ["TIFF", "PNG", "JPEG"])
@pytest.mark.parametrize("turned", [False, True])
def test_fax_with_non_square_pixels_keeps_aspect_ratio(form: str, turned: bool) -> None:
    fax, exif, dpi = halves("1", 1, 0, (200, 150)), Image.Exif(), (200, 100)
    if turned:
        fax, exif[274], dpi = fax.transpose(Image.Transpose.ROTATE_90), 6, (100, 200)
    [page] = shown(saved(fax, form, dpi=dpi, exif=exif))
    assert (round(page.height, -1), colours(page)) == (150, WHITE + BLACK)


@pytest.mark.parametrize(("paper", "ink"), [(255, 0), (30, 230)])
def test_long_screenshot_is_split_between_text_lines(paper: int, ink: int) -> None:
    screen, pitch, lines = Image.new("L", (400, 5000), paper), 37, 134
    pen = ImageDraw.Draw(screen)
    pen.line((2, 0, 2, 5000), ink)  # a frame, so that no row is blank
    for top in range(20, 20 + lines * pitch, pitch):
        for left in range(20, 380, 20):
            pen.rectangle((left, top, left + 9, top + 2), ink)  # an accent
            pen.rectangle((left, top + 5, left + 9, top + 24), ink)
    pages, letters = shown(saved(screen, "PNG"), 400), 0
    assert 5 <= len(pages) <= 7
    for page in pages:
        column = page.convert("L").crop((24, 0, 25, page.height)).tobytes()
        inked = "".join("x" if abs(grey - ink) < 100 else " " for grey in column)
        assert inked[:3] == inked[-3:] == "   "
        letters += sum(len(run) > 15 for run in inked.split())
    assert letters == lines


def test_phone_screenshot_gives_one_page_and_panorama_gives_overview_plus_parts() -> None:
    assert len(shown(saved(Image.new("L", (540, 1260)), "PNG"))) == 1
    panorama = Image.new("L", (3000, 600), 200)
    panorama.paste(50, (2900, 0, 3000, 600))
    whole, *parts = shown(saved(panorama, "PNG"))
    assert round(whole.height, -1) == 20
    assert [part.convert("L").getpixel((97, 5)) < 100 for part in parts] == [False, False, True]


def refusal(data: bytes) -> str:
    with pytest.raises(RejectedFile) as refused:
        pictures_to_pdf([data])
    return str(refused.value)


def test_tiff_with_damaged_last_page_is_refused() -> None:
    whole = tiff(*[(halves("L", 200, 50), {})] * 3)
    assert refusal(whole[:-1000]) == "picture_broken"


def test_image_with_too_many_pages_is_refused_before_decoding(monkeypatch: pytest.MonkeyPatch):
    pages = tiff(*[(Image.new("1", (8, 8)), {})] * (pictures.MAX_PAGES + 1))
    strip = saved(Image.new("1", (8, 300_000)), "PNG")
    monkeypatch.delattr(pictures, "_pages")
    assert refusal(pages) == refusal(strip) == "pictures_too_long"


def test_images_are_refused_if_resulting_pdf_exceeds_size_limit(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(pictures, "MAX_PDF", 3000)
    assert refusal(tiff(*[(halves("L", 200, 50), {})] * 9)) == "pictures_too_long"


async def test_two_page_tiff_gives_two_page_pdf_and_images_with_correct_greys() -> None:
    pdf, images = await render_attachment([tiff(*[(deep(51400, 12850), {})] * 2)])
    assert len(pypdfium2.PdfDocument(pdf)) == 2
    assert [colours(Image.open(io.BytesIO(raw)).convert("RGB")) for raw in images] == [GREYS] * 2


async def test_huge_image_is_refused_stating_pixel_limit() -> None:
    huge = bytearray(saved(Image.new("1", (8, 8)), "BMP"))
    huge[18:26] = struct.pack("<ii", 20_000, 20_000)
    with pytest.raises(BadInput) as refused:
        await render_attachment([bytes(huge)])
    assert "80 triệu điểm ảnh" in refused.value.message
