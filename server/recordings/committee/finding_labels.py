"""Names the tracks and the times that findings about a recording refer to."""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime

from server.base.times import VIETNAM
from server.recordings.committee.evidence_types import (
    Record,
)
from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log.amendments import names_of
from server.verify.recording.manifest import (
    Manifest,
    is_voice,
    person_of,
)

MAX_LISTED = 8  # findings per kind of fault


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


def segment_finding(key: str, record: Record, /, **params: object) -> Finding:
    """Builds a finding that points to the time at which a segment starts."""
    start = datetime.fromtimestamp(record["start_utc_ms"] / 1000, UTC)
    return finding(key, start, time=clock_time(start), **params)


def clock_time(time: datetime) -> str:
    return time.astimezone(VIETNAM).strftime("%H:%M:%S")
