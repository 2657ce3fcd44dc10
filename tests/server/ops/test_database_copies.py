"""The copies of the database that upgrades and moves leave, which keep destroyed records."""

import os
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from server.ops.backup.schedule import record_outcome
from server.ops.remains.database_copies import expire_database_copies
from server.recordings.retention.remains import describe_remains
from server.store.core import CoreServices
from server.store.federation import restore_waits
from tests.support.site import Site

UPGRADED_AT = datetime(2027, 3, 1, 3, tzinfo=UTC)
COPIES = [
    "after-upgrade-20270301-030000-000000/chibo.db",
    "before-upgrade/chibo.db",
    "before-upgrade/chibo.dump",
]


class Host:
    """An installation whose days are counted from its upgrade."""

    def __init__(self, services: CoreServices) -> None:
        self.services = services
        self.data = services.config.data_dir

    def leave(self, name: str, day: int = 0) -> None:
        file = self.data / name
        file.parent.mkdir(exist_ok=True)
        file.write_text("named ballots")
        os.utime(file, (on(day).timestamp(),) * 2)

    async def run(self, day: int) -> list[str]:
        """Runs the job on that day, and returns the copies that are left."""
        await expire_database_copies(replace(self.services, clock=lambda: on(day)))
        return sorted(str(file.relative_to(self.data)) for file in self.data.glob("*-upgrade*/*"))

    async def back_up(self, day: int) -> None:
        await self.services.database.write(record_outcome, "", on(day))

    async def remains(self, destroyed_on: int) -> str:
        return await self.services.database.read(
            lambda conn: " ".join(describe_remains(conn, on(destroyed_on)))
        )


def on(day: int) -> datetime:
    return UPGRADED_AT + timedelta(days=day)


@pytest.fixture
async def host(tmp_path: Path) -> AsyncIterator[Host]:
    site = Site(tmp_path / "data", CHIBO_BACKUP_DIR=str(tmp_path / "backups"))
    async with site.running():
        yield Host(site.services)


async def test_copies_are_named_with_their_date_and_deleted_after_thirty_days(host: Host):
    for name in COPIES:
        host.leave(name)
    await host.run(0)
    await host.back_up(1)
    assert await host.run(29) == COPIES
    said = await host.remains(destroyed_on=10)
    assert all(name in said for name in COPIES)
    assert said.count("31/03/2027") == 3
    assert "chậm nhất ngày 17/03/2028" in said  # the backups
    assert "upgrade" not in await host.remains(destroyed_on=-1)
    assert await host.run(30) == []
    assert not list(host.data.glob("after-upgrade-*"))
    assert "upgrade" not in await host.remains(destroyed_on=10)


async def test_copy_waits_for_a_later_backup_and_for_the_review_of_a_restore(host: Host):
    host.leave(COPIES[1])
    await host.run(0)
    assert await host.run(40)
    await host.back_up(-1)
    assert await host.run(40)
    await host.back_up(39)
    await host.services.database.write(restore_waits.set_review_pending, True, on(39))
    assert await host.run(40)
    await host.services.database.write(restore_waits.set_review_pending, False, on(39))
    assert not await host.run(40)


async def test_copy_of_an_earlier_release_gets_its_thirty_days(host: Host):
    host.leave(COPIES[0], day=-400)
    await host.back_up(-1)
    assert await host.run(0)
    assert await host.run(29)
    assert not await host.run(30)


async def test_copy_that_the_operator_removed_is_no_longer_named(host: Host):
    host.leave(COPIES[1])
    await host.run(0)
    (host.data / COPIES[1]).unlink()
    await host.run(1)
    assert "upgrade" not in await host.remains(destroyed_on=1)


@pytest.mark.parametrize(
    ("url", "is_moved", "stays"),
    [
        ("postgresql://db/chibo", True, False),
        ("postgresql://db/chibo", False, True),
        ("sqlite:///chibo.db", True, True),
    ],
)
async def test_sqlite_file_is_deleted_only_after_a_move(
    host: Host, tmp_path: Path, url: str, is_moved: bool, stays: bool
):
    config = replace(host.services.config, data_dir=tmp_path / "moved", database_url=url)
    moved = Host(replace(host.services, config=config))
    names = {"chibo.db", "chibo.db-wal", *(["chibo.db-moved"] if is_moved else [])}
    for name in names:
        moved.leave(name)
    await moved.back_up(1)
    await moved.run(0)
    await moved.run(30)
    assert set(os.listdir(moved.data)) == (names if stays else {"chibo.db-moved"})
