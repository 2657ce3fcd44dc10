"""Passages of the full-text index, and the tokenisation of passages and queries. Pure.

A word typed without diacritics matches all its forms, with đ among those of d. Typed
with diacritics it matches that form alone, wherever the tone mark was put (hoà, hòa)
and with either i (kỷ, kỉ). A number is a token by itself, without leading zeros and
thousands separators. Parts joined by a hyphen or slash, as in 01-NQ/CB and 20/01/2027, must
stand together. A date in figures also matches the same date in words.

Terms are ASCII letters and digits, so that every database tokenises them alike in any
locale, and user input is never query syntax.
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from typing import Literal

from server.base.names import canonical_spelling, normalized

LONGEST = 40  # characters of a word that count
_SPACE = "[ \u00a0\u2009\u202f]"
_WORD = re.compile(
    r"[1-9]\d{0,2}(?:(?:\.\d{3})+|(?:,\d{3}){2,})(?!\d)"
    rf"|(?<![/.,-])[1-9]\d{{0,2}}(?:{_SPACE}\d{{3}}){{1,5}}(?![\d/]|\.\d{{3}})"
    r"|\d+|(?:[^\W\d_][\u0300-\u036f]*)+"
)
_DATE_IN_WORDS = re.compile(r"\b(\d\d?) th[aá]ng (\d\d?),? n[aă]m (\d{4})\b", re.I)
_ISO_DATE = re.compile(r"\b(\d{4})-(\d\d)-(\d\d)\b")
_JOINED = re.compile(r"[\w.]+(?:[-–/][\w.]+)+|\b\d\d?\.\d\d?\.\d{4}\b")
_GAP = "x"  # a term that no query has, so that no phrase reaches across it
_EITHER_I = re.compile(r"^([hklmstv]|qu)y(?![a-z])")  # tay and tai, thúy and thúi are two words
_QUOTES = re.compile('["“”]')

Phrase = tuple[str, ...]  # terms that stand one after the other
Kind = Literal[
    "minutes", "resolution", "motion", "opinion", "task", "conclusion", "petition", "document"
]


def strip_diacritics(text: str) -> str:
    """Lower-cases text and strips its diacritics; composed text keeps its length."""
    return "".join(map(_letter, normalized("NFC", text)))


def _letter(char: str) -> str:
    base = unicodedata.normalize("NFD", char)[0].lower()[0]
    return "d" if base in "đðɖ" else base


@lru_cache(maxsize=20_000)  # the language has some seven thousand syllables
def _terms(word: str) -> tuple[str, str]:
    """Returns a word's two index terms: without diacritics, and as written."""
    if word[0].isdecimal():
        word = re.sub(r"\D", "", word).lstrip("0") or "0"
    bare = "".join(char for char in strip_diacritics(word) if not unicodedata.combining(char))
    return _ascii(bare), _ascii(canonical_spelling(word))


def _ascii(word: str) -> str:
    word = _EITHER_I.sub(r"\1i", word)
    return "w" + "".join(c if c.isascii() and c.isalnum() else f"{ord(c):x}" for c in word)


def _all_terms(text: str) -> list[tuple[str, str]]:
    return [_terms(word[:LONGEST]) for word in _WORD.findall(text)]


def index_terms(text: str) -> str:
    """Returns a text's index terms: unaccented words in order, accented ones, number variants."""
    terms = _all_terms(text)
    marked = dict.fromkeys(written for bare, written in terms if written != bare)
    others = (bare for form in _other_forms(text) for bare in (_GAP, *_bare_terms(form)))
    return " ".join([*(bare for bare, _ in terms), *marked, *others])


def _bare_terms(text: str) -> Phrase:
    return tuple(bare for bare, _ in _all_terms(text))


def _other_forms(text: str) -> Iterator[str]:
    """Yields dates as day/month/year, and splits of “20 500 000”, which may be two numbers."""
    yield from map("/".join, _DATE_IN_WORDS.findall(normalized("NFC", text)))
    yield from ("/".join(reversed(date)) for date in _ISO_DATE.findall(text))
    for groups in map(str.split, _WORD.findall(text)):
        for n in range(1, len(groups)):
            yield f"{''.join(groups[:n])}/{''.join(groups[n:])}"


def parse_query(typed: str) -> list[Phrase]:
    """Parses a search query into required phrases: single, joined and quoted words."""
    typed = normalized("NFC", typed)
    quoted = _QUOTES.split(typed)[1::2]
    typed = _ISO_DATE.sub(r"\3/\2/\1", _DATE_IN_WORDS.sub(r"\1/\2/\3", typed))
    phrases: list[Phrase] = [(written,) for _, written in _all_terms(typed)]
    phrases += map(_bare_terms, (*quoted, *_JOINED.findall(typed)))
    return [phrase for phrase in dict.fromkeys(phrases) if phrase]


def matches(text: str, phrases: Sequence[Phrase]) -> bool:
    """Returns whether unindexed text contains all phrases, by the search index's rules."""
    words = f" {index_terms(text)} "
    return all(f" {' '.join(phrase)} " in words for phrase in phrases)


def excerpt(text: str, phrases: Sequence[Phrase], limit: int = 320) -> list[str]:
    """Returns the text around the first match, as alternating plain and matching pieces."""
    terms = {phrase[0] for phrase in phrases if len(phrase) == 1}
    spans = [m.span() for m in _WORD.finditer(text) if terms & {*_terms(m[0][:LONGEST])}]
    first = spans[0][0] if spans else 0
    begin = max(0, min(first - limit // 4, len(text) - limit))
    if begin:
        begin = max(begin, text.find(" ", begin, first) + 1)
    end = begin + limit
    if end < len(text) and (space := text.rfind(" ", end - LONGEST, end)) > 0:
        end = space
    cuts = [begin]
    for start, stop in (span for span in spans if span[1] <= end):
        if len(cuts) > 1 and text[cuts[-1] : start] == " ":
            cuts[-1] = stop
        else:
            cuts += [start, stop]
    pieces = [text[a:b] for a, b in zip(cuts, [*cuts[1:], end], strict=True)]
    pieces[0] = ("… " if begin else "") + pieces[0]
    pieces[-1] += " …" if end < len(text) else ""
    return pieces


@dataclass(frozen=True, slots=True)
class Passage:
    kind: Kind
    text: str
    at: datetime
    name: str = ""  # the speaker or assignee, or a document's kind
    told: bool = True  # known to the whole cell; a note only once it was read in the minutes
