"""Cuts a paper's text into the passages that the search matches. Pure."""

from collections.abc import Iterator

from server.base.search_terms import index_terms
from server.documents.papers.text import PaperText
from server.store.tables.papers import PaperPassageRow

JOINED = 300  # characters up to which the short lines of a page form one passage


def passages_of(paper_id: str, text: PaperText) -> list[PaperPassageRow]:
    return [
        PaperPassageRow(paper_id, number, page, f" {index_terms(words)} ", words)
        for number, (page, words) in enumerate(_joined_lines(text))
    ]


def _joined_lines(text: PaperText) -> Iterator[tuple[int, str]]:
    """Yields each passage with its page, and an empty one if there is no text."""
    page = 1
    passage = ""
    for block in text.blocks:
        for line in filter(None, block.labelled_text.replace("\0", " ").splitlines()):
            if passage and (block.page != page or len(passage) + len(line) > JOINED):
                yield page, passage
                passage = ""
            page = block.page
            passage = f"{passage}\n{line}".strip()
    yield page, passage
