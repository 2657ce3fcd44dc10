"""Checks that a sample of the committee's recording files decrypts to the expected hashes.

The hash of a ciphertext proves nothing about its content, or about the key that the
cell deposited.
"""

from collections.abc import Sequence

from server.base.errors import Conflict
from server.base.threads import in_thread_pool
from server.recordings.committee.assessment import (
    Record,
    RecordingEvidence,
    has_replica,
    segment_basename,
    trusted_segments,
)
from server.recordings.committee.evidence import RECORDING_FINISH_DELAY
from server.recordings.keys import session_keys
from server.recordings.storage import committee_copies
from server.store.core import CoreServices
from server.store.federation.peers import ReceivedReport
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.recording.manifest import decrypted_name

AUDIO_SAMPLE = 32  # files that are decrypted for one verdict
VIDEO_SAMPLE = 8  # files that are decrypted for one verdict


async def check_decryption(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    received: RecordingEvidence,
) -> list[Finding]:
    """Decrypts a sample of our copied segments and compares them with the manifest's hashes."""
    encrypted = list(filter(decrypted_name, await in_thread_pool(trusted_segments, log, received)))
    here = [segment for segment in encrypted if has_replica(received, segment)]
    if not encrypted or (not here and (received.destroyed or received.cell_busy)):
        return []  # another finding says why
    identities = await session_keys.decryption_identities(services, row.session_id)
    opened = shut = other = 0
    for record in await in_thread_pool(_sample, services, here):
        data = await committee_copies.read_replica(
            services, row, segment_basename(record), record["sha256"]
        )
        if data is None:
            continue
        try:
            clear = await in_thread_pool(session_keys.decrypt_with, data, identities)
        except Conflict:
            shut += 1
        else:
            opened += 1
            other += committee_copies.digest_of(clear) != record["clear_sha256"]
    if other:
        return [finding("committee_recording.decrypted_differs", count=other, tried=opened)]
    if opened and shut:
        return [finding("committee_recording.not_decrypted", count=shut, tried=opened + shut)]
    if opened:
        return [finding("committee_recording.decrypted", count=opened, total=len(encrypted))]
    if not shut and (here or received.damaged):
        return []  # our copies are damaged, which the file check reports
    # Key and files follow the report automatically, and get a grace period.
    early = services.clock() < row.received_at + RECORDING_FINISH_DELAY
    key = "committee_recording.no_key" if shut else "committee_recording.none_here"
    return [finding(f"{key}_yet" if early else key)]


def _sample(services: CoreServices, here: Sequence[Record]) -> list[Record]:
    """Draws a sample that is the same on every call and that the cell cannot predict."""
    drawn = sorted(here, key=lambda row: services.keys.mac("unsealing", row["sha256"].encode()))
    voices = [row for row in drawn if row["kind"] == "audio"]
    return voices[:AUDIO_SAMPLE] + [row for row in drawn if row["kind"] != "audio"][:VIDEO_SAMPLE]
