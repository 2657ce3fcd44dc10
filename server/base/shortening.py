"""Shortens people's text so that the reader sees that it was cut."""

import unicodedata
from collections.abc import Iterable

MARK = "…"


def shorten(text: str, limit: int, keep_end: int = 0) -> str:
    """Truncates text with an ellipsis, keeping up to `keep_end` of its final characters.

    The cut falls between words, unless that would lose more than half of a side.
    """
    if len(text) <= limit:
        return text
    room, start = limit - len(MARK) - keep_end, len(text) - keep_end
    if (space := text.rfind(" ", room // 2, room + 1)) > 0:
        room = space
    while room > 0 and unicodedata.combining(text[room]):
        room -= 1
    if (space := text.find(" ", start - 1, start + keep_end // 2)) > 0:
        start = space
    while start < len(text) and unicodedata.combining(text[start]):
        start += 1
    head, end = text[:room].rstrip(" ,;"), text[start:]
    if len(head + MARK + end) > limit:
        end = end[1:]  # the space before its first word
    return head + MARK + end


def shorten_name(name: str, limit: int) -> str:
    """Shortens a name in the middle, because names of related files differ at the end."""
    return shorten(name, limit, keep_end=limit // 3)


def distinct_name(name: str, taken: Iterable[str], limit: int) -> str:
    """Shortens a name and appends (2), (3) and so on while it is taken, ignoring case."""
    others, unique, number = {other.casefold() for other in taken}, shorten_name(name, limit), 1
    while unique.casefold() in others:
        number += 1
        unique = shorten_name(f"{name} ({number})", limit)
    return unique
