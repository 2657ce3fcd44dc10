"""One recorded session through the processes of `make run`, up to the committee's receipt."""

import asyncio
import zipfile
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path
from random import Random

import av
import pytest

from server.demo.headless import HeadlessMember
from tests.support.drive import run_session
from tests.support.headless_session import ON_CAMERA, gathered
from tests.support.proof import audited_at_committee, check_acknowledged, check_verified, read_log
from tests.support.stack import Stack

pytestmark = pytest.mark.core

TIMEOUT = 120.0  # seconds; generous, for a busy machine


@pytest.fixture
def stack(tmp_path: Path) -> Iterator[Stack]:
    stack = Stack(tmp_path / "data")
    try:
        stack.start()
        yield stack
    finally:
        stack.stop()
        print(stack.troubles())


def decodable_tracks(export: Path) -> dict[str, set[str]]:
    """Returns the ids of the exported tracks that have a decodable frame, by media kind."""
    tracks: dict[str, set[str]] = {"audio": set(), "video": set()}
    with zipfile.ZipFile(export) as archive:
        for name in archive.namelist():
            if name.endswith(".webm"):
                with av.open(BytesIO(archive.read(name))) as segment:
                    if list(segment.decode(segment.streams[0])):
                        tracks[segment.streams[0].type].add(Path(name).stem.rpartition("-")[0])
    return tracks


@pytest.mark.timeout(600)
async def test_session_is_held_recorded_reported_and_acknowledged(stack: Stack, tmp_path: Path):
    async with gathered(stack, tmp_path, Random(1)) as meeting:
        chair = meeting.chair

        async def talk(_chair: HeadlessMember) -> None:
            await chair.until(lambda view: view["recorder"]["state"] == "recording", TIMEOUT)
            await asyncio.sleep(3)  # something to record

        await run_session(chair, meeting.secretary, list(meeting.members), {"conclude": talk})
        await chair.until(lambda view: view["delivery"]["state"] == "acknowledged", TIMEOUT)

    verdict, export = await audited_at_committee(stack, tmp_path, chair.session_id)
    assert verdict["intact"], verdict
    tones = {(row["code"], row["tone"]) for row in verdict["answers"]["lawful"]["grounds"]}
    assert {code for code, tone in tones if tone not in ("good", "info")} == {"far_too_short"}
    assert ("permit", "good") in tones, "the committee issued it"
    assert chair.view["motions"], "nothing was voted on"
    assert check_acknowledged(meeting.everybody, read_log(export)) > len(meeting.everybody)
    await check_verified(export)
    tracks = decodable_tracks(export)
    assert (len(tracks["video"]), len(tracks["audio"])) == (ON_CAMERA, ON_CAMERA)
