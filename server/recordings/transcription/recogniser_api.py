"""HTTP handlers for the transcription service: its jobs, their audio, and its results."""

import asyncio
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from starlette.responses import Response

from recording import manifest
from server.base.errors import Conflict
from server.base.model import Done
from server.base.texts import say
from server.base.times import epoch_ms
from server.http.call import Call
from server.http.services import Services
from server.meeting.live.long_poll import hold_while_idle
from server.meeting.live.service import session_service
from server.recordings.keys import session_keys
from server.recordings.playback.reader import playable_file
from server.recordings.queries import transcripts
from server.recordings.storage import segments
from server.recordings.storage.disk import load_manifest_index, recording_directory
from server.recordings.supplement.intake import load_coverage
from server.recordings.tables import TranscriptProgress, TranscriptRow
from server.recordings.transcription import consent
from server.recordings.transcription import health as transcription_health
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import Transcript
from server.recordings.transcription.protocol import (
    START,
    ScribeJob,
    ScribeJobs,
    ScribeTroubles,
    SegmentAsked,
    TrackText,
)
from server.recordings.transcription.remaking import remake_utterances
from server.recordings.transcription.transcript import append_utterances, transcript_digest
from server.session.log import events
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.store.rows import Values
from server.verify.recording.supplement import TRACK_PREFIX
from signaling.shared.files import is_file


async def start_transcription(services: Services, session_id: str, now: datetime) -> None:
    """Starts transcription when the recorder confirms that it is recording.

    A session recorded while transcription was off is never transcribed later.
    """
    if not services.config.words.recognises:
        return
    if await services.database.read(transcripts.begun, session_id):
        return
    state = await services.session.state(session_id)
    if state.stage not in ENDED and await consent.transcription_allowed(services, state, now):
        await services.database.write(
            transcripts.begin, session_id, "", state.convened.cell_id, now
        )


async def list_jobs(call: Call[ScribeTroubles]) -> ScribeJobs:
    """Lists the transcription jobs, and enters finished transcripts in their sessions' logs.

    With `?wait=1`, an empty list is held for some seconds while the installation is idle.
    """
    services = call.services
    jobs = []
    await transcription_health.record_heartbeat(services.database, call.body, call.now)
    rows = await services.database.read(transcripts.unfinished)
    if all(row.stage != "open" for row in rows):
        jobs += await _remaking_jobs(services, call.now)
    if not rows and not jobs:
        await hold_while_idle(call)
        return ScribeJobs(jobs=[])
    captioned = await services.database.read(transcripts.captioned, call.now)
    for row in rows:
        state = await services.session.state(row.session_id)
        if row.stage == "made":
            await _log_transcript(services, row, state, call.now)
        elif await consent.transcription_allowed(services, state, call.now):
            job = _job(row, state, state.session in captioned, call.now)
            expected = job.finished and await _expects_late(services, state, call.now)
            jobs.append(job.model_copy(update={"expects_late": expected}))
        else:
            await _end(services, row)
    return ScribeJobs(jobs=jobs)


async def _remaking_jobs(services: Services, now: datetime) -> list[ScribeJob]:
    """Returns the job of the next transcript to remake, and gives up those that cannot be."""
    while row := await services.database.read(transcripts.next_to_remake):
        state = await services.session.state(row.session_id)
        if await _can_remake(services, state, now):
            changes = {"places": row.remake_places, "finished": True, "remake": True}
            return [_job(row, state, False, now).model_copy(update=changes)]
        await services.database.write(transcripts.end_remaking, row.session_id, now)
    return []


async def _can_remake(services: Services, state: State, now: datetime) -> bool:
    try:
        await session_keys.session_key(services, state.session)
    except Conflict:
        return False
    listing = recording_directory(services, state.session) / manifest.NAME
    is_recorded = await asyncio.to_thread(is_file, listing)
    return is_recorded and await consent.transcription_allowed(services, state, now)


async def _expects_late(services: Services, state: State, now: datetime) -> bool:
    """Checks if audio lost in a dropout may still be uploaded, so the transcript must wait.

    A transcript is final once its hash is logged.
    """
    coverage = await load_coverage(services, state, now)
    return await asyncio.to_thread(coverage.expects_more)


def _job(row: TranscriptProgress, state: State, captions: bool, now: datetime) -> ScribeJob:
    names = [member.line.name for member in state.members.values()]
    comrade = say("words.comrade")
    called = dict.fromkeys(f"{comrade} {name.rpartition(' ')[2]}" for name in names)
    titles = [item.line.title for item in state.items.values()]
    return ScribeJob(
        session_id=state.session,
        spans=consent.transcribable_spans(state, now),
        known_until=epoch_ms(now),
        finished=state.recording_finished,
        captions=captions and state.stage not in ENDED,
        phrases=[state.convened.cell_name, *titles[:4], *called, *titles[4:], *names],
        places=row.places,
    )


async def read_audio_segment(call: Call[SegmentAsked]) -> Response:
    """Returns a segment's plaintext, only while its session is being transcribed."""
    services = call.services
    session_id = (await _require_open_job(call)).session_id
    request = call.body
    data = await segments.read_raw_by_path(services, session_id, request.file)
    identities = await session_keys.decryption_identities(services, session_id)
    record = dict(request)
    name = request.file.rpartition("/")[2]
    if name.startswith(TRACK_PREFIX):  # its conversion depends on what was recorded live
        directory = recording_directory(services, session_id)
        record = (await asyncio.to_thread(load_manifest_index, directory)).files.get(name, record)
    clear = await asyncio.to_thread(playable_file, record, data, identities)
    return Response(clear, headers={"Cache-Control": "no-store"}, media_type="audio/webm")


async def receive_track_text(call: Call[TrackText]) -> Done:
    """Appends a track's new utterances to the transcript. Idempotent."""
    services = call.services
    known = await _require_open_job(call)
    body = call.body
    state = await services.session.state(known.session_id)
    names = {} if known.places else await _names_so_far(services, known.cell_id)

    def extend(row: TranscriptRow, text: Transcript) -> tuple[Transcript, Values] | None:
        if _has_text(row.places, body):
            return None
        if row.stage != "open":
            raise Conflict("words_changed")
        text = text.model_copy(update={"names": names | text.names})
        return append_utterances(text, body, state), {
            "places": row.places | {body.track: body.until}
        }

    def remake(row: TranscriptRow, text: Transcript) -> tuple[Transcript, Values] | None:
        if _has_text(row.remake_places, body):
            return None
        places = row.remake_places | {body.track: body.until}
        return remake_utterances(text, body, state), {"remake_places": places}

    change = extend if known.stage == "open" else remake
    await transcription_storage.update_transcript(services, state.session, change)
    return Done()


def _has_text(places: Mapping[str, Any], text: TrackText) -> bool:
    """Whether this text is stored already. Raises Conflict unless it is, or comes next."""
    place = tuple(places.get(text.track, START))
    if place not in (text.after, text.until):
        raise Conflict("words_changed")
    return place == text.until


async def finish_transcription(call: Call) -> Done:
    """Marks a session's transcript as complete, once the recogniser has processed all audio."""
    row = await _require_open_job(call)
    if row.stage == "open":
        await _end(call.services, row)
    else:
        await call.services.database.write(transcripts.end_remaking, row.session_id, call.now)
    return Done()


async def _require_open_job(call: Call) -> TranscriptProgress:
    row = await call.services.database.read(transcripts.progress, call.path["session_id"])
    if row is None or not (row.stage == "open" or row.remake_due):
        raise Conflict("no_words")
    return row


async def _names_so_far(services: Services, cell_id: str) -> dict[str, str]:
    """Returns the name corrections from the cell's latest readable transcript.

    They pass from one transcript to the next, and so are always stored encrypted.
    """
    for row in (await services.database.read(transcripts.with_text, cell_id))[:3]:
        if text := await transcription_storage.try_load_transcript(services, row.session_id):
            return text.names
    return {}


async def _end(services: Services, row: TranscriptProgress) -> None:
    await services.database.write(transcripts.end_captions, row.session_id)
    await services.database.write(transcripts.replace, row, {"stage": "made"})


async def _log_transcript(
    services: Services, row: TranscriptProgress, state: State, now: datetime
) -> None:
    """Logs the transcript's hash, but only after the report is signed.

    The report therefore neither waits for the transcript nor mentions it.
    """
    if row.places and not state.report_sealed:
        return
    text = await transcription_storage.try_load_transcript(services, state.session)
    values: dict[str, object] = {"stage": "logged"}
    if text and text.utterances:
        event = events.TranscriptMade(
            transcript_digest(text), len(text.first_utterances), ", ".join(text.recognisers)
        )
        await session_service(services).append_system_event(
            state.session, event.TYPE, events.to_data(event), now
        )
        values["revised_at"] = now
    await services.database.write(transcripts.replace, row, values)
