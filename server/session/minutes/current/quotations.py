"""Paragraphs of the minutes that quote somebody's words, and name their source."""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from server.base.texts import fill, template, wording_before
from server.session.minutes.current.sentences import joined
from server.session.minutes.document import Paragraph, Run, paragraph
from server.session.minutes.origins import TypedText, cite


@dataclass(frozen=True, slots=True)
class Quotation(Paragraph):
    """A paragraph with typed words."""


@dataclass(frozen=True, slots=True)
class Continuation(Quotation):
    """A further paragraph of the quotation before it."""


def quotation(code: str, words: TypedText, **params: object) -> Paragraph:
    """Quotes typed words at a sentence's `: {text}`, with their source in italics."""
    if wording_before(6):
        return paragraph(cite(code, text=words, **params))
    quoted_words, label = words.cited_parts()
    lead, _, ending = template(code).partition(": {text}")
    introduction = _introduction(f"{lead}{label}:", params)
    return Quotation((*introduction, Run(f" {quoted_words}{fill(ending, params)}")))


def lead_in(code: str, **params: object) -> Paragraph:
    """Returns the sentence that introduces a quotation of several paragraphs."""
    return Quotation(_introduction(template(code), params), leads_in=True)


def followed_by(block: Paragraph, words: str) -> Paragraph:
    *runs, last_run = block.runs
    return replace(block, runs=(*runs, Run(joined(last_run.text, words))))


def _introduction(wording: str, params: Mapping[str, object]) -> tuple[Run, ...]:
    """Splits off the source before any name is filled in, since a name may have brackets too."""
    lead, bracket, source = wording.partition("(")
    runs = (Run(fill(lead, params)), Run(fill(bracket + source, params), italic=True))
    return tuple(run for run in runs if run.text)
