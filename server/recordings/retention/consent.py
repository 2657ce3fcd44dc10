"""The committee's countersignature on a cell's destruction of a recording.

The committee decides by its own rules, holds and clock. It first requests a sample of
files of its own choosing, and signs for every loss it knows of, so that lost files
cannot be passed off as destroyed.
"""

import json
from datetime import UTC, datetime
from itertools import filterfalse

from server.base.errors import BadInput, Conflict
from server.base.times import VIETNAM, to_text
from server.http.peer_signatures import SKEW
from server.recordings.committee.evidence import load_recording_evidence
from server.recordings.committee.evidence_types import RecordingEvidence, has_replica
from server.recordings.committee.handover import files_to_transfer
from server.recordings.committee.received import RecordingIndex, load_recording_index
from server.recordings.committee.selection import RULE
from server.recordings.queries import file_checks, received_files
from server.recordings.retention import status as retention_status
from server.recordings.retention.destruction import sign_with_key_history
from server.store.accounts.rulings import rules_of_session
from server.store.archive import gate, retention
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation.peers import ReceivedReport
from server.verify.recording.destruction import (
    Certificate,
    consent_statement,
    signed_certificate_fault,
)
from server.verify.recording.supplement import is_late

SAMPLE_SIZE = 32  # files; detects the loss of a tenth of all files 29 times in 30
EVER = datetime(2000, 1, 1, tzinfo=UTC)


async def countersign_destruction(
    services: CoreServices, row: ReceivedReport, request: Certificate, now: datetime
) -> Certificate:
    """Countersigns a cell's certificate for destroying a recording. Raises Refused."""
    session_id = row.session_id
    today = now.astimezone(VIETNAM).date()
    await services.database.read(gate.require_open)
    evidence = await load_recording_evidence(services, row, "unasked")
    _require_cell_certificate(request, row, evidence.last_head, now)
    index = await load_recording_index(services, row)

    def write(conn: Connection) -> Certificate | None:
        retention_row = retention.lock_row(conn, session_id)
        gate.require_open(conn)
        state, _ = retention_status.load_retention_state(conn, session_id, today)
        if obstacle := state.destruction_blocker(today):
            raise obstacle
        existing_certificate = retention_row.certificate or retention_row.cells_certificate
        if index is None or (
            not existing_certificate and _wants_more(conn, services, row, index, evidence)
        ):
            return None
        lost_numbers = _lost_segments(index, evidence)
        if retention_row.cells_certificate:  # a repeat: losses admitted earlier stay known
            previous_certificate = json.loads(retention_row.cells_certificate)
            lost_numbers |= {
                *previous_certificate["statement"]["lost"],
                *previous_certificate["consent"]["lost"],
            }
        consent = {"time": to_text(now), "lost": sorted(lost_numbers)}
        signature = sign_with_key_history(
            services.keys, consent_statement({**request, "consent": consent})
        )
        certificate = {**request, "consent": consent | signature}
        retention.change(conn, session_id, {"cells_certificate": json.dumps(certificate)})
        received_files.forget(conn, session_id, kept_too=False)
        return certificate

    certificate = await services.database.write(write)
    if certificate is None:
        raise Conflict("files_wanted")
    return certificate


def _require_cell_certificate(
    certificate: Certificate, row: ReceivedReport, head: str, now: datetime
) -> None:
    if signed_certificate_fault(certificate):
        raise BadInput("certificate_unusable")
    statement = certificate["statement"]
    claimed_identity = (
        statement["session"],
        statement["installation"],
        statement["side"],
        statement["head"],
        certificate["seal"]["spki"],
    )
    expected_identity = row.session_id, row.peer_id, "cell", head or statement["head"], row.spki
    if (
        claimed_identity != expected_identity
        or abs(now - datetime.fromisoformat(statement["time"])) > 2 * SKEW
    ):
        raise BadInput("certificate_unusable")


def _wants_more(
    conn: Connection,
    services: CoreServices,
    row: ReceivedReport,
    index: RecordingIndex,
    received: RecordingEvidence,
) -> bool:
    """Requests recording files that the committee needs before the cell may destroy them.

    Returns True if any is outstanding. They are those that the rules require, those queued for
    the verdict, and a fixed sample that the cell cannot predict.
    """
    key = row.peer_id, row.session_id
    files = files_to_transfer(index, everything=True)
    files.sort(key=lambda file: services.keys.mac("sample", file.sha256.encode()))
    today = services.clock().astimezone(VIETNAM).date()
    wants_all_files = rules_of_session(conn, row.session_id, today, row.peer_id).flag(RULE)
    wanted_files = {
        file.name: file
        for file in (*files[:SAMPLE_SIZE], *files_to_transfer(index, wants_all_files))
    }
    received_files.mark_wanted(conn, *key, wanted_files.values())
    if row.session_id in file_checks.sessions(conn, row.peer_id):
        return True
    # Count only files that had arrived when the evidence was loaded.
    answered_names = {*received.held, *(name.rpartition("/")[2] for name in received.files)}
    return bool(
        wanted_files.keys() - answered_names
        or received_files.count_remaining(conn, *key, EVER).files
    )


def _lost_segments(index: RecordingIndex, received: RecordingEvidence) -> set[int]:
    """Returns the numbers of segments lost or altered at the cell, of which we have no copy."""
    lost_numbers = set()
    for record in filterfalse(is_late, index.records.values()):
        arrivals = received.files.get(record["file"], {})
        latest_digest = max(arrivals, key=arrivals.__getitem__, default=record["sha256"])
        if latest_digest != record["sha256"] and not has_replica(received, record):
            lost_numbers.add(record["seq"])
    return lost_numbers
