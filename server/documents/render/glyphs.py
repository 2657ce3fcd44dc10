"""Replaces characters that the documents' font lacks, so that any input renders."""

import unicodedata
from functools import cache
from pathlib import Path
from typing import Any

from fontTools.ttLib import TTFont

FONTS = Path(__file__).parent / "fonts"
UNKNOWN = "□"
# Bullets and arrows as Word pastes them: Wingdings and Symbol, in no alphabet.
_BULLETS = dict.fromkeys("\uf0b7\uf0a7\uf0d8\uf0a8\uf076\uf02d", "•")
_PASTED = str.maketrans(_BULLETS | {"\uf0e0": "→"})


def printable(value: Any) -> Any:
    """The same data, whose texts have a □ for each letter or picture that the face lacks."""
    match value:
        case str():
            return _text(value)
        case dict():
            return {key: printable(one) for key, one in value.items()}
        case list() | tuple():
            return [printable(one) for one in value]
        case _:
            return value


@cache
def _supported_codepoints() -> frozenset[int]:
    """What every cut of the face has."""
    cuts = [frozenset(TTFont(path, lazy=True).getBestCmap()) for path in FONTS.glob("*.ttf")]
    return frozenset.intersection(*cuts) | {ord("\n"), ord("\t")}


def _text(text: str) -> str:
    known = _supported_codepoints()
    if all(ord(letter) in known for letter in text):
        return text
    text = unicodedata.normalize("NFC", text.translate(_PASTED))
    return "".join(letter if ord(letter) in known else _instead(letter) for letter in text)


def _instead(letter: str) -> str:
    # Marks and joiners change the letter before them, which is there already.
    invisible = unicodedata.category(letter) in ("Cc", "Cf", "Mn", "Me")
    return "" if invisible else UNKNOWN
