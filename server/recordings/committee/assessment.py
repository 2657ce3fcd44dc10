"""Verifies a cell's recording against the log that this committee countersigned. Pure.

The cell's server is not trusted. What it serves is compared with the manifest hashes in
the log and with what it served before.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from functools import cached_property
from typing import Any, Literal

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

# Why the cell gives no manifest: it is unreachable, has none, or does not know that we may ask.
ManifestFetchResult = Literal["given", "away", "gone", "unasked", "garbled"]
# Files drawn from those that stay at the cell. If 1% are altered, 95% of samples find one.
SAMPLE_SIZE = 300
MAX_LISTED = 8  # findings per kind of fault
Record = Mapping[str, Any]


@dataclass(frozen=True)
class ManifestCopy:
    """A copy of a recording's manifest, and when it was received from the cell."""

    at: datetime
    lines: Sequence[bytes]

    @cached_property
    def parsed(self) -> Manifest | int:
        """The manifest, or the number of the line at which its chain breaks."""
        return read_manifest(self.lines)


@dataclass(frozen=True, slots=True)
class RecordingEvidence:
    """All that the committee knows about a recording.

    `files` maps each name to every SHA-256 received for it and when it last came; the hash
    is empty if the cell did not have the file.
    """

    answer: ManifestFetchResult = "unasked"
    copies: Sequence[ManifestCopy] = ()  # the oldest first
    files: Mapping[str, Mapping[str, datetime]] = field(default_factory=dict)
    last_head: str = ""  # of the finished manifest, reported when the session ended
    last_told_at: datetime | None = None
    excused: timedelta = timedelta(0)  # of its delay: the two clocks' offset, and our own downtime
    earlier: bool = False  # tracked by an older release, which did not ask for the final hash
    # The SHA-256 of each file in our own store, and since when, by the last part of its name.
    held: Mapping[str, tuple[str, datetime]] = field(default_factory=dict)
    destroyed: Sequence[Certificate] = ()  # the cell's copy, or ours
    seals: Sequence[PublicKey] = ()  # our keys, which signed those
    restores: Sequence[Restore] = ()  # that the cell declared
    unsealing: Sequence[Finding] = ()  # results of decrypting a sample of our copy
    late: Sequence[Finding] = ()  # results of checking the supplement, and what it leaves missing
    # The SHA-256 of each file that had come intact and was then found damaged in our own store.
    damaged: Mapping[str, str] = field(default_factory=dict)
    cell_busy: bool = False  # the installation holds another session, which slows its handover
    wanted: Set[str] = frozenset()  # base names of the files that we keep, here or not yet
    optional: Set[str] = frozenset()  # paths of the files without which the verdict is complete
    queued: Mapping[str, datetime] = field(default_factory=dict)  # to be hashed, and since when
    overdue_before: datetime = datetime(2000, 1, 1, tzinfo=UTC)  # for `queued`

    def is_overdue(self, path: str) -> bool:
        return path in self.queued and self.queued[path] < self.overdue_before


def trusted_manifest(
    log: Sequence[VerifiedEntry], received: RecordingEvidence
) -> ManifestCopy | None:
    """Chooses the copy of the manifest to trust.

    That is the first copy containing every hash that the log names, extended by later
    copies that continue it; failing that, the oldest copy. Records after the final hash are
    dropped, since the recorder did not vouch for them.
    """
    heads = {head for _, head in logged_heads(log)}
    if received.last_head:
        heads.add(received.last_head)
    best: ManifestCopy | None = None
    for copy in received.copies:
        if best is not None and _continues(copy, best):
            best = copy
        elif best is None:
            manifest = copy.parsed
            if isinstance(manifest, Manifest) and heads <= manifest.heads.keys():
                best = copy
    best = best or next(iter(received.copies), None)
    manifest = best.parsed if best else 0
    if best and isinstance(manifest, Manifest) and received.last_head in manifest.heads:
        end = manifest.heads[received.last_head]
        return replace(best, lines=best.lines[:end]) if end < len(best.lines) else best
    return best


def trusted_segments(log: Sequence[VerifiedEntry], received: RecordingEvidence) -> list[Record]:
    """Returns the segments of the trusted manifest; none if it or the log is unreadable."""
    try:
        copy = trusted_manifest(log, received) if log else None
    except DATA_ERRORS:  # the checks of the log report it
        return []
    return list(copy.parsed.segments) if copy and isinstance(copy.parsed, Manifest) else []


def arrivals_by_digest(received: RecordingEvidence, record: Record) -> Mapping[str, datetime]:
    arrivals = received.files.get(record["file"], {})
    if _damaged_here(received, record):  # the cell has done its part, and need not have it still
        return {digest: at for digest, at in arrivals.items() if digest}
    if not has_replica(received, record):
        return arrivals
    digest, at = received.held[segment_basename(record)]
    others = {
        other: then for other, then in arrivals.items() if other
    }  # our replica makes up for a loss at the cell
    return others | {digest: max(at, arrivals.get(digest, at))}


def has_replica(received: RecordingEvidence, record: Record) -> bool:
    """Checks if the committee holds a copy of a media segment with the manifest's hash."""
    replica = received.held.get(segment_basename(record))
    return replica is not None and replica[0] == record["sha256"]


def _damaged_here(received: RecordingEvidence, record: Record) -> bool:
    return bool(received.damaged.get(segment_basename(record)) == record["sha256"])


def was_received(received: RecordingEvidence, record: Record) -> bool:
    """Checks if the segment once arrived intact, even if our copy was damaged later."""
    return has_replica(received, record) or _damaged_here(received, record)


def _was_handed_over(received: RecordingEvidence, copy: ManifestCopy) -> bool:
    manifest = copy.parsed
    return isinstance(manifest, Manifest) and all(
        was_received(received, record) for record in manifest.segments
    )


def _has_all_replicas(received: RecordingEvidence, copy: ManifestCopy) -> bool:
    manifest = copy.parsed
    return isinstance(manifest, Manifest) and all(
        has_replica(received, record) for record in manifest.segments
    )


def segment_basename(record: Record) -> str:
    """Returns a segment's file name without its folder, as used between installations."""
    return str(record["file"]).rpartition("/")[2]


def check_recording_evidence(
    log: Sequence[VerifiedEntry], received: RecordingEvidence, times: Mapping[int, datetime]
) -> Iterator[Finding]:
    """Yields the findings of all checks on a recording; none for an unrecorded session.

    `times` holds the arrival time of each entry.
    """
    points = logged_heads(log)
    copy = trusted_manifest(log, received)
    if not points and not received.last_head:  # the recorder itself has reported nothing
        if copy is not None or was_recorded(log):
            yield finding("committee_recording.unbound")
        if copy is None:
            return
    gone = any(cert["statement"]["side"] == "cell" for cert in received.destroyed)
    restore, lost = _lost_in_restore(points, copy, received)
    if restore:
        tracks = TrackNames(log)
        named = [(record, tracks.track(record)) for record in lost]
        yield restore_losses.loss_finding(restore, named if copy else None)
    elif received.answer == "gone" and (points or received.last_head) and not gone:
        if copy and _was_handed_over(received, copy):
            yield finding("committee_recording.gone_there")
        else:
            yield finding("committee_recording.gone", count=len(points) or 1)
    elif received.answer == "garbled":
        yield finding("committee_recording.garbled")
    if copy is None:
        if received.answer in ("away", "unasked"):
            yield finding(f"committee_recording.{received.answer}")
        return
    manifest = copy.parsed
    if isinstance(manifest, int):
        yield finding("committee_recording.altered", line=manifest)
        return
    people = TrackNames(log)
    yield from _heads(points, manifest, received, copy, people, log)
    yield from _coverage(log, manifest, received, times)
    yield from _changes(received, copy, manifest, people)
    yield from _files(manifest, received, people, {record["file"] for record in lost})
    yield from _withheld(manifest, received)
    yield from received.late
    certified = Findings()
    for certificate in received.destroyed:
        check_certificate(certificate, log, manifest.heads, received.seals, certified)
    for check in certified.found:  # with a full copy, everything can be recomputed
        if check.level == "erased" and _has_all_replicas(received, copy):
            yield finding("committee_recording.destroyed_there", sentence=check.sentence)
        else:
            yield check


def _is_cut_by_restore(received: RecordingEvidence, other: Manifest, kept: Manifest) -> bool:
    """Whether the other manifest lacks only segments that were recorded after a backup."""
    there = {row["file"] for row in other.segments}
    ends = (restore_losses.written_at(row) for row in kept.segments if row["file"] not in there)
    explained = all(restore_losses.explaining(received.restores, end) for end in ends)
    return bool(received.restores) and explained and _is_part_of(other, kept)


def _lost_in_restore(
    points: Sequence[tuple[VerifiedEntry, str]],
    copy: ManifestCopy | None,
    received: RecordingEvidence,
) -> tuple[Restore | None, list[Record]]:
    """Returns the cell's backup restore that explains missing segments, if any, and those."""
    if not received.restores or received.destroyed:
        return None, []
    manifest = copy.parsed if copy else 0
    segments = manifest.segments if isinstance(manifest, Manifest) else ()
    ends = [*map(restore_losses.written_at, segments), *(entry.time for entry, _ in points)]
    cause = None
    lost = list[Record]()
    if received.answer == "gone" and ends:
        delivered = [version.at for version in received.copies]
        if not (cause := restore_losses.explaining(received.restores, max(ends), delivered)):
            return None, []
    for record in segments:
        arrivals = received.files.get(record["file"], {})
        missing = (
            received.answer == "gone" or max(arrivals, key=arrivals.__getitem__, default=None) == ""
        )
        if (
            missing
            and not was_received(received, record)
            and arrivals.keys() <= {"", record["sha256"]}
        ):
            delivered = [at for digest, at in arrivals.items() if digest]
            written = restore_losses.written_at(record)
            if restore := restore_losses.explaining(received.restores, written, delivered):
                cause = restore
                lost.append(record)
    return cause, lost


def _heads(
    points: Sequence[tuple[VerifiedEntry, str]],
    manifest: Manifest,
    received: RecordingEvidence,
    copy: ManifestCopy,
    people: "TrackNames",
    log: Sequence[VerifiedEntry],
) -> Iterator[Finding]:
    lost = next((entry for entry, head in points if head not in manifest.heads), None)
    if lost is not None:
        yield finding(
            "committee_recording.not_the_logs", lost.seq, line=lost.seq, time=_clock(lost.time)
        )
        silent = people.without_voice(log, manifest)
        if silent:
            yield finding("committee_recording.without_voice", names=", ".join(silent))
        return
    if points:
        yield finding("committee_recording.heads", count=len(points))
    if received.last_head and received.last_told_at:
        at = stamp_vi(received.last_told_at)
        if received.last_head in manifest.heads:
            yield finding("committee_recording.end", at=at)
        elif received.answer == "given":
            yield finding("committee_recording.end_altered", at=at)
        else:  # all we have is what the cell gave before the recording was finished
            yield finding("committee_recording.end_away")
    elif points:
        last = max(entry.time for entry, _ in points)
        key = "end_unasked" if received.earlier else "end_untold"
        yield finding(f"committee_recording.{key}", last, time=_clock(last), at=stamp_vi(copy.at))


def _coverage(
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
    breaks = list(coverage.interruption_findings(session, manifest.records)) if session else []
    yield from breaks
    if session:
        ends = [times[entry.seq] for entry in log if entry.type == "recording-finished"]
        ends += [received.last_told_at] if received.last_told_at else []
        yield from coverage.late_manifest_findings(
            session, min(ends, default=None), received.excused
        )
        yield from coverage.silent_turn_findings(session, manifest.records)
        yield from find_contradictions(log, session, manifest.records)
    if not gaps and not breaks:
        yield finding("stored_session.no_gaps")


def _changes(
    received: RecordingEvidence, kept: ManifestCopy, manifest: Manifest, people: "TrackNames"
) -> Iterator[Finding]:
    """Reports where the cell's copies of the manifest contradict the trusted one, by track."""
    for copy in received.copies:
        if _continues(kept, copy) or (_continues(copy, kept) and not _media_after(kept, copy)):
            continue
        other = copy.parsed
        if isinstance(other, Manifest) and _is_cut_by_restore(received, other, manifest):
            continue  # the backup was made during the session, and its recorder ended it anew
        yield finding(
            "committee_recording.given_otherwise", at=stamp_vi(copy.at), kept=stamp_vi(kept.at)
        )
        if isinstance(other, Manifest):
            differences = list(manifest_differences(manifest, other, people))
            yield from differences[:MAX_LISTED]


def _is_part_of(other: Manifest, whole: Manifest) -> bool:
    """Checks that `other`'s segments, except crash-repaired ones, are a prefix of `whole`'s."""
    listed = [record for record in other.segments if record.get("closed") != "crash"]
    return listed == whole.segments[: len(listed)]


def manifest_differences(
    stored: Manifest, other: Manifest, people: "TrackNames"
) -> Iterator[Finding]:
    """Yields a finding for each track that differs between two copies of a recording manifest."""
    then = _by_track(stored.segments)
    now = _by_track(other.segments)
    for track, records in then.items():
        first = records[0]
        label = people.track(records[0])
        if track not in now:
            yield _at_segment("committee_recording.cut_out", first, track=label)
        elif now[track][0]["participant"] != first["participant"]:
            yield finding("committee_recording.renamed", track=label, name=people.of(now[track][0]))
        elif now[track] != records:
            pairs = zip(records, [*now[track], *[None] * len(records)], strict=False)
            changed = next((old for old, new in pairs if old != new), first)
            yield _at_segment("committee_recording.track_altered", changed, track=label)
    for track in now.keys() - then.keys():
        first = now[track][0]
        yield _at_segment("committee_recording.put_in", first, track=people.track(first))


def _files(
    manifest: Manifest, received: RecordingEvidence, people: "TrackNames", explained: Set[str]
) -> Iterator[Finding]:
    """Reports altered, missing and verified segment files, skipping the `explained` losses."""
    others = [record for record in manifest.segments if record["file"] not in explained]
    faults = {
        kind: defaultdict[str, list[Record]](list)
        for kind in ("file_altered", "file_gone", "file_missing")
    }
    good = []
    left = 0
    skipped = 0
    for record in others:
        arrivals = arrivals_by_digest(received, record)
        if _damaged_here(received, record) and arrivals.keys() <= {record["sha256"]}:
            continue
        if not arrivals:
            if record["file"] in received.optional and not received.is_overdue(record["file"]):
                skipped += 1
            else:
                left += 1
            continue
        last = max(arrivals, key=lambda digest: arrivals[digest])
        if arrivals.keys() - {"", record["sha256"]}:
            faults["file_altered"][people.track(record)].append(record)
        elif last:
            good.append(arrivals[last])
        else:
            kind = "file_gone" if record["sha256"] in arrivals else "file_missing"
            faults[kind][people.track(record)].append(record)
    for kind, by_track in faults.items():
        for track, records in list(by_track.items())[:MAX_LISTED]:
            key = f"committee_recording.{kind}"
            yield _at_segment(key, records[0], track=track, count=len(records))
    total = len(manifest.segments)
    damaged = [record for record in manifest.segments if _damaged_here(received, record)]
    if damaged:
        gone = received.answer == "gone" or any(
            "" in received.files.get(record["file"], {}) for record in damaged
        )
        text_key = "damaged_for_good" if gone else "damaged"
        yield finding(f"committee_recording.{text_key}", count=len(damaged), total=total)
    here = sum(has_replica(received, record) for record in manifest.segments)
    if received.destroyed and here < total:
        if here:
            yield finding("committee_recording.files_some", count=here, total=total)
    elif left:
        text_key = (
            "files_away" if received.answer == "away" and not received.wanted else "files_left"
        )
        yield finding(f"committee_recording.{text_key}", left=left, total=total)
        if good:
            yield finding("committee_recording.files_some", count=len(good), total=total)
    elif good and len(good) == total:
        times = {"first": stamp_vi(min(good)), "last": stamp_vi(max(good))}
        yield finding("committee_recording.files", count=total, **times)
    elif good and len(good) + skipped == total:
        counts = {"count": len(good), "total": total, "skipped": skipped, "sample": SAMPLE_SIZE}
        yield finding("committee_recording.files_sampled", **counts)
    elif good and (damaged or explained):
        yield finding("committee_recording.files_some", count=len(good), total=total)
    if received.cell_busy and not received.destroyed:
        yield finding("committee_recording.handover_waits")
    if any(row["file"].endswith(".age") and not decrypted_name(row) for row in manifest.segments):
        yield finding("committee_recording.sealed")
    yield from received.unsealing


def _withheld(manifest: Manifest, received: RecordingEvidence) -> Iterator[Finding]:
    """Reports files that were hashed before, and that the cell has not sent for a full check."""
    count = sum(
        received.is_overdue(record["file"]) and not was_received(received, record)
        for record in manifest.segments
        if record["file"] in received.files
    )
    if count and received.answer != "gone":
        total = len(manifest.segments)
        yield finding("committee_recording.files_withheld", count=count, total=total)


class TrackNames:
    """Labels a recording's tracks with the participants' names from the log."""

    def __init__(self, log: Sequence[VerifiedEntry]) -> None:
        self.by_id = names_of(log)

    def of(self, record: Record) -> str:
        name = self.by_id.get(person_of(record))
        return phrase(f"committee_recording.{'person' if name else 'room'}", name=name)

    def track(self, record: Record) -> str:
        sound = "voice" if is_voice(record) else "shared_sound"
        key = sound if record["kind"] == "audio" else "picture"
        return phrase(f"committee_recording.{key}", name=self.of(record))

    def without_voice(self, log: Iterable[VerifiedEntry], manifest: Manifest) -> list[str]:
        """Returns the names of people who had the floor but have no audio in the recording."""
        recorded_people = {person_of(row) for row in manifest.segments if is_voice(row)}
        speakers = [
            entry.data["person"] for entry in log if entry.type == "floor-given" and entry.data
        ]
        return [self.by_id[id_] for id_ in dict.fromkeys(speakers) if id_ not in recorded_people]


def _by_track(segments: Iterable[Record]) -> dict[str, list[Record]]:
    """Groups segment records by track, without their hash-chain fields."""
    tracks = defaultdict[str, list[Record]](list)
    for record in segments:
        content = {key: value for key, value in record.items() if key not in ("seq", "prev")}
        tracks[str(record["track"])].append(content)
    return tracks


def _continues(later: ManifestCopy, earlier: ManifestCopy) -> bool:
    return later.lines[: len(earlier.lines)] == earlier.lines


def _media_after(kept: ManifestCopy, longer: ManifestCopy) -> bool:
    """Checks if the longer manifest adds media, rather than only a recorder's restart."""
    manifest = longer.parsed
    records = manifest.records[len(kept.lines) :] if isinstance(manifest, Manifest) else ()
    return not records or recording_continues(records)


def was_recorded(log: Iterable[VerifiedEntry]) -> bool:
    """Whether the log says that a recorder was at work."""
    state_field = {"opened": "recorder", "recorder-changed": "state"}
    return any(
        entry.data[state_field[entry.type]] == "recording"
        for entry in log
        if entry.type in state_field and entry.data
    )


def _at_segment(key: str, record: Record, /, **params: object) -> Finding:
    start = datetime.fromtimestamp(record["start_utc_ms"] / 1000, UTC)
    return finding(key, start, time=_clock(start), **params)


def _clock(time: datetime) -> str:
    return time.astimezone(VIETNAM).strftime("%H:%M:%S")
