"""Tests that sound waits for a video that the engine delays on a lossy link."""

import statistics
from pathlib import Path

import pytest

from tests.bench import lipsync
from tests.bench.watching import Phase

pytestmark = [pytest.mark.browser, pytest.mark.timeout(180), pytest.mark.slow(slice=6)]

FAR = Phase("far", 60, loss=0.1, delay=0.07)  # enough for the longest playout delay


async def test_chromium_presents_flashes_and_tones_from_firefox_together(tmp_path: Path) -> None:
    async with lipsync.browsers(tmp_path) as pages:
        (viewed,) = await lipsync.run(pages, "chibo", "Firefox", ["Chromium"], [FAR], seed=1)
    print(viewed)
    assert abs(statistics.median(lipsync.offsets(viewed))) <= 80
