"""What a committee has received of a cell's recording, and lookups in that evidence.

A manifest is a hash-chained list of the recording's segment files. A "head" is the hash of one of
its lines, and so vouches for the manifest up to that line. A "replica" is the committee's own copy
of a segment.
"""

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cached_property
from typing import Any, Literal, NamedTuple

from server.store.federation.restores import Restore
from server.verify.findings import Finding
from server.verify.recording.destruction import Certificate
from server.verify.recording.manifest import (
    Manifest,
    read_manifest,
)
from voting.signing import PublicKey

# The outcome of asking the cell for its manifest. The cell sent it ("given"), was unreachable
# ("away"), has none ("gone"), does not know that the committee may ask ("unasked"), or sent
# something unreadable ("garbled").
ManifestFetchResult = Literal["given", "away", "gone", "unasked", "garbled"]
# The number of files that are checked among those that stay at the cell. If 1% of the files are
# altered, 95% of samples of this size contain one.
SAMPLE_SIZE = 300
# The hash that is stored for a file when the cell answers that it does not have the file.
ABSENT_DIGEST = ""
Record = Mapping[str, Any]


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


def arrivals_by_digest(received: RecordingEvidence, record: Record) -> Mapping[str, datetime]:
    """Returns each hash that was received for a segment, and when it last arrived.

    Once the cell has handed a segment over intact, it need not have the file any more, so
    ABSENT_DIGEST is left out. A replica counts as an arrival of its hash.
    """
    arrivals = received.files.get(record["file"], {})
    if not was_received(received, record):
        return arrivals
    file_arrivals = {digest: at for digest, at in arrivals.items() if digest != ABSENT_DIGEST}
    if not is_replica_damaged(received, record):
        digest, stored_at = received.held[segment_basename(record)]
        file_arrivals[digest] = max(stored_at, arrivals.get(digest, stored_at))
    return file_arrivals


def latest_digest(arrivals: Mapping[str, datetime]) -> str | None:
    return max(arrivals, key=lambda digest: arrivals[digest], default=None)


def has_wrong_digest(arrivals: Mapping[str, datetime], record: Record) -> bool:
    """Whether the cell has ever sent other content for a segment than the manifest lists."""
    return bool(arrivals.keys() - {ABSENT_DIGEST, record["sha256"]})


def has_replica(received: RecordingEvidence, record: Record) -> bool:
    """Checks if the committee holds a copy of a media segment with the manifest's hash."""
    replica = received.held.get(segment_basename(record))
    return replica is not None and replica.sha256 == record["sha256"]


def is_replica_damaged(received: RecordingEvidence, record: Record) -> bool:
    return bool(received.damaged.get(segment_basename(record)) == record["sha256"])


def was_received(received: RecordingEvidence, record: Record) -> bool:
    """Checks if the segment once arrived intact, even if our copy was damaged later."""
    return has_replica(received, record) or is_replica_damaged(received, record)


def segment_basename(record: Record) -> str:
    """Returns a segment's file name without its folder, as used between installations."""
    return str(record["file"]).rpartition("/")[2]
