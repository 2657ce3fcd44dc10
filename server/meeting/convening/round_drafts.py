"""Creates the draft sessions of a round: one for each party group, or a group's second one."""

from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import asdict, replace
from datetime import datetime
from itertools import takewhile

from server.base.errors import Conflict
from server.base.texts import say
from server.http.call import Call
from server.meeting.convening import attachments
from server.meeting.convening.preparation import (
    Preparation,
    convening_obstacles,
    group_preparations,
    load_preparation,
)
from server.meeting.convening.queries import drafts
from server.meeting.convening.queries.item_texts import copy_texts, logged_item_texts
from server.meeting.convening.resolution.circulation import logged_texts
from server.meeting.convening.resolution.views import find_session
from server.meeting.rounds.groups import awaits_time, round_sessions
from server.session.law.draft_text import require_fit_text
from server.session.log.events import Opened
from server.session.log.fold import fold
from server.session.log.stages import GATHERING
from server.session.log.state import State
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting import events
from server.store.tables.meeting import CellSession, DocumentRow
from voting.translatable import join

_COPIED = (
    *("cell_id", "title", "starts_at", "place", "mode", "kind"),
    *("participants", "for_month", "minute_taker_id", "round", "first_sitting_id"),
)


async def divide_draft(call: Call) -> None:
    """Turns a round's draft into one draft for each group. The first group keeps its id."""
    services = call.services
    session_id = call.path["session_id"]

    def plan(conn: Connection) -> list[Preparation]:
        preparation = load_preparation(conn, find_session(conn, session_id))
        _require_no_obstacle(conn, call, preparation)
        return group_preparations(conn, preparation, services.config.sessions_at_once)

    if not (groups := await services.database.read(plan)):
        return
    first, *others = groups
    for text in first.drafts.values():
        require_fit_text(text)

    def divide(conn: Connection, copies: Sequence[Mapping[str, str]]) -> None:
        attachments.require_draft(store.lock_session(conn, session_id))
        if plan(conn) != groups:
            raise Conflict("cannot_convene", why=say("convening.draft_saved_meanwhile"))
        # A group adopts no resolution, and a round's draft has no other kind of decision.
        items = [replace(item, decision="ordinary") for item in first.items]
        store.change_session(conn, session_id, _values(first))
        store.put_agenda(conn, session_id, [asdict(item) for item in items])
        drafts.put_texts(conn, session_id, first.drafts)
        for group, document_ids in zip(others, copies, strict=True):
            _create(conn, call, replace(group, items=items), document_ids)

    async with copied_files(call, first.documents, len(others)) as copies:
        await services.database.write(divide, copies)


async def draft_again(call: Call, old: CellSession, starts_at: datetime, place: str) -> str:
    """Drafts the whole agenda again for a group whose session was broken off; returns its id.

    It is that session's next sitting.
    Papers and draft resolutions are those that the leaders last sent to any group.
    """
    database = call.services.database
    rows = [row for _, row in await database.read(round_sessions, old)]
    source = await _last_circulated(call, rows)
    source_now = await call.services.session.state(source.session)  # older texts are destroyed
    first_id = next((row.id for row in rows if row.round == old.round and row.opened_at), None)
    own_preparation = await database.read(
        load_preparation, replace(old, starts_at=starts_at, place=place, first_sitting_id=first_id)
    )
    preparation = replace(
        own_preparation,
        items=await database.read(store.agenda, source.session),
        documents=await database.read(store.documents, source.session, None),
        drafts=logged_texts(source),
        texts=await database.read(logged_item_texts, source_now),
    )

    def create(conn: Connection, document_ids: Mapping[str, str]) -> str:
        store.lock_schedule(conn)
        if not awaits_time(conn, old):
            raise Conflict("round_group_convened")
        _require_no_obstacle(conn, call, preparation)
        return _create(conn, call, preparation, document_ids)

    async with copied_files(call, preparation.documents, 1) as (document_ids,):
        return await database.write(create, document_ids)


async def _last_circulated(call: Call, rows: Sequence[CellSession]) -> State:
    """Returns the last session to get the leaders' changes, as it was before its opening."""
    states = [await call.services.session.state(row.id) for row in rows if row.stage != "draft"]
    last = max(
        states, key=lambda one: (one.stage in GATHERING, one.opened_at or one.ended_at or call.now)
    )
    entries = await call.services.database.read(events.entries_after, last.session, 0)
    before = takewhile(lambda entry: entry.type != Opened.TYPE, entries)
    return fold(last.session, [entry.logged() for entry in before]) or last


def move_draft(conn: Connection, call: Call, moved: CellSession) -> None:
    """Sets the time and place of a group whose convening was interrupted."""
    attachments.require_draft(store.lock_session(conn, moved.id))
    _require_no_obstacle(conn, call, prepared := load_preparation(conn, moved))
    store.change_session(conn, moved.id, _values(prepared))


@asynccontextmanager
async def copied_files(
    call: Call, documents: Sequence[DocumentRow], times: int
) -> AsyncIterator[list[dict[str, str]]]:
    """Copies attachments' files, and yields the new ids by the old. Deletes them on failure."""
    copies = [{row.id: call.services.new_id() for row in documents} for _ in range(times)]
    pairs = [(row, ids[row.id]) for ids in copies for row in documents]
    try:
        for row, new_id in pairs:
            await attachments.copy_blobs(call.services, row.id, new_id, row.pages)
        yield copies
    except Exception:
        for _, new_id in pairs:
            await attachments.delete_blobs(call.services, new_id)
        raise


def _require_no_obstacle(conn: Connection, call: Call, prepared: Preparation) -> None:
    at_once = call.services.config.sessions_at_once
    if obstacles := convening_obstacles(conn, prepared, call.now, at_once):
        raise Conflict("cannot_convene", why=join(obstacles))


def _values(group: Preparation) -> dict[str, object]:
    return {name: getattr(group.session, name) for name in _COPIED} | {"chair_id": group.chair_id}


def _create(
    conn: Connection, call: Call, group: Preparation, document_ids: Mapping[str, str]
) -> str:
    new_id = call.services.new_id()
    ids = {item.id: call.services.new_id() for item in group.items}
    store.create_session(
        conn, _values(group) | {"id": new_id, "stage": "draft", "created_at": call.now}
    )
    store.put_agenda(conn, new_id, [asdict(replace(item, id=ids[item.id])) for item in group.items])
    drafts.put_texts(
        conn, new_id, {ids[id_]: text for id_, text in group.drafts.items() if id_ in ids}
    )
    copy_texts(conn, new_id, group.texts, ids)
    for row in group.documents:
        item_id = ids.get(row.item_id or "")
        store.create_document(
            conn, replace(row, id=document_ids[row.id], session_id=new_id, item_id=item_id)
        )
    return new_id
