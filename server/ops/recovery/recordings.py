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
class _Verified:
    """Our recorder's signed checkpoints and end statement for a recovered recording."""

    checkpoints: list[RecorderStatement]
    end: RecorderStatement

    @property
    def totals(self) -> dict[str, Any]:
        return {name: json.loads(self.end.body)[name] for name in END_FIELDS}


def _unwanted(conn: Connection, scope: Scope) -> Held:
    if not restores.own(conn):
        return [(session_id, EVERYTHING) for session_id in scope.subjects]
    destroyed = holdings.destroyed_recordings(conn, scope.subjects)
    finished = holdings.finished_recordings(conn, scope.peer_id, scope.subjects)
    return [*finished, *((session_id, EVERYTHING) for session_id in destroyed)]


async def _fetch(link: Link, session_id: str, _item: str) -> None:
    """Fetches a lost recording from the committee, skipping files that are already here."""
    services = link.services
    held = await link.get(f"{PATH}/{session_id}", HeldRecording)
    recorder = await in_thread_pool(enrolled_key, services.config.recorder_spki_file)
    verified = await in_thread_pool(verify_held, held, session_id, recorder)
    await deposit(services, link.client, link.peer, session_id)  # which returns the key
    folder = LocalBlobs(services.config.recording_dir)
    await folder.put(f"{session_id}/{MANIFEST}", held.manifest.encode())
    missing = await fetch_segments(link, session_id, held)
    try:
        await link.append_event(session_id, RecordingFinished(**verified.totals))
    except AppUnavailable:
        raise RetryLater(say("outbox.error.app_away")) from None
    await services.database.write(_finish, link, session_id, verified, missing)
    log.info("recording_returned", session=session_id, missing=len(missing))


async def fetch_segments(link: Link, session_id: str, held: HeldRecording) -> list[str]:
    """Fetches the segments of our manifest that are not intact here. Returns the missing ones."""
    services = link.services
    folder = LocalBlobs(link.services.config.recording_dir)
    if len(late := held.supplement.encode()) > len(
        await read_supplement_list(services, session_id)
    ):
        await folder.put(f"{session_id}/{supplement.NAME}", late)
    missing = []
    available = set(held.files)
    with suppress(NotFound):  # a recording without any segment
        index = await in_thread_pool(load_manifest_index, recording_directory(services, session_id))
        for name, record in index.files.items():
            if await _is_here(link, session_id, record):
                continue
            if name in available and (data := await _download(link, session_id, record)):
                await folder.put(f"{session_id}/segments/{name}", data)
            else:
                missing.append(record["file"])
    return missing


def verify_held(held: HeldRecording, session_id: str, recorder: PublicKey | None) -> _Verified:
    """Verifies a recording that the committee sent back; returns its signed statements.

    Raises RetryLater unless our recorder signed its manifest for this session.
    """
    manifest = read_manifest(lines_of(held.manifest.encode()))
    heads = [] if isinstance(manifest, int) else list(manifest.heads)
    checkpoints = []
    end = None
    for statement in held.statements:
        if not (recorder and recorder.verify_bytes(statement.body.encode(), statement.signature)):
            continue
        body = json.loads(statement.body)
        if body["session_id"] == session_id and "seq" in body:
            checkpoints.append(statement)
        elif body["session_id"] == session_id and heads[-1:] == [body["head"]]:
            end = statement
    if end is None:
        raise RetryLater(say("outbox.error.not_ours"), LONGEST_RETRY_DELAY)
    return _Verified(checkpoints, end)


async def _is_here(link: Link, session_id: str, record: Record) -> bool:
    try:
        return _matches(await read_raw_by_path(link.services, session_id, record["file"]), record)
    except NotFound:
        return False


async def _download(link: Link, session_id: str, record: Record) -> bytes:
    """Downloads a recording segment. Returns b"" if the committee's copy is gone or altered."""
    name = quote(segment_basename(record), safe="")
    try:
        data = await link.download(f"{PATH}/{session_id}/{name}")
    except PeerRefused as refusal:
        if refusal.status != 404:
            raise
        return b""
    return data if _matches(data, record) else b""


def _matches(data: bytes, record: Record) -> bool:
    return bool(hashlib.sha256(data).hexdigest() == record["sha256"])


def _finish(
    conn: Connection, link: Link, session_id: str, verified: _Verified, missing: list[str]
) -> None:
    now = link.services.clock()
    session = convening.session_by_id(conn, session_id)
    queries.forget_checkpoints(conn, session_id)  # the restored recorder may have added others
    for statement in verified.checkpoints:
        body = json.loads(statement.body)
        row = {name: body[name] for name in ("session_id", "seq", "head")}
        sessions.add_checkpoint(conn, row | statement.model_dump() | {"received_at": now})
    ended = {"end_statement": verified.end.model_dump_json(), "moved_at": None, "wiped_at": None}
    retention.change(conn, session_id, ended)
    # The retention period runs from the close, not from the return.
    status.finish(conn, session_id, verified.totals, (session and session.closed_at) or now)
    restores.mark_recording_returned(conn, session_id, missing, now)


LOST_RECORDINGS = Replica(
    "lost_recording",
    "recordings",
    _unwanted,
    query(holdings.received_recordings),
    fetch=_fetch,
    bulk=True,
)
