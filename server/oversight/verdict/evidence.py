"""Loads what the committee itself knows about a session, to compare its report with."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime

from server.base.threads import in_long_task_pool
from server.federation.committee.key_directory import DeviceKeyEvent
from server.federation.queries import key_directory as directory
from server.federation.tables import KeyDirectoryRow
from server.oversight.desk.queries import group_reports_near
from server.oversight.verdict import other_sessions
from server.oversight.verdict.other_sessions import (
    SameDaySession,
)
from server.oversight.verdict.recording import examine_recording
from server.oversight.verdict.reported_logs import log_of_package
from server.oversight.verdict.restores import countersigned_hashes
from server.recordings.committee.evidence_types import RecordingEvidence
from server.secret_ballots.queries import ballots
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.downtime import Downtime, all_downtimes
from server.store.federation import dispatch_envelopes, dispatches, peer_keys
from server.store.federation import peers as store
from server.store.federation.dispatch_models import Dispatch
from server.store.federation.peers import ReceivedReport
from server.store.federation.verdicts import SAME_DAY
from server.verify.chain import VerifiedEntry
from server.verify.files.box_proofs import BoxEvidence
from server.verify.findings import Findings
from server.verify.guard import attempting
from voting.kinds import REGULAR
from voting.signing import PublicKey

MAX_EARLIER_REPORTS = 8  # earlier reports that a report is compared with


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteeEvidence:
    """The committee's own evidence about a session, against which its report is verified."""

    # What the cell sent while the session ran.
    countersigned_hashes: Mapping[int, str]  # of the log entries, by seq
    arrival_times: Mapping[int, datetime | None]  # of the log entries, by seq
    device_keys: Sequence[DeviceKeyEvent]
    reused_key_ids: frozenset[str]  # device keys that another session reported too
    differing_live_results: Sequence[str]  # empty if the report has the same results
    recording: RecordingEvidence
    boxes: BoxEvidence  # of secret votes on devices
    # The cell's other sessions.
    same_day_sessions: Sequence[SameDaySession]
    earlier_logs: Sequence[Sequence[VerifiedEntry]]  # the latest first
    round_logs: Sequence[Sequence[VerifiedEntry]]  # the other logs of its round of party groups
    # The committee's own records.
    sender_keys: Sequence[PublicKey]  # the installation's key, and those before it
    review_notes: Mapping[str, str]  # by the SHA-256 of each version of the report
    permits: Sequence[Dispatch]  # that we sent to its installation
    downtimes: Sequence[Downtime]  # when we were not running
    web_bundle: str  # SHA-256 of the pages that we serve ourselves


async def gather_evidence(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    recording: RecordingEvidence,
    web_bundle: str,
    findings: Findings,
) -> CommitteeEvidence:
    """Loads the evidence. A recording or other log that cannot be read is added to `findings`."""
    with attempting("recording", findings):
        recording = await examine_recording(services, row, log, recording)
    hashes = await countersigned_hashes(services, row)
    earlier_logs: list[list[VerifiedEntry]] = []
    round_logs: list[list[VerifiedEntry]] = []
    with attempting("other_sessions", findings):
        earlier_logs = await _earlier_logs(services, row.peer_id, row.session_id)
        round_logs = await _round_logs(services, row, log)
    same_meeting_ids = _same_meeting(log, round_logs)

    def read(conn: Connection) -> CommitteeEvidence:
        session = (row.peer_id, row.session_id)
        key_rows = directory.keys_of(conn, *session)
        arrivals = store.arrivals(conn, *session)
        sender_keys = _sender_keys(conn, row.peer_id)
        return CommitteeEvidence(
            countersigned_hashes=hashes,
            arrival_times=_arrival_times(arrivals, key_rows),
            device_keys=[_key_event(key) for key in key_rows],
            reused_key_ids=directory.reused_key_ids(conn, *session),
            differing_live_results=store.reported_live_results(conn, *session),
            recording=replace(recording, earlier=None in arrivals.values()),
            boxes=_box_evidence(conn, row.session_id, sender_keys, services.keys.public_keys),
            same_day_sessions=_same_day_sessions(conn, row, same_meeting_ids),
            earlier_logs=earlier_logs,
            round_logs=round_logs,
            sender_keys=sender_keys,
            review_notes=_review_notes(conn, row),
            permits=_permits_sent(conn, row.peer_id),
            downtimes=all_downtimes(conn),
            web_bundle=web_bundle,
        )

    return await services.database.read(read)


def _arrival_times(
    arrivals: Mapping[int, datetime | None], keys: Sequence[KeyDirectoryRow]
) -> dict[int, datetime | None]:
    """Fills in an entry's missing time from its device key, which came in the same message."""
    times: dict[int, datetime | None] = {key.seq: key.told_at for key in keys}
    for seq, arrived_at in arrivals.items():
        times[seq] = arrived_at or times.get(seq)
    return times


def _key_event(row: KeyDirectoryRow) -> DeviceKeyEvent:
    return DeviceKeyEvent(row.seq, row.type, row.person, row.key_id, row.spki)


def _sender_keys(conn: Connection, peer_id: str) -> list[PublicKey]:
    return [PublicKey.from_text(spki) for spki in peer_keys.keys_of(conn, peer_id)]


def _box_evidence(
    conn: Connection, session_id: str, cell_keys: Sequence[PublicKey], own_keys: Sequence[PublicKey]
) -> BoxEvidence:
    return BoxEvidence(
        ballots=ballots.of_session(conn, session_id),
        cell=cell_keys,
        committee=own_keys,
        destructions=ballots.destructions(conn, session_id),
        proved_on_arrival=True,
    )


def _review_notes(conn: Connection, row: ReceivedReport) -> dict[str, str]:
    returned = store.returned_reports(conn, row.peer_id, row.session_id)
    return {old.sha256: old.review_note for old in returned} | {row.sha256: row.review_note}


def _permits_sent(conn: Connection, peer_id: str) -> list[Dispatch]:
    envelopes = dispatches.find(conn, peer_id=peer_id, kind="permit")
    return [dispatch_envelopes.parse_dispatch(envelope) for envelope in envelopes]


def _same_meeting(
    log: Sequence[VerifiedEntry], round_logs: Sequence[Sequence[VerifiedEntry]]
) -> set[str]:
    """Returns the ids of its earlier sittings, and of the other groups' sessions in its round."""
    own = other_sessions.round_of(log)
    groups = {other[0].session for other in round_logs if other_sessions.round_of(other) != own}
    return {*groups, *other_sessions.earlier_sitting_ids(log)}


def _same_day_sessions(
    conn: Connection, row: ReceivedReport, excluded: set[str]
) -> list[SameDaySession]:
    return [
        SameDaySession(
            store.opening_time(conn, other),
            other.stage,
            store.inbox_row(conn, other.peer_id, other.session_id) is not None,
        )
        for other in store.opened_around(conn, row.peer_id, row.session_id, SAME_DAY)
        if other.session_id not in excluded
    ]


async def _earlier_logs(
    services: CoreServices, peer_id: str, session_id: str
) -> list[list[VerifiedEntry]]:
    """Loads the cell's earlier logs, back to the second-last regular session.

    Two are needed, because the last may have been convened before its predecessor ended.
    """
    logs: list[list[VerifiedEntry]] = []
    read = services.database.read
    for blob in await read(store.reported_before, peer_id, session_id, MAX_EARLIER_REPORTS):
        with suppress(BlobMissing):
            log = await in_long_task_pool(log_of_package, await services.blobs.get(blob))
            if log and log[0].data:
                logs.append(log)
        if sum(map(_begins_regular_session, logs)) == 2:
            break
    return logs


def _begins_regular_session(log: Sequence[VerifiedEntry]) -> bool:
    is_regular = other_sessions.session_kind(log) in REGULAR
    return is_regular and not other_sessions.earlier_sitting_ids(log)


async def _round_logs(
    services: CoreServices, row: ReceivedReport, log: Sequence[VerifiedEntry]
) -> list[list[VerifiedEntry]]:
    """Loads the other reported logs that name the same round of party groups."""
    if (own := other_sessions.round_of(log)) is None:
        return []
    logs = []
    for report in await services.database.read(group_reports_near, row.peer_id, row.session_id):
        with suppress(BlobMissing):
            other = await in_long_task_pool(log_of_package, await services.blobs.get(report.blob))
            if (its_round := other_sessions.round_of(other)) and its_round.id == own.id:
                logs.append(other)
    return logs
