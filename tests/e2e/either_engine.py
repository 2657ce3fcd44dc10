"""A demo whose media engine runs by itself, so that it can be chibo's or LiveKit."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.bench.engines import ENGINES
from tests.recording.recorder_rig import KEY, SECRET
from tests.support.stack import Stack, started


@dataclass(frozen=True, slots=True)
class Installation:
    stack: Stack
    media_port: int


@contextmanager
def on_engine(name: str, folder: Path) -> Iterator[Installation]:
    with ENGINES[name](folder) as (engine, media_port):
        settings = {
            "LIVEKIT_URL": engine.url,
            "LIVEKIT_INTERNAL_URL": engine.url.replace("ws:", "http:"),
            "LIVEKIT_API_KEY": KEY,
            "LIVEKIT_API_SECRET": SECRET,
        }
        with started(folder / "demo", **settings) as stack:
            yield Installation(stack, media_port)
