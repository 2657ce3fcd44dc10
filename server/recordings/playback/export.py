"""The recording's files for an export, at the cell and at the committee.

An export must stay readable for decades, so segments encrypted with the session's key
are exported as plaintext. The manifest has the plaintext's hash too.
"""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import suppress

from recording.manifest import NAME
from server.base.errors import Conflict, NotFound
from server.base.threads import in_thread_pool
from server.documents.reports.bundle import LOG
from server.federation.committee.inbox import load_received_package
from server.recordings.committee.evidence import load_recording_evidence, load_supplement_copy
from server.recordings.committee.evidence_types import Record, segment_basename
from server.recordings.committee.manifest_findings import trusted_manifest
from server.recordings.keys import session_keys
from server.recordings.playback.reader import verify_and_decrypt
from server.recordings.queries import received_files
from server.recordings.storage import committee_copies, segments
from server.store.archive import retention
from server.store.core import CoreServices
from server.store.federation import peers
from server.store.federation.peers import ReceivedReport
from server.verify.chain import valid_entries
from server.verify.recording.manifest import (
    DESTRUCTION,
    FOLDER,
    MANIFEST,
    SUPPLEMENT,
    decrypted_name,
    read_manifest,
    read_supplement,
)
from server.verify.source import lines_of
from voting.signing import canonical_bytes


async def recording_files(
    services: CoreServices, session_id: str, with_segments: bool
) -> AsyncIterator[tuple[str, bytes]]:
    """Yields the name and bytes of each locally stored recording file, for an export."""
    read = services.database.read
    row = await _report(services, session_id)
    lines = await manifest_of(services, session_id)
    if not lines:
        return
    yield MANIFEST, lines
    supplement = await (
        load_supplement_copy(services, row)
        if row
        else segments.read_supplement_list(services, session_id)
    )
    if supplement:
        yield SUPPLEMENT, supplement
    if certificates := await read(retention.certificates, session_id):
        yield DESTRUCTION, canonical_bytes(certificates)
    if not with_segments or await read(retention.destroyed, session_id):
        return
    manifest = await in_thread_pool(read_manifest, lines_of(lines))
    key = await session_keys.segment_key(services, session_id)
    pieces = (await in_thread_pool(read_supplement, supplement)).pieces
    records = [] if isinstance(manifest, int) else [*manifest.segments, *pieces]
    batches = (
        _copies(services, row, records)
        if row
        else segments.read_batches(services, session_id, records)
    )
    async for batch in batches:
        for file in await asyncio.to_thread(_export_files, batch, key):
            yield file


def _export_files(
    batch: segments.Batch, key: session_keys.SessionKey | None
) -> list[tuple[str, bytes]]:
    def export_file(record: Record, data: bytes) -> tuple[str, bytes]:
        if key and (name := decrypted_name(record)):
            with suppress(Conflict):  # exported as stored; the verifier reports on it
                return FOLDER + name, verify_and_decrypt(record, data, key.identities)
        return FOLDER + record["file"], data

    return [export_file(record, data) for record, data in batch if data is not None]


async def _report(services: CoreServices, session_id: str) -> ReceivedReport | None:
    """Returns the session's received report at a committee, or None at a cell."""
    read = services.database.read
    return None if session_keys.is_cell(services) else await read(peers.received, session_id)


async def manifest_of(services: CoreServices, session_id: str) -> bytes:
    """Returns the recording's manifest, at a committee its trusted copy; empty if none."""
    row = await _report(services, session_id)
    if row is None:
        with suppress(NotFound):
            return await segments.read_raw(services, session_id, NAME)
        return b""
    package = await load_received_package(services, row.blob)
    log = await in_thread_pool(valid_entries, lines_of(package.files[LOG]))
    evidence = await load_recording_evidence(services, row, "unasked")
    copy = await in_thread_pool(trusted_manifest, log, evidence)
    return b"".join(line + b"\n" for line in copy.lines) if copy else b""


async def _copies(
    services: CoreServices, row: ReceivedReport, records: Sequence[Record]
) -> AsyncIterator[segments.Batch]:
    """Reads and checks those of the segments that were handed over to this committee."""
    files = await services.database.read(received_files.list_files, row.peer_id, row.session_id)
    handed_over = {file.name for file in files}
    for record in records:
        if (name := segment_basename(record)) in handed_over:
            data = await committee_copies.read_replica(services, row, name, record["sha256"])
            yield [(record, data)]
