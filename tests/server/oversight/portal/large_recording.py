"""Makes a small recording behave like a large one, and runs its checks."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.http import peer_signatures
from server.oversight.verdict.stored import VerdictChecker
from server.recordings.committee import file_checks, selection
from server.store.federation import verdicts
from tests.support.handover import OFFICER
from tests.support.installations import Pair, ok

# A camera that stays at the cell, outside the roll call and the vote.
LISTENER = [("TR_cam5", index, "p05", "camera", 60 + 10 * index) for index in range(6)]


@pytest.fixture(autouse=True)
def large(monkeypatch: pytest.MonkeyPatch) -> None:
    """Treats eleven files as a large recording: sampled, and never hashed during a request."""
    monkeypatch.setattr(selection, "SAMPLE_SIZE", 2)
    monkeypatch.setattr(file_checks, "SMALL_BYTES", 0)
    monkeypatch.setattr(peer_signatures, "SKEW", timedelta(days=3))  # the job's clock runs ahead


async def run_job(pair: Pair, later: timedelta = timedelta(0)) -> None:
    services = replace(pair[1].services, clock=lambda: pair[1].services.clock() + later)
    while await services.database.read(verdicts.next_to_check, services.clock()):
        await VerdictChecker(services).run()


async def full_check(pair: Pair) -> dict:
    async with await pair[1].officer() as officer:
        return ok(await officer.post(f"{OFFICER}/verdict"))
