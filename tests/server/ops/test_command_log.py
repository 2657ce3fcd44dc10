"""Every command is classified, and one that changes the installation writes one entry."""

import os
import pwd
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from server import cli
from tests.server.ops.installed import command_names
from tests.support.site import Site

USER = f"({pwd.getpwuid(os.getuid()).pw_name}, sudo: van)"
PROCESSES = "demo serve announce app media recorder scribe gateway worker"
READING = "check openapi verify recount export-election recording-key"
UNLOGGED = {*PROCESSES.split(), *READING.split(), "pair fingerprint", "pair list", "pair health"}
UNLOGGED.add("move-database")  # test_move.py finds its entry in the new database


def run_sql(data: Path, sql: str) -> list[str]:
    with closing(sqlite3.connect(data / "chibo.db", isolation_level=None)) as conn:
        return [row[0] for row in conn.execute(sql)]


def logged(data: Path) -> list[str]:
    return run_sql(data, "SELECT subject FROM audit WHERE action = 'command' ORDER BY n")


@pytest.fixture
async def data(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    async with Site(tmp_path / "dữ liệu").running() as site:
        monkeypatch.setenv("CHIBO_DATA", str(site.config.data_dir))
    monkeypatch.setenv("SUDO_USER", "van")
    return site.config.data_dir


def test_each_changing_command_writes_one_entry_without_its_arguments(data: Path) -> None:
    parser = cli.parser()
    assert set(command_names(parser)) == {*cli.LOGGED, *UNLOGGED}
    for name, arguments in command_names(parser).items():
        options = parser.parse_args([*name.split(), *arguments])
        options.run = lambda _options: 0
        cli._run_and_log(options)
    assert sorted(logged(data)) == sorted(f"chibo {name} {USER}" for name in cli.LOGGED)


def test_backup_before_an_upgrade_is_logged(data: Path) -> None:
    run_sql(data, "UPDATE alembic_version SET version_num = '0067'")
    run_sql(data, "ALTER TABLE audit RENAME origin TO unknown")
    assert cli.main(["backup", str(data.with_name("backup.tar"))]) == 0
    assert logged(data) == [f"chibo backup {USER}"]


def test_restore_is_logged_in_the_restored_database(
    data: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    archive, new = str(data.with_name("backup.tar")), data.with_name("new")
    assert cli.main(["backup", archive]) == 0
    monkeypatch.setenv("CHIBO_DATA", str(new))
    assert [cli.main(["restore", archive]) for _ in range(2)] == [0, 1]
    assert logged(data) == [f"chibo backup {USER}"]
    assert logged(new) == [f"chibo restore {USER}", f"chibo restore {USER}, mã thoát 1"]


def test_backup_succeeds_and_warns_if_the_log_cannot_be_written(
    data: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    run_sql(data, "CREATE TRIGGER t BEFORE INSERT ON audit BEGIN SELECT raise(FAIL, ''); END")
    assert cli.main(["backup", str(data.with_name("backup.tar"))]) == 0
    assert "chưa ghi được vào nhật ký" in capsys.readouterr().err
