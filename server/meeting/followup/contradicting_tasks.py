"""Finds open tasks that contradict the resolution which gave them, in a session before law 6."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from server.base.times import vietnam_day
from server.meeting.followup import queries
from server.meeting.followup.open_tasks import event_of, open_tasks
from server.meeting.followup.queries import EndedSessionEntry
from server.session.law.assignments import Reader
from server.session.law.copied_tasks import contradicting_tasks
from server.session.log import events
from server.session.log.drafts import revised_text
from server.session.log.resolution import EMPTY, ResolutionText
from server.store.database import Connection

_TYPES = ("convened", "draft-revised", "motion-proposed", "task-given")


def open_contradictions(conn: Connection, cell_id: str) -> dict[str, str]:
    """Returns by task id a sentence that says how an open task contradicts its resolution."""
    task_ids = [task.line.id for task in open_tasks(conn, cell_id) if task.voted]
    session_ids = {task_id.rpartition(":")[0] for task_id in task_ids}
    rows_by_session = defaultdict[str, list[EndedSessionEntry]](list)
    for row in queries.log_entries(conn, cell_id, _TYPES, session_ids) if session_ids else ():
        rows_by_session[row.session_id].append(row)
    found = dict(pair for rows in rows_by_session.values() for pair in _in_session(rows))
    return {task_id: found[task_id] for task_id in task_ids if task_id in found}


def _in_session(rows: Sequence[EndedSessionEntry]) -> Iterator[tuple[str, str]]:
    convened = event_of(rows[0])
    if not isinstance(convened, events.Convened) or convened.under_law(6):
        return
    names = tuple((line.id, line.name) for line in convened.roster)
    reader = Reader(names, vietnam_day(rows[0].opened_at))
    versions = defaultdict[str, list[ResolutionText]](lambda: [EMPTY])  # by item
    items: dict[str | None, str] = {}  # by motion on a draft
    given: list[events.TaskGiven] = []
    for event in map(event_of, rows[1:]):
        if isinstance(event, events.DraftRevised):
            versions[event.item].append(revised_text(versions[event.item][-1], event))
        elif isinstance(event, events.MotionProposed) and event.draft:
            items[event.motion] = event.item
        elif isinstance(event, events.TaskGiven):
            given.append(event)
    for item, texts in versions.items():
        for task, sentence in contradicting_tasks(texts, reader):
            wanted = (item, task.person, task.text, task.due)
            for event in given:
                if (items.get(event.motion), event.person, event.text, event.due) == wanted:
                    yield f"{rows[0].session_id}:{event.id}", sentence
