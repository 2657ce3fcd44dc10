"""The settings of an installation that is backed up."""

from pathlib import Path

from server.config import Config
from tests.support.settings import SECRETS


def installation(folder: Path) -> Config:
    return Config.load(
        {
            "CHIBO_DATA": str(folder / "data"),
            "CHIBO_BACKUP_DIR": str(folder / "backups"),
            **SECRETS,
        }
    )
