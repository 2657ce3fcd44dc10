"""Tests that rebuilding session views is throttled so that it cannot starve commands."""

import asyncio
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from typing import Any

import pytest

from server.meeting.live.screens import ViewThrottle
from server.store.batching import MAX_BATCH
from server.store.database import Database

COST = 0.05  # seconds of making and sending one edition


@pytest.mark.slow
async def test_view_update_delay_grows_with_rendering_cost_of_all_sessions() -> None:
    version = 0

    async def made(_session: str, number: int) -> Any:
        return SimpleNamespace(number=number, cost=COST)

    screens = ViewThrottle(lambda _session: version, made)
    for session in "abcd":
        await screens.newest(session)
    begun, version = time.monotonic(), 1
    await screens.newest("a")
    assert time.monotonic() - begun > 4 * 4 * COST - 0.05, "as if it had the process for itself"


async def test_ballot_burst_precedes_view_updates_without_starving_other_reads(tmp_path) -> None:
    database, done, gate = Database(f"sqlite:///{tmp_path}/db"), [], threading.Event()
    database._readers = ThreadPoolExecutor(1)  # reads then end in the order of their queue
    version = 0

    def read(_conn: Any, names: list[str]) -> list[str]:
        if "ballot" in names:
            gate.wait(10)
        done.extend(names)
        return names

    async def made(_session: str, number: int) -> Any:
        done.append(f"screen {number}")
        return SimpleNamespace(number=number, cost=0.0)

    screens = ViewThrottle(lambda _session: version, made, lambda: database.batched_readers > 0)
    await screens.newest("a")
    version = 1
    asyncio.get_running_loop().call_later(0.3, gate.set)
    ballots = [database.read_batched(read, "ballot") for _ in range(10 * MAX_BATCH)]
    await asyncio.gather(*ballots, database.read(read, ["statement"]), screens.newest("a"))
    database.close()
    assert done.index("statement") < 5 * MAX_BATCH
    assert done.index("screen 1") > 8 * MAX_BATCH
