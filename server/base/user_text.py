"""Normalisation of text that users enter, much of which is pasted from Word."""

import re
import unicodedata
from typing import Annotated

from pydantic import AfterValidator

from server.base.names import normalized

# A list's own mark, in the symbol fonts that Word takes it from.
_SYMBOL_BULLET = re.compile(r"^\s*[\ue000-\uf8ff]\s*")
# "2.", "3)", "II.", "a)" or a bullet before the words. A year, a decimal or an initial is none.
_NUMBER = re.compile(
    r"(?:\d{1,2}(?:\.\d{1,2})*[.)]|[IVX]{1,5}[.)](?!\s+\w\.)|[a-zđ]\)|[-–—•*+·▪])\s+(?=\S)"
)
_BLANK_LINES = re.compile(r"\n{3,}")


def one_line(text: str) -> str:
    """Composed Unicode, single spaces, no control characters, and nothing hidden within a word:
    a soft hyphen would part it wherever it is shown."""
    plain = "".join(_visible_char(char) for char in text)
    return " ".join(normalized("NFC", plain).split())


def paragraphs(text: str) -> str:
    """Applies `one_line` to each line and keeps the line breaks."""
    lines = [one_line(_SYMBOL_BULLET.sub("- ", line)) for line in text.splitlines()]
    return _BLANK_LINES.sub("\n\n", "\n".join(lines)).strip()


def without_number(title: str) -> str:
    """A heading without the number it had where it was copied: ours is put before it."""
    return _NUMBER.sub("", title, count=1) if _NUMBER.match(title) else title


def _visible_char(char: str) -> str:
    category = unicodedata.category(char)
    return "" if category == "Cf" else " " if category[0] == "C" else char


OneLine = Annotated[str, AfterValidator(one_line)]
Paragraphs = Annotated[str, AfterValidator(paragraphs)]
