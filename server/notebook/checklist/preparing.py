"""HTTP handler that creates a month's draft session by copying the last session."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from server.base.errors import BadInput, Conflict
from server.base.months import month_number, month_of, month_vi
from server.base.texts import say
from server.base.times import VIETNAM, from_text
from server.http.call import Call
from server.meeting.convening.agenda import YEARS, item_bars, validate_items, validate_session
from server.meeting.convening.attachments import delete_blobs
from server.meeting.convening.models import AgendaItemBody, SessionBody, SessionDetail
from server.meeting.convening.named_months import shift_months
from server.meeting.convening.open_business import (
    OpenItem,
    copy_id,
    find_on_agenda,
    left_open,
    petition_items,
)
from server.meeting.convening.preparation import vietnamese_day
from server.meeting.convening.queries import drafts, item_texts
from server.meeting.convening.remaining import closing_row, remaining_agenda
from server.meeting.convening.resolution.agenda_tie import copy_drafts, resolution_items
from server.meeting.convening.resolution.sources import left_by
from server.meeting.convening.round_drafts import copied_files
from server.meeting.convening.sittings import first_sitting_id
from server.meeting.convening.views import session_detail
from server.notebook.checklist import schedule
from server.notebook.checklist.models import PrepareMonthBody
from server.notebook.checklist.next_agenda import is_formality, next_agenda
from server.notebook.checklist.queries import lock_cell
from server.session.log.resolution import ResolutionText
from server.session.log.state import State
from server.store.accounts import people
from server.store.accounts.rulings import rules_of_cell
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import AgendaItemRow, DocumentRow, SessionRow
from voting.ruleset import RuleSet


@dataclass(frozen=True, slots=True)
class _Plan:
    """A draft session, and the rows of earlier sessions that it copies."""

    body: SessionBody
    originals: Sequence[AgendaItemRow]  # of the items in `body`
    unheard_items: Sequence[AgendaItemRow]  # the originals whose texts are kept
    documents: Sequence[DocumentRow]
    resumed_session: SessionRow | None = None


async def prepare_month(call: Call[PrepareMonthBody]) -> SessionDetail:
    """Creates the month's draft session from the last session, or returns the existing draft."""
    read = call.services.database.read
    cell_id = call.path["cell_id"]
    starts_at = call.body.starts_at
    if starts_at <= call.now or starts_at.year not in YEARS:
        raise BadInput("bad_start")
    sessions = await read(store.cell_sessions, cell_id)
    month = await month_to_prepare(call, sessions, starts_at)
    unfinished_session = schedule.broken_off(sessions, month)
    model = unfinished_session or schedule.last_regular(sessions)
    if model is None:
        # The first request's draft may have taken the place of the only model.
        if (draft := schedule.monthly_session(sessions, month)) and draft.stage == "draft":
            return await session_detail(call, draft.id, None)
        raise Conflict("month_no_model")
    rules = await read(rules_of_cell, cell_id, vietnamese_day(starts_at))
    if unfinished_session:
        state = await call.services.session.state(model.id)
        plan = await read(_plan_next_sitting, model, state, starts_at, month, rules)
    else:
        plan = await read(_plan_new_month, model, sessions, starts_at, month, rules)
    draft_id = await _create_draft(call, plan, sessions, month, rules)
    return await session_detail(call, draft_id, None)


def _plan_next_sitting(
    conn: Connection,
    model: SessionRow,
    state: State,
    starts_at: datetime,
    month: int,
    rules: RuleSet,
) -> _Plan:
    remaining_rows = remaining_agenda(state, store.agenda(conn, model.id))
    originals = [row for row in remaining_rows if _is_usable(row, model, rules)]
    if model.opened_at and not originals:
        originals = [closing_row(state)]
    return _Plan(
        body=_draft_body(model, starts_at, month, originals, is_resumed=True),
        originals=originals,
        unheard_items=originals,
        documents=_sitting_papers(conn, model, originals),
        resumed_session=model,
    )


def _plan_new_month(
    conn: Connection,
    model: SessionRow,
    sessions: Sequence[SessionRow],
    starts_at: datetime,
    month: int,
    rules: RuleSet,
) -> _Plan:
    petitions = petition_items(conn, model.cell_id, sessions)
    business = left_open(conn, model.cell_id, sessions, petitions, starts_at)
    agenda = store.agenda(conn, model.id)
    # A petition's item comes back only as open business, and so ends with the answer.
    petition_ids = find_on_agenda(petitions, model, agenda)
    agenda = [row for row in agenda if row.id not in petition_ids]
    rows = next_agenda(model, agenda, business, month)
    originals = [row for row in rows if _is_usable(row, model, rules)]
    return _Plan(
        body=_draft_body(model, starts_at, month, originals, is_resumed=False),
        originals=originals,
        # An item whose month was advanced needs a new text, and is only offered the old one.
        unheard_items=[item.row for item in business if item.row in originals],
        documents=_open_papers(conn, business, originals),
    )


async def _create_draft(
    call: Call, plan: _Plan, sessions: Sequence[SessionRow], month: int, rules: RuleSet
) -> str:
    """Returns the id of the new draft, or of the one that the month already has."""
    services = call.services
    cell_id = call.path["cell_id"]
    resumed = plan.resumed_session
    texts = await _resolution_texts(call, sessions, plan.originals, month)
    session_id = services.new_id()
    new_ids = {(row.session_id, row.id): copy_id(session_id, row) for row in plan.originals}
    kept_texts = {}
    for row in plan.unheard_items:
        state = await services.session.state(row.session_id)
        parts = await services.database.read(item_texts.logged_text, state, row.id)
        kept_texts[new_ids[row.session_id, row.id]] = parts

    def create(conn: Connection, document_ids: Mapping[str, str]) -> str:
        # The lock keeps two simultaneous requests from each creating a draft.
        lock_cell(conn, cell_id)
        if existing_session := schedule.monthly_session(store.cell_sessions(conn, cell_id), month):
            if existing_session.stage != "draft":
                raise Conflict("month_convened", month=month_vi(month_of(month)))
            return existing_session.id
        item_ids = iter(new_ids.values())
        items = validate_items(plan.body, (), rules, lambda: next(item_ids))
        values = validate_session(plan.body)
        values |= {"id": session_id, "cell_id": cell_id, "stage": "draft"}
        values["first_sitting_id"] = first_sitting_id(resumed) if resumed else None
        store.create_session(conn, values | {"participants": [], "created_at": call.now})
        store.put_agenda(conn, session_id, items)
        item_texts.add_texts(conn, session_id, kept_texts)
        for row in plan.documents:
            item_id = new_ids.get((row.session_id, row.item_id or ""))
            copy = replace(row, id=document_ids[row.id], session_id=session_id, item_id=item_id)
            store.create_document(conn, copy)
        if resumed:
            model_texts = {item_id: text for (_, item_id), text in texts.items()}
            model_ids = {item_id: new_id for (_, item_id), new_id in new_ids.items()}
            copy_drafts(conn, resumed.id, session_id, model_texts, model_ids)
        else:
            drafts.put_texts(conn, session_id, {new_ids[key]: texts[key] for key in texts})
        call.actor.audit(conn, "session.create", values["title"])
        return session_id

    async with copied_files(call, plan.documents, 1) as (document_ids,):
        draft_id = await services.database.write(create, document_ids)
    if draft_id != session_id:
        for unused_id in document_ids.values():
            await delete_blobs(services, unused_id)
    return draft_id


def _is_usable(item: AgendaItemRow, model: SessionRow, rules: RuleSet) -> bool:
    return not item_bars(item.decision, item.contents, model.mode, rules) and not is_formality(item)


def _sitting_papers(
    conn: Connection, model: SessionRow, items: Sequence[AgendaItemRow]
) -> list[DocumentRow]:
    """Returns the attachments that a next sitting keeps: all but those of finished items."""
    kept_ids = {None, *(item.id for item in items)}
    rows = store.documents(conn, model.id, None) if first_sitting_id(model) else ()
    return [row for row in rows if row.item_id in kept_ids]


def _open_papers(
    conn: Connection, business: Sequence[OpenItem], items: Sequence[AgendaItemRow]
) -> list[DocumentRow]:
    """Returns the attachments of those items that were left open. Members have had them since."""
    open_keys = {(item.row.session_id, item.row.id) for item in business}
    return [
        replace(row, late_reason=None)
        for item in items
        if (item.session_id, item.id) in open_keys
        for row in store.documents(conn, item.session_id, None)
        if row.item_id == item.id
    ]


def _draft_body(
    model: SessionRow,
    starts_at: datetime,
    month: int,
    originals: Sequence[AgendaItemRow],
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
        items=[AgendaItemBody.from_row(row, id=None) for row in originals],
    )


async def _resolution_texts(
    call: Call, sessions: Sequence[SessionRow], items: Sequence[AgendaItemRow], month: int
) -> dict[tuple[str, str], ResolutionText]:
    """Returns these items' resolutions by session and item, with their titles' months moved on."""
    texts = {}
    for session in sessions:
        item_ids = resolution_items([item for item in items if item.session_id == session.id])
        if not item_ids:
            continue
        for item_id, text in (await last_texts(call, session)).items():
            if item_id in item_ids:
                title = shift_months(text.title, month_number(session.month), month)
                texts[session.id, item_id] = replace(text, title=title)
    return texts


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
