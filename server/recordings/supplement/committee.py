"""Receives and verifies, at the committee, audio that speakers uploaded after dropouts.

The list comes by its own route. Its files are then requested like any segment.
"""

import hashlib
from collections import Counter
from collections.abc import Sequence
from typing import Literal

from starlette.requests import Request

from server.base.errors import BadInput, Conflict
from server.base.model import Done
from server.base.threads import in_thread_pool
from server.base.times import stamp_vi
from server.documents.reports.bundle import LOG
from server.federation.committee.inbox import load_received_package
from server.http.call import Call
from server.recordings.committee import evidence
from server.recordings.committee.evidence_types import (
    ABSENT_DIGEST,
    Record,
    RecordingEvidence,
    segment_basename,
)
from server.recordings.committee.handover import require_reported
from server.recordings.committee.manifest_findings import trusted_manifest
from server.recordings.committee.received import load_recording_index
from server.recordings.drops import lost_marks
from server.recordings.keys import session_keys
from server.recordings.playback.reader import verify_and_decrypt
from server.recordings.queries import received_files
from server.recordings.queries.received_files import File
from server.recordings.storage import committee_copies
from server.store.archive import retention
from server.store.core import CoreServices
from server.store.federation.peers import ReceivedReport
from server.verify.chain import VerifiedEntry, valid_entries
from server.verify.findings import Finding, Findings, finding
from server.verify.recording.manifest import read_supplement
from server.verify.recording.supplement import MAX_PIECES, NAME, Piece, PieceRule, check_pieces
from server.verify.source import lines_of

MAX_SUPPLEMENT_BYTES = MAX_PIECES * 1024


async def receive_supplement(call: Call) -> Done:
    """Stores a cell's append-only list of audio uploaded after dropouts. Idempotent."""
    assert isinstance(call.request, Request)
    services = call.services
    key = (call.peer_id, call.path["session_id"])
    row = await require_reported(services, *key)
    data = await call.request.body()
    if await services.database.read(retention.certificates, row.session_id):
        return Done()
    stored_list = await evidence.load_supplement_copy(services, row)
    if stored_list.startswith(data):  # a repeat, or the cell was restored from a backup
        return Done()
    if not _extends_all_versions(data, await evidence.supplement_digests(services, row)):
        raise Conflict("supplement_changed")
    package = await load_received_package(services, row.blob)
    pieces = await in_thread_pool(_valid_pieces, data, package.files[LOG])
    files = [File(segment_basename(piece), piece["sha256"], piece["bytes"]) for piece in pieces]
    await services.database.write(received_files.mark_wanted, *key, files)
    await evidence.store_supplement(services, row, data)
    return Done()


def _extends_all_versions(data: bytes, digests: Sequence[str]) -> bool:
    """Whether every earlier version of the list is a prefix of `data`.

    It compares hashes, because the stored copies may be damaged.
    """
    unmatched_digests = set(digests)
    prefix = hashlib.sha256()
    for line in data.split(b"\n", MAX_PIECES)[:-1]:
        prefix.update(line + b"\n")
        unmatched_digests.discard(prefix.hexdigest())
    return not unmatched_digests


def _valid_pieces(data: bytes, log: bytes) -> Sequence[Piece]:
    supplement = read_supplement(data)
    rule = PieceRule(valid_entries(lines_of(log)))
    if supplement.broken_line or any(rule.faults(supplement.pieces)):
        raise BadInput("supplement_unusable")
    return supplement.pieces


async def check_supplement(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    received: RecordingEvidence,
) -> list[Finding]:
    """Verifies audio uploaded after dropouts against its signed statements and the session log."""
    if NAME not in received.files:
        return []
    data = await evidence.load_supplement_copy(services, row)
    findings = Findings()
    pieces = (await in_thread_pool(read_supplement, data)).pieces
    if not pieces:
        return [finding("committee_recording.late_list_damaged")]
    records = await in_thread_pool(_trusted_records, log, received)
    await in_thread_pool(check_pieces, pieces, log, records, findings)
    identities = await session_keys.decryption_identities(services, row.session_id)
    states = [await _check_file(services, row, piece, received, identities) for piece in pieces]
    received_at = stamp_vi(max(received.files[NAME].values()))
    return findings.found + [
        finding(f"committee_recording.late_{state}", count=count, at=received_at)
        for state, count in Counter(states).items()
        if state != "unread" or not received.destroyed
    ]


async def check_lost_speech(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    received: RecordingEvidence,
) -> list[Finding]:
    """Returns a verdict note with the total speech lost in dropouts and never uploaded."""
    index = await load_recording_index(services, row, log, received.copies)
    if index is None or not index.whole:
        return []
    gap_marks = await in_thread_pool(lambda: list(lost_marks(index.timeline, index.state)))
    seconds = sum(round((mark.end_ms - mark.at_ms) / 1000) for mark in gap_marks if mark.end_ms)
    note = finding("committee_recording.speech_lost", seconds=seconds, count=len(gap_marks))
    return [note] if gap_marks else []


def _trusted_records(log: Sequence[VerifiedEntry], received: RecordingEvidence) -> Sequence[Record]:
    copy = trusted_manifest(log, received)
    manifest = copy.manifest if copy else None
    return () if manifest is None else manifest.records


async def _check_file(
    services: CoreServices,
    row: ReceivedReport,
    piece: Piece,
    received: RecordingEvidence,
    identities: Sequence[str],
) -> Literal["intact", "unread", "altered"]:
    if received.files.get(piece["file"], {}).keys() - {ABSENT_DIGEST, piece["sha256"]}:
        return "altered"
    name = segment_basename(piece)
    data = await committee_copies.read_replica(services, row, name, piece["sha256"])
    if data is None:
        return "unread"
    try:
        await in_thread_pool(verify_and_decrypt, piece, data, identities)
    except Conflict as refusal:
        return "altered" if refusal.code == "recording_altered" else "unread"
    return "intact"
