"""Makes live captions from the files being recorded, so only recorded audio is used."""

import secrets
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

import numpy as np

from recording.audio import RATE, Decoder
from recording.journal import JournalTail, Unit
from server.base.texts import say
from server.recordings.recogniser.interface import (
    Samples,
    normalise_gain,
    rms_level,
    samples_of,
)
from server.recordings.recogniser.transducer import RepeatedDecoding, SherpaRecogniser
from server.recordings.recogniser.voice_activity import FRAME, SILENT, has_voice
from server.recordings.transcription.protocol import MAX_UTTERANCE_CHARS, HeardLine

MAX_SPEAKERS = 3  # per session
LINES = 6  # captions retained for readers
TOO_LATE_NS = 3_000_000_000  # older sound is left to the transcript
SKIPPED = "…"
STOPPED_NS = 600_000_000  # without a packet
ABOVE_NOISE = 2.5
NOISE_RISES = 1.005  # the noise floor's growth per frame; it falls at once
PAUSE = 30  # blank frames of 40 ms that end a line
BREATH = 6  # blank frames that end a long line
OVERTAKEN = 2.0  # seconds for which a line may grow above a later speaker's
LONG = 15.0  # seconds
LONGEST = 60.0  # seconds
LEAD = int(0.4 * RATE)  # samples before a line's first loud audio, and the most of a pause
RECENT = RATE  # samples that are searched for a voice
VOICELESS = int(1.5 * RATE)  # samples without a voice that end a line


@dataclass(slots=True)
class _OpenCaption:
    stream: RepeatedDecoding
    id: str
    text: str = ""
    begun: float = 0.0  # seconds into the stream


class _Microphone:
    def __init__(self, participant: str) -> None:
        self.participant = participant
        self.heard_ns = 0
        self.line: _OpenCaption | None = None
        self.skipped = False  # audio was skipped before the next caption
        self.left_out = False  # a line has said that this speech gets no captions
        self._decoder = Decoder()
        self._ticks = 0
        self.voiceless = 0  # samples since a voice was heard
        self._before: Samples = np.zeros(LEAD, np.float32)
        self._recent: Samples = np.zeros(RECENT, np.float32)
        self._noise = SILENT
        self._speech = 0.0

    def sound(self, units: Sequence[Unit]) -> Samples:
        """Decodes audio packets to samples, inserting silence where the browser sent none."""
        data = bytearray()
        for unit in units:
            pause = (unit.ticks - self._ticks) * RATE // 48_000
            self._ticks = unit.ticks
            data += bytes(2 * min(pause - FRAME, LEAD)) if pause > 3 * FRAME else b""
            data += self._decoder.decode(unit.data)
        return samples_of(bytes(data))

    def is_speaking(self, sound: Samples) -> bool:
        """Whether this further audio is loud, and there was a voice within the last second."""
        self._recent = np.concatenate([self._recent[len(sound) :], sound])
        speaking = self._is_loud(sound) and has_voice(self._recent)
        self._recent = self._recent[-RECENT:]
        self.voiceless = 0 if speaking else self.voiceless + len(sound)
        return speaking

    def _is_loud(self, sound: Samples) -> bool:
        loud = False
        for at in range(0, len(sound) - FRAME + 1, FRAME):
            now = rms_level(sound[at : at + FRAME])
            self._noise = max(SILENT, min(now, self._noise * NOISE_RISES))
            if now > ABOVE_NOISE * self._noise:
                self._speech = max(now / 2, self._speech * 0.995)
                loud = True
        return loud

    def remember(self, sound: Samples) -> None:
        """Buffers the latest quiet audio, since a word starts before it is loud."""
        self._before = np.concatenate([self._before, sound])[-LEAD:]

    def hear(
        self, sound: Samples, open_stream: Callable[[], RepeatedDecoding]
    ) -> tuple[_OpenCaption, list[str]]:
        if self.line is None:
            self.line = _OpenCaption(open_stream(), secrets.token_hex(4), SKIPPED * self.skipped)
            self.skipped = self.left_out = False
            sound = np.concatenate([self._before, sound])
            self._before = np.zeros(LEAD, np.float32)
        return self.line, self.line.stream.feed_audio(normalise_gain(sound, self._speech))


class LiveCaptioner:
    """Captions one session. `lines` holds the latest captions, whose text only grows."""

    def __init__(
        self, directory: Path, model: Callable[[], SherpaRecogniser], phrases: Sequence[str] = ()
    ) -> None:
        self._journals = JournalTail(directory)
        self._open_stream = lambda: model().open_stream(phrases)
        self._microphones: dict[str, _Microphone] = {}
        self.lines: dict[str, HeardLine] = {}

    def process_new_audio(self, now_ns: int) -> bool:
        """Captions new audio.

        Returns whether captions changed. Raises ModelUnavailable or OSError.
        """
        before = dict(self.lines)
        for head, units in self._journals.read_new():
            fresh = [unit for unit in units if now_ns - unit.arrival_ns < TOO_LATE_NS]
            if head.track not in self._microphones:
                self._microphones[head.track] = _Microphone(head.participant)
            if len(fresh) < len(units):
                self._skip(self._microphones[head.track])
            if fresh:
                self._microphones[head.track].heard_ns = now_ns
                self._hear(self._microphones[head.track], fresh)
        for microphone in self._microphones.values():
            if now_ns - microphone.heard_ns > STOPPED_NS:
                microphone.left_out = False
                self._end(microphone)
        return self.lines != before

    def close(self) -> None:
        self._journals.close()

    def _hear(self, microphone: _Microphone, units: Sequence[Unit]) -> None:
        sound = microphone.sound(units)
        loud = microphone.is_speaking(sound)
        speaking = sum(other.line is not None for other in self._microphones.values())
        if microphone.line is None and (not loud or speaking >= MAX_SPEAKERS):
            microphone.remember(sound)
            if loud:
                self._leave_out(microphone)
            elif microphone.voiceless > VOICELESS:
                microphone.left_out = False
            return
        caption, syllables = microphone.hear(sound, self._open_stream)
        self._add(microphone, caption, syllables)
        seconds = caption.stream.seconds
        blanks = caption.stream.blanks
        paused = not loud and blanks >= (BREATH if seconds > LONG else PAUSE)
        noise = microphone.voiceless > VOICELESS or blanks >= 3 * PAUSE
        if paused or noise or seconds > LONGEST:
            self._end(microphone)

    def _leave_out(self, microphone: _Microphone) -> None:
        """Says once for each speech that it gets no captions, because too many are speaking."""
        microphone.skipped = True
        if not microphone.left_out:
            microphone.left_out = True
            self._show(secrets.token_hex(4), microphone, say("words.left_out"))

    def _skip(self, microphone: _Microphone) -> None:
        """Marks skipped audio with an ellipsis, so that two fragments do not read as one."""
        caption = microphone.line
        microphone.line = None
        microphone.skipped = True
        if caption is not None and caption.id in self.lines:
            self._add(microphone, caption, [SKIPPED])

    def _end(self, microphone: _Microphone) -> None:
        caption = microphone.line
        microphone.line = None
        if caption is not None:
            self._add(microphone, caption, caption.stream.flush())

    def _add(self, microphone: _Microphone, line: _OpenCaption, syllables: Sequence[str]) -> None:
        if syllables:
            overtaken = line.text.strip(SKIPPED) and line.id != next(reversed(self.lines))
            if overtaken and line.stream.seconds - line.begun > OVERTAKEN:
                # Screens show the last lines only: up there nobody would see it grow.
                line.id = secrets.token_hex(4)
                line.text = ""
                line.begun = line.stream.seconds
            line.text = " ".join([line.text, *syllables]).strip()[:MAX_UTTERANCE_CHARS]
            self._show(line.id, microphone, line.text)

    def _show(self, line_id: str, microphone: _Microphone, text: str) -> None:
        line = HeardLine(id=line_id, participant=microphone.participant, text=text)
        self.lines = dict(list((self.lines | {line_id: line}).items())[-LINES:])
