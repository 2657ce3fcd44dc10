"""Searches the names and the text of a reader's papers."""

from collections.abc import Iterator, Sequence

from server.base.search_terms import Phrase, excerpt, matches
from server.documents.search import queries
from server.documents.search.models import SearchHit
from server.store.accounts.paper_access import ReadablePaper
from server.store.database import Connection

BATCH = 100  # papers scanned at once, so that a common word needs only the newest


def find_in_papers(
    conn: Connection, papers: Sequence[ReadablePaper], phrases: Sequence[Phrase]
) -> Iterator[SearchHit]:
    """Yields one hit for each paper that matches, in the given order."""
    for start in range(0, len(papers), BATCH):
        batch = papers[start : start + BATCH]
        found = queries.first_matches(conn, [paper.id for paper in batch], phrases)
        for paper in batch:
            if (passage := found.get(paper.id)) or matches(paper.name, phrases):
                pieces = excerpt(passage.text if passage else paper.name, phrases)
                link = f"/tai-lieu/{paper.id}" + (f"?trang={passage.page}" if passage else "")
                yield SearchHit.from_row(paper, kind="paper", pieces=pieces, link=link)
