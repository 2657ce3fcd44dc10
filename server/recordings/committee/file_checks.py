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
from server.recordings.committee.assessment import (
    Record,
    RecordingEvidence,
    arrivals_by_digest,
    has_replica,
    segment_basename,
    trusted_segments,
    was_received,
)
from server.recordings.committee.evidence import (
    RECORDING_FINISH_DELAY,
    evidence_path,
    store_file_hashes,
)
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
SMALL_BYTES = 8 * 1024 * 1024  # hashed while an officer waits, and in a spot check
SPOT_CHECK_AGE = timedelta(days=1)


async def find_optional_files(
    services: CoreServices, log: Sequence[VerifiedEntry], evidence: RecordingEvidence
) -> frozenset[str]:
    """Returns the paths of the files without which a verdict is complete."""

    def find() -> frozenset[str]:
        segments = trusted_segments(log, evidence)
        required = required_files(segments, log, partial(services.keys.mac, "file sample"))
        others = (row for row in segments if segment_basename(row) not in evidence.wanted)
        return frozenset(row["file"] for row in others) - required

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
    queue = [
        record
        for record in segments
        if 0 <= record["bytes"] <= MAX_FILE_BYTES
        and (has_replica(evidence, record) or not evidence.destroyed)
        and (
            everything
            or record["file"] in evidence.queued
            or not (
                record["file"] in evidence.optional
                or arrivals_by_digest(evidence, record)
                or was_received(evidence, record)
            )
        )
    ]
    key = row.peer_id, row.session_id
    # Files that were destroyed, or that the trusted manifest no longer lists, will never come.
    if segments and (obsolete := evidence.queued.keys() - {record["file"] for record in queue}):
        await services.database.write(file_checks.cancel, *key, obsolete)
    if new := [record for record in queue if record["file"] not in evidence.queued]:
        await services.database.write(file_checks.request, *key, new, services.clock())
    return queue


def due_files(
    row: ReceivedReport,
    queue: Sequence[Record],
    evidence: RecordingEvidence,
    now: datetime,
    waiting: bool,
) -> list[Record]:
    """Returns the queued files to hash now. `waiting`: an officer waits for the verdict."""
    if waiting:
        return list(queue) if sum(record["bytes"] for record in queue) <= SMALL_BYTES else []
    # A handover begins with the manifest. Release 0.1.0 has none, so we download its files.
    download = MANIFEST not in evidence.wanted and now > row.received_at + RECORDING_FINISH_DELAY
    return [record for record in queue if download or _answered(evidence, record)]


def _answered(evidence: RecordingEvidence, record: Record) -> bool:
    """Whether the handover has dealt with a file that it keeps, and will not bring it now."""
    answered = was_received(evidence, record) or record["file"] in evidence.files
    return answered and segment_basename(record) in evidence.wanted


def spot_check_files(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    evidence: RecordingEvidence,
) -> list[Record]:
    """Draws files to hash again: first those the cell lacked, then any not hashed for a day."""
    now = services.clock()
    before = now if evidence.answer == "gone" else now - SPOT_CHECK_AGE  # ours is the only copy
    drawn = []
    for record in trusted_segments(log, evidence):
        arrivals = arrivals_by_digest(evidence, record)
        lacked = max(arrivals, key=arrivals.__getitem__, default=None) == ""
        if lacked or max(arrivals.values(), default=row.received_at) <= before:
            rank = services.keys.mac("spot check", f"{now} {record['sha256']}".encode())
            drawn.append(((not lacked, rank), record))
    records = [record for _, record in sorted(drawn, key=lambda pair: pair[0])]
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
    reachable = evidence.answer == "given" and not evidence.destroyed
    left = deque(record for record in records if reachable or was_received(evidence, record))
    hashes: list[tuple[str, str]] = []

    async def work() -> None:
        nonlocal reachable
        while left:
            record = left.popleft()
            name = segment_basename(record)
            digest = record["sha256"]
            if not await committee_copies.read_replica(services, row, name, digest):
                digest = await _hash_at_cell(client, row, record) if reachable else None
                reachable = reachable and digest is not None
            if digest is not None:
                hashes.append((record["file"], digest))

    tasks = [spawn(work()) for _ in range(CONCURRENT_READS)]
    try:
        done, unfinished = await asyncio.wait(tasks, timeout=TIME_LIMIT)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
    expected = set(hashes) <= {(record["file"], record["sha256"]) for record in records}
    await store_file_hashes(services, row, hashes, expected)
    for task in done:
        task.result()  # raises if our store failed, so that the check is retried
    return bool(unfinished and hashes)


async def _hash_at_cell(client: PeerClient, row: ReceivedReport, record: Record) -> str | None:
    """The SHA-256 of the cell's copy of that file; empty if it has none, None if unreachable.

    A file longer than the manifest states is not read to its end.
    """
    digest = hashlib.sha256()
    size = 0
    try:
        path = evidence_path(row.session_id, segment_basename(record))
        async with client.stream(PeerAddress(row.peer_id, row.url), path, {}) as response:
            if response.status_code == 404:
                return ""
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
