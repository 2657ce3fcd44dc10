"""`chibo restore` with damaged backups, several backups, and a copy that restic kept."""

import hashlib
import os
import re
import shutil
import subprocess
import sys
import tarfile
from datetime import UTC, datetime
from pathlib import Path

import pytest

from server import cli
from server.ops.backup.backup import make_backup, restore_backup
from server.ops.backup.reader import BackupFailed
from server.ops.backup.scheduled import back_up
from tests.server.ops.installed import installation
from tests.support.settings import SECRETS

RELEASED = Path(__file__).parent / "released-b18afb3.tar.xz"
MINUTES = "blobs/report/dxwsrc73jt6bjyonlpku-minutes.pdf"
LONG_NAME = f"blobs/recording/{'s' * 20}/{'0' * 64}"  # which takes two headers in a tar file
MANUAL = Path(__file__).parents[3] / "docs/operating"


@pytest.fixture(scope="module")
def original(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An installation with a nightly backup and a later manual one."""
    config = installation(folder := tmp_path_factory.mktemp("original"))
    restore_backup(config, RELEASED, None)
    (config.data_dir / LONG_NAME).parent.mkdir(parents=True)
    (config.data_dir / LONG_NAME).write_bytes(b"sound")
    back_up(config, datetime.now(UTC))
    make_backup(config, folder / "backups/manual.tar", None)
    return folder


@pytest.fixture
def nightly(original: Path, tmp_path: Path) -> Path:
    return next(shutil.copytree(original / "backups", tmp_path / "backups").glob("chibo-*.tar"))


def contents(folder: Path) -> dict[str, bytes]:
    data = folder / "data"
    paths = [*data.glob("blobs/**/*"), *data.glob("recordings/**/*")]
    return {str(path.relative_to(data)): path.read_bytes() for path in paths if path.is_file()}


def flip(path: Path, offset: int) -> None:
    data = bytearray(path.read_bytes())
    data[offset] ^= 1
    path.write_bytes(data)


def environment(folder: Path) -> dict[str, str]:
    env = {"PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}", "HOME": str(folder)}
    return env | {"CHIBO_DATA": str(folder / "data"), **SECRETS}


def shell(script: str, folder: Path) -> subprocess.CompletedProcess[str]:
    env = environment(folder)
    return subprocess.run(["sh", "-ec", script], env=env, capture_output=True, text=True)


def test_command_restores_the_rest_names_the_session_and_exits_with_3(
    original, nightly, tmp_path, monkeypatch, capsys
):
    expected = contents(original)
    digest = hashlib.sha256(expected.pop(MINUTES)).hexdigest()
    flip(next(nightly.parent.rglob(digest)), 100)
    monkeypatch.setattr(os, "environ", environment(tmp_path))
    assert cli.main(["restore", str(nightly)]) == 3
    output = capsys.readouterr().out
    assert re.search("“Sinh hoạt .*1 tệp báo cáo", output)
    assert "mới hơn: manual.tar" in output
    assert contents(tmp_path) == expected
    assert (tmp_path / "data/not-restored.txt").read_text() == f"{digest}  {MINUTES}\n"


@pytest.mark.parametrize("name", [MINUTES, LONG_NAME], ids=["short", "long"])
def test_damaged_tar_header_costs_only_its_file(original, nightly, tmp_path, name):
    with tarfile.open(manual := nightly.with_name("manual.tar")) as archive:
        flip(manual, archive.getmember(name).offset_data - 500)
    restored = restore_backup(installation(tmp_path), manual, None)
    assert restored.damaged == [name]
    assert "mới hơn" not in restored.message
    assert contents(tmp_path).keys() == contents(original).keys() - {name}


@pytest.mark.parametrize("name", ["backup.json", "backup.json.gz"])
def test_flipped_bit_in_the_list_of_files_costs_nothing(original, nightly, tmp_path, name):
    with tarfile.open(nightly) as archive:
        entry = archive.getmember(name)
    flip(nightly, entry.offset_data + entry.size // 2)
    assert restore_backup(installation(tmp_path), nightly, None).damaged == []
    assert contents(tmp_path) == contents(original)


def test_restore_whose_terminal_closes_removes_its_files(nightly, tmp_path):
    file = next(nightly.parent.rglob(hashlib.sha256(b"sound").hexdigest()))
    file.unlink()
    os.mkfifo(file)  # the restore waits here
    command = f"/usr/bin/env --default-signal=HUP chibo restore {nightly}"
    assert shell(f"{command} & kill -HUP $! 3> {file}; wait $!", tmp_path).returncode
    assert not (tmp_path / "data").exists()


@pytest.mark.parametrize("names", ["database/chibo.db", "backup.json backup.json.gz"])
def test_refusal_names_the_other_backups(nightly, tmp_path, names):
    with tarfile.open(nightly) as archive:
        for name in names.split():
            flip(nightly, archive.getmember(name).offset_data)
    nightly.with_name("cut.tar").write_bytes(b"cut")
    with pytest.raises(BackupFailed, match=r": manual\.tar .*\nKhông đọc được cut\.tar") as refusal:
        restore_backup(installation(tmp_path), nightly, None)
    assert "Đừng khởi động chibo" in str(refusal.value)
    assert not (tmp_path / "data").exists()


def test_forgotten_folder_is_refused_and_an_empty_one_restores_the_database(nightly, tmp_path):
    shutil.rmtree(pool := next(nightly.parent.glob("*-files")))
    with pytest.raises(BackupFailed, match="chép cả thư mục"):
        restore_backup(installation(tmp_path), nightly, None)
    pool.mkdir()
    assert MINUTES in restore_backup(installation(tmp_path), nightly, None).damaged
    assert (tmp_path / "data/chibo.db").exists()


def restic_blocks(page: str) -> list[str]:
    blocks = (MANUAL / page).read_text().split("```")[1::2]
    return [block for block in blocks if "restic" in block]


def restic_recipe(nightly: Path, tmp_path: Path) -> list[str]:
    """Returns the manual's four blocks, with a local repository and folders under `tmp_path`."""
    assert restic_blocks("vi/backup.md") == restic_blocks("backup.md")
    (tmp_path / "etc").mkdir()
    (tmp_path / "etc/passphrase").write_text("the passphrase of the keys")
    (tmp_path / "restic-password").write_text("the password of the repository")
    local = {
        "sftp:backup@other-site:/srv/chibo": f"{tmp_path}/repository",
        "/var/backups/chibo": str(nightly.parent),
        "/etc/chibo": f"{tmp_path}/etc",
        "/root": str(tmp_path),
        "chibo-….tar": nightly.name,
        "chgrp -R chibo": f"chgrp -R {os.getgid()}",
        "chibo:": f"{os.getuid()}",
    }
    return [
        re.sub("|".join(map(re.escape, local)), lambda found: local[found[0]], block)
        for block in restic_blocks("backup.md")
    ]


@pytest.mark.needs("restic")
def test_restic_recipe_restores_after_the_site_is_lost(original, nightly, tmp_path):
    variables, create, copy, recover = restic_recipe(nightly, tmp_path)
    lose_site = f"rm -rf {nightly.parent} {tmp_path}/etc"
    done = shell(variables + create + copy + lose_site + recover, tmp_path)
    assert done.returncode == 0, done.stderr
    assert contents(tmp_path) == contents(original)
    assert (tmp_path / "etc/passphrase").exists()


@pytest.mark.needs("restic")
def test_restic_recipe_follows_a_link_and_fails_without_a_recent_backup(nightly, tmp_path):
    variables, create, copy, _ = restic_recipe(nightly, tmp_path)
    nightly.parent.symlink_to(nightly.parent.rename(tmp_path / "disk"))
    done = shell(variables + create + copy, tmp_path)
    assert done.returncode == 0, done.stderr
    assert f"{tmp_path}/disk/{nightly.name}" in done.stdout

    os.utime(nightly, (0, 0))
    done = shell(variables + copy, tmp_path)
    assert done.returncode == 1
    assert "no recent backup" in done.stderr
