"""A failed `stat` makes a backup fail, or leaves it complete."""

import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from server.config import Config
from server.ops.backup.backup import restore_backup
from server.ops.backup.reader import BackupFailed
from server.ops.backup.scheduled import back_up
from tests.server.ops.installed import (
    NIGHT,
    installation,
    restore_released_backup,
    with_passphrase,
)
from tests.support.disk_errors import each_disk_error
from tests.support.passphrases import cheap_passphrases

__all__ = ["cheap_passphrases"]


def stored(config: Config) -> dict[Path, bytes]:
    folders = config.recording_dir, config.data_dir / "blobs", config.keys_dir
    paths = (path for folder in folders for path in folder.rglob("*") if path.is_file())
    return {path.relative_to(config.data_dir): path.read_bytes() for path in paths}


@pytest.mark.usefixtures("cheap_passphrases")
def test_backup_that_counts_as_made_has_every_file_and_key(tmp_path: Path) -> None:
    config = with_passphrase(installation(restore_released_backup(tmp_path / "one")))
    # More files in the same places would only repeat the questions.
    shutil.rmtree(min(config.data_dir.glob("blobs/document/*")))
    for pattern in ("blobs/document/*/*.webp", "blobs/report/*-*"):
        for file in list(config.data_dir.glob(pattern)):
            file.unlink()
    for number, error in enumerate(each_disk_error(config.data_dir)):
        backups = tmp_path / f"backups-{number}"
        config = replace(config, upkeep=replace(config.upkeep, backup_dir=backups))
        try:
            with error.planted():
                back_up(config, NIGHT, interim=True)
        except BackupFailed, OSError:
            assert error.place
            continue
        shutil.rmtree(tmp_path / "two", ignore_errors=True)
        new = installation(tmp_path / "two")
        (archive,) = backups.glob("*.tar")
        restore_backup(new, archive, config.upkeep.backup_passphrase_file)
        assert stored(new) == stored(config), error.place
