"""An operator's mistakes during a restore: a wrong path, the steps after it, the wrong backup."""

import os
import re
import shutil
from datetime import UTC, datetime
from pathlib import Path

import pytest

from server import cli
from server.config import Config
from server.ops.backup.backup import restore_backup
from server.ops.backup.reader import is_empty
from server.ops.backup.schedule import back_up_when_due, backup_status
from server.ops.backup.scheduled import back_up
from server.ops.launch import prepare_database
from server.store.composition import build_core
from tests.server.ops.installed import command_names, installation
from tests.support.databases import with_schema
from tests.support.ports import free_port
from tests.support.settings import SECRETS

RELEASED = Path(__file__).parent / "released-b18afb3.tar.xz"
# They begin an installation, or run for ever beside one that another host may have begun.
BEGINNING = {"serve", "demo", "setup", "migrate", "announce", "media", "recorder", "scribe"}
# They work without an installation, and would use the network or write the file that is named.
ELSEWHERE = {"check", "gateway", "model fetch", "voice fetch", "recording-key", "openapi"}
NEEDING = sorted(command_names(cli.parser()).keys() - BEGINNING - ELSEWHERE)


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]):
    """Runs a command on the installation in `tmp_path`; returns its status and its output."""
    monkeypatch.setattr(os, "environ", {"PATH": os.environ["PATH"], "CHIBO_LANG": "en"})
    os.environ["CHIBO_DATA"] = str(tmp_path / "data")
    os.environ["CHIBO_BACKUP_DIR"] = str(tmp_path / "backups")
    os.environ.update(SECRETS)
    monkeypatch.chdir(tmp_path)

    def command(*arguments: object) -> tuple[int, str]:
        capsys.readouterr()
        status = cli.main([str(argument) for argument in arguments])
        return status, "".join(capsys.readouterr())

    return command


@pytest.fixture(scope="module")
def lost(tmp_path_factory: pytest.TempPathFactory) -> Path:
    config = installation(folder := tmp_path_factory.mktemp("lost"))
    restore_backup(config, RELEASED, None)
    back_up(config, datetime.now(UTC))
    return folder


@pytest.fixture
def real_backup(lost: Path, tmp_path: Path) -> Path:
    """The nightly backup of a cell with one session, in the folder that `tmp_path` backs up to."""
    return next(shutil.copytree(lost / "backups", tmp_path / "backups").glob("*.tar"))


def start_by_mistake(config: Config) -> None:
    with_schema(config.database_url)
    prepare_database(config)


@pytest.mark.parametrize("name", [*NEEDING, "migrate --back"])
def test_command_that_needs_an_installation_creates_none(run, tmp_path: Path, name: str) -> None:
    (tmp_path / "data").mkdir()
    (tmp_path / "marker").write_text("a file, for the commands that read one")
    status, output = run(*name.split(), *command_names(cli.parser()).get(name, ()))
    assert status != 0, output
    assert is_empty(tmp_path / "data"), output


def test_asking_about_an_upgrade_creates_no_database(run, tmp_path: Path) -> None:
    assert run("migrate", "--ask") == (0, "")
    assert is_empty(tmp_path / "data")


@pytest.mark.core
def test_restore_succeeds_after_a_wrong_path_and_the_next_step(run, real_backup: Path) -> None:
    status, output = run("restore", real_backup.with_name("mistyped.tar"))
    assert status == 1
    assert real_backup.name in output
    assert "Do not start chibo" in output
    status, output = run("take-over")
    assert status == 1
    assert "nothing has been restored yet" in output

    status, output = run("restore", real_backup)
    assert status == 0
    assert re.search(rf"Backup: {real_backup.name}, made at .*, \d+\.\d MB", output)
    assert re.search(rf"Installation: “Chi bộ .*”, id {real_backup.name[6:12]},", output)
    assert "Sessions: 1." in output
    assert "WARNING" not in output


@pytest.mark.parametrize("started", [False, True])
@pytest.mark.parametrize("name", ["check", "take-over"])
def test_commands_say_that_nothing_was_restored(run, real_backup, tmp_path, name, started) -> None:
    os.environ["CHIBO_PORT"] = str(free_port())
    if started:
        start_by_mistake(installation(tmp_path))
    status, output = run(name)
    assert status == 1
    assert "nothing has been restored yet" in output.splitlines()[-1]
    assert "Start it with" not in output


def test_backup_of_a_cell_does_not_take_over_a_committee(run, real_backup: Path) -> None:
    os.environ["CHIBO_KIND"] = "committee"
    assert "made with CHIBO_KIND=cell" in run("restore", real_backup)[1]
    os.environ["CHIBO_PORT"] = str(free_port())
    for name in ("take-over", "check"):
        status, output = run(name)
        assert status == 1
        assert "made with CHIBO_KIND=cell" in output


async def test_server_started_by_mistake_warns_and_writes_no_backup(
    real_backup: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    config = installation(tmp_path)
    start_by_mistake(config)
    assert real_backup.name in capsys.readouterr().out
    services = build_core(config)
    await back_up_when_due(services)
    status = await services.database.read(backup_status)
    services.database.close()
    assert status.tried_at is None
    assert list(real_backup.parent.glob("*.tar")) == [real_backup]


@pytest.mark.parametrize("new_name", ["", "latest.tar"])
def test_backup_of_an_empty_installation_is_told_from_the_real_one(
    run, real_backup: Path, tmp_path: Path, new_name: str
) -> None:
    stray = installation(tmp_path)
    start_by_mistake(stray)
    back_up(stray, datetime.now(UTC))
    (empty_backup,) = set(real_backup.parent.glob("*.tar")) - {real_backup}
    if new_name:
        empty_backup = empty_backup.rename(empty_backup.with_name(new_name))
    status, output = run("restore", real_backup)
    assert status == 1
    assert "Accounts: 0. Sessions: 0." in output
    assert f"move everything out of {stray.data_dir}" in output

    shutil.rmtree(stray.data_dir)
    _, output = run("restore", empty_backup)
    assert "Accounts: 0. Sessions: 0." in output
    assert f"ANOTHER installation. The newest of each: {real_backup.name}" in output

    shutil.rmtree(stray.data_dir)
    _, output = run("restore", real_backup)
    assert "Sessions: 1." in output
    assert "a newer backup" not in output
