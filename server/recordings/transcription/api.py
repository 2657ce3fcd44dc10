"""HTTP handlers for reading and correcting a transcript.

Access is the same as for the recording: leaders and officers may read it, and each
access is logged. During the session its chair and secretary may also read it, as their
draft.
"""

import asyncio
from collections.abc import Awaitable, Callable
from functools import wraps
from typing import TypeVar

from starlette.responses import Response

from recording.errors import BadSegment
from server.accounts.access import assignments, audit_log
from server.accounts.access.queries import name_of
from server.base.errors import Forbidden, NotFound
from server.base.revisions import require_revision
from server.base.texts import say
from server.federation.committee import dossiers
from server.http.call import Call
from server.recordings.decoding import excerpt
from server.recordings.playback.reader import open_recording
from server.recordings.playback.responses import RangeResponse
from server.recordings.queries import transcripts as store
from server.recordings.tables import TranscriptRow
from server.recordings.transcription import consent, language_model
from server.recordings.transcription import health as transcription_health
from server.recordings.transcription import models as m
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.names import apply_correction
from server.recordings.transcription.transcript import display_lines
from server.session.log.stages import ENDED
from server.store.rows import Values

T = TypeVar("T")
B = TypeVar("B")
Handler = Callable[[Call[B]], Awaitable[T]]


def for_chair_or_secretary(handler: Handler[B, T]) -> Handler[B, T]:
    """Restrict a handler to the session's current chair and secretary, by its log."""

    @wraps(handler)
    async def checked(call: Call[B]) -> T:
        state = await call.services.session.state(call.path["session_id"])
        person = await call.services.session.person(state.session, call.principal)
        if state.stage in ENDED or person not in (state.chair, state.secretary):
            raise Forbidden("draft_of_others")
        return await handler(call)

    checked.__name__ += "_at_the_desk"
    return checked


async def show_transcription_status(call: Call) -> m.WordsOffered:
    """Returns whether transcription and captions are enabled and working for this session."""
    services = call.services
    state = await services.session.state(call.path["session_id"])
    on = await consent.transcription_allowed(services, state, call.now)
    heartbeat = await services.database.read(transcription_health.last_heartbeat)
    return m.WordsOffered(
        recognised=on,
        captions=on and services.config.words.captions,
        stopped=on and (heartbeat.is_overdue(call.now) or bool(heartbeat.text)),
    )


async def show_transcript(call: Call) -> m.SessionWords | Response:
    """Returns a session's automatic transcript, or 204 if version `?known=` is still current."""
    row = await call.services.database.read(store.get_transcript, call.path["session_id"])
    if row is None:
        return m.SessionWords(stage="none", version=0, items={}, lines=[], unread=0, advice=None)
    if call.request.query_params.get("known") == str(row.version):
        return Response(status_code=204, headers={"Cache-Control": "no-store"})
    text = await transcription_storage.decrypt_transcript(call.services, row)
    if text.utterances:
        extra = {"purpose": await assignments.stated_purpose(call)} if row.peer_id else {}
        await audit_log.log_access_once(call, "read", about=say("words.transcript"), **extra)
    advised = call.services.config.words.language_model is not None and not row.peer_id
    return m.SessionWords(
        stage="open" if row.stage == "open" else "made",
        version=row.version,
        items=text.items,
        lines=await asyncio.to_thread(display_lines, text, text.utterances),
        unread=text.unread,
        advice=[language_model.expire_if_stale(advice, call.now) for advice in text.advice]
        if advised
        else None,
    )


async def show_received_transcript(call: Call) -> m.SessionWords | Response:
    """Returns the automatic transcript that a cell sent to the committee. It is not evidence."""
    await dossiers.access_dossier(call)
    return await show_transcript(call)


async def correct_utterance(call: Call[m.MendBody]) -> m.SessionWords | Response:
    """Corrects one utterance. The recognised text and who changed it are kept beside it."""
    body = call.body
    by = await call.services.database.read(name_of, call.principal.account_id or "")

    def correct(_row: TranscriptRow, text: m.Transcript) -> tuple[m.Transcript, Values]:
        utterance = _utterance(call, text)
        if utterance.mended_by and utterance.said != body.text:
            require_revision(body.before, utterance.said, "words_changed")
        corrected = utterance.model_copy(update={"mended": body.text, "mended_by": by})
        return apply_correction(text, corrected), {"revised_at": call.now}

    await transcription_storage.update_transcript(call.services, call.path["session_id"], correct)
    return await show_transcript(call)


async def ask_advice(call: Call[m.AdviceBody]) -> m.SessionWords | Response:
    """Requests language model suggestions, which appear in a later version of the transcript."""
    await language_model.request_suggestions(
        call.services, call.path["session_id"], call.body, call.now
    )
    return await show_transcript(call)


async def play_utterance(call: Call) -> Response:
    """Returns the audio of exactly one utterance as a WAV file."""
    session_id = call.path["session_id"]
    utterance = _utterance(
        call, (await transcription_storage.load_transcript(call.services, session_id))[1]
    )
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


def _utterance(call: Call, text: m.Transcript) -> m.Utterance:
    for utterance in text.utterances:
        if str(utterance.id) == call.path["line"]:
            return utterance
    raise NotFound
