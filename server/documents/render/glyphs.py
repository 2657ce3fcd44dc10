"""Finds the characters that the documents' fonts can print, and substitutes for the others."""

import re
import unicodedata
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from fontTools.ttLib import TTFont

from server.base.texts import wording_before

FONTS = Path(__file__).parent / "fonts"
TEXT_FACES = ("Tinos", "Tinos-Bold", "Tinos-Italic")
SYMBOL_FACE = "ChiboSymbols"
UNKNOWN = "□"
MAX_MARKS = 2  # combining marks on one letter; more would reach into the next line
MARK_GAP = 0.04  # the distance in em between a mark and the letter or mark next to it
MARKED_LETTER = re.compile(r"[^\s\u0300-\u036f][\u0300-\u036f]+")
# Emoji, mapped to the equivalent symbols in the fonts.
EQUIVALENTS = dict(zip("✅❌❎➕➖➗❗❕❓❔⭐⭕⬜⬛", "✔✘☒+−÷!!??★○☐■", strict=True))
# The ranges of code points that are printed in Tinos: Latin, Greek, Cyrillic, punctuation and
# signs. Hebrew is left out because it is written from right to left.
_BLOCKS = ((0x20, 0x52F), (0x1D00, 0x1DBF), (0x1E00, 0x2C7F), (0xA720, 0xA7FF), (0xFFFD, 0xFFFD))
# Glyphs that reach over their neighbours, or that the typesetter builds from two.
_OVERLAPPING = re.compile(r"[\u02de\u0358\u035c-\u0362\u1da0\u1da1\ua720\ua721⅟↚↛↮≉≢≮≯≰≱]")
_NO_INK = re.compile(r"[\ufe00-\ufe0f\u20e3\u034f\U0001f3fb-\U0001f3ff]")  # variants, skin tones
_BULLETS = dict.fromkeys("\uf0b7\uf0a7\uf0d8\uf0a8\uf076\uf02d", "•")
_PASTED_BEFORE_WORDING_2 = str.maketrans(_BULLETS | {"\uf0e0": "→"})
# Unicode's canonical combining classes, which say where a mark is placed.
_CLASS_BELOW = 220
_CLASS_ABOVE = 230
_CLASS_ABOVE_RIGHT = 232


class _Bounds(NamedTuple):
    """A glyph's bounding box in em."""

    left: float
    bottom: float
    right: float
    top: float


def printable(value: Any) -> Any:
    """Replaces characters that the fonts lack with □ in all strings of a nested value."""
    match value:
        case str():
            # Before wording 2, only the characters of the Tinos font could be printed.
            return _text_before_wording_2(value) if wording_before(2) else _printable_text(value)
        case dict():
            return {key: printable(member) for key, member in value.items()}
        case list() | tuple():
            return [printable(member) for member in value]
        case _:
            return value


def font_file(face: str) -> Path:
    return FONTS / (f"{face}.ttf" if "-" in face else f"{face}-Regular.ttf")


@cache
def printable_characters() -> frozenset[str]:
    """Returns the characters that the fonts can print; combining marks need a base letter."""
    symbols = _characters(SYMBOL_FACE)
    return frozenset(filter(_prints_correctly, _text_face_characters() | symbols))


def _prints_correctly(char: str) -> bool:
    """Whether a character that one of the fonts has may be used in a document."""
    is_in_allowed_block = any(first <= ord(char) <= last for first, last in _BLOCKS)
    if char in _text_face_characters() and not is_in_allowed_block:
        return False
    is_control_or_mark = unicodedata.category(char).startswith(("C", "M"))
    if is_control_or_mark and not is_mark(char):
        return False
    if not unicodedata.is_normalized("NFC", char):
        return False
    return not _NO_INK.match(char) and not _OVERLAPPING.match(char)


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
        rise = 0.0
        if unicodedata.combining(mark) in (_CLASS_ABOVE, _CLASS_ABOVE_RIGHT):
            rise = top + MARK_GAP - mark_bottom
        elif mark_top < 0:
            rise = min(bottom, 0) - MARK_GAP - mark_top
        top = max(top, mark_top + rise)
        bottom = min(bottom, mark_bottom + rise)
        centring_shift = (left + right - mark_left - mark_right) / 2
        offsets.append((centring_shift, rise))
    return offsets


def _characters(face: str) -> frozenset[str]:
    """Reads which characters a font has. It keeps neither the file nor the parsed tables."""
    with TTFont(font_file(face), lazy=True) as font:
        return frozenset(map(chr, font.getBestCmap()))


@cache
def _font(face: str) -> Any:
    font = TTFont(font_file(face), lazy=True)
    font.getBestCmap()  # parsed before other threads get the font
    return font


@cache
def _bounds(face: str, char: str) -> _Bounds:
    glyphs, units_per_em = _outlines(face)
    glyph = glyphs[_font(face).getBestCmap()[ord(char)]]
    left, bottom, right, top = (
        getattr(glyph, side, 0) / units_per_em for side in ("xMin", "yMin", "xMax", "yMax")
    )
    return _Bounds(left, bottom, right, top)


@cache
def _outlines(face: str) -> tuple[Any, int]:
    font = TTFont(font_file(face), lazy=True)
    return font["glyf"], font["head"].unitsPerEm


@cache
def _text_face_characters() -> frozenset[str]:
    characters_by_face = [_characters(face) for face in TEXT_FACES]
    return frozenset.intersection(*characters_by_face) | {"\n", "\t"}


@cache
def _plain_characters() -> frozenset[str]:
    """The characters that are printed as they are, whatever stands beside them."""
    signs = {char for char in printable_characters() if not (is_mark(char) or char.isspace())}
    return frozenset(signs.difference(EQUIVALENTS).union(" \n"))


def _printable_text(text: str) -> str:
    is_plain = _plain_characters().issuperset(text) and unicodedata.is_normalized("NFC", text)
    return text if is_plain else _substituted(text)


def _substituted(text: str) -> str:
    """Drops invisible characters and replaces those that cannot be printed with a box."""
    font_characters = printable_characters()
    marks_left = 0  # how many more combining marks the last letter can take
    output: list[str] = []
    for typed_char in unicodedata.normalize("NFC", _NO_INK.sub("", text)):
        char = EQUIVALENTS.get(typed_char, typed_char)
        category = unicodedata.category(typed_char)
        if char.isspace():
            output.append(char if char in "\n\xa0" else " ")
            marks_left = 0
        elif category[0] == "M":
            if marks_left and char in font_characters and not _marks_collide(output[-1], char):
                output.append(char)
                marks_left -= 1
            elif output[-1:] != [UNKNOWN]:  # one box for a letter with its marks
                output.append(UNKNOWN)
                marks_left = 0
        elif category not in ("Cc", "Cf"):
            output.append(char if char in font_characters else UNKNOWN)
            marks_left = MAX_MARKS if char in font_characters and category[0] == "L" else 0
    return "".join(output)


def _marks_collide(previous_char: str, mark: str) -> bool:
    """Whether two combining marks would overlap instead of stacking."""
    place = unicodedata.combining(mark)
    return place == unicodedata.combining(previous_char) and place not in (
        _CLASS_BELOW,
        _CLASS_ABOVE,
    )


def _text_before_wording_2(text: str) -> str:
    """Replaces characters that the Tinos font lacks, as version 1 of the templates did."""
    font_characters = _text_face_characters()
    if font_characters.issuperset(text):
        return text
    text = unicodedata.normalize("NFC", text.translate(_PASTED_BEFORE_WORDING_2))
    return "".join(
        char if char in font_characters else UNKNOWN
        for char in text
        if char in font_characters or unicodedata.category(char) not in ("Cc", "Cf", "Mn", "Me")
    )
