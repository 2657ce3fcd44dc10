"""Prints a command's output in the operator's language."""

import os
import sys
from collections.abc import Mapping

from server.base.texts import say
from voting.translatable import Language, translate

SETTING = "CHIBO_LANG"
_LANGUAGES: Mapping[str, Language] = {"vi": "vi", "en": "en"}


class UnknownLanguage(Exception):
    """`CHIBO_LANG` names no language that chibo has."""


def require_known_language(env: Mapping[str, str]) -> None:
    if (value := env.get(SETTING, "").strip()) and not _chosen(env):
        sentence = say("command.unknown_language", value=repr(value))
        raise UnknownLanguage(str(translate(sentence, help_language())))


def _chosen(env: Mapping[str, str]) -> Language | None:
    return _LANGUAGES.get(env.get(SETTING, "").strip().lower())


def output_language() -> Language:
    """The locale does not decide this, because programs may read the output."""
    return _chosen(os.environ) or "vi"


def help_language() -> Language:
    """Without `CHIBO_LANG`, the locale of messages decides, in the order that POSIX gives."""
    locale = next(filter(None, map(os.environ.get, ("LC_ALL", "LC_MESSAGES", "LANG"))), "")
    is_vietnamese = locale[:3].rstrip("_.@-") == "vi"
    return _chosen(os.environ) or ("vi" if is_vietnamese else "en")


def for_operator(text: str) -> str:
    """Translates text that is about to be printed. The result must not be stored or sent."""
    return translate(text, output_language())


def show(text: str, *, end: str = "\n", flush: bool = False) -> None:
    print(for_operator(text), end=end, flush=flush)


def show_error(text: str) -> None:
    print(f"chibo: {for_operator(text)}", file=sys.stderr)
