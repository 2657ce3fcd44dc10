"""Receives and verifies cells' recording files, and returns them to a restored cell.

The cell opens the connection, because few cells are reachable from outside.
"""

import zlib
from dataclasses import replace
from datetime import datetime, timedelta

from starlette.responses import Response

from recording.manifest import NAME as MANIFEST
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Model
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM
from server.documents.reports.bundle import LOG
from server.federation.committee.inbox import load_received_package
from server.federation.protocol.client import PeerClient
from server.federation.protocol.models import RecordingCopy, RecordingsWanted, WantedFiles
from server.http.call import Call
from server.http.services import Services
from server.recordings.committee.evidence import (
    last_head,
    load_manifest_copies,
    load_recording_evidence,
    load_supplement_copy,
    refresh_manifest,
    store_file_hashes,
    store_manifest,
)
from server.recordings.committee.evidence_types import segment_basename
from server.recordings.committee.file_checks import find_optional_files, queue_files
from server.recordings.committee.key_escrow import load_recorder_statements
from server.recordings.committee.received import RecordingIndex, load_recording_index
from server.recordings.committee.selection import RULE
from server.recordings.queries import file_checks, received, received_files
from server.recordings.queries.received_files import File
from server.recordings.retention_models import RecorderStatement
from server.recordings.storage import committee_copies
from server.recordings.storage.committee_copies import MAX_FILE_BYTES
from server.store.accounts.rulings import rules_of_session
from server.store.archive import retention
from server.store.database import Connection
from server.store.federation import peers, restores
from server.store.federation.peers import ReceivedReport
from server.verify.chain import valid_entries
from server.verify.source import lines_of

GZIP_WBITS = 31  # makes zlib expect the gzip format
BATCH_SIZE = 500  # file names per response
RETRY_DELAY = timedelta(days=1)  # a file that did not match is requested again: a disk may be back


async def requested_recordings(services: Services, peer_id: str, now: datetime) -> RecordingsWanted:
    session_ids = await services.database.read(received_files.sessions, peer_id, now - RETRY_DELAY)
    to_check = await services.database.read(file_checks.sessions, peer_id)
    return RecordingsWanted(sessions=sorted({*session_ids, *to_check}))


async def next_files_to_transfer(
    services: Services, peer_id: str, session_id: str, now: datetime
) -> WantedFiles:
    """Returns the next recording files that the cell should upload. Raises Conflict."""
    row = await require_reported(services, peer_id, session_id)
    key = (peer_id, session_id)
    if await services.database.read(retention.certificates, session_id):
        return WantedFiles(files=[], files_left=0, bytes_left=0)
    final_head, _ = await last_head(services, row)
    manifest = await services.database.read(received_files.get_file, *key, MANIFEST)
    if manifest is None or manifest.sha256 != final_head:
        index = await load_recording_index(services, row)
        if index and index.whole:
            await _request_files(services, row, index, now)
        else:
            await services.database.write(
                received_files.mark_wanted, *key, [_manifest_file(final_head)]
            )
    return await services.database.read(_next_batch, *key, now - RETRY_DELAY)


def _next_batch(conn: Connection, peer_id: str, session_id: str, before: datetime) -> WantedFiles:
    names = received_files.next_names(conn, peer_id, session_id, before, BATCH_SIZE)
    remainder = received_files.count_remaining(conn, peer_id, session_id, before)
    if MANIFEST in names:  # it decides which of the queued files are kept
        return WantedFiles(
            files=list(names), files_left=remainder.files, bytes_left=remainder.bytes
        )
    names_to_hash, files, size = file_checks.next_from_cell(
        conn, peer_id, session_id, BATCH_SIZE - len(names)
    )
    return WantedFiles(
        files=[*names, *names_to_hash],
        files_left=remainder.files + files,
        bytes_left=remainder.bytes + size,
    )


async def accept_recording_file(
    services: Services, peer_id: str, session_id: str, name: str, data: bytes, now: datetime
) -> None:
    """Accepts a requested file; empty `data` means the cell no longer has it. Idempotent.

    Raises Conflict if the file differs from the recorded one; the verdict then reports it.
    """
    row = await require_reported(services, peer_id, session_id)
    key = (peer_id, session_id, name)
    file_row = await services.database.read(received_files.get_file, *key)
    if file_row is None:
        await _hash_and_discard(services, row, name, data)
        return
    if file_row.kept_at is not None:
        return
    if name == MANIFEST:
        await _receive_manifest(services, row, data, now)
        return
    digest = await in_thread_pool(committee_copies.digest_of, data) if data else ""
    if (digest, len(data)) == (file_row.sha256, file_row.bytes):
        file = File(name, digest, len(data), file_row.turn)
        await committee_copies.store_replica(services, row, file, data)
        return
    await services.database.write(received_files.mark_rejected, *key, now)
    index = await load_recording_index(services, row)
    records = index.records.values() if index else ()
    path = next((str(entry["file"]) for entry in records if segment_basename(entry) == name), name)
    await store_file_hashes(services, row, [(path, digest)])
    if data:
        raise Conflict("recording_file_altered")


async def _hash_and_discard(
    services: Services, row: ReceivedReport, name: str, data: bytes
) -> None:
    """Checks a file that stays at the cell."""
    read = services.database.read
    key = (row.peer_id, row.session_id)
    check = await read(file_checks.get, *key, name)
    if check is None:
        if await read(received.files, *key, f"segments/{name}"):
            return  # we have downloaded it since we asked
        raise Conflict("recording_file_unasked")
    digest = await in_thread_pool(committee_copies.digest_of, data) if data else ""
    is_intact = digest == check.sha256
    await services.database.write(
        received.put_file, *key, check.path, digest, services.clock(), expected=is_intact
    )
    if data and not is_intact:
        raise Conflict("recording_file_altered")


async def _receive_manifest(
    services: Services, row: ReceivedReport, data: bytes, now: datetime
) -> None:
    """Stores a cell's gzipped recording manifest, and marks the required media as wanted."""
    index = None
    if data and await store_manifest(services, row, await in_thread_pool(_decompress, data)):
        index = await load_recording_index(services, row)
    if index is not None:
        await _request_files(services, row, index, now)
        return
    await services.database.write(
        received_files.mark_rejected, row.peer_id, row.session_id, MANIFEST, now
    )
    if data:
        raise BadInput("recording_manifest_unusable")


def _decompress(data: bytes) -> bytes:
    try:
        decompressor = zlib.decompressobj(wbits=GZIP_WBITS)
        content = decompressor.decompress(data, MAX_FILE_BYTES)
    except zlib.error:
        return b""
    return content if decompressor.eof else b""


async def _request_files(
    services: Services, row: ReceivedReport, index: RecordingIndex, now: datetime
) -> None:
    """Marks which recording files the cell must upload, including the manifest if incomplete."""
    key = row.peer_id, row.session_id
    final_head, _ = await last_head(services, row)

    def write(conn: Connection) -> None:
        today = now.astimezone(VIETNAM).date()
        wants_all_files = rules_of_session(conn, row.session_id, today, row.peer_id).flag(RULE)
        received_files.mark_wanted(
            conn, *key, [_manifest_file(final_head), *files_to_transfer(index, wants_all_files)]
        )
        if index.whole:
            received_files.mark_stored(conn, *key, _manifest_file(final_head), now)
        else:
            received_files.mark_rejected(conn, *key, MANIFEST, now)

    await services.database.write(write)
    package = await load_received_package(services, row.blob)
    log = await in_thread_pool(valid_entries, lines_of(package.files.get(LOG, b"")))
    evidence = await load_recording_evidence(services, row, "unasked")
    optional = await find_optional_files(services, log, evidence)
    await queue_files(services, row, log, replace(evidence, optional=optional))


def files_to_transfer(index: RecordingIndex, everything: bool) -> list[File]:
    by_name = {segment_basename(seg): seg for seg in index.segments_to_transfer(everything)}
    return [
        File(name, seg["sha256"], seg["bytes"], turn)
        for turn, (name, seg) in enumerate(by_name.items())
        if 0 < seg["bytes"] <= MAX_FILE_BYTES
    ]


def _manifest_file(end: str) -> File:
    return File(MANIFEST, end, 0, -1)


async def require_reported(services: Services, peer_id: str, session_id: str) -> ReceivedReport:
    """Returns this peer's report of the session. Raises Conflict if none has arrived."""
    row = await services.database.read(peers.received, session_id)
    if row is None or row.peer_id != peer_id:
        raise Conflict("recording_before_report")
    return row


async def request_all_files(services: Services, row: ReceivedReport) -> None:
    """Requests all of a recording's files from the cell, which sends them after its next poll."""
    if await services.database.read(retention.certificates, row.session_id):
        raise Conflict("recording_destroyed")
    key = (row.peer_id, row.session_id)
    index = await load_recording_index(services, row)
    if index is None:  # the recording may date from before cells handed their files over
        async with PeerClient(services.keys, services.clock) as client:
            await refresh_manifest(services, client, row)
        index = await load_recording_index(services, row)
    files = files_to_transfer(index, everything=True) if index else [_manifest_file("")]
    await services.database.write(received_files.mark_wanted, *key, files)


async def replica_status(services: Services, row: ReceivedReport, now: datetime) -> RecordingCopy:
    """Returns how many of a recording's files and bytes the committee has received."""
    key = (row.peer_id, row.session_id)
    index = await load_recording_index(services, row)
    files = files_to_transfer(index, everything=True) if index else []
    rows = await services.database.read(received_files.list_files, *key)
    stored_at_by_name = {file.name: file.kept_at for file in rows if file.kept_at}
    stored_files = [file for file in files if file.name in stored_at_by_name]
    remainder = await services.database.read(
        received_files.count_remaining, *key, now - RETRY_DELAY
    )
    return RecordingCopy(
        files=len(files),
        files_here=len(stored_files),
        bytes=sum(file.bytes for file in files),
        bytes_here=sum(file.bytes for file in stored_files),
        coming=remainder.files,
        destroyed=bool(await services.database.read(retention.certificates, row.session_id)),
        last_at=max((stored_at_by_name[file.name] for file in stored_files), default=None),
    )


class HeldRecording(Model):
    manifest: str
    supplement: str
    statements: list[RecorderStatement]
    files: list[str]


async def list_recording(call: Call) -> HeldRecording:
    services = call.services
    report = await _require_returnable(call)
    session = report.peer_id, report.session_id
    rows = await services.database.read(received.files, *session, MANIFEST)
    copies = await load_manifest_copies(services, report.session_id, list(rows))
    longest_lines = max((copy.lines for copy in copies), key=len, default=[])
    statements, _ = await load_recorder_statements(services, report.session_id)
    files = await services.database.read(received_files.list_files, *session)
    return HeldRecording(
        manifest=b"".join(line + b"\n" for line in longest_lines).decode(errors="replace"),
        supplement=(await load_supplement_copy(services, report)).decode(errors="replace"),
        statements=list(map(RecorderStatement.model_validate_json, statements.splitlines())),
        files=[file.name for file in files if file.kept_at],
    )


async def return_recording_file(call: Call) -> Response:
    """Sends one recording segment, still encrypted, back to a restored cell."""
    services = call.services
    report = await _require_returnable(call)
    name = call.path["file"]
    session = report.peer_id, report.session_id
    file = await services.database.read(received_files.get_file, *session, name)
    if file is None or name == MANIFEST:
        raise NotFound
    if not (data := await committee_copies.read_replica(services, report, name, file.sha256)):
        raise NotFound
    return Response(data, media_type="application/octet-stream")


async def _require_returnable(call: Call) -> ReceivedReport:
    """Returns the report of a session whose recording the calling cell wants back.

    Raises if the cell has declared no restore from backup, or the recording was destroyed.
    """
    read = call.services.database.read
    session_id = call.path["session_id"]
    report = await read(peers.received, session_id)
    if report is None or report.peer_id != call.principal.peer_id:
        raise NotFound
    if not await read(restores.declared, report.peer_id):
        raise Conflict("restore_undeclared")
    if await read(retention.certificates, session_id):
        raise Conflict("recording_destroyed")
    return report
