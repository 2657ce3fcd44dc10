"""The server's sentences, looked up by code in the features' `texts.toml` files.

A sentence's value is always Vietnamese; `voting.translatable` gives its English.

Sentences of a session's documents are versioned. `table.key` is the current text, and
`table.wordingN.key` is the text up to and including version N. `untimed.table.key` is the same
sentence without its clock time.
"""

import re
import tomllib
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from pathlib import Path
from typing import Any

from signaling.shared.files import exists
from voting.stored_english import Template, recognise
from voting.translatable import Translatable, choose_plurals, english_params

_STOPS = (".", "!", "?", "…")
_SUPERSEDED = re.compile(r"(.+)\.wording(\d+)\.([^.]+)")
_wording: ContextVar[int | None] = ContextVar("wording", default=None)
_is_untimed: ContextVar[bool] = ContextVar("is_untimed", default=False)


class UnknownText(KeyError):
    """No sentence has this code, or a parameter of it was not given."""


def say(code: str, /, **params: Any) -> str:
    """Formats the Vietnamese message for `code`, e.g. `say("refused.no_quorum", missing=2)`.

    No full stop is added after a parameter that already ends in one.
    """
    try:
        text = fill(template(code), params)
    except (KeyError, IndexError) as error:
        raise UnknownText(f"{code}: {error}") from None

    def english() -> str:
        try:
            return fill(choose_plurals(english_catalogue()[code], params), english_params(params))
        except KeyError:  # a sentence of the record, or of an earlier wording
            return text

    return Translatable.of(text, english)


def stored_text(text: str, *prefixes: str, nested: Collection[str] = ()) -> str:
    """Makes a stored result of `say` translatable again, given how its code may begin."""
    return recognise(text, lambda: templates(*prefixes), nested)


@cache
def templates(*prefixes: str) -> list[Template]:
    english = english_catalogue().items()
    return [(catalogue()[code], text) for code, text in english if code.startswith(prefixes)]


def fill(text: str, params: Mapping[str, Any]) -> str:
    """Formats a template as `say` does. Raises KeyError for a missing parameter."""
    for name, value in params.items():
        if isinstance(value, str) and has_stop(value):
            text = text.replace(f"{{{name}}}.", f"{{{name}}}")
    return text.format(**params)


def has_stop(words: str) -> bool:
    """Returns whether text ends in punctuation, so that no full stop should follow.

    Typed punctuation is never replaced: verifiers look for the logged words in the documents.
    """
    # Wording 2 added more marks, and a stop that stands before a closing quotation mark.
    if wording_before(2):
        return words.endswith(_STOPS)
    return words.endswith((";", ":", ",", "|")) or words.rstrip('”"').endswith(_STOPS)


@contextmanager
def in_wording(version: int) -> Iterator[None]:
    """Selects the version of the documents' text templates that `say` uses within the block.

    If blocks are nested, the outermost wins, so that a verifier can override the version that the
    document's writer selects.
    """
    enclosing = _wording.get()
    token = _wording.set(version if enclosing is None else enclosing)
    try:
        yield
    finally:
        _wording.reset(token)


def wording_before(version: int) -> bool:
    """Returns whether the active version of the documents' texts is older than `version`."""
    chosen = _wording.get()
    return chosen is not None and chosen < version


@contextmanager
def without_clock() -> Iterator[None]:
    """Makes `say` use a sentence's `untimed` form within the block, if it has one."""
    token = _is_untimed.set(True)
    try:
        yield
    finally:
        _is_untimed.reset(token)


def template(code: str) -> str:
    """Returns the message template for `code` in the active wording. Raises KeyError."""
    if _is_untimed.get() and f"untimed.{code}" in catalogue():
        code = f"untimed.{code}"
    if (chosen := _wording.get()) is not None:
        for last_version, text in _superseded().get(code, ()):
            if chosen <= last_version:
                return text
    return catalogue()[code]


@cache
def _superseded() -> dict[str, list[tuple[int, str]]]:
    """Maps each message code to its earlier texts and their last versions, oldest first."""
    earlier: dict[str, list[tuple[int, str]]] = {}
    for code, text in catalogue().items():
        if parts := _SUPERSEDED.fullmatch(code):
            table, version, key = parts.groups()
            earlier.setdefault(f"{table}.{key}", []).append((int(version), text))
    return {code: sorted(texts) for code, texts in earlier.items()}


def text_files() -> list[Path]:
    patterns = "*/texts.toml", "*/*/texts.toml", "*/*/*/texts.toml", "*/texts/*.toml"
    return sorted(file for pattern in patterns for file in Path(__file__).parents[1].glob(pattern))


def english_file(file: Path) -> Path:
    """Returns where the English of one of `text_files` is, unless it serves only the record."""
    if file.parent.name == "texts":
        return file.parent / "en" / file.name
    return file.with_suffix(".en.toml")


@cache
def catalogue() -> dict[str, str]:
    """Loads all messages by `table.key`. Raises ValueError if two files disagree on one."""
    return _load(text_files())


@cache
def english_catalogue() -> dict[str, str]:
    return _load(file for file in map(english_file, text_files()) if exists(file))


def _load(files: Iterable[Path]) -> dict[str, str]:
    texts: dict[str, str] = {}
    for file in files:
        for code, text in _flat(tomllib.loads(file.read_text("utf-8"))):
            if texts.get(code, text) != text:
                raise ValueError(f"{file}: {code} says something else in another file")
            texts[code] = text
    return texts


def _flat(table: dict[str, Any], prefix: str = "") -> list[tuple[str, str]]:
    texts: list[tuple[str, str]] = []
    for key, value in table.items():
        if isinstance(value, dict):
            texts += _flat(value, f"{prefix}{key}.")
        else:
            texts.append((prefix + key, str(value)))
    return texts
