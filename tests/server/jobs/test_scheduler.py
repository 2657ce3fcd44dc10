"""The scheduler on a real database: what wakes a job, and how its status is stored."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, closing
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from pathlib import Path
from time import monotonic

import pytest
from sqlalchemy import delete, insert

from server.base.errors import Unavailable
from server.base.keys import new_id
from server.config import Config
from server.jobs import queries as queries_jobs
from server.jobs import scheduler
from server.jobs.scheduler import BACKOFF, Job, Scheduler
from server.store import changes, key_values, notifications
from server.store.composition import build_core
from server.store.core import CoreServices
from server.store.database import Connection, Database
from server.store.tables.ops import JobStatus
from server.store.tables.people import cell
from signaling.shared.backoff import Backoff
from tests.support.databases import with_schema
from tests.support.waiting import until

QUIET = 0.4  # seconds in which a needless run would have happened


@pytest.fixture
def services(
    tmp_path: Path, site_url: str, monkeypatch: pytest.MonkeyPatch
) -> Iterator[CoreServices]:
    monkeypatch.setattr(scheduler, "SAVE_DELAY", 0.01)
    env = {"CHIBO_DATA": str(tmp_path), "CHIBO_DATABASE_URL": site_url}
    config = Config.load(env, at_work=False)
    with_schema(config.database_url)
    built = build_core(config)
    with closing(built.database):
        yield built


class Runs(list[float]):
    """A fake job function that records the times of its runs."""

    async def __call__(self) -> None:
        self.append(monotonic())

    async def reach(self, count: int) -> None:
        async def reached() -> bool:
            return len(self) >= count

        await until(reached, 20)

    async def settle(self) -> None:
        """Waits until the job stops being run, and clears the recorded runs."""
        async with asyncio.timeout(20):
            await self.reach(1)
            while self:
                self.clear()
                await asyncio.sleep(QUIET + scheduler.FALLBACK_POLL_INTERVAL)


@asynccontextmanager
async def running(services: CoreServices, *jobs: Job) -> AsyncIterator[None]:
    task = asyncio.create_task(Scheduler(services, jobs).run())
    try:
        yield
        assert not task.done()
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


def add_cell(conn: Connection) -> None:
    conn.execute(insert(cell).values(id=new_id(), created_at=datetime.now(UTC)))


def add_cell_and_fail(conn: Connection) -> None:
    add_cell(conn)
    raise ZeroDivisionError


async def stored(database: Database, name: str, failing: bool = False) -> JobStatus:
    async def matching() -> JobStatus | None:
        for job in await database.read(queries_jobs.all_statuses):
            if job.name == name and (job.failures or job.last_success_at):
                return job if bool(job.failures) == failing else None
        return None

    status: JobStatus = await until(matching, 20)
    return status


async def test_job_wakes_only_on_committed_changes_to_its_tables(
    services: CoreServices, database: Database
) -> None:
    """`database` has connections of its own, like another process."""
    runs = Runs()
    async with running(services, Job("cells", runs, ["cell", "a_key"], min_interval=0)):
        await runs.settle()
        await database.write(lambda conn: conn.execute(delete(cell)))  # of no row
        await database.write(key_values.put, "another_key", {}, datetime.now(UTC))
        with pytest.raises(ZeroDivisionError):
            await database.write(add_cell_and_fail)
        await database.write(lambda conn: None)  # on the connection that was rolled back
        await asyncio.sleep(QUIET)
        assert not runs
        await database.write(add_cell)
        await runs.reach(1)
        await database.write(key_values.put, "a_key", {}, datetime.now(UTC))
        await runs.reach(2)


@pytest.mark.usefixtures("database_url")
async def test_job_writes_wake_other_jobs_but_not_itself(services: CoreServices) -> None:
    writes, reads = Runs(), Runs()

    async def write() -> None:
        await writes()
        await services.database.write(add_cell)

    writer = Job("writer", write, ["cell", "a_key"], min_interval=0)
    async with running(services, writer, Job("reader", reads, ["cell"], min_interval=0)):
        await writes.settle()
        reads.clear()
        await services.database.write(key_values.put, "a_key", {}, datetime.now(UTC))
        await reads.reach(1)
        await asyncio.sleep(QUIET)
    assert len(writes) == 1


async def test_burst_of_changes_is_debounced_without_missing_last(services: CoreServices):
    runs, wrote = Runs(), 0.0
    async with running(services, Job("cells", runs, ["cell"], min_interval=0.3)):
        await runs.settle()
        for _ in range(50):
            wrote = monotonic()
            await services.database.write(add_cell)

        async def ran_since() -> bool:
            return bool(runs) and runs[-1] > wrote

        await until(ran_since, 20)
    assert all(later - earlier > 0.25 for earlier, later in pairwise(runs))


async def test_job_reruns_at_requested_time_or_maximum_interval(services: CoreServices) -> None:
    soon, late = Runs(), Runs()

    async def due_soon() -> datetime:
        await soon()
        return services.clock() + timedelta(seconds=0.1)

    async def due_tomorrow() -> datetime:
        await late()
        return services.clock() + timedelta(days=1)

    async with running(
        services, Job("soon", due_soon, [], 300, 0), Job("late", due_tomorrow, [], 0.1, 0)
    ):
        await soon.reach(3)
        await late.reach(3)
    assert soon[2] - soon[0] > 0.15


@pytest.mark.usefixtures("database_url")
async def test_failing_job_backs_off_alone_and_error_is_persisted(
    services: CoreServices, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(scheduler, "BACKOFF", Backoff(0.05, 30.0))
    attempts, others = Runs(), Runs()

    async def fail() -> None:
        await attempts()
        raise Unavailable("storage_away")

    async with running(services, Job("bad", fail, [], 300, 0), Job("good", others, [], 0.05, 0)):
        await attempts.reach(4)
        await others.reach(4)
        status = await stored(services.database, "bad", failing=True)
    assert attempts[3] - attempts[2] > 0.18
    assert (status.last_error, status.last_success_at) == ("storage_away", None)

    async with running(services, Job("bad", Runs())):
        status = await stored(services.database, "bad")
    assert status.last_error == "storage_away"
    assert status.last_error_at
    assert status.last_success_at
    assert status.last_error_at < status.last_success_at
    assert status.due_at - status.last_success_at == timedelta(minutes=5)
    assert [job.name for job in await services.database.read(queries_jobs.all_statuses)] == ["bad"]


def test_job_backoff_doubles_up_to_thirty_seconds() -> None:
    assert [BACKOFF.after(n) for n in (0, 1, 2, 3, 7, 10**6)] == [0, 0.5, 1, 2, 30, 30]


async def test_job_status_is_not_rewritten_on_every_run(services: CoreServices) -> None:
    runs = Runs()
    async with running(services, Job("often", runs, [], 0.01, 0)):
        await stored(services.database, "often")
        await asyncio.sleep(QUIET)
        first = await stored(services.database, "often")
        await runs.reach(len(runs) + 20)
        assert await stored(services.database, "often") == first


@pytest.mark.usefixtures("database_url")
async def test_jobs_fall_back_to_polling_without_notifications(
    services: CoreServices, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Notifications fail behind a connection pooler, or without named pipes."""
    monkeypatch.setattr(changes, "pipe_path", lambda url: f"{url.database}/no/such/folder")
    monkeypatch.setattr(notifications, "_notify", lambda conn, channel, payload: None)
    monkeypatch.setattr(notifications, "PING_TIMEOUT", 0.1)
    runs = Runs()
    async with running(services, Job("cells", runs, ["cell"], min_interval=0)):
        await runs.reach(4)


async def test_hanging_or_failing_job_partition_blocks_no_other(services: CoreServices) -> None:
    runs = Runs()

    async def parts() -> list[str]:
        return ["hangs", "fails", "works"]

    async def run(part: str) -> None:
        if part == "hangs":
            await asyncio.Event().wait()
        if part == "fails":
            raise Unavailable("storage_away")
        await runs()

    async with running(services, Job("peers", run, ["cell"], 300, 0, parts)):
        await runs.settle()
        await services.database.write(add_cell)
        await runs.reach(1)
        status = await stored(services.database, "peers", failing=True)
    assert status.last_error == "storage_away"
