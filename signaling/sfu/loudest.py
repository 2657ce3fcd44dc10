"""Selects the loudest voices for a link that cannot carry all of them. Pure.

The choice is made at each packet. One voice more than the limit may be sent for a moment, so that
the beginning of a sentence is heard before it is known who goes on speaking. A voice that has
lately talked on beside another counts as background, and gets no such trial: one trial after
another would overload the link.
"""

import math
from dataclasses import dataclass

SPEECH = 50  # -dBov: louder than this may be speech
PAUSE = 0.4  # seconds without speech after which a new sentence begins
TRIAL = 1.0  # seconds for which a new voice is sent beyond the limit
BACKGROUND = 2.5  # recent seconds of talk beside a selected voice: more than interruptions take
MEMORY = 10.0  # seconds over which such talk is forgotten
LONGEST_PACKET = 0.12  # seconds; a longer wait is a pause
SMOOTHING = 0.3  # seconds over which power is averaged
ADVANTAGE = 4.0  # times the power, 6 dB, that a voice needs to displace another
PREFERENCE = 8.0  # the same to displace a preferred voice, or to keep it out: 9 dB
LEAD_IN = 0.12  # seconds sent from before the first loud packet: consonants are quiet


@dataclass(slots=True, eq=False)
class Voice:
    """The recent audio levels and speech activity of one track."""

    preferred: bool = False  # by the subscriber, as that of whoever has the floor
    began: float = -math.inf  # the start of its latest sentence
    _overlap: float = 0.0
    _speech: float = 0.0  # seconds of speech in the last packet
    _spoke: float = -math.inf
    _power: float = 0.0
    _at: float = -math.inf

    def add(self, level: int, now: float) -> None:
        """Adds one packet's audio level, in -dBov (RFC 6464)."""
        self._overlap *= math.exp((self._at - now) / MEMORY)
        self._speech = min(now - self._at, LONGEST_PACKET) if level <= SPEECH else 0.0
        self._power = self.power(now) + 10 ** (-level / 10)
        self._at = now
        if level <= SPEECH:
            if not self.speaks(now):
                self.began = now
            self._spoke = now

    def power(self, now: float) -> float:
        return self._power * math.exp((self._at - now) / SMOOTHING)

    def speaks(self, now: float) -> bool:
        return now - self._spoke < PAUSE

    def note_overlap(self) -> None:
        """Counts the last packet's speech as overlapping with the selected voices."""
        self._overlap += self._speech

    @property
    def background(self) -> bool:
        return not self.preferred and self._overlap > BACKGROUND

    def begins(self, now: float) -> bool:
        """Whether the speaker began talking so recently that the start can still be sent."""
        return self.speaks(now) and now - self.began < TRIAL + PAUSE

    def needed_from(self, now: float) -> float:
        """Returns the time of the oldest packet to send if this voice is selected now."""
        if self.background and self.speaks(now):
            return max(self.began, now - PAUSE) - LEAD_IN  # since the last speaker stopped
        return (self.began if self.begins(now) else now) - LEAD_IN


class Loudest:
    """Selects the `limit` loudest voices to forward, with no minimum loudness."""

    def __init__(self, limit: int) -> None:
        self.limit = limit
        self._selected: list[Voice] = []
        self._trial: Voice | None = None
        self._tried: dict[Voice, float] = {}  # when each one's last trial began

    def __contains__(self, voice: Voice) -> bool:
        return voice in self._selected or voice is self._trial

    def admits(self, voice: Voice, now: float) -> bool:
        """Whether to send the packet that was just added to `voice`."""
        while len(self._selected) > self.limit:
            self._selected.remove(self._weakest(now))
        if self._trial is not None:
            self._judge(self._trial, now)
        if voice not in self._selected:
            voice.note_overlap()
        if voice in self:
            return True
        if len(self._selected) < self.limit:
            self._selected.append(voice)
        elif self._trial is None:
            new = voice.begins(now) and self._tried.get(voice, -math.inf) < voice.began
            if (new and not voice.background) or self._beats(voice, self._weakest(now), now):
                self._trial = voice
                self._tried[voice] = now
        return voice in self

    def remove(self, voice: Voice) -> None:
        self._tried.pop(voice, None)
        if voice in self._selected:
            self._selected.remove(voice)
        if voice is self._trial:
            self._trial = None

    def _judge(self, voice: Voice, now: float) -> None:
        """Decides whether a provisionally forwarded speaker replaces the weakest selected one.

        It waits for the trial to end, unless either voice is silent or is background noise.
        """
        if len(self._selected) >= self.limit:
            weakest = self._weakest(now)
            wins = self._beats(voice, weakest, now)
            both = weakest.speaks(now) and voice.speaks(now)
            loser = weakest if wins else voice
            if both and now - self._tried[voice] < TRIAL and not loser.background:
                return
            if wins:
                self._selected.remove(weakest)
        if len(self._selected) < self.limit:
            self._selected.append(voice)
        self._trial = None

    def _weakest(self, now: float) -> Voice:
        return min(
            self._selected, key=lambda voice: (voice.speaks(now), voice.preferred, voice.power(now))
        )

    @staticmethod
    def _beats(voice: Voice, other: Voice, now: float) -> bool:
        needed = ADVANTAGE
        if voice.preferred != other.preferred:
            needed = 1 / PREFERENCE if voice.preferred else PREFERENCE
        strength = voice.speaks(now), voice.power(now)
        return strength > (other.speaks(now), needed * other.power(now))
