"""HTTP handler of the full-text search, for officers and for a cell's own members."""

from collections.abc import Awaitable, Callable, Sized

from server.accounts.access import audit_log
from server.base.errors import BadInput
from server.base.search_terms import excerpt, parse_query
from server.documents.search import queries
from server.documents.search.models import SearchBody, SearchHit, SearchHits
from server.documents.search.queries import FoundPassage
from server.http.call import Call
from server.store.accounts import assignments, permissions
from server.store.database import Connection

PAGE = 20


async def search(call: Call[SearchBody], repair: Callable[[str], Awaitable[Sized]]) -> SearchHits:
    """Runs a full-text search, and writes an audit entry for each session in the results.

    `repair` checks a session's index entries, and returns those it had to change.
    """
    body = call.body
    phrases = parse_query(body.text)
    if not phrases:
        raise BadInput("search_empty")

    def read(conn: Connection) -> list[SearchHit]:
        scope = search_scope(conn, call)
        return [
            SearchHit.from_row(row, pieces=excerpt(row.text, phrases), link=_link(row, scope))
            for row in queries.find(conn, phrases, scope, body.kind, body.skip, PAGE + 1)
        ]

    hits, checked = await call.services.database.read(read), set[str]()
    while unchecked := [hit.session_id for hit in hits[:PAGE] if hit.session_id not in checked]:
        checked.add(unchecked[0])
        if await repair(unchecked[0]):
            hits = await call.services.database.read(read)
    shown = {hit.session_id for hit in hits[:PAGE]}
    await audit_log.log_cross_session_access(call, "searched", body.text, shown)
    return SearchHits(hits=hits[:PAGE], more=len(hits) > PAGE)


def search_scope(conn: Connection, call: Call) -> queries.SearchScope:
    me, roles = call.principal.account_id or "", call.principal.roles
    officer = any(role == "officer" for role, _ in roles)
    summoned = queries.summoned_to(conn, me)
    return queries.SearchScope(
        sight=assignments.access_scope(conn, me, call.actor.today) if officer else None,
        leads={cell for role, cell in roles if role in permissions.LEADERS and cell},
        summoned=set(summoned),
        shut_out={
            session_id
            for session_id, person in summoned.items()
            if permissions.exclusion_reason(conn, session_id, person)
        },
    )


def _link(row: FoundPassage, scope: queries.SearchScope) -> str:
    session_id, moment = row.session_id, f"?luc={round(row.at.timestamp() * 1000)}"
    if row.kind == "document" and row.peer_id:
        return f"/ho-so/{session_id}?phan=van-ban"
    if row.kind == "document":
        return f"/phien/{session_id}/van-ban"
    if row.peer_id:
        return f"/ho-so/{session_id}{moment}"
    if row.cell_id in scope.leads and row.figures and row.figures["recorded"]:
        return f"/phien/{session_id}/ban-ghi{moment}"
    return f"/phien/{session_id}"
