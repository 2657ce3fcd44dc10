"""Compares the hashes of a recording's segment files with its manifest. Pure.

`file_checks` obtains the hashes. This module reports which files are intact, altered or missing.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence, Set
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

from server.base.times import stamp_vi
from server.recordings.committee.evidence_types import (
    ABSENT_DIGEST,
    SAMPLE_SIZE,
    Record,
    RecordingEvidence,
    arrivals_by_digest,
    has_replica,
    has_wrong_digest,
    is_replica_damaged,
    latest_digest,
    was_received,
)
from server.recordings.committee.finding_labels import (
    MAX_LISTED,
    TrackNames,
    segment_finding,
)
from server.verify.findings import Finding, finding
from server.verify.recording.manifest import (
    Manifest,
    decrypted_name,
)

FileFault = Literal["file_altered", "file_gone", "file_missing"]


@dataclass(slots=True)
class _FileTally:
    """The outcome of comparing the received hashes with the manifest's segments."""

    faulty_segments: dict[FileFault, list[Record]]
    # When each intact segment was last hashed: those with a replica, and those without.
    kept_times: list[datetime] = field(default_factory=list)
    passed_times: list[datetime] = field(default_factory=list)
    pending_count: int = 0  # segments that must be checked, but have not arrived
    skipped_count: int = 0  # segments that have not arrived, and that the verdict does not need


def file_findings(
    manifest: Manifest, received: RecordingEvidence, names: TrackNames, lost_paths: Set[str]
) -> Iterator[Finding]:
    """Reports altered, missing and verified segment files.

    `lost_paths` are the files whose loss in a restore from backup has already been reported.
    """
    segments = [record for record in manifest.segments if record["file"] not in lost_paths]
    tally = _tally_files(segments, received)
    for fault, records in tally.faulty_segments.items():
        yield from _fault_findings(fault, records, names)
    damaged_segments = [row for row in manifest.segments if is_replica_damaged(received, row)]
    if damaged_segments:
        yield _damage_finding(damaged_segments, received, total=len(manifest.segments))
    has_reported_losses = bool(damaged_segments or lost_paths)
    yield from _progress_findings(manifest, received, tally, has_reported_losses)
    if received.cell_busy and not received.destroyed:
        yield finding("committee_recording.handover_waits")
    if any(row["file"].endswith(".age") and not decrypted_name(row) for row in manifest.segments):
        yield finding("committee_recording.sealed")
    yield from received.unsealing


def _tally_files(segments: Iterable[Record], received: RecordingEvidence) -> _FileTally:
    tally = _FileTally({"file_altered": [], "file_gone": [], "file_missing": []})
    for record in segments:
        path = record["file"]
        arrivals = arrivals_by_digest(received, record)
        if has_wrong_digest(arrivals, record):
            tally.faulty_segments["file_altered"].append(record)
        elif is_replica_damaged(received, record):
            continue  # `_damage_finding` reports it
        elif not arrivals and path in received.optional and not received.is_overdue(path):
            tally.skipped_count += 1
        elif not arrivals:
            tally.pending_count += 1
        elif latest_digest(arrivals) != ABSENT_DIGEST:
            times = tally.kept_times if has_replica(received, record) else tally.passed_times
            times.append(arrivals[record["sha256"]])
        elif record["sha256"] in arrivals:  # the cell once had the file
            tally.faulty_segments["file_gone"].append(record)
        else:
            tally.faulty_segments["file_missing"].append(record)
    return tally


def _fault_findings(
    fault: FileFault, segments: Iterable[Record], names: TrackNames
) -> Iterator[Finding]:
    """Yields one finding for each of the first tracks whose segments have this fault."""
    segments_by_label = defaultdict[str, list[Record]](list)
    for record in segments:
        segments_by_label[names.track_label(record)].append(record)
    for label, records in list(segments_by_label.items())[:MAX_LISTED]:
        key = f"committee_recording.{fault}"
        yield segment_finding(key, records[0], track=label, count=len(records))


def _damage_finding(segments: Sequence[Record], received: RecordingEvidence, total: int) -> Finding:
    """Reports damaged replicas. The damage is permanent if the cell lacks the originals."""
    is_permanent = received.answer == "gone" or any(
        ABSENT_DIGEST in received.files.get(record["file"], {}) for record in segments
    )
    key = "damaged_for_good" if is_permanent else "damaged"
    return finding(f"committee_recording.{key}", count=len(segments), total=total)


def _progress_findings(
    manifest: Manifest, received: RecordingEvidence, tally: _FileTally, has_reported_losses: bool
) -> Iterator[Finding]:
    """Reports how many segments have been verified, and how many are still expected."""
    total = len(manifest.segments)
    replica_count = sum(has_replica(received, record) for record in manifest.segments)
    if received.destroyed and replica_count < total:
        if replica_count:
            yield finding("committee_recording.files_some", count=replica_count, total=total)
        return
    if tally.pending_count:
        key = "files_away" if received.answer == "away" and not received.wanted else "files_left"
        yield finding(f"committee_recording.{key}", left=tally.pending_count, total=total)
    verified_count = len(tally.kept_times) + len(tally.passed_times)
    if not verified_count:
        return
    if verified_count == total:
        yield finding("committee_recording.files", count=total)
    elif verified_count + tally.skipped_count == total:
        yield finding(
            "committee_recording.files_sampled",
            count=verified_count,
            total=total,
            skipped=tally.skipped_count,
            sample=SAMPLE_SIZE,
        )
    elif tally.pending_count or has_reported_losses:
        yield finding("committee_recording.files_some", count=verified_count, total=total)
    yield from _hashing_time_findings(tally)


def _hashing_time_findings(tally: _FileTally) -> Iterator[Finding]:
    """Says when the intact files were hashed. A verdict does not hash them all again."""
    for key, times in (("files_kept", tally.kept_times), ("files_passed", tally.passed_times)):
        if times:
            first = stamp_vi(min(times))
            last = stamp_vi(max(times))
            yield finding(f"committee_recording.{key}", count=len(times), first=first, last=last)


def withheld_file_findings(manifest: Manifest, received: RecordingEvidence) -> Iterator[Finding]:
    """Reports files that were hashed before, and that the cell has not sent for a full check."""
    count = sum(
        received.is_overdue(record["file"]) and not was_received(received, record)
        for record in manifest.segments
        if record["file"] in received.files
    )
    if count and received.answer != "gone":
        total = len(manifest.segments)
        yield finding("committee_recording.files_withheld", count=count, total=total)
