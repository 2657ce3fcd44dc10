"""Finds the characters that the documents' fonts can print, and substitutes for the others."""

import re
import unicodedata
from functools import cache
from pathlib import Path
from typing import Any

from fontTools.ttLib import TTFont

from server.base.texts import wording_before

FONTS = Path(__file__).parent / "fonts"
TEXT_FACES = ("Tinos", "Tinos-Bold", "Tinos-Italic")
SYMBOL_FACE = "ChiboSymbols"
UNKNOWN = "□"
MAX_MARKS = 2  # on one composed letter; more would reach into the next line
MARK_GAP = 0.04  # em, between a mark and what it stands on
MARKED_LETTER = re.compile(r"[^\s\u0300-\u036f][\u0300-\u036f]+")
# Emoji, mapped to the equivalent symbols in the fonts.
EQUIVALENTS = dict(zip("✅❌❎➕➖➗❗❕❓❔⭐⭕⬜⬛", "✔✘☒+−÷!!??★○☐■", strict=True))
# Of Tinos: Latin, Greek, Cyrillic, punctuation and signs. Not Hebrew, which runs from the right.
_BLOCKS = ((0x20, 0x52F), (0x1D00, 0x1DBF), (0x1E00, 0x2C7F), (0xA720, 0xA7FF), (0xFFFD, 0xFFFD))
# Glyphs that reach over their neighbours, or that the typesetter builds from two.
_OVERLAPPING = re.compile(r"[\u02de\u0358\u035c-\u0362\u1da0\u1da1\ua720\ua721⅟↚↛↮≉≢≮≯≰≱]")
_NO_INK = re.compile(r"[\ufe00-\ufe0f\u20e3\u034f\U0001f3fb-\U0001f3ff]")  # variants, skin tones
_BULLETS = dict.fromkeys("\uf0b7\uf0a7\uf0d8\uf0a8\uf076\uf02d", "•")
_PASTED_BEFORE_WORDING_2 = str.maketrans(_BULLETS | {"\uf0e0": "→"})


def printable(value: Any) -> Any:
    """Replaces characters that the fonts lack with □ in all strings of a nested value."""
    match value:
        case str():
            return _text_before_wording_2(value) if wording_before(2) else _text(value)
        case dict():
            return {key: printable(nested) for key, nested in value.items()}
        case list() | tuple():
            return [printable(nested) for nested in value]
        case _:
            return value


def font_file(face: str) -> Path:
    return FONTS / (f"{face}.ttf" if "-" in face else f"{face}-Regular.ttf")


@cache
def printable_characters() -> frozenset[str]:
    """Returns the characters that the fonts can print; combining marks need a base letter."""
    return frozenset(
        char
        for char in _in_text_faces() | set(map(chr, _font(SYMBOL_FACE).getBestCmap()))
        if char not in _in_text_faces() or any(a <= ord(char) <= b for a, b in _BLOCKS)
        if unicodedata.category(char)[0] not in "CM" or is_mark(char)
        if unicodedata.is_normalized("NFC", char) and not _NO_INK.match(char)
        if not _OVERLAPPING.match(char)
    )


def is_mark(char: str) -> bool:
    return len(char) == 1 and "\u0300" <= char <= "\u036f"


def mark_offsets(face: str, letter: str) -> list[tuple[float, float]]:
    """Returns the (x, y) offset in em of each combining mark of a letter such as ô̆.

    The marks are set one by one. If the typesetter placed them, the PDF would give the whole
    letter as the text of each of its glyphs, and the text could not be compared with the page.
    """
    left, bottom, right, top = _bounds(face, letter[0])
    offsets = []
    for mark in letter[1:]:
        mark_left, mark_bottom, mark_right, mark_top = _bounds(face, mark)
        up = 0.0
        if unicodedata.combining(mark) in (230, 232):  # above
            up = top + MARK_GAP - mark_bottom
        elif mark_top < 0:
            up = min(bottom, 0) - MARK_GAP - mark_top
        top, bottom = max(top, mark_top + up), min(bottom, mark_bottom + up)
        offsets.append(((left + right - mark_left - mark_right) / 2, up))
    return offsets


@cache
def _font(face: str) -> Any:
    font = TTFont(font_file(face), lazy=True)
    font.getBestCmap()  # parsed before other threads get the font
    return font


@cache
def _bounds(face: str, char: str) -> tuple[float, float, float, float]:
    """Returns a glyph's bounding box in em: left, bottom, right, top."""
    glyphs, em = _outlines(face)
    glyph = glyphs[_font(face).getBestCmap()[ord(char)]]
    left, bottom, right, top = (
        getattr(glyph, side, 0) / em for side in ("xMin", "yMin", "xMax", "yMax")
    )
    return left, bottom, right, top


@cache
def _outlines(face: str) -> tuple[Any, int]:
    font = TTFont(font_file(face), lazy=True)
    return font["glyf"], font["head"].unitsPerEm


@cache
def _in_text_faces() -> frozenset[str]:
    cuts = [frozenset(map(chr, _font(face).getBestCmap())) for face in TEXT_FACES]
    return frozenset.intersection(*cuts) | {"\n", "\t"}


def _text(text: str) -> str:
    known = printable_characters()
    room = 0  # for marks on the last letter
    printed: list[str] = []
    for typed in unicodedata.normalize("NFC", _NO_INK.sub("", text)):
        char = EQUIVALENTS.get(typed, typed)
        category = unicodedata.category(typed)
        if char.isspace():
            printed.append(char if char in "\n\xa0" else " ")
            room = 0
        elif category[0] == "M":
            if room and char in known and not _collide(printed[-1], char):
                printed.append(char)
                room -= 1
            elif printed[-1:] != [UNKNOWN]:  # one box for a letter with its marks
                printed.append(UNKNOWN)
                room = 0
        elif category not in ("Cc", "Cf"):
            printed.append(char if char in known else UNKNOWN)
            room = MAX_MARKS if char in known and category[0] == "L" else 0
    return "".join(printed)


def _collide(before: str, mark: str) -> bool:
    """Whether two combining marks would overlap instead of stacking."""
    place = unicodedata.combining(mark)
    return place == unicodedata.combining(before) and place not in (220, 230)


def _text_before_wording_2(text: str) -> str:
    """Replaces characters that the Tinos font lacks, as version 1 of the templates did."""
    known = _in_text_faces()
    if known.issuperset(text):
        return text
    text = unicodedata.normalize("NFC", text.translate(_PASTED_BEFORE_WORDING_2))
    return "".join(
        char if char in known else UNKNOWN
        for char in text
        if char in known or unicodedata.category(char) not in ("Cc", "Cf", "Mn", "Me")
    )
