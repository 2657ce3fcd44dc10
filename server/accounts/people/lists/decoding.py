"""Detects and decodes the encodings of Windows, spreadsheets and old programs."""

import codecs
import re
from collections.abc import Iterable
from functools import cache

from server.accounts.people.lists.legacy_fonts import detect_font
from server.accounts.people.lists.syllables import is_syllable
from server.base.names import normalized

_MARKS = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)
# The first byte of a Vietnamese letter in UTF-8, as Western or Vietnamese Windows shows it, and a
# second one that stands in no Vietnamese word.
_MISREAD = re.compile("(?:á[º»]|[ÃÄÆĂ][\u0080-\u00bf\u0152-\u0192\u02c6-\u2122\ufffd])")
_WORD = re.compile(r"[^\W\d_]+")


def decode(data: bytes) -> tuple[str, bool]:
    """Decodes a file. Returns the text and whether the encoding was guessed and needs review."""
    for mark, encoding in _MARKS:
        if data.startswith(mark):
            return data[len(mark) :].decode(encoding, "replace"), False
    if encoding := _unmarked_utf16(data):
        return data.decode(encoding, "replace"), False
    try:
        return data.decode("utf-8"), False
    except UnicodeDecodeError:
        vietnamese, western = (_decode_code_page(data, page) for page in ("cp1258", "cp1252"))
        # Legacy font text decodes as Western letters and is converted later, cell by cell.
        old = detect_font(western.splitlines()) is not None and _count_garbled(vietnamese) > 0
        return (western, False) if old else (vietnamese, True)


def fix_mojibake(text: str) -> str:
    """Repairs UTF-8 that a program misread as its own code page and saved again."""
    if not _MISREAD.search(text):
        return text
    for page in ("cp1252", "cp1258", "latin-1"):
        try:
            return _page_bytes(text, page).decode("utf-8").removeprefix("\ufeff")
        except UnicodeError:
            continue
    return text


def is_lossy(texts: Iterable[str]) -> bool:
    """Returns whether saving the file replaced letters with "?" or U+FFFD."""
    return any("\ufffd" in text or re.search(r"\?[^\W\d_]", text) for text in texts)


def _unmarked_utf16(data: bytes) -> str:
    """Detects UTF-16 without a BOM by its many zero bytes. Returns the encoding, or ""."""
    head = data[:2000]
    even_zero_bytes = head[0::2].count(0)
    odd_zero_bytes = head[1::2].count(0)
    if max(even_zero_bytes, odd_zero_bytes) * 4 < len(head):
        return ""
    return "utf-16-le" if odd_zero_bytes > even_zero_bytes else "utf-16-be"


def _decode_code_page(data: bytes, page: str) -> str:
    """Decodes a code page like Windows, which maps undefined bytes to control characters."""
    characters = _characters(page)
    return normalized("NFC", "".join(characters[byte] for byte in data))


@cache
def _characters(page: str) -> list[str]:
    return [bytes([n]).decode(page, "ignore") or chr(n) for n in range(256)]


@cache
def _bytes_of(page: str) -> dict[str, int]:
    return {char: byte for byte, char in enumerate(_characters(page))}


def _page_bytes(text: str, page: str) -> bytes:
    """Encodes the text in a code page. Raises UnicodeError for a character that it lacks."""
    page_bytes = _bytes_of(page)
    try:
        return bytes(page_bytes[char] for char in text)
    except KeyError as error:
        raise UnicodeError(str(error)) from None


def _count_garbled(text: str) -> int:
    words = _WORD.findall(text[:50_000])
    return sum(1 for word in words if not word.isascii() and not is_syllable(word))
