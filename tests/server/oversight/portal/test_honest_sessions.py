"""Two honest sessions with injected faults; `make soak` runs two hundred such sessions."""

from pathlib import Path

import pytest

from tests.honest import aftermath, mishaps
from tests.honest.simulated import Plan, judge

PLANS = {
    "devices": Plan(
        1,
        (("in_report", mishaps.reload), ("in_vote", mishaps.second_device)),
        "off_throughout",
    ),
    "servers": Plan(
        2,
        (("in_report", mishaps.recorder_restart), ("before_close", mishaps.cell_clock_back)),
        "busy_at_close",
        aftermath.ALL,
    ),
}


@pytest.mark.parametrize("name", PLANS)
async def test_honest_session_with_technical_faults_gets_only_accurate_notes(
    name: str, tmp_path: Path
):
    assert await judge(PLANS[name], tmp_path) == []
