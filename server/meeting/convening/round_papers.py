"""Repeats a change to one group's attachments in the round's groups that have yet to meet.

A withdrawn attachment stays only in the sessions that opened with it, as part of their record.
"""

from contextlib import suppress
from dataclasses import replace

from server.base.texts import say
from server.base.times import vietnam_day
from server.http.call import Call
from server.meeting.convening import attachments
from server.meeting.convening.first_entry import document_line
from server.meeting.convening.notifications import SessionNotice, notify_summoned
from server.meeting.convening.round_drafts import copied_files
from server.meeting.rounds.waiting import UNLOGGED, waiting_groups
from server.session.law import convened as law
from server.session.law.refusal import Unlawful
from server.session.log.stages import GATHERING
from server.session.log.state import State
from server.store.accounts.rulings import rules_of_session
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import DocumentRow


async def add_to_other_groups(call: Call, document: DocumentRow) -> None:
    read = call.services.database.read
    groups = await read(
        waiting_groups, document.session_id, document.item_id, ("draft", *GATHERING)
    )
    for session, item_id in groups:
        if await read(_copy_of, document, session.id, item_id):
            continue
        if session.stage == "draft":
            rules = await read(rules_of_session, session.id, vietnam_day(session.starts_at))
        else:
            rules = (await call.services.session.state(session.id)).rules
        is_late = law.needs_late_reason(rules, session.starts_at, document.uploaded_at)
        reason = (document.late_reason or say("round.late_paper")) if is_late else None
        async with copied_files(call, [document], 1) as (ids,):
            copy = replace(document, id=ids[document.id], session_id=session.id, item_id=item_id)
            await _add(call, replace(copy, late_reason=reason))


async def withdraw_from_other_groups(call: Call, document: DocumentRow, reason: str) -> None:
    read = call.services.database.read
    for session, item_id in await read(waiting_groups, document.session_id, document.item_id):
        if copy := await read(_copy_of, document, session.id, item_id):
            with suppress(Unlawful):  # it may have just opened; leaders see where a copy remains
                await withdraw(call, copy, reason)
    for copy_id in await call.services.database.write(_delete_unused_copies, call, document):
        await attachments.delete_blobs(call.services, copy_id)


def _delete_unused_copies(conn: Connection, call: Call, document: DocumentRow) -> list[str]:
    """Deletes the copies in unopened sessions whose log has ended or not begun; returns the ids."""
    deleted_ids = []
    for session, item_id in waiting_groups(conn, document.session_id, document.item_id, UNLOGGED):
        unchanged = store.lock_session(conn, session.id) in UNLOGGED
        if unchanged and (copy := _copy_of(conn, document, session.id, item_id)):
            store.withdraw_document(conn, copy, call.now)
            call.actor.audit(conn, "document.withdraw", session.title)
            deleted_ids.append(copy.id)
    return deleted_ids


async def withdraw(call: Call, document: DocumentRow, reason: str) -> State:
    """Logs that an attachment is withdrawn from its session, and destroys it."""

    def beside(conn: Connection, state: State) -> None:
        store.withdraw_document(conn, document, call.now)
        words = {"title": state.convened.title, "name": document.name, "reason": reason}
        notify_summoned(conn, call.actor, state.session, SessionNotice("document_withdrawn", words))
        call.actor.audit(conn, "document.withdraw", state.convened.title)

    state = await call.services.session.change_convened(
        document.session_id,
        call.principal.member_id,
        call.now,
        lambda state, actor: law.withdraw_document(state, actor, document.id, reason),
        beside,
    )
    await attachments.delete_blobs(call.services, document.id)
    return state


async def _add(call: Call, document: DocumentRow) -> None:
    def add_to_draft(conn: Connection) -> bool:
        if is_draft := store.lock_session(conn, document.session_id) == "draft":
            store.create_document(conn, document)
        return is_draft

    if await call.services.database.write(add_to_draft):
        return
    await call.services.session.change_convened(
        document.session_id,
        call.principal.member_id,
        call.now,
        lambda state, actor: law.add_document(state, actor, document_line(document), None, ""),
        lambda conn, _: store.create_document(conn, document),
    )


def _copy_of(
    conn: Connection, document: DocumentRow, session_id: str, item_id: str | None
) -> DocumentRow | None:
    rows = store.documents(conn, session_id, None)
    return next(
        (row for row in rows if (row.sha256, row.item_id) == (document.sha256, item_id)), None
    )
