"""Chooses whose picture a room system displays. Pure."""

from collections.abc import Sequence

from signaling.client.interface import Participant

DWELL = 2.0  # seconds for which a new speaker must be the loudest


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
        has_floor = any(each.identity.partition(".")[0] == floor for each in self.participants)
        ranked = [
            (source == "screen_share", person == floor, each.sid == self._speaker, track, person)
            for each in self.participants
            for person in [each.identity.partition(".")[0]]
            for track, source, muted in each.tracks
            if source == "screen_share" or (source == "camera" and not muted)
            if source == "screen_share" or person == floor or not has_floor
        ]
        return max(ranked)[3:] if ranked else None
