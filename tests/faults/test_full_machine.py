"""An overloaded engine or recorder records cameras at a smaller size, without gaps."""

import asyncio
from itertools import pairwise
from pathlib import Path

import pytest

from recording import journal, manifest
from tests.bench.crowd import crowd
from tests.bench.recorded import Record, recording
from tests.bench.scenery import painted
from tests.recording.recorder_rig import assert_decodes_fully, own_engine, running
from tests.support.starving import starved
from tests.support.waiting import until_blocking

pytestmark = pytest.mark.slow(slice=8)


async def recorded_in(record: Record, width: int) -> None:
    def has_width() -> bool:
        try:
            journals = [journal.read(path) for path in (record.folder / "open").iterdir()]
        except FileNotFoundError:  # closed meanwhile
            return False
        return any(segment and segment.head.width == width for segment in journals)

    await asyncio.to_thread(until_blocking, has_width, otherwise=f"no picture is {width} wide")


@pytest.mark.parametrize("slow", ["engine", "recorder"])
async def test_recorded_video_resolution_drops_during_overload_and_recovers(
    slow: str, tmp_path: Path
) -> None:
    engine = own_engine(tmp_path)
    engine.environment["CHIBO_MEDIA_WORKERS"] = "1"
    with (
        running(engine),
        crowd(engine.url, 1, painted(tmp_path)) as people,
        recording(tmp_path, engine) as record,
    ):
        people.join("an", video=True, audio=True, dynacast=True)
        await asyncio.to_thread(record.wait_for, 2)
        await recorded_in(record, 640)
        async with starved(*((engine.child.pid, 0.6) if slow == "engine" else (record.pid, 1.2))):
            await recorded_in(record, 160)
        await recorded_in(record, 640)
        summary = record.end()
    assert (summary["gaps"], summary["fault"]) == (0, "")
    segments = [
        segment for segment in manifest.read(record.folder)[0] if segment.get("kind") == "video"
    ]
    for segment, following in pairwise(segments):
        assert_decodes_fully(record.folder / segment["file"])
        assert (
            abs(segment["start_utc_ms"] + segment["duration_ms"] - following["start_utc_ms"]) < 200
        )
