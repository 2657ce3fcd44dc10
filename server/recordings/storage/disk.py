"""Access to a recording's folder on the cell's disk.

Files are resolved only through the manifest, which prevents path traversal.
"""

import re
from collections.abc import Container, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path

from recording import manifest, playback
from recording.errors import RecordingError
from recording.manifest import NAME as MANIFEST
from recording.manifest import Record
from recording.playback import Timeline
from server.base.errors import NotFound
from server.store.blobs import BlobMissing, translate_os_errors
from server.store.core import CoreServices
from server.verify.recording import supplement
from server.verify.recording.manifest import Supplement, read_supplement
from server.verify.recording.supplement import late_segments
from signaling.shared.files import is_file

_SESSION = re.compile(r"[a-z0-9]{1,40}")
_parse_supplement = lru_cache(maxsize=64)(read_supplement)


def recording_directory(services: CoreServices, session_id: str) -> Path:
    """Returns a session's recording folder. Raises NotFound for a malformed session id."""
    if not _SESSION.fullmatch(session_id):
        raise NotFound()
    return services.config.recording_dir / session_id


@dataclass(frozen=True, slots=True)
class ManifestIndex:
    """A recording's media files, late uploads included, by (track, number) and by file name."""

    timeline: Timeline
    records: Mapping[tuple[str, int], Record]
    files: Mapping[str, Record]

    def without(self, missing: Container[str]) -> ManifestIndex:
        """Returns a copy without the segments at these paths, and without tracks left empty."""
        records = {
            at: record for at, record in self.records.items() if record["file"] not in missing
        }
        tracks = [
            replace(track, segments=segments)
            for track in self.timeline.tracks
            if (segments := tuple(s for s in track.segments if s.file not in missing))
        ]
        return replace(self, timeline=replace(self.timeline, tracks=tuple(tracks)), records=records)


def load_manifest_index(directory: Path) -> ManifestIndex:
    """Returns the cached index of a recording's manifest.

    Raises NotFound without segments, and Unavailable if the disk fails.
    """
    try:
        with translate_os_errors():
            stat = (directory / MANIFEST).stat()
            late_lines = supplement_bytes(directory)
            listed = _read_once(directory, stat.st_mtime_ns, stat.st_size, late_lines)
    except BlobMissing, RecordingError:
        raise NotFound("no_recording") from None
    if not listed.records:
        raise NotFound("no_recording")
    return listed


def supplement_bytes(directory: Path) -> bytes:
    """Returns the raw list of speech uploaded late, or b"" if there is none. Raises OSError."""
    try:
        return (directory / supplement.NAME).read_bytes()
    except FileNotFoundError:
        return b""


def load_supplement(directory: Path) -> Supplement:
    """Returns the parsed list of a recording's speech uploaded late. Raises OSError."""
    return _parse_supplement(supplement_bytes(directory))


def resolve_recording_file(directory: Path, name: str) -> Path:
    """Returns the path of the manifest or of a segment that it lists. Raises NotFound."""
    if name == MANIFEST:
        if not is_file(directory / MANIFEST):
            raise NotFound("no_recording")
        return directory / MANIFEST
    record = load_manifest_index(directory).files.get(name)
    if record is None:
        raise NotFound()
    path = directory / str(record["file"])
    if not path.resolve().is_relative_to(directory.resolve()):
        raise NotFound()
    return path


@lru_cache(maxsize=8)
def _read_once(directory: Path, _changed: int, _size: int, late_lines: bytes) -> ManifestIndex:
    """Parses and indexes a manifest. Cached, because playback requests hundreds of files."""
    records, _ = manifest.read(directory)
    late = late_segments(_parse_supplement(late_lines).pieces, records)
    segments = late + [record for record in records if record["type"] == "segment"]
    return ManifestIndex(
        playback.timeline_of(records, late),
        {(segment["track"], segment["index"]): segment for segment in segments},
        {segment["file"].rpartition("/")[2]: segment for segment in segments},
    )
