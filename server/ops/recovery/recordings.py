"""Fetches a restored cell's lost recordings back from its committee.

A manifest is accepted only if our recorder signed its end, and a segment only if listed in it.
"""

import hashlib
import json
from contextlib import suppress
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

import structlog

from recording.manifest import NAME as MANIFEST
from recording.manifest import Record
from server.base.errors import NotFound
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.federation.cell.app_client import AppUnavailable
from server.federation.outbox import RetryLater
from server.federation.protocol.client import PeerRefused
from server.federation.queries import holdings
from server.federation.queries.holdings import EVERYTHING, Held
from server.federation.replication import LONGEST_RETRY_DELAY, Link, Replica, Scope, query
from server.ops.recovery import queries
from server.recordings.cell.key_escrow import deposit
from server.recordings.committee.evidence_types import segment_basename
from server.recordings.committee.handover import HeldRecording
from server.recordings.queries import status
from server.recordings.retention_models import RecorderStatement
from server.recordings.statements import enrolled_key
from server.recordings.storage.disk import load_manifest_index, recording_directory
from server.recordings.storage.segments import read_raw_by_path, read_supplement_list
from server.session.log.events import RecordingFinished
from server.store.archive import retention
from server.store.blobs import LocalBlobs
from server.store.database import Connection
from server.store.federation import restores
from server.store.meeting import convening, sessions
from server.verify.recording import supplement
from server.verify.recording.manifest import read_manifest
from server.verify.source import lines_of
from voting.signing import PublicKey

PATH = "/api/peer/lost-recordings"
END_FIELDS = ("head", "segments", "duration_ms", "bytes")
log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class _VerifiedStatements:
    """Our recorder's signed checkpoints and end statement for a recovered recording."""

    checkpoints: list[RecorderStatement]
    end: RecorderStatement

    @property
    def totals(self) -> dict[str, Any]:
        return {name: json.loads(self.end.body)[name] for name in END_FIELDS}


def _recordings_not_to_fetch(conn: Connection, scope: Scope) -> Held:
    if not restores.own(conn):
        return [(session_id, EVERYTHING) for session_id in scope.subjects]
    destroyed_ids = holdings.destroyed_recordings(conn, scope.subjects)
    finished_recordings = holdings.finished_recordings(conn, scope.peer_id, scope.subjects)
    return [*finished_recordings, *((session_id, EVERYTHING) for session_id in destroyed_ids)]


async def _fetch(link: Link, session_id: str, _item: str) -> None:
    """Fetches a lost recording from the committee, skipping files that are already here."""
    services = link.services
    recording = await link.get(f"{PATH}/{session_id}", HeldRecording)
    recorder_key = await in_thread_pool(enrolled_key, services.config.recorder_spki_file)
    statements = await in_thread_pool(verify_held, recording, session_id, recorder_key)
    await deposit(services, link.client, link.peer, session_id)  # this also gets the key back
    folder = LocalBlobs(services.config.recording_dir)
    await folder.put(f"{session_id}/{MANIFEST}", recording.manifest.encode())
    missing_files = await fetch_segments(link, session_id, recording)
    try:
        await link.append_event(session_id, RecordingFinished(**statements.totals))
    except AppUnavailable:
        raise RetryLater(say("outbox.error.app_away")) from None
    await services.database.write(_finish, link, session_id, statements, missing_files)
    log.info("recording_returned", session=session_id, missing=len(missing_files))


async def fetch_segments(link: Link, session_id: str, recording: HeldRecording) -> list[str]:
    """Fetches the segments of our manifest that are not intact here. Returns the missing ones."""
    services = link.services
    folder = LocalBlobs(link.services.config.recording_dir)
    remote_supplement = recording.supplement.encode()
    local_supplement = await read_supplement_list(services, session_id)
    if len(remote_supplement) > len(local_supplement):
        await folder.put(f"{session_id}/{supplement.NAME}", remote_supplement)
    missing_files = []
    available_files = set(recording.files)
    with suppress(NotFound):  # a recording without any segment
        index = await in_thread_pool(load_manifest_index, recording_directory(services, session_id))
        for name, record in index.files.items():
            if await _is_here(link, session_id, record):
                continue
            if name in available_files and (data := await _download(link, session_id, record)):
                await folder.put(f"{session_id}/segments/{name}", data)
            else:
                missing_files.append(record["file"])
    return missing_files


def verify_held(
    recording: HeldRecording, session_id: str, recorder_key: PublicKey | None
) -> _VerifiedStatements:
    """Verifies a recording that the committee sent back; returns its signed statements.

    Raises RetryLater unless our recorder signed its manifest for this session.
    """
    manifest = read_manifest(lines_of(recording.manifest.encode()))
    heads = [] if isinstance(manifest, int) else list(manifest.heads)
    checkpoints = []
    end = None
    for statement in recording.statements:
        if not (
            recorder_key and recorder_key.verify_bytes(statement.body.encode(), statement.signature)
        ):
            continue
        body = json.loads(statement.body)
        if body["session_id"] != session_id:
            continue
        if "seq" in body:
            checkpoints.append(statement)
        elif heads[-1:] == [body["head"]]:
            end = statement
    if end is None:
        raise RetryLater(say("outbox.error.not_ours"), LONGEST_RETRY_DELAY)
    return _VerifiedStatements(checkpoints, end)


async def _is_here(link: Link, session_id: str, record: Record) -> bool:
    try:
        return _matches(await read_raw_by_path(link.services, session_id, record["file"]), record)
    except NotFound:
        return False


async def _download(link: Link, session_id: str, record: Record) -> bytes | None:
    """Downloads a recording segment. Returns None if the committee's copy is gone or altered."""
    name = quote(segment_basename(record), safe="")
    try:
        data = await link.download(f"{PATH}/{session_id}/{name}")
    except PeerRefused as refusal:
        if refusal.status != 404:
            raise
        return None
    return data if _matches(data, record) else None


def _matches(data: bytes, record: Record) -> bool:
    return bool(hashlib.sha256(data).hexdigest() == record["sha256"])


def _finish(
    conn: Connection,
    link: Link,
    session_id: str,
    statements: _VerifiedStatements,
    missing_files: list[str],
) -> None:
    now = link.services.clock()
    session = convening.session_by_id(conn, session_id)
    queries.forget_checkpoints(conn, session_id)  # the restored recorder may have added others
    for statement in statements.checkpoints:
        body = json.loads(statement.body)
        row = {name: body[name] for name in ("session_id", "seq", "head")}
        sessions.add_checkpoint(conn, row | statement.model_dump() | {"received_at": now})
    end_columns = {
        "end_statement": statements.end.model_dump_json(),
        "moved_at": None,
        "wiped_at": None,
    }
    retention.change(conn, session_id, end_columns)
    # The retention period runs from the close, not from the return.
    status.finish(conn, session_id, statements.totals, (session and session.closed_at) or now)
    restores.mark_recording_returned(conn, session_id, missing_files, now)


LOST_RECORDINGS = Replica(
    "lost_recording",
    "recordings",
    _recordings_not_to_fetch,
    query(holdings.received_recordings),
    fetch=_fetch,
    bulk=True,
)
