"""Represents strikethrough, superscript and subscript in plain text. Pure.

Without it, a sum that was struck through would read as valid, and 10³ as 103.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import groupby
from typing import Literal

from server.base.texts import say

Position = Literal["normal", "raised", "lowered"]
_FIGURES = "0123456789+-−=()"
_RAISED = str.maketrans(_FIGURES, "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾")
_LOWERED = str.maketrans(_FIGURES, "₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎")


@dataclass(frozen=True, slots=True)
class Formatted:
    text: str
    bold: bool = False
    struck: bool = False
    position: Position = "normal"


def written_out(runs: Iterable[Formatted]) -> Iterator[tuple[str, bool]]:
    """Yields (text, bold) pairs, with strikethrough and superscripts shown in plain text."""
    for struck, group in groupby(runs, lambda run: run.struck and run.text != "\n"):
        pieces = [(_placed(run), run.bold) for run in group]
        whole = "".join(text for text, _ in pieces)
        if struck and (words := whole.strip()):
            yield whole.replace(words, say("paper_text.struck", words=words), 1), pieces[0][1]
        else:
            yield from pieces


def _placed(run: Formatted) -> str:
    if run.position == "normal":
        return run.text
    if run.position == "raised" and run.text.strip() in ("o", "O"):  # a typist's degree sign
        return run.text.lower().replace("o", "°")
    return run.text.translate(_RAISED if run.position == "raised" else _LOWERED)
