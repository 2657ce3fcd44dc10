"""A secret vote outlasts kills of both servers; `make soak` kills each before every step."""

from pathlib import Path

import pytest

from tests.faults.secret_vote import ROLES, vote_with_kills

pytestmark = pytest.mark.slow(slice=7)


async def test_secret_vote_completes_despite_killed_servers(tmp_path: Path) -> None:
    kills = {"signature": ("worker", "upper app"), "last ballots": ("app",), "count": ROLES}
    await vote_with_kills(tmp_path, kills)
