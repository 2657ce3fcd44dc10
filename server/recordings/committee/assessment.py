"""Verifies a cell's recording against the log that this committee countersigned. Pure.

The cell's server is not trusted. What it serves is compared with the manifest hashes in
the log and with what it served before.

`check_recording_evidence` runs the checks of `manifest_findings` and `segment_findings`. This
module adds the checks for a recording that was destroyed, or lost in a restore from backup.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from server.recordings.committee import restore_losses
from server.recordings.committee.evidence_types import (
    ABSENT_DIGEST,
    ManifestCopy,
    Record,
    RecordingEvidence,
    has_replica,
    has_wrong_digest,
    latest_digest,
    was_received,
)
from server.recordings.committee.finding_labels import TrackNames
from server.recordings.committee.manifest_findings import (
    changed_copy_findings,
    coverage_findings,
    head_findings,
    segments_of,
    trusted_manifest,
)
from server.recordings.committee.segment_findings import file_findings, withheld_file_findings
from server.store.federation.restores import Restore
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Findings, finding
from server.verify.recording.destruction import check_certificate
from server.verify.recording.manifest import (
    Manifest,
    logged_heads,
)


def _was_handed_over(received: RecordingEvidence, copy: ManifestCopy) -> bool:
    if copy.manifest is None:
        return False
    return all(was_received(received, record) for record in copy.manifest.segments)


def check_recording_evidence(
    log: Sequence[VerifiedEntry], received: RecordingEvidence, times: Mapping[int, datetime]
) -> Iterator[Finding]:
    """Yields the findings of all checks on a recording; none for an unrecorded session.

    `times` holds the arrival time of each entry.
    """
    has_reported_head = bool(logged_heads(log) or received.last_head)
    copy = trusted_manifest(log, received)
    if not has_reported_head:
        if copy is not None or was_recorded(log):
            yield finding("committee_recording.unbound")
        if copy is None:
            return
    loss = _loss_in_restore(log, copy, received)
    if loss:
        yield _restore_finding(log, loss, has_manifest=copy is not None)
    else:
        yield from _failed_fetch_findings(log, copy, received)
    if copy is None:
        if received.answer in ("away", "unasked"):
            yield finding(f"committee_recording.{received.answer}")
        return
    manifest = copy.manifest
    if manifest is None:
        yield finding("committee_recording.altered", line=copy.parsed)
        return
    names = TrackNames(log)
    lost_paths = {record["file"] for record in loss.segments} if loss else set()
    yield from head_findings(log, manifest, received, copy, names)
    yield from coverage_findings(log, manifest, received, times)
    yield from changed_copy_findings(received, copy, manifest, names)
    yield from file_findings(manifest, received, names, lost_paths)
    yield from withheld_file_findings(manifest, received)
    yield from received.late
    yield from _destruction_findings(log, manifest, received)


def _failed_fetch_findings(
    log: Sequence[VerifiedEntry], copy: ManifestCopy | None, received: RecordingEvidence
) -> Iterator[Finding]:
    """Reports a manifest that is unreadable, or that the cell lost without a certificate."""
    head_count = len(logged_heads(log))
    has_reported_head = bool(head_count or received.last_head)
    is_destruction_certified = any(
        certificate["statement"]["side"] == "cell" for certificate in received.destroyed
    )
    if received.answer == "gone" and has_reported_head and not is_destruction_certified:
        if copy and _was_handed_over(received, copy):
            yield finding("committee_recording.gone_there")
        else:
            yield finding("committee_recording.gone", count=head_count or 1)
    elif received.answer == "garbled":
        yield finding("committee_recording.garbled")


def _destruction_findings(
    log: Sequence[VerifiedEntry], manifest: Manifest, received: RecordingEvidence
) -> Iterator[Finding]:
    """Checks the certificates of destruction.

    Nothing counts as erased while the committee has every segment, since it can still check them.
    """
    findings = Findings()
    for certificate in received.destroyed:
        check_certificate(certificate, log, manifest.heads, received.seals, findings)
    for check in findings.found:
        if check.level == "erased" and all(has_replica(received, row) for row in manifest.segments):
            yield finding("committee_recording.destroyed_there", sentence=check.sentence)
        else:
            yield check


class _RestoreLoss(NamedTuple):
    """A cell's restore from backup, and the missing segments that it explains."""

    restore: Restore
    segments: list[Record]


def _loss_in_restore(
    log: Sequence[VerifiedEntry], copy: ManifestCopy | None, received: RecordingEvidence
) -> _RestoreLoss | None:
    """Returns the loss that a restore from backup explains, if there is one.

    If the cell has no manifest at all, a restore must first explain that: the recording's latest
    activity must lie between the backup and the restore.
    """
    if not received.restores or received.destroyed:
        return None
    segments = segments_of(copy)
    write_times = [restore_losses.written_at(record) for record in segments]
    write_times += [entry.time for entry, _ in logged_heads(log)]
    cause = None
    if received.answer == "gone" and write_times:
        delivery_times = [version.at for version in received.copies]
        cause = restore_losses.explaining(received.restores, max(write_times), delivery_times)
        if not cause:
            return None
    lost_segments = []
    for record in segments:
        if restore := _restore_that_lost(record, received):
            cause = restore
            lost_segments.append(record)
    return _RestoreLoss(cause, lost_segments) if cause else None


def _restore_that_lost(record: Record, received: RecordingEvidence) -> Restore | None:
    """Returns the restore that explains why neither side has a segment, if there is one."""
    arrivals = received.files.get(record["file"], {})
    is_missing = received.answer == "gone" or latest_digest(arrivals) == ABSENT_DIGEST
    if not is_missing or was_received(received, record) or has_wrong_digest(arrivals, record):
        return None
    delivery_times = [at for digest, at in arrivals.items() if digest != ABSENT_DIGEST]
    written_at = restore_losses.written_at(record)
    return restore_losses.explaining(received.restores, written_at, delivery_times)


def _restore_finding(
    log: Sequence[VerifiedEntry], loss: _RestoreLoss, has_manifest: bool
) -> Finding:
    names = TrackNames(log)
    labelled_segments = [(record, names.track_label(record)) for record in loss.segments]
    return restore_losses.loss_finding(loss.restore, labelled_segments if has_manifest else None)


def was_recorded(log: Iterable[VerifiedEntry]) -> bool:
    """Whether the log says that a recorder was at work."""
    state_field = {"opened": "recorder", "recorder-changed": "state"}
    return any(
        entry.data[state_field[entry.type]] == "recording"
        for entry in log
        if entry.type in state_field and entry.data
    )
