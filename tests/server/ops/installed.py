"""The settings of an installation that is backed up, and the commands that work on one."""

import argparse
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
