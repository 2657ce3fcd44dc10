"""The worker process: one of several holds the lease, and releases it on shutdown."""

import asyncio
import signal
from pathlib import Path

from sqlalchemy import select

from server.store import leases
from server.store.database import Database
from server.store.tables.ops import job_lease
from tests.server.federation.worker_process import START_SECONDS, ended, started
from tests.support.installations import Installation
from tests.support.waiting import until


def holders(database: Database) -> list[str]:
    with database.engine.connect() as conn:
        query = select(job_lease.c.holder).where(job_lease.c.name == "worker")
        return list(conn.execute(query).scalars())


# As long as the demo's supervisor makes them.
SEAT = "0123456789abcdef.committee/worker"


async def test_worker_exits_on_sigterm_and_releases_lease(tmp_path: Path):
    installation = Installation.prepare(tmp_path / "cell", "cell", "Chi bộ")
    database = Database(installation.config.database_url)
    process = await started(installation)
    try:

        async def leads() -> bool:
            return bool(holders(database))

        await until(leads, START_SECONDS)
        process.send_signal(signal.SIGTERM)

        async def gone() -> bool:
            return not holders(database)  # a lease that merely ran out is still there

        await until(gone, 20)
        assert await asyncio.wait_for(process.wait(), 20) == 0
    finally:
        await ended(process)
        database.close()


async def test_worker_lease_is_exclusive_until_released_or_expired(cell_side: Installation):
    database = cell_side.services.database
    assert await database.write(leases.acquire, "worker", "one", 15)
    assert not await database.write(leases.acquire, "worker", "two", 15)
    assert await database.write(leases.acquire, "worker", "one", 15)
    await database.write(leases.release, "worker", "two")
    assert not await database.write(leases.acquire, "worker", "two", 15)
    await database.write(leases.release, "worker", "one")
    assert await database.write(leases.acquire, "worker", "two", -1)
    assert await database.write(leases.acquire, "worker", "three", 15)


async def test_only_restart_in_same_supervisor_slot_takes_lease_early(cell_side: Installation):
    database = cell_side.services.database
    assert await database.write(leases.acquire, "worker", "a%.worker/one", 15, "a%.worker")
    for other, seat in (("ab.worker/two", "ab.worker"), ("/two", ""), ("a%.work/two", "a%.work")):
        assert not await database.write(leases.acquire, "worker", other, 15, seat)
    assert await database.write(leases.acquire, "worker", "a%.worker/two", 15, "a%.worker")
    assert holders(database) == ["a%.worker/two"]


async def test_restarted_worker_takes_over_before_lease_expires(tmp_path: Path):
    """The new worker has the same CHIBO_SEAT, as when a supervisor restarts it."""
    installation = Installation.prepare(tmp_path / "cell", "cell", "Chi bộ")
    database = Database(installation.config.database_url)
    first = await started(installation, CHIBO_SEAT=SEAT)
    second = None
    try:

        async def leads() -> bool:
            return bool(holders(database))

        await until(leads, START_SECONDS)
        (former,) = holders(database)
        first.kill()
        await first.wait()
        with database.engine.begin() as conn:  # as if it had renewed just now, for long
            assert leases.acquire(conn, "worker", former, 1000)
        second = await started(installation, CHIBO_SEAT=SEAT)

        async def follows() -> bool:
            return holders(database) != [former]

        await until(follows, START_SECONDS)
    finally:
        for process in (first, second):
            await ended(process)
        database.close()
