"""Searches the names and the text of a reader's papers and notices."""

from collections.abc import Iterator, Sequence

from server.base.search_terms import Phrase, excerpt, matches
from server.documents.search import queries
from server.documents.search.models import SearchHit
from server.store.accounts.paper_access import ReadableNotice, ReadablePaper
from server.store.database import Connection

BATCH = 100  # papers scanned at once, so that a common word needs only the newest


def find_in_papers(
    conn: Connection, papers: Sequence[ReadablePaper], phrases: Sequence[Phrase]
) -> Iterator[SearchHit]:
    """Yields one hit for each paper that matches, in the given order."""
    for start in range(0, len(papers), BATCH):
        batch = papers[start : start + BATCH]
        first_matches = queries.first_matches(conn, [paper.id for paper in batch], phrases)
        for paper in batch:
            if (passage := first_matches.get(paper.id)) or matches(paper.name, phrases):
                pieces = excerpt(passage.text if passage else paper.name, phrases)
                link = f"/tai-lieu/{paper.id}" + (f"?trang={passage.page}" if passage else "")
                yield SearchHit.from_row(paper, kind="paper", pieces=pieces, link=link)


def find_in_notices(
    notices: Sequence[ReadableNotice], phrases: Sequence[Phrase]
) -> Iterator[SearchHit]:
    """Yields one hit for each notice whose title and text match, in the given order."""
    for notice in notices:
        if matches(text := ": ".join(filter(None, (notice.title, notice.text))), phrases):
            link = f"/thong-bao/{notice.id if notice.received else 'gui'}"
            yield SearchHit.from_row(
                notice,
                session_id="",
                kind="notice",
                name="",
                pieces=excerpt(text, phrases),
                link=link,
            )
