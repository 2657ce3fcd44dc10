"""The settings of an installation that is backed up, and the commands that work on one."""

import argparse
import datetime as dt
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from unittest.mock import patch

from server.base.times import VIETNAM
from server.config import Config
from server.ops.backup.backup import restore_backup
from server.store.database import Database
from server.store.federation import restore_waits
from tests.support.settings import SECRETS

RELEASED = Path(__file__).parent / "released-b18afb3.tar.xz"  # made by that commit's `chibo backup`
PASSPHRASE = "chibo release check, everybody here is fictional"
HELD = "dxwsrc73jt6bjyonlpku"  # a session in it
NIGHT = dt.datetime(2027, 3, 1, 2, 30, tzinfo=VIETNAM)
RESTORED_AT = NIGHT - dt.timedelta(days=60)


def installation(folder: Path) -> Config:
    return Config.load(
        {
            "CHIBO_DATA": str(folder / "data"),
            "CHIBO_BACKUP_DIR": str(folder / "backups"),
            **SECRETS,
        }
    )


def with_passphrase(config: Config, passphrase: str = PASSPHRASE) -> Config:
    file = config.data_dir.with_name("passphrase")
    file.parent.mkdir(exist_ok=True)
    file.write_text(passphrase)
    return replace(config, upkeep=replace(config.upkeep, backup_passphrase_file=file))


def restore_at(now: dt.datetime, config: Config, archive: Path, passphrase: Path | None) -> None:
    """Backups dated between an archive and its restore count as those of the original server."""
    with patch("server.ops.backup.backup.datetime", wraps=dt.datetime) as clock:
        clock.now.return_value = now
        restore_backup(config, archive, passphrase)


def restore_released_backup(folder: Path) -> Path:
    """Restores the released version's backup with its keys, reviews it, and returns the folder."""
    config = installation(folder)
    restore_at(RESTORED_AT, config, RELEASED, with_passphrase(config).upkeep.backup_passphrase_file)
    with closing(Database(config.database_url)) as database:
        database.write_blocking(restore_waits.set_review_pending, False, NIGHT)
    return folder


def command_names(parser: argparse.ArgumentParser) -> dict[str, list[str]]:
    """Returns each command's name, and a marker for each of its positional arguments."""
    positionals = parser._get_positional_actions()
    if not positionals or not (choices := positionals[0].choices):
        return {"": ["marker"] * len(positionals)}
    if not isinstance(choices, dict):
        return {choice: ["marker"] * len(positionals[1:]) for choice in choices}
    return {
        f"{name} {rest}".strip(): arguments
        for name, child in choices.items()
        for rest, arguments in command_names(child).items()
    }
