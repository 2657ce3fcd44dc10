"""HTTP handler that creates a month's draft session by copying the last session."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from server.base.errors import BadInput, Conflict
from server.base.months import month_number, month_of, month_vi
from server.base.texts import say
from server.base.times import VIETNAM, from_text
from server.http.call import Call
from server.meeting.convening.agenda import YEARS, item_bars, validate_items, validate_session
from server.meeting.convening.attachments import delete_blobs
from server.meeting.convening.copying import closing_row, remaining_agenda
from server.meeting.convening.models import AgendaItemBody, SessionBody, SessionDetail
from server.meeting.convening.named_months import shift_months
from server.meeting.convening.preparation import vietnamese_day
from server.meeting.convening.queries import drafts
from server.meeting.convening.resolution.agenda_tie import copy_drafts, resolution_items
from server.meeting.convening.resolution.sources import left_by
from server.meeting.convening.round_drafts import copied_files
from server.meeting.convening.sittings import first_sitting_id
from server.meeting.convening.views import session_detail
from server.notebook.checklist import schedule
from server.notebook.checklist.models import PrepareMonthBody
from server.notebook.checklist.queries import cell_sessions, lock_cell
from server.session.log.resolution import ResolutionText
from server.store.accounts import people
from server.store.accounts.rulings import rules_of_cell
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import AgendaItemRow, SessionRow


async def prepare_month(call: Call[PrepareMonthBody]) -> SessionDetail:
    """Creates the month's draft session from the last session, or returns the existing draft."""
    services = call.services
    cell_id = call.path["cell_id"]
    starts_at = call.body.starts_at
    if starts_at <= call.now or starts_at.year not in YEARS:
        raise BadInput("bad_start")
    sessions = await services.database.read(cell_sessions, cell_id)
    month = await month_to_prepare(call, sessions, starts_at)
    unfinished_session = schedule.broken_off(sessions, month)
    model = unfinished_session or schedule.last_regular(sessions)
    if model is None:
        # The first request's draft may have taken the place of the only model.
        if (draft := schedule.monthly_session(sessions, month)) and draft.stage == "draft":
            return await session_detail(call, draft.id, None)
        raise Conflict("month_no_model")
    texts = await last_texts(call, model)
    state = await services.session.state(model.id)
    model_month = month_number(model.month)

    first_id = first_sitting_id(model) if unfinished_session else None
    documents = await services.database.read(store.documents, model.id, None) if first_id else ()

    def create(conn: Connection, document_ids: Mapping[str, str]) -> str:
        # The lock keeps two simultaneous requests from each creating a draft.
        lock_cell(conn, cell_id)
        if existing_session := schedule.monthly_session(cell_sessions(conn, cell_id), month):
            if existing_session.stage != "draft":
                raise Conflict("month_convened", month=month_vi(month_of(month)))
            return existing_session.id
        rules = rules_of_cell(conn, cell_id, vietnamese_day(starts_at))
        agenda = store.agenda(conn, model.id)
        if unfinished_session:
            candidate_items = remaining_agenda(state, agenda)
        else:
            candidate_items = recurring_items(agenda, model.kind)
        copied_items = [
            item
            for item in candidate_items
            if not item_bars(item.decision, item.contents, model.mode, rules)
            and not is_formality(item)
        ]
        if unfinished_session and unfinished_session.opened_at and not copied_items:
            copied_items = [closing_row(state)]
        item_bodies = [_next_item(item, model_month, month) for item in copied_items]
        body = _draft_body(
            model, starts_at, month, item_bodies, is_resumed=bool(unfinished_session)
        )
        session_id = services.new_id()
        items = validate_items(body, (), rules, services.new_id)
        values = validate_session(body) | {"id": session_id, "cell_id": cell_id, "stage": "draft"}
        values["first_sitting_id"] = first_id
        store.create_session(conn, values | {"participants": [], "created_at": call.now})
        store.put_agenda(conn, session_id, items)
        new_ids = {old.id: new["id"] for old, new in zip(copied_items, items, strict=True)}
        for row in documents:
            if row.item_id is None or row.item_id in new_ids:
                item_id = new_ids.get(row.item_id or "")
                copy = replace(row, id=document_ids[row.id], session_id=session_id, item_id=item_id)
                store.create_document(conn, copy)
        carried_texts = _texts_to_carry(texts, copied_items, model_month, month)
        if unfinished_session:
            copy_drafts(conn, model.id, session_id, carried_texts, new_ids)
        else:
            drafts.put_texts(
                conn, session_id, {new_ids[key]: carried_texts[key] for key in carried_texts}
            )
        call.actor.audit(conn, "session.create", values["title"])
        return session_id

    async with copied_files(call, documents, 1) as (document_ids,):
        draft_id = await services.database.write(create, document_ids)
    attached_rows = await services.database.read(store.documents, draft_id, None)
    # The files of finished items are not needed, and none is if the draft existed already.
    for unused_id in {*document_ids.values()} - {row.id for row in attached_rows}:
        await delete_blobs(services, unused_id)
    return await session_detail(call, draft_id, None)


def _draft_body(
    model: SessionRow,
    starts_at: datetime,
    month: int,
    items: list[AgendaItemBody],
    *,
    is_resumed: bool,
) -> SessionBody:
    """Describes the new session. One that resumes `model` keeps its title, kind and chair."""
    local_start = starts_at.astimezone(VIETNAM)
    monthly_title = say("month.title", month=local_start.month, year=local_start.year)
    return SessionBody(
        title=model.title if is_resumed else monthly_title,
        starts_at=starts_at,
        month=month_of(month),
        place=model.place,
        mode=model.mode,
        kind=model.kind if is_resumed else "monthly",
        chair_id=model.chair_id if is_resumed else None,
        minute_taker_id=model.minute_taker_id,
        items=items,
    )


def _texts_to_carry(
    texts: Mapping[str, ResolutionText],
    items: Sequence[AgendaItemRow],
    model_month: int,
    month: int,
) -> dict[str, ResolutionText]:
    """Returns the resolution texts of these items, with the months in their titles moved on."""
    return {
        item_id: replace(text, title=shift_months(text.title, model_month, month))
        for item_id, text in texts.items()
        if item_id in resolution_items(items)
    }


async def adjourned_until(call: Call, session: SessionRow | None) -> datetime | None:
    if session is None or session.stage != "adjourned":
        return None
    return from_text((await call.services.session.state(session.id)).adjourned_until)


async def month_to_prepare(call: Call, sessions: Sequence[SessionRow], starts_at: datetime) -> int:
    """Returns the month of that time, or the one before if its session was put off into it."""
    month = month_number(starts_at)
    if unfinished_session := schedule.broken_off(sessions, month - 1):
        resumes_at = await adjourned_until(call, unfinished_session) or unfinished_session.starts_at
        return month - 1 if month_number(resumes_at) == month else month
    previous_session = schedule.monthly_session(sessions, month - 1)
    # A repeated request must find the draft that the first request made for the previous month.
    is_repeat = previous_session and (previous_session.stage, previous_session.starts_at) == (
        "draft",
        starts_at,
    )
    return month - 1 if is_repeat else month


async def last_texts(call: Call, model: SessionRow) -> dict[str, ResolutionText]:
    """Returns the resolution texts that a session adopted or left undecided, by agenda item."""
    read = call.services.database.read
    roster = {row.id: row.name for row in await read(people.current_members, model.cell_id)}
    sources = left_by(model, await call.services.session.state(model.id), roster)
    return {source.id.partition(":")[2]: source.text for source in sources}


def recurring_items(agenda: Sequence[AgendaItemRow], kind: str) -> list[AgendaItemRow]:
    """Returns the agenda items to copy into next month's session.

    It omits one-off motions, items about people or secrets, and the month's special theme.
    """
    theme = say("month.theme") if kind == "monthly_thematic" else None
    return [
        item
        for item in agenda
        if not item.contents
        and (item.kind != "vote" or item.decision == "resolution")
        and not (theme and theme in item.title.lower())
    ]


def is_formality(item: AgendaItemRow) -> bool:
    """Whether the item names nothing but steps of the opening or the closing."""
    remaining_title, step_count = re.subn(say("month.formalities"), "", item.title.lower())
    remaining_title = re.sub(say("month.formality_fillers"), "", remaining_title)
    return item.kind != "vote" and step_count > 0 and not any(map(str.isalnum, remaining_title))


def _next_item(item: AgendaItemRow, model_month: int, month: int) -> AgendaItemBody:
    motion = item.motion and shift_months(item.motion, model_month, month)
    title = shift_months(item.title, model_month, month)
    return AgendaItemBody.from_row(item, id=None, title=title, motion=motion)
