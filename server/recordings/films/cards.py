"""Draws the title card around a film's picture."""

from pathlib import Path

from PIL import Image, ImageDraw, ImageFont

from server.documents.render.glyphs import FONTS
from server.recordings.films.script import Shot

WIDTH, HEIGHT, BAND = 640, 360, 56  # of a camera's picture, and the words above it


def draw_title_card(shot: Shot, warning: str, scale: int, target: Path) -> None:
    """Draws a shot's title card with Pillow, so that no user text enters an ffmpeg command.

    A `warning` replaces the line that names the vote or item.
    """
    card = Image.new("RGB", (WIDTH * scale, (BAND + HEIGHT) * scale), "black")
    pen = ImageDraw.Draw(card)
    pen.rectangle((0, 0, card.width, BAND * scale - 1), "#26262b")

    def write(text: str, x: int, y: int, room: int, anchor: str, bold: bool = False) -> None:
        file, size = ("Tinos-Bold.ttf", 21) if bold else ("Tinos-Regular.ttf", 18)
        font, line = ImageFont.truetype(FONTS / file, size * scale), " ".join(text.split())[:200]
        while font.getlength(line) > room * scale:
            line = line[:-2] + "…"
        pen.text((x * scale, y * scale), line, "white", font, anchor)

    write(shot.name, 10, 23, WIDTH - 160, "ls", bold=True)
    write(shot.hour, WIDTH - 10, 23, 140, "rs")
    write(warning or shot.matter, 10, 47, WIDTH - 20, "ls")
    if shot.picture is None:
        write(shot.instead, WIDTH // 2, BAND + HEIGHT // 2, WIDTH - 20, "mm")
    card.save(target, compress_level=1)
