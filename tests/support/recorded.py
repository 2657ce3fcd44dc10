"""A session's log in the database, and its recording on disk with real media."""

import hashlib
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta
from io import BytesIO
from pathlib import Path

import av
import pytest

from recording.disk import SessionDisk
from server.session.log.state import State

SESSION = "s1"


@pytest.fixture(scope="session")
def media() -> dict[str, bytes]:
    """One second of picture and of sound, as WebM."""
    files = {}
    for kind, source, codec, settings in (
        ("video", "testsrc=size=320x180:rate=10", "libvpx", {"width": 320, "height": 180}),
        ("audio", "sine=frequency=440", "libopus", {"layout": "mono"}),
    ):
        file = BytesIO()
        with (
            av.open(f"{source}:duration=1", format="lavfi") as generated,
            av.open(file, "w", format="webm") as webm,
        ):
            stream = webm.add_stream(codec, rate=10 if kind == "video" else 48000, **settings)
            for frame in (*generated.decode(), None):
                webm.mux(stream.encode(frame))
        files[kind] = file.getvalue()
    return files


@dataclass
class Recorded:
    """Writes segments, gaps and speech records to disk as the recorder would."""

    disk: SessionDisk
    start: datetime
    media: dict[str, bytes]
    seal: Callable[[bytes], bytes] | None = None
    duration_ms: int = 1000

    @property
    def directory(self) -> Path:
        return self.disk.directory

    def segment(self, track: str, index: int, person: str, source: str, after: float) -> None:
        kind = "audio" if source == "microphone" else "video"
        data = self.media[kind]
        name = f"segments/{track}-{index:05}.webm"
        clear = {"clear_sha256": hashlib.sha256(data).hexdigest()} if self.seal else {}
        if self.seal:
            data, name = self.seal(data), f"{name}.age"
        (self.directory / name).write_bytes(data)
        self.disk.record(
            "segment",
            file=name,
            track=track,
            index=index,
            kind=kind,
            participant=f"{person}.0a1b2c3d",
            source=source,
            width=320 if kind == "video" else 0,
            height=180 if kind == "video" else 0,
            start_utc_ms=self.ms(after),
            duration_ms=self.duration_ms,
            sha256=hashlib.sha256(data).hexdigest(),
            bytes=len(data),
            packets=10,
            lost=0,
            gaps=[],
            closed="cut",
            **clear,
        )

    def gap(self, begins: float, ends: float, reason: str, track: str = "") -> None:
        self.disk.record(
            "gap",
            track=track,
            participant="",
            from_ms=self.ms(begins),
            to_ms=self.ms(ends),
            reason=reason,
        )

    def speech(self, person: str, begins: float, ends: float) -> None:
        heard = {"from_ms": self.ms(begins), "to_ms": self.ms(ends), "level": 0.9}
        self.disk.record("speech", participant=f"{person}.0a1b2c3d", **heard)

    def ms(self, after: float) -> int:
        return round((self.start + timedelta(seconds=after)).timestamp() * 1000)


class StateOf:
    """A stub of the session service that only returns a fixed state."""

    def __init__(self, state: State) -> None:
        self._state = state

    async def state(self, _session_id: str) -> State:
        return self._state
