"""Upgrading the database and rolling back, without losing data."""

import os
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest
from sqlalchemy import text

from server.cli import main
from server.config import Config
from server.ops.backup.dumps import schema_version_of
from server.ops.backup.reader import BackupFailed
from server.ops.upgrade import UpgradeRefused, require_idle, roll_back_upgrade, upgrade_database
from server.store import schema
from server.store.database import Database
from tests.server.ops.installed import installation
from tests.support.postgres import Cluster
from tests.support.postgres import program as postgres_program

CELL = "INSERT INTO cell (id, name, committee, created_at) VALUES ('c', 'A', '', '2027-01-01')"
HELD = (
    "INSERT INTO session (id, cell_id, title, mode, stage, starts_at, created_at) "
    "VALUES ('s', 'c', 'Họp tháng 3', 'online', 'open', '2027-01-01', '2027-01-01')"
)


def write(database: Database, *lines: str) -> None:
    for line in lines:
        database.write_blocking(lambda conn, line=line: conn.execute(text(line)))


def at_version(folder: Path, version: str) -> tuple[Config, Database]:
    config = installation(folder)
    config.data_dir.mkdir(parents=True)
    database = Database(config.database_url)
    schema.upgrade(database, version)
    return config, database


@pytest.fixture
def old(tmp_path: Path) -> Iterator[tuple[Config, Database]]:
    """The settings and database of an installation with an old schema version."""
    config, database = at_version(tmp_path, "0008")
    yield config, database
    database.close()


def version(database: Database) -> str | None:
    return database.write_blocking(schema.current)


def test_upgrade_and_rollback_are_refused_during_session_unless_forced(
    old: tuple[Config, Database],
) -> None:
    config, database = old
    write(database, CELL, HELD)
    for refuses in (require_idle, partial(upgrade_database, config)):
        with pytest.raises(UpgradeRefused, match="Họp tháng 3"):
            refuses(database)
    assert version(database) == "0008"
    output = upgrade_database(config, database, at_once=True)
    assert "chibo migrate --back" in output
    assert version(database) == schema.head()
    write(database, "UPDATE session SET opened_at = '2099-01-01 12:00:00'")
    with pytest.raises(UpgradeRefused, match=r"Họp tháng 3.*--back --now"):
        roll_back_upgrade(config)
    assert "0008" in roll_back_upgrade(config, at_once=True)
    assert version(database) == "0008"


def test_second_rollback_is_refused_and_keeps_new_data(old: tuple[Config, Database]):
    config, database = old
    for _ in range(2):  # within one second
        upgrade_database(config, database)
        roll_back_upgrade(config)
    assert len(list(config.data_dir.glob("after-upgrade-*/chibo.db"))) == 2
    write(database, CELL)
    with pytest.raises(UpgradeRefused, match=r"đã ở phiên bản.*0008"):
        roll_back_upgrade(config)
    assert database.write_blocking(lambda conn: conn.execute(text("SELECT id FROM cell")).all())


def test_upgrade_on_full_disk_leaves_no_partial_rollback_copy(
    small_disk: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    config, database = at_version(small_disk, "0008")
    monkeypatch.setenv("CHIBO_DATA", str(config.data_dir))
    with (small_disk / "filler").open("wb") as file:
        room = os.statvfs(small_disk)
        os.posix_fallocate(file.fileno(), 0, room.f_bavail * room.f_frsize - 64 * 1024)
    assert main(["migrate"]) == 1
    assert "Ổ đĩa đầy" in capsys.readouterr().err
    assert main(["migrate", "--back"]) == 1
    assert "Không có bản trước khi nâng cấp" in capsys.readouterr().err
    assert version(database) == "0008"
    database.close()
    assert not list(config.data_dir.glob("scratch/*/files"))


def test_rollback_refuses_corrupt_database_copy(old: tuple[Config, Database]):
    config, database = old
    upgrade_database(config, database)
    (copy,) = (config.data_dir / "before-upgrade").iterdir()
    for corrupt in (b"", copy.read_bytes()[:20_000], b"not a database" * 1000):
        copy.write_bytes(corrupt)
        with pytest.raises(BackupFailed, match="chibo restore"):
            roll_back_upgrade(config)
        assert version(database) == schema.head()


@pytest.mark.postgres
def test_postgres_rollback_prints_working_pg_restore_command(
    tmp_path: Path, postgres_cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(Path(postgres_program("pg_dump")).parent), prepend=":")
    url = postgres_cluster.create("upgraded")
    config = replace(installation(tmp_path), database_url=url)
    config.data_dir.mkdir(parents=True)
    database = Database(url)
    schema.upgrade(database, "0008")
    upgrade_database(config, database)
    dump = config.data_dir / "before-upgrade/chibo.dump"
    with pytest.raises(BackupFailed, match="pg_restore") as error:
        roll_back_upgrade(config)
    database.close()
    postgres_cluster.drop("upgraded")
    postgres_cluster.create("upgraded")
    subprocess.run(str(error.value).partition("rồi chạy ")[2], shell=True, check=True)
    assert database.write_blocking(schema.current) == "0008"
    dump.write_bytes(dump.read_bytes()[:2000])
    with pytest.raises(BackupFailed, match="chibo restore"):
        roll_back_upgrade(config)
    database.close()
    postgres_cluster.drop("upgraded")


@pytest.mark.postgres
def test_only_one_of_concurrent_instances_migrates_database(
    tmp_path: Path, postgres_cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(Path(postgres_program("pg_dump")).parent), prepend=":")
    config = replace(installation(tmp_path), database_url=postgres_cluster.create("together"))
    config.data_dir.mkdir(parents=True)
    database = Database(config.database_url)
    schema.upgrade(database, "0008")
    with ThreadPoolExecutor(3) as pool:
        outputs = list(pool.map(partial(upgrade_database, config), [database] * 3))
    assert sum(map(bool, outputs)) == 1
    assert version(database) == schema.head()
    assert schema_version_of(config.data_dir / "before-upgrade/chibo.dump") == "0008"
    database.close()
    postgres_cluster.drop("together")
