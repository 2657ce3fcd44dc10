"""Shared phrasing of minutes and reports: people's names, titles, and parts of a draft."""

from collections.abc import Iterable

from server.base.texts import say


def text(key: str, **params: object) -> str:
    return say(f"reports.minutes.{key}", **params)


def comrade(name: str, title: str = "") -> str:
    if title:
        return say("reports.comrade_titled", name=name, title=title)
    return say("reports.comrade", name=name)


def names(people: Iterable[str]) -> str:
    return "; ".join(people)


def quoted(words: str) -> str:
    """Strips trailing full stops and spaces from text that will stand in quotation marks."""
    return words.rstrip(". ")
