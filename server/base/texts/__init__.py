"""Every Vietnamese sentence the server says, by code; one TOML file per area beside this."""

import tomllib
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from pathlib import Path
from typing import Any

_STOPS = (".", "!", "?", "…")
_formerly: ContextVar[bool] = ContextVar("formerly", default=False)


class UnknownText(KeyError):
    """No sentence has this code, or a parameter of it was not given."""


def say(code: str, /, **params: Any) -> str:
    """The sentence for `code`, e.g. `say("refused.no_quorum", missing=2)`.

    A parameter that ends a sentence itself, as what somebody typed may, gets no second stop.
    """
    try:
        text = catalogue()[code]
        if _formerly.get():
            table, _, key = code.rpartition(".")
            text = catalogue().get(f"{table}.former.{key}", text)
        for name, value in params.items():
            if isinstance(value, str) and value.endswith(_STOPS):
                text = text.replace(f"{{{name}}}.", f"{{{name}}}")
        return text.format(**params)
    except (KeyError, IndexError) as error:
        raise UnknownText(f"{code}: {error}") from None


def uses_former_wording() -> bool:
    return _formerly.get()


@contextmanager
def former_wording() -> Iterator[None]:
    """Within it sentences are worded as the released version before did: `table.former.key`."""
    token = _formerly.set(True)
    try:
        yield
    finally:
        _formerly.reset(token)


@cache
def catalogue() -> dict[str, str]:
    """All sentences, `table.key` flattened. Raises ValueError when two files differ."""
    texts: dict[str, str] = {}
    for file in sorted(Path(__file__).parent.glob("*.toml")):
        for code, text in _flat(tomllib.loads(file.read_text("utf-8"))):
            if texts.get(code, text) != text:
                raise ValueError(f"{file.name}: {code} says something else in another file")
            texts[code] = text
    return texts


def _flat(table: dict[str, Any], prefix: str = "") -> list[tuple[str, str]]:
    found: list[tuple[str, str]] = []
    for key, value in table.items():
        if isinstance(value, dict):
            found += _flat(value, f"{prefix}{key}.")
        else:
            found.append((prefix + key, str(value)))
    return found
