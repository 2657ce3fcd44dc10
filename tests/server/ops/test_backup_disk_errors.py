"""A failed `stat` makes a backup fail, or leaves it complete."""

import io
import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from server.config import Config
from server.ops.backup.backup import restore_backup
from server.ops.backup.encryption import BackupKey
from server.ops.backup.keys import BACKUP_KEY, decrypt_keys
from server.ops.backup.reader import KEYS, BackupFailed, open_archive
from server.ops.backup.scheduled import back_up
from tests.server.ops.installed import (
    NIGHT,
    PASSPHRASE,
    installation,
    restore_released_backup,
    with_passphrase,
)
from tests.support.disk_errors import each_disk_error
from tests.support.passphrases import cheap_passphrases

__all__ = ["cheap_passphrases"]


def stored(config: Config) -> dict[str, bytes]:
    folders = config.recording_dir, config.data_dir / "blobs", config.keys_dir
    paths = (path for folder in folders for path in folder.rglob("*") if path.is_file())
    return {str(path.relative_to(config.data_dir)): path.read_bytes() for path in paths}


def backed_up(backup: Path) -> dict[str, bytes]:
    """Checks every member's digest, and returns the files and keys. A restore takes longer."""
    with open_archive(backup) as archive:
        keys = decrypt_keys(archive.file(KEYS).read(), PASSPHRASE)
        archive.key = BackupKey(keys.pop(BACKUP_KEY).decode().strip())
        contents = {f"keys/{name}": data for name, data in keys.items()}
        for name, digest in archive.listed.items():
            content = io.BytesIO()
            assert archive.extract(name, content) == digest
            contents[name] = content.getvalue()
    del contents[KEYS], contents["database/chibo.db"]
    return contents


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
        (archive,) = backups.glob("*.tar")
        assert backed_up(archive) == stored(config), error.place

    new = installation(tmp_path / "two")
    restore_backup(new, archive, config.upkeep.backup_passphrase_file)
    assert stored(new) == stored(config)
