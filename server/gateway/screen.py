"""Draws a room system's screen, in letters that can be read from the back of a hall. Pure."""

import base64
import io
from collections.abc import Iterator
from functools import cache
from itertools import islice
from pathlib import Path

import segno
from PIL import Image, ImageDraw, ImageFont, ImageOps

from server.base.gateway_protocol import Screen

FONTS = Path(__file__).parent.parent / "documents" / "render" / "fonts"
WIDTH = 1280
HEIGHT = 720
BANNER_HEIGHT = 64
MARGIN = 48  # a television may crop the edges
QR_SIZE = 400
HEADING_SIZE = 52
TEXT_SIZES = (72, 60, 50, 42, 36)  # the largest at which the text fits is used
FOOTER_SIZES = (38, 32, 26)
LINE_SPACING = 1.22  # leaves room for two accents above a letter
BACKGROUND = "#14181f"
BAR = "#2b3340"
TEXT = "#ffffff"
ACCENT = "#ffd75e"
Font = ImageFont.FreeTypeFont


def card(screen: Screen) -> Image.Image:
    """Draws the paper's page, or else the heading, the lines and the QR code; then the footer."""
    image = Image.new("RGB", (WIDTH, HEIGHT), BACKGROUND)
    bottom = HEIGHT - BANNER_HEIGHT if screen.footer else HEIGHT
    image.paste(banner(screen, ""), (0, bottom))
    if page := _page(screen.page, bottom):
        image.paste(page, ((WIDTH - page.width) // 2, (bottom - page.height) // 2))
        return image
    width = WIDTH - 2 * MARGIN
    font = _font(HEADING_SIZE, "Bold")
    top = _write(image, _fit([screen.heading], font, width, 2)[0], font, (MARGIN, 32), ACCENT) + 20
    if screen.qr:
        code = _qr_code(screen.qr)
        image.paste(code, (WIDTH - MARGIN - code.width, top))
        width -= code.width + MARGIN
    for size in TEXT_SIZES:
        font = _font(size)
        rows, whole = _fit(screen.lines, font, width, (bottom - top - 12) // _row_height(font))
        if whole:
            break
    _write(image, rows, font, (MARGIN, top), TEXT)
    return image


def banner(screen: Screen, name: str) -> Image.Image:
    """Draws the strip below the speaker's video: the name, then the footer."""
    image = Image.new("RGB", (WIDTH, BANNER_HEIGHT), BAR)
    left = MARGIN
    font = _font(FOOTER_SIZES[0], "Bold")
    if rows := _fit([name], font, 540 if screen.footer else WIDTH - 2 * MARGIN, 1)[0]:
        _write(image, rows, font, (left, 10), TEXT)
        left += int(font.getlength(rows[0])) + 32
    for size in FOOTER_SIZES:
        font = _font(size)
        most = BANNER_HEIGHT // _row_height(font)
        rows, whole = _fit([screen.footer], font, WIDTH - MARGIN - left, most)
        if whole:
            break
    top = (BANNER_HEIGHT - len(rows) * _row_height(font)) // 2 + 1
    _write(image, rows, font, (left, top), ACCENT)
    return image


@cache
def _font(size: int, style: str = "Regular") -> Font:
    file = FONTS / f"Tinos-{style}.ttf"
    return ImageFont.truetype(file, size, layout_engine=ImageFont.Layout.BASIC)


def _row_height(font: Font) -> int:
    return int(font.size * LINE_SPACING)


def _write(image: Image.Image, rows: list[str], font: Font, at: tuple[int, int], fill: str) -> int:
    """Draws rows of text, and returns the position below the last."""
    left, top = at
    for row in rows:
        ImageDraw.Draw(image).text((left, top), row, fill, font)
        top += _row_height(font)
    return top


def _fit(lines: list[str], font: Font, width: int, most: int) -> tuple[list[str], bool]:
    """Wraps text into at most `most` rows and marks a cut. Also returns whether all of it fits."""
    rows = list(islice(_wrap(lines, font, width - font.getlength("…")), most + 1))
    if len(rows) <= most:
        return rows, True
    return [*rows[: most - 1], rows[most - 1] + "…"], False


def _wrap(lines: list[str], font: Font, width: float) -> Iterator[str]:
    for line in "\n".join(lines).splitlines():
        row = ""
        used = 0.0
        for character in " ".join(line.split()):
            row = row + character
            used = used + _advance(font, character)
            if used > width:
                gap = " · " if " · " in row[len(row) // 3 :] else " "  # keeps a count's label whole
                full, row = row.rsplit(gap, 1) if gap in row else (row[:-1], row[-1])
                used = font.getlength(row)
                yield full
        if row:
            yield row


@cache
def _advance(font: Font, character: str) -> float:
    return font.getlength(character)


def _page(encoded: str, height: int) -> Image.Image | None:
    try:
        with Image.open(io.BytesIO(base64.b64decode(encoded)), formats=["WEBP"]) as page:
            return ImageOps.contain(page.convert("RGB"), (WIDTH, height))
    except (OSError, ValueError, Image.DecompressionBombError):
        return None


def _qr_code(content: str) -> Image.Image:
    rows = list(segno.make_qr(content, error="m", mask=2).matrix_iter(border=3))
    pixels = bytes(0 if dark else 255 for row in rows for dark in row)
    code = Image.frombytes("L", (len(rows), len(rows)), pixels)
    return ImageOps.scale(code, QR_SIZE // len(rows), Image.Resampling.NEAREST)
