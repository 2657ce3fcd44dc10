"""A speaker whose connection drops, recorded by the recorder's own code."""

import hashlib
import io
import struct
from dataclasses import dataclass
from typing import Any

import av
import httpx
import numpy as np

from recording.audio import RATE
from recording.timing import MinOffset
from recording.track import Effect, Gap, TrackRecorder
from server.recordings.recogniser.interface import Samples
from signaling.client.interface import RemoteTrack
from tests.server.recordings.transcription.sitting import Sitting
from tests.server.recordings.transcription.speaking import packets
from tests.support.installations import SESSION, ok
from voting.signing import to_base64url

SPEAKER = "p04"


def pitch(second: int) -> int:
    return 300 + 40 * second


def counting(begin: int, end: int) -> Samples:
    """Returns tones whose pitch identifies each second from `begin` to `end`."""
    time = np.arange(RATE) / RATE
    return np.concatenate([8000 * np.sin(2 * np.pi * pitch(n) * time) for n in range(begin, end)])


def encoded(sound: Samples, form: str = "ogg", codec: str = "") -> bytes:
    usual, rate = ("libopus", RATE) if form == "ogg" else ("adpcm_ima_wav", 8000)
    frame = av.AudioFrame.from_ndarray(sound[None].astype(np.int16), "s16", "mono")
    frame.sample_rate, frame.pts, file = RATE, 0, io.BytesIO()
    with av.open(file, "w", format=form) as out:
        options = {"b": "14000"} if form == "ogg" else {"block_size": "256"}
        if codec == "pcm_s16le":
            options = {}
        stream = out.add_stream(codec or usual, rate, options, layout="mono")
        out.mux([*stream.encode(frame), *stream.encode(None)])
    return file.getvalue()


@dataclass
class Turn:
    """A member's speaking turn. Times are seconds after the floor was given."""

    sitting: Sitting
    start_ms: int

    def ms(self, seconds: float) -> int:
        return self.start_ms + round(seconds * 1000)

    def live(
        self, at: int, sound: Samples, lost: tuple[float, float] = (0, 0), end: str = ""
    ) -> None:
        """Records `sound` on a new track. Without `end`, its last segment stays open."""
        sid, identity, disk = f"TR_{at}", f"{SPEAKER}.0a1b2c3d", self.sitting.disk
        track = RemoteTrack(sid, "audio", "microphone", identity, SPEAKER, "audio/opus", 1, False)
        recorder = TrackRecorder(track, MinOffset(), 0, self.ms(at) * 10**6)
        effects = list[Effect]()
        for number, (ms, data) in enumerate(packets(sound)):
            now = (self.ms(at) + ms) * 10**6
            if not lost[0] <= at + ms / 1000 < lost[1]:
                header = struct.pack("!BBHII", 0x80, 111, number, 48 * ms, 1)
                effects += recorder.packet(header + data, now)
            effects += recorder.tick(now)
        effects += recorder.end(end) if end else []
        disk.apply(effect for effect in effects if not isinstance(effect, Gap))
        for gap in (effect for effect in effects if isinstance(effect, Gap)):
            disk.gap(gap, sid, identity)

    async def over(self, seconds: int) -> None:
        self.sitting.meeting.wait(seconds - 1).give("p01", "end-floor")
        await self.sitting.site.hold(self.sitting.meeting)

    async def told(self, field: str, person: str = SPEAKER) -> list[tuple[float, ...]]:
        spans = ok(await self.sitting.ask(person, "late-speech"))[field]
        return [tuple((s[k] - self.start_ms) / 1000 for k in ("from_ms", "to_ms")) for s in spans]

    def piece(
        self, begin: int, end: int, form: str = "ogg", audio: bytes = b"", **signed: str
    ) -> dict[str, Any]:
        audio = audio or encoded(counting(begin, end), form)
        key = self.sitting.meeting.keys[signed.get("person", SPEAKER)]
        body = {"from_ms": self.ms(begin), "to_ms": self.ms(end), "format": form}
        body["device"] = key.key_id
        statement = {"purpose": "late-speech", "session": SESSION, "person": SPEAKER, **body}
        statement |= {"sha256": hashlib.sha256(audio).hexdigest(), **signed}
        return {**body, "audio": to_base64url(audio), "signature": key.sign(statement)}

    async def send(self, piece: dict[str, Any], person: str = SPEAKER) -> httpx.Response:
        return await self.sitting.ask(person, "late-speech", piece)
