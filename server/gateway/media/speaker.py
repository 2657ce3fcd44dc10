"""Chooses whose picture a room system displays. Pure."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from signaling.client.interface import Participant

DWELL = 2.0  # seconds for which a new speaker must be the loudest


class _Candidate(NamedTuple):
    """A video track that could be displayed. Candidates are ranked by these fields, in order."""

    is_screen: bool
    has_floor: bool
    is_speaker: bool
    track: str
    person: str


class SpeakerChoice:
    def __init__(self) -> None:
        self.participants: Sequence[Participant] = ()
        self._levels: dict[str, float] = {}
        self._speaker = ""
        self._loudest = ""
        self._loudest_since = 0.0

    def note_levels(self, levels: Sequence[tuple[str, float]]) -> None:
        self._levels = {sid: level for sid, level in (self._levels | dict(levels)).items() if level}

    def choose(self, floor: str, now: float) -> tuple[str, str] | None:
        """Returns a video track and its owner's pseudonym.

        A shared screen comes first, then the member with the floor, then the last speaker.
        Nobody's camera replaces that of a connected member who has the floor.
        """
        speaking = [each.sid for each in self.participants if each.sid in self._levels]
        loudest = max(speaking, key=self._levels.__getitem__, default="")
        if loudest != self._loudest:
            self._loudest = loudest
            self._loudest_since = now
        elif loudest and now - self._loudest_since >= DWELL:
            self._speaker = loudest
        best = max(self._candidates(floor), default=None)
        return (best.track, best.person) if best else None

    def _candidates(self, floor: str) -> Iterator[_Candidate]:
        is_floor_holder_connected = any(_person_of(each) == floor for each in self.participants)
        for participant in self.participants:
            person = _person_of(participant)
            has_floor = person == floor
            is_speaker = participant.sid == self._speaker
            may_show_camera = has_floor or not is_floor_holder_connected
            for track, source, muted in participant.tracks:
                is_screen = source == "screen_share"
                if is_screen or (source == "camera" and not muted and may_show_camera):
                    yield _Candidate(is_screen, has_floor, is_speaker, track, person)


def _person_of(participant: Participant) -> str:
    return participant.identity.partition(".")[0]
