"""HTTP handlers for reading and correcting a transcript.

As with the recording, leaders and officers may read it, and each access is logged. During the
session its chair and secretary may also read it, as their draft.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from functools import wraps

from starlette.responses import Response

from recording.errors import BadSegment
from server.accounts.access import assignments, audit_log
from server.accounts.access.queries import name_of
from server.base import search_terms
from server.base.errors import BadInput, Forbidden, NotFound
from server.base.revisions import require_revision
from server.base.search_terms import Phrase, matches, parse_query
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.documents.search.api import search_scope
from server.federation.committee import dossiers
from server.http.call import Call
from server.recordings.decoding import excerpt
from server.recordings.playback.cell import RangeResponse
from server.recordings.playback.reader import open_recording
from server.recordings.queries import transcripts
from server.recordings.tables import TranscriptProgress, TranscriptRow
from server.recordings.transcription import consent, language_model, models
from server.recordings.transcription import health as transcription_health
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import (
    SpeechHit,
    SpeechHits,
    SpeechOfSession,
    SpeechSearch,
    Transcript,
)
from server.recordings.transcription.names import apply_correction
from server.recordings.transcription.transcript import display_lines
from server.session.log.stages import ENDED
from server.store.accounts import assignments as accounts_assignments
from server.store.database import Connection
from server.store.rows import Values

type Handler[B, T] = Callable[[Call[B]], Awaitable[T]]
MAX_SEARCHED = 30  # sessions, at most, for one answer
MAX_SHOWN = 5  # sessions, at most, for one answer
MAX_HITS_PER_SESSION = 5  # further hits can be found in that session's own transcript


def for_chair_or_secretary[B, T](handler: Handler[B, T]) -> Handler[B, T]:
    """Restricts a handler to the session's current chair and secretary, by its log."""

    @wraps(handler)
    async def checked(call: Call[B]) -> T:
        state = await call.services.session.state(call.path["session_id"])
        person = await call.services.session.person(state.session, call.principal)
        if state.stage in ENDED or person not in (state.chair, state.secretary):
            raise Forbidden("draft_of_others")
        return await handler(call)

    checked.__name__ += "_at_the_desk"
    return checked


async def show_transcription_status(call: Call) -> models.WordsOffered:
    """Returns whether transcription and captions are enabled and working for this session."""
    services = call.services
    state = await services.session.state(call.path["session_id"])
    is_allowed = await consent.transcription_allowed(services, state, call.now)
    heartbeat = await services.database.read(transcription_health.last_heartbeat)
    return models.WordsOffered(
        recognised=is_allowed,
        captions=is_allowed and services.config.words.captions,
        stopped=is_allowed and (heartbeat.is_overdue(call.now) or bool(heartbeat.text)),
    )


async def show_transcript(call: Call) -> models.SessionWords | Response:
    """Returns a session's automatic transcript, or 204 if version `?known=` is still current."""
    row = await call.services.database.read(transcripts.get_transcript, call.path["session_id"])
    if row is None:
        return models.SessionWords(
            stage="none", version=0, items={}, lines=[], unread=0, advice=None
        )
    if call.request.query_params.get("known") == str(row.version):
        return Response(status_code=204, headers={"Cache-Control": "no-store"})
    text = await transcription_storage.decrypt_transcript(call.services, row)
    if text.utterances:
        extra = {"purpose": await assignments.stated_purpose(call)} if row.peer_id else {}
        await audit_log.log_access_once(call, "read", about=say("words.transcript"), **extra)
    offers_advice = call.services.config.words.language_model is not None and not row.peer_id
    return models.SessionWords(
        stage="open" if row.stage == "open" else "made",
        version=row.version,
        items=text.items,
        lines=await asyncio.to_thread(display_lines, text, text.utterances),
        unread=text.unread,
        advice=[language_model.expire_if_stale(advice, call.now) for advice in text.advice]
        if offers_advice
        else None,
    )


async def show_received_transcript(call: Call) -> models.SessionWords | Response:
    """Returns the automatic transcript that a cell sent to the committee. It is not evidence."""
    await dossiers.access_dossier(call)
    return await show_transcript(call)


async def correct_utterance(call: Call[models.MendBody]) -> models.SessionWords | Response:
    """Corrects one utterance. The recognised text and who changed it are kept beside it."""
    body = call.body
    editor_name = await call.services.database.read(name_of, call.account_id)

    def correct(_row: TranscriptRow, text: models.Transcript) -> tuple[models.Transcript, Values]:
        utterance = _requested_utterance(call, text)
        if utterance.mended_by and utterance.said != body.text:
            require_revision(body.before, utterance.said, "words_changed")
        new_utterance = utterance.model_copy(update={"mended": body.text, "mended_by": editor_name})
        return apply_correction(text, new_utterance), {"revised_at": call.now}

    await transcription_storage.update_transcript(call.services, call.path["session_id"], correct)
    return await show_transcript(call)


async def ask_advice(call: Call[models.AdviceBody]) -> models.SessionWords | Response:
    """Requests language model suggestions, which appear in a later version of the transcript."""
    await language_model.request_suggestions(
        call.services, call.path["session_id"], call.body, call.now
    )
    return await show_transcript(call)


async def play_utterance(call: Call) -> Response:
    """Returns the audio of exactly one utterance as a WAV file."""
    session_id = call.path["session_id"]
    _, transcript = await transcription_storage.load_transcript(call.services, session_id)
    utterance = _requested_utterance(call, transcript)
    await audit_log.log_access_once(call, "played")
    reader = await open_recording(call.services, session_id)
    files = [
        (part.start_ms, await reader.read_plaintext(track.track, part.index))
        for track in reader.timeline.tracks
        if track.track == utterance.track
        for part in track.segments
        if part.start_ms < utterance.to_ms and utterance.from_ms < part.start_ms + part.duration_ms
    ]
    try:
        sound = await asyncio.to_thread(excerpt, files, utterance.from_ms, utterance.to_ms)
    except BadSegment:
        raise NotFound("recording_damaged") from None
    return RangeResponse(
        sound, headers={"Cache-Control": "private, no-store"}, media_type="audio/wav"
    )


def _requested_utterance(call: Call, text: models.Transcript) -> models.Utterance:
    for utterance in text.utterances:
        if str(utterance.id) == call.path["line"]:
            return utterance
    raise NotFound


async def search_speech(call: Call[SpeechSearch]) -> SpeechHits:
    """Searches the transcripts that the caller may access, newest first, and logs the search.

    An index would defeat the encryption, so each transcript is decrypted and scanned.
    """
    body = call.body
    phrases = parse_query(body.text)
    if not phrases:
        raise BadInput("search_empty")
    rows = await call.services.database.read(_accessible_transcripts, call)
    sessions = list[SpeechOfSession]()
    next_index = body.skip
    for row in rows[next_index : next_index + MAX_SEARCHED]:
        text = await transcription_storage.try_load_transcript(call.services, row.session_id)
        next_index += 1
        if text and (hits := await in_thread_pool(_hits, row, text, phrases)):
            sessions.append(hits)
        if len(sessions) == MAX_SHOWN:
            break
    await audit_log.log_cross_session_access(
        call, "searched", body.text, {hit.session_id for hit in sessions}
    )
    return SpeechHits(sessions=sessions, next=next_index if next_index < len(rows) else None)


def _accessible_transcripts(conn: Connection, call: Call) -> list[TranscriptProgress]:
    reach = search_scope(conn, call)

    def may_play(row: TranscriptProgress) -> bool:
        if row.peer_id:
            if (sight := reach.sight) is None:
                return False
            cell = row.peer_id, row.cell_id
            starts_at = None
            if cell in sight.former and (
                location := accounts_assignments.locate(conn, row.session_id)
            ):
                _, starts_at = location
            return sight.covers_session(cell, row.session_id, starts_at)
        return row.cell_id in reach.leads and row.session_id not in reach.shut_out

    return list(filter(may_play, transcripts.with_text(conn)))


def _hits(
    row: TranscriptProgress, text: Transcript, phrases: Sequence[Phrase]
) -> SpeechOfSession | None:
    matching_lines = [line for line in text.utterances if matches(line.said, phrases)]
    if not matching_lines:
        return None
    session_id = row.session_id
    page = f"/ho-so/{session_id}" if row.peer_id else f"/phien/{session_id}/ban-ghi"
    hits = [
        SpeechHit(
            name=f"{line.name} ({line.late})" if line.late else line.name,
            at_ms=line.from_ms,
            pieces=search_terms.excerpt(line.text, phrases),
            link=f"{page}?luc={line.from_ms}",
        )
        for line in display_lines(text, matching_lines[:MAX_HITS_PER_SESSION])
    ]
    return SpeechOfSession(
        session_id=session_id,
        cell_name=text.cell_name,
        title=text.title,
        hits=hits,
        others=len(matching_lines) - len(hits),
    )
