"""Checks that a sample of the committee's recording files decrypts to the expected hashes.

The hash of a ciphertext proves nothing about its content, or about the key that the
cell deposited.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from server.base.errors import Conflict
from server.base.threads import in_thread_pool
from server.recordings.committee.evidence import RECORDING_FINISH_DELAY
from server.recordings.committee.evidence_types import (
    Record,
    RecordingEvidence,
    has_replica,
    segment_basename,
)
from server.recordings.committee.manifest_findings import trusted_segments
from server.recordings.keys import session_keys
from server.recordings.storage import committee_copies
from server.store.core import CoreServices
from server.store.federation.peers import ReceivedReport
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.recording.manifest import decrypted_name

AUDIO_SAMPLE = 32  # files that are decrypted for one verdict
VIDEO_SAMPLE = 8  # files that are decrypted for one verdict


@dataclass(slots=True)
class _DecryptionTally:
    """Counts the outcomes of decrypting the sampled files."""

    successes: int = 0
    failures: int = 0
    mismatches: int = 0  # the successes whose plaintext does not have the manifest's hash


async def check_decryption(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    received: RecordingEvidence,
) -> list[Finding]:
    """Decrypts a sample of our copied segments and compares them with the manifest's hashes."""
    segments = await in_thread_pool(trusted_segments, log, received)
    encrypted_segments = [segment for segment in segments if decrypted_name(segment)]
    replicas = [segment for segment in encrypted_segments if has_replica(received, segment)]
    if not encrypted_segments:
        return []
    if not replicas and (received.destroyed or received.cell_busy):
        return []  # another finding says why the committee has no files
    tally = await _decrypt_sample(services, row, replicas)
    if tally.successes:
        return [_decryption_finding(tally, total=len(encrypted_segments))]
    if not tally.failures and (replicas or received.damaged):
        return []  # our copies are damaged, which the file check reports
    # The key and the files follow the report automatically, and get a grace period.
    is_in_grace_period = services.clock() < row.received_at + RECORDING_FINISH_DELAY
    key = "committee_recording.no_key" if tally.failures else "committee_recording.none_here"
    return [finding(f"{key}_yet" if is_in_grace_period else key)]


async def _decrypt_sample(
    services: CoreServices, row: ReceivedReport, replicas: Sequence[Record]
) -> _DecryptionTally:
    identities = await session_keys.decryption_identities(services, row.session_id)
    tally = _DecryptionTally()
    for record in await in_thread_pool(_sample, services, replicas):
        name = segment_basename(record)
        data = await committee_copies.read_replica(services, row, name, record["sha256"])
        if data is None:
            continue
        try:
            plaintext = await in_thread_pool(session_keys.decrypt_with, data, identities)
        except Conflict:
            tally.failures += 1
            continue
        tally.successes += 1
        if committee_copies.digest_of(plaintext) != record["clear_sha256"]:
            tally.mismatches += 1
    return tally


def _decryption_finding(tally: _DecryptionTally, total: int) -> Finding:
    """Reports on a sample of which at least one file could be decrypted."""
    if tally.mismatches:
        key = "committee_recording.decrypted_differs"
        return finding(key, count=tally.mismatches, tried=tally.successes)
    if tally.failures:
        attempts = tally.successes + tally.failures
        return finding("committee_recording.not_decrypted", count=tally.failures, tried=attempts)
    return finding("committee_recording.decrypted", count=tally.successes, total=total)


def _sample(services: CoreServices, replicas: Sequence[Record]) -> list[Record]:
    """Draws a sample that is the same on every call and that the cell cannot predict."""
    shuffled_replicas = sorted(
        replicas, key=lambda row: services.keys.mac("unsealing", row["sha256"].encode())
    )
    audio = [row for row in shuffled_replicas if row["kind"] == "audio"]
    video = [row for row in shuffled_replicas if row["kind"] != "audio"]
    return audio[:AUDIO_SAMPLE] + video[:VIDEO_SAMPLE]
