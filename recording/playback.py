"""The playback timeline of a recording: tracks, segments, gaps and speech on one clock."""

from collections.abc import Container, Iterable
from dataclasses import dataclass
from pathlib import Path

from recording import manifest
from recording.manifest import Record

CONTENT_TYPE = {"video": "video/webm", "audio": "audio/webm"}


@dataclass(frozen=True, slots=True)
class PlaybackSegment:
    """One WebM file of a recorded track; `start_ms` is its Unix time on the recorder's clock."""

    index: int
    start_ms: int
    duration_ms: int
    bytes: int
    width: int
    height: int
    file: str  # as the manifest names it
    silenced: tuple[tuple[int, int], ...] = ()  # ms spans of late audio already recorded live
    closed: str = ""  # why it ended, as the manifest says

    @property
    def encrypted(self) -> bool:
        return self.file.endswith(".age")


@dataclass(frozen=True, slots=True)
class PlaybackTrack:
    """One recorded track with its segments. A participant who rejoins gets new tracks."""

    track: str
    participant: str
    source: str
    kind: str
    segments: tuple[PlaybackSegment, ...]

    @property
    def content_type(self) -> str:
        return CONTENT_TYPE[self.kind]


@dataclass(frozen=True, slots=True)
class PlaybackGap:
    """A period missing from one track, or from all tracks if `track` is empty."""

    track: str
    from_ms: int
    to_ms: int
    reason: str


@dataclass(frozen=True, slots=True)
class PlaybackSpeech:
    participant: str
    from_ms: int
    to_ms: int
    level: float


@dataclass(frozen=True, slots=True)
class Timeline:
    start_ms: int
    end_ms: int
    tracks: tuple[PlaybackTrack, ...]
    gaps: tuple[PlaybackGap, ...]
    speech: tuple[PlaybackSpeech, ...]
    ended: bool


def timeline(directory: Path) -> Timeline:
    """Reads a recording's timeline. Raises BadManifest if the manifest is missing or broken."""
    return timeline_of(manifest.read(directory)[0])


def timeline_of(records: Iterable[Record], late: Iterable[Record] = ()) -> Timeline:
    """Builds the playback timeline from the manifest and audio that members uploaded later."""
    segments: dict[str, list[Record]] = {}
    gaps: list[PlaybackGap] = []
    speech: list[PlaybackSpeech] = []
    ended = False
    for record in records:
        ended = record["type"] == "end"
        match record["type"]:
            case "segment":
                segments.setdefault(record["track"], []).append(record)
            case "gap":
                gaps.append(
                    PlaybackGap(
                        record["track"], record["from_ms"], record["to_ms"], record["reason"]
                    )
                )
            case "speech":
                speech.append(
                    PlaybackSpeech(
                        record["participant"],
                        record["from_ms"],
                        record["to_ms"],
                        record["level"],
                    )
                )
            case "begin" | "resume" | "pause" | "end":
                continue
            case other:
                raise AssertionError(f"unknown record {other}")
    for track_segments in segments.values():
        track_segments.sort(key=lambda record: record["index"])
    # Late segments are numbered in the order of their arrival, so they are sorted by time instead.
    for record in sorted(late, key=lambda record: record["start_utc_ms"]):
        segments.setdefault(record["track"], []).append(record)
    tracks = tuple(_track(track, track_segments) for track, track_segments in segments.items())
    spans = [span for track in tracks for span in track.segments]
    return Timeline(
        min((span.start_ms for span in spans), default=0),
        max((span.start_ms + span.duration_ms for span in spans), default=0),
        tuple(sorted(tracks, key=lambda track: track.segments[0].start_ms)),
        tuple(sorted(gaps, key=lambda gap: gap.from_ms)),
        tuple(sorted(speech, key=lambda span: span.from_ms)),
        ended,
    )


def segment_path(directory: Path, track: str, index: int) -> Path | None:
    """Returns a segment's path, or None if the manifest does not list it."""
    for record in manifest.read(directory)[0]:
        if (record["type"], record.get("track"), record.get("index")) == (
            "segment",
            track,
            index,
        ):
            return directory / str(record["file"])
    return None


def _track(track: str, records: list[Record]) -> PlaybackTrack:
    first = records[0]
    return PlaybackTrack(
        track,
        first["participant"],
        first["source"],
        first["kind"],
        tuple(
            PlaybackSegment(
                record["index"],
                record["start_utc_ms"],
                record["duration_ms"],
                record["bytes"],
                record["width"],
                record["height"],
                record["file"],
                tuple(record["silenced"]) if record["type"] == "late" else (),
                record.get("closed", ""),
            )
            for record in records
        ),
    )


def moment(timeline: Timeline, among: Container[tuple[str, int]]) -> tuple[str, int, float] | None:
    """Picks the thumbnail's (track, segment, second) nearest the middle; None without video."""
    middle = (timeline.start_ms + timeline.end_ms) // 2
    candidates = [
        (track.track, segment)
        for track in timeline.tracks
        if track.kind == "video"
        for segment in track.segments
        if (track.track, segment.index) in among
    ]
    if not candidates:
        return None

    def preference(candidate: tuple[str, PlaybackSegment]) -> tuple[int, int, str]:
        """Prefers the segment nearest the middle, and then the widest picture."""
        track, segment = candidate
        distance_ms = abs(segment.start_ms + segment.duration_ms // 2 - middle)
        return distance_ms, -segment.width, track

    track, segment = min(candidates, key=preference)
    seek = min(max(middle - segment.start_ms, 0), segment.duration_ms // 2) / 1000
    return track, segment.index, seek
