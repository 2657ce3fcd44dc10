"""The settings of an installation that is backed up."""

from pathlib import Path

from server.config import Config


def installation(folder: Path) -> Config:
    return Config.load(
        {
            "CHIBO_DATA": str(folder / "data"),
            "CHIBO_BACKUP_DIR": str(folder / "backups"),
            "LIVEKIT_API_KEY": "key",
            "LIVEKIT_API_SECRET": "s" * 40,
            "CHIBO_SERVICE_KEY": "r" * 40,
        }
    )
