"""Finds what an item's text can start from: last month's text, and the tasks that it reports on."""

from collections.abc import Sequence

from server.base.texts import say
from server.http.authorise import leads
from server.http.call import Call
from server.meeting.convening.open_business import OpenItem, find_on_agenda, since_last_regular
from server.meeting.convening.preparation import load_preparation, with_open_work
from server.meeting.convening.queries.drafts import cell_sessions
from server.meeting.convening.queries.item_texts import Parts
from server.meeting.convening.resolution.circulation import logged_item_texts
from server.meeting.convening.resolution.views import find_session
from server.session.log.events import TaskLine
from server.session.log.state import State
from server.session.view.closing_items import names_review
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import AgendaItemRow
from voting.kinds import REGULAR


async def earlier_text(call: Call, session_id: str, item_id: str) -> Parts:
    """Returns the item's text at the session before, if the caller may read that session."""
    original = await call.services.database.read(_original, session_id, item_id)
    if original is None:
        return ()
    state = await call.services.session.state(original.session_id)
    member_id = call.principal.member_id
    person = None if member_id is None else state.person_of(member_id)
    was_summoned = person is not None and not state.members[person].is_excluded
    if not (was_summoned or leads(call.principal, state.convened.cell_id)):
        return ()
    return logged_item_texts(state).get(original.id, ())


def _original(conn: Connection, session_id: str, item_id: str) -> AgendaItemRow | None:
    """Returns the earlier item that this one repeats, unless it was declared otherwise."""
    session = find_session(conn, session_id)
    if session.kind not in REGULAR:
        return None
    agenda = store.agenda(conn, session_id)
    contents = next((row.contents for row in agenda if row.id == item_id), None)
    sessions = cell_sessions(conn, session.cell_id)
    for earlier in reversed(since_last_regular(sessions, session.starts_at)):
        items = [OpenItem(row, earlier.month) for row in store.agenda(conn, earlier.id)]
        if original := find_on_agenda(items, session, agenda).get(item_id):
            return original.row if original.row.contents == contents else None
    return None


def tasks_to_report(
    conn: Connection, session_id: str, state: State | None, title: str
) -> Sequence[TaskLine]:
    """Returns the earlier tasks of the session, if the item's title says that it gives results."""
    if not (names_review(title) or say("convening.results_word") in title.casefold()):
        return ()
    if state:
        return state.convened.tasks
    return with_open_work(conn, load_preparation(conn, find_session(conn, session_id))).tasks
