"""The table of all findings: each one's question, its weight, and its words in two languages.

The key `chain.bad_hash` is the row `[bad_hash]` of `chain.toml`. Values at the top of a file are
the defaults of its rows. A row without a weight is only a phrase for other rows.
"""

import tomllib
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Literal

from voting.translatable import Translatable, choose_plurals, english_params

Question = Literal["lawful", "intact", "witnesses"]
Level = Literal["ok", "note", "unchecked", "erased", "broken"]
Tone = Literal["good", "info", "open", "doubt", "bad"]
Part = Literal["", "log", "recording", "documents"]
Affects = Literal["", "result", "procedure", "evidence"]
# Each weight's level, which decides the exit code, and its tone, which colours the answer.
WEIGHTS: Mapping[str, tuple[Level, Tone]] = {
    "ok": ("ok", "good"),
    "note": ("note", "info"),  # a technical detail
    "point": ("note", "info"),  # an event that the officer's list shows
    "pending": ("unchecked", "open"),  # will be settled by something that is under way
    "unchecked": ("unchecked", "open"),
    "erased": ("erased", "open"),
    "doubt": ("note", "doubt"),
    "broken": ("broken", "bad"),
}
_STOPS = (".", "!", "?", "…")


@dataclass(frozen=True, slots=True)
class Row:
    vi: str
    en: str
    weight: str = ""
    question: Question = "intact"
    part: Part = ""  # what was checked
    affects: Affects = ""  # what it could change, if that does not follow from question and weight
    replaces: str = ""  # the key of a finding that states the same with less knowledge
    when_overdue: str = ""  # the key of what a pending finding becomes after the longest wait
    needs_whole_cell: bool = False  # it tells of other sessions, so not every reader sees it
    code: str = ""  # the `code` of the API, where several rows share one
    level: Level | None = None  # where the exit code does not follow from the weight


class Text(Translatable):
    """A row's words, with the key and parameters that gave them."""

    key: str
    params: Mapping[str, str | int]


def keys() -> list[str]:
    files = sorted(file.stem for file in Path(__file__).parent.glob("*.toml"))
    return [f"{file}.{name}" for file in files for name in _rows(file)]


def row_of(key: str) -> Row:
    file, _, name = key.partition(".")
    return _rows(file)[name]


@cache
def _rows(file: str) -> dict[str, Row]:
    table = tomllib.loads(Path(__file__).with_name(f"{file}.toml").read_text("utf-8"))
    defaults = {name: value for name, value in table.items() if not isinstance(value, dict)}
    return {name: Row(**defaults | row) for name, row in table.items() if name not in defaults}


def phrase(key: str, /, **params: object) -> Text:
    """Fills a row's words. A translatable parameter is translated along with them."""
    row = row_of(key)

    def english() -> str:
        return _fill(choose_plurals(row.en, params), english_params(params))

    text = Text.of(_fill(row.vi, params), english)
    text.key = key
    text.params = {name: v if type(v) is int else str(v) for name, v in params.items()}
    return text


def templates(file: str) -> list[tuple[str, str]]:
    return [(row.vi, row.en) for row in _rows(file).values()]


def _fill(template: str, params: Mapping[str, object]) -> str:
    for name, value in params.items():
        if isinstance(value, str) and value.endswith(_STOPS):
            template = template.replace(f"{{{name}}}.", f"{{{name}}}")
    return template.format_map(params)
