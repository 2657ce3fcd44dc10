"""Finds the earlier sittings that a draft session continues.

A copy of a session that was broken off names the first of its chain in `first_sitting_id`.
"""

from collections.abc import Sequence

from server.base.times import from_text
from server.federation.protocol.models import SittingLink
from server.session.log.events import Convened, Sitting
from server.session.log.stages import BROKEN_OFF
from server.session.minutes.facts import fold_ended_entries
from server.session.record.sittings import sitting_of
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting.events import entries_after, entries_of_types
from server.store.tables.meeting import SessionRow


def first_sitting_id(copied: SessionRow) -> str | None:
    """Returns the `first_sitting_id` for a copy. A session that never opened was no sitting."""
    return copied.first_sitting_id or (copied.id if copied.opened_at else None)


def earlier_sittings(conn: Connection, draft: SessionRow) -> tuple[Sitting, ...]:
    """Returns the sittings that the draft would continue, oldest first.

    It continues none if its kind or month was changed, or if another copy has been convened.
    """
    if draft.first_sitting_id is None:
        return ()
    chain = store.sittings(conn, draft.first_sitting_id)
    convened_rows = [
        row for row in chain if row.stage != "draft" and _session_of(row) == _session_of(draft)
    ]
    if all(row.id != draft.first_sitting_id for row in convened_rows):
        return ()
    if any(row.stage not in BROKEN_OFF for row in convened_rows):
        return ()
    return tuple(_read_sitting(conn, row.id) for row in convened_rows if row.opened_at)


def _session_of(row: SessionRow) -> tuple[object, ...]:
    return row.kind, row.month, row.round


def sitting_links(
    conn: Connection, session: SessionRow, earlier: Sequence[Sitting]
) -> list[SittingLink]:
    """Returns the session's sittings, also those convened after it; none if it has only one."""
    meetings = [(sitting.session, from_text(sitting.opened_at)) for sitting in earlier]
    meetings.append((session.id, session.meets_at))
    if session.stage in BROKEN_OFF and (first_id := first_sitting_id(session)):
        meetings += [
            (row.id, row.meets_at)
            for row in store.sittings(conn, first_id)
            if _continues(conn, row, session.id)
        ]
    links = [
        SittingLink(session_id=session_id, number=number, meets_at=meets_at)
        for number, (session_id, meets_at) in enumerate(meetings, 1)
    ]
    is_called_off = session.stage in BROKEN_OFF and session.opened_at is None
    return [] if is_called_off or len(links) == 1 else links


def _continues(conn: Connection, row: SessionRow, session_id: str) -> bool:
    """Whether a session that was not called off names that one among its earlier sittings."""
    if row.head_seq == 0 or (row.stage in BROKEN_OFF and row.opened_at is None):
        return False
    (first_entry,) = entries_of_types(conn, row.id, [Convened.TYPE])
    convened = first_entry.logged().event if first_entry.body else None
    sittings = convened.sittings if isinstance(convened, Convened) else ()
    return any(sitting.session == session_id for sitting in sittings)


def _read_sitting(conn: Connection, session_id: str) -> Sitting:
    ended = fold_ended_entries(session_id, tuple(entries_after(conn, session_id, 0))).ended
    return sitting_of(ended.record, ended.numbers)
