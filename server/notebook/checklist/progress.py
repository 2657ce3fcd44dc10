"""Loads a session's progress for the secretary's checklist."""

import json
from dataclasses import replace
from typing import Literal

from server.documents.issuing.kinds import REQUIRED_DOCUMENTS, title_of
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.documents.issuing.reminders import pending_titles
from server.documents.issuing.session_documents import due_at, load_session_documents
from server.documents.reports import queries as reports
from server.http.call import Call
from server.meeting.convening.amendments import preparation_of
from server.meeting.convening.preparation import (
    changes_blocking_opening,
    convening_obstacles,
    load_preparation,
    with_open_work,
)
from server.meeting.convening.queries import drafts, item_texts
from server.meeting.convening.resolution.circulation import logged_texts
from server.notebook.checklist import replies
from server.notebook.checklist.preparing import last_texts
from server.notebook.checklist.schedule import was_held
from server.notebook.checklist.tasks import Progress, Signatures
from server.notebook.score.queries import is_score_prepared
from server.session.log.resolution import ResolutionText
from server.session.log.stages import GATHERING
from server.session.log.state import State
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import SessionRow


async def load_progress(call: Call, session: SessionRow, previous: SessionRow | None) -> Progress:
    """Loads how far a session has got, except its signatures, for the secretary's checklist.

    `previous` is the last closed regular session, to detect a resolution copied from it unchanged.
    """
    read = call.services.database.read
    if session.stage == "draft":
        progress = await read(_draft_progress, call, session)
        texts = await read(drafts.texts, session.id)
        with_text = set(await read(item_texts.texts, session.id))
    else:
        state = await call.services.session.state(session.id)
        progress = await read(_convened_progress, session, state)
        texts = logged_texts(state)
        with_text = set(state.texts)
        chair = state.members[state.chair].line.member_id
        progress = replace(progress, chairs=chair == call.principal.member_id)
    resolution: Literal["none", "carried", "written"] = "written" if texts else "none"
    if texts and previous and not was_held(session):
        previous_wordings = [_words(text) for text in (await last_texts(call, previous)).values()]
        resolution = (
            "carried"
            if any(
                _words(resolution_text) in previous_wordings for resolution_text in texts.values()
            )
            else "written"
        )
    papers = [row.title for row in await read(store.agenda, session.id) if row.id in with_text]
    papers += [row.name for row in await read(store.documents, session.id, None)]
    return replace(
        progress,
        resolution=resolution,
        papers=papers,
        score_prepared=await read(is_score_prepared, session.id),
    )


def _words(text: ResolutionText) -> list[str]:
    return [part.text for part in text.parts]


def _draft_progress(conn: Connection, call: Call, session: SessionRow) -> Progress:
    if (draft := store.session_by_id(conn, session.id)) is None:  # deleted meanwhile
        return Progress(session)
    preparation = with_open_work(conn, load_preparation(conn, draft))
    obstacles = convening_obstacles(
        conn, preparation, call.now, call.services.config.sessions_at_once
    )
    return Progress(session, len(preparation.items), len(preparation.tasks), obstacles=obstacles)


def _convened_progress(conn: Connection, session: SessionRow, state: State) -> Progress:
    rows = store.summonses(conn, session.id)
    waiting = [row.name for row in rows if replies.is_waiting(row)]
    is_ahead = state.stage in GATHERING
    return Progress(
        session,
        items=len(state.convened.items),
        carried_tasks=len(state.convened.tasks),
        to_amend=changes_blocking_opening(preparation_of(conn, state), state) if is_ahead else (),
        summoned=len(rows),
        absent=sum(row.reply == "absent" for row in rows),
        waiting=waiting,
        effect=replies.effect_sentence(replies.forecast(state, rows), len(waiting)),
    )


def returned_reports(conn: Connection, session_ids: list[str]) -> dict[str, str]:
    """Maps session ids to the committee's note on reports sent back and not yet corrected."""
    answers = ((id_, answer) for id_, (_, answer) in store.receipts(conn, session_ids).items())
    reviews = {session_id: json.loads(answer) for session_id, answer in answers if answer}
    corrected_ids = set(reports.unreported(conn)) if reviews else set()
    return {
        session_id: review["note"]
        for session_id, review in reviews.items()
        if review["state"] == "returned" and session_id not in corrected_ids
    }


def is_fully_signed(conn: Connection, session: SessionRow) -> bool:
    """Returns whether the stored documents show that a session's signing is complete.

    Returns False if the session has corrections, because only its log could then tell.
    """
    rows = issuing.versions(conn, issuing.OURS, session.id)
    newest = {row.name: Record.from_signed_json(row.sealed) for row in rows}
    complete = newest.keys() >= set(REQUIRED_DOCUMENTS) - {"addendum"} and not session.corrections
    return complete and all(record.next_signer is None for record in newest.values())


async def load_signatures(call: Call, session_id: str) -> Signatures:
    folder = await load_session_documents(call.services, session_id)
    titles_by_signer = pending_titles(folder)
    state = folder.history.state
    newest_records = {
        name: versions[-1].record for name, versions in folder.versions.items() if versions
    }
    unwritten_names = [
        n for n in folder.versions if n in REQUIRED_DOCUMENTS and n not in newest_records
    ]
    unsigned_names = [name for name, record in newest_records.items() if record.next_signer]
    impeded_signers = (folder.impeded_signer(record) for record in newest_records.values())
    reader = folder.person(call.principal.account_id)
    return Signatures(
        titles=list(dict.fromkeys(map(title_of, [*unsigned_names, *unwritten_names]))),
        mine=reader in titles_by_signer or any(map(folder.may_be_written, unwritten_names)),
        waits_for=[state.name(person) for person in titles_by_signer],
        impeded=next((signer[0].name for signer in impeded_signers if signer), ""),
        sealing=folder.awaits_sealed_report,
        due_at=due_at(folder.history),
    )
