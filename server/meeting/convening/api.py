"""HTTP handlers for drafting and convening sessions, and for their attachments."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from starlette.requests import Request
from starlette.responses import Response

from server.accounts.messages.queue import enqueue_notifications
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done
from server.base.months import fitting_month, month_vi
from server.base.texts import say
from server.federation.protocol.models import ScheduleBody
from server.http.authorise import leads
from server.http.call import Call
from server.meeting.convening import attachments, models, round_drafts, round_papers
from server.meeting.convening.agenda import (
    validate_items,
    validate_place_and_start,
    validate_session,
)
from server.meeting.convening.changes import move_session
from server.meeting.convening.first_entry import convened_event
from server.meeting.convening.kinds import validate_participants
from server.meeting.convening.notifications import notify_head, queue_schedule
from server.meeting.convening.planned_roles import drop_lapsed_chair, require_fit_choices
from server.meeting.convening.preparation import (
    Preparation,
    convening_obstacles,
    load_preparation,
    reserve_capacity,
    vietnamese_day,
    with_open_work,
)
from server.meeting.convening.replies import record_reply
from server.meeting.convening.resolution.agenda_tie import follow_agenda
from server.meeting.convening.resolution.circulation import drop_circulated_rows, first_versions
from server.meeting.convening.resolution.views import find_session
from server.meeting.convening.views import (
    latest_signed_resolution,
    require_session_revision,
    session_detail,
    session_list_item,
)
from server.meeting.rounds.groups import round_sessions
from server.session.log.events import CONVENER
from server.session.log.stages import BROKEN_OFF, GATHERING, RUNNING
from server.session.log.state import State
from server.session.view.agenda_models import Document
from server.store.accounts import permissions
from server.store.accounts.rulings import rules_of_cell, rules_of_session
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting import sessions
from server.store.tables.meeting import DocumentRow
from voting.translatable import join


async def list_sessions(call: Call) -> models.Sessions:
    """Lists the caller's sessions: upcoming ones soonest first, then ended ones newest first."""
    viewer = call.principal
    database = call.services.database
    led = [cell for _, cell in viewer.roles if cell is not None and leads(viewer, cell)]
    rows = await database.read(store.sessions_for, call.account_id, led)
    receipts = await database.read(store.receipts, [row.id for row in rows])
    list_items = [
        session_list_item(row, receipts.get(row.id, ("", None)), viewer, call.now) for row in rows
    ]
    current = [item.id for item in list_items if item.stage in GATHERING | RUNNING]
    removed_from_ids = await database.read(permissions.removed_from, current, call.account_id)
    list_items = [
        item.model_copy(update={"removed": item.id in removed_from_ids}) for item in list_items
    ]
    ended_sessions = [s for s in list_items if s.stage in ("closed", "adjourned", "abandoned")]
    coming = [s for s in reversed(list_items) if s not in ended_sessions]
    own_summonses = await database.read(store.summonses_of, call.account_id, [s.id for s in coming])
    replies = {
        row.session_id: {"reply": row.reply, "reply_reason": row.reason, "reply_answer": row.answer}
        for row in own_summonses
    }
    coming = [item.model_copy(update=replies.get(item.id)) for item in coming]
    latest = await database.read(latest_signed_resolution, ended_sessions)
    return models.Sessions(sessions=[*coming, *ended_sessions], latest_resolution=latest)


async def create_session(call: Call[models.SessionBody]) -> models.SessionDetail:
    body = call.body
    session_id = call.services.new_id()
    values = validate_session(body)
    day = vietnamese_day(body.starts_at)
    values |= {"id": session_id, "cell_id": call.path["cell_id"], "stage": "draft"}

    def create(conn: Connection) -> None:
        rules = rules_of_cell(conn, values["cell_id"], day)
        items = validate_items(body, (), rules, call.services.new_id)
        values["participants"] = validate_participants(conn, values["cell_id"], body)
        store.create_session(conn, {**values, "created_at": call.now})
        store.put_agenda(conn, session_id, items)
        require_fit_choices(conn, session_id)
        call.actor.audit(conn, "session.create", values["title"])

    await call.services.database.write(create)
    return await _detail(call, session_id)


async def change_session(call: Call[models.SessionBody]) -> models.SessionDetail:
    body = call.body
    session_id = call.path["session_id"]
    values = validate_session(body)
    day = vietnamese_day(body.starts_at)

    def change(conn: Connection) -> None:
        attachments.require_draft(store.lock_session(conn, session_id))
        require_session_revision(conn, session_id, body.revision)
        before = store.session_by_id(conn, session_id)
        stored_agenda = store.agenda(conn, session_id)
        if before and before.round:
            raise Conflict("round_fixed")
        rules = rules_of_session(conn, session_id, day)
        items = validate_items(body, stored_agenda, rules, call.services.new_id)
        attachments.require_none_secret(conn, session_id, items)
        values["participants"] = validate_participants(conn, call.cell_id, body)
        store.change_session(conn, session_id, values)
        store.put_agenda(conn, session_id, items)
        require_fit_choices(conn, session_id, before, stored_agenda)
        follow_agenda(conn, session_id)
        call.actor.audit(conn, "session.change", values["title"])

    await call.services.database.write(change)
    return await _detail(call, session_id)


async def delete_draft(call: Call) -> Done:
    """Deletes a draft with its attachments. A convened session can only be cancelled."""
    session_id = call.path["session_id"]

    def delete(conn: Connection) -> Sequence[DocumentRow]:
        store.lock_session(conn, session_id)
        session = store.session_by_id(conn, session_id)
        if session is None:
            raise NotFound()
        if session.stage != "draft" or session.head_seq > 0:
            raise Conflict("already_convened").with_message("convened_not_deleted")
        if session.round:
            raise Conflict("round_fixed")
        documents = store.documents(conn, session_id, None)
        store.delete_draft(conn, session_id)
        call.actor.audit(conn, "session.delete", session.title)
        return documents

    # A copied session has files of its own, so no other session needs these.
    for document in await call.services.database.write(delete):
        await attachments.delete_blobs(call.services, document.id)
    return Done()


async def show_session(call: Call) -> models.SessionDetail:
    """Returns a session's details and marks the caller's summons as seen."""
    session_id = call.path["session_id"]
    member_id = call.principal.member_id
    if member_id is not None:
        await call.services.database.write(store.mark_summons_seen, session_id, member_id, call.now)
    return await _detail(call, session_id)


async def upload_document(call: Call) -> Document:
    assert isinstance(call.request, Request)
    session_id = call.path["session_id"]
    read = call.services.database.read
    async with attachments.parse_upload(call.request) as upload:
        replaced_document = await read(store.document_by_id, session_id, upload.replaces or "")
        document_id = await attachments.store_attachment(call, upload)
    rows = await read(store.documents, session_id, call.principal.member_id)
    added_document = next(row for row in rows if row.id == document_id)
    if replaced_document:
        await round_papers.withdraw_from_other_groups(call, replaced_document, upload.reason)
    await round_papers.add_to_other_groups(call, added_document)
    return Document.from_row(added_document)


async def delete_document(call: Call) -> Done:
    deleted_document = await attachments.delete_attachment(call)
    await round_papers.withdraw_from_other_groups(
        call, deleted_document, say("round.paper_removed")
    )
    return Done()


async def show_page(call: Call) -> Response:
    return await attachments.page_response(call)


async def download_document(call: Call) -> Response:
    return await attachments.file_response(call)


async def mark_read(call: Call[models.ReadBody]) -> Done:
    document = await attachments.find_attachment(call)
    member_id = call.principal.member_id
    if not 1 <= call.body.page <= document.pages:
        raise BadInput("page_unknown", pages=document.pages)
    if member_id is None:
        raise NotFound()
    await call.services.database.write(
        store.mark_read, document.id, member_id, call.body.page, call.now
    )
    return Done()


async def convene(call: Call) -> models.SessionDetail:
    """Summons the members, starts the log and notifies the upper committee. Safe to retry."""
    session_id = call.path["session_id"]
    read = call.services.database.read
    if (await read(find_session, session_id)).is_round_draft:
        await round_drafts.divide_draft(call)
    of_round = await read(round_sessions, await read(find_session, session_id))
    for each in [row.id for _, row in of_round if row.convened_at is None] or [session_id]:
        await _convene(replace(call, path={"session_id": each}))
    return await _detail(call, session_id)


async def choose_group_time(call: Call[models.GroupTimeBody]) -> models.SessionDetail:
    """Moves a party group's session in a round, or convenes it again if it was broken off."""
    body = call.body
    database = call.services.database
    session = await database.read(find_session, session_id := call.path["session_id"])
    place = validate_place_and_start(body.place, body.starts_at)
    if not session.round:
        raise Conflict("round_none")
    if not fitting_month(session.month, body.starts_at):
        raise BadInput("round_month", month=month_vi(session.month))
    if session.stage in BROKEN_OFF:
        session_id = await round_drafts.draft_again(call, session, body.starts_at, place)
    elif session.stage == "draft":
        moved_session = replace(session, starts_at=body.starts_at, place=place)
        await database.write(round_drafts.move_draft, call, moved_session)
    else:
        move = models.RescheduleBody.from_row(body, reason=say("round.time_chosen"))
        return await move_session(call, move)
    await _convene(replace(call, path={"session_id": session_id}))
    return await _detail(call, session_id)


async def _convene(call: Call) -> None:
    services = call.services
    session_id = call.path["session_id"]
    preparation = await services.database.write(_begin_convening, call)
    if preparation is not None:
        first = convened_event(preparation, services.keys, services.web_bundle)
        actor = preparation.pseudonyms.get(call.member_id, CONVENER)

        def beside(conn: Connection, state: State) -> None:
            reserve_capacity(
                conn, preparation, call.now, services.config.sessions_at_once, "cannot_convene"
            )
            drop_circulated_rows(conn, preparation)
            drop_lapsed_chair(conn, state)

        try:
            then = partial(first_versions, preparation, actor)
            await services.session.convene(session_id, first, actor, call.now, beside, then)
        except Conflict as refusal:
            if refusal.code == "cannot_convene":
                await services.database.write(store.delete_summonses, session_id)
            raise
    await services.database.write(_finish_convening, call)


async def reply(call: Call[models.ReplyBody]) -> Done:
    """Records whether the caller will attend; an absence needs a reason."""
    session_id = call.path["session_id"]
    member_id = call.member_id
    await call.services.database.write(record_reply, session_id, member_id, call.body, call.now)
    return Done()


async def _detail(call: Call, session_id: str) -> models.SessionDetail:
    services = call.services
    stage = await services.database.read(sessions.stage, session_id)
    begun = stage is not None and stage != "draft"
    state = await services.session.state(session_id) if begun else None
    return await session_detail(call, session_id, state)


def _begin_convening(conn: Connection, call: Call) -> Preparation | None:
    """Checks that a session can be convened, stores its summonses and returns its preparation.

    Returns None if an earlier attempt has already started the session's log.
    """
    session_id = call.path["session_id"]
    store.lock_session(conn, session_id)
    session = store.session_by_id(conn, session_id)
    if session is None:
        raise NotFound()
    if session.convened_at is not None:
        raise Conflict("already_convened")
    if session.head_seq > 0:
        return None
    preparation = load_preparation(conn, session)
    if obstacles := convening_obstacles(
        conn, preparation, call.now, call.services.config.sessions_at_once
    ):
        raise Conflict("cannot_convene", why=join(obstacles))
    names = preparation.pseudonyms
    rows = [
        {"member_id": row.id, "person": names[row.id], "sent_at": call.now}
        for row in preparation.summoned
    ]
    store.put_summonses(conn, session_id, rows)
    return with_open_work(conn, preparation)


def _finish_convening(conn: Connection, call: Call) -> None:
    """Marks the session as convened and queues messages to its members and upper committee."""
    session_id = call.path["session_id"]
    store.lock_session(conn, session_id)
    session = store.session_by_id(conn, session_id)
    if session is None or session.convened_at is not None:
        return
    values: dict[str, Any] = {"convened_at": call.now, "for_month": session.month}
    if session.stage == "draft":
        values["stage"] = "convened"
    store.change_session(conn, session_id, values)
    message = ScheduleBody(
        session_id=session_id,
        cell_id=session.cell_id,
        cell_name=session.cell_name,
        title=session.title,
        starts_at=session.starts_at,
        stage="convened",
        month=session.month,
    )
    queue_schedule(conn, call.actor, message)
    enqueue_notifications(conn, call.actor, session_id, session.starts_at, "summons")
    if session.round:
        notify_head(conn, call.actor, session)
    call.actor.audit(conn, "session.convene", session.title)
