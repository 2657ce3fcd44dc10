"""A worker that loses its lease stops its jobs, and the programs that they started."""

import sys
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, closing
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import update

from server.base.errors import Unavailable
from server.config import Config
from server.jobs import leadership
from server.ops.backup import schedule
from server.store import leases
from server.store.accounts import people
from server.store.composition import build_core
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.tables.ops import job_lease
from server.worker import Worker
from tests.support.waiting import until

# A backup that does not end, with a child as `pg_dump` would be. Both note their process ids.
ENDLESS_BACKUP = """
import os, subprocess, sys, time
dump = subprocess.Popen([sys.executable, "-S", "-c", "import time; time.sleep(60)"])
with open(sys.argv[1], "a") as file:
    print(os.getpid(), dump.pid, file=file)
time.sleep(60)
"""


@pytest.fixture
def services(
    tmp_path: Path, database_url: str, monkeypatch: pytest.MonkeyPatch
) -> Iterator[CoreServices]:
    command = (sys.executable, "-S", "-c", ENDLESS_BACKUP, str(tmp_path / "pids"))
    monkeypatch.setattr(schedule, "CHIBO", command)
    monkeypatch.setattr(leadership, "RENEW", 0.1)
    monkeypatch.setattr(leadership, "LEASE", 6)
    (tmp_path / "pids").touch()
    env = {
        "CHIBO_DATA": str(tmp_path / "data"),
        "CHIBO_DATABASE_URL": database_url,
        "CHIBO_BACKUP_DIR": str(tmp_path / "backups"),
    }
    built = build_core(Config.load(env, at_work=False))
    with closing(built.database):
        administrator = "administrator", "0900000131", "Đinh Thị Vân", built.clock()
        built.database.write_blocking(people.create_account, *administrator)  # worth a backup
        yield built


async def backup_number(number: int, folder: Path) -> list[str]:
    """Waits for the backup with this number to start, and returns its process ids."""

    async def begun() -> list[str]:
        return "".join((folder / "pids").read_text().splitlines()[number - 1 : number]).split()

    pids: list[str] = await until(begun)
    return pids


def is_running(pid: str) -> bool:
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except FileNotFoundError, ProcessLookupError:
        return False


async def have_ended(pids: list[str]) -> None:
    async def ended() -> bool:
        return not any(map(is_running, pids))

    await until(ended, 15)


@asynccontextmanager
async def backing_up(services: CoreServices, folder: Path) -> AsyncIterator[list[str]]:
    async with Worker(services, lambda: 0.0):
        yield await backup_number(1, folder)


def take_over(conn: Connection) -> None:
    """Gives the worker lease to another holder, as happens when it expires."""
    conn.execute(update(job_lease).where(job_lease.c.name == "worker").values(holder="other"))
    assert leases.acquire(conn, "worker", "other", 600)


async def test_backup_is_killed_on_lease_loss_and_restarts_on_regain(
    services: CoreServices, tmp_path: Path
) -> None:
    async with backing_up(services, tmp_path) as first:
        await services.database.write(take_over)
        await have_ended(first)
        await services.database.write(leases.release, "worker", "other")
        second = await backup_number(2, tmp_path)
    await have_ended(second)


async def test_running_backup_survives_failed_lease_renewals_until_lease_expires(
    services: CoreServices, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    acquire, refusals = leases.acquire, 0

    def unreachable(conn: Connection, *args: Any) -> bool:
        nonlocal refusals
        if refusals:
            refusals -= 1
            raise Unavailable("database_away")
        return acquire(conn, *args)

    async def database_is_back() -> bool:
        return not refusals

    monkeypatch.setattr(leases, "acquire", unreachable)
    async with backing_up(services, tmp_path) as pids:
        refusals = 3
        await until(database_is_back)
        assert all(map(is_running, pids))
        refusals = 10**6
        await have_ended(pids)
