"""A film has every voice at one loudness."""

from pathlib import Path

import pytest

from server.recordings.films import render
from server.recordings.films.script import EditList, Part
from tests.server.recordings.films.voices import LOUD, NOISE, QUIET, loudness, uneven_voices

pytestmark = pytest.mark.needs("ffmpeg")


async def test_voices_20_db_apart_come_out_alike_and_noise_stays(tmp_path: Path) -> None:
    recording, files_by_url = uneven_voices()
    files = {url.rpartition("/")[2]: data for url, data in files_by_url.items()}
    measured = []
    for described in (recording.model_copy(update={"gains": ()}), recording):
        part = EditList(described).part(0)
        await render.render_part(Part(part.start, part.end, (), part.voices), files, 1, tmp_path)
        measured.append([loudness(tmp_path / "part.mkv", span) for span in (LOUD, QUIET, NOISE)])
    print(f"LUFS of loud, quiet and noise, as recorded and in the film: {measured}")
    (loud_before, quiet_before, noise_before), (loud, quiet, noise) = measured
    assert loud_before - quiet_before >= 20
    assert abs(loud - quiet) <= 3
    assert -29 < quiet < -23
    assert noise == pytest.approx(noise_before, abs=0.2)
