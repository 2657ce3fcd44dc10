"""Chooses the cameras that are recorded in the smallest layer, to save storage. Pure."""

from collections.abc import Collection, Iterable

from signaling.client.interface import RemoteTrack

# A camera stays large through a speaker's pauses. Each switch costs a keyframe and a segment.
HOLD_NS = 10_000_000_000


class CameraChoice:
    """Tracks who spoke recently, to decide which cameras are recorded large.

    Keyed by person, because somebody may speak into one device and be filmed by another.
    """

    def __init__(self) -> None:
        self._large_until: dict[str, int] = {}

    def speaks(self, identity: str, now_ns: int) -> None:
        self._large_until[_person(identity)] = now_ns + HOLD_NS

    def small(
        self, tracks: Iterable[RemoteTrack], large: Collection[str] | None, now_ns: int
    ) -> frozenset[str]:
        """Returns the camera tracks of people who neither spoke recently nor are in `large`.

        If `large` is None, no camera is recorded small.
        """
        if large is None:
            return frozenset()
        exempt = {
            *large,
            *(person for person, until in self._large_until.items() if now_ns < until),
        }
        return frozenset(
            track.sid
            for track in tracks
            if track.source == "camera" and _person(track.participant_identity) not in exempt
        )


def _person(identity: str) -> str:
    return identity.partition(".")[0]
