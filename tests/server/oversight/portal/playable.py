"""A fixture: a reported session whose recording can be played."""

import pytest

from recording.disk import SessionDisk
from tests.support.installations import SESSION, Pair
from tests.support.recorded import Recorded
from tests.support.reported import delivered
from tests.support.snapshots import from_snapshot


@pytest.fixture
async def recorded(pair: Pair, media: dict[str, bytes]) -> Recorded:
    """A reported session whose recording is stored at the cell."""
    m = await from_snapshot(pair, delivered)
    await pair[0].hold(m)
    assert m.state.waiting_at
    disk = SessionDisk(pair[0].config.recording_dir, SESSION, SESSION)
    disk.open()
    recording = Recorded(disk, m.state.waiting_at, media)
    recording.segment("TR_cam1", 0, "p01", "camera", 0)
    recording.segment("TR_mic1", 0, "p01", "microphone", 0.2)
    disk.end(True)
    return recording
