"""Draws a room system's screen, in letters that can be read from the back of a hall. Pure."""

import base64
import io
from collections.abc import Iterator
from functools import cache
from itertools import islice
from pathlib import Path
from typing import NamedTuple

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
HEADING_TOP = 32
HEADING_ROWS = 2
GAP_BELOW_HEADING = 20
GAP_BELOW_TEXT = 12
NAME_TOP = 10
NAME_WIDTH = 540  # if the name shares the banner with a footer
GAP_AFTER_NAME = 32
TEXT_SIZES = (72, 60, 50, 42, 36)  # the largest at which the text fits is used
FOOTER_SIZES = (38, 32, 26)
LINE_SPACING = 1.22  # leaves room for two accents above a letter
BACKGROUND = "#14181f"
BAR = "#2b3340"
TEXT = "#ffffff"
ACCENT = "#ffd75e"
Font = ImageFont.FreeTypeFont


class _FittedText(NamedTuple):
    rows: list[str]
    is_complete: bool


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
    heading_rows = _fit([screen.heading], font, width, HEADING_ROWS).rows
    top = _write(image, heading_rows, font, (MARGIN, HEADING_TOP), ACCENT) + GAP_BELOW_HEADING
    if screen.qr:
        code = _qr_code(screen.qr)
        image.paste(code, (WIDTH - MARGIN - code.width, top))
        width -= code.width + MARGIN
    for size in TEXT_SIZES:
        font = _font(size)
        max_rows = (bottom - top - GAP_BELOW_TEXT) // _row_height(font)
        rows, is_complete = _fit(screen.lines, font, width, max_rows)
        if is_complete:
            break
    _write(image, rows, font, (MARGIN, top), TEXT)
    return image


def banner(screen: Screen, name: str) -> Image.Image:
    """Draws the strip below the speaker's video: the name, then the footer."""
    image = Image.new("RGB", (WIDTH, BANNER_HEIGHT), BAR)
    left = MARGIN
    font = _font(FOOTER_SIZES[0], "Bold")
    name_width = NAME_WIDTH if screen.footer else WIDTH - 2 * MARGIN
    if rows := _fit([name], font, name_width, max_rows=1).rows:
        _write(image, rows, font, (left, NAME_TOP), TEXT)
        left += int(font.getlength(rows[0])) + GAP_AFTER_NAME
    for size in FOOTER_SIZES:
        font = _font(size)
        max_rows = BANNER_HEIGHT // _row_height(font)
        rows, is_complete = _fit([screen.footer], font, WIDTH - MARGIN - left, max_rows)
        if is_complete:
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


def _fit(lines: list[str], font: Font, width: int, max_rows: int) -> _FittedText:
    """Wraps text into at most `max_rows` rows. Text that is cut off ends in an ellipsis."""
    rows = list(islice(_wrap(lines, font, width - font.getlength("…")), max_rows + 1))
    if len(rows) <= max_rows:
        return _FittedText(rows, is_complete=True)
    last_row = rows[max_rows - 1] + "…"
    return _FittedText([*rows[: max_rows - 1], last_row], is_complete=False)


def _wrap(lines: list[str], font: Font, width: float) -> Iterator[str]:
    for line in "\n".join(lines).splitlines():
        row = ""
        row_width = 0.0
        for character in " ".join(line.split()):
            row = row + character
            row_width = row_width + _advance(font, character)
            if row_width > width:
                full_row, row = _break_row(row)
                row_width = font.getlength(row)
                yield full_row
        if row:
            yield row


def _break_row(row: str) -> tuple[str, str]:
    """Splits a row that is one character too long into a full row and the start of the next.

    A " · " after the first third is the best place, as it keeps a count together with its label.
    Otherwise the row breaks at its last space, or inside a word if it has no space.
    """
    separator = " · " if " · " in row[len(row) // 3 :] else " "
    if separator not in row:
        return row[:-1], row[-1]
    full_row, _, remainder = row.rpartition(separator)
    return full_row, remainder


@cache
def _advance(font: Font, character: str) -> float:
    return font.getlength(character)


def _page(encoded: str, height: int) -> Image.Image | None:
    try:
        with Image.open(io.BytesIO(base64.b64decode(encoded)), formats=["WEBP"]) as page:
            return ImageOps.contain(page.convert("RGB"), (WIDTH, height))
    except OSError, ValueError, Image.DecompressionBombError:
        return None


def _qr_code(content: str) -> Image.Image:
    rows = list(segno.make_qr(content, error="m", mask=2).matrix_iter(border=3))
    pixels = bytes(0 if dark else 255 for row in rows for dark in row)
    code = Image.frombytes("L", (len(rows), len(rows)), pixels)
    return ImageOps.scale(code, QR_SIZE // len(rows), Image.Resampling.NEAREST)
