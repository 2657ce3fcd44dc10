"""Decides which missing recording files a cell's restore from backup explains. Pure.

It explains only the absence of what was recorded between the backup and the restore, and only
if the cell has not supplied that file since. It never explains a file with other content.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from server.base.times import stamp_vi
from server.store.federation.restores import Restore
from server.verify.findings import Finding, finding
from voting.translatable import join

Record = Mapping[str, Any]
MAX_NAMED = 8  # tracks


def explaining(
    restores: Sequence[Restore], written: datetime, supplied: Iterable[datetime] = ()
) -> Restore | None:
    """Returns the restore that explains a file's loss, unless the cell `supplied` it later."""
    last = max(supplied, default=written)
    return next((row for row in restores if row.covers(written) and last <= row.restored_at), None)


def written_at(record: Record) -> datetime:
    return datetime.fromtimestamp((record["start_utc_ms"] + record["duration_ms"]) / 1000, UTC)


def loss_finding(restore: Restore, lost: Sequence[tuple[Record, str]] | None) -> Finding:
    """Builds the finding for segments lost in a restore. Lost audio counts as unchecked.

    `lost` pairs each segment with its track's name, and is None if not even the manifest arrived.
    """
    backup = stamp_vi(restore.backup_at)
    if lost is None:
        return finding("committee_recording.all_lost", backup=backup)
    if not lost:
        return finding("committee_recording.all_here", backup=backup)
    names = list(dict.fromkeys(name for _, name in lost))
    tracks = join([join(names[:MAX_NAMED], ", "), "…" if len(names) > MAX_NAMED else ""], "")
    facts = {"backup": backup, "count": len(lost), "tracks": tracks}
    if any(record["kind"] == "audio" for record, _ in lost):
        return finding("committee_recording.sound_lost", **facts)
    return finding("committee_recording.pictures_lost", **facts)
