"""Represents strikethrough, superscript, subscript and unread content in plain text. Pure.

Without it, a sum that was struck through would read as valid, and 10³ as 103.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import groupby, pairwise
from typing import Literal, get_args

from server.base.symbol_fonts import UNREADABLE
from server.base.texts import say
from server.documents.papers.text import Doubt, TextBlock

Position = Literal["normal", "raised", "lowered"]
Unread = Literal["picture", "equation", "some_equation", "chart", "diagram", "number", "object"]
SMALL_PICTURE = "\ufffc"  # a logo, a signature or content, depending on where it stands
_FIGURES = "0123456789+-−=()"
_RAISED = str.maketrans(_FIGURES, "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾")
_LOWERED = str.maketrans(_FIGURES, "₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎")


@dataclass(frozen=True, slots=True)
class Formatted:
    text: str
    bold: bool = False
    struck: bool = False
    position: Position = "normal"
    apart: bool = False  # an equation: 1 before 2/3 must not read 12/3


def unread(what: Unread) -> str:
    """Returns the placeholder for content that has no text. `with_doubts` finds it again."""
    return say("paper_text.unread", what=say(f"paper_text.{what}"))


def with_doubts(blocks: Iterable[TextBlock]) -> Iterator[TextBlock]:
    """Adds a doubt to each block that has a placeholder, or an unknown sign in the main text."""
    placeholders = [unread(what) for what in get_args(Unread)]
    for block in blocks:
        text = block.labelled_text
        if any(mark in text for mark in placeholders) or (UNREADABLE in text and not block.aside):
            yield block.model_copy(update={"doubts": [*block.doubts, Doubt(kind="unread")]})
        else:
            yield block


def written_out(runs: Iterable[Formatted]) -> Iterator[tuple[str, bool]]:
    """Yields (text, bold) pairs, with strikethrough and superscripts shown in plain text."""
    for struck, group in groupby(_join_runs(runs), lambda run: run.struck and run.text != "\n"):
        pairs = pairwise([Formatted(""), *group])
        pieces = [(_text_of_run(run, previous_run.text), run.bold) for previous_run, run in pairs]
        group_text = "".join(text for text, _ in pieces)
        if struck and (words := group_text.strip()):
            yield group_text.replace(words, say("paper_text.struck", words=words), 1), pieces[0][1]
        else:
            yield from pieces


def _text_of_run(run: Formatted, previous_text: str) -> str:
    """Keeps raised or lowered words apart from the word that they are attached to."""
    text = shifted(run.text, run.position)
    if run.position == "normal" or not touch(previous_text, text):
        return text
    mark = "^" if run.position == "raised" else "_"
    words = text.rstrip()
    return text.replace(words, f"{mark}({words})", 1)


def _join_runs(runs: Iterable[Formatted]) -> list[Formatted]:
    """Joins the runs of one superscript, and puts a space where an equation touches a word."""
    result: list[Formatted] = []
    for run in runs:
        previous_run = result[-1] if result else Formatted("")
        has_same_format = (run.position, run.struck) == (previous_run.position, previous_run.struck)
        if has_same_format and run.position != "normal":
            result[-1] = replace(previous_run, text=previous_run.text + run.text)
            continue
        if (run.apart or previous_run.apart) and touch(
            previous_run.text, shifted(run.text, run.position)
        ):
            result.append(Formatted(" ", previous_run.bold))
        result.append(run)
    return result


def touch(before: str, after: str) -> bool:
    """Whether two texts would read as one word or number without a space between them."""
    return before[-1:].isalnum() and (after[:1].isalpha() or after[:1].isdecimal())


def shifted(text: str, position: Position) -> str:
    """Writes raised or lowered text: figures as ² or ₂, and a raised word as ^n."""
    if position == "normal" or (len(text.split()) > 1 and any(map(str.isalpha, text))):
        return text  # whole phrases are raised only to make them small
    if position == "lowered":
        return text.translate(_LOWERED)
    if text.strip() in ("o", "O"):  # a typist's degree sign
        return text.lower().replace("o", "°")
    if any(map(str.isalpha, text)):
        return re.sub(r"\S+", r"^(\g<0>)" if re.search("[-−+/]", text) else r"^\g<0>", text)
    return text.translate(_RAISED)
