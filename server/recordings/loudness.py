"""Computes the gains that bring a recording's voices to one loudness. Pure.

They follow from the manifest's speech rows, whose level is that of the loudest packet. Levels
here are in dBov, so 0 is the loudest.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from recording.playback import PlaybackSpeech, PlaybackTrack, Timeline
from server.meeting.live.context import person_of
from server.recordings.models import VoiceGain
from server.session.law.context import ROOM

TARGET_LEVEL = -12  # speech with this level has about -26 LUFS
NOISE_LEVEL = -42  # anything quieter is not taken for a voice
BACKGROUND_DB = 12  # this far below its owner's voice, a microphone hears something else
HEADROOM_DB = 2  # a stretch may come out this much above the target
SHORTEST_MS = 1000  # anything shorter may be a cough or a knock
LEAD_MS = 1000  # the recorder notices speech up to a second after it began
TAIL_MS = 200
_SILENT_LEVEL = -127  # of a row whose `level` is 0


def voice_gains(timeline: Timeline) -> tuple[VoiceGain, ...]:
    """Returns each microphone's gains in order of time. Outside them it plays as recorded."""
    speech_by_device = defaultdict[str, list[PlaybackSpeech]](list)
    for speech in timeline.speech:
        if speech.to_ms - speech.from_ms >= SHORTEST_MS and _level(speech) >= NOISE_LEVEL:
            speech_by_device[speech.participant].append(speech)
    return tuple(
        gain
        for track in timeline.tracks
        if track.source == "microphone" and track.participant in speech_by_device
        for gain in _track_gains(track, speech_by_device[track.participant], timeline.start_ms)
    )


def _track_gains(
    track: PlaybackTrack, speeches: Sequence[PlaybackSpeech], origin_ms: int
) -> Iterator[VoiceGain]:
    is_shared = person_of(track.participant) == ROOM
    usual_level = _usual_level(speeches)
    covered_until = track.segments[0].start_ms
    track_end = track.segments[-1].start_ms + track.segments[-1].duration_ms
    for speech in speeches:
        level = _level(speech)
        voice_level = level if is_shared else max(usual_level, level - HEADROOM_DB)
        start = max(speech.from_ms - LEAD_MS, covered_until)
        end = min(speech.to_ms + TAIL_MS, track_end)
        if start < end and level >= voice_level - BACKGROUND_DB:
            covered_until = end
            yield VoiceGain(
                track=track.track,
                at_ms=start - origin_ms,
                end_ms=end - origin_ms,
                decibels=round(TARGET_LEVEL - voice_level, 1),
            )


def _usual_level(speeches: Sequence[PlaybackSpeech]) -> float:
    """Returns the median level, weighted by duration."""
    remaining_ms = sum(speech.to_ms - speech.from_ms for speech in speeches) / 2
    for speech in sorted(speeches, key=_level, reverse=True):
        remaining_ms -= speech.to_ms - speech.from_ms
        if remaining_ms <= 0:
            break
    return _level(speech)


def _level(speech: PlaybackSpeech) -> float:
    return _SILENT_LEVEL * (1 - min(speech.level, 1))
