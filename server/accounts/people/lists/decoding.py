"""Turns the bytes of a list into text, and repairs text that another program misread.

The libraries are imported on first use, since most processes never read a list.
"""

import re
from collections.abc import Iterable

from server.accounts.people.lists.legacy_fonts import is_in_legacy_font
from server.base.names import normalized

_CODE_PAGE = "cp1258"  # of Vietnamese Windows
_ENCODINGS = ["utf_8", "utf_16", "utf_16_le", "utf_16_be", "utf_32", _CODE_PAGE]
_ANY_CHAOS = 100.0  # text in a legacy font looks like noise, and must not be rejected for it
_DAMAGED = re.compile(
    r"\ufffd|\?[^\W\d_]"
    # Misread Vietnamese letters that ftfy overlooks in a short text:
    r"|á[º»]|Æ|[ÃĂÄÅ][\x80-\x9f\xa1-\xbfƒˆŠšŒ‘’‚]|[a-z]Ă(?![a-z])"
)
_HAN_OR_HANGUL = re.compile(r"[\u3400-\ud7ff]")


def decode(data: bytes) -> tuple[str, bool]:
    """Returns a file's text, and whether a person must review it. Raises UnicodeError."""
    from charset_normalizer import from_bytes

    matches = from_bytes(
        data, cp_isolation=_ENCODINGS, threshold=_ANY_CHAOS, preemptive_behaviour=False
    )
    # Matches are ranked by how much they resemble a language, which TCVN3 saved as UTF-8 does not.
    match = max(matches, key=lambda candidate: candidate.encoding == "utf_8", default=None)
    if match is None:
        raise UnicodeError
    if match.encoding != _CODE_PAGE:
        return str(match), False
    vietnamese = normalized("NFC", str(match))
    western = data.decode("cp1252", "replace")
    # Text in a legacy font is converted later, cell by cell.
    return (western, False) if is_in_legacy_font(western, vietnamese) else (vietnamese, True)


def fix_mojibake(text: str) -> str:
    """Repairs UTF-8 that a program misread as its own code page and saved again."""
    import ftfy

    if text.isascii():
        return text
    # Partial repairs would change letters of a legacy font, or hide that letters were lost.
    repaired = ftfy.fix_encoding(
        text, decode_inconsistent_utf8=False, replace_lossy_sequences=False, restore_byte_a0=False
    )
    return repaired.removeprefix("\ufeff")


def is_lossy(texts: Iterable[str]) -> bool:
    """Returns whether letters were replaced with "?" or U+FFFD, or misread beyond repair."""
    return any(map(_DAMAGED.search, texts))


def is_undecoded(texts: Iterable[str]) -> bool:
    """Returns whether texts without a header are damaged, or are 8-bit text taken for UTF-16."""
    return any(_DAMAGED.search(text) or _HAN_OR_HANGUL.search(text) for text in texts)
