"""A recording of a loud voice, a quiet one and a noisy microphone, and measuring its loudness."""

import re
import subprocess
from array import array
from pathlib import Path

import numpy as np

from recording import synthetic
from recording.journal import SegmentHead, Unit
from recording.playback import PlaybackSegment, PlaybackSpeech, PlaybackTrack, Timeline
from recording.speech import SpeechLog
from recording.webm import mux
from server.recordings.models import Recording
from server.recordings.timeline import recording_of, segment_name
from signaling.client.assets import Asset
from tests.server.recordings.films.watching import decoded
from tests.support.meeting import meeting

VOICE = Path(__file__).parents[1] / "transcription/common_voice_vi_23397238.opus"
RATE = synthetic.AUDIO_CLOCK
SECONDS = 19
# In seconds. The two voices say different halves of a sentence.
LOUD = 0, 5
QUIET = 7, 12
NOISE = 15, 18


def loudness(file: Path, period: tuple[float, float]) -> float:
    """Returns the integrated loudness of a period in LUFS, as ffmpeg measures it."""
    filters = f"atrim={period[0]}:{period[1]},ebur128"
    command = ["ffmpeg", "-nostats", "-i", str(file), "-vn", "-af", filters, "-f", "null", "-"]
    report = subprocess.run(command, check=True, capture_output=True, text=True).stderr
    return float(re.findall(r"I: +(-?[\d.]+) LUFS", report)[-1])


def encoded(sound: np.ndarray) -> Asset:
    samples = array("h", (sound * 32768).astype("<i2").tobytes())
    return synthetic._encode_audio(samples, len(sound) / RATE, 32_000)


def _microphones() -> dict[str, np.ndarray]:
    """Each microphone has a faint hiss throughout. The third is loud enough for a speech row."""
    chance = np.random.default_rng(1)
    said = np.frombuffer(decoded(VOICE, "-ac", "1", "-ar", str(RATE), "-f", "f32le"), "<f4")
    halves = np.array_split(said, 2)
    microphones = {person: chance.normal(0, 0.0002, SECONDS * RATE) for person in ("p01", "p02")}
    for person, half, period, rms in (
        ("p01", halves[0], LOUD, 0.06),
        ("p02", halves[1], QUIET, 0.005),
    ):
        start = (period[0] + 1) * RATE
        microphones[person][start : start + len(half)] += half * rms / half.std()
    microphones["p03"] = np.zeros(SECONDS * RATE)
    noise = chance.normal(0, 0.005, (NOISE[1] - NOISE[0]) * RATE)
    microphones["p03"][NOISE[0] * RATE : NOISE[1] * RATE] = noise
    return microphones


def _speech_rows(person: str, asset: Asset) -> list[PlaybackSpeech]:
    """Logs the packets' levels once a second, as the recorder does."""
    log = SpeechLog()
    rows = []
    for second in range(1, SECONDS + 1):
        levels = [frame.level for frame in asset.frames if frame.time // RATE == second - 1]
        log.level(person, min(levels), second * 10**9)
        rows += log.tick(second * 10**9)
    return [PlaybackSpeech(person, r.from_ms, r.to_ms, r.level) for r in (*rows, *log.finish())]


def uneven_voices() -> tuple[Recording, dict[str, bytes]]:
    """Returns the recording as the player gets it, and its files by URL."""
    files = {}
    tracks = []
    speech = []
    for person, sound in _microphones().items():
        asset = encoded(sound)
        units = [Unit(frame.time, 0, True, frame.data) for frame in asset.frames]
        head = SegmentHead(person, 0, "audio", person, "microphone", 0, 0)
        files[f"/taped/{segment_name(person, 0)}"] = mux(head, units, synthetic.OPUS_SAMPLES)
        segment = PlaybackSegment(0, 0, SECONDS * 1000, 0, 0, 0, "")
        tracks.append(PlaybackTrack(person, person, "microphone", "audio", (segment,)))
        speech += _speech_rows(person, asset)
    timeline = Timeline(0, SECONDS * 1000, tuple(tracks), (), tuple(speech), True)
    return recording_of(meeting().state, timeline, "/taped"), files
