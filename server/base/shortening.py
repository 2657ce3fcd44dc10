"""Shortens people's text so that the reader sees that it was cut."""

import unicodedata
from collections.abc import Iterable

MARK = "…"


def shorten(text: str, most: int, keep_end: int = 0) -> str:
    """At most `most` characters, with a mark at the cut and up to `keep_end` of them after it.

    The cut falls between words, unless that would lose more than half of a side.
    """
    if len(text) <= most:
        return text
    room, start = most - len(MARK) - keep_end, len(text) - keep_end
    if (space := text.rfind(" ", room // 2, room + 1)) > 0:
        room = space
    while room > 0 and unicodedata.combining(text[room]):
        room -= 1
    if (space := text.find(" ", start - 1, start + keep_end // 2)) > 0:
        start = space
    while start < len(text) and unicodedata.combining(text[start]):
        start += 1
    head, end = text[:room].rstrip(" ,;"), text[start:]
    if len(head + MARK + end) > most:
        end = end[1:]  # the space before its first word
    return head + MARK + end


def shorten_name(name: str, most: int) -> str:
    """Keeps the end too, because that is where the names of related files differ."""
    return shorten(name, most, keep_end=most // 3)


def distinct_name(name: str, taken: Iterable[str], most: int) -> str:
    """The shortened name, followed by (2), (3) and so on if it is taken in any letter case."""
    others, found, number = {one.casefold() for one in taken}, shorten_name(name, most), 1
    while found.casefold() in others:
        number += 1
        found = shorten_name(f"{name} ({number})", most)
    return found
