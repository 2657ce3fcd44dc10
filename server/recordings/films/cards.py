"""Draws a film's text and tiles with Pillow, so that no user text enters an ffmpeg command.

Lengths are pixels of a film at scale 1, except those of a `Tile`.
"""

import math
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from PIL import Image, ImageDraw, ImageFont

from server.base.texts import say
from server.documents.render.glyphs import FONTS
from server.recordings.films.script import Face, Shot, TitleCard
from server.recordings.models import RecordedCount, RecordedVoter
from voting.ballot import Choice

WIDTH = 640  # of a camera's picture
HEIGHT = 360  # of a camera's picture
TITLE_HEIGHT = 56  # of the band of text above the picture
FIGURES_HEIGHT = 44  # of a count's figures, above its tiles
LABEL_HEIGHT = 16  # of a tile's name
MARGIN = 10
TILE_GAP = 4
BAND = "#26262b"
GREY = "#b4b4bc"
DARK_GREY = "#4a4a52"
VEIL = (0, 0, 0, 170)
# Signs, as strokes in a square of ten.
type Sign = tuple[tuple[tuple[int, int], ...], ...]
_TICK: Sign = (((0, 5), (4, 9), (10, 1)),)
_BALLOT_BOX: Sign = (((0, 4), (10, 4), (10, 10), (0, 10), (0, 4)), ((5, 0), (5, 6)))
_CHOICE_SIGNS: dict[Choice, Sign] = {
    Choice.APPROVE: _TICK,
    Choice.DISAPPROVE: (((1, 1), (9, 9)), ((9, 1), (1, 9))),
    Choice.ABSTAIN: (((0, 5), (10, 5)),),
}


class Tile(NamedTuple):
    """A face's rectangle in the frame. Its numbers are even, as H.264 needs."""

    left: int
    top: int
    width: int
    height: int


def tiles(number: int, scale: int) -> list[Tile]:
    """Returns the grid in which this many faces are largest."""
    if number == 0:
        return []
    width = (WIDTH - TILE_GAP) * scale
    height = (HEIGHT - FIGURES_HEIGHT) * scale

    def face_width(columns: int) -> float:
        return min(width / columns, height / math.ceil(number / columns) * 16 / 9)

    columns = max(range(1, number + 1), key=face_width)
    step_x = width // columns // 2 * 2
    step_y = height // math.ceil(number / columns) // 2 * 2
    gap = TILE_GAP * scale
    top = (TITLE_HEIGHT + FIGURES_HEIGHT) * scale
    size = max(2, step_x - gap), max(2, step_y - gap)
    return [
        Tile(gap + n % columns * step_x, top + n // columns * step_y, *size) for n in range(number)
    ]


class _Canvas:
    def __init__(self, scale: int, *, transparent: bool = False) -> None:
        size = WIDTH * scale, (TITLE_HEIGHT + HEIGHT) * scale
        self.image = Image.new("RGBA" if transparent else "RGB", size)
        self.scale = scale
        self._pen = ImageDraw.Draw(self.image)
        self._fonts: dict[tuple[int, bool], ImageFont.FreeTypeFont] = {}

    def font(self, size: int, bold: bool = False) -> ImageFont.FreeTypeFont:
        if (size, bold) not in self._fonts:
            file = FONTS / ("Tinos-Bold.ttf" if bold else "Tinos-Regular.ttf")
            self._fonts[size, bold] = ImageFont.truetype(file, size * self.scale)
        return self._fonts[size, bold]

    def write(
        self,
        text: str,
        at: tuple[float, float],
        room: float,
        font: ImageFont.FreeTypeFont,
        anchor: str = "ls",
        colour: str = "white",
    ) -> float:
        """Writes one line, shortened to fit `room`, and returns its width."""
        line = " ".join(text.split())[:200]
        while len(line) > 1 and font.getlength(line) > room * self.scale:
            line = line[:-2] + "…"
        self._pen.text((at[0] * self.scale, at[1] * self.scale), line, colour, font, anchor)
        return font.getlength(line) / self.scale

    def fill(
        self, left: float, top: float, width: float, height: float, colour: str | tuple[int, ...]
    ) -> None:
        corners = [round(n * self.scale) for n in (left, top, left + width, top + height)]
        right = max(corners[0], corners[2] - 1)
        bottom = max(corners[1], corners[3] - 1)
        self._pen.rectangle((corners[0], corners[1], right, bottom), colour)

    def sign(self, strokes: Sign, left: float, top: float, colour: str) -> None:
        for stroke in strokes:
            points = [((left + x) * self.scale, (top + y) * self.scale) for x, y in stroke]
            self._pen.line(points, colour, 2 * self.scale)


def draw_background(shot: Shot, warning: str, scale: int, target: Path) -> None:
    """Draws what lies under a shot's videos. A `warning` replaces the vote's or item's line."""
    canvas = _Canvas(scale)
    if shot.title:
        _draw_title(canvas, shot.title)
    else:
        _draw_band(canvas, shot, warning)
    for face, tile in zip(shot.faces, tiles(len(shot.faces), scale), strict=True):
        left, top, width, height = (n / scale for n in tile)
        canvas.fill(left, top, width, height, BAND)
        middle = left + width / 2, top + (height - LABEL_HEIGHT) / 2
        canvas.write(_initials(face.name), middle, width, canvas.font(18, bold=True), "mm", GREY)
    canvas.image.save(target, compress_level=1)


def _draw_band(canvas: _Canvas, shot: Shot, warning: str) -> None:
    regular = canvas.font(18)
    room = WIDTH - 2 * MARGIN
    canvas.fill(0, 0, WIDTH, TITLE_HEIGHT, BAND)
    canvas.write(shot.name, (MARGIN, 23), WIDTH - 160, canvas.font(21, bold=True))
    canvas.write(shot.hour, (WIDTH - MARGIN, 23), 140, regular, "rs")
    canvas.write(warning or shot.matter, (MARGIN, 47), room, regular)
    if shot.picture is None:
        canvas.write(shot.instead, (WIDTH / 2, TITLE_HEIGHT + HEIGHT / 2), room, regular, "mm")


def _draw_title(canvas: _Canvas, card: TitleCard) -> None:
    left = 48
    room = WIDTH - 2 * left
    canvas.write(card.committee, (left, 96), room, canvas.font(21), colour=GREY)
    canvas.write(card.cell, (left, 126), room, canvas.font(24, bold=True))
    canvas.fill(left, 150, 56, 3, "#d9a520")
    title_font = canvas.font(34, bold=True)
    words = card.title.split()[:60]
    fitting = len(words)
    while fitting > 1 and title_font.getlength(" ".join(words[:fitting])) > room * canvas.scale:
        fitting -= 1
    canvas.write(" ".join(words[:fitting]), (left, 204), room, title_font)
    canvas.write(" ".join(words[fitting:]), (left, 246), room, title_font)
    for n, line in enumerate(card.details):
        canvas.write(line, (left, 296 + 30 * n), room, canvas.font(21))


def draw_ballots(shot: Shot, at: int, scale: int, target: Path) -> None:
    """Draws what lies over a count's videos at this time: figures, names and ballots."""
    assert shot.count is not None
    canvas = _Canvas(scale, transparent=True)
    counted = [v for v in shot.count.voters if v.at_ms is not None and v.at_ms <= at]
    if shot.count.kind != "paper":  # no ballot on paper is logged
        _draw_figures(canvas, shot.count, counted, shot.absent_names)
    for face, tile in zip(shot.faces, tiles(len(shot.faces), scale), strict=True):
        sign = _sign_of(face.voter, shot.count) if face.voter and face.voter in counted else None
        _draw_label(canvas, face, tile, sign)
        if sign and face.voter and face.voter.choice in (Choice.DISAPPROVE, Choice.ABSTAIN):
            _draw_choice(canvas, face.voter.choice, tile)
    canvas.image.save(target, compress_level=1)


def _draw_figures(
    canvas: _Canvas,
    count: RecordedCount,
    counted: Sequence[RecordedVoter],
    absent_names: Sequence[str],
) -> None:
    choices = [voter.choice for voter in counted]
    reached = choices.count(Choice.APPROVE) if count.kind == "named" else len(counted)
    key = {"roll": "present", "named": "in_favour"}.get(count.kind, "voted")
    headline = say(f"film.count.{key}", count=reached, base=count.base, needed=count.needed)
    canvas.write(headline, (MARGIN, TITLE_HEIGHT + 21), 250, canvas.font(20, bold=True))
    _draw_pips(canvas, count, reached, has_threshold=key != "voted")
    left: float = MARGIN
    baseline = TITLE_HEIGHT + 38
    for choice in Choice if count.kind == "named" else ():
        canvas.sign(_CHOICE_SIGNS[choice], left, baseline - 10, "white")
        text = say(f"film.count.{choice.value}", count=choices.count(choice))
        left += 26 + canvas.write(text, (left + 14, baseline), 140, canvas.font(14))
    if absent_names:
        text = say("film.count.absent", count=len(absent_names), names=", ".join(absent_names))
        canvas.write(text, (left, baseline), WIDTH - MARGIN - left, canvas.font(14), colour=GREY)


def _draw_pips(canvas: _Canvas, count: RecordedCount, reached: int, *, has_threshold: bool) -> None:
    left = 270
    top = TITLE_HEIGHT + 9
    step = (WIDTH - MARGIN - left) / max(count.base, 1)
    for n in range(count.base):
        canvas.fill(left + n * step, top, step * 0.8, 12, "white" if n < reached else DARK_GREY)
    if has_threshold:
        canvas.fill(left + (count.needed - 0.1) * step - 1, top - 4, 2, 20, "#d9a520")


def _sign_of(voter: RecordedVoter, count: RecordedCount) -> Sign:
    """A hidden choice gets no tick, which would be read as a vote in favour."""
    if count.kind == "roll":
        return _TICK
    return _CHOICE_SIGNS[voter.choice] if voter.choice else _BALLOT_BOX


def _draw_label(canvas: _Canvas, face: Face, tile: Tile, sign: Sign | None) -> None:
    left, top, width, height = (n / canvas.scale for n in tile)
    bottom = top + height
    canvas.fill(left, bottom - LABEL_HEIGHT, width, LABEL_HEIGHT, "white" if sign else VEIL)
    colour = "black" if sign else "white"
    canvas.write(face.label, (left + 3, bottom - 4), width - 20, canvas.font(14), colour=colour)
    if sign:
        canvas.sign(sign, left + width - 14, bottom - 13, colour)


def _draw_choice(canvas: _Canvas, choice: Choice, tile: Tile) -> None:
    """Writes a choice at the top of its tile, because the signs are too small to tell apart."""
    left, top, width, _ = (n / canvas.scale for n in tile)
    canvas.fill(left, top, width, LABEL_HEIGHT, "white")
    words = say(f"film.count.tile_{choice.value}")
    canvas.write(words, (left + width / 2, top + 12), width, canvas.font(13), "ms", "black")


def _initials(name: str) -> str:
    words = name.partition(" (")[0].split()
    return "".join(word[0] for word in (*words[:1], *words[1:][-1:])).upper()
