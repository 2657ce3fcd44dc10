"""HTTP handlers for the recorder, and for playback and verification at the cell."""

import asyncio
import json
import math
import re
from collections.abc import Collection, Mapping
from datetime import datetime

from starlette.requests import Request
from starlette.responses import Response

from server.accounts.access import audit_log
from server.base.errors import BadInput, Conflict, Unavailable
from server.base.model import Done
from server.http.call import Call
from server.meeting.live.long_poll import hold_while_idle
from server.meeting.live.media import recorder_token
from server.meeting.live.service import session_service
from server.recordings import models
from server.recordings.cell.integrity import verify_stored_session
from server.recordings.playback.cell import build_recording, open_recording_file
from server.recordings.queries import status, transcripts
from server.recordings.statements import SignedBody, enrolled_key, require_fresh, require_signature
from server.recordings.timeline import THUMBNAIL
from server.recordings.transcription import recogniser_api
from server.session.law.checkpoint import Checkpoint
from server.session.law.context import ROOM
from server.session.log.events import RecordingFinished
from server.session.log.state import State
from server.store import leases
from server.store.archive import retention
from server.store.database import Connection, Database
from server.store.federation import restores
from server.store.federation.verdict_models import Verdict
from server.store.meeting import sessions
from server.store.rows import Values

LEASE_SECONDS = 10  # how long a dead recorder's sessions wait for another
RENEW_MARGIN = 5  # seconds before the lease expires
MAX_PROBLEM_CHARS = 200
POLLING = "recorders-polling"  # the lease that shows that recorders reach the database
POLLING_SECONDS = 4  # recorders poll every second
NAME = re.compile(r"[\w./-]{0,80}/[0-9a-f]{8,32}")  # the supervisor's slot id, then the instance id


async def list_jobs(call: Call) -> models.RecorderJobs:
    """Lists the sessions that a recorder must record, each with a hidden subscriber's token.

    Recorders that give a name (`?recorder=`) share the sessions; an unnamed one records all.
    `?problem=` reports why it cannot write, and `?overloaded=` how many seconds ago it was too slow
    for large video. `?wait=1` long-polls while the installation is idle. The nonce changes when a
    vote opens or closes, which makes the recorder send a checkpoint at once.
    """
    services = call.services
    jobs = []
    query = call.request.query_params
    recorder = query.get("recorder", "")
    if recorder and not NAME.fullmatch(recorder):
        raise BadInput("recorder_name")

    def record_status() -> None:
        services.probes.record_recorder_status(
            recorder, query.get("problem", "")[:MAX_PROBLEM_CHARS], services.clock()
        )

    record_status()  # before the database query, which a full disk would also fail
    services.probes.record_overload(query.get("overloaded", ""), call.now)
    await hold_while_idle(call, record_status)
    running_ids = frozenset(await services.database.read(sessions.to_record))
    assigned_ids = (
        await assign_sessions(services.database, running_ids, recorder) if recorder else running_ids
    )
    may_caption = assigned_ids and services.config.words.captions
    captioned_ids = (
        await services.database.read(transcripts.captioned, call.now) if may_caption else ()
    )
    services.recipients.evict_except(running_ids)
    for state in await session_service(services).log.states(sorted(assigned_ids)):
        session_id = state.session
        jobs.append(
            models.RecorderJob(
                session_id=session_id,
                room=session_id,
                livekit_url=services.config.livekit_internal_url.replace("http", "ws", 1),
                token=recorder_token(services.config, session_id),
                confirm_seconds=state.rules.number("recording.confirm_seconds"),
                started_at=state.waiting_at or state.time,
                checkpoint_nonce=state.recorder.nonce,
                captions=session_id in captioned_ids,
                large_cameras=large_cameras(state),
                recipient=await services.recipients.recipient_of(services, session_id, recorder),
            )
        )
    return models.RecorderJobs(jobs=jobs, elsewhere=sorted(running_ids - assigned_ids))


async def receive_checkpoint(call: Call[Checkpoint]) -> Done:
    """Verifies and stores a recorder's signed checkpoint, and applies it to the session.

    Refuses one no newer than the last: a replay could hide that the recorder has stopped.
    """
    signed_body = await _verified_body(call)
    services = call.services
    statement = call.body
    now = call.now
    last_checkpoint = await services.database.read_batched(
        sessions.last_checkpoints, statement.session_id
    )
    if last_checkpoint is not None and last_checkpoint.body.encode() == signed_body.body:
        return Done()
    require_fresh(statement.time_ms, None if last_checkpoint is None else last_checkpoint.body, now)
    await session_service(services).record_checkpoint(
        statement.session_id,
        statement,
        signed_body.key_id,
        now,
        signed_body.body,
        signed_body.signature,
    )
    await services.database.write_batched(status.begin, statement.session_id, now)
    await recogniser_api.start_transcription(services, statement.session_id, now)
    return Done()


async def finish_recording(call: Call[models.RecordingFinished]) -> Done:
    """Records that the recorder has closed its files. Idempotent.

    After a restore the recorder ends whatever the backup had of a recording. That end must not
    enter a log which comes back from the committee, so it waits for the committee's answer.
    """
    signed_body = await _verified_body(call)
    body = call.body
    values = body.model_dump(exclude={"session_id"})
    database = call.services.database
    if await database.read(restores.in_doubt, [body.session_id]):
        raise Unavailable("recording_after_restore")
    if await database.read(restores.is_recovered, body.session_id):
        await database.write(_finish_remnant, body.session_id, values, call.now)
        return Done()
    await session_service(call.services).append_system_event(
        body.session_id, RecordingFinished.TYPE, values, call.now
    )
    end_statement = {
        "body": signed_body.body.decode(),
        "key_id": signed_body.key_id,
        "signature": signed_body.signature,
    }
    changes = {"end_statement": json.dumps(end_statement), "moved_at": None}
    await call.services.database.write(retention.change, body.session_id, changes)
    await call.services.database.write(status.finish, body.session_id, values, call.now)
    return Done()


def _finish_remnant(conn: Connection, session_id: str, values: Values, now: datetime) -> None:
    """Finishes a recording restored from backup; marks it lost if it had ended differently."""
    if status.finish(conn, session_id, values, now):
        restores.mark_recording_lost(conn, session_id)


async def show_recording(call: Call) -> models.Recording:
    recording = await build_recording(call.services, call.path["session_id"])
    await audit_log.log_access(call, "opened")
    return recording


async def read_file(call: Call) -> Response:
    response = await open_recording_file(call.services, call.path["session_id"], call.path["file"])
    if call.path["file"] != THUMBNAIL:
        await audit_log.log_access_once(call, "played")
    return response


async def show_verdict(call: Call) -> Verdict:
    return await verify_stored_session(call.services, call.path["session_id"], call.now)


async def _verified_body(call: Call[Checkpoint | models.RecordingFinished]) -> SignedBody:
    """Returns the recorder's raw request body after checking its signature and session."""
    assert isinstance(call.request, Request)
    signed_body = SignedBody(
        await call.request.body(),
        call.request.headers.get("x-key-id", ""),
        call.request.headers.get("x-signature", ""),
    )
    key = await asyncio.to_thread(enrolled_key, call.services.config.recorder_spki_file)
    require_signature(key, signed_body)
    stage = await call.services.database.read_batched(sessions.stages, call.body.session_id)
    if stage in (None, "draft"):
        raise Conflict("not_being_recorded")
    return signed_body


async def assign_sessions(
    database: Database, running: Collection[str], recorder: str
) -> frozenset[str]:
    """Returns the sessions that this recorder must record, taking leases only when needed.

    A recording never moves while its recorder is alive. When one stops polling, the others take
    over its sessions and continue in the same folder, which all of them must be able to reach.
    """
    assignment = await database.read(_current_assignment, running, recorder)
    return (
        await database.write(_acquire_leases, running, recorder)
        if assignment is None
        else assignment
    )


def fair_share(
    running: Collection[str], holders: Mapping[str, str], living: Collection[str], recorder: str
) -> list[str]:
    """Assigns a recorder its current sessions, even from before a restart, and some free ones."""
    own_sessions = [s for s in running if _same_seat(holders.get(s, ""), recorder)]
    free_sessions = [s for s in running if s not in holders]
    recorders = {recorder, *(other for other in living if not _same_seat(other, recorder))}
    quota = math.ceil(len(running) / len(recorders))
    return own_sessions + free_sessions[: max(0, quota - len(own_sessions))]


def _current_assignment(
    conn: Connection, running: Collection[str], recorder: str
) -> frozenset[str] | None:
    """Returns the sessions leased to a recorder, or None if a lease must be taken or renewed."""
    lasting_leases = leases.holders(conn, "record/", RENEW_MARGIN)
    is_registered = recorder in leases.holders(conn, "recorder/", RENEW_MARGIN).values()
    if is_registered and all(f"record/{session}" in lasting_leases for session in running):
        return frozenset(s for s in running if lasting_leases[f"record/{s}"] == recorder)
    return None


def _acquire_leases(conn: Connection, running: Collection[str], recorder: str) -> frozenset[str]:
    seat, _, instance = recorder.rpartition("/")
    if running:
        _extend_after_outage(conn, running, instance)
    leases.acquire(conn, f"recorder/{instance}", recorder, LEASE_SECONDS)
    holder_by_session = {
        name.removeprefix("record/"): holder
        for name, holder in leases.holders(conn, "record/").items()
    }
    active_recorders = leases.holders(conn, "recorder/").values()
    session_ids = fair_share(sorted(running), holder_by_session, list(active_recorders), recorder)
    return frozenset(
        s for s in session_ids if leases.acquire(conn, f"record/{s}", recorder, LEASE_SECONDS, seat)
    )


def _extend_after_outage(conn: Connection, running: Collection[str], instance: str) -> None:
    """Gives the holders time to renew if no recorder has reached the database lately.

    While a lease is about to expire, every poll comes here, so a pause means an outage. A recorder
    that has just started has seen none, and continues at once after a restart of the server.
    """
    was_outage = not leases.is_held(conn, POLLING)
    leases.acquire(conn, POLLING, "any", POLLING_SECONDS)
    if was_outage and leases.was_taken(conn, f"recorder/{instance}"):
        leases.extend(conn, [f"record/{session}" for session in running], RENEW_MARGIN)


def _same_seat(holder: str, recorder: str) -> bool:
    seat = recorder.rpartition("/")[0]
    return holder == recorder or (bool(seat) and holder.startswith(f"{seat}/"))


def large_cameras(state: State) -> list[str] | None:
    """Returns whose cameras are recorded at full size, or None for everybody's.

    The recorder adds active speakers. The room's camera is included, as it shows many people.
    """
    if not state.rules.flag("recording.listeners_small") or state.pending:
        return None
    return sorted({state.chair, ROOM, *([state.floor.person] if state.floor else [])})
