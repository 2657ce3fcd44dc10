"""Chooses which copy of a recording's manifest to trust, and checks it. Pure.

The trusted copy is compared with the heads in the session's log, with the session's timeline and
with the other copies that the cell has sent. `evidence_types` defines "manifest" and "head".
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import replace
from datetime import datetime
from itertools import zip_longest

from server.base.times import stamp_vi
from server.recordings.committee import restore_losses
from server.recordings.committee.evidence_types import (
    ManifestCopy,
    Record,
    RecordingEvidence,
)
from server.recordings.committee.finding_labels import (
    MAX_LISTED,
    TrackNames,
    clock_time,
    segment_finding,
)
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log.session_times import session_timeline
from server.verify.malformed import DATA_ERRORS
from server.verify.recording import coverage
from server.verify.recording.contradictions import find_contradictions
from server.verify.recording.manifest import (
    Manifest,
    logged_heads,
    recording_continues,
)


def trusted_manifest(
    log: Sequence[VerifiedEntry], received: RecordingEvidence
) -> ManifestCopy | None:
    """Chooses the copy of the manifest to trust.

    That is the first copy containing every hash that the log names, extended by later
    copies that continue it; failing that, the oldest copy. Records after the final hash are
    dropped, since the recorder did not vouch for them.
    """
    required_heads = {head for _, head in logged_heads(log)}
    if received.last_head:
        required_heads.add(received.last_head)
    if not received.copies:
        return None
    copy = _longest_copy_with_heads(received.copies, required_heads) or received.copies[0]
    if copy.manifest is None or received.last_head not in copy.manifest.heads:
        return copy
    line_count = copy.manifest.heads[received.last_head]
    return replace(copy, lines=copy.lines[:line_count]) if line_count < len(copy.lines) else copy


def _longest_copy_with_heads(
    copies: Iterable[ManifestCopy], heads: Set[str]
) -> ManifestCopy | None:
    """Finds the first copy that contains all the heads, and follows the copies that extend it."""
    best_copy = None
    for copy in copies:
        if best_copy is None:
            if copy.manifest is not None and heads <= copy.manifest.heads.keys():
                best_copy = copy
        elif _starts_with(copy, best_copy):
            best_copy = copy
    return best_copy


def trusted_segments(log: Sequence[VerifiedEntry], received: RecordingEvidence) -> list[Record]:
    """Returns the segments of the trusted manifest; none if it or the log is unreadable."""
    try:
        copy = trusted_manifest(log, received) if log else None
    except DATA_ERRORS:  # the checks of the log report it
        return []
    return list(segments_of(copy))


def segments_of(copy: ManifestCopy | None) -> Sequence[Record]:
    if copy is None or copy.manifest is None:
        return ()
    return copy.manifest.segments


def head_findings(
    log: Sequence[VerifiedEntry],
    manifest: Manifest,
    received: RecordingEvidence,
    copy: ManifestCopy,
    names: TrackNames,
) -> Iterator[Finding]:
    """Checks that the manifest contains every head in the log, and then the final head."""
    heads = logged_heads(log)
    mismatch = next((entry for entry, head in heads if head not in manifest.heads), None)
    if mismatch is not None:
        line = mismatch.seq
        time = clock_time(mismatch.time)
        yield finding("committee_recording.not_the_logs", line, line=line, time=time)
        if speakers := names.unrecorded_speakers(log, manifest):
            yield finding("committee_recording.without_voice", names=", ".join(speakers))
        return
    if heads:
        yield finding("committee_recording.heads", count=len(heads))
    if received.last_head and received.last_told_at:
        yield _final_head_finding(manifest, received, stamp_vi(received.last_told_at))
    elif heads:
        last_head_at = max(entry.time for entry, _ in heads)
        key = "end_unasked" if received.earlier else "end_untold"
        time = clock_time(last_head_at)
        yield finding(f"committee_recording.{key}", last_head_at, time=time, at=stamp_vi(copy.at))


def _final_head_finding(
    manifest: Manifest, received: RecordingEvidence, reported_at: str
) -> Finding:
    if received.last_head in manifest.heads:
        return finding("committee_recording.end", at=reported_at)
    if received.answer == "given":
        return finding("committee_recording.end_altered", at=reported_at)
    # The committee only has what the cell sent before the recording was finished.
    return finding("committee_recording.end_away")


def coverage_findings(
    log: Sequence[VerifiedEntry],
    manifest: Manifest,
    received: RecordingEvidence,
    times: Mapping[int, datetime],
) -> Iterator[Finding]:
    """Yields findings on whether the recording covers the whole session without gaps."""
    session = session_timeline(log)
    gaps = [row for row in manifest.records if row["type"] == "gap" and not row["track"]]
    if gaps:
        seconds = round(sum(gap["to_ms"] - gap["from_ms"] for gap in gaps) / 1000)
        yield finding("stored_session.gaps", count=len(gaps), seconds=seconds)
    interruptions = []
    if session:
        interruptions = list(coverage.interruption_findings(session, manifest.records))
        yield from interruptions
        finish_times = [times[entry.seq] for entry in log if entry.type == "recording-finished"]
        if received.last_told_at:
            finish_times.append(received.last_told_at)
        finish_reported_at = min(finish_times, default=None)
        yield from coverage.late_manifest_findings(session, finish_reported_at, received.excused)
        yield from coverage.silent_turn_findings(session, manifest.records)
        yield from find_contradictions(log, session, manifest.records)
    if not gaps and not interruptions:
        yield finding("stored_session.no_gaps")


def changed_copy_findings(
    received: RecordingEvidence, trusted_copy: ManifestCopy, manifest: Manifest, names: TrackNames
) -> Iterator[Finding]:
    """Reports where the cell's copies of the manifest contradict the trusted one, by track."""
    for copy in received.copies:
        if _starts_with(trusted_copy, copy):
            continue
        if _starts_with(copy, trusted_copy) and not _adds_media(copy, trusted_copy):
            continue
        if copy.manifest is not None and _is_cut_by_restore(received, copy.manifest, manifest):
            # The backup was made during the session. After the restore, the recorder wrote a new
            # ending to the shorter manifest.
            continue
        yield finding(
            "committee_recording.given_otherwise",
            at=stamp_vi(copy.at),
            kept=stamp_vi(trusted_copy.at),
        )
        if copy.manifest is not None:
            differences = list(_track_differences(manifest, copy.manifest, names))
            yield from differences[:MAX_LISTED]


def _starts_with(copy: ManifestCopy, prefix: ManifestCopy) -> bool:
    return copy.lines[: len(prefix.lines)] == prefix.lines


def _adds_media(longer_copy: ManifestCopy, prefix: ManifestCopy) -> bool:
    """Whether the extra lines hold more than a recorder's restart. Unreadable lines do."""
    if longer_copy.manifest is None:
        return True
    extra_records = longer_copy.manifest.records[len(prefix.lines) :]
    return not extra_records or recording_continues(extra_records)


def _is_cut_by_restore(
    received: RecordingEvidence, short_manifest: Manifest, full_manifest: Manifest
) -> bool:
    """Whether the short manifest lacks only segments that were recorded after a backup."""
    remaining_paths = {row["file"] for row in short_manifest.segments}
    is_explained = all(
        restore_losses.explaining(received.restores, restore_losses.written_at(row))
        for row in full_manifest.segments
        if row["file"] not in remaining_paths
    )
    if not received.restores or not is_explained:
        return False
    # Apart from the segments that were repaired after a crash, it must be a prefix.
    segments = [row for row in short_manifest.segments if row.get("closed") != "crash"]
    return segments == full_manifest.segments[: len(segments)]


def _track_differences(
    manifest: Manifest, other_manifest: Manifest, names: TrackNames
) -> Iterator[Finding]:
    """Yields a finding for each track that differs from the trusted `manifest`."""
    trusted_tracks = _segments_by_track(manifest.segments)
    other_tracks = _segments_by_track(other_manifest.segments)
    for track, records in trusted_tracks.items():
        first_record = records[0]
        label = names.track_label(first_record)
        other_records = other_tracks.get(track)
        if other_records is None:
            yield segment_finding("committee_recording.cut_out", first_record, track=label)
        elif other_records[0]["participant"] != first_record["participant"]:
            new_name = names.person_label(other_records[0])
            yield finding("committee_recording.renamed", track=label, name=new_name)
        elif other_records != records:
            record = _first_changed_record(records, other_records) or first_record
            yield segment_finding("committee_recording.track_altered", record, track=label)
    for track in other_tracks.keys() - trusted_tracks.keys():
        first_record = other_tracks[track][0]
        label = names.track_label(first_record)
        yield segment_finding("committee_recording.put_in", first_record, track=label)


def _first_changed_record(records: list[Record], other_records: list[Record]) -> Record | None:
    """Returns the first record that the other list changes or lacks; None if it only appends."""
    for record, other_record in zip_longest(records, other_records):
        if record != other_record:
            return record
    return None


def _segments_by_track(segments: Iterable[Record]) -> dict[str, list[Record]]:
    """Groups segment records by track, without their hash-chain fields."""
    tracks = defaultdict[str, list[Record]](list)
    for record in segments:
        content = {key: value for key, value in record.items() if key not in ("seq", "prev")}
        tracks[str(record["track"])].append(content)
    return tracks
