import io
import re
import zlib
from collections.abc import Callable
from pathlib import Path

import numpy as np
import pytest
from PIL import Image

from server.base.confined.runner import Limits
from server.base.errors import BadInput, TooLarge, Unavailable
from server.documents.papers import page_images as module
from server.documents.papers import render_subprocess
from server.documents.papers.limits import MAX_PAGES
from server.documents.papers.page_images import render_attachment
from server.documents.papers.pdf.page_pictures import TALLEST, WIDTH
from server.documents.papers.render_subprocess import (
    MAX_BYTES,
    PageCompressor,
)
from tests.server.documents.papers.small_pdfs import typeset

Make = Callable[..., bytes]


async def page_pictures(data: bytes) -> list[bytes]:
    return (await render_attachment([data]))[1]


def by_hand(
    pages: int, *, box: str = "0 0 595 842", extra: bytes = b"", content: bytes = b""
) -> bytes:
    """Builds a small PDF of identical pages, without a cross-reference table."""
    kids = b" ".join(b"%d 0 R" % (10 + n) for n in range(pages))
    out = b"%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n"
    out += b"2 0 obj<</Type/Pages/Count %d/Kids[%s]>>endobj\n" % (pages, kids)
    out += b"3 0 obj<</Length %d%s>>stream\n%s\nendstream endobj\n" % (len(content), extra, content)
    for n in range(pages):
        out += b"%d 0 obj<</Type/Page/Parent 2 0 R/Contents 3 0 R/MediaBox[%s]>>endobj\n" % (
            10 + n,
            box.encode(),
        )
    return out + b"trailer<</Root 1 0 R/Size %d>>\n%%%%EOF\n" % (10 + pages)


async def test_pdf_pages_render_to_small_phone_width_images(pdf: Make) -> None:
    pictures = await page_pictures(pdf(3, words=500))
    assert len(pictures) == 3
    for data in pictures:
        assert len(data) <= 60 * 1024
        picture = Image.open(io.BytesIO(data))
        assert (picture.format, picture.width) == ("WEBP", 780)
        dark = picture.convert("L").point(lambda value: 255 * (value < 100)).getbbox()
        assert dark is not None


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"", "pdf_not"),
        (b"PK\x03\x04 a document of Word", "paper_office"),
        (bytes.fromhex("d0cf11e0a1b11ae1") + b" of Word 97", "paper_office"),
        (b"<html>%PDX-1.7</html>", "pdf_not"),
        (b"%PDF-1.7\nnothing more", "pdf_broken"),
        (by_hand(0), "pdf_broken"),
        (by_hand(MAX_PAGES + 1), "pdf_too_long"),
    ],
)
async def test_invalid_pdf_is_refused_with_specific_code(data: bytes, code: str) -> None:
    with pytest.raises(BadInput) as refusal:
        await page_pictures(data)
    assert refusal.value.code == code
    assert refusal.value.message.startswith(("Tệp", "Không", "Đây"))


async def test_truncated_pdf_is_refused_as_broken(pdf: Make) -> None:
    whole = re.sub(rb"startxref.*", b"", pdf(2), flags=re.DOTALL)
    with pytest.raises(BadInput) as refusal:
        await page_pictures(whole[: len(whole) // 3])
    assert refusal.value.code == "pdf_broken"


async def test_pdf_needing_password_is_refused_but_print_restricted_pdf_is_accepted() -> None:
    with pytest.raises(BadInput) as refusal:
        await render_attachment([locked_pdf(owner_only=False)])
    assert refusal.value.code == "pdf_locked"
    forbids_printing = locked_pdf(owner_only=True)
    assert (await render_attachment([forbids_printing]))[0] == forbids_printing


def photograph(form: str, tilt: int = 1) -> bytes:
    """Returns a photo of a page with a black bottom edge; `tilt` is its EXIF orientation."""
    sheet = Image.new("RGB", (600, 800), "white")
    sheet.paste((0, 0, 0), (0, 700, 600, 800))
    if tilt == 6:
        sheet = sheet.transpose(Image.Transpose.ROTATE_90)
    exif, out = Image.Exif(), io.BytesIO()
    exif[0x0112] = tilt
    sheet.save(out, form, exif=exif)
    return out.getvalue()


async def test_photos_are_combined_into_one_upright_pdf() -> None:
    paper, pages = await render_attachment(
        [photograph("JPEG", 6), photograph("PNG"), photograph("WEBP")]
    )
    assert paper.startswith(b"%PDF-")
    for data in pages:
        page = Image.open(io.BytesIO(data)).convert("L")
        assert (page.width, round(page.height / page.width, 1)) == (WIDTH, 1.3)
        assert page.getpixel((page.width // 2, page.height - 20)) < 40
        assert page.getpixel((page.width // 2, 20)) > 215
    assert len(pages) == 3


async def test_heic_photo_is_rendered_as_one_page_image() -> None:
    [page] = (await render_attachment([(Path(__file__).parent / "photo.heic").read_bytes()]))[1]
    assert Image.open(io.BytesIO(page)).width == WIDTH


async def test_upload_mixing_pdf_and_photos_is_refused(pdf: Make) -> None:
    with pytest.raises(BadInput) as refusal:
        await render_attachment([photograph("JPEG"), pdf(1)])
    assert refusal.value.code == "papers_mixed"


async def test_page_with_extreme_aspect_ratio_is_scaled_to_fit() -> None:
    tall, wide = (
        await page_pictures(by_hand(1, box="0 0 10 14000")),
        await page_pictures(by_hand(1, box="0 0 14000 10")),
    )
    assert Image.open(io.BytesIO(tall[0])).height <= TALLEST * WIDTH
    assert Image.open(io.BytesIO(wide[0])).width == WIDTH


async def test_very_tall_page_is_split_into_full_width_images() -> None:
    data = by_hand(1, box="0 0 390 3000")
    stored, pictures = await render_attachment([data])
    sizes = [Image.open(io.BytesIO(image)).size for image in pictures]
    assert stored == data
    assert {width for width, _ in sizes} == {WIDTH}
    assert (len(sizes), sum(height for _, height in sizes)) == (6, 6000)


def test_tall_page_is_shrunk_instead_of_split_if_page_limit_would_be_exceeded() -> None:
    pdf = render_subprocess.open_pdf(by_hand(2, box="0 0 390 2000"))
    widths = [page.width for page in render_subprocess.render_pages(pdf, 8)]
    assert widths[:-1] == [WIDTH] * 4
    assert widths[-1] < WIDTH


async def test_pdf_form_fields_are_rendered() -> None:
    """Form fields are not part of a page's content; this one fills the page with black."""
    look = b"0 0 100 100 re f"
    [page] = await page_pictures(
        b"%%PDF-1.7\n"
        b"1 0 obj<</Type/Catalog/Pages 2 0 R/AcroForm<</Fields[4 0 R]>>>>endobj\n"
        b"2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n"
        b"3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 100 100]/Annots[4 0 R]>>endobj\n"
        b"4 0 obj<</Type/Annot/Subtype/Widget/FT/Tx/T(a)/F 4/Rect[0 0 100 100]/P 3 0 R"
        b"/AP<</N 5 0 R>>>>endobj\n"
        b"5 0 obj<</Type/XObject/Subtype/Form/BBox[0 0 100 100]/Length %d>>stream\n%s\n"
        b"endstream endobj\ntrailer<</Root 1 0 R>>" % (len(look), look)
    )
    darkest, _ = Image.open(io.BytesIO(page)).convert("L").getextrema()
    assert darkest < 60


async def test_pdf_decompression_bomb_does_not_break_renderer(pdf: Make) -> None:
    packer = zlib.compressobj(9)
    zeros = bytes(16 * 1024 * 1024)
    head = packer.compress(zeros) + packer.flush(zlib.Z_FULL_FLUSH)
    block = packer.compress(zeros) + packer.flush(zlib.Z_FULL_FLUSH)
    bomb = head + block * 99 + packer.flush()  # 1.6 GB in 1.6 MB
    [picture] = await drawn_or_broken(by_hand(1, extra=b"/Filter/FlateDecode", content=bomb), pdf)
    assert len(picture) <= MAX_BYTES


async def drawn_or_broken(data: bytes, pdf: Make) -> list[bytes]:
    """Renders a hostile PDF's pages or, if it is refused, those of a valid PDF."""
    try:
        return await page_pictures(data)
    except BadInput:
        return await page_pictures(pdf(1))


async def test_oversized_pdf_is_refused_before_parsing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "MAX_PDF", 1000)
    with pytest.raises(TooLarge):
        await page_pictures(b"%PDF-" + bytes(1000))


async def test_renderer_timeout_raises_renderer_busy(monkeypatch: pytest.MonkeyPatch, pdf: Make):
    monkeypatch.setattr(module, "LIMITS", Limits(waiting=0))
    with pytest.raises(Unavailable) as refusal:
        await page_pictures(pdf(1))
    assert refusal.value.code == "renderer_busy"


def test_incompressible_page_image_is_downscaled_to_size_limit() -> None:
    noise = Image.effect_noise((780, 1103), 100).convert("RGB")
    data = PageCompressor().compress(noise)
    assert len(data) <= MAX_BYTES
    assert Image.open(io.BytesIO(data)).width < 780


# The colours of words and of their background
LOOKS = (
    *(("000000", fill) for fill in ("FFFF00", "FF0000", "D9D9D9", "404040")),
    *(("FFFFFF", fill) for fill in ("2F5496", "FFC000")),
    *((colour, "FFFFFF") for colour in ("D9D9D9", "BFBFBF", "7F7F7F", "C00000")),
)
BAND = 30  # pixels, and points on a page that is WIDTH points wide


def text_page(looks: tuple[tuple[str, str], ...], words: int) -> Image.Image:
    """A band of words for each look, and then plain text."""
    source = f"#set page(width: {WIDTH}pt, height: 1100pt, margin: 0pt)\n#set block(spacing: 0pt)\n"
    for colour, fill in looks:
        source += f'#block(fill: rgb("{fill}"), height: {BAND}pt, width: 200pt, inset: 9pt,'
        source += f' text(15pt, rgb("{colour}"))[ngày 20 tháng Chạp])\n'
    pdf = render_subprocess.open_pdf(typeset(f"{source}#text(13pt, lorem({words}))"))
    return next(render_subprocess.render_pages(pdf, len(pdf)))


@pytest.mark.parametrize("words", [20, 1100], ids=["sparse", "full"])
def test_page_image_keeps_words_of_every_colour(words: int) -> None:
    page = text_page(LOOKS, words)
    packer = PageCompressor()
    packer.compress(text_page((), 1250))  # an earlier page, which needs the fewest colours
    for data in (PageCompressor().compress(page), packer.compress(page)):
        picture = Image.open(io.BytesIO(data)).convert("RGB")
        assert (len(data) <= MAX_BYTES, picture.size) == (True, page.size)
        for number, look in enumerate(LOOKS):
            box = (5, number * BAND + 4, 150, (number + 1) * BAND - 4)
            drawn, kept = (np.ravel(one.crop(box).convert("L")) for one in (page, picture))
            assert kept.std() > drawn.std() / 2, look
            assert np.corrcoef(drawn, kept)[0, 1] > 0.85, look


@pytest.mark.parametrize(("words", "greys"), [(300, 16), (1250, 4)])
def test_plain_page_image_is_no_larger_than_in_a_few_greys(words: int, greys: int) -> None:
    page = text_page((), words)
    grey = page.quantize(greys, Image.Quantize.FASTOCTREE).convert("RGB")
    grey.save(file := io.BytesIO(), "WEBP", lossless=True, quality=75)
    data = PageCompressor().compress(page)
    assert Image.open(io.BytesIO(data)).size == page.size
    assert len(data) <= 1.02 * file.tell()


def locked_pdf(owner_only: bool) -> bytes:
    """Builds a PDF encrypted with RC4-40 (ISO 32000-1, 7.6.3), with a user password or not."""
    import hashlib

    pad = bytes.fromhex("28BF4E5E4E758A4164004E56FFFA01082E2E00B6D0683E802F0CA9FE6453697A")

    def rc4(key: bytes, data: bytes) -> bytes:
        box, j = list(range(256)), 0
        for i in range(256):
            j = (j + box[i] + key[i % len(key)]) % 256
            box[i], box[j] = box[j], box[i]
        out, i, j = bytearray(), 0, 0
        for byte in data:
            i = (i + 1) % 256
            j = (j + box[i]) % 256
            box[i], box[j] = box[j], box[i]
            out.append(byte ^ box[(box[i] + box[j]) % 256])
        return bytes(out)

    user = b"" if owner_only else b"secret"
    owner = rc4(hashlib.md5((b"owner" + pad)[:32]).digest()[:5], (user + pad)[:32])
    file_id, permissions = b"0123456789abcdef", (-4).to_bytes(4, "little", signed=True)
    key = hashlib.md5((user + pad)[:32] + owner + permissions + file_id).digest()[:5]
    encrypt = b"/Encrypt<</Filter/Standard/V 1/R 2/P -4/O<%s>/U<%s>>>" % (
        owner.hex().encode(),
        rc4(key, pad).hex().encode(),
    )
    trailer = b"trailer<</ID[<%s><%s>]" % ((file_id.hex().encode(),) * 2) + encrypt
    return by_hand(1).replace(b"trailer<<", trailer)
