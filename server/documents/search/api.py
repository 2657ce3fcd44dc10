"""HTTP handler of the full-text search, for officers and for a cell's own members."""

from collections.abc import Awaitable, Callable, Sized
from itertools import islice

from server.accounts.access import audit_log
from server.base.errors import BadInput
from server.base.search_terms import Phrase, excerpt, parse_query
from server.documents.search import queries
from server.documents.search.models import SearchBody, SearchHit, SearchHits
from server.documents.search.paper_hits import find_in_notices, find_in_papers
from server.documents.search.queries import FoundPassage
from server.http.call import Call
from server.store.accounts import assignments, paper_access, permissions
from server.store.database import Connection

PAGE = 20
OUTSIDE_RECORD = ("paper", "notice")  # kinds of hit


async def search(call: Call[SearchBody], repair: Callable[[str], Awaitable[Sized]]) -> SearchHits:
    """Runs a full-text search, and writes an audit entry for each session in the results.

    `repair` checks a session's index entries, and returns those it had to change.
    """
    body = call.body
    phrases = parse_query(body.text)
    if not phrases:
        raise BadInput("search_empty")

    results = await call.services.database.read(_find, call, phrases)
    # A repair can change the hits, so the search repeats until all their sessions are checked.
    checked_sessions = set[str]()
    while unchecked_sessions := [id_ for id_ in _sessions(results) if id_ not in checked_sessions]:
        checked_sessions.add(unchecked_sessions[0])
        if await repair(unchecked_sessions[0]):
            results = await call.services.database.read(_find, call, phrases)
    await audit_log.log_cross_session_access(call, "searched", body.text, set(_sessions(results)))
    return results


def _sessions(results: SearchHits) -> list[str]:
    """The sessions whose record is among the hits. A cell logs no reading of papers."""
    return [hit.session_id for hit in results.hits if hit.kind not in OUTSIDE_RECORD]


def _find(conn: Connection, call: Call[SearchBody], phrases: list[Phrase]) -> SearchHits:
    kind = call.body.kind
    skip = call.body.skip
    account_id = call.account_id
    end = skip + PAGE + 1
    papers = paper_access.readable(conn, account_id) if kind in (None, "paper") else []
    hits = list(islice(find_in_papers(conn, papers, phrases), end))
    if kind in (None, "notice"):
        hits += islice(
            find_in_notices(paper_access.readable_notices(conn, account_id), phrases), end
        )
    # Hits from several sources can be merged by time only if each list starts at its beginning.
    query_offset = 0 if hits else skip
    if kind not in OUTSIDE_RECORD:
        scope = search_scope(conn, call)
        hits += [
            SearchHit.from_row(row, pieces=excerpt(row.text, phrases), link=_link(row, scope))
            for row in queries.find(conn, phrases, scope, kind, query_offset, end - query_offset)
        ]
    hits = sorted(hits, key=lambda hit: hit.at, reverse=True)[skip - query_offset :]
    unread_count = queries.count_without_text(conn, {paper.id for paper in papers})
    return SearchHits(hits=hits[:PAGE], more=len(hits) > PAGE, papers_without_text=unread_count)


def search_scope(conn: Connection, call: Call) -> queries.SearchScope:
    account_id = call.account_id
    roles = call.principal.roles
    is_officer = any(role == "officer" for role, _ in roles)
    person_by_session = queries.summoned_to(conn, account_id)
    return queries.SearchScope(
        sight=assignments.access_scope(conn, account_id, call.actor.today) if is_officer else None,
        leads={cell for role, cell in roles if role in permissions.LEADERS and cell},
        summoned=set(person_by_session),
        shut_out={
            session_id
            for session_id, person in person_by_session.items()
            if permissions.exclusion_reason(conn, session_id, person)
        },
    )


def _link(row: FoundPassage, scope: queries.SearchScope) -> str:
    session_id = row.session_id
    moment = f"?luc={round(row.at.timestamp() * 1000)}"
    if row.kind in ("document", "addendum") and row.peer_id:
        return f"/ho-so/{session_id}?phan=van-ban"
    if row.kind == "document":
        return f"/phien/{session_id}/van-ban"
    if row.kind == "addendum":
        return f"/phien/{session_id}/van-ban/addendum"
    if row.peer_id:
        return f"/ho-so/{session_id}{moment}"
    if row.cell_id in scope.leads and row.figures and row.figures["recorded"]:
        return f"/phien/{session_id}/ban-ghi{moment}"
    return f"/phien/{session_id}"
