"""Saves the secretary's draft of a document and freezes it as an immutable version."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple

from server.base.errors import BadInput, Conflict
from server.base.revisions import require_revision
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.base.user_text import one_line, paragraphs
from server.documents.issuing.corrections import corrections_of
from server.documents.issuing.drafting import (
    VersionInput,
    decided_passages,
    draft_document,
    editable_texts,
    is_later_text,
    source_log_head,
)
from server.documents.issuing.kinds import (
    ANNEXES,
    SessionHistory,
    in_session_wording,
    kind_of,
    recorded_title,
    signers_of,
)
from server.documents.issuing.models import IssueBody, WritingBody, WritingPlace
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import MAX_VERSIONS, Record, unsigned_file_fields
from server.documents.issuing.search_passages import index_issued
from server.documents.issuing.session_documents import SessionDocuments
from server.documents.render.html import render_html
from server.documents.render.pdf import render_pdf
from server.session.law.draft_tasks import reader_of
from server.session.minutes.numbers import register_years
from server.store.accounts.rulings import rules_of_cell
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.verify.catalogue import phrase


class FieldLimits(NamedTuple):
    characters: int
    lines: int


DEFAULT_LIMITS = FieldLimits(characters=20_000, lines=400)
# Recipients must fit on one page with the signature.
LIMITS_BY_PLACE = {
    "subject": FieldLimits(characters=400, lines=4),
    "recipients": FieldLimits(characters=600, lines=12),
}


def writing_places(folder: SessionDocuments, name: str) -> list[WritingPlace]:
    texts = folder.drafts[name].texts if name in folder.drafts else {}
    return [
        WritingPlace(
            key=field.key,
            label=say(f"issuing.place.{field.key}"),
            text=texts.get(field.key, field.proposed),
            most=LIMITS_BY_PLACE.get(field.key, DEFAULT_LIMITS).characters,
            proposed=field.proposed,
            later=is_later_text(name, field.key),
        )
        for field in editable_texts(folder.history, name)
    ]


def correctable_passages(folder: SessionDocuments, name: str) -> list[WritingPlace]:
    """Lists the voted or concluded passages whose spelling may be corrected after version 1."""
    texts = folder.drafts[name].texts if name in folder.drafts else {}
    editable_passages = decided_passages(folder.history, name) if folder.versions[name] else ()
    return [
        WritingPlace(
            key=passage.key,
            label=passage.title,
            text=texts.get(passage.key, passage.words),
            most=DEFAULT_LIMITS.characters,
            proposed=passage.words,
        )
        for passage in editable_passages
    ]


def _stored_texts(folder: SessionDocuments, name: str) -> dict[str, str]:
    """Returns the draft's texts by key: every editable field and each corrected passage."""
    corrected_passages = (
        text for text in correctable_passages(folder, name) if text.text != text.proposed
    )
    return {text.key: text.text for text in (*writing_places(folder, name), *corrected_passages)}


def within_limits(key: str, words: str) -> bool:
    chars, lines = LIMITS_BY_PLACE.get(key, DEFAULT_LIMITS)
    return len(words) <= chars and len(words.splitlines()) <= lines


async def save_draft(
    services: CoreServices, folder: SessionDocuments, name: str, body: WritingBody
) -> None:
    """Validates and saves a draft's texts. Raises Conflict if it changed since it was read."""
    texts = _stored_texts(folder, name)
    passages = {passage.key: passage for passage in correctable_passages(folder, name)}
    places = {place.key: place for place in writing_places(folder, name)} | passages
    for key, words in body.texts.items():
        if key not in places:
            raise BadInput("issue_place")
        if not within_limits(key, words):
            chars, lines = LIMITS_BY_PLACE.get(key, DEFAULT_LIMITS)
            raise BadInput("issue_long", place=places[key].label, most=chars, lines=lines)
        texts[key] = paragraphs(words)
        if key in passages and passages[key].proposed in (words, texts[key]):
            del texts[key]
    await in_thread_pool(require_form_only, folder.history, name, texts)
    if name in folder.drafts and folder.drafts[name].texts == texts:
        return  # the client sent the same draft again, because the response was lost
    stored_revision = folder.drafts[name].revision if name in folder.drafts else 0
    require_revision(body.revision, stored_revision, "issue_changed")
    session_id = folder.history.state.session
    if not await services.database.write(
        issuing.put_draft, session_id, name, stored_revision, texts
    ):
        raise Conflict("issue_changed")


def require_form_only(history: SessionHistory, name: str, texts: Mapping[str, str]) -> None:
    reader = reader_of(history.state)
    for correction in corrections_of(decided_passages(history, name), texts):
        old_person = reader.terms(correction.passage.words).person
        is_reassigned = old_person and reader.terms(correction.words).person != old_person
        if excess := correction.excess or ("assignee" if is_reassigned else None):
            explanation = phrase(f"issuing.excess_{excess}")
            raise BadInput("issue_not_form", name=correction.passage.name, why=explanation)


def next_version_input(
    folder: SessionDocuments, name: str, now: datetime, reason: str = "…"
) -> VersionInput:
    """Returns the inputs for the draft's next version. Raises Conflict if nobody can sign."""
    history = folder.history
    signers = signers_of(history, name, folder.able_leaders) or signers_of(
        history, name, folder.leaders
    )
    if not signers and folder.able_leaders:
        # The pages name the leader of that day. A present leader then takes the signature over.
        signers = signers_of(history, name, history.state.members)
    if not signers:
        raise Conflict("issue_nobody")
    reserved_number = folder.drafts[name].number if name in folder.drafts else None
    number = dict(folder.history.state.numbers).get(name) or reserved_number
    texts = _stored_texts(folder, name)
    version = len(folder.versions[name]) + 1
    issued_at = now.replace(microsecond=0)
    return VersionInput(
        name=name,
        version=version,
        number=number,
        at=issued_at,
        signers=signers,
        texts=texts,
        reason=reason if version > 1 else "",
    )


async def freeze_version(
    services: CoreServices, actor: Actor, folder: SessionDocuments, name: str, body: IssueBody
) -> None:
    """Numbers the draft and renders it as an immutable version. Raises BadInput, Conflict."""
    issue = next_version_input(folder, name, actor.now, one_line(body.reason))
    history = folder.history
    if issue.version != body.version:
        raise Conflict("issue_changed")
    if issue.version > MAX_VERSIONS:
        raise Conflict("issue_versions", most=MAX_VERSIONS)
    if issue.version > 1 and not issue.reason:
        raise BadInput("issue_reason")
    issue = await services.database.write(_allocate_number, actor, history, issue, body.revision)
    files = await in_thread_pool(_render_files, history, issue)
    seq, head = source_log_head(history)
    record = Record(
        session=history.state.session,
        name=name,
        version=issue.version,
        title=recorded_title(history, name),
        number=issue.number,
        issued_at=issue.at,
        seq=seq,
        head=head,
        texts=dict(issue.texts),
        reason=issue.reason,
        set_apart=await in_thread_pool(_differs_from_earlier_releases, history, issue),
        signers=issue.signers,
        **unsigned_file_fields(files["pdf"]),
    )
    for form, data in files.items():
        await services.blobs.put(record.blob_name(form), data)
    values = record.columns(issuing.OURS, record.signed_json(services.keys.seal))
    values["findings"] = []

    def save(conn: Connection) -> None:
        if not issuing.put(conn, None, values):
            raise Conflict("issue_changed")
        index_issued(conn, issuing.OURS, record.session, history, name)
        actor.audit(conn, "issued.fix", f"{record.title}: {history.state.convened.title}")

    await services.database.write(save)


def _allocate_number(
    conn: Connection,
    actor: Actor,
    history: SessionHistory,
    issue: VersionInput,
    expected_revision: int,
) -> VersionInput:
    """Allocates the document's number and saves it with the draft, so a retry reuses it."""
    session_id = history.state.session
    cell_id = history.state.convened.cell_id
    draft = issuing.drafts(conn, session_id).get(issue.name)
    require_revision(expected_revision, draft.revision if draft else 0, "issue_changed")
    if draft is None:
        issuing.put_draft(conn, session_id, issue.name, 0, issue.texts)
    if issue.number or issue.name in ANNEXES:
        return issue
    years = register_years(rules_of_cell(conn, cell_id, actor.today), actor.now)
    kind = "notice" if issue.name == "summons" else kind_of(issue.name)
    return replace(
        issue, number=issuing.number_of(conn, session_id, issue.name, cell_id, years, kind)
    )


def _differs_from_earlier_releases(history: SessionHistory, issue: VersionInput) -> bool:
    """Whether releases before 0.3.0 would lay the document out differently and so fail it."""
    return draft_document(history, issue) != draft_document(
        history, replace(issue, set_apart=False)
    )


@in_session_wording
def _render_files(history: SessionHistory, issue: VersionInput) -> dict[str, bytes]:
    from server.documents.render.docx import render_docx

    document = draft_document(history, issue)
    return {
        "pdf": render_pdf(document, issue.at),
        "html": render_html(document),
        "docx": render_docx(document, issue.at),
    }
