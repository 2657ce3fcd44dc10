"""Normalises Vietnamese syllables, ignoring case and the position of the tone mark."""

import re
import unicodedata
from collections.abc import Sequence
from functools import lru_cache

_TONES = "\u0300\u0301\u0303\u0309\u0323"
_AROUND = re.compile(r"^[^\w%]+|[^\w%]+$")


@lru_cache(maxsize=20_000)
def normalise_syllable(syllable: str) -> str:
    """Returns a comparison key that ignores case, punctuation and the tone mark's position."""
    bare = _AROUND.sub("", unicodedata.normalize("NFC", syllable).lower())
    return "".join(sorted(unicodedata.normalize("NFD", bare), key=lambda char: char in _TONES))


def syllables(text: str) -> tuple[str, ...]:
    return tuple(filter(None, map(normalise_syllable, text.split())))


def find_phrase(phrase: Sequence[str], within: Sequence[str]) -> list[int]:
    """Returns every index at which the phrase's syllables occur consecutively."""
    wanted = tuple(phrase)
    firsts = (n for n, syllable in enumerate(within) if wanted and syllable == wanted[0])
    return [n for n in firsts if tuple(within[n : n + len(wanted)]) == wanted]
