"""HTTP handlers that read, save and import the text of an agenda item.

A row holds the current version, and saving destroys the one before. The log gets only hashes.
"""

from collections.abc import Sequence

from pydantic import Field

from server.base.errors import BadInput, Forbidden, NotFound
from server.base.model import Model
from server.base.revisions import Edit, require_revision, revision_of
from server.base.threads import in_thread_pool
from server.documents.papers.pasted import pasted_text
from server.documents.papers.stored_text import paper_text
from server.documents.papers.text import Doubt, PaperText, UnreadableText
from server.http.authorise import leads
from server.http.call import Call
from server.meeting.convening.earlier_text import earlier_text, reports_on_tasks
from server.meeting.convening.preparation import load_preparation, with_open_work
from server.meeting.convening.queries import item_texts as queries
from server.meeting.convening.resolution.api import change_text, state_of
from server.meeting.convening.resolution.outline import read_plain_outline
from server.meeting.convening.resolution.sources import MAX_INPUT
from server.meeting.convening.resolution.views import find_session
from server.meeting.convening.round_texts import share_with_round
from server.session.law.context import Events
from server.session.law.draft_requests import PartBody
from server.session.law.item_texts import as_tree, is_preparable, prepare_text
from server.session.law.refusal import Unlawful
from server.session.log.events import TaskLine
from server.session.log.item_texts import parts_hash
from server.session.log.resolution import MAX_CHARACTERS, Part
from server.session.log.state import State
from server.session.record.people import with_distinct_names
from server.store.caller import Principal
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.meeting import AgendaItemRow, CellSession
from voting.decision import Content


class SaveItemTextBody(Edit):
    """No parts remove the text."""

    parts: list[PartBody]


class ItemTextSource(Model):
    """Pasted text, or the id of one of the item's `sources`."""

    text: str = ""
    document: str | None = None


class SourcePaper(Model):
    id: str
    name: str


class PreparedItemText(Model):
    label: str  # the item's number
    title: str
    presenter_name: str
    parts: list[Part]  # empty if the item has no text
    revision: str
    may_edit: bool
    sent: bool  # the session is convened, so members read whatever is saved
    sources: list[SourcePaper]  # the attachments that the text can be taken from
    # For its authors: the item's text of last month, and the earlier tasks that it reports on.
    earlier_parts: list[Part] = Field(default_factory=list)
    tasks: list[TaskLine] = Field(default_factory=list)


class ImportedItemText(Model):
    """A preview; nothing was stored."""

    parts: list[Part]
    doubts: dict[str, list[Doubt]] = Field(default_factory=dict)  # by the id of a part, or "~all"


async def show_item_text(call: Call) -> PreparedItemText:
    prepared = await _load_text(call)
    if not prepared.may_edit:
        return prepared
    earlier_parts = await earlier_text(call, call.path["session_id"], call.path["item_id"])
    return prepared.model_copy(update={"earlier_parts": list(earlier_parts)})


async def _load_text(call: Call) -> PreparedItemText:
    state = await state_of(call)
    ids = call.path["session_id"], call.path["item_id"]
    return await call.services.database.read(_prepared_text, *ids, call.principal, state)


def _prepared_text(
    conn: Connection, session_id: str, item_id: str, viewer: Principal, state: State | None
) -> PreparedItemText:
    session = find_session(conn, session_id)
    if state is None:
        return _text_of_draft(conn, session, item_id)
    item = state.items.get(item_id)
    if item is None:
        raise NotFound()
    may_edit = is_preparable(state, item_id) and _is_author(viewer, state, item_id)
    shows_tasks = may_edit and reports_on_tasks(item.line.title)
    parts = queries.logged_text(conn, state, item_id)
    return PreparedItemText(
        label=str(item.label),
        title=item.line.title,
        presenter_name=with_distinct_names(state).name(state.planned(item.line.presenter_id)),
        parts=list(parts),
        revision=revision_of(parts),
        may_edit=may_edit,
        sent=True,
        sources=_sources(conn, session_id, item_id),
        tasks=list(state.convened.tasks) if shows_tasks else [],
    )


def _text_of_draft(conn: Connection, session: CellSession, item_id: str) -> PreparedItemText:
    """Only leaders can open a draft."""
    prepared = load_preparation(conn, session)
    item = _find_item(prepared.items, item_id)
    may_edit = Content.STATE_SECRET not in item.contents
    shows_tasks = may_edit and reports_on_tasks(item.title)
    names: dict[str | None, str] = {row.id: row.name for row in prepared.summoned}
    parts = prepared.texts.get(item_id, ())
    return PreparedItemText(
        label=str(item.number),
        title=item.title,
        presenter_name=names.get(item.presenter_id, ""),
        parts=list(parts),
        revision=revision_of(parts),
        may_edit=may_edit,
        sent=False,
        sources=_sources(conn, session.id, item_id),
        tasks=list(with_open_work(conn, prepared).tasks) if shows_tasks else [],
    )


def _find_item(agenda: Sequence[AgendaItemRow], item_id: str) -> AgendaItemRow:
    item = next((row for row in agenda if row.id == item_id), None)
    if item is None:
        raise NotFound()
    return item


def _is_author(viewer: Principal, state: State, item_id: str) -> bool:
    """Whether the viewer leads the cell, chairs the session or is to present the item."""
    item = state.items.get(item_id)
    presenter = state.planned(item.line.presenter_id) if item else None
    person = None if viewer.member_id is None else state.person_of(viewer.member_id)
    has_role = person is not None and person in (state.chair, presenter)
    return has_role or leads(viewer, state.convened.cell_id)


def _sources(conn: Connection, session_id: str, item_id: str) -> list[SourcePaper]:
    """Lists the item's attachments, and those of no item that are not about people."""
    return [
        SourcePaper(id=row.id, name=row.name)
        for row in convening.documents(conn, session_id, None)
        if row.item_id == item_id or (row.item_id is None and not row.contents)
    ]


async def save_item_text(call: Call[SaveItemTextBody]) -> PreparedItemText:
    """Saves an item's text. After the convening, members can read it at once."""
    session_id = call.path["session_id"]
    item_id = call.path["item_id"]
    database = call.services.database
    typed = map(PartBody.to_part, call.body.parts)
    parts = as_tree(tuple(part for part in typed if part.text or part.label))
    session = await database.read(find_session, session_id)
    earlier = await database.read(queries.stored_text, session_id, item_id)

    def check_draft(conn: Connection) -> None:
        item = _find_item(convening.agenda(conn, session_id), item_id)
        if Content.STATE_SECRET in item.contents:
            raise Unlawful("secret_words", number=item.number)

    def in_log(state: State, actor: str) -> Events:
        if not _is_author(call.principal, state, item_id):
            raise Forbidden("item_text_of_another")
        return prepare_text(state, actor, item_id, parts_hash(parts))

    def store_words(conn: Connection) -> None:
        stored = queries.stored_text(conn, session_id, item_id)
        require_revision(call.body.revision, revision_of(stored))
        queries.replace_text(conn, session_id, item_id, parts, call.now)
        call.actor.audit(conn, "item_text.save", session.title)

    await change_text(call, check_draft, in_log, store_words)
    if leads(call.principal, session.cell_id):
        await share_with_round(call, earlier, parts)
    await database.clear_journal()
    return await show_item_text(call)


async def import_item_text(call: Call[ItemTextSource]) -> ImportedItemText:
    """Reads pasted text or an attachment into paragraphs and lists, without storing them."""
    prepared = await _load_text(call)
    if not prepared.may_edit:
        raise Forbidden("item_text_of_another")
    paper = await _source_text(call, prepared)
    if paper.cut or sum(len(block.text) for block in paper.blocks) > MAX_INPUT:
        raise BadInput("item_text_too_long", most=MAX_CHARACTERS)
    is_document = call.body.document is not None
    try:
        outline = await in_thread_pool(read_plain_outline, paper, is_document)
    except UnreadableText:  # a table with too many cells
        raise BadInput("item_text_too_long", most=MAX_CHARACTERS) from None
    if not outline.text.parts:
        raise BadInput("item_text_not_found")
    return ImportedItemText(parts=list(as_tree(outline.text.parts)), doubts=outline.doubts)


async def _source_text(call: Call[ItemTextSource], prepared: PreparedItemText) -> PaperText:
    body = call.body
    if body.document is None:
        if len(body.text) > MAX_INPUT:
            raise BadInput("item_text_too_long", most=MAX_CHARACTERS)
        return await in_thread_pool(pasted_text, body.text)
    if all(source.id != body.document for source in prepared.sources):
        raise NotFound()
    return await paper_text(call.services, body.document)
