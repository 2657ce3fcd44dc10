"""Paragraphs of the minutes that quote somebody's words, and name their source."""

import re
from dataclasses import dataclass

from server.base.texts import wording_before
from server.session.minutes.document import Paragraph, Run, paragraph

# The source stands in brackets, before the colon that introduces the first quotation mark.
_SOURCE = re.compile(r"([^“]* )(\([^()“]*\):)( “.*|)", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Quotation(Paragraph):
    """A paragraph with typed words."""


@dataclass(frozen=True, slots=True)
class Continuation(Quotation):
    """A further paragraph of the quotation before it."""


def quotation(words: str, *, leads_in: bool = False) -> Paragraph:
    """Returns the paragraph of a sentence that quotes typed words, with their source in italics."""
    if wording_before(6):
        return paragraph(words)
    if (found := _SOURCE.fullmatch(words)) is None:
        return Quotation((Run(words),), leads_in)
    lead, source, quoted_words = found.groups()
    runs = (Run(lead), Run(source, italic=True), Run(quoted_words))
    return Quotation(tuple(run for run in runs if run.text), leads_in)
