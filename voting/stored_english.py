"""Finds the English of a generated sentence that was stored or received as plain Vietnamese."""

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from functools import cache

from voting.translatable import Translatable, choose_plurals

Template = tuple[str, str]  # Vietnamese and English, with the same {parameters}

_PARAMETER = re.compile(r"\{(\w+)[^}]*\}")
_MAX_LENGTH = 2000  # bounds the work on a peer's text


def recognise(
    text: str, templates: Callable[[], Iterable[Template]], nested: Collection[str] = ()
) -> str:
    """Makes a text translatable if it is one of the templates filled in, or several in a row.

    Parameters keep their words, except the `nested` ones, which are generated too. Any other text,
    such as another release's, stays Vietnamese. Never pass what somebody typed.
    """
    if isinstance(text, Translatable) or not 0 < len(text) <= _MAX_LENGTH:
        return text
    return Translatable.of(
        text, lambda: _english(text, [(vi, en) for vi, en in templates() if vi != en], nested)
    )


def _english(text: str, templates: Sequence[Template], nested: Collection[str]) -> str:
    """Of the readings as several sentences and as one, takes that with the shorter parameters."""
    readings = []
    for end in (r"(?: |\Z)", r"\Z"):
        sentences = []
        rest = text
        untranslated = 0
        while rest and (first := _first_sentence(rest, templates, nested, end)):
            sentence, match = first
            sentences.append(sentence)
            rest = rest[match.end() :]
            untranslated = untranslated + _parameter_length(match)
        if not rest:
            readings.append((untranslated, len(sentences), " ".join(sentences)))
    return min(readings)[2] if readings else text


def _parameter_length(match: re.Match[str]) -> int:
    return len("".join(match.groups()))


def _first_sentence(
    text: str, templates: Sequence[Template], nested: Collection[str], end: str
) -> tuple[str, re.Match[str]] | None:
    """Returns the first sentence's English and match: the shortest, then the most literal."""
    matches = [(m, vi, en) for vi, en in templates if (m := _pattern(vi, end).match(text))]
    if not matches:
        return None
    match, vi, en = min(matches, key=lambda row: (row[0].end(), _parameter_length(row[0])))
    params = {
        name: _english(value, templates, ()) if name in nested else value
        for name, value in zip(_PARAMETER.findall(vi), match.groups(), strict=True)
    }
    return _PARAMETER.sub(lambda field: params[field[1]], choose_plurals(en, params)), match


@cache
def _pattern(template: str, end: str) -> re.Pattern[str]:
    """Compiles a template with atomic groups, so that matching takes linear time."""
    literals = [re.escape(literal) for literal in _PARAMETER.split(template)[::2]]
    # A final parameter may be typed, so only a full stop separates it from another sentence.
    literals[-1] += end if literals[-1] else rf"(?:(?<=\.){end}|\Z)"
    return re.compile(literals[0] + "".join(f"(?>(.*?){after})" for after in literals[1:]), re.S)
