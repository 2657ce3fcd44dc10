"""Finds what earlier sessions left open for a regular session, and where an agenda has it.

It is read from their logs, so it also holds for a draft that was written by hand or ahead of time.
"""

import base64
import hashlib
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from server.base.months import month_number
from server.base.texts import say
from server.base.user_text import one_line, shorten
from server.meeting.convening.named_months import shift_months
from server.meeting.convening.remaining import row_of_line, unfinished_items
from server.meeting.followup.open_tasks import list_petitions
from server.meeting.followup.queries import log_entries
from server.session.log import events
from server.session.log.decided import is_overtaken_by_draft
from server.session.log.stages import BROKEN_OFF
from server.session.log.state import Motion, State
from server.session.minutes.facts import fold_ended_entries
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting.events import entries_after
from server.store.tables.meeting import AgendaItemRow, SessionRow
from voting.kinds import PARTIAL, REGULAR

PETITION_MINUTES = 5
MAX_QUOTED = 200  # characters of a petition or a motion in an item's title
# Only a log with one of these entries can have an unfinished item, so no other is read.
_INTERRUPTIONS = (events.ItemPostponed.TYPE, events.Adjourned.TYPE, events.Abandoned.TYPE)


@dataclass(frozen=True, slots=True)
class OpenItem:
    row: AgendaItemRow  # of the session that left it
    month: str  # of that session
    is_petition: bool = False
    is_answered: bool = False


def open_business(conn: Connection, cell_id: str, starts_at: datetime) -> list[OpenItem]:
    """Returns the unfinished items and unanswered petitions for a session at that time."""
    sessions = store.cell_sessions(conn, cell_id)
    return left_open(conn, cell_id, sessions, petition_items(conn, cell_id, sessions), starts_at)


def left_open(
    conn: Connection,
    cell_id: str,
    sessions: Sequence[SessionRow],
    petitions: Sequence[OpenItem],
    starts_at: datetime,
) -> list[OpenItem]:
    """Like `open_business`, for a caller that has read the sessions and `petition_items`."""
    earlier_sessions = since_last_regular(sessions, starts_at)
    session_ids = [row.id for row in earlier_sessions]
    interruptions = log_entries(conn, cell_id, _INTERRUPTIONS, session_ids)
    interrupted_ids = {entry.session_id for entry in interruptions}
    business: list[OpenItem] = []
    for session in earlier_sessions:
        agenda = store.agenda(conn, session.id)
        taken_over = find_on_agenda(business, session, agenda).values()
        business = [item for item in business if item not in taken_over]
        if session.id in interrupted_ids:
            petition_ids = find_on_agenda(petitions, session, agenda)
            rows = _unfinished_rows(conn, session.id, agenda)
            business += [OpenItem(row, session.month) for row in rows if row.id not in petition_ids]
    return [*business, *(item for item in petitions if not item.is_answered)]


def since_last_regular(sessions: Sequence[SessionRow], until: datetime) -> list[SessionRow]:
    """Returns the whole cell's last regular session that was not broken off, and its later ones."""
    since: list[SessionRow] = []
    for row in sessions:
        is_called_off = row.stage in BROKEN_OFF and row.opened_at is None
        if row.stage == "draft" or row.kind in PARTIAL or is_called_off or row.starts_at >= until:
            continue
        if row.kind in REGULAR and row.stage not in BROKEN_OFF:
            since.clear()
        since.append(row)
    return since


def _unfinished_rows(
    conn: Connection, session_id: str, agenda: Sequence[AgendaItemRow]
) -> list[AgendaItemRow]:
    state = fold_ended_entries(session_id, tuple(entries_after(conn, session_id, 0))).whole
    items = unfinished_items(state, agenda)
    return [row for item in items for row in _with_waiting_motions(state, item)]


def _with_waiting_motions(state: State, item: AgendaItemRow) -> list[AgendaItemRow]:
    """Returns the item, and a vote for each undecided motion that was proposed under it.

    An item for a vote takes the last of them as its own.
    """
    votes = [
        replace(item, id=m.id, kind="vote", motion=m.text, decision=m.rule.kind.value)
        for m in state.motions_on(item.id)
        if _is_waiting(state, m)
    ]
    if item.kind == "vote" and votes:
        item = replace(votes.pop(), id=item.id)
    return [item, *(replace(vote, title=_as_title(vote.motion or "")) for vote in votes)]


def _is_waiting(state: State, motion: Motion) -> bool:
    """A motion about people or a draft does not count, because the session writes it anew."""
    is_settled = motion.result or motion.repeated_by or is_overtaken_by_draft(state, motion)
    return not (is_settled or motion.matter or motion.draft)


def _as_title(text: str) -> str:
    return shorten(one_line(text), MAX_QUOTED)


def petition_items(
    conn: Connection, cell_id: str, sessions: Sequence[SessionRow]
) -> list[OpenItem]:
    """Returns an item for each petition, except those of the cell's committee."""
    months = {row.id: row.month for row in sessions}
    items = []
    for kind, petition in list_petitions(conn, cell_id):
        if kind == "committee":
            continue
        session_id, _, petition_id = petition.id.partition(":")
        title = say("convening.petition_item", text=_as_title(petition.text))
        line = events.AgendaLine(
            id=petition_id, number=0, kind="report", title=title, minutes=PETITION_MINUTES
        )
        row = row_of_line(session_id, line)
        is_answered = bool(petition.answer)
        items.append(OpenItem(row, months[session_id], is_petition=True, is_answered=is_answered))
    return items


def copy_id(session_id: str, original: AgendaItemRow) -> str:
    """Returns the id of an item's copy in that session, by which it is known after any edit."""
    digest = hashlib.sha256(f"{session_id}:{original.session_id}:{original.id}".encode()).digest()
    return base64.b32encode(digest).decode("ascii")[:20].lower()


def find_on_agenda(
    business: Sequence[OpenItem], session: SessionRow, agenda: Sequence[AgendaItemRow]
) -> dict[str, OpenItem]:
    """Returns the business that a session has, by item id: as a copy, or under the same title."""
    copies = {copy_id(session.id, item.row): item for item in business}
    found = {row.id: copies.pop(row.id) for row in agenda if row.id in copies}
    for item in copies.values():
        title = item.row.title
        titles = title, shift_months(title, month_number(item.month), month_number(session.month))
        namesakes = (row for row in agenda if row.title in titles and row.id not in found)
        if namesake := next(namesakes, None):
            found[namesake.id] = item
    return found
