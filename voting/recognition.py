"""Finds the English of a generated sentence that was stored or received as plain Vietnamese."""

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from functools import cache

from voting.translatable import Translatable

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
    for end in (r"(?: |\Z)", r"\Z"):  # the second finds a parameter that holds a full stop
        sentences, rest = [], text
        while rest and (first := _first_sentence(rest, templates, nested, end)):
            sentence, rest = first
            sentences.append(sentence)
        if not rest:
            return " ".join(sentences)
    return text


def _first_sentence(
    text: str, templates: Sequence[Template], nested: Collection[str], end: str
) -> tuple[str, str] | None:
    """Returns its English and the rest. The shortest match wins, then the most literal one."""
    matches = [(m, vi, en) for vi, en in templates if (m := _pattern(vi, end).match(text))]
    if not matches:
        return None
    match, vi, en = min(matches, key=lambda row: (row[0].end(), len("".join(row[0].groups()))))
    params = {
        name: _english(value, templates, ()) if name in nested else value
        for name, value in zip(_PARAMETER.findall(vi), match.groups(), strict=True)
    }
    return _PARAMETER.sub(lambda field: params[field[1]], en), text[match.end() :]


@cache
def _pattern(template: str, end: str) -> re.Pattern[str]:
    """Its groups are atomic, so that matching takes linear time."""
    literals = [re.escape(literal) for literal in _PARAMETER.split(template)[::2]]
    literals[-1] += end
    return re.compile(literals[0] + "".join(f"(?>(.*?){after})" for after in literals[1:]), re.S)
