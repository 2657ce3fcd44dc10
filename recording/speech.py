"""Derives who speaks when from periodic audio levels, and from that which cameras are recorded in
the smallest layer to save storage.

Pure.
"""

from collections import defaultdict, deque
from collections.abc import Collection, Iterable
from dataclasses import dataclass

from signaling.client.interface import RemoteTrack, rtp

PAUSE_NS = 1_500_000_000  # a shorter pause does not end an interval
LONGEST_NS = 60_000_000_000  # a long speech is written in parts, so that a crash loses little
HEARD_DBOV = 50  # louder than -50 dBov counts as speech
MS = 1_000_000
# A camera stays large through a speaker's pauses. Each switch costs a keyframe and a segment.
HOLD_NS = 10_000_000_000
RECENT_SECONDS = 180  # of speech in a status report; no fewer than `hearing.recent_seconds`


@dataclass(frozen=True, slots=True)
class Speech:
    participant: str
    from_ms: int
    to_ms: int
    level: float  # the loudest moment, 0 to 1


@dataclass(slots=True)
class _Speaking:
    since_ns: int
    until_ns: int
    level: float
    holding: bool  # the server reported the start and will report the end


class SpeechLog:
    def __init__(self) -> None:
        self._speaking: dict[str, _Speaking] = {}
        self._recent = deque[Speech]()  # finished

    @property
    def speaking(self) -> list[str]:
        return list(self._speaking)

    def level(self, participant: str, dbov: int, now_ns: int) -> None:
        """Records a participant's peak audio level in the second before `now_ns`."""
        if dbov < HEARD_DBOV:
            self._extend_speech(participant, 1 - dbov / rtp.SILENT, now_ns, holding=False)

    def announced(self, participant: str, level: float, now_ns: int) -> None:
        """Records the server's active-speaker event; level 0 means that the speaker stopped."""
        if level > 0:
            self._extend_speech(participant, level, now_ns, holding=True)
        elif participant in self._speaking:
            self._speaking[participant].holding = False

    def tick(self, now_ns: int) -> list[Speech]:
        finished_speeches = []
        for participant, speaking in list(self._speaking.items()):
            if speaking.holding:
                speaking.until_ns = now_ns
            is_quiet = now_ns - speaking.until_ns > PAUSE_NS
            if is_quiet or now_ns - speaking.since_ns > LONGEST_NS:
                finished_speeches.append(_speech(participant, speaking))
                if is_quiet:
                    del self._speaking[participant]
                else:
                    speaking.since_ns = speaking.until_ns
        self._recent += finished_speeches
        while self._recent and self._recent[0].to_ms < now_ns // MS - 1000 * RECENT_SECONDS:
            self._recent.popleft()
        return finished_speeches

    def finish(self) -> list[Speech]:
        finished_speeches = [_speech(*item) for item in self._speaking.items()]
        self._speaking.clear()
        self._recent += finished_speeches
        return finished_speeches

    def recent(self, now_ms: int) -> dict[str, str]:
        """Returns for each recent speaker a character per second up to now: 1 if they spoke, or 0.

        Unlike a list of spans, this does not grow in a noisy room.
        """
        ages = defaultdict[str, set[int]](set)
        ongoing = (_speech(*item) for item in self._speaking.items())
        for speech in (*self._recent, *ongoing):
            newest = max(0, (now_ms - speech.to_ms) // 1000)
            oldest = min(RECENT_SECONDS - 1, (now_ms - speech.from_ms) // 1000)
            ages[speech.participant].update(range(newest, oldest + 1))
        return {
            participant: "".join(str(int(age in spoken)) for age in range(max(spoken), -1, -1))
            for participant, spoken in ages.items()
            if spoken
        }

    def _extend_speech(self, participant: str, level: float, now_ns: int, *, holding: bool) -> None:
        speaking = self._speaking.get(participant)
        if speaking is None:
            self._speaking[participant] = _Speaking(now_ns, now_ns, level, holding)
            return
        speaking.until_ns = now_ns
        speaking.level = max(speaking.level, level)
        speaking.holding = holding


def _speech(participant: str, speaking: _Speaking) -> Speech:
    level = round(speaking.level, 3)
    return Speech(participant, speaking.since_ns // MS, speaking.until_ns // MS, level)


class CameraChoice:
    """Tracks who spoke recently, to decide which cameras are recorded in high resolution.

    Keyed by person, because somebody may speak into one device and be filmed by another.
    """

    def __init__(self) -> None:
        self._large_until: dict[str, int] = {}

    def speaks(self, identity: str, now_ns: int) -> None:
        self._large_until[_person(identity)] = now_ns + HOLD_NS

    def small(
        self, tracks: Iterable[RemoteTrack], large: Collection[str] | None, now_ns: int
    ) -> frozenset[str]:
        """Returns the camera tracks to record in low resolution: those of people who neither spoke
        recently nor are in `large`.

        Returns no tracks if `large` is None.
        """
        if large is None:
            return frozenset()
        large_people = {
            *large,
            *(person for person, until in self._large_until.items() if now_ns < until),
        }
        return frozenset(
            track.sid
            for track in tracks
            if track.source == "camera" and _person(track.participant_identity) not in large_people
        )


def _person(identity: str) -> str:
    return identity.partition(".")[0]
