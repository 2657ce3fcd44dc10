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
from itertools import pairwise
from typing import Literal, NamedTuple

from server.base.names import canonical_spelling, normalized

LONGEST = 40  # characters of a word that count
_SPACE = "[ \u00a0\u2009\u202f]"
# A token is a number grouped by dots or commas (1.500.000), a number grouped by spaces
# (1 500 000), any other run of digits, or a run of letters with their combining marks.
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
    "minutes",
    "resolution",
    "motion",
    "opinion",
    "task",
    "conclusion",
    "petition",
    "document",
    "addendum",
]


class _Terms(NamedTuple):
    """The two index terms of a word."""

    bare: str  # without diacritics
    exact: str  # with the diacritics as they were written


class _Span(NamedTuple):
    start: int
    stop: int


def strip_diacritics(text: str) -> str:
    """Lower-cases text and strips its diacritics; composed text keeps its length."""
    return "".join(map(_letter, normalized("NFC", text)))


def _letter(char: str) -> str:
    base = unicodedata.normalize("NFD", char)[0].lower()[0]
    return "d" if base in "đðɖ" else base


@lru_cache(maxsize=20_000)  # the language has some seven thousand syllables
def _terms(word: str) -> _Terms:
    if word[0].isdecimal():
        word = re.sub(r"\D", "", word).lstrip("0") or "0"
    bare = "".join(char for char in strip_diacritics(word) if not unicodedata.combining(char))
    return _Terms(_ascii(bare), _ascii(canonical_spelling(word)))


def _ascii(word: str) -> str:
    word = _EITHER_I.sub(r"\1i", word)
    return "w" + "".join(c if c.isascii() and c.isalnum() else f"{ord(c):x}" for c in word)


def _all_terms(text: str) -> list[_Terms]:
    return [_terms(word[:LONGEST]) for word in _WORD.findall(text)]


def index_terms(text: str) -> str:
    """Returns a text's index terms: unaccented words in order, accented ones, number variants."""
    terms = _all_terms(text)
    bare_terms = [term.bare for term in terms]
    accented_terms = dict.fromkeys(term.exact for term in terms if term.exact != term.bare)
    variant_terms = []
    for form in _other_forms(text):
        variant_terms += [_GAP, *_bare_terms(form)]
    return " ".join([*bare_terms, *accented_terms, *variant_terms])


def _bare_terms(text: str) -> Phrase:
    return tuple(term.bare for term in _all_terms(text))


def _other_forms(text: str) -> Iterator[str]:
    """Yields dates as day/month/year, and splits of “20 500 000”, which may be two numbers."""
    yield from map("/".join, _DATE_IN_WORDS.findall(normalized("NFC", text)))
    yield from ("/".join(reversed(date)) for date in _ISO_DATE.findall(text))
    for groups in map(str.split, _WORD.findall(text)):
        for n in range(1, len(groups)):
            yield f"{''.join(groups[:n])}/{''.join(groups[n:])}"


def parse_query(query: str) -> list[Phrase]:
    """Parses a search query into required phrases: single, joined and quoted words."""
    query = normalized("NFC", query)
    quotations = _QUOTES.split(query)[1::2]
    query = _ISO_DATE.sub(r"\3/\2/\1", _DATE_IN_WORDS.sub(r"\1/\2/\3", query))
    phrases: list[Phrase] = [(term.exact,) for term in _all_terms(query)]
    phrases += map(_bare_terms, (*quotations, *_JOINED.findall(query)))
    return [phrase for phrase in dict.fromkeys(phrases) if phrase]


def matches(text: str, phrases: Sequence[Phrase]) -> bool:
    """Returns whether unindexed text contains all phrases, by the search index's rules."""
    words = f" {index_terms(text)} "
    return all(f" {' '.join(phrase)} " in words for phrase in phrases)


def excerpt(text: str, phrases: Sequence[Phrase], limit: int = 320) -> list[str]:
    """Returns the text around the first match, as alternating plain and matching pieces."""
    terms = {phrase[0] for phrase in phrases if len(phrase) == 1}
    hits = [
        _Span(*word.span())
        for word in _WORD.finditer(text)
        if terms.intersection(_terms(word.group()[:LONGEST]))
    ]
    begin, end = _excerpt_window(text, hits[0].start if hits else 0, limit)
    cuts = [begin]  # the positions where plain and matching pieces alternate
    for hit in hits:
        if hit.stop > end:
            break
        if len(cuts) > 1 and text[cuts[-1] : hit.start] == " ":
            cuts[-1] = hit.stop  # neighbouring matches form one piece
        else:
            cuts += [hit.start, hit.stop]
    pieces = [text[start:stop] for start, stop in pairwise([*cuts, end])]
    pieces[0] = ("… " if begin else "") + pieces[0]
    pieces[-1] += " …" if end < len(text) else ""
    return pieces


def _excerpt_window(text: str, first_hit: int, limit: int) -> _Span:
    """Chooses at most `limit` characters, about a quarter of them before the first match.

    Both ends move inwards to a space if there is one, so that no word is cut.
    """
    begin = max(0, min(first_hit - limit // 4, len(text) - limit))
    if begin:
        begin = max(begin, text.find(" ", begin, first_hit) + 1)
    end = begin + limit
    if end < len(text) and (space := text.rfind(" ", end - LONGEST, end)) > 0:
        end = space
    return _Span(begin, end)


@dataclass(frozen=True, slots=True)
class Passage:
    kind: Kind
    text: str
    at: datetime
    name: str = ""  # the speaker or assignee, or a document's kind
    told: bool = True  # known to the whole cell; a note only once it was read in the minutes
