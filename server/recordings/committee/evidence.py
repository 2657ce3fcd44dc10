"""Fetches and stores evidence of a recording from the cell's server."""

import hashlib
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from urllib.parse import quote

from recording import playback
from recording.manifest import NAME as MANIFEST
from server.base.threads import in_thread_pool
from server.base.times import from_text
from server.federation.committee.restores import declared_restores
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.recordings.committee.evidence_types import (
    ManifestCopy,
    ManifestFetchResult,
    RecordingEvidence,
    Replica,
)
from server.recordings.queries import file_checks, received_files
from server.recordings.queries import received as queries
from server.recordings.storage import committee_copies
from server.store.archive import retention
from server.store.blob_inventory import repair
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation.peers import ReceivedReport
from server.store.meeting.sessions import GOING_ON
from server.store.tables.recordings import HandedFileRow, ReceivedFileRow
from server.verify.malformed import DATA_ERRORS
from server.verify.recording import supplement
from server.verify.recording.manifest import read_manifest
from server.verify.source import lines_of

# The most versions of one manifest that are stored. A recording is finished soon after its report.
MAX_MANIFEST_COPIES = 20
MAX_PATH_LENGTH = 200  # characters in the path of a segment
SHA256_BYTES = 32
COLLECTION_PERIOD = timedelta(days=2)  # the cell may be unreachable for a while after its report
RECORDING_FINISH_DELAY = timedelta(minutes=10)  # a recording is finished by then
LONGEST_WAIT = timedelta(days=1)  # for requested files, before the verdict calls them unchecked
# A session counts as running for this long after its last message. In-room sessions log little.
LONGEST_SILENCE = timedelta(hours=2)


async def refresh_manifest(
    services: CoreServices, client: PeerClient, row: ReceivedReport
) -> ManifestFetchResult:
    """Asks the cell for its manifest, and stores it if it has changed.

    `row` has `peer_id`, `url` and `session_id`.
    """
    address = PeerAddress(row.peer_id, row.url)
    session_id = row.session_id
    try:
        data = await client.fetch(address, evidence_path(session_id, MANIFEST))
    except PeerUnavailable:
        return "away"
    except PeerRefused as refusal:
        return "gone" if refusal.code == "no_recording" else "unasked"
    return "given" if await store_manifest(services, row, data) else "garbled"


async def store_manifest(services: CoreServices, row: ReceivedReport, data: bytes) -> bool:
    """Stores a new version of a cell's recording manifest. Returns False if it is unreadable."""
    session_id = row.session_id
    data = data[: data.rfind(b"\n") + 1]  # the line being written has not been reported yet
    stored_copies = await services.database.read(queries.files, row.peer_id, session_id, MANIFEST)
    digest = hashlib.sha256(data).hexdigest()
    if digest in {copy.sha256 for copy in stored_copies}:
        await repair(services, _blob_name(session_id, digest), data)
        return True
    if not await in_thread_pool(_is_parsable, data):
        return False
    if len(stored_copies) < MAX_MANIFEST_COPIES:
        await services.blobs.put(_blob_name(session_id, digest), data)
        await store_file_hashes(services, row, [(MANIFEST, digest)])
    return True


async def store_supplement(services: CoreServices, row: ReceivedReport, data: bytes) -> None:
    """Stores a newer version of a cell's list of audio that speakers uploaded after dropouts."""
    await services.blobs.put(_blob_name(row.session_id, "supplement"), data)
    await store_file_hashes(services, row, [(supplement.NAME, committee_copies.digest_of(data))])


async def supplement_digests(services: CoreServices, row: ReceivedReport) -> list[str]:
    """Returns the hash of each accepted version of the list of audio uploaded after dropouts."""
    rows = await services.database.read(queries.files, row.peer_id, row.session_id, supplement.NAME)
    return [file.sha256 for file in rows]


async def load_supplement_copy(services: CoreServices, row: ReceivedReport) -> bytes:
    """Returns the stored list of audio uploaded after dropouts; empty if missing or damaged."""
    if digests := await supplement_digests(services, row):
        with suppress(BlobMissing):
            data = await services.blobs.get(_blob_name(row.session_id, "supplement"))
            return data if committee_copies.digest_of(data) in digests else b""
    return b""


class ManifestCollector:
    """Fetches each recording's manifest soon after its report has arrived.

    A later alteration then differs from this copy and can be pinpointed.
    """

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services = services
        self.client = client
        self.done: set[str] = set()

    async def poll(self) -> None:
        since = self.services.clock() - COLLECTION_PERIOD
        rows = await self.services.database.read(peers.received_since, since)
        unreachable_peers = set[str]()
        for row in rows:
            if row.session_id in self.done or row.peer_id in unreachable_peers:
                continue
            answer = await refresh_manifest(self.services, self.client, row)
            # The manifest grows while the recorder runs; then it is reported as finished.
            is_finished = (
                "recorded" in row.status
                or row.received_at < since + COLLECTION_PERIOD - RECORDING_FINISH_DELAY
            )
            if answer == "away" and not await self.client.is_reachable(
                PeerAddress(row.peer_id, row.url)
            ):
                unreachable_peers.add(row.peer_id)
            if answer != "away" and is_finished:
                self.done.add(row.session_id)
        self.done &= {row.session_id for row in rows}


def _is_parsable(data: bytes) -> bool:
    """Checks that a recording manifest can be parsed. Its content is verified elsewhere."""
    try:
        manifest = read_manifest(lines_of(data))
        if isinstance(manifest, int):
            return manifest > 1  # a chain that breaks later is stored, and reported
        for record in manifest.segments:
            if len(record["file"]) > MAX_PATH_LENGTH:
                return False
            if len(bytes.fromhex(record["sha256"])) != SHA256_BYTES:
                return False
        return len(playback.timeline_of(manifest.records).tracks) >= 0
    except DATA_ERRORS:
        return False


async def load_recording_evidence(
    services: CoreServices,
    row: ReceivedReport,
    answer: ManifestFetchResult,
    copies: Sequence[ManifestCopy] = (),
) -> RecordingEvidence:
    """Loads the committee's manifests, file hashes and certificates for a recording."""
    peer_id = row.peer_id
    session_id = row.session_id
    # The queue is read first: a file that arrives meanwhile is then at worst hashed twice.
    queue_times = await services.database.read(file_checks.queued, peer_id, session_id)
    rows = await services.database.read(queries.files, peer_id, session_id)
    head, head_received_at = await last_head(services, row)
    files = defaultdict[str, dict[str, datetime]](dict)
    for file in rows:
        files[file.name][file.sha256] = file.received_at
    files.pop(MANIFEST, None)
    handed_files = await services.database.read(received_files.list_files, peer_id, session_id)
    manifests = [file for file in rows if file.name == MANIFEST]
    if len(copies) != len(manifests):
        copies = await load_manifest_copies(services, session_id, manifests)
    return RecordingEvidence(
        answer,
        copies,
        files,
        head,
        head_received_at,
        held={
            file.name: Replica(file.sha256, file.kept_at) for file in handed_files if file.kept_at
        },
        destroyed=await services.database.read(retention.certificates, session_id),
        restores=await services.database.read(declared_restores, peer_id),
        seals=services.keys.public_keys,
        damaged={file.name: file.sha256 for file in handed_files if file.damaged_at},
        cell_busy=await _handover_waits(services, row, handed_files),
        wanted=frozenset(file.name for file in handed_files),
        queued=queue_times,
        overdue_before=services.clock() - LONGEST_WAIT,
    )


async def reload_recording_evidence(
    services: CoreServices, row: ReceivedReport, before: RecordingEvidence
) -> RecordingEvidence:
    """Loads the evidence again, without parsing the same manifests twice."""
    evidence = await load_recording_evidence(services, row, before.answer, before.copies)
    return replace(evidence, optional=before.optional)


async def _handover_waits(
    services: CoreServices, row: ReceivedReport, handed: Sequence[HandedFileRow]
) -> bool:
    """Checks if another running session excuses a late recording transfer, for up to a day."""
    now = services.clock()
    if (handed and all(file.kept_at for file in handed)) or now > row.received_at + LONGEST_WAIT:
        return False
    recent_sessions = await services.database.read(
        queries.sessions_heard, row.peer_id, now - LONGEST_SILENCE
    )
    return any(
        other.session_id != row.session_id and other.stage in GOING_ON for other in recent_sessions
    )


async def last_head(services: CoreServices, row: ReceivedReport) -> tuple[str, datetime | None]:
    """Returns the manifest's final hash as the cell reported it, and when, if it has."""
    key = row.peer_id, row.session_id
    followed_session = await services.database.read(peers.followed_row, *key)
    final_report = (followed_session.status if followed_session else {}).get("recorded") or {}
    return final_report.get("head", ""), from_text(final_report["at"]) if final_report else None


async def load_manifest_copies(
    services: CoreServices, session_id: str, rows: list[ReceivedFileRow]
) -> list[ManifestCopy]:
    copies = []
    for row in rows:
        try:
            data = await services.blobs.get(_blob_name(session_id, row.sha256))
        except BlobMissing:
            continue
        copies.append(ManifestCopy(row.received_at, lines_of(data)))
    return copies


async def store_file_hashes(
    services: CoreServices,
    row: ReceivedReport,
    hashes: list[tuple[str, str]],
    expected: bool = False,
) -> None:
    now = services.clock()

    def write(conn: Connection) -> None:
        for name, digest in hashes:
            queries.put_file(conn, row.peer_id, row.session_id, name, digest, now, expected)

    if hashes:
        await services.database.write(write)


def evidence_path(session_id: str, name: str) -> str:
    return f"/api/peer/sessions/{session_id}/evidence/{quote(name, safe='')}"


def _blob_name(session_id: str, digest: str) -> str:
    return f"manifest/{session_id}-{digest}.jsonl"
