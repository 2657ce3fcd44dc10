"""Vietnamese strings that also know their English.

The value is always Vietnamese, so nothing that is stored, signed or sent depends on a reader.
Only `translate`, called where text leaves for one reader, gives the English.
"""

import re
from collections.abc import Callable, Iterable, Mapping
from typing import Literal, Self

Language = Literal["vi", "en"]

_PLURAL = re.compile(r"\{(\w+)\|([^{|}]*)\|([^{|}]*)\}")


class Translatable(str):
    __slots__ = ("_english",)
    _english: Callable[[], str]

    @classmethod
    def of(cls, vietnamese: str, english: Callable[[], str]) -> Self:
        """`english` is called only when the text is translated."""
        text = cls(vietnamese)
        text._english = english
        return text

    @property
    def english(self) -> str:
        return self._english()

    def __reduce__(self) -> tuple[type[str], tuple[str]]:
        return str, (str(self),)  # another process gets only the Vietnamese

    def __copy__(self) -> Self:
        return self

    def __deepcopy__(self, _memo: object) -> Self:
        return self


def translate(text: str, language: Language) -> str:
    """Returns a text in a reader's language, and a plain string, such as typed text, as it is."""
    return text.english if language == "en" and isinstance(text, Translatable) else text


def english_params(params: Mapping[str, object]) -> dict[str, object]:
    return {name: v.english if isinstance(v, Translatable) else v for name, v in params.items()}


def choose_plurals(template: str, params: Mapping[str, object]) -> str:
    """Replaces each `{n|day|days}` of an English template by the form that fits the parameter `n`.

    The count may be a number or its digits. Raises KeyError for a missing parameter.
    """

    def form(choice: re.Match[str]) -> str:
        name, singular, plural = choice.groups()
        return singular if str(params[name]) == "1" else plural

    return _PLURAL.sub(form, template)


def join(parts: Iterable[str], separator: str = " ") -> str:
    """Joins the parts that are not empty. Unlike `str.join`, it keeps them translatable."""
    kept = [part for part in parts if part]
    return Translatable.of(
        separator.join(kept),
        lambda: translate(separator, "en").join(translate(part, "en") for part in kept),
    )


def transform(text: str, change: Callable[[str], str]) -> str:
    """Applies a function such as `str.capitalize` to a text, and keeps it translatable."""
    return Translatable.of(change(text), lambda: change(translate(text, "en")))


def with_english(vietnamese: str, english: str) -> str:
    """Pairs Vietnamese words with English ones, or with the English of a translatable text."""
    return Translatable.of(vietnamese, lambda: translate(english, "en"))
