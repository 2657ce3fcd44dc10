"""HTTP handler that copies a session that was called off into a new draft.

The draft has its unfinished agenda items with their texts, attachments and draft resolutions.
If the session had been opened, the draft is its next sitting.
"""

from dataclasses import replace
from typing import NamedTuple

from server.base.errors import BadInput, Conflict, NotFound
from server.base.months import fitting_month
from server.base.user_text import one_line
from server.http.call import Call
from server.meeting.convening import attachments
from server.meeting.convening.agenda import validate_items, validate_session
from server.meeting.convening.models import AgendaItemBody, CopyBody, SessionBody, SessionDetail
from server.meeting.convening.preparation import vietnamese_day
from server.meeting.convening.queries.item_texts import copy_texts, logged_item_texts
from server.meeting.convening.remaining import remaining_agenda
from server.meeting.convening.resolution.agenda_tie import copy_drafts
from server.meeting.convening.resolution.circulation import logged_texts
from server.meeting.convening.sittings import first_sitting_id
from server.meeting.convening.views import session_detail
from server.session.law.convened import needs_late_reason
from server.store.accounts.rulings import rules_of_cell
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import AgendaItemRow, DocumentRow, SessionRow
from voting.rules import RuleSet


class _CalledOffSession(NamedTuple):
    session: SessionRow
    agenda: list[AgendaItemRow]
    documents: list[DocumentRow]


async def copy_session(call: Call[CopyBody]) -> SessionDetail:
    """Copies a cancelled or adjourned session into a new draft, without its summonses."""
    services = call.services
    old_id = call.path["session_id"]
    body = call.body
    old_session, agenda, documents = await services.database.read(_load_called_off, old_id)
    state = await services.session.state(old_id)
    agenda = remaining_agenda(state, agenda)
    remaining_ids = {row.id for row in agenda}
    texts = {item: text for item, text in logged_texts(state).items() if item in remaining_ids}
    documents = [row for row in documents if row.item_id is None or row.item_id in remaining_ids]
    draft = _as_body(old_session, agenda, body)
    values = validate_session(draft)
    values["participants"] = old_session.participants
    values["for_month"] = fitting_month(old_session.month, body.starts_at)
    rules = await services.database.read(
        rules_of_cell, old_session.cell_id, vietnamese_day(body.starts_at)
    )
    first_id = first_sitting_id(old_session)
    # A session's members have had its papers since its first sitting, so they are not sent anew.
    late_reason = None if first_id else _late_reason(body, documents, rules, call)
    items = validate_items(draft, (), rules, services.new_id)
    new_id = services.new_id()
    values |= {
        "id": new_id,
        "cell_id": old_session.cell_id,
        "stage": "draft",
        "created_at": call.now,
        "first_sitting_id": first_id,
    }
    item_ids = {row.id: item["id"] for row, item in zip(agenda, items, strict=True)}
    copies = [
        replace(
            row,
            id=services.new_id(),
            session_id=new_id,
            item_id=item_ids.get(row.item_id or ""),
            uploaded_at=row.uploaded_at if first_id else call.now,
            uploaded_by=call.account_id,
            late_reason=row.late_reason if first_id else late_reason,
        )
        for row in documents
    ]
    for row, document_copy in zip(documents, copies, strict=True):
        await attachments.copy_blobs(services, row.id, document_copy.id, row.pages)

    def create(conn: Connection) -> None:
        store.create_session(conn, values)
        store.put_agenda(conn, new_id, items)
        copy_drafts(conn, old_id, new_id, texts, item_ids)
        copy_texts(conn, new_id, logged_item_texts(conn, state), item_ids)
        for document_copy in copies:
            store.create_document(conn, document_copy)
        call.actor.audit(conn, "session.copy", values["title"])

    try:
        await services.database.write(create)
    except Exception:
        for document_copy in copies:
            await attachments.delete_blobs(services, document_copy.id)
        raise
    return await session_detail(call, new_id, None)


def _load_called_off(conn: Connection, session_id: str) -> _CalledOffSession:
    """Loads a cancelled or adjourned session, its agenda and attachments. Raises Conflict."""
    session = store.session_by_id(conn, session_id)
    if session is None:
        raise NotFound()
    if session.round:
        raise Conflict("round_fixed")
    if session.stage != "adjourned" and (session.stage != "abandoned" or session.opened_at):
        raise Conflict("not_called_off")
    documents = store.documents(conn, session_id, None)
    return _CalledOffSession(session, list(store.agenda(conn, session_id)), list(documents))


def _as_body(old: SessionRow, agenda: list[AgendaItemRow], body: CopyBody) -> SessionBody:
    return SessionBody(
        title=old.title,
        starts_at=body.starts_at,
        place=old.place,
        mode=old.mode,
        kind=old.kind,
        chair_id=old.chair_id,
        minute_taker_id=old.minute_taker_id,
        items=[AgendaItemBody.from_row(row, id=None) for row in agenda],
    )


def _late_reason(
    body: CopyBody, documents: list[DocumentRow], rules: RuleSet, call: Call
) -> str | None:
    """Returns the reason given for sending copied attachments late, or None if they are on time.

    Raises Conflict if they are late and no reason was given.
    """
    late_reason = one_line(body.late_reason or "")
    if late_reason and not attachments.is_valid_reason(late_reason):
        raise BadInput("bad_late_reason")
    if not documents or not needs_late_reason(rules, body.starts_at, call.now):
        return None
    if not late_reason:
        raise Conflict("late_reason_needed", days=rules.number("materials.lead_days"))
    return late_reason
