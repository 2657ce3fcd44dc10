"""Hashes the files of a recording that the verdict needs or an officer asked for.

They wait in one queue. The cell uploads its files through the handover, within its bandwidth
limit. This module reads our own copies, and downloads only little from a cell that hands over.
"""

import asyncio
import hashlib
from collections import deque
from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import partial
from itertools import accumulate

from recording.manifest import NAME as MANIFEST
from server.base.threads import in_thread_pool
from server.federation.protocol.client import PeerAddress, PeerClient, PeerUnavailable
from server.recordings.committee.evidence import (
    RECORDING_FINISH_DELAY,
    evidence_path,
    store_file_hashes,
)
from server.recordings.committee.evidence_types import (
    ABSENT_DIGEST,
    Record,
    RecordingEvidence,
    arrivals_by_digest,
    has_replica,
    segment_basename,
    was_received,
)
from server.recordings.committee.manifest_findings import trusted_segments
from server.recordings.committee.selection import required_files
from server.recordings.queries import file_checks
from server.recordings.storage import committee_copies
from server.recordings.storage.committee_copies import MAX_FILE_BYTES
from server.store.core import CoreServices
from server.store.federation.peers import ReceivedReport
from server.verify.chain import VerifiedEntry
from server.verify.malformed import DATA_ERRORS
from signaling.shared.tasks import spawn

CONCURRENT_READS = 4
TIME_LIMIT = 8.0  # seconds of hashing before a verdict
SMALL_BYTES = (
    8 * 1024 * 1024
)  # the amount that is hashed while an officer waits, or in a spot check
SPOT_CHECK_AGE = timedelta(days=1)


async def find_optional_files(
    services: CoreServices, log: Sequence[VerifiedEntry], evidence: RecordingEvidence
) -> frozenset[str]:
    """Returns the paths of the files without which a verdict is complete."""

    def find() -> frozenset[str]:
        segments = trusted_segments(log, evidence)
        required_paths = required_files(segments, log, partial(services.keys.mac, "file sample"))
        unwanted_segments = (
            row for row in segments if segment_basename(row) not in evidence.wanted
        )
        return frozenset(row["file"] for row in unwanted_segments) - required_paths

    try:
        return await in_thread_pool(find)
    except DATA_ERRORS:  # other checks report them
        return frozenset()


async def queue_files(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    evidence: RecordingEvidence,
    everything: bool = False,
) -> list[Record]:
    """Queues the required files that were never hashed, or all. Returns the whole queue."""
    segments = await in_thread_pool(trusted_segments, log, evidence)
    queue = [record for record in segments if _belongs_in_queue(evidence, record, everything)]
    key = row.peer_id, row.session_id
    # Files that were destroyed, or that the trusted manifest no longer lists, will never come.
    if segments and (
        obsolete_paths := evidence.queued.keys() - {record["file"] for record in queue}
    ):
        await services.database.write(file_checks.cancel, *key, obsolete_paths)
    if new_records := [record for record in queue if record["file"] not in evidence.queued]:
        await services.database.write(file_checks.request, *key, new_records, services.clock())
    return queue


def _belongs_in_queue(evidence: RecordingEvidence, record: Record, everything: bool) -> bool:
    if not 0 <= record["bytes"] <= MAX_FILE_BYTES:
        return False
    if evidence.destroyed and not has_replica(evidence, record):
        return False
    if everything or record["file"] in evidence.queued:
        return True
    if record["file"] in evidence.optional:
        return False
    was_hashed = bool(arrivals_by_digest(evidence, record)) or was_received(evidence, record)
    return not was_hashed


def due_files(
    row: ReceivedReport,
    queue: Sequence[Record],
    evidence: RecordingEvidence,
    now: datetime,
    waiting: bool,
) -> list[Record]:
    """Returns the queued files to hash now. `waiting` is True if an officer awaits the verdict."""
    if waiting:
        return list(queue) if sum(record["bytes"] for record in queue) <= SMALL_BYTES else []
    # A handover begins with the manifest. Release 0.1.0 has none, so we download its files.
    must_download = (
        MANIFEST not in evidence.wanted and now > row.received_at + RECORDING_FINISH_DELAY
    )
    return [record for record in queue if must_download or _is_handover_settled(evidence, record)]


def _is_handover_settled(evidence: RecordingEvidence, record: Record) -> bool:
    """Whether a file belongs to the handover, and the cell has already answered for it."""
    is_answered = was_received(evidence, record) or record["file"] in evidence.files
    return is_answered and segment_basename(record) in evidence.wanted


def spot_check_files(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    evidence: RecordingEvidence,
) -> list[Record]:
    """Draws files to hash again: first those the cell lacked, then any not hashed for a day."""
    now = services.clock()
    # If the cell has lost the recording, ours is the only copy and any file may be checked again.
    stale_before = now if evidence.answer == "gone" else now - SPOT_CHECK_AGE
    candidates = []
    for record in trusted_segments(log, evidence):
        arrivals = arrivals_by_digest(evidence, record)
        was_absent = max(arrivals, key=arrivals.__getitem__, default=None) == ABSENT_DIGEST
        if was_absent or max(arrivals.values(), default=row.received_at) <= stale_before:
            rank = services.keys.mac("spot check", f"{now} {record['sha256']}".encode())
            candidates.append(((not was_absent, rank), record))
    records = [record for _, record in sorted(candidates, key=lambda pair: pair[0])]
    sizes = accumulate((record["bytes"] for record in records), initial=0)
    return [record for record, size in zip(records, sizes, strict=False) if size < SMALL_BYTES]


async def hash_files(
    services: CoreServices,
    client: PeerClient,
    row: ReceivedReport,
    records: Sequence[Record],
    evidence: RecordingEvidence,
) -> bool:
    """Hashes files from our copies, or else the cell's. True if the time limit ended the work."""
    is_cell_reachable = evidence.answer == "given" and not evidence.destroyed
    queue = deque(
        record for record in records if is_cell_reachable or was_received(evidence, record)
    )
    hashes: list[tuple[str, str]] = []

    async def hash_from_queue() -> None:
        nonlocal is_cell_reachable
        while queue:
            record = queue.popleft()
            name = segment_basename(record)
            digest = record["sha256"]
            if not await committee_copies.read_replica(services, row, name, digest):
                digest = await _hash_at_cell(client, row, record) if is_cell_reachable else None
                is_cell_reachable = is_cell_reachable and digest is not None
            if digest is not None:
                hashes.append((record["file"], digest))

    tasks = [spawn(hash_from_queue()) for _ in range(CONCURRENT_READS)]
    try:
        finished_tasks, unfinished_tasks = await asyncio.wait(tasks, timeout=TIME_LIMIT)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
    all_match = set(hashes) <= {(record["file"], record["sha256"]) for record in records}
    await store_file_hashes(services, row, hashes, all_match)
    for task in finished_tasks:
        task.result()  # raises if our store failed, so that the check is retried
    return bool(unfinished_tasks and hashes)


async def _hash_at_cell(client: PeerClient, row: ReceivedReport, record: Record) -> str | None:
    """Returns the SHA-256 of the cell's copy of a file, or None if the cell is unreachable.

    The result is ABSENT_DIGEST if the cell does not have the file. A file that is longer than the
    manifest states is not read to its end.
    """
    digest = hashlib.sha256()
    size = 0
    try:
        path = evidence_path(row.session_id, segment_basename(record))
        async with client.stream(PeerAddress(row.peer_id, row.url), path, {}) as response:
            if response.status_code == 404:
                return ABSENT_DIGEST
            if response.status_code != 200:
                return None
            async for piece in response.aiter_raw():
                digest.update(piece)
                size += len(piece)
                if size > record["bytes"]:
                    break
    except PeerUnavailable:
        return None
    return digest.hexdigest()
