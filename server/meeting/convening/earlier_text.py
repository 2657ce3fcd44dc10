"""Finds what an item's text can start from: last month's text, and the tasks that it reports on."""

from server.base.texts import say
from server.http.call import Call
from server.meeting.convening.open_business import OpenItem, find_on_agenda, since_last_regular
from server.meeting.convening.queries.item_texts import logged_text
from server.meeting.convening.resolution.views import find_session
from server.session.log.item_texts import Parts
from server.session.view.closing_items import names_review
from server.store.accounts import permissions
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import AgendaItemRow
from voting.kinds import REGULAR


async def earlier_text(call: Call, session_id: str, item_id: str) -> Parts:
    """Returns the item's text at the session before, if the caller may read that session."""
    read = call.services.database.read
    original = await read(_original, session_id, item_id)
    if original is None:
        return ()
    relation = await read(permissions.session_relation, original.session_id, call.account_id)
    if relation is None or not relation.may_read:
        return ()
    state = await call.services.session.state(original.session_id)
    return await read(logged_text, state, original.id)


def _original(conn: Connection, session_id: str, item_id: str) -> AgendaItemRow | None:
    """Returns the earlier item that this one repeats, unless it was declared otherwise."""
    session = find_session(conn, session_id)
    if session.kind not in REGULAR:
        return None
    agenda = store.agenda(conn, session_id)
    contents = next((row.contents for row in agenda if row.id == item_id), None)
    sessions = store.cell_sessions(conn, session.cell_id)
    for earlier in reversed(since_last_regular(sessions, session.starts_at)):
        items = [OpenItem(row, earlier.month) for row in store.agenda(conn, earlier.id)]
        if original := find_on_agenda(items, session, agenda).get(item_id):
            return original.row if original.row.contents == contents else None
    return None


def reports_on_tasks(title: str) -> bool:
    """Whether an item's title says that it gives the results of earlier tasks."""
    return names_review(title) or say("convening.results_word") in title.casefold()
