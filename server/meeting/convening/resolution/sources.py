"""HTTP handlers that import or suggest a draft resolution's text, without storing it."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.formparsers import MultiPartException
from starlette.requests import Request

from server.base.errors import BadInput
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.documents.papers import office
from server.documents.papers.pasted import pasted_text
from server.documents.papers.text import PaperText, UnreadableText
from server.http.call import Call
from server.meeting.convening.preparation import vietnamese_day
from server.meeting.convening.queries import drafts
from server.meeting.convening.resolution import models
from server.meeting.convening.resolution.api import state_of
from server.meeting.convening.resolution.circulation import logged_texts, member_ids, with_persons
from server.meeting.convening.resolution.outline import read_outline
from server.meeting.convening.resolution.point_tasks import editor_reader, point_readings
from server.meeting.convening.resolution.views import draft_people, find_session
from server.session.law.draft_tasks import joined
from server.session.law.draft_text import require_fit_counts, require_fit_text
from server.session.log.decided import adopted_texts
from server.session.log.resolution import MAX_CHARACTERS, ResolutionText
from server.session.log.resolution_nesting import nested
from server.session.log.state import ItemStage, State
from server.store.blobs import translate_os_errors
from server.store.tables.meeting import CellSession, SessionRow
from voting.kinds import PARTIAL

MAX_INPUT = 2 * MAX_CHARACTERS  # with what is left out
SESSIONS_BACK = 6
_UNSEEN = {"comments", "deletions", "hidden_text", "unseen_text"}


async def import_text(call: Call[models.PastedDraftBody]) -> models.ImportedDraft:
    _require_short(len(call.body.text))
    return await _import_paper(call, await in_thread_pool(pasted_text, call.body.text))


async def import_file(call: Call) -> models.ImportedDraft:
    """Parses an uploaded text document into a preview of a draft resolution."""
    assert isinstance(call.request, Request)
    try:
        with translate_os_errors():
            async with call.request.form(max_files=1, max_fields=0) as form:
                file = form.get("file")
                if not isinstance(file, UploadFile):
                    raise BadInput("file_missing")
                data = await file.read()
    except MultiPartException, HTTPException:
        raise BadInput("bad_upload") from None
    try:
        paper, omitted = await office.read_document(data, call.services.config.data_dir)
    except UnreadableText:
        raise BadInput("draft_unreadable") from None
    draft = await _import_paper(call, paper)
    if _UNSEEN.isdisjoint(omitted):
        return draft
    return draft.model_copy(update={"notes": [say("draft_import.unseen"), *draft.notes]})


def _require_short(characters: int) -> None:
    if characters > MAX_INPUT:
        raise BadInput("draft_import_too_long", most=MAX_CHARACTERS)


async def _import_paper(call: Call, paper: PaperText) -> models.ImportedDraft:
    _require_short(sum(len(block.text) for block in paper.blocks) + paper.cut * MAX_INPUT)
    session, roster = await _session_and_roster(call)
    day = vietnamese_day(session.starts_at)
    try:
        outline = await in_thread_pool(read_outline, paper, roster, day)
    except UnreadableText:  # a table with too many cells
        raise BadInput("draft_import_too_long", most=MAX_CHARACTERS) from None
    if not outline.text.parts:
        raise BadInput("draft_import_empty")
    text = replace(outline.text, title=outline.text.title or _usual_title(day))
    if not outline.text.title:
        outline.notes.append(say("draft_import.no_title", title=text.title))
    require_fit_text(text)
    return models.ImportedDraft.from_row(outline, text=text)


async def _session_and_roster(call: Call) -> tuple[CellSession, dict[str, str]]:
    database = call.services.database
    session = await database.read(find_session, call.path["session_id"])
    people = await database.read(draft_people, session, await state_of(call))
    return session, {person.id: person.name for person in people if person.summoned}


def _usual_title(day: date) -> str:
    return say("draft_template.title", month=day.month, year=day.year)


async def read_points(call: Call[models.TypedDraftBody]) -> models.PointReadings:
    """Reads whom the points of an unsaved draft give work to, and by when."""
    text = call.body.text.to_text()
    require_fit_counts(text)
    database = call.services.database
    session = await database.read(find_session, call.path["session_id"])
    reader = await database.read(editor_reader, session, await state_of(call))
    return await in_thread_pool(point_readings, text, reader)


async def list_sources(call: Call) -> models.DraftSources:
    """Lists texts to start a draft from: undecided drafts, the last resolution, the template."""
    session, roster = await _session_and_roster(call)
    earlier_sessions = await call.services.database.read(
        drafts.ended_sessions, session, SESSIONS_BACK
    )
    sources: list[models.DraftSource] = []
    for row in earlier_sessions:
        if row.kind != session.kind and (row.kind in PARTIAL or session.kind in PARTIAL):
            continue  # another body's
        sources += left_by(row, await call.services.session.state(row.id), roster)
        if any(source.kind == "adopted" for source in sources):
            break
    day = vietnamese_day(session.starts_at)
    body = read_outline(pasted_text(say("draft_template.body")), {}, day).text
    template = replace(body, title=_usual_title(day))
    sources.append(
        models.DraftSource(id="template", kind="template", held_at=None, text=template, notes=[])
    )
    return models.DraftSources(sources=sources)


def left_by(row: SessionRow, state: State, roster: dict[str, str]) -> Iterator[models.DraftSource]:
    """Yields an earlier session's adopted resolutions, and the drafts that it did not get to."""
    ids = member_ids(state)
    adopted_by_item = {
        passed.item: with_persons(passed.text, ids) for passed in adopted_texts(state)
    }
    drafts_by_item = {
        item_id: text
        for item_id, text in logged_texts(state).items()
        if row.stage != "closed" or state.items[item_id].stage is ItemStage.POSTPONED
    }
    for item_id, text in (drafts_by_item | adopted_by_item).items():
        text = with_persons(joined(nested(text)), {member_id: member_id for member_id in roster})
        yield models.DraftSource(
            id=f"{row.id}:{item_id}",
            kind="adopted" if item_id in adopted_by_item else "unfinished",
            held_at=row.meets_at,
            text=_without_given_tasks(text) if item_id in adopted_by_item else text,
            notes=[say("draft_import.from_adopted")] if item_id in adopted_by_item else [],
        )


def _without_given_tasks(text: ResolutionText) -> ResolutionText:
    """Removes the points' tasks and the other tasks' deadlines, so that none is given again."""
    tasks = (replace(task, due=None) for task in text.tasks if task.part is None)
    return replace(text, tasks=tuple(tasks))
