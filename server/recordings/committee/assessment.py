"""Verifies a cell's recording against the log that this committee countersigned. Pure.

The cell's server is not trusted. What it serves is compared with the manifest hashes in
the log and with what it served before.

A manifest is a hash-chained list of the recording's segment files. A "head" is the hash of one of
its lines, and so vouches for the manifest up to that line. A "replica" is the committee's own copy
of a segment. `check_recording_evidence` runs all the checks.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from functools import cached_property
from itertools import zip_longest
from typing import Any, Literal, NamedTuple

from server.base.times import VIETNAM, stamp_vi
from server.recordings.committee import restore_losses
from server.store.federation.restores import Restore
from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Findings, finding
from server.verify.log.amendments import names_of
from server.verify.log.session_times import session_timeline
from server.verify.malformed import DATA_ERRORS
from server.verify.recording import coverage
from server.verify.recording.contradictions import find_contradictions
from server.verify.recording.destruction import Certificate, check_certificate
from server.verify.recording.manifest import (
    Manifest,
    decrypted_name,
    is_voice,
    logged_heads,
    person_of,
    read_manifest,
    recording_continues,
)
from voting.signing import PublicKey

# The outcome of asking the cell for its manifest. The cell sent it ("given"), was unreachable
# ("away"), has none ("gone"), does not know that the committee may ask ("unasked"), or sent
# something unreadable ("garbled").
ManifestFetchResult = Literal["given", "away", "gone", "unasked", "garbled"]
# The number of files that are checked among those that stay at the cell. If 1% of the files are
# altered, 95% of samples of this size contain one.
SAMPLE_SIZE = 300
MAX_LISTED = 8  # findings per kind of fault
# The hash that is stored for a file when the cell answers that it does not have the file.
ABSENT_DIGEST = ""
Record = Mapping[str, Any]
FileFault = Literal["file_altered", "file_gone", "file_missing"]


class Replica(NamedTuple):
    """A file in the committee's own store."""

    sha256: str
    stored_at: datetime


@dataclass(frozen=True)
class ManifestCopy:
    """A copy of a recording's manifest, and when it was received from the cell."""

    at: datetime
    lines: Sequence[bytes]

    @cached_property
    def parsed(self) -> Manifest | int:
        """The result of `read_manifest`: the manifest, or the line at which its chain breaks."""
        return read_manifest(self.lines)

    @property
    def manifest(self) -> Manifest | None:
        """The manifest, or None if its hash chain is broken."""
        return self.parsed if isinstance(self.parsed, Manifest) else None


@dataclass(frozen=True, slots=True)
class RecordingEvidence:
    """All that the committee knows about a recording."""

    answer: ManifestFetchResult = "unasked"
    copies: Sequence[ManifestCopy] = ()  # the oldest first
    # For each file's path: every SHA-256 received for it (or ABSENT_DIGEST), and when it last came.
    files: Mapping[str, Mapping[str, datetime]] = field(default_factory=dict)
    # The head of the finished manifest, and when the cell reported it. Empty and None until then.
    last_head: str = ""
    last_told_at: datetime | None = None
    # How much of the delay in reporting that head is not the cell's fault: the offset between the
    # two servers' clocks, and the committee's own downtime.
    excused: timedelta = timedelta(0)
    # True if an older release followed the session. That release did not ask for the final head.
    earlier: bool = False
    held: Mapping[str, Replica] = field(default_factory=dict)  # the replicas, by base name
    # Certificates that the cell's or the committee's copy of the recording was destroyed.
    destroyed: Sequence[Certificate] = ()
    seals: Sequence[PublicKey] = ()  # the committee's keys, which verify those certificates
    restores: Sequence[Restore] = ()  # the restores from backup that the cell has declared
    unsealing: Sequence[Finding] = ()  # the results of decrypting a sample of the replicas
    # The results of checking the supplement, the audio that speakers uploaded after dropouts.
    late: Sequence[Finding] = ()
    # The SHA-256 of each replica that arrived intact and was later found damaged, by base name.
    damaged: Mapping[str, str] = field(default_factory=dict)
    cell_busy: bool = False  # the cell's server runs another session, which slows its handover
    # The base names of the files that the committee stores or still expects to receive.
    wanted: Set[str] = frozenset()
    optional: Set[str] = frozenset()  # paths of the files without which the verdict is complete
    # The paths of the files that wait to be hashed, and when each was queued.
    queued: Mapping[str, datetime] = field(default_factory=dict)
    overdue_before: datetime = datetime(2000, 1, 1, tzinfo=UTC)  # a file queued earlier is overdue

    def is_overdue(self, path: str) -> bool:
        return path in self.queued and self.queued[path] < self.overdue_before


class TrackNames:
    """Labels a recording's tracks with the participants' names from the log."""

    def __init__(self, log: Sequence[VerifiedEntry]) -> None:
        self._name_by_person = names_of(log)

    def person_label(self, record: Record) -> str:
        name = self._name_by_person.get(person_of(record))
        key = "person" if name else "room"
        return phrase(f"committee_recording.{key}", name=name)

    def track_label(self, record: Record) -> str:
        sound_key = "voice" if is_voice(record) else "shared_sound"
        key = sound_key if record["kind"] == "audio" else "picture"
        return phrase(f"committee_recording.{key}", name=self.person_label(record))

    def unrecorded_speakers(self, log: Iterable[VerifiedEntry], manifest: Manifest) -> list[str]:
        """Returns the names of people who had the floor but have no audio in the recording."""
        recorded_people = {person_of(row) for row in manifest.segments if is_voice(row)}
        speakers = dict.fromkeys(
            entry.data["person"] for entry in log if entry.type == "floor-given" and entry.data
        )
        return [self._name_by_person[id_] for id_ in speakers if id_ not in recorded_people]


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
    return list(_segments_of(copy))


def _segments_of(copy: ManifestCopy | None) -> Sequence[Record]:
    if copy is None or copy.manifest is None:
        return ()
    return copy.manifest.segments


def arrivals_by_digest(received: RecordingEvidence, record: Record) -> Mapping[str, datetime]:
    """Returns each hash that was received for a segment, and when it last arrived.

    Once the cell has handed a segment over intact, it need not have the file any more, so
    ABSENT_DIGEST is left out. A replica counts as an arrival of its hash.
    """
    arrivals = received.files.get(record["file"], {})
    if not was_received(received, record):
        return arrivals
    file_arrivals = {digest: at for digest, at in arrivals.items() if digest != ABSENT_DIGEST}
    if not _is_replica_damaged(received, record):
        digest, stored_at = received.held[segment_basename(record)]
        file_arrivals[digest] = max(stored_at, arrivals.get(digest, stored_at))
    return file_arrivals


def _latest_digest(arrivals: Mapping[str, datetime]) -> str | None:
    return max(arrivals, key=lambda digest: arrivals[digest], default=None)


def _has_wrong_digest(arrivals: Mapping[str, datetime], record: Record) -> bool:
    """Whether the cell has ever sent other content for a segment than the manifest lists."""
    return bool(arrivals.keys() - {ABSENT_DIGEST, record["sha256"]})


def has_replica(received: RecordingEvidence, record: Record) -> bool:
    """Checks if the committee holds a copy of a media segment with the manifest's hash."""
    replica = received.held.get(segment_basename(record))
    return replica is not None and replica.sha256 == record["sha256"]


def _is_replica_damaged(received: RecordingEvidence, record: Record) -> bool:
    return bool(received.damaged.get(segment_basename(record)) == record["sha256"])


def was_received(received: RecordingEvidence, record: Record) -> bool:
    """Checks if the segment once arrived intact, even if our copy was damaged later."""
    return has_replica(received, record) or _is_replica_damaged(received, record)


def _was_handed_over(received: RecordingEvidence, copy: ManifestCopy) -> bool:
    if copy.manifest is None:
        return False
    return all(was_received(received, record) for record in copy.manifest.segments)


def segment_basename(record: Record) -> str:
    """Returns a segment's file name without its folder, as used between installations."""
    return str(record["file"]).rpartition("/")[2]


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
    yield from _head_findings(log, manifest, received, copy, names)
    yield from _coverage_findings(log, manifest, received, times)
    yield from _changed_copy_findings(received, copy, manifest, names)
    yield from _file_findings(manifest, received, names, lost_paths)
    yield from _withheld_file_findings(manifest, received)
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
    segments = _segments_of(copy)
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
    is_missing = received.answer == "gone" or _latest_digest(arrivals) == ABSENT_DIGEST
    if not is_missing or was_received(received, record) or _has_wrong_digest(arrivals, record):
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


def _head_findings(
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
        time = _clock_time(mismatch.time)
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
        time = _clock_time(last_head_at)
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


def _coverage_findings(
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


def _changed_copy_findings(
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
            yield _segment_finding("committee_recording.cut_out", first_record, track=label)
        elif other_records[0]["participant"] != first_record["participant"]:
            new_name = names.person_label(other_records[0])
            yield finding("committee_recording.renamed", track=label, name=new_name)
        elif other_records != records:
            record = _first_changed_record(records, other_records) or first_record
            yield _segment_finding("committee_recording.track_altered", record, track=label)
    for track in other_tracks.keys() - trusted_tracks.keys():
        first_record = other_tracks[track][0]
        label = names.track_label(first_record)
        yield _segment_finding("committee_recording.put_in", first_record, track=label)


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


@dataclass(slots=True)
class _FileTally:
    """The outcome of comparing the received hashes with the manifest's segments."""

    faulty_segments: dict[FileFault, list[Record]]
    verification_times: list[datetime] = field(default_factory=list)  # one per intact segment
    pending_count: int = 0  # segments that must be checked, but have not arrived
    skipped_count: int = 0  # segments that have not arrived, and that the verdict does not need


def _file_findings(
    manifest: Manifest, received: RecordingEvidence, names: TrackNames, lost_paths: Set[str]
) -> Iterator[Finding]:
    """Reports altered, missing and verified segment files.

    `lost_paths` are the files whose loss in a restore from backup has already been reported.
    """
    segments = [record for record in manifest.segments if record["file"] not in lost_paths]
    tally = _tally_files(segments, received)
    for fault, records in tally.faulty_segments.items():
        yield from _fault_findings(fault, records, names)
    damaged_segments = [row for row in manifest.segments if _is_replica_damaged(received, row)]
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
        if _has_wrong_digest(arrivals, record):
            tally.faulty_segments["file_altered"].append(record)
        elif _is_replica_damaged(received, record):
            continue  # `_damage_finding` reports it
        elif not arrivals and path in received.optional and not received.is_overdue(path):
            tally.skipped_count += 1
        elif not arrivals:
            tally.pending_count += 1
        elif _latest_digest(arrivals) != ABSENT_DIGEST:
            tally.verification_times.append(arrivals[record["sha256"]])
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
        yield _segment_finding(key, records[0], track=label, count=len(records))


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
    verified_count = len(tally.verification_times)
    if not verified_count:
        return
    if verified_count == total:
        first_time = stamp_vi(min(tally.verification_times))
        last_time = stamp_vi(max(tally.verification_times))
        yield finding("committee_recording.files", count=total, first=first_time, last=last_time)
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


def _withheld_file_findings(manifest: Manifest, received: RecordingEvidence) -> Iterator[Finding]:
    """Reports files that were hashed before, and that the cell has not sent for a full check."""
    count = sum(
        received.is_overdue(record["file"]) and not was_received(received, record)
        for record in manifest.segments
        if record["file"] in received.files
    )
    if count and received.answer != "gone":
        total = len(manifest.segments)
        yield finding("committee_recording.files_withheld", count=count, total=total)


def was_recorded(log: Iterable[VerifiedEntry]) -> bool:
    """Whether the log says that a recorder was at work."""
    state_field = {"opened": "recorder", "recorder-changed": "state"}
    return any(
        entry.data[state_field[entry.type]] == "recording"
        for entry in log
        if entry.type in state_field and entry.data
    )


def _segment_finding(key: str, record: Record, /, **params: object) -> Finding:
    """Builds a finding that points to the time at which a segment starts."""
    start = datetime.fromtimestamp(record["start_utc_ms"] / 1000, UTC)
    return finding(key, start, time=_clock_time(start), **params)


def _clock_time(time: datetime) -> str:
    return time.astimezone(VIETNAM).strftime("%H:%M:%S")
